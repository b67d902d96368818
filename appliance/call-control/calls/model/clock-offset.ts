/**
 * Times that the partner has noted by its own clock, as ours would have had them. Waits, deadlines and registrations are such times:
 * with an hour between the two clocks, everybody who waits at a node that dies would have waited too long at the other one. Pure.
 */
import type { FactKind, LiveFactsPort } from '../../../../cluster/live-state/live-records-port.js';

type Facts = Pick<LiveFactsPort, 'all'>;

/** Times are the fields that say so, and until when the seats in `passedOver` are. */
function shift(value: unknown, byMs: number, isTime = false): unknown {
  if (typeof value === 'number') return isTime ? value + byMs : value;
  if (Array.isArray(value)) return value.map((one) => shift(one, byMs));
  if (typeof value !== 'object' || value === null) return value;
  const isTimeOf = (name: string): boolean => isTime || name.endsWith('WallMs') || name === 'passedOver';
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, shift(field, byMs, isTimeOf(name))]),
  );
}

/** What was noted before the clock was set by so much. */
export function moveTimes<T>(noted: T, byMs: number): T {
  return shift(noted, byMs) as T;
}

/** @param told JSON of the partner's. @param aheadMs by how much its clock is ahead of ours */
export function inOurTime<T>(told: T, aheadMs: number): T {
  return aheadMs === 0 ? told : moveTimes(told, -aheadMs);
}

/** What the partner has written down, read in our time. */
export function factsInOurTime(facts: Facts, aheadMs: () => number): Facts {
  return {
    all: async (kind: FactKind) => {
      const all = await facts.all(kind);
      return new Map([...all].map(([id, fact]) => [id, inOurTime(fact, aheadMs())]));
    },
  };
}
