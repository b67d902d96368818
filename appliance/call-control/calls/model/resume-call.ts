/** Emits the effects that resume a call in a new process. Legs that were ringing in the old process are gone. */
import { runApplication } from './call-application.js';
import { isFromAnotherCall, staysConnected, type CallDraft } from './call-draft.js';
import { playInitialTreatment, requeue, returnToWaiting } from './call-queueing.js';
import type { CallState } from './call-types.js';
import { isUrgent } from './shown-number.js';

export function resume(draft: CallDraft): void {
  const { name, joining, ringing, other, wasSilenced } = draft.state;
  for (const { legId } of Object.values(ringing)) draft.forget(legId);
  // Unblock only when needed: after a node failure every rtpengine command delays the other calls.
  if (wasSilenced || joining !== undefined) draft.do({ kind: 'unblockMedia' });
  if (name === 'talking') playToHeld(draft);
  // This leg has had separate media, either while the other parties stayed connected or in another call.
  else if (joining !== undefined && (other !== undefined || isFromAnotherCall(draft.state, joining.leg)))
    draft.do({ kind: 'rejoin', legId: joining.leg.legId });
  else if (joining !== undefined) draft.do({ kind: 'join', legId: joining.leg.legId, sdp: joining.leg.sdp });
  else if (draft.state.application !== undefined) runApplication(draft);
  else if (name === 'waiting') resumeWaiting(draft, ringing);
}

function playToHeld(draft: CallDraft): void {
  const { caller, other } = draft.state;
  for (const leg of [caller, other]) {
    const held = leg?.isHolding === true ? draft.counterpart(leg.legId) : undefined;
    if (held !== undefined) draft.do({ kind: 'startMusic', legId: held.legId });
  }
}

/** Resumes a waiting call. The ACD offers seats again; directly dialled targets are rung again here. */
function resumeWaiting(draft: CallDraft, ringing: CallState['ringing']): void {
  const { queuePosition, caller, transfer } = draft.state;
  const dialled = Object.values(ringing).filter(({ offerId }) => offerId === undefined);
  if (queuePosition === undefined && dialled.length === 0 && transfer?.consultationCallId === undefined) {
    // The old process was still looking for the consultation that a REFER had named.
    if (transfer !== undefined) {
      returnToWaiting(draft, 'refused', 503);
      return;
    }
    if (isUrgent(draft.state) && requeue(draft)) return;
    if (!caller.isAnswered) draft.do({ kind: 'refuseCaller', status: 480 });
    draft.end('internalError', caller.isAnswered ? undefined : caller.legId);
    return;
  }
  if (queuePosition !== undefined) draft.do({ kind: 'enqueue', queuePosition });
  if (staysConnected(draft.state) && draft.state.silentLegId === undefined) playToHeld(draft);
  else if (caller.isAnswered) draft.do({ kind: 'startMusic', legId: caller.legId });
  else if (queuePosition !== undefined) playInitialTreatment(draft, queuePosition);
  else draft.do({ kind: 'ringBack' });
  for (const { target } of dialled) draft.ring(target, undefined);
}
