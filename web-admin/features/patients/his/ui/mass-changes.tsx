/** Lets an operator accept or ignore the mass changes that a poll has found. */
import { Alert, Space } from 'antd';
import { useState, type Key, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { HeldChanges, HoldDecision } from '#cluster/contracts/his-review.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

interface Props {
  readonly groups: readonly HeldChanges[];
  readonly done: () => Promise<unknown>;
}

/** A group that changes after it was selected is no longer selected. */
const keyOf = (group: HeldChanges): string => Object.values(group).join();

export function MassChanges({ groups, done }: Props): ReactNode {
  const { t, dateTime } = useTranslator();
  const mayDecide = useHasRole(...OPERATOR_ROLES);
  const { isBusy, notice, send } = useSubmission();
  const [keys, setKeys] = useState<Key[]>([]);
  if (groups.length === 0) return null;
  const selected = groups.filter((group) => keys.includes(keyOf(group)));
  const count = selected.reduce((sum, group) => sum + group.count, 0);
  const decide = (decision: HoldDecision): void =>
    send(async () => {
      try {
        for (const group of selected)
          await callApi('POST /api/his/held-changes', { body: { ...group, decision } });
      } finally {
        await done();
      }
    });
  return (
    <section className="gap-below" aria-label={t('massChanges.title')}>
      <Alert
        className="gap-below"
        type="warning"
        showIcon
        title={t('massChanges.title')}
        description={t('massChanges.help')}
      />
      {notice}
      <DataTable<HeldChanges>
        rowKey={keyOf}
        rows={groups}
        rowSelection={{
          selectedRowKeys: keys,
          onChange: setKeys,
          getCheckboxProps: ({ day }) => ({ disabled: isBusy || !mayDecide, 'aria-label': day }),
        }}
        columns={[
          column(t('massChanges.day'), 'day'),
          column(t('massChanges.records'), (group) =>
            t(`massChangeOf.${group.feed}`, { count: group.count }),
          ),
          column(t('massChanges.kind'), ({ kind }) => t(`massChangeKind.${kind}`)),
          column(t('massChanges.found'), ({ wallMs }) => dateTime(wallMs)),
        ]}
      />
      <Space className="gap-above">
        {(['apply', 'dismiss'] as const).map((decision) => (
          <ConfirmButton
            key={decision}
            disabled={isBusy || count === 0}
            label={t(`massChanges.${decision}`)}
            question={t(`massChanges.${decision}Sure`, { count })}
            onConfirm={() => decide(decision)}
          />
        ))}
      </Space>
    </section>
  );
}
