/** What a call needs to go on in another process than the one it began in. What rang before rings no more. */
import { talksOn, type CallDraft } from './call-draft.js';
import { receive } from './call-queueing.js';
import type { CallState } from './call-types.js';

export function resume(draft: CallDraft): void {
  const { name, joining, ringing, other, wasSilenced } = draft.state;
  for (const { legId } of Object.values(ringing)) draft.forget(legId);
  // After a death each order costs the others time.
  if (wasSilenced || joining !== undefined) draft.do({ kind: 'unblockMedia' });
  if (name === 'talking') playToHeld(draft);
  // While others talk on, or in another call, he has had media of his own.
  else if (joining !== undefined && other !== undefined)
    draft.do({ kind: 'rejoin', legId: joining.leg.legId });
  else if (joining !== undefined) draft.do({ kind: 'join', legId: joining.leg.legId, sdp: joining.leg.sdp });
  else if (name === 'seeking') seek(draft, ringing);
}

function playToHeld(draft: CallDraft): void {
  const { caller, other } = draft.state;
  for (const leg of [caller, other]) {
    const held = leg?.isHolding === true ? draft.counterpart(leg.legId) : undefined;
    if (held !== undefined) draft.do({ kind: 'startMusic', legId: held.legId });
  }
}

/** The queue offers its seats again; who was dialled is rung again here. */
function seek(draft: CallDraft, ringing: CallState['ringing']): void {
  const { place, caller } = draft.state;
  const dialled = Object.values(ringing).filter(({ offerId }) => offerId === undefined);
  if (place === undefined && dialled.length === 0) {
    if (!caller.isAnswered) draft.do({ kind: 'refuseCaller', status: 480 });
    draft.end('noAnswer', caller.isAnswered ? undefined : caller.legId);
    return;
  }
  if (place !== undefined) draft.do({ kind: 'enqueue', place });
  if (talksOn(draft.state)) playToHeld(draft);
  else if (caller.isAnswered) draft.do({ kind: 'startMusic', legId: caller.legId });
  else if (place !== undefined) receive(draft, place);
  else draft.do({ kind: 'ringBack' });
  for (const { target } of dialled) draft.ring(target, undefined);
}
