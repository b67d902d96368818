/** Tracks which phones display a party that is no longer at the other end. agents/connected-identity.ts tells them. */
import { isFromAnotherCall, type CallDraft } from './call-draft.js';
import type { CallEvent, CallState, Leg } from './call-types.js';

function markDue(draft: CallDraft, leg: Leg | undefined): void {
  if (leg?.party.kind === 'seat') draft.changeLeg(leg.legId, { isIdentityDue: true });
}

/**
 * Called when a leg has been bridged with the caller.
 * @param before The state before that.
 */
export function markIdentitiesDue(draft: CallDraft, before: CallState, joined: Leg): void {
  const { answeredWallMs, departmentId, callback, legsMade, caller } = before;
  const isForeign = isFromAnotherCall(before, joined);
  // The caller's phone shows the number that it dialled or, in a callback, the number that was dialled for it.
  const isFirstTarget = legsMade === 2 && (departmentId === undefined || callback !== undefined);
  const isAsDialled = isFirstTarget && answeredWallMs === undefined && joined.connectedNumber === undefined;
  if (isForeign || !isAsDialled) markDue(draft, caller);
  // A phone that was rung for this call shows the caller already.
  if (isForeign) markDue(draft, joined);
}

/** Compares numbers that may differ in their prefixes, such as +8610... and 010... */
function isSameNumber(one: string, other: string): boolean {
  const [short = '', long = ''] = [one, other]
    .map((text) => text.replace(/^[+0]+/, ''))
    .sort((a, b) => a.length - b.length);
  return short === long || (short.length >= 7 && long.endsWith(short));
}

/** Whether an asserted number replaces the one that is known for the leg. */
function isNewNumber({ party, connectedNumber }: Leg, number: string): boolean {
  if (party.kind !== 'trunk') return false;
  const known = connectedNumber ?? party.number;
  // A carrier may repeat a private number in a session refresh without repeating the Privacy header.
  return known !== '' && !isSameNumber(known, number);
}

export function identityReceived(
  draft: CallDraft,
  event: Extract<CallEvent, { kind: 'identityReceived' }>,
): void {
  const { legId, number } = event;
  const { joining } = draft.state;
  const leg = draft.findLeg(legId);
  if (leg !== undefined && isNewNumber(leg, number)) {
    draft.changeLeg(legId, { connectedNumber: number });
    markDue(draft, draft.counterpart(legId));
  } else if (joining?.leg.legId === legId && number !== '' && isNewNumber(joining.leg, number))
    draft.change({ joining: { ...joining, leg: { ...joining.leg, connectedNumber: number } } });
  else draft.ignore(event, 'the identity is unchanged or not trusted');
}
