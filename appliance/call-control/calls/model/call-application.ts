/** Transitions of a call in which a call application talks to the caller (calls/call-applications.ts). */
import type { CallDraft } from './call-draft.js';
import { queue } from './call-queueing.js';
import type { CallEvent } from './call-types.js';

type ApplicationEvent = Extract<CallEvent, { readonly kind: `application${string}` }>;

/** Runs the application, answering the caller first if necessary. */
export function runApplication(draft: CallDraft): void {
  draft.do({ kind: draft.state.caller.isAnswered ? 'runApplication' : 'answerCaller' });
}

export function applyToApplication(draft: CallDraft, event: ApplicationEvent): void {
  const { name, caller, other, queuePosition, ringing, application, fallback } = draft.state;
  if (event.kind === 'applicationStarted') {
    const isIdle = name === 'waiting' && (other ?? queuePosition ?? application) === undefined;
    if (!isIdle || Object.keys(ringing).length > 0) {
      draft.ignore(event, 'the call already has a destination');
      return;
    }
    draft.occupySeat(caller.party);
    draft.change({ application: event.application, fallback: event.fallback });
    runApplication(draft);
  } else if (application === undefined) draft.ignore(event, 'the call has no application');
  else if (event.kind === 'applicationChanged') {
    draft.change({ application: { ...application, state: event.state, exitStep: event.exitStep } });
    for (const { kind, detail } of event.steps) draft.note(kind, detail);
  } else {
    draft.endApplication('fault');
    if (fallback === undefined) draft.end('internalError');
    else {
      queue(draft, { ...fallback, arrivedWallMs: draft.nowWallMs });
      draft.do({ kind: 'startMusic', legId: caller.legId });
    }
  }
}

export function applyToVoicemail(
  draft: CallDraft,
  event: Extract<CallEvent, { readonly kind: `voicemail${string}` }>,
): void {
  const { application, voicemail } = draft.state;
  if (application === undefined) draft.ignore(event, 'the call has no application');
  else if (event.kind === 'voicemailStarted') {
    const { queuePosition } = event;
    draft.change({ voicemail: { queuePosition, isRecording: true } });
    draft.note('voicemailStarted', { department: queuePosition.departmentId });
  } else if (voicemail !== undefined) draft.change({ voicemail: { ...voicemail, isRecording: false } });
}
