/** Transitions of a call that is not connected yet: its queue position and the legs that are ringing for it. */
import { expectsNotify, staysConnected, type CallDraft } from './call-draft.js';
import { markIdentitiesDue } from './call-identity.js';
import type {
  CallEvent,
  CallState,
  EndReason,
  Leg,
  Party,
  QueuePosition,
  RingingLeg,
  Target,
} from './call-types.js';
import { isUrgent } from './shown-number.js';
import { findTieNodeId } from './tie-trunk.js';
import type { EarlyMedia } from '../../ports/signalling-port.js';

/** Number of consecutive rtpengine failures after which a call is ended. */
const JOIN_FAILURES_MAX = 3;

/**
 * The most time without a person that counts towards the ladder when a call returns to it. The destination or the silent
 * phone has then taken the place of the reserved seat, and the colleagues still get their time before the external number.
 */
const LADDER_CREDIT_MS_MAX = 5000;

export function queue(
  draft: CallDraft,
  wanted: QueuePosition,
  {
    rule,
    urgentSinceWallMs = draft.nowWallMs,
  }: { readonly rule?: string; readonly urgentSinceWallMs?: number } = {},
): void {
  const queuePosition = wanted.trigger === undefined ? wanted : { ...wanted, urgentSinceWallMs };
  const { departmentId: department, priority } = queuePosition;
  const { handedOverBy, caller } = draft.state;
  // Reports count the wait once, at the node that has the caller.
  if (handedOverBy !== undefined && !caller.isAnswered) draft.note('handedOver', { node: handedOverBy });
  else
    draft.note('queued', { department, priority: String(priority), ...(rule === undefined ? {} : { rule }) });
  draft.change({ queuePosition, departmentId: queuePosition.departmentId, fallback: undefined });
  draft.do({ kind: 'enqueue', queuePosition });
  if (!caller.isAnswered) playInitialTreatment(draft, queuePosition);
}

/**
 * Puts an emergency that has lost its agent or its destination on the ladder. Legs that are ringing keep ringing. This
 * takes the place of every recall, maximum wait and closing announcement that would apply to an ordinary call.
 * @param aloneSinceWallMs Defaults to the supervisor's clock.
 */
export function seekHelp(draft: CallDraft, trigger: string, aloneSinceWallMs?: number): void {
  const { queuePosition, supervision, caller, openedWallMs, priority = 0 } = draft.state;
  const supervised = supervision?.attendance === 'alone' ? supervision.sinceWallMs : draft.nowWallMs;
  const sinceWallMs = Math.max(aloneSinceWallMs ?? supervised, draft.nowWallMs - LADDER_CREDIT_MS_MAX);
  if (queuePosition === undefined) {
    const departmentId = draft.state.departmentId ?? supervision?.departmentId ?? '';
    const position = { departmentId, priority, skills: [], arrivedWallMs: openedWallMs, trigger };
    draft.endApplication('emergency');
    queue(draft, position, { urgentSinceWallMs: sinceWallMs });
  } else if (queuePosition.trigger === undefined) {
    draft.note('emergencyRaised', { trigger });
    draft.change({ queuePosition: { ...queuePosition, trigger, urgentSinceWallMs: sinceWallMs } });
    draft.do({ kind: 'raiseEmergency', trigger, sinceWallMs });
  }
  if (caller.isAnswered) draft.do({ kind: 'startMusic', legId: caller.legId });
}

/**
 * An emergency caller hears ringback until a person answers. Any other caller is answered after a while and hears music
 * on hold.
 */
export function playInitialTreatment(draft: CallDraft, { trigger }: QueuePosition): void {
  draft.do({ kind: trigger === undefined ? 'greetCaller' : 'ringBack' });
}

export function describeTarget(target: Target): Readonly<Record<string, string>> {
  const node = findTieNodeId(target);
  if (node !== undefined) return { node };
  return target.kind === 'seat' ? { seat: target.seatId } : { number: target.number };
}

type OfferEvent = Extract<CallEvent, { readonly kind: 'seatOffered' | `offer${string}` }>;

export function applyToOffer(draft: CallDraft, event: OfferEvent): void {
  const { name, queuePosition, joining } = draft.state;
  const { offerId, seatId } = event;
  const leg = draft.findRinging(offerId, seatId);
  if (event.kind === 'seatOffered') {
    if (leg !== undefined) draft.ignore(event, 'the seat is already ringing');
    else if (name === 'waiting' && queuePosition !== undefined) {
      draft.note('offered', { seat: seatId });
      draft.ring({ kind: 'seat', seatId }, offerId);
    } else draft.do({ kind: 'refuseOffer', offerId, seatId, status: 0 });
    return;
  }
  if (joining?.offerId === offerId && isSeat(joining.leg.party, seatId))
    settleClaim(draft, joining.leg, event);
  else if (leg === undefined || event.kind === 'offerGranted')
    draft.ignore(event, 'no leg is waiting for this offer result');
  else {
    const isTaken = event.kind === 'offerWithdrawn' && event.isTaken === true;
    draft.do({ kind: 'endLeg', legId: leg.legId, ...(isTaken ? { isTaken } : {}) });
    draft.forget(leg.legId);
    draft.note('notTaken', { seat: seatId });
  }
}

function isSeat(party: Party, seatId: string): boolean {
  return party.kind === 'seat' && party.seatId === seatId;
}

/** Applies the ACD's decision on a claim: the seat that answered gets the call unless another seat was faster. */
function settleClaim(draft: CallDraft, leg: Leg, { kind }: OfferEvent): void {
  if (kind === 'offerGranted') {
    join(draft, leg);
    return;
  }
  draft.dismiss(leg, true);
  returnToWaiting(draft);
}

function join(draft: CallDraft, leg: Leg): void {
  draft.stopRinging(true);
  const { caller, queuePosition, joining } = draft.state;
  // A leg that answers without a queue offer, such as the external fallback number, takes the call out of the queue.
  if (queuePosition !== undefined && joining?.offerId === undefined)
    draft.do({ kind: 'leaveQueue', why: 'elsewhere' });
  if (caller.isAnswered) draft.do({ kind: 'stopMusic', legId: caller.legId });
  draft.do({ kind: 'join', legId: leg.legId, sdp: leg.sdp });
}

/**
 * Returns a call to waiting after a failed bridge. If it had a queue position, it is re-enqueued with its original
 * waiting time.
 */
export function returnToWaiting(draft: CallDraft, reason: EndReason = 'noAnswer', status = 480): void {
  const { queuePosition, caller } = draft.state;
  draft.change({ name: 'waiting', joining: undefined });
  if (queuePosition !== undefined) draft.do({ kind: 'enqueue', queuePosition });
  if (staysConnected(draft.state)) {
    draft.do({ kind: 'restoreBridge' });
    if (draft.state.silentLegId !== undefined) draft.do({ kind: 'startMusic', legId: caller.legId });
  } else if (queuePosition !== undefined && caller.isAnswered)
    draft.do({ kind: 'startMusic', legId: caller.legId });
  else if (queuePosition !== undefined) playInitialTreatment(draft, queuePosition);
  endIfNoTargets(draft, reason, status);
}

type RingingEvent = Extract<CallEvent, { readonly kind: 'legRinging' | 'legAnswered' | 'legFailed' }>;

export function applyToRinging(draft: CallDraft, event: RingingEvent): void {
  const leg = draft.state.ringing[event.legId];
  if (leg === undefined) {
    draft.ignore(event, 'the leg is not ringing');
    // The answer crossed with our CANCEL.
    if (event.kind === 'legAnswered') draft.do({ kind: 'endLeg', legId: event.legId });
  } else if (event.kind === 'legRinging') hasRung(draft, leg, event.early);
  else if (event.kind === 'legAnswered') answered(draft, leg, event.sdp);
  else failed(draft, leg, event.status, event.isUnsent);
}

function hasRung(draft: CallDraft, leg: RingingLeg, early: EarlyMedia | undefined): void {
  const { ringing, caller, queuePosition, transfer } = draft.state;
  draft.change({
    ringing: { ...ringing, [leg.legId]: { ...leg, hasRung: leg.hasRung || early === undefined } },
  });
  const isCallerListening = queuePosition === undefined && !caller.isAnswered;
  if (transfer?.isReferred === true) notifyTransfer(draft, 180);
  else if (isCallerListening && early !== undefined)
    draft.do({ kind: 'playEarlyMedia', legId: leg.legId, early });
  else if (isCallerListening && !leg.hasRung) draft.do({ kind: 'ringBack' });
  else if (early !== undefined && leg.target.kind === 'trunk' && isAgentDialling(draft.state)) {
    // Only the carrier's announcement says that a phone is switched off, or that the number needs a 0.
    draft.do({ kind: 'stopMusic', legId: caller.legId });
    draft.do({ kind: 'playEarlyMedia', legId: leg.legId, early });
  }
}

/** Whether an agent whose phone is already connected waits for a callee, in a callback or a call from the workspace. */
function isAgentDialling({ name, caller, queuePosition, answeredWallMs }: CallState): boolean {
  const isNew = name === 'waiting' && (queuePosition ?? answeredWallMs) === undefined;
  return isNew && caller.isAnswered && caller.party.kind === 'seat';
}

function answered(draft: CallDraft, { legId, target, offerId }: RingingLeg, sdp: string): void {
  if (draft.state.name === 'connecting') {
    draft.do({ kind: 'endLeg', legId });
    draft.forget(legId);
    return;
  }
  draft.forget(legId);
  const party: Party =
    target.kind === 'seat'
      ? target
      : {
          kind: 'trunk',
          trunkId: target.trunkIds[0] ?? '',
          number: target.redirect?.number ?? target.number,
          ...(target.written !== undefined && target.redirect === undefined && { written: target.written }),
        };
  const leg: Leg = { legId, party, sdp, isAnswered: true, isHolding: false };
  draft.change({ name: 'connecting', joining: { leg, offerId } });
  const isClaimed = offerId !== undefined && target.kind === 'seat';
  // Claim first, because the ACD withdraws offers from a seat that is busy.
  if (isClaimed) draft.do({ kind: 'claimOffer', offerId, seatId: target.seatId });
  // Mark the seat busy now rather than when it is bridged, so that it is not offered another call.
  draft.occupySeat(party);
  if (!isClaimed) join(draft, leg);
}

export function failed(draft: CallDraft, leg: RingingLeg, answered: number, isUnsent = false): void {
  const { target, offerId, legId } = leg;
  const { callback } = draft.state;
  draft.forget(legId);
  draft.note('notTaken', { ...describeTarget(target), status: String(answered) });
  const status = isChallengeOrRedirect(answered) ? (target.kind === 'seat' ? 480 : 503) : answered;
  if (callback !== undefined) draft.change({ callback: { ...callback, status } });
  if (target.kind === 'seat') {
    // No response (408) means that the phone is unreachable, not that it rejected the call.
    const unrung = leg.hasRung || status === 408 ? {} : ({ isUnrung: true } as const);
    if (offerId !== undefined)
      draft.do({ kind: 'refuseOffer', offerId, seatId: target.seatId, status, ...unrung });
  } else if (
    (isTrunkFailure(status) || draft.state.queuePosition !== undefined) &&
    target.trunkIds.length > 1
  ) {
    // Try every trunk for an emergency: "busy" may only mean that the carrier has no free line.
    const { redirect: _redirect, ...called } = target;
    if (isAgentDialling(draft.state)) draft.do({ kind: 'startMusic', legId: draft.state.caller.legId });
    draft.ring({ ...called, trunkIds: target.trunkIds.slice(1) }, offerId);
    return;
  } else if (draft.state.queuePosition !== undefined && findTieNodeId(target) === undefined)
    draft.do({ kind: 'externalFailed' });
  // An incoming call stays refused, because the carrier then offers it to the other node.
  const isOwnFault = isUnsent && draft.state.direction !== 'inbound';
  endIfNoTargets(draft, isOwnFault ? 'mediaFailed' : reasonOf(status), status);
}

export function redirected(draft: CallDraft, event: Extract<CallEvent, { kind: 'legRedirected' }>): void {
  const { legId, redirect } = event;
  const leg = draft.state.ringing[legId];
  if (leg?.target.kind !== 'trunk') {
    draft.ignore(event, 'the leg is not ringing on a trunk');
    return;
  }
  draft.forget(legId);
  draft.note('redirected', { number: redirect.number });
  draft.ring({ ...leg.target, redirect }, leg.offerId);
}

export function pickedUp(draft: CallDraft, event: Extract<CallEvent, { kind: 'pickedUp' }>): void {
  const { name, queuePosition, caller } = draft.state;
  const { leg } = event;
  if (name !== 'waiting') {
    draft.ignore(event, 'the call is no longer waiting');
    return;
  }
  draft.endApplication('interrupted');
  draft.note('pickedUp', describeParty(leg.party));
  draft.change({ name: 'connecting', joining: { leg, offerId: undefined } });
  draft.stopRinging(true);
  if (queuePosition !== undefined) draft.do({ kind: 'leaveQueue', why: 'elsewhere' });
  draft.occupySeat(leg.party);
  if (caller.isAnswered) draft.do({ kind: 'stopMusic', legId: caller.legId });
  draft.do({ kind: 'rejoin', legId: leg.legId });
}

/** Whether the status is a challenge or a redirect, which must not be passed on to the caller (RFC 3261 16.7). */
function isChallengeOrRedirect(status: number): boolean {
  return status < 400 || status === 401 || status === 407;
}

/** Whether the trunk failed rather than the callee (RFC 3261 21.5; 408 means no response, 403 a barred account). */
export function isTrunkFailure(status: number): boolean {
  return status === 403 || status === 408 || (status >= 500 && status < 600);
}

export function reasonOf(status: number): EndReason {
  if (status === 486 || status === 600) return 'busy';
  return status === 408 || status === 480 || status === 487 ? 'noAnswer' : 'refused';
}

/** If the call is neither queued nor ringing anywhere, returns it to the transferor or ends it. */
function endIfNoTargets(draft: CallDraft, reason: EndReason, status = 480): void {
  const { name, queuePosition, ringing, caller, transfer, other, fallback } = draft.state;
  if (name !== 'waiting' || queuePosition !== undefined || Object.keys(ringing).length > 0) return;
  if (transfer !== undefined) {
    transferFailed(draft, transfer.recallSeatId, other, status);
    return;
  }
  if (fallback !== undefined) {
    queue(draft, { ...fallback, arrivedWallMs: draft.nowWallMs });
    if (caller.isAnswered) draft.do({ kind: 'startMusic', legId: caller.legId });
  } else if (!caller.isAnswered) {
    draft.do({ kind: 'refuseCaller', status });
    draft.end(reason, caller.legId);
  } else if (!requeue(draft)) draft.end(reason);
}

/**
 * Re-enqueues a patient whose transfer failed or whose agent was lost. The patient returns to the original department
 * with the original priority and waiting time, and hears music on hold.
 * @returns false for an ordinary call from a phone, and if the agent of a call that did not come from a queue was lost.
 */
export function requeue(
  draft: CallDraft,
  trigger: 'transferFailed' | 'phoneLost' = 'transferFailed',
): boolean {
  const { departmentId, caller, answeredWallMs, openedWallMs, priority = 0 } = draft.state;
  if (answeredWallMs === undefined) return false;
  if (isUrgent(draft.state)) seekHelp(draft, trigger);
  else if (caller.party.kind !== 'trunk' || (departmentId === undefined && trigger === 'phoneLost'))
    return false;
  else {
    if (departmentId === undefined) draft.do({ kind: 'sendToMainQueue' });
    else
      queue(draft, { departmentId, priority, skills: [], arrivedWallMs: openedWallMs, trigger: undefined });
    draft.do({ kind: 'startMusic', legId: caller.legId });
  }
  return true;
}

function transferFailed(
  draft: CallDraft,
  recallSeatId: string | undefined,
  other: Leg | undefined,
  status: number,
): void {
  draft.note('transferFailed', { status: String(status) });
  notifyTransfer(draft, status);
  draft.change({ transfer: undefined });
  if (other !== undefined) {
    // The music has already stopped if the transfer target had answered.
    draft.do({ kind: other.isHolding ? 'startMusic' : 'stopMusic', legId: draft.state.caller.legId });
    draft.do({ kind: 'restoreBridge' });
    draft.change({ name: 'talking', other: { ...other, transferFailedWallMs: draft.nowWallMs } });
  } else recall(draft, recallSeatId);
}

/** Rings the transferor, who has left, for a caller whose transfer has failed. An emergency does not wait for one seat. */
export function recall(draft: CallDraft, seatId: string | undefined): void {
  if (seatId !== undefined && !isUrgent(draft.state)) {
    draft.do({ kind: 'startMusic', legId: draft.state.caller.legId });
    draft.ring({ kind: 'seat', seatId }, undefined);
  } else if (!requeue(draft)) draft.end('noAnswer');
}

export function notifyTransfer(draft: CallDraft, status: number): void {
  const { transfer } = draft.state;
  if (transfer !== undefined && expectsNotify(transfer))
    draft.do({ kind: 'notifyTransfer', legId: transfer.byLegId, status });
}

type JoinEvent = Extract<CallEvent, { readonly kind: 'joined' | 'joinFailed' }>;

export function applyToJoin(draft: CallDraft, event: JoinEvent): void {
  const { joining } = draft.state;
  if (joining?.leg.legId !== event.legId) {
    draft.ignore(event, 'the leg is not being bridged');
    return;
  }
  if (event.kind === 'joined') {
    const { sdp = joining.leg.sdp, isUnmetered } = event;
    joined(draft, { ...joining.leg, sdp, ...(isUnmetered && { isUnmetered }) });
  } else {
    draft.dismiss(joining.leg, true);
    draft.note('notTaken', { ...describeParty(joining.leg.party), status: String(event.status) });
    const joinsFailed = draft.state.joinsFailed + 1;
    draft.change({ joinsFailed, joining: undefined });
    // Limit the attempts; otherwise a persistent rtpengine failure would pass the call from seat to seat indefinitely.
    if (joinsFailed < JOIN_FAILURES_MAX) returnToWaiting(draft, 'mediaFailed', event.status);
    else draft.end('mediaFailed');
  }
}

/** Staff can raise a waiting call with the hot key or a typed complaint, and an answered one in many more ways. */
function hasArrivedAsEmergency(call: CallState): boolean {
  // An automated call is answered from its start, and reaches its first person through a queue.
  const hasMetNoStaff =
    call.automated === undefined
      ? call.direction === 'inbound' && call.answeredWallMs === undefined
      : call.priority === undefined;
  const trigger = hasMetNoStaff ? call.queuePosition?.trigger : undefined;
  return trigger !== undefined && !/^(?:hotKey|text)/.test(trigger);
}

function joined(draft: CallDraft, leg: Leg): void {
  const before = draft.state;
  const { caller, other, answeredWallMs, queuePosition } = before;
  draft.note('answered', describeParty(leg.party));
  notifyTransfer(draft, 200);
  // The transferor is no longer needed.
  if (other !== undefined) draft.dismiss(other, true);
  draft.change({
    name: 'talking',
    other: leg,
    joining: undefined,
    queuePosition: undefined,
    transfer: undefined,
    fallback: undefined,
    joinsFailed: 0,
    ...(before.silentLegId === undefined ? {} : { silentLegId: undefined }),
    ...(queuePosition === undefined ? {} : { priority: queuePosition.priority }),
    caller: { ...caller, isAnswered: true },
    answeredWallMs: answeredWallMs ?? draft.nowWallMs,
    isEmergency: isUrgent(before),
    ...(hasArrivedAsEmergency(before) && { hasArrivedAsEmergency: true }),
  });
  markIdentitiesDue(draft, before, leg);
  if (caller.isHolding) draft.do({ kind: 'startMusic', legId: leg.legId });
}

export function describeParty(party: Party): Readonly<Record<string, string>> {
  const node = findTieNodeId(party);
  if (node !== undefined) return { node };
  return party.kind === 'seat' ? { seat: party.seatId } : { trunk: party.trunkId, number: party.number };
}

/** Stops looking for another seat, because the agent is with the caller again. */
export function stopSeeking(draft: CallDraft): void {
  draft.stopRinging(true);
  draft.do({ kind: 'leaveQueue', why: 'elsewhere' });
  draft.change({ queuePosition: undefined, silentLegId: undefined });
}

/** Continues the existing conversation, or the wait for the agent's consultation. */
export function resumeConversation(draft: CallDraft): void {
  const { caller, other, silentLegId } = draft.state;
  stopSeeking(draft);
  if (other === undefined) return;
  if (silentLegId !== undefined && !other.isHolding) draft.do({ kind: 'stopMusic', legId: caller.legId });
  draft.change({ name: 'talking', transfer: undefined });
}

/** Cancels the external legs. The ACD withdraws its own seat offers but does not know about these. */
function stopRingingExternal(draft: CallDraft): void {
  for (const { legId, target } of Object.values(draft.state.ringing)) {
    if (target.kind !== 'trunk') continue;
    draft.do({ kind: 'endLeg', legId });
    draft.forget(legId);
  }
}

type QueuePositionEvent = Extract<
  CallEvent,
  { readonly kind: 'overflowed' | 'movedByTrigger' | 'emergencyRaised' | 'emergencyUndone' }
>;

/** Sets or clears the emergency flag of a call that is not queued. It stays with the agent who answered it. */
function markConnectedCall(draft: CallDraft, event: QueuePositionEvent): void {
  const { name, isEmergency } = draft.state;
  if (event.kind === 'emergencyRaised' && name === 'talking') {
    draft.note('emergencyRaised', { trigger: event.trigger });
    draft.change({ isEmergency: true });
  } else if (event.kind === 'emergencyUndone' && isEmergency) {
    draft.note('emergencyUndone');
    draft.change({ isEmergency: false });
  } else draft.ignore(event, 'the call is not queued');
}

export function applyToQueuePosition(draft: CallDraft, event: QueuePositionEvent): void {
  const { queuePosition } = draft.state;
  if (queuePosition === undefined) {
    markConnectedCall(draft, event);
    return;
  }
  if (event.kind === 'overflowed') {
    draft.note('overflowed', { department: event.departmentId });
    const { departmentId } = event;
    draft.change({ queuePosition: { ...queuePosition, departmentId, skills: [] }, departmentId });
  } else if (event.kind === 'movedByTrigger') {
    const moved = { ...event.queuePosition, arrivedWallMs: queuePosition.arrivedWallMs };
    draft.note('moved', { department: moved.departmentId });
    draft.change({ queuePosition: moved, departmentId: moved.departmentId });
    draft.do({ kind: 'moveInQueue', queuePosition: moved });
  } else if (event.kind === 'emergencyRaised') {
    draft.note('emergencyRaised', { trigger: event.trigger });
    draft.change({
      queuePosition: { ...queuePosition, trigger: event.trigger, urgentSinceWallMs: draft.nowWallMs },
    });
    draft.do({ kind: 'raiseEmergency', trigger: event.trigger });
  } else {
    draft.note('emergencyUndone');
    draft.change({ isEmergency: false });
    if (draft.state.name === 'waiting' && staysConnected(draft.state)) {
      resumeConversation(draft);
      return;
    }
    draft.change({ queuePosition: { ...queuePosition, trigger: undefined, urgentSinceWallMs: undefined } });
    stopRingingExternal(draft);
    draft.do({ kind: 'undoEmergency' });
    if (!draft.state.caller.isAnswered) playInitialTreatment(draft, { ...queuePosition, trigger: undefined });
  }
}
