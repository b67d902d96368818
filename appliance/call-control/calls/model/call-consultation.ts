/**
 * Hold and attended transfer on a command, without the phone's help (docs/developer/phone-control.md). For a
 * consultation the agent's leg leaves the call and becomes the caller of a second call. When that call ends, it hands
 * one of its legs back.
 */
import type { CallDraft } from './call-draft.js';
import { describeParty, returnToWaiting, stopSeeking } from './call-queueing.js';
import { joinConsulted, sendTo } from './call-transfer.js';
import type { CallEvent } from './call-types.js';

type EventOf<Kind> = Extract<CallEvent, { readonly kind: Kind }>;

export function holdRequested(draft: CallDraft, event: EventOf<'holdRequested'>): void {
  const { legId, isHold } = event;
  const [leg, held] = [draft.findLeg(legId), draft.counterpart(legId)];
  if (leg === undefined || held === undefined || leg.isHolding === isHold) {
    draft.ignore(event, 'the leg is not connected, or its hold state is unchanged');
    return;
  }
  draft.changeLeg(legId, { isHolding: isHold, isHeldByCommand: isHold, transferFailedWallMs: undefined });
  draft.note(isHold ? 'held' : 'resumed', describeParty(leg.party));
  draft.do({ kind: isHold ? 'startMusic' : 'stopMusic', legId: held.legId });
}

export function consultationStarted(draft: CallDraft, event: EventOf<'consultationStarted'>): void {
  const { legId, consultationCallId } = event;
  const [by, stays] = [draft.findLeg(legId), draft.counterpart(legId)];
  if (draft.state.name !== 'talking' || by?.party.kind !== 'seat' || stays === undefined) {
    draft.ignore(event, 'the call is not connected');
    return;
  }
  draft.note('consultationStarted', describeParty(by.party));
  draft.freeSeat(by);
  draft.change({
    name: 'waiting',
    caller: stays,
    other: undefined,
    transfer: { byLegId: legId, isReferred: false, recallSeatId: by.party.seatId, consultationCallId },
  });
  draft.do({ kind: 'startMusic', legId: stays.legId });
}

export function consultationEnded(draft: CallDraft, event: EventOf<'consultationEnded'>): void {
  const { transfer } = draft.state;
  const { handover } = event;
  if (transfer?.consultationCallId === undefined) {
    draft.ignore(event, 'the call is not waiting for a consultation');
    return;
  }
  draft.change({ transfer: { ...transfer, consultationCallId: undefined } });
  // Colleagues are ringing because the agent's phone fell silent. They stop unless the caller is still alone.
  if (draft.state.queuePosition !== undefined) {
    if (handover === undefined || handover.kind === 'unanswered') return;
    if (handover.leg.legId === draft.state.silentLegId) {
      draft.do({ kind: 'endLeg', legId: handover.leg.legId });
      return;
    }
    stopSeeking(draft);
  }
  if (handover === undefined) returnToWaiting(draft);
  else if (handover.kind === 'returned') {
    // The caller stays on hold, because the agent may not have noticed that the consultation is over.
    const other = {
      ...handover.leg,
      isHolding: true,
      isHeldByCommand: true,
      isIdentityDue: true,
      transferFailedWallMs: draft.nowWallMs,
    };
    draft.note('consultationEnded', describeParty(other.party));
    draft.change({
      name: 'talking',
      other,
      transfer: undefined,
      wasSilenced: true,
    });
    draft.occupySeat(other.party);
    // rtpengine still has the leg's port, SRTP key and packet indexes, so only the agent gets a re-INVITE.
    draft.do({ kind: 'restoreBridge', returnedLegId: other.legId });
  } else {
    draft.note('transferRequested', { seat: transfer.recallSeatId ?? '' });
    if (handover.kind === 'consulted') joinConsulted(draft, handover);
    else sendTo(draft, handover.to);
  }
}
