/** Lists the writes that have not reached the HIS, and lets an operator replay or discard them. */
import { Badge, Space } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { OutboxEntry } from '#cluster/contracts/business.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, QueryTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { Diagnosis, REFRESH_MS, type InterfaceNames } from './parts.tsx';
import { ShortId } from '#web-admin/ui/short-id.tsx';

const LISTED_MAX = 200;

export function Outbox({ names }: { readonly names: InterfaceNames }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { settings } = useSite();
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const query = useApi('GET /api/his/outbox', { query: {}, refetchInterval: REFRESH_MS });
  const { isBusy, notice, send } = useSubmission();
  const reload = (): void => void query.refetch();
  const replay = async (entries: readonly OutboxEntry[]): Promise<void> => {
    for (const { id } of entries) await callApi('POST /api/his/outbox/:id/replay', { params: { id } });
  };
  // A write with an unknown outcome may have taken effect, so each one needs its own decision.
  const deadLetters = query.data?.filter(({ state }) => state === 'dead') ?? [];
  const actionsOf = (entry: OutboxEntry): ReactNode => {
    const discard = (): void =>
      send(() => callApi('DELETE /api/his/outbox/:id', { params: { id: entry.id } }), reload);
    return (
      <Space>
        <ConfirmButton
          size="small"
          label={t('outbox.replay')}
          question={t(entry.state === 'unknown' ? 'outbox.replayUnknownSure' : 'outbox.replaySure')}
          onConfirm={() => send(() => replay([entry]), reload)}
        />
        <ConfirmButton
          size="small"
          label={t('outbox.discard')}
          question={t('outbox.discardSure')}
          onConfirm={discard}
        />
      </Space>
    );
  };
  const stateOf = ({ state, dueWallMs, problem }: OutboxEntry): ReactNode => (
    <>
      <Badge
        status={state === 'dead' || state === 'unknown' ? 'error' : 'default'}
        text={codeText(t, 'outboxState', state, { time: timeText(dueWallMs, settings.zone) })}
      />
      <Diagnosis problem={problem && codeText(t, 'sendProblem', problem)} />
    </>
  );
  return (
    <>
      <p className="hint">{t('outbox.help')}</p>
      {mayEdit && deadLetters.length > 1 ? (
        <ConfirmButton
          className="gap-below"
          loading={isBusy}
          label={t('outbox.replayAll', { count: deadLetters.length })}
          question={t('outbox.replaySure')}
          onConfirm={() => send(() => replay(deadLetters), reload)}
        />
      ) : null}
      {notice}
      <QueryTable<OutboxEntry>
        query={query}
        emptyText={t('outbox.none')}
        rowKey="id"
        columns={[
          column(t('common.time'), (one) => dateTime(one.createdWallMs)),
          column(t('interfaces.interface'), ({ interfaceId }) => names.get(interfaceId) ?? interfaceId),
          column(t('common.type'), ({ kind }) => t(`outboxKind.${kind}`)),
          column(t('outbox.ids'), ({ callId, id }) => (
            <div className="code">
              <ShortId id={callId} />
              <br />
              <ShortId id={id} />
            </div>
          )),
          column(t('outbox.attempts'), 'attempts'),
          column(t('common.state'), stateOf, { width: '30%' }),
          column(t('common.actions'), (entry) => (entry.state === 'sending' ? null : actionsOf(entry)), {
            hidden: !mayEdit,
          }),
        ]}
      />
      {query.data?.length === LISTED_MAX ? (
        <p className="hint">{t('outbox.truncated', { count: LISTED_MAX })}</p>
      ) : null}
    </>
  );
}
