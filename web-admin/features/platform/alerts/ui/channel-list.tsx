/** Lists the alert channels with their delivery state, and lets an operator change and test them. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Popconfirm, Space, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { ChannelView } from '../api.ts';
import { ChannelForm } from './channel-form.tsx';

interface Test {
  readonly channel: ChannelView;
  readonly results: ApiResponse<'POST /api/alert-channels/:channelId/test'>;
}

const REFRESH_MS = 5000;

function ChannelState({ channel }: { readonly channel: ChannelView }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { isEnabled, problem, pending, lastSentWallMs } = channel;
  if (!isEnabled) return t('channels.disabled');
  if (problem !== null)
    return (
      <div className="wrap-anywhere">
        <div className="bad-text">{t(`alertProblem.${problem.kind}`)}</div>
        <span className="hint">
          {t('channels.pending', { count: pending })} · {problem.detail}
        </span>
      </div>
    );
  return lastSentWallMs === null
    ? t('channels.idle')
    : t('channels.lastSent', { time: timeText(lastSentWallMs, zone, true) });
}

function TestResults({ channel, results }: Test): ReactNode {
  const t = useTexts();
  return results.map(({ nodeId, problem }) => (
    <Alert
      key={nodeId}
      showIcon
      className="gap-above"
      type={problem === null ? 'success' : 'error'}
      title={
        <>
          {t('channels.testResult', {
            channel: channel.name,
            node: nodeId.toUpperCase(),
            result: problem === null ? t('channels.testPassed') : t(`alertProblem.${problem.kind}`),
          })}{' '}
          <span className="hint">{problem?.detail}</span>
        </>
      }
    />
  ));
}

export function ChannelList(): ReactNode {
  const t = useTexts();
  const mayEdit = hasRole(useSite().account, ...OPERATOR_ROLES);
  const query = useQuery({
    queryKey: ['alert-channels'],
    queryFn: () => callApi('GET /api/alert-channels'),
    refetchInterval: REFRESH_MS,
  });
  const [editing, setEditing] = useState<{ readonly saved?: ChannelView }>();
  const [test, setTest] = useState<Test>();
  const { isBusy, notice, send } = useSubmission();
  const reload = (): void => {
    setEditing(undefined);
    setTest(undefined);
    void query.refetch();
  };
  const actionsOf = (channel: ChannelView): ReactNode => {
    const params = { channelId: channel.channelId };
    const sendTest = (): void => {
      setTest({ channel, results: [] });
      send(
        () => callApi('POST /api/alert-channels/:channelId/test', { params }),
        (results) => setTest({ channel, results }),
      );
    };
    const remove = (): void =>
      send(() => callApi('DELETE /api/alert-channels/:channelId', { params }), reload);
    return (
      <Space>
        <Button
          size="small"
          loading={isBusy && test?.channel.channelId === channel.channelId}
          onClick={sendTest}
        >
          {t('channels.test')}
        </Button>
        <Button size="small" onClick={() => setEditing({ saved: channel })}>
          {t('channels.edit')}
        </Button>
        <Popconfirm title={t('channels.deleteSure')} onConfirm={remove}>
          <Button size="small">{t('channels.delete')}</Button>
        </Popconfirm>
      </Space>
    );
  };
  return (
    <>
      {mayEdit ? (
        <Button type="primary" className="gap-below" onClick={() => setEditing({})}>
          {t('channels.add')}
        </Button>
      ) : null}
      <QueryResult query={query} isEmpty={(all) => all.length === 0} emptyText={t('channels.none')}>
        {(channels) => (
          <Table<ChannelView>
            size="small"
            rowKey="channelId"
            pagination={false}
            dataSource={channels}
            columns={[
              { title: t('channels.name'), dataIndex: 'name' },
              { title: t('channels.kind'), render: (_, { kind }) => t(`channelKind.${kind}`) },
              { title: t('channels.destination'), render: (_, { to, origin }) => to?.join(', ') ?? origin },
              {
                title: t('channels.severity'),
                render: (_, { severity }) => t(`channels.severity.${severity}`),
              },
              { title: t('channels.state'), render: (_, channel) => <ChannelState channel={channel} /> },
              { title: t('channels.actions'), hidden: !mayEdit, render: (_, channel) => actionsOf(channel) },
            ]}
          />
        )}
      </QueryResult>
      {notice}
      {test === undefined ? null : <TestResults {...test} />}
      {editing === undefined ? null : <ChannelForm saved={editing.saved} close={reload} />}
    </>
  );
}
