/**
 * Who works here and what each seat is for: the part of a telephony document that people change while the site runs. Pure.
 */
import { createHash } from 'node:crypto';
import { configErrors } from '../errors.js';
import type { Telephony, TelephonyCallTaker, TelephonySeat } from '../schema/telephony.js';

/** What of a seat belongs to the work, not to the phone. */
export type SeatDuties = Pick<TelephonySeat, 'id' | 'departments' | 'skills' | 'takesEmergencies'>;

export interface People {
  readonly callTakers: readonly TelephonyCallTaker[];
  readonly seats: readonly SeatDuties[];
}

/**
 * Of what somebody has before him while he changes it: another one says that somebody else was quicker. The PIN counts, its
 * hash cannot be read from it.
 */
export function revisionOf(one: TelephonyCallTaker | SeatDuties): string {
  const fields = Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(fields)).digest('hex').slice(0, 16);
}

/** `seen`: the revision that somebody has changed; without it, whatever is there is changed. */
export type PeopleChange = PeopleChangeKind & { readonly seen?: string };

type PeopleChangeKind =
  /** Without a PIN of its own the one from before stays. */
  | {
      readonly kind: 'putCallTaker';
      readonly callTaker: Omit<TelephonyCallTaker, 'pinHash'> & { pinHash?: string };
    }
  | { readonly kind: 'removeCallTaker'; readonly id: string }
  | { readonly kind: 'putSeat'; readonly seat: SeatDuties };

export function peopleOf({ callTakers, seats }: Telephony): People {
  return {
    callTakers,
    seats: seats.map(({ id, departments, skills, takesEmergencies }) => ({
      id,
      departments,
      skills,
      takesEmergencies,
    })),
  };
}

/** A seat whose phone is not there any more is left out; a new one keeps what it was set up with. */
export function withPeople(telephony: Telephony, { callTakers, seats }: People): Telephony {
  const duties = new Map(seats.map((seat) => [seat.id, seat]));
  return {
    ...telephony,
    callTakers: [...callTakers],
    seats: telephony.seats.map((seat) => ({ ...seat, ...duties.get(seat.id) })),
  };
}

/** Who is new comes last. */
function replace<T extends { readonly id: string }>(all: readonly T[], one: T): readonly T[] {
  return all.some(({ id }) => id === one.id)
    ? all.map((before) => (before.id === one.id ? one : before))
    : [...all, one];
}

/** @throws CONFIG_CHANGED_MEANWHILE when it is not what was seen, or not there any more */
export function refuseChangedMeanwhile({ callTakers, seats }: People, change: PeopleChange): void {
  if (change.seen === undefined) return;
  const id =
    change.kind === 'putSeat'
      ? change.seat.id
      : change.kind === 'putCallTaker'
        ? change.callTaker.id
        : change.id;
  const now = (change.kind === 'putSeat' ? seats : callTakers).find((one) => one.id === id);
  if (now === undefined || revisionOf(now) !== change.seen)
    throw configErrors.CONFIG_CHANGED_MEANWHILE({ what: id });
}

/** Names of accounts have no capitals: two that differ in them alone are one, and the check finds it twice. */
function withPlainAccount<T extends Pick<TelephonyCallTaker, 'account'>>(callTaker: T): T {
  const { account } = callTaker;
  return account === undefined ? callTaker : { ...callTaker, account: account.toLowerCase() };
}

export function changePeople(people: People, change: PeopleChange): People {
  const { callTakers, seats } = people;
  if (change.kind === 'putSeat') return { callTakers, seats: replace(seats, change.seat) };
  if (change.kind === 'removeCallTaker')
    return { callTakers: callTakers.filter(({ id }) => id !== change.id), seats };
  const before = callTakers.find(({ id }) => id === change.callTaker.id);
  const pinHash = change.callTaker.pinHash ?? before?.pinHash ?? '';
  const changed = replace(callTakers, { ...change.callTaker, pinHash });
  return { callTakers: changed.map(withPlainAccount), seats };
}
