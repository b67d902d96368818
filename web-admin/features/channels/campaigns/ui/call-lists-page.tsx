/** The page on which an agent works through the call lists of reminder campaigns. */
import { App, Button, Card, Empty, Space } from 'antd';
import type { ReactNode } from 'react';
import type { CallTask } from '#cluster/contracts/campaigns.ts';
import type { AgentResult } from '#cluster/schema/campaign-states.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { ConfirmButton, SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { CallButton } from '../../../patients/tickets/ui/call-button.tsx';

const REFRESH_MS = 15_000;

function TaskCard({
  task,
  reload,
}: {
  readonly task: CallTask;
  readonly reload: () => Promise<unknown>;
}): ReactNode {
  const { t, phone } = useTranslator();
  const { modal } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const { id, campaignName, name, number, script, asksAnswer, attempts, bar } = task;
  const finish = (result?: AgentResult) => (): void =>
    send(() =>
      callApi('POST /api/call-tasks/:id/result', {
        params: { id },
        body: { ...(result && { result }) },
      }).then(({ isAgentsWord }) => {
        if (isAgentsWord) modal.warning({ content: t('callList.agentsWord') });
        return reload();
      }),
    );
  const plain = (result: AgentResult): ReactNode => (
    <Button key={result} disabled={isBusy} onClick={finish(result)}>
      {t(`campaignResult.${result}`)}
    </Button>
  );
  const confirmed = (result: 'declined' | 'doNotContact'): ReactNode => (
    <ConfirmButton
      disabled={isBusy}
      label={t(`campaignResult.${result}`)}
      question={t(`callListSure.${result}`)}
      onConfirm={finish(result)}
    />
  );
  return (
    <Card size="small" className="gap-below" title={campaignName}>
      {bar && <Notice type="error" title={t('callList.barred', { reason: t(`sendProblem.${bar}`) })} />}
      <Space wrap size="middle" className="gap-below">
        <b>{name}</b>
        {phone(number)}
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
  const query = useApi('GET /api/call-lists', { refetchInterval: REFRESH_MS });
  const take = (id: string): void =>
    send(
      () => callApi('POST /api/call-lists/:id/next', { params: { id } }),
      ({ task }) => {
        if (task === null) void message.info(t('callList.noneDue'));
        void query.refetch();
      },
    );
  return (
    <Page title={t('nav.callLists')} help={t('callList.help')}>
      {notice}
      <QueryResult query={query}>
        {({ lists, task }) => (
          <>
            {task && <TaskCard key={task.id} task={task} reload={query.refetch} />}
            <DataTable<(typeof lists)[number]>
              rowKey="id"
              rows={lists}
              emptyText={<Empty description={t('callList.none')} />}
              columns={[
                column(t('campaignField.name'), 'name'),
                column(t('callList.due'), 'due'),
                column(t('common.action'), ({ id, due, isQuiet }) => (
                  <SmallButton
                    disabled={isBusy || isQuiet || due === 0 || task !== null}
                    onClick={() => take(id)}
                  >
                    {t(isQuiet ? 'campaign.quietNow' : 'callList.next')}
                  </SmallButton>
                )),
              ]}
            />
          </>
        )}
      </QueryResult>
    </Page>
  );
}
