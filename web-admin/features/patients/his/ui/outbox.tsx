/** Lists the writes that have not reached the HIS, and lets an operator replay or discard them. */
import { useQuery } from '@tanstack/react-query';
import { Badge, Button, Popconfirm, Space, Table } from 'antd';
import type { ReactNode } from 'react';
import type { OutboxEntry } from '#cluster/contracts/business.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { Diagnosis, REFRESH_MS, type InterfaceNames } from './parts.tsx';

const LISTED_MAX = 200;

export function Outbox({ names }: { readonly names: InterfaceNames }): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const mayEdit = hasRole(account, ...OPERATOR_ROLES);
  const query = useQuery({
    queryKey: ['his-outbox'],
    queryFn: () => callApi('GET /api/his/outbox', { query: {} }),
    refetchInterval: REFRESH_MS,
  });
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
        <Popconfirm
          title={t(entry.state === 'unknown' ? 'outbox.replayUnknownSure' : 'outbox.replaySure')}
          onConfirm={() => send(() => replay([entry]), reload)}
        >
          <Button size="small">{t('outbox.replay')}</Button>
        </Popconfirm>
        <Popconfirm title={t('outbox.discardSure')} onConfirm={discard}>
          <Button size="small">{t('outbox.discard')}</Button>
        </Popconfirm>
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
        <Popconfirm title={t('outbox.replaySure')} onConfirm={() => send(() => replay(deadLetters), reload)}>
          <Button className="gap-below" loading={isBusy}>
            {t('outbox.replayAll', { count: deadLetters.length })}
          </Button>
        </Popconfirm>
      ) : null}
      {notice}
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('outbox.none')}>
        {(entries) => (
          <Table<OutboxEntry>
            size="small"
            rowKey="id"
            pagination={false}
            dataSource={entries}
            columns={[
              {
                title: t('messageLog.time'),
                render: (_, one) => timeText(one.createdWallMs, settings.zone, true),
              },
              {
                title: t('interfaces.interface'),
                render: (_, { interfaceId }) => names.get(interfaceId) ?? interfaceId,
              },
              { title: t('messageLog.type'), render: (_, { kind }) => t(`outboxKind.${kind}`) },
              {
                title: t('outbox.ids'),
                render: (_, { callId, id }) => (
                  <div className="code">
                    {callId}
                    <br />
                    {id}
                  </div>
                ),
              },
              { title: t('outbox.attempts'), dataIndex: 'attempts' },
              { title: t('outbox.state'), width: '30%', render: (_, entry) => stateOf(entry) },
              {
                title: t('interfaces.actions'),
                hidden: !mayEdit,
                render: (_, entry) => (entry.state === 'sending' ? null : actionsOf(entry)),
              },
            ]}
          />
        )}
      </QueryResult>
      {query.data?.length === LISTED_MAX ? (
        <p className="hint">{t('outbox.truncated', { count: LISTED_MAX })}</p>
      ) : null}
    </>
  );
}
