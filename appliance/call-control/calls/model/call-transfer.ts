/**
 * Blind and attended transfers (RFC 5589). The transferee keeps its media; the transferor leaves when the target
 * answers.
 */
import { staysConnected, type CallDraft } from './call-draft.js';
import { describeParty, notifyTransfer, queue } from './call-queueing.js';
import type { CallEvent, ConsultedLeg, TransferDestination } from './call-types.js';

type TransferEvent = Extract<CallEvent, { readonly kind: 'transferRequested' | 'legTaken' | 'legGiven' }>;

export function applyTransfer(draft: CallDraft, event: TransferEvent): void {
  if (event.kind === 'legGiven') {
    giveLeg(draft, event);
    return;
  }
  const byLegId = event.kind === 'legTaken' ? event.byLegId : event.legId;
  const by = draft.findLeg(byLegId);
  // An agent who left a consultation this way would leave the held party waiting for nothing.
  if (draft.state.name !== 'talking' || by === undefined || byLegId === draft.state.consultation?.legId) {
    if (event.isReferred) draft.do({ kind: 'notifyTransfer', legId: byLegId, status: 481 });
    draft.ignore(event, 'the call is not connected');
    return;
  }
  const stays = draft.counterpart(byLegId) ?? by;
  const recallSeatId = by.party.kind === 'seat' ? by.party.seatId : undefined;
  const transfer = { byLegId, isReferred: event.isReferred, recallSeatId };
  // The transferee becomes the caller leg, whose media continues. The transferor leaves when the target answers.
  draft.change({ caller: stays, other: by, transfer, name: 'waiting' });
  draft.note('transferRequested', describeParty(by.party));
  if (event.kind === 'legTaken') {
    joinConsulted(draft, event);
    return;
  }
  if (event.isBlind === true) {
    draft.dismiss(by, true);
    draft.change({ other: undefined });
  }
  if (!staysConnected(draft.state)) draft.do({ kind: 'startMusic', legId: stays.legId });
  if (event.to.kind !== 'queue') notifyTransfer(draft, 100);
  sendTo(draft, event.to);
  // After a REFER to a queue the transferor leaves at once. An agent who escalates an emergency stays until it is
  // answered.
  if (event.to.kind !== 'queue' || !event.isReferred) return;
  notifyTransfer(draft, 200);
  draft.dismiss(by, true);
  draft.change({ other: undefined, transfer: undefined });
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
function giveLeg(draft: CallDraft, event: Extract<CallEvent, { kind: 'legGiven' }>): void {
  const { caller, other } = draft.state;
  const leaves = draft.findLeg(event.legId);
  if (leaves === undefined || draft.state.name !== 'talking') {
    draft.ignore(event, 'the call is not connected');
    return;
  }
  const stays = leaves === caller ? other : caller;
  draft.freeSeat(leaves);
  if (stays !== undefined) draft.change({ caller: stays, other: undefined });
  draft.end('transferred');
}
