/**
 * The recording state of one call. Pure. The status follows from the call and its policy, so it is correct after any
 * transfer, escalation or takeover. `CallState.recording` stores only what cannot be derived.
 *
 *     off ──always, or the agent starts──► notice ──heard──► recording ◄──► paused
 *                                           │  ▲
 *                             decline key   ▼  │ the agent starts again
 *                                         declined
 *
 * An emergency or a voicemail is `recording` from any of these. The policy `never` overrides everything.
 */
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { RecordingStatus } from '#cluster/contracts/call-control-status.js';
import type { RecordedCall, RetentionClass } from '#cluster/contracts/recorder.js';
import { isTakingMessage, isTwoWayAudio, tappedLegs } from '../../calls/model/call-media.js';
import type { CallRecordingState, CallState, CallStep, Leg } from '../../calls/model/call-types.js';
import { isUrgent } from '../../calls/model/shown-number.js';
import type { RecordingPolicy } from '../../routing/model/routing-types.js';

export const RECORDER_TAP = 'recorder';

export interface RecordingChange {
  readonly recording: CallRecordingState;
  readonly step?: CallStep;
}

function findExternalLeg({ caller, other }: CallState): Leg | undefined {
  return [caller, other].find((leg) => leg?.party.kind === 'trunk');
}

/** An answer does not apply to an external party who joined later and has not heard the notice. */
function findConsent(call: CallState): 'accepted' | 'declined' | undefined {
  const { consent } = call.recording ?? {};
  const external = findExternalLeg(call);
  return external === undefined || external.legId === consent?.legId ? consent?.answer : undefined;
}

export function decideStatus(call: CallState, { mode }: RecordingPolicy): Exclude<RecordingStatus, 'failed'> {
  if (mode === 'never') return 'never';
  if (isUrgent(call) || isTakingMessage(call)) return 'recording';
  const consent = findConsent(call);
  if (consent === 'declined') return 'declined';
  if (consent === 'accepted') return call.recording?.state === 'paused' ? 'paused' : 'recording';
  return mode === 'always' || call.recording?.isRequested === true ? 'notice' : 'off';
}

/**
 * Describes who would hear a notice now. The notice starts again when the description changes.
 * @returns undefined if no notice can be played, for example during hold.
 */
export function findAudience(call: CallState): string | undefined {
  const { name, caller, other, queuePosition, mediaCallId } = call;
  const isQueued =
    name === 'waiting' && queuePosition !== undefined && caller.isAnswered && other === undefined;
  return isQueued || isTwoWayAudio(call) ? [mediaCallId, caller.legId, other?.legId].join(' ') : undefined;
}

/** Whether the call has audio that could be recorded now. */
export function isAudible(call: CallState): boolean {
  const legs = tappedLegs(call);
  return legs.length > 0 && !legs.some(({ isHolding }) => isHolding);
}

function higherClass(one: RetentionClass, other: RetentionClass = one): RetentionClass {
  return RETENTION_CLASSES.indexOf(one) >= RETENTION_CLASSES.indexOf(other) ? one : other;
}

/** Starts or stops the recording, or raises its retention class. Returns undefined if nothing is due. */
export function planRecording(call: CallState, policy: RecordingPolicy): RecordingChange | undefined {
  const { recording = {} } = call;
  const status = decideStatus(call, policy);
  const isOn = recording.state === 'recording' || recording.state === 'paused';
  if (status !== 'recording' && status !== 'paused') {
    if (!isOn) return undefined;
    const isMessage = call.voicemail !== undefined && call.answeredWallMs === undefined;
    const cause = status === 'never' ? 'policy' : 'noConsent';
    const detail = { cause: isMessage ? 'voicemailEnded' : cause };
    return { recording: { ...recording, state: 'stopped' }, step: { kind: 'recordingStopped', detail } };
  }
  if (tappedLegs(call).length === 0) return undefined;
  const retentionClass = higherClass(policy.retentionClass, recording.retentionClass);
  const next = { ...recording, state: status, retentionClass };
  if (recording.state === status)
    return retentionClass === recording.retentionClass ? undefined : { recording: next };
  const emergency = findConsent(call) === 'declined' ? 'emergencyAfterDecline' : 'emergency';
  const ordinary = isTakingMessage(call) ? 'voicemail' : 'consent';
  const detail = { cause: isUrgent(call) ? emergency : ordinary };
  return { recording: next, step: { kind: 'recordingStarted', detail } };
}

/** @param notice Identifies the audio that was played. */
export function planConsent(
  call: CallState,
  answer: 'accepted' | 'declined',
  notice: string,
): RecordingChange {
  const consent = { answer, notice, legId: findExternalLeg(call)?.legId };
  return {
    recording: { ...call.recording, consent, isRequested: false },
    step: { kind: 'recordingConsent', detail: { answer, notice } },
  };
}

/** The names of the prompts that tell the agent the result. */
type CommandOutcome = 'recordingOn' | 'recordingPaused' | 'recordingRequested' | 'recordingUnavailable';

/** Decides what an agent's command does. Repeating a command changes nothing. */
export function planCommand(
  call: CallState,
  policy: RecordingPolicy,
  command: 'record' | 'pauseRecording',
  seat: string,
): { readonly outcome: CommandOutcome; readonly change?: RecordingChange } {
  const status = decideStatus(call, policy);
  const change = (kind: CallStep['kind'], changes: CallRecordingState): RecordingChange => ({
    recording: { ...call.recording, ...changes },
    step: { kind, detail: { seat } },
  });
  if (command === 'pauseRecording') {
    if (status === 'paused') return { outcome: 'recordingPaused' };
    if (status !== 'recording' || isUrgent(call)) return { outcome: 'recordingUnavailable' };
    return { outcome: 'recordingPaused', change: change('recordingPaused', { state: 'paused' }) };
  }
  switch (status) {
    case 'never':
      return { outcome: 'recordingUnavailable' };
    case 'recording':
      return { outcome: 'recordingOn' };
    case 'paused':
      return { outcome: 'recordingOn', change: change('recordingResumed', { state: 'recording' }) };
    case 'notice':
      return { outcome: 'recordingRequested' };
    case 'off':
    case 'declined':
      return {
        outcome: 'recordingRequested',
        change: change('recordingRequested', { isRequested: true, consent: undefined }),
      };
  }
}

/** Keeps the external party on one channel, although a transfer makes the transferee the `caller` leg. */
function channelOf(call: CallState, legId: string): 'caller' | 'callee' {
  const external = call.direction === 'internal' ? undefined : findExternalLeg(call);
  const isCaller =
    external === undefined
      ? legId === call.caller.legId
      : (legId === external.legId) === (call.direction === 'inbound');
  return isCaller ? 'caller' : 'callee';
}

/** Describes a call for the recorder; undefined if its recording has never started. */
export function describeForRecorder(call: CallState): RecordedCall | undefined {
  const { state, retentionClass, generation = 0 } = call.recording ?? {};
  if (retentionClass === undefined) return undefined;
  const streams = (call.tapStreams ?? []).filter(({ name }) => name === RECORDER_TAP);
  const guests = call.conference?.recordingSource;
  const mailbox = isTakingMessage(call) ? call.voicemail?.queuePosition.departmentId : undefined;
  return {
    callId: call.callId,
    generation,
    retentionClass,
    ...(mailbox === undefined ? {} : { mailbox }),
    mayCompress: !isUrgent(call),
    // A stopped recording may start again after another transfer, so it stays open until the call ends.
    state: state === 'recording' ? 'recording' : 'paused',
    streams: [
      ...streams.map(({ legId, source }) => ({ channel: channelOf(call, legId), ...source })),
      ...(guests === undefined ? [] : [{ channel: 'guests', ...guests } as const]),
    ],
  };
}
