/** The messages of a conversation. */
import type { UseQueryResult } from '@tanstack/react-query';
import { useEffect, useRef, type ReactNode } from 'react';
import type { ConversationSummary, MessageView } from '#appliance/business/channels/inbox/schemas.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import './inbox.css';
import type { PendingReply } from './use-inbox.ts';

type MessagesQuery = UseQueryResult<{ readonly messages: readonly MessageView[] }>;

const RETRY_MS = 2000;
const RECEIPT_POLL_MS = 5000;
const UNSETTLED: readonly (string | null)[] = ['waiting', 'sending', 'sent'];

/** The previous messages stay while those of a new revision load. */
export function useMessages(conversation: ConversationSummary | undefined): MessagesQuery {
  const { conversationId = '', revision } = conversation ?? {};
  return useApi('GET /api/conversations/:conversationId', {
    params: { conversationId },
    queryKey: ['conversation', conversationId, revision],
    enabled: conversation !== undefined,
    placeholderData: (previous, query) => (query?.queryKey[1] === conversationId ? previous : undefined),
    retry: 2,
    refetchInterval: ({ state: { status, data } }) =>
      status === 'error'
        ? RETRY_MS
        : data?.messages.some(({ delivery }) => UNSETTLED.includes(delivery)) === true && RECEIPT_POLL_MS,
  });
}

function Message({ message }: { readonly message: MessageView }): ReactNode {
  const { t, agent } = useTranslator();
  const { settings } = useSite();
  const { sender, agentId, notice, text, wallMs, delivery } = message;
  const time = timeText(wallMs, settings.zone);
  if (notice !== null)
    return (
      <p className={notice === 'emergency' ? 'message-notice bad-text' : 'message-notice'}>
        {time} {codeText(t, 'conversationNotice', notice, { name: text })}
      </p>
    );
  const isLost = delivery !== null && delivery !== 'delivered' && !UNSETTLED.includes(delivery);
  return (
    <div className={`message message-${sender}`}>
      <span className="hint">
        {sender === 'agent' ? agent(agentId) : codeText(t, 'conversationSender', sender)} · {time}{' '}
        {delivery === null ? null : (
          <span className={isLost ? 'bad-text' : undefined}>· {codeText(t, 'smsState', delivery)}</span>
        )}
      </span>
      <p>{text}</p>
    </div>
  );
}

interface TranscriptProps {
  readonly query: MessagesQuery;
  readonly pending?: readonly PendingReply[];
}

export function Transcript({ query, pending = [] }: TranscriptProps): ReactNode {
  const t = useTexts();
  const log = useRef<HTMLDivElement>(null);
  const stored = query.data?.messages ?? [];
  const unstored = pending.filter((reply) =>
    stored.every(({ messageId }) => !messageId.endsWith(reply.messageId)),
  );
  const count = stored.length + unstored.length;
  useEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [count]);
  return (
    <div ref={log} className="messages" role="log" aria-label={t('inbox.messages')} tabIndex={0}>
      <QueryResult query={query}>
        {({ messages }) => messages.map((message) => <Message key={message.messageId} message={message} />)}
      </QueryResult>
      {unstored.map(({ messageId, text }) => (
        <div key={messageId} className="message message-agent">
          <span className="hint">{t('inbox.sending')}</span>
          <p>{text}</p>
        </div>
      ))}
    </div>
  );
}

/** An earlier conversation in the contact history of a call or another conversation. */
export function EarlierTranscript(params: {
  readonly callId: string;
  readonly conversationId: string;
}): ReactNode {
  const query = useApi('GET /api/calls/:callId/contacts/:conversationId', { params });
  return <Transcript query={query} />;
}
