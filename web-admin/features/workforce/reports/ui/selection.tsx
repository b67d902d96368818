/** The inputs that limit a report to a department, an agent or a channel. */
import { Select } from 'antd';
import { useMemo, type ReactNode } from 'react';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.ts';
import type { Filter } from '#appliance/business/workforce/reports/schemas.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { CHANNELS } from '#appliance/business/workforce/reports/model/segment.ts';
import { Words } from '../model/words.ts';

export const SELECTIONS = ['department', 'agent', 'channel'] as const;
export type Selection = Pick<Filter, (typeof SELECTIONS)[number]>;

export function useWords(): Words {
  const { t, language } = useI18n();
  const { directory } = useSite();
  return useMemo(() => new Words(t, language, directory), [t, language, directory]);
}

/** A `Form.Item` may supply `id`, `value` and `onChange`. */
export function SelectionInput(props: {
  readonly field: keyof Selection;
  readonly id?: string;
  readonly value?: string | undefined;
  readonly onChange?: (value: string | undefined) => void;
}): ReactNode {
  const { field, ...input } = props;
  const words = useWords();
  const { account, directory } = useSite();
  const scope = callerScopeOf(account);
  const ids = {
    department: directory.departments.flatMap(({ id }) => (isInScope(scope, id) ? id : [])),
    agent: directory.agents.flatMap(({ id, departments }) =>
      scope.kind === 'all' || departments.some((one) => isInScope(scope, one)) ? id : [],
    ),
    channel: CHANNELS,
  };
  const all = {
    department: 'reports.allDepartments',
    agent: 'reports.allAgents',
    channel: 'reports.allChannels',
  } as const;
  return (
    <Select<string | undefined>
      {...input}
      allowClear
      showSearch={{ optionFilterProp: 'label' }}
      className="report-select"
      aria-label={words.t(`reportColumn.${field}s`)}
      placeholder={words.t(all[field])}
      options={ids[field].map((id) => ({ value: id, label: words[field](id) }))}
    />
  );
}
