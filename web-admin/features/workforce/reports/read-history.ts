/** The history from which staffing is planned. It is read from the local replica. Every function throws the store's errors. */
import type { Days } from '#cluster/base/calendar.js';
import type { Row } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { Channel } from './model/segment.js';

export interface HalfHour {
  /** In the hospital's time zone, such as `2026-12-24`. */
  readonly day: string;
  /** The local half hour, from 0 to 47. */
  readonly slot: number;
  readonly departmentId: string;
  readonly offered: number;
  readonly answered: number;
  /** Without the short abandons. */
  readonly abandoned: number;
  /** The sum of all waits, whatever their outcome. Divided by `abandoned`, it estimates the mean patience. */
  readonly waitMs: number;
  /** Talk, hold and wrap-up time, including callbacks and transfers to a seat. */
  readonly handleMs: number;
}

/** Returns the half hours that had contacts, in time order. */
export async function readHalfHours(
  store: Store,
  [first, last]: Days,
  channel: Channel = 'voice',
): Promise<readonly HalfHour[]> {
  const sql = `SELECT day, slot, department AS departmentId, offered, answered, abandoned, wait_ms AS waitMs,
    handle_ms AS handleMs FROM report_half_hours WHERE day BETWEEN ? AND ? AND channel = ? ORDER BY day, slot`;
  return (await store.scan([sql, first, last, channel])) as readonly (Row & HalfHour)[];
}
