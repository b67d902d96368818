/** The agent's conversations, and the replies that are being typed or sent. */
import { useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import { useEffect, useRef, useState } from 'react';
import type { InboxView } from '#appliance/business/channels/inbox/schemas.ts';
import { callApi, pollApi, toApiError } from '#web-admin/ui/api.ts';
import { errorText } from '#web-admin/ui/error-text.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';

const RETRY_MS = 1000;
/** Outlasts a failover and a leader election. */
const SEND_ATTEMPTS = 30;

const pause = (): Promise<void> => new Promise((resolve) => window.setTimeout(resolve, RETRY_MS));

/** Polling also tells the ACD that the agent is present. It uses no timer, which a hidden tab would delay. */
export function useInbox(): InboxView | undefined {
  const [inbox, setInbox] = useState<InboxView>();
  useEffect(() => {
    const stop = new AbortController();
    const poll = async (): Promise<void> => {
      let query = {};
      let version = '';
      while (!stop.signal.aborted) {
        // The page's link strip reports an unreachable node.
        const next = await pollApi('GET /api/inbox', { query }, stop.signal).catch(() => undefined);
        if (next === undefined) await pause();
        else if (next.version !== version) {
          ({ version } = next);
          query = { version };
          setInbox(next);
        }
      }
    };
    void poll();
    return () => {
      stop.abort();
    };
  }, []);
  return inbox;
}

export interface PendingReply {
  readonly conversationId: string;
  readonly messageId: string;
  readonly text: string;
}

export interface Replies {
  /** The unsent text, by conversation ID. It is not state, so typing renders only the text box. */
  readonly drafts: Map<string, string>;
  readonly pending: readonly PendingReply[];
  readonly send: (conversationId: string, text: string) => void;
}

async function deliver({ conversationId, messageId, text }: PendingReply): Promise<void> {
  const input = { params: { conversationId }, body: { messageId, text } };
  for (let attempt = 1; ; attempt += 1) {
    try {
      await callApi('POST /api/conversations/:conversationId/messages', input);
      return;
    } catch (error) {
      if (!toApiError(error).body.retryable || attempt >= SEND_ATTEMPTS) throw error;
      await pause();
    }
  }
}

/** Replies are sent in order. One that fails is shown with its text until the agent dismisses it. */
export function useReplies(): Replies {
  const t = useTexts();
  const client = useQueryClient();
  const { notification } = App.useApp();
  const [drafts] = useState(() => new Map<string, string>());
  const [pending, setPending] = useState<readonly PendingReply[]>([]);
  const last = useRef(Promise.resolve());
  const send = (conversationId: string, text: string): void => {
    const reply = { conversationId, messageId: crypto.randomUUID(), text };
    setPending((replies) => [...replies, reply]);
    last.current = last.current.then(async () => {
      try {
        await deliver(reply);
        await client.invalidateQueries({ queryKey: ['conversation', conversationId] });
      } catch (error) {
        const title = t('inbox.notSent', { reason: errorText(t, error) });
        notification.error({ title, description: text, duration: false });
      }
      setPending((replies) => replies.filter((one) => one !== reply));
    });
  };
  return { drafts, pending, send };
}
