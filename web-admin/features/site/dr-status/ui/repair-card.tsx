/** Shows each node's copy of the store, and repairs the others from the one that the operator keeps. */
import { Card } from 'antd';
import type { ReactNode } from 'react';
import { numberText } from '#cluster/base/formats.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { RadioField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { describeFailure } from '../../../platform/operations/model/describe-operation.ts';
import { OperationProgress } from '../../../platform/operations/ui/operation-progress.tsx';
import { useOperationTexts } from '../../../platform/operations/ui/use-operation-texts.ts';
import type { CopyView } from '../schemas.ts';

const listed = (nodeIds: readonly string[]): string => nodeIds.join(', ').toUpperCase() || '–';

function Copies({ copies }: { readonly copies: readonly CopyView[] }): ReactNode {
  const { t, dateTime } = useTranslator();
  const texts = useOperationTexts();
  const options = copies.map(({ nodeId, method, replacedNodeIds, refusal }) => ({
    value: nodeId,
    disabled: refusal !== null,
    label: (
      <>
        <b>{t('repair.keepNode', { node: nodeId.toUpperCase() })}</b>
        <div className="hint">
          {method === null ? null : t(`repair.method.${method}`, { nodes: listed(replacedNodeIds) })}
          {refusal === null ? null : t('repair.refused', { reason: describeFailure(refusal, texts) })}
        </div>
      </>
    ),
  }));
  return (
    <>
      <div className="gap-below">
        <DataTable<CopyView>
          rowKey="nodeId"
          rows={copies}
          columns={[
            column(t('common.node'), ({ nodeId }) => nodeId.toUpperCase()),
            column(t('drStatus.role'), ({ state }) => t(`repair.state.${state}`)),
            column(t('drStatus.leader'), ({ leaderId }) => listed([leaderId])),
            column(t('repair.voters'), ({ voterIds }) => listed(voterIds)),
            column(t('repair.newestCall'), ({ newestCallWallMs }) =>
              newestCallWallMs === null ? '–' : dateTime(newestCallWallMs),
            ),
            column(t('repair.configChanges'), ({ configChanges }) => configChanges ?? '–'),
            column(t('repair.rows'), ({ rows }) =>
              rows.map(({ table, count }) => (
                <div key={table}>
                  {texts.find(`repair.table.${table}`) ?? table} {count === null ? '–' : numberText(count, 0)}
                </div>
              )),
            ),
          ]}
        />
      </div>
      <RadioField name="keptNodeId" label={t('repair.keep')} required vertical options={options} />
    </>
  );
}

function RepairForm({ close }: { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/dr-status/copies');
  return (
    <FormFrame<{ readonly keptNodeId: string }>
      title={t('repair.title')}
      width={880}
      send={(body) => callApi('POST /api/dr-status/repair', { body })}
      close={close}
      saveText={t('repair.start')}
    >
      <QueryResult query={query}>{({ copies }) => <Copies copies={copies} />}</QueryResult>
    </FormFrame>
  );
}

export function RepairCard(props: {
  readonly operationId: string | null;
  readonly reload: () => void;
}): ReactNode {
  const { operationId, reload } = props;
  const t = useTexts();
  const button = (
    <DialogButton size="small" label={t('repair.open')} onClosed={reload}>
      {(close) => <RepairForm close={close} />}
    </DialogButton>
  );
  return (
    <Card size="small" title={t('repair.title')} extra={button}>
      <p className="hint">{t('repair.help')}</p>
      {operationId === null ? null : <OperationProgress operationId={operationId} onFinished={reload} />}
    </Card>
  );
}
