/** The page on which an agent works through the call lists of reminder campaigns. */
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Card, Empty, Popconfirm, Space, Table } from 'antd';
import type { ReactNode } from 'react';
import type { CallTask } from '#cluster/contracts/campaigns.ts';
import type { AgentResult } from '#firmware-config/schema/campaign-states.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { CallButton } from '../../../patients/tickets/ui/call-button.tsx';

const REFRESH_MS = 15_000;

function TaskCard({
  task,
  reload,
}: {
  readonly task: CallTask;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission();
  const { id, campaignName, name, number, script, asksAnswer, attempts, bar } = task;
  const finish = (result?: AgentResult) => (): void =>
    send(
      () =>
        callApi('POST /api/call-tasks/:id/result', {
          params: { id },
          body: { ...(result && { result }) },
        }).then(reload),
      () => undefined,
    );
  const plain = (result: AgentResult): ReactNode => (
    <Button key={result} disabled={isBusy} onClick={finish(result)}>
      {t(`campaignResult.${result}`)}
    </Button>
  );
  const confirmed = (result: 'declined' | 'doNotContact'): ReactNode => (
    <Popconfirm title={t(`callListSure.${result}`)} onConfirm={finish(result)}>
      <Button disabled={isBusy}>{t(`campaignResult.${result}`)}</Button>
    </Popconfirm>
  );
  return (
    <Card size="small" className="gap-below" title={campaignName}>
      {bar && (
        <Alert
          showIcon
          type="error"
          className="gap-below"
          title={t('callList.barred', { reason: t(`sendProblem.${bar}`) })}
        />
      )}
      <Space wrap size="middle" className="gap-below">
        <b>{name}</b>
        {number}
        <CallButton
          label={t('callList.call')}
          dial={() =>
            callApi('POST /api/call-tasks/:id/call', { params: { id } }).finally(() => void reload())
          }
        />
        <span className="hint">{t('callList.attempt', { count: attempts + 1 })}</span>
      </Space>
      <p>{script}</p>
      <Space wrap className="gap-above">
        {asksAnswer && plain('confirmed')}
        {asksAnswer && confirmed('declined')}
        {(['reached', 'noAnswer', 'busy', 'wrongNumber'] as const).map(plain)}
        {confirmed('doNotContact')}
        <Button type="text" disabled={isBusy} onClick={finish()}>
          {t(bar ? 'callList.close' : 'callList.return')}
        </Button>
      </Space>
      {notice}
    </Card>
  );
}

export default function CallListsPage(): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const query = useQuery({
    queryKey: ['call-lists'],
    queryFn: () => callApi('GET /api/call-lists'),
    refetchInterval: REFRESH_MS,
  });
  const take = (id: string): void =>
    send(
      () => callApi('POST /api/call-lists/:id/next', { params: { id } }),
      ({ task }) => {
        if (task === null) void message.info(t('callList.noneDue'));
        void query.refetch();
      },
    );
  return (
    <>
      <h1>{t('nav.callLists')}</h1>
      <p className="hint">{t('callList.help')}</p>
      {notice}
      <QueryResult query={query}>
        {({ lists, task }) => (
          <>
            {task && <TaskCard key={task.id} task={task} reload={query.refetch} />}
            <Table<(typeof lists)[number]>
              size="small"
              rowKey="id"
              dataSource={lists}
              pagination={false}
              locale={{ emptyText: <Empty description={t('callList.none')} /> }}
              columns={[
                { title: t('campaignField.name'), dataIndex: 'name' },
                { title: t('callList.due'), dataIndex: 'due' },
                {
                  title: t('callList.action'),
                  render: (_, { id, due, isQuiet }) => (
                    <Button
                      size="small"
                      disabled={isBusy || isQuiet || due === 0 || task !== null}
                      onClick={() => take(id)}
                    >
                      {t(isQuiet ? 'campaign.quietNow' : 'callList.next')}
                    </Button>
                  ),
                },
              ]}
            />
          </>
        )}
      </QueryResult>
    </>
  );
}
