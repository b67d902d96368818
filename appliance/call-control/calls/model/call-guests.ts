/** The guests of a call in its state machine. conference/ rings them, connects their audio and hangs them up. */
import type { CallDraft } from './call-draft.js';
import { describeParty } from './call-queueing.js';
import type { CallEvent, CallState, CallStep, ConferenceState, Guest, Leg } from './call-types.js';

type GuestEvent = Extract<CallEvent, { readonly kind: `guest${string}` }>;

export function guestsOf({ conference }: CallState): readonly Guest[] {
  return conference?.guests ?? [];
}

export function guestLegsOf(call: CallState): readonly Leg[] {
  return guestsOf(call).map(({ leg }) => leg);
}

function change(draft: CallDraft, changes: Partial<ConferenceState>): void {
  draft.change({ conference: { guests: [], count: 0, ...draft.state.conference, ...changes } });
}

function replace(draft: CallDraft, guest: Guest, next: Guest | undefined): void {
  change(draft, { guests: guestsOf(draft.state).flatMap((one) => (one === guest ? (next ?? []) : one)) });
}

/** Agents read CDRs, so listening and whispering appear only in the audit log. */
function note(draft: CallDraft, kind: CallStep['kind'], guest: Guest, detail: CallStep['detail'] = {}): void {
  if (guest.role === 'participant' || guest.role === 'barge')
    draft.note(kind, { ...describeParty(guest.leg.party), ...detail });
}

export function applyToGuests(draft: CallDraft, event: GuestEvent): void {
  const guests = guestsOf(draft.state);
  if (event.kind === 'guestsRecorded') change(draft, { recordingSource: event.source });
  else if (event.kind === 'guestAdded') {
    const count = (draft.state.conference?.count ?? 0) + 1;
    change(draft, { guests: [...guests, event.guest], count, failure: undefined });
    note(draft, 'guestDialled', event.guest);
  } else {
    const guest = guests.find(({ leg }) => leg.legId === event.legId);
    if (guest === undefined) draft.ignore(event, 'the leg is not a guest');
    else applyToGuest(draft, guest, event);
  }
}

function applyToGuest(draft: CallDraft, guest: Guest, event: Extract<GuestEvent, { legId: string }>): void {
  const { leg, role } = guest;
  if (event.kind === 'guestNegotiated') {
    const negotiated = { ...leg, sdp: event.sdp, isAnswered: true, isHolding: event.isHold };
    replace(draft, guest, { ...guest, leg: negotiated });
    if (!leg.isAnswered) note(draft, 'guestJoined', guest);
  } else if (event.kind === 'guestRoleChanged') {
    const next = { ...guest, role: event.role };
    replace(draft, guest, next);
    if (!leg.isAnswered || role === event.role) return;
    note(draft, 'guestLeft', guest);
    note(draft, 'guestJoined', next);
  } else {
    replace(draft, guest, undefined);
    const { status } = event;
    if (status === undefined) note(draft, 'guestLeft', guest);
    else {
      note(draft, 'guestFailed', guest, { status: String(status) });
      if (role !== 'participant') return;
      change(draft, { failure: { guest, status } });
      draft.changeLeg(guest.agentLegId, { transferFailedWallMs: draft.nowWallMs });
    }
  }
}

/** Removes the guests whose dialogs did not survive a takeover or a restart. */
export function dropLostGuests(draft: CallDraft, alive: ReadonlySet<string>): void {
  for (const { legId, isAnswered } of guestLegsOf(draft.state))
    if (!isAnswered) applyToGuests(draft, { kind: 'guestLeft', legId, status: 503 });
    else if (!alive.has(legId)) applyToGuests(draft, { kind: 'guestLeft', legId });
}

/**
 * Replaces an agent who has left with the first participant that the agent added, so that the patient keeps talking to
 * the clinician.
 * @returns false if there is no such participant.
 */
export function handOverToGuest(draft: CallDraft, agent: Leg): boolean {
  const stays = draft.counterpart(agent.legId);
  const guest = guestsOf(draft.state).find(
    ({ leg, role, agentLegId }) => role === 'participant' && leg.isAnswered && agentLegId === agent.legId,
  );
  if (guest === undefined || stays === undefined) return false;
  replace(draft, guest, undefined);
  note(draft, 'guestTookOver', guest);
  draft.dismiss(agent, false);
  const { conversation } = draft.state;
  if (conversation?.legId === agent.legId)
    draft.change({ conversation: { ...conversation, legId: guest.leg.legId } });
  const joining = { leg: { ...guest.leg, isHolding: false }, offerId: undefined };
  draft.change({ name: 'connecting', caller: stays, other: undefined, joining });
  draft.do({ kind: 'stopMusic', legId: stays.legId });
  draft.do({ kind: 'rejoin', legId: guest.leg.legId });
  return true;
}
