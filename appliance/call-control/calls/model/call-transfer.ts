/**
 * Blind and attended transfers (RFC 5589). The transferee keeps its media; the transferor leaves when the target
 * answers. The transferor may hang up at any time after the request, and that never ends the call (ADR 162).
 */
import { staysConnected, type CallDraft } from './call-draft.js';
import { applyToGuests, guestsOf } from './call-guests.js';
import { describeParty, notifyTransfer, queue, recall, returnToWaiting } from './call-queueing.js';
import type { CallEvent, ConsultedLeg, Leg, Party, Target, TransferDestination } from './call-types.js';

type EventOf<Kind> = Extract<CallEvent, { readonly kind: Kind }>;

/** An agent who hangs up this soon after a failed transfer has not noticed the failure. */
const UNNOTICED_MS = 5000;

export function transferRequested(draft: CallDraft, event: EventOf<'transferRequested'>): void {
  const { legId, isReferred, isReversed = false, to } = event;
  const by = draft.findLeg(legId);
  // An agent who left a consultation this way would leave the held party waiting for nothing.
  if (draft.state.name !== 'talking' || by === undefined || legId === draft.state.consultation?.legId) {
    if (isReferred) draft.do({ kind: 'notifyTransfer', legId, status: 481 });
    draft.ignore(event, 'the call is not connected');
    return;
  }
  const stays = draft.counterpart(legId) ?? by;
  const recallSeatId = by.party.kind === 'seat' ? by.party.seatId : undefined;
  const transfer = { byLegId: legId, isReferred, recallSeatId, ...(isReversed && { isReversed }) };
  // The transferee becomes the caller leg, whose media continues. The transferor leaves when the target answers.
  draft.change({ caller: stays, other: by, transfer, name: 'waiting' });
  draft.note('transferRequested', describeParty(by.party));
  if (event.isBlind === true) {
    draft.dismiss(by, true);
    draft.change({ other: undefined });
  }
  if (to !== undefined) transferTo(draft, to);
}

export function targetFound(draft: CallDraft, event: EventOf<'targetFound'>): void {
  const { name, transfer, queuePosition, ringing } = draft.state;
  const { byLegId, target } = event;
  const isSeeking = queuePosition !== undefined || Object.keys(ringing).length > 0;
  if (name !== 'waiting' || transfer?.byLegId !== byLegId || isSeeking)
    draft.ignore(event, 'the call is not waiting for the target of this transfer');
  else if (typeof target === 'number') returnToWaiting(draft, 'refused', target);
  else if (target.kind === 'consulted') joinConsulted(draft, target);
  else transferTo(draft, target.to);
}

export function transferRefused(draft: CallDraft, { legId }: EventOf<'transferRefused'>): void {
  draft.changeLeg(legId, { transferFailedWallMs: draft.nowWallMs });
}

/**
 * Keeps the other party of an agent who hangs up in the belief that a colleague is taking over: a guest is still ringing,
 * or a transfer has failed and the agent has not returned to the conversation.
 * @returns false if the agent means to end the call.
 */
export function continueWithout(draft: CallDraft, agent: Leg): boolean {
  const { legId, party, isHolding, transferFailedWallMs: failedWallMs } = agent;
  const stays = draft.counterpart(legId);
  const guest = guestsOf(draft.state).find((one) => one.role === 'participant' && one.agentLegId === legId);
  const hasFailed =
    failedWallMs !== undefined && (isHolding || draft.nowWallMs - failedWallMs < UNNOTICED_MS);
  if (party.kind !== 'seat' || stays === undefined || (guest === undefined && !hasFailed)) return false;
  draft.dismiss(agent, false);
  draft.change({ name: 'waiting', caller: stays, other: undefined });
  if (guest === undefined) recall(draft, party.seatId);
  else {
    applyToGuests(draft, { kind: 'guestLeft', legId: guest.leg.legId });
    draft.change({ transfer: { byLegId: legId, isReferred: false, recallSeatId: party.seatId } });
    draft.note('transferRequested', describeParty(party));
    transferTo(draft, targetOf(guest.leg.party));
  }
  return true;
}

function targetOf(party: Party): Target {
  return party.kind === 'seat' ? party : { kind: 'trunk', trunkIds: [party.trunkId], number: party.number };
}

function transferTo(draft: CallDraft, to: TransferDestination): void {
  if (!staysConnected(draft.state)) draft.do({ kind: 'startMusic', legId: draft.state.caller.legId });
  if (to.kind !== 'queue') notifyTransfer(draft, 100);
  sendTo(draft, to);
  // After a REFER to a queue the transferor leaves at once. An agent who escalates an emergency stays until it is
  // answered.
  if (to.kind === 'queue' && draft.state.transfer?.isReferred === true) releaseTransferor(draft);
}

/** Rings or enqueues the destination of a pending transfer. */
export function sendTo(draft: CallDraft, to: TransferDestination): void {
  if (to.kind !== 'queue') {
    draft.ring(to, undefined);
    return;
  }
  if (draft.state.other === undefined) draft.change({ transfer: undefined });
  queue(draft, to.queuePosition);
}

/** Bridges the caller with the consulted party of an attended transfer. */
export function joinConsulted(draft: CallDraft, consulted: ConsultedLeg): void {
  const { caller, isEmergency, departmentId } = draft.state;
  const { leg } = consulted;
  draft.change({
    name: 'connecting',
    joining: { leg, offerId: undefined },
    isEmergency: isEmergency || consulted.isEmergency === true,
    departmentId: consulted.departmentId ?? departmentId,
  });
  draft.do({ kind: 'stopMusic', legId: caller.legId });
  draft.occupySeat(leg.party);
  draft.do({ kind: 'rejoin', legId: leg.legId });
}

/** Completes a pending transfer without its target: the target stops ringing and the transferor is released. */
export function leaveTransfer(draft: CallDraft): void {
  draft.stopRinging();
  releaseTransferor(draft);
}

/** Reports a pending transfer as complete, and frees the transferor's seat. */
export function releaseTransferor(draft: CallDraft): void {
  const { other } = draft.state;
  notifyTransfer(draft, 200);
  if (other !== undefined) draft.dismiss(other, true);
  draft.change({ other: undefined, transfer: undefined });
}

/**
 * Ends the consultation call of an attended transfer: one leg has moved to the other call, and the remaining leg is
 * hung up.
 */
export function legGiven(draft: CallDraft, event: EventOf<'legGiven'>): void {
  const { name, caller, other, joining } = draft.state;
  const leaves = name === 'talking' ? draft.findLeg(event.legId) : joining?.leg;
  if (leaves?.legId !== event.legId) {
    draft.ignore(event, 'the leg has not answered');
    return;
  }
  draft.freeSeat(leaves);
  if (name === 'talking')
    draft.change({ caller: leaves === caller ? (other ?? caller) : caller, other: undefined });
  draft.change({ joining: undefined });
  draft.end('transferred');
}
