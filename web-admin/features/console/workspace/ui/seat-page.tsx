/** The agent workspace. This file is only the layout: each panel reads what it needs through use-contact.ts. */
import { Empty, Skeleton } from 'antd';
import { useEffect, type ReactNode } from 'react';
import { findAgent } from '#appliance/business/base/model/directory-lookups.ts';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.ts';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart, useSeatView } from '#web-admin/ui/live.ts';
import { ShortcutHelp } from '#web-admin/ui/shortcuts.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { ConferenceControls } from '../../../telephony/conference/ui/conference-controls.tsx';
import { EmergencyOutcomePrompt } from '../../../channels/emergencies/ui/outcome-prompt.tsx';
import { ConversationPanel } from '../../../channels/inbox/ui/conversation-panel.tsx';
import { ConversationTabs, useSelection } from '../../../channels/inbox/ui/conversation-tabs.tsx';
import { WaitingEmergencies } from '../../../channels/inbox/ui/waiting-emergencies.tsx';
import { useInbox, useReplies } from '../../../channels/inbox/ui/use-inbox.ts';
import { EmergencyStrip } from './emergency-strip.tsx';
import { KnowledgePanel } from './knowledge-panel.tsx';
import { HistoryPanel } from './history-panel.tsx';
import { KnownFactsPanel } from '../../../patients/assistant/ui/known-facts-panel.tsx';
import { GuidedDesk } from './guided-desk.tsx';
import { FilledDisposition } from '../../../patients/desk/ui/filled-disposition.tsx';
import { SuggestedNote } from '../../../patients/models/ui/suggested-note.tsx';
import { NotesPanel } from '../../../patients/screen-pop/ui/notes-panel.tsx';
import { ScreenPop } from './screen-pop.tsx';
import { TasksPanel } from '../../../patients/tasks/ui/tasks-panel.tsx';
import { ContactTickets } from '../../../patients/tickets/ui/contact-tickets.tsx';
import { CallTools } from '../../../telephony/agents/ui/call-tools.tsx';
import { takeNewLogin } from '#web-admin/ui/own-phone.ts';
import { PhoneBar } from '../../../telephony/agents/ui/phone-bar.tsx';
import { SeatLogin } from '../../../telephony/agents/ui/seat-login.tsx';
import { HelpButton } from '../../../workforce/supervision/ui/help.tsx';
import { OwnKeywordAlert } from '../../../patients/speech/ui/keyword-alert.tsx';
import { SuggestedDisposition } from '../../../patients/speech/ui/suggested-disposition.tsx';
import { TranscriptPanel } from '../../../patients/speech/ui/transcript-panel.tsx';
import { ShownConversationId, useServedCall } from '../../../patients/screen-pop/ui/use-contact.ts';
import { WrapUpPanel } from '../../../telephony/agents/ui/wrap-up-panel.tsx';
import './workspace.css';

const RENEW_INTERVAL_MS = 60_000;

/**
 * Keeps the session alive while the agent is logged in at a phone. The page may be idle for a whole night, and the next
 * call may be an emergency.
 */
function useKeepSessionAlive(isAtPhone: boolean): void {
  useEffect(() => {
    if (!isAtPhone) return undefined;
    const timer = window.setInterval(() => {
      // Ignore failures: an ended session is detected through the stream.
      callApi('POST /api/session/renew').catch(() => undefined);
    }, RENEW_INTERVAL_MS);
    return () => {
      window.clearInterval(timer);
    };
  }, [isAtPhone]);
}

function Workspace(): ReactNode {
  const t = useTexts();
  const call = useServedCall();
  const inbox = useInbox();
  const replies = useReplies();
  const selection = useSelection(inbox, call?.callId, replies);
  const { shown } = selection;
  const isOnCall = call !== undefined && call.phase !== 'wrapUp';
  return (
    <div className="workspace">
      <EmergencyStrip>
        <OwnKeywordAlert />
        <EmergencyOutcomePrompt />
        {inbox && (
          <WaitingEmergencies
            inbox={inbox}
            isOnCall={isOnCall}
            shownId={shown?.conversationId}
            open={selection.select}
          />
        )}
      </EmergencyStrip>
      <PhoneBar />
      <div className="workspace-bar">
        {inbox && <ConversationTabs {...selection} inbox={inbox} isOnCall={isOnCall} />}
        <div className="workspace-tools">
          <CallTools />
          <ConferenceControls />
          <HelpButton />
          <ShortcutHelp />
        </div>
      </div>
      <ShownConversationId value={shown?.conversationId}>
        <div className="workspace-columns">
          <div className="workspace-column workspace-patient">
            <ScreenPop
              callId={shown?.conversationId ?? call?.callId}
              isAnswered={shown !== undefined || (call !== undefined && call.phase !== 'ringing')}
            />
            <HistoryPanel />
          </div>
          <div className="workspace-column workspace-task">
            {shown === undefined && <TasksPanel />}
            {shown === undefined ? (
              <TranscriptPanel />
            ) : (
              <ConversationPanel key={shown.conversationId} conversation={shown} replies={replies} />
            )}
            <GuidedDesk conversation={shown} />
            <p className="workspace-empty hint">{t('seatPage.answerFirst')}</p>
            {shown === undefined && (
              <>
                <NotesPanel Suggestion={SuggestedNote} />
                <WrapUpPanel>
                  <FilledDisposition />
                  <SuggestedDisposition />
                </WrapUpPanel>
              </>
            )}
          </div>
          <div className="workspace-column workspace-help">
            <KnownFactsPanel />

            <KnowledgePanel conversation={shown} />

            <ContactTickets />
          </div>
        </div>
      </ShownConversationId>
    </div>
  );
}

export default function SeatPage(): ReactNode {
  const t = useTexts();
  const { account, directory } = useSite();
  // A supervisor is alerted to other agents' calls on every page.
  useSeatView(!hasRole(account, ...SUPERVISOR_ROLES));
  const isLinked = useLivePart(({ link }) => link === 'open');
  const isLoggedIn = useLivePart(
    ({ snapshot }) => snapshot && findOwnSeat(directory, snapshot, account.name) !== undefined,
  );
  useKeepSessionAlive(isLinked && isLoggedIn === true);
  useEffect(() => {
    if (isLoggedIn === true) takeNewLogin();
  }, [isLoggedIn]);
  if (isLoggedIn === undefined) return <Skeleton active />;
  return (
    <>
      {!isLoggedIn && <EmergencyStrip />}
      <h1 className={isLoggedIn ? 'only-heard' : undefined}>{t('nav.seat')}</h1>
      {findAgent(directory, account.name) === undefined ? (
        <Empty description={t('seatPage.noAgent')} />
      ) : isLoggedIn ? (
        <Workspace />
      ) : (
        <SeatLogin />
      )}
    </>
  );
}
