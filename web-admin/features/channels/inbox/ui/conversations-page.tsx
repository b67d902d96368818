/** The supervisor's page for chats and SMS conversations, the agents' limits and the canned replies. */
import { Drawer, Tabs, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { Figure } from '../../../telephony/queue-metrics/ui/today-parts.tsx';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { ContactLink } from '../../../telephony/calls/ui/contact-link.tsx';
import { AgentLimits } from './agent-limits.tsx';
import { CannedReplies } from './canned-replies.tsx';
import { ConversationActions, EmergencyNotice, useInboxAgents } from './conversation-actions.tsx';
import { useConversationName } from './conversation-tabs.tsx';
import { Transcript, useMessages } from './transcript.tsx';

const POLL_MS = 2000;
const STATE_COLOURS = { bot: 'default', queued: 'gold', active: 'cyan', ended: 'default' } as const;

/** Open emergencies come first, then the queue. The sort keeps the server's order within each group. */
function rankOf({ state, isEmergency }: ConversationSummary): number {
  if (state === 'ended') return 3;
  return isEmergency ? 0 : 1 + Number(state !== 'queued');
}

function Detail({ conversation }: { readonly conversation: ConversationSummary }): ReactNode {
  return (
    <div className="conversation">
      <ConversationActions conversation={conversation} />
      <EmergencyNotice conversation={conversation} />
      <Transcript query={useMessages(conversation)} />
    </div>
  );
}

function useColumns(open: (conversationId: string) => void): Column<ConversationSummary>[] {
  const { t, language, department, agent, dateTime } = useTranslator();
  const { directory } = useSite();
  const nameOf = useConversationName();
  return [
    column(t('inbox.conversation'), (conversation) => (
      <>
        <button type="button" className="plain-link" onClick={() => open(conversation.conversationId)}>
          {nameOf(conversation)}
        </button>{' '}
        {conversation.isEmergency ? <Tag color="red">{t('common.emergency')}</Tag> : null}
      </>
    )),
    column(t('common.state'), ({ state }) => (
      <Tag color={STATE_COLOURS[state]}>{t(`conversationState.${state}`)}</Tag>
    )),
    column(t('inbox.department'), ({ departmentId }) => department(departmentId)),
    column(t('common.agent'), ({ agentId }) => (agentId === null ? '–' : agent(agentId))),
    column(t('inbox.queuedAt'), ({ conversationId, queuedWallMs }) => (
      <ContactLink contactId={conversationId}>{dateTime(queuedWallMs)}</ContactLink>
    )),
    column(t('inbox.unanswered'), ({ state, queuedWallMs, unansweredWallMs }) => {
      const sinceWallMs = state === 'queued' ? queuedWallMs : unansweredWallMs;
      return sinceWallMs === null ? '–' : <Elapsed sinceWallMs={sinceWallMs} />;
    }),
    column(
      t('common.outcome'),
      ({ disposition, endedBy }) =>
        directory.dispositions.find(({ code }) => code === disposition)?.names[language] ??
        (endedBy === null ? '–' : codeText(t, 'conversationEnd', endedBy)),
    ),
  ];
}

function ConversationList(): ReactNode {
  const t = useTexts();
  const nameOf = useConversationName();
  const [openId, setOpenId] = useState<string>();
  const columns = useColumns(setOpenId);
  const online = useInboxAgents().data?.agents.filter(({ isOnline }) => isOnline).length;
  const query = useApi('GET /api/conversations', { refetchInterval: POLL_MS });
  const all = query.data?.conversations ?? [];
  const opened = all.find(({ conversationId }) => conversationId === openId);
  const count = (wanted: string): number => all.filter(({ state }) => state === wanted).length;
  return (
    <>
      <div className="figures gap-below">
        <Figure title={t('conversationState.queued')} value={count('queued')} />
        <Figure title={t('conversationState.active')} value={count('active')} />
        <Figure title={t('inbox.online')} value={online ?? '–'} />
      </div>
      <QueryResult query={query} isEmpty={() => all.length === 0} emptyText={t('inbox.none')}>
        {() => (
          <DataTable
            rowKey="conversationId"
            columns={columns}
            rows={all.toSorted((a, b) => rankOf(a) - rankOf(b))}
            pageSize={50}
          />
        )}
      </QueryResult>
      {opened === undefined ? null : (
        <Drawer open title={nameOf(opened)} size={520} onClose={() => setOpenId(undefined)}>
          <Detail key={opened.conversationId} conversation={opened} />
        </Drawer>
      )}
    </>
  );
}

export default function ConversationsPage(): ReactNode {
  const t = useTexts();
  return (
    <Page title={t('nav.conversations')}>
      <Tabs
        destroyOnHidden
        items={[
          { key: 'list', label: t('inbox.list'), children: <ConversationList /> },
          { key: 'limits', label: t('inbox.limits'), children: <AgentLimits /> },
          { key: 'canned', label: t('canned.title'), children: <CannedReplies /> },
        ]}
      />
    </Page>
  );
}
