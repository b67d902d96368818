/** What an account sees of a call's guests. Pure. */
import type { SnapshotCall, SnapshotParty } from '../site-snapshot.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';

export function mayMonitor(roles: readonly string[]): boolean {
  return SUPERVISOR_ROLES.some((role) => roles.includes(role));
}

/** Removes the supervisors who only listen. */
export function withoutListeners(call: SnapshotCall): SnapshotCall {
  const { conference, ...rest } = call;
  if (conference === undefined) return call;
  const guests = conference.guests.filter(({ role }) => role !== 'listen');
  return guests.length === 0 && conference.failure === undefined
    ? rest
    : { ...call, conference: { ...conference, guests } };
}

interface Guests<Guest> {
  readonly guests: readonly Guest[];
  readonly isMixerDown: boolean;
  readonly failure?: { readonly guest: Guest; readonly status: number };
}

/** Converts the party of every guest, including one that did not answer. */
export function mapGuestParties<Guest extends { readonly party: unknown }>(
  { guests, isMixerDown, failure }: Guests<Guest>,
  convert: (party: Guest['party']) => SnapshotParty,
): Guests<Omit<Guest, 'party'> & { readonly party: SnapshotParty }> {
  const map = (guest: Guest) => ({ ...guest, party: convert(guest.party) });
  return {
    guests: guests.map(map),
    isMixerDown,
    ...(failure === undefined ? {} : { failure: { ...failure, guest: map(failure.guest) } }),
  };
}
