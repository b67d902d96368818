/**
 * The state machine of one call, from its first INVITE to its end. Pure: the call session executes the effects and
 * reports their results as events. The caller's media stays the same when the other party changes (media-port.ts).
 *
 *     open ──► waiting ──a leg answers──► connecting ──joined──► talking ──BYE──► ended
 *                 ▲  │                        │                   │
 *                 │  │ no target left, caller │ joinFailed        │ transferRequested
 *                 │  ▼ gone, or timeout       ▼                   ▼
 *                 │ ended ◄──────────── (waiting) ◄───────────────┘
 *                 └── transfer target failed and the transferor has left: that seat is recalled once, except in an
 *                     emergency, which returns to the queue at once (`seekHelp`)
 *
 * - waiting: the caller is not connected yet, and has a queue position, ringing legs or both. The caller hears
 *   ringback, or music on hold once the INVITE is answered. After `transferRequested` the transferor is still present as
 *   `other`. Before that, a call application such as the IVR may talk to the caller.
 * - connecting: a leg has answered. The ACD confirms that the seat gets the call, then rtpengine bridges the legs.
 * - talking: two parties are connected; either may put the call on hold. If the agent hangs up, the call may return to
 *   `waiting` for a survey.
 * - ended: the CDR is closed. A leg that answers afterwards is hung up.
 *
 * Invariants: every leg that rang or answered is ended or moves to another call; `close` is emitted once and last; a
 * queued call keeps its waiting time wherever it moves; every event is handled in every state.
 */
import { applyToApplication, applyToVoicemail, sendToMailbox } from './call-application.js';
import { findEmergencyLeg } from './call-attendance.js';
import { consultationEnded, consultationStarted, holdRequested } from './call-consultation.js';
import { CallDraft, callerLegId, staysConnected } from './call-draft.js';
import {
  applyToJoin,
  applyToOffer,
  applyToQueuePosition,
  applyToRinging,
  describeParty,
  describeTarget,
  failed,
  pickedUp,
  queue,
  reasonOf,
  redirected,
  returnToWaiting,
  requeue,
  seekHelp,
} from './call-queueing.js';
import { decideOutcome, findHelperLeg, isCallingBack, isOutcomeOutdated } from './call-outcome.js';
import {
  adviceDue,
  audioJudged,
  emergencyClosed,
  phoneRecovered,
  responseJudged,
  phoneSilent,
  legWithdrawn,
  transferOverdue,
  outcomeGiven,
} from './call-emergency.js';
import { isUrgent } from './shown-number.js';
import { isOfferedByOtherNode } from './tie-trunk.js';
import { identityReceived } from './call-identity.js';
import { applyToGuests, handOverToGuest } from './call-guests.js';
import { resume } from './resume-call.js';
import { startSurvey } from './call-survey.js';
import {
  continueWithout,
  leaveTransfer,
  legGiven,
  targetFound,
  transferRefused,
  transferRequested,
} from './call-transfer.js';
import type { CallDirection, CallEvent, CallState, CallTransition, Leg, Party } from './call-types.js';

export interface NewCall {
  readonly callId: string;
  readonly sipCallId: string;
  readonly homeNodeId: string;
  readonly direction: CallDirection;
  readonly mediaCallId: string;
  readonly party: Party;
  /** The offer in the INVITE. */
  readonly sdp: string;
  readonly dialled: string;
}

export function openCall(
  { callId, sipCallId, homeNodeId, direction, mediaCallId, party, sdp, dialled }: NewCall,
  nowWallMs: number,
): CallState {
  const legId = callerLegId(callId);
  return {
    callId,
    sipCallId,
    homeNodeId,
    name: 'waiting',
    direction,
    mediaCallId,
    ringing: {},
    legsMade: 1,
    joinsFailed: 0,
    isEmergency: false,
    wasSilenced: false,
    openedWallMs: nowWallMs,
    dialled,
    caller: { legId, party, sdp, isAnswered: false, isHolding: false },
    other: undefined,
    queuePosition: undefined,
    joining: undefined,
    transfer: undefined,
    answeredWallMs: undefined,
    departmentId: undefined,
    endReason: undefined,
  };
}

/**
 * Applies an event to a call.
 * @returns The new state and the effects, in execution order.
 */
export function nextCallState(state: CallState, event: CallEvent, nowWallMs: number): CallTransition {
  const draft = new CallDraft(state, nowWallMs);
  if (state.name === 'ended') afterEnd(draft, event);
  else apply(draft, event);
  if (state.word !== undefined && isOutcomeOutdated(state, draft.state)) draft.change({ word: undefined });
  return draft.toTransition();
}

function hasClosingAnnouncement({ endReason }: CallState): boolean {
  return endReason === 'closed' || endReason === 'maxWait';
}

/** Handles events after the call has ended; a leg that answers late is hung up. */
function afterEnd(draft: CallDraft, event: CallEvent): void {
  if (event.kind === 'legAnswered') draft.do({ kind: 'endLeg', legId: event.legId });
  else if (event.kind === 'callerAnswered' && hasClosingAnnouncement(draft.state))
    draft.ignore(event, 'the caller is disconnected after the closing announcement');
  else if (event.kind === 'callerAnswered') draft.do({ kind: 'endLeg', legId: draft.state.caller.legId });
  else draft.ignore(event, 'the call has ended');
}

type Handlers = {
  readonly [K in CallEvent['kind']]: (draft: CallDraft, event: Extract<CallEvent, { kind: K }>) => void;
};

const HANDLERS: Handlers = {
  queued: (draft, event) => {
    if (draft.state.name === 'waiting') {
      // If the caller is an agent calling a department or the emergency number, the seat must not be offered calls
      // meanwhile.
      draft.occupySeat(draft.state.caller.party);
      leaveTransfer(draft);
      const { application, caller } = draft.state;
      draft.endApplication(event.queuePosition.trigger === undefined ? 'interrupted' : 'emergency');
      queue(draft, event.queuePosition, event);
      if (application !== undefined && caller.isAnswered)
        draft.do({ kind: 'startMusic', legId: caller.legId });
    } else draft.ignore(event, 'the call is no longer waiting');
  },
  dialled: dial,
  externalRequested: (draft, event) => {
    if (isOfferedByOtherNode(draft.state)) draft.do({ kind: 'externalFailed' });
    else dial(draft, event);
  },
  legWithdrawn,
  supervisionChanged: (draft, { supervision }) => {
    draft.change({ supervision });
  },
  transferOverdue,
  phoneSilent,
  phoneRecovered,
  responseJudged,
  adviceDue,
  audioJudged,
  outcomeGiven,
  emergencyClosed,
  callerBack: (draft, event) => {
    const { legId, isAnswered } = draft.state.caller;
    if (isAnswered) draft.ignore(event, 'the caller is already answered');
    else {
      draft.changeLeg(legId, { isAnswered: event.isAnswered });
      resume(draft);
    }
  },
  callerAnswered: (draft) => {
    const { legId } = draft.state.caller;
    draft.changeLeg(legId, { isAnswered: true });
    if (draft.state.application !== undefined) draft.do({ kind: 'runApplication' });
    else if (draft.state.name === 'waiting') draft.do({ kind: 'startMusic', legId });
  },
  callerAnswerFailed: (draft, { status }) => {
    draft.do({ kind: 'refuseCaller', status });
    draft.end(reasonOf(status), draft.state.caller.legId, { status: String(status) });
  },
  seatOffered: applyToOffer,
  offerWithdrawn: applyToOffer,
  offerOver: applyToOffer,
  offerGranted: applyToOffer,
  legRinging: applyToRinging,
  legAnswered: applyToRinging,
  legFailed: applyToRinging,
  legRedirected: redirected,
  pickedUp,
  diverted: (draft, { from }) => {
    draft.change({ divertedFrom: from });
    draft.note('diverted', { number: from });
  },
  identityReceived,
  identitySent: (draft, { legId }) => {
    draft.changeLeg(legId, { isIdentityDue: false });
  },
  joined: applyToJoin,
  joinFailed: applyToJoin,
  legEnded,
  legRenegotiated: renegotiated,
  transferRequested,
  targetFound,
  transferRefused,
  legGiven,
  holdRequested,
  consultationStarted,
  consultationEnded,
  overflowed: applyToQueuePosition,
  movedByTrigger: applyToQueuePosition,
  emergencyRaised: applyToQueuePosition,
  callbackDisplaced: (draft, { displaced }) => {
    draft.change({ displaced });
  },
  triggerNoted: (draft, { triggerId }) => {
    draft.change({ triggerId });
  },
  keywordAlerted: (draft, { alert }) => {
    const { keywords } = draft.state;
    draft.change({
      keywords: { ...keywords, alert: keywords?.alert ?? { ...alert, sinceWallMs: draft.nowWallMs } },
    });
  },
  keywordsChanged: (draft, { changes }) => {
    draft.change({ keywords: { ...draft.state.keywords, ...changes } });
  },
  emergencyUndone: applyToQueuePosition,
  waitedTooLong: (draft, event) => {
    const { name, isEmergency, queuePosition } = draft.state;
    // The timeout crossed with an answer.
    if (name !== 'waiting') draft.ignore(event, 'the call is no longer waiting');
    else if (isEmergency && queuePosition !== undefined) {
      // An emergency seat transferred the call to a department that did not answer it.
      draft.do({ kind: 'enqueue', queuePosition });
      seekHelp(draft, 'transferFailed');
    } else if (!sendToMailbox(draft, 'maxWait', event)) endWithAnnouncement(draft, 'maxWait');
  },
  departmentClosed: (draft, event) => {
    if (event.departmentId !== undefined) draft.change({ departmentId: event.departmentId });
    // An emergency seat transferred the call to a department that is closed.
    if (draft.state.isEmergency) seekHelp(draft, 'transferFailed');
    else if (!sendToMailbox(draft, 'closed', event)) endWithAnnouncement(draft, 'closed');
  },
  callbackRequested: (draft, event) => {
    const { name, caller } = draft.state;
    const queuePosition = draft.state.queuePosition ?? event.queuePosition;
    if (
      name !== 'waiting' ||
      queuePosition === undefined ||
      queuePosition.trigger !== undefined ||
      isUrgent(draft.state) ||
      !caller.isAnswered
    ) {
      draft.ignore(event, 'the caller is not answered and queued, or the call is an emergency');
      return;
    }
    draft.endApplication('interrupted');
    draft.change({ departmentId: queuePosition.departmentId });
    draft.note('callbackRequested');
    draft.do({ kind: 'requestCallback', queuePosition });
    endWithAnnouncement(draft, 'callback');
  },
  applicationStarted: applyToApplication,
  applicationChanged: applyToApplication,
  applicationFailed: applyToApplication,
  mediaRenewed: (draft, { mediaCallId, legId, sdp }) => {
    draft.change({ mediaCallId });
    draft.changeLeg(legId, { sdp });
  },
  countLost: (draft) => {
    draft.change({ rekeyDueMediaCallId: draft.state.mediaCallId });
  },
  mediaLost: (draft) => {
    draft.note('mediaLost');
    draft.do({ kind: 'rebuildMedia' });
  },
  silenced: (draft) => {
    draft.change({ wasSilenced: true });
  },
  tapAdded: (draft, { stream }) => {
    draft.change({ tapStreams: [...(draft.state.tapStreams ?? []), stream] });
  },
  tapsRemoved: (draft, { tapIds }) => {
    draft.change({
      tapStreams: (draft.state.tapStreams ?? []).filter(({ tapId }) => !tapIds.includes(tapId)),
    });
  },
  recordingChanged: (draft, { recording, step }) => {
    draft.change({ recording });
    if (step !== undefined) draft.note(step.kind, step.detail);
  },
  guestAdded: applyToGuests,
  guestNegotiated: applyToGuests,
  guestRoleChanged: applyToGuests,
  guestLeft: applyToGuests,
  guestsRecorded: applyToGuests,
  mixingChanged: (draft, { mixing }) => {
    draft.change({ mixing });
  },
  voicemailStarted: applyToVoicemail,
  voicemailEnded: applyToVoicemail,
  surveyPlanned: (draft, event) => {
    const { survey } = event;
    if (draft.state.other?.legId === survey.agentLegId) draft.change({ survey });
    else draft.ignore(event, 'the agent has left the call');
  },
  closeAsked: (draft, { reason }) => {
    draft.end(reason);
  },
};

function apply(draft: CallDraft, event: CallEvent): void {
  // The table has a handler for each event kind, but TypeScript cannot correlate the two types.
  (HANDLERS[event.kind] as (draft: CallDraft, event: CallEvent) => void)(draft, event);
}

function dial(draft: CallDraft, event: Extract<CallEvent, { kind: 'dialled' | 'externalRequested' }>): void {
  const { name, caller } = draft.state;
  if (name !== 'waiting') {
    draft.ignore(event, 'the call is no longer waiting');
    return;
  }
  draft.endApplication('interrupted');
  if (event.kind === 'dialled') draft.occupySeat(caller.party);
  if (event.kind === 'dialled' && event.fallback !== undefined) draft.change({ fallback: event.fallback });
  // In a callback the agent is already on the line and hears music while the patient is dialled.
  if (event.kind === 'dialled' && caller.isAnswered) draft.do({ kind: 'startMusic', legId: caller.legId });
  draft.note('dialled', describeTarget(event.target));
  draft.ring(event.target, undefined);
}

function endWithAnnouncement(draft: CallDraft, reason: 'maxWait' | 'closed' | 'callback'): void {
  const { legId, isAnswered } = draft.state.caller;
  // A consulting agent returns to the held call instead of being hung up.
  if (draft.state.consultation !== undefined) {
    draft.end(reason);
    return;
  }
  if (!isAnswered) draft.do({ kind: 'answerCaller' });
  draft.do({ kind: 'closingAnnouncement', legId, reason });
  draft.end(reason, legId);
}

type LegEnded = Extract<CallEvent, { kind: 'legEnded' }>;

function legEnded(draft: CallDraft, event: LegEnded): void {
  const connected = draft.state.name === 'talking' ? draft.findLeg(event.legId) : undefined;
  if (connected !== undefined && handOverToGuest(draft, connected)) return;
  if (connected !== undefined && event.isLost !== true && continueWithout(draft, connected)) return;
  const emergencyOutcome = decideOutcome(draft.state, event, draft.nowWallMs);
  if (emergencyOutcome !== undefined) draft.change({ emergencyOutcome });
  if (connected !== undefined && (event.isLost === true || leavesEmergencyOpen(draft.state, event)))
    onConnectedLegLost(draft, connected);
  else hungUp(draft, event);
}

/** Whether the end of this connected leg counts as a dropped line, because it has not finished the emergency. */
function leavesEmergencyOpen(call: CallState, { legId, by }: LegEnded): boolean {
  if (findEmergencyLeg(call) === undefined || call.emergencyOutcome !== undefined) return false;
  if (call.word !== undefined && by === 'party') return false;
  // The agent has probably reached a mailbox, which must not be put on the ladder. The callback is tried again.
  return !(isCallingBack(call, legId) && findHelperLeg(call) !== undefined && by === 'party');
}

function hungUp(draft: CallDraft, event: LegEnded): void {
  const { caller, other, ringing, joining, name, application } = draft.state;
  const { legId } = event;
  const rings = ringing[legId];
  if (legId === caller.legId && application !== undefined) {
    draft.endApplication('callerHungUp');
    draft.end(application.endReason ?? 'selfService', legId);
  } else if (legId === caller.legId) {
    const { answeredWallMs, consultation, handedOverBy } = draft.state;
    const unanswered = (consultation ?? handedOverBy) === undefined ? 'abandoned' : 'transferred';
    draft.end(answeredWallMs === undefined ? unanswered : 'completed', legId);
  } else if (rings !== undefined) failed(draft, rings, 480);
  else if (joining?.leg.legId === legId) {
    draft.dismiss(joining.leg, false);
    returnToWaiting(draft);
  } else if (other?.legId !== legId) draft.ignore(event, 'the leg is not part of the call');
  else if (name === 'talking') {
    if (!startSurvey(draft)) draft.end('completed', legId);
  } else {
    // The transferor hung up before the target answered; the transfer continues.
    draft.dismiss(other, false);
    draft.change({ other: undefined });
    const { transfer } = draft.state;
    if (transfer !== undefined) draft.change({ transfer: { ...transfer, isReferred: false } });
    // The caller is now alone and needs music on hold, unless a leg is already being bridged.
    if (draft.state.queuePosition !== undefined && name === 'waiting')
      draft.do({ kind: 'startMusic', legId: caller.legId });
  }
}

/** Whether the leg originated a call. Also works for a leg that was transferred from another call. */
function hasCalledIn({ legId }: Leg): boolean {
  return legId.endsWith(callerLegId(''));
}

/**
 * Handles a connected leg that was dropped, e.g. by a power or line failure. A patient who is still on the line is
 * re-enqueued.
 */
function onConnectedLegLost(draft: CallDraft, lost: Leg): void {
  const other = draft.counterpart(lost.legId);
  // The patient's own leg was dropped, so the other party, perhaps an ambulance, has nothing to wait for.
  const isPatient = lost.party.kind === 'trunk' && (lost === draft.state.caller || hasCalledIn(lost));
  const needsHelp = findEmergencyLeg(draft.state)?.legId === lost.legId;
  // The end of a consultation hands its remaining leg to the held call.
  const isConsultation = draft.state.consultation !== undefined;
  if (isConsultation || needsHelp || (isPatient && (other === undefined || !hasCalledIn(other)))) {
    draft.end('completed', lost.legId);
    return;
  }
  const caller = other ?? lost;
  draft.dismiss(lost, false);
  draft.change({ name: 'waiting', caller, other: undefined });
  if (requeue(draft, 'phoneLost')) draft.do({ kind: 'announce', prompt: 'reconnecting' });
  else draft.end('completed');
}

function renegotiated(draft: CallDraft, event: Extract<CallEvent, { kind: 'legRenegotiated' }>): void {
  const { legId, sdp } = event;
  const leg = draft.findLeg(legId);
  if (leg === undefined) {
    draft.ignore(event, 'the leg is not part of the call');
    return;
  }
  // A session refresh does not end a commanded hold. A phone that holds the call itself takes the hold over.
  const isHold = event.isHold || leg.isHeldByCommand === true;
  draft.changeLeg(legId, { sdp, isHolding: isHold });
  if (event.isHold && leg.isHeldByCommand === true) draft.changeLeg(legId, { isHeldByCommand: false });
  const heldBy = draft.counterpart(legId);
  const isConnected = draft.state.name === 'talking' || staysConnected(draft.state);
  if (!isConnected || heldBy === undefined || leg.isHolding === isHold) return;
  draft.note(isHold ? 'held' : 'resumed', describeParty(leg.party));
  draft.do({ kind: isHold ? 'startMusic' : 'stopMusic', legId: heldBy.legId });
}
