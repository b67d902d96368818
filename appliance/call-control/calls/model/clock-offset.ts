/**
 * Converts timestamps from the partner's clock to ours: waiting times, deadlines and registrations. Otherwise, with the
 * clocks an hour apart, every caller queued on a failed node would exceed the maximum wait on the other. Pure.
 */
import type { LiveRecordKind, LiveRecordsPort } from '#cluster/live-state/live-records-port.js';

type Records = Pick<LiveRecordsPort, 'all'>;

/** Shifts every field whose name ends in `WallMs`, and the deadlines in `skippedUntil`. */
function shift(value: unknown, byMs: number, isTime = false): unknown {
  if (typeof value === 'number') return isTime ? value + byMs : value;
  if (Array.isArray(value)) return value.map((one) => shift(one, byMs));
  if (typeof value !== 'object' || value === null) return value;
  const isTimeOf = (name: string): boolean => isTime || name.endsWith('WallMs') || name === 'skippedUntil';
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, shift(field, byMs, isTimeOf(name))]),
  );
}

/** Shifts the timestamps in a value after a clock step of `byMs`. */
export function shiftTimestamps<T>(noted: T, byMs: number): T {
  return shift(noted, byMs) as T;
}

/**
 * Converts a value from the partner to local time.
 * @param value JSON from the partner.
 * @param aheadMs How far the partner's clock is ahead of ours.
 */
export function toLocalClock<T>(value: T, aheadMs: number): T {
  return aheadMs === 0 ? value : shiftTimestamps(value, -aheadMs);
}

/** Wraps the partner's live state so that its timestamps are read in local time. */
export function withLocalClock(liveRecords: Records, aheadMs: () => number): Records {
  return {
    all: async (kind: LiveRecordKind) => {
      const all = await liveRecords.all(kind);
      return new Map([...all].map(([id, record]) => [id, toLocalClock(record, aheadMs())]));
    },
  };
}
