/** The emergency chats and SMS that wait for a reply: the agent's own, and those that any agent may take. */
import { Alert } from 'antd';
import type { ReactNode } from 'react';
import type { InboxView } from '#appliance/business/channels/inbox/schemas.ts';
import { useAction } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Elapsed } from '#web-admin/ui/elapsed.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useEmergencySound } from './sounds.ts';

interface WaitingEmergenciesProps {
  readonly inbox: InboxView;
  readonly isOnCall: boolean;
  readonly shownId: string | undefined;
  readonly open: (conversationId: string) => void;
}

export function WaitingEmergencies({ inbox, isOnCall, shownId, open }: WaitingEmergenciesProps): ReactNode {
  const { t, agent } = useTranslator();
  const { isBusy, send } = useAction();
  const { conversations, offer } = inbox;
  const own = conversations.filter(({ isEmergencyWaiting }) => isEmergencyWaiting);
  const hidden = own.find(({ conversationId }) => conversationId !== shownId);
  const isBlocked = useEmergencySound(own.length > 0 || offer !== undefined, isOnCall);
  const take = (conversationId: string): void =>
    send(async () => {
      await callApi('POST /api/conversations/:conversationId/take', { params: { conversationId } });
      open(conversationId);
    });
  return (
    <>
      {own.length === 0 ? null : (
        <Alert
          type="error"
          showIcon
          className="conversation-alert"
          title={`${t('inbox.ownEmergency')}${own.length > 1 ? ` · ${t('inbox.offerCount', { count: own.length })}` : ''}`}
          action={
            hidden && (
              <SmallButton onClick={() => open(hidden.conversationId)}>{t('inbox.answerNow')}</SmallButton>
            )
          }
        />
      )}
      {offer === undefined ? null : (
        <Alert
          type="error"
          showIcon
          className="conversation-alert"
          title={
            <>
              {offer.agentId === null
                ? t('inbox.offerQueued')
                : t('inbox.offerUnanswered', { name: agent(offer.agentId) })}
              {offer.count > 1 ? ` · ${t('inbox.offerCount', { count: offer.count })}` : ''}
              <span aria-live="off">
                {' · '}
                <Elapsed sinceWallMs={offer.sinceWallMs} />
              </span>
            </>
          }
          action={
            <SmallButton type="primary" loading={isBusy} onClick={() => take(offer.conversationId)}>
              {t('inbox.take')}
            </SmallButton>
          }
        />
      )}
      {isBlocked ? (
        <Alert type="warning" className="conversation-alert" title={t('inbox.soundBlocked')} />
      ) : null}
    </>
  );
}
