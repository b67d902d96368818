/** Transitions that the emergency supervisor and the phone watch request (emergency/). */
import { staysConnected, type CallDraft } from './call-draft.js';
import { describeParty, resumeConversation, seekHelp } from './call-queueing.js';
import { releaseTransferor } from './call-transfer.js';
import type { CallEvent } from './call-types.js';

type EventOf<Kind> = Extract<CallEvent, { readonly kind: Kind }>;

/** Rings colleagues for a transfer that is overdue. Its destination keeps ringing, and the first to answer gets the call. */
export function transferOverdue(draft: CallDraft, event: EventOf<'transferOverdue'>): void {
  if (draft.state.name !== 'waiting') {
    draft.ignore(event, 'the call is no longer waiting');
    return;
  }
  releaseTransferor(draft);
  seekHelp(draft, 'transferFailed');
}

/** Rings colleagues while the silent phone stays in the call, because it may come back. */
export function phoneSilent(draft: CallDraft, event: EventOf<'phoneSilent'>): void {
  const { name, transfer, silentLegId } = draft.state;
  const { legId, party } = event.leg;
  const [silent, stays] = [draft.findLeg(legId), draft.counterpart(legId)];
  const isConsulting = transfer?.consultationCallId !== undefined && transfer.byLegId === legId;
  const isConnected = silent !== undefined && (name === 'talking' || staysConnected(draft.state));
  if (name === 'connecting' || silentLegId === legId || !(isConsulting || isConnected)) {
    draft.ignore(event, 'the caller does not depend on this phone, or help is already being sought');
    return;
  }
  if (name === 'talking' && stays !== undefined) {
    const waiting = { byLegId: legId, isReferred: false, recallSeatId: undefined };
    draft.change({ name: 'waiting', caller: stays, other: silent, transfer: waiting });
  }
  draft.change({ silentLegId: legId });
  draft.note('phoneSilent', describeParty(party));
  seekHelp(draft, 'phoneSilent', event.sinceWallMs);
  draft.do({ kind: 'announce', prompt: 'reconnecting' });
}

export function phoneRecovered(draft: CallDraft, event: EventOf<'phoneRecovered'>): void {
  const { name, silentLegId, unheardLegId, queuePosition, caller, other } = draft.state;
  // A response does not show that a person is at a phone which has never been heard.
  if (name !== 'waiting' || silentLegId !== event.legId || unheardLegId === event.legId) {
    draft.ignore(event, 'the phone is not silent or still unheard, or a colleague has answered');
    return;
  }
  // An escalation that the agent had started before the silence continues.
  if (queuePosition?.trigger === 'phoneSilent') {
    draft.note('phoneRecovered');
    resumeConversation(draft);
    return;
  }
  draft.change({ silentLegId: undefined });
  if (other?.isHolding === false) draft.do({ kind: 'stopMusic', legId: caller.legId });
}

/** Tells the caller how to get other help. A caller who still hears ringback is answered first. */
export function adviceDue(draft: CallDraft, event: EventOf<'adviceDue'>): void {
  const { name, caller } = draft.state;
  if (name !== 'waiting') draft.ignore(event, 'the call is no longer waiting');
  else if (caller.isAnswered) draft.do({ kind: 'announce', prompt: 'emergencyUnanswered' });
  else draft.do({ kind: 'answerIfPossible' });
}

export function legWithdrawn(draft: CallDraft, event: EventOf<'legWithdrawn'>): void {
  const { legId } = event;
  if (draft.state.ringing[legId] === undefined) {
    draft.ignore(event, 'the leg is not ringing');
    return;
  }
  draft.do({ kind: 'endLeg', legId });
  draft.forget(legId);
}

export function audioJudged(draft: CallDraft, { legId, isTwoWay, isUnheard }: EventOf<'audioJudged'>): void {
  const { conversation, supervision } = draft.state;
  const sinceWallMs = supervision?.attendance === 'talking' ? supervision.sinceWallMs : draft.nowWallMs;
  if (isTwoWay && conversation?.legId !== legId) draft.change({ conversation: { legId, sinceWallMs } });
  draft.change({ unheardLegId: isUnheard ? legId : undefined });
  if (!isUnheard && draft.state.silentLegId === legId)
    phoneRecovered(draft, { kind: 'phoneRecovered', legId });
}

export function responseJudged(draft: CallDraft, { legId, isOverdue }: EventOf<'responseJudged'>): void {
  draft.change({ overdueLegId: isOverdue ? legId : undefined });
}

export function outcomeGiven(draft: CallDraft, { outcome }: EventOf<'outcomeGiven'>): void {
  const { callback } = draft.state;
  draft.change({ word: outcome });
  // A callback is urgent through its request, which `emergencyUndone` does not touch.
  if (outcome.kind === 'notEmergency' && callback !== undefined)
    draft.change({
      callback: { ...callback, queuePosition: { ...callback.queuePosition, trigger: undefined } },
    });
}

export function emergencyClosed(draft: CallDraft, { outcome }: EventOf<'emergencyClosed'>): void {
  draft.note('emergencyClosed', outcome.by && describeParty(outcome.by));
  draft.change({ word: outcome });
  draft.end(draft.state.answeredWallMs === undefined ? 'closedByOperator' : 'completed');
}
