/** The live transcript in the agent workspace. */
import { useEffect, useRef, type ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useLivePart } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useContact } from '../../screen-pop/ui/use-contact.ts';
import { WorkspacePanel } from '../../../telephony/agents/ui/workspace-panel.tsx';
import { TranscriptLine } from '../../../recording/recordings/ui/transcript-line.tsx';
import { useHasSpeech } from '#web-admin/ui/use-has-speech.ts';
import { mayReadTranscripts, useTranscript } from './use-transcript.ts';
import type { TranscriptLineView } from '../../../recording/recordings/schemas.ts';
import './speech.css';

/** The list follows new lines unless the agent has scrolled further up than this. */
const FOLLOW_PX = 40;
/** A single failure is normal during a takeover. */
const FAILURES_SHOWN = 2;

function Lines({ lines }: { readonly lines: readonly TranscriptLineView[] }): ReactNode {
  const { settings } = useSite();
  const list = useRef<HTMLDivElement>(null);
  const heightBefore = useRef(0);
  useEffect(() => {
    const body = list.current?.parentElement;
    if (body === null || body === undefined) return;
    if (body.scrollTop + body.clientHeight >= heightBefore.current - FOLLOW_PX)
      body.scrollTop = body.scrollHeight;
    heightBefore.current = body.scrollHeight;
  }, [lines]);
  return (
    <div ref={list}>
      {lines.map((line) => (
        <TranscriptLine key={line.id} line={line} time={timeText(line.startWallMs, settings.zone)} />
      ))}
    </div>
  );
}

/** Returns why the transcript of a call in progress is not growing, or is not kept. */
function useNote(callId: string | undefined): 'unavailable' | 'paused' | 'notStored' | undefined {
  return useLivePart(({ snapshot }) => {
    const call = snapshot?.calls.find((one) => one.callId === callId);
    if (call === undefined) return undefined;
    if (snapshot?.nodes.find(({ nodeId }) => nodeId === call.node)?.speech !== 'ready') return 'unavailable';
    if (call.recording === 'paused') return 'paused';
    return call.recording === 'recording' ? undefined : 'notStored';
  });
}

export function TranscriptPanel(): ReactNode {
  const t = useTexts();
  const contact = useContact();
  const callId = contact?.phase === 'ringing' ? undefined : contact?.callId;
  const isOn = useHasSpeech();
  const mayRead = mayReadTranscripts(useSite().account);
  const { data, isError, errorUpdateCount } = useTranscript(callId);
  const callNote = useNote(contact?.phase === 'talking' ? callId : undefined);
  const note = isError && errorUpdateCount >= FAILURES_SHOWN ? 'unavailable' : callNote;
  const { lines = [] } = data ?? {};
  const isHidden = lines.length === 0 && (!isOn || contact?.phase !== 'talking');
  if (!mayRead)
    return (
      <WorkspacePanel
        title={t('transcript.title')}
        extra={<span className="hint">{t('transcript.hidden')}</span>}
        isCompact
        isHidden={isHidden}
      >
        {null}
      </WorkspacePanel>
    );
  return (
    <WorkspacePanel title={t('transcript.title')} keys="Alt+L" isHidden={isHidden}>
      {lines.length > 0 ? (
        <Lines key={callId} lines={lines} />
      ) : (
        <p className="hint transcript-empty">{t('transcript.listening')}</p>
      )}
      {note === undefined ? null : (
        <p className={`hint transcript-note transcript-${note}`} role="status">
          {t(`transcript.${note}`)}
        </p>
      )}
    </WorkspacePanel>
  );
}
