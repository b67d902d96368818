/** The workspace panel in which the agent reads and answers a conversation. */
import type { ReactNode } from 'react';
import type { ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import { Composer } from './composer.tsx';
import { ConversationActions, EmergencyNotice } from './conversation-actions.tsx';
import { Transcript, useMessages } from './transcript.tsx';
import type { Replies } from './use-inbox.ts';

interface ConversationPanelProps {
  readonly conversation: ConversationSummary;
  readonly replies: Replies;
}

export function ConversationPanel({ conversation, replies }: ConversationPanelProps): ReactNode {
  const { t, department } = useTranslator();
  const query = useMessages(conversation);
  const { conversationId, departmentId, endedBy } = conversation;
  return (
    <WorkspacePanel
      title={department(departmentId)}
      extra={<ConversationActions conversation={conversation} />}
    >
      <div className="conversation">
        <EmergencyNotice conversation={conversation} />
        <Transcript
          query={query}
          pending={replies.pending.filter((one) => one.conversationId === conversationId)}
        />
        {endedBy === null ? (
          <Composer conversation={conversation} replies={replies} />
        ) : (
          <p role="status">
            {codeText(t, 'conversationEnd', endedBy)} · {t('inbox.wrapUpHelp')}
          </p>
        )}
      </div>
    </WorkspacePanel>
  );
}
