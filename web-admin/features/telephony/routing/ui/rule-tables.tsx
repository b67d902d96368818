/** Tables of routing rules, one per section. */
import { EditOutlined } from '@ant-design/icons';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { Routing } from '#cluster/schema/routing.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { findRowProblems, type FieldProblem, type Row, type RuleSection } from '../model/edit-routing.ts';
import type { Texts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { FlowName } from './flow-name.tsx';

interface CellContext {
  readonly t: Texts;
  readonly phone: (number: string) => string;
  readonly trunk: (id: string) => string;
  readonly skill: (id: string) => string;
  readonly department: (id: string | undefined) => string;
}

export type TableSection = Exclude<RuleSection, 'keywords'>;

type Cells = { readonly [S in TableSection]: (row: Row<S>, context: CellContext) => readonly ReactNode[] };
type Action = Row<'dtmf'>['action'];

function actionText(action: Action, { t, department }: CellContext): ReactNode {
  if (action.kind === 'department') return `→ ${department(action.departmentId)}`;
  return action.kind === 'emergency' ? <Tag color="red">{t('rule.emergency')}</Tag> : t('rule.callback');
}

const CELLS: Cells = {
  numbers: (row, { t, department, phone, skill }) => [
    <b key="number" title={row.id}>
      {phone(row.number)}
    </b>,
    department(row.departmentId),
    row.flowId === undefined ? '' : <FlowName flowId={row.flowId} />,
    row.isEmergency ? <Tag color="red">{t('rule.emergency')}</Tag> : row.priority,
    row.skills.map(skill).join(' · '),
  ],
  callers: (row, { department, phone }) => [
    <b key="number" title={row.id}>
      {phone(row.number)}
    </b>,
    `+${String(row.priority)}`,
    department(row.departmentId),
  ],
  dtmf: (row, context) => [
    <b key="key" title={row.id}>
      {row.key}
    </b>,
    row.departmentId === undefined ? context.t('rule.everywhere') : context.department(row.departmentId),
    actionText(row.action, context),
  ],
  outbound: (row, { t, phone, trunk }) => [
    <b key="number" title={row.id}>
      {phone(row.number)}
    </b>,
    row.trunkIds.length === 0 ? t('rule.forbidden') : row.trunkIds.map(trunk).join(' → '),
  ],
};

const HEADS: Readonly<Record<TableSection, readonly TextKey[]>> = {
  numbers: ['rule.dialled', 'rule.department', 'rule.flow', 'rule.priority', 'staff.skills'],
  callers: ['rule.caller', 'rule.priority', 'rule.department'],
  dtmf: ['rule.key', 'rule.waitsFor', 'rule.action'],
  outbound: ['rule.external', 'rule.trunks'],
};

interface ShownRow {
  readonly at: number;
  readonly id: string;
  readonly cells: readonly ReactNode[];
}

export function RuleTable(props: {
  readonly section: TableSection;
  readonly routing: Routing;
  readonly problems: readonly FieldProblem[];
  /** Undefined if the user may not edit. */
  readonly edit: ((at: number) => void) | undefined;
}): ReactNode {
  const { section, routing, problems, edit } = props;
  const { t, language, phone, skill, trunk } = useTranslator();
  const department = (id: string | undefined): string =>
    routing.departments.find((one) => one.id === id)?.names[language] ?? id ?? '';
  const cellsOf = CELLS[section] as (row: Row, context: CellContext) => readonly ReactNode[];
  const rows: readonly Row[] = routing[section];
  const wrong = new Set(findRowProblems(problems, section).map(({ at }) => at));
  return (
    <DataTable<ShownRow>
      rowKey="at"
      rows={rows.map((row, at) => ({
        at,
        id: row.id,
        cells: cellsOf(row, { t, phone, skill, trunk, department }),
      }))}
      rowClassName={({ at }) => (wrong.has(at) ? 'row-wrong' : '')}
      pageSize={50}
      columns={[
        ...HEADS[section].map((head, index) => column(t(head), ({ cells }: ShownRow) => cells[index])),
        column(
          '',
          ({ at, id }) =>
            edit === undefined ? null : (
              <SmallButton
                type="text"
                icon={<EditOutlined />}
                aria-label={`${t('common.edit')} ${id}`}
                onClick={() => edit(at)}
              />
            ),
          { width: 48 },
        ),
      ]}
    />
  );
}
