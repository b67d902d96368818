/** The history from which staffing is planned. It is read from the local replica. Every function throws the store's errors. */
import type { Row, Statement, StorePort } from '../../../cluster/store/store-port.js';
import type { Days } from '../calls/model/whole-days.js';
import type { Channel } from './model/segment.js';

const TIMEOUT_MS = 10_000;
/** No stored piece of an agent's state is longer, not even in the demo data. */
const PIECE_MS_MAX = 3_600_000;

export function readReplica(store: StorePort, statement: Statement): Promise<readonly Row[]> {
  return store.query(statement, 'none', TIMEOUT_MS);
}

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
  store: StorePort,
  [first, last]: Days,
  channel: Channel = 'voice',
): Promise<readonly HalfHour[]> {
  const sql = `SELECT day, slot, department AS departmentId, offered, answered, abandoned, wait_ms AS waitMs,
    handle_ms AS handleMs FROM report_half_hours WHERE day BETWEEN ? AND ? AND channel = ? ORDER BY day, slot`;
  return (await readReplica(store, [sql, first, last, channel])) as readonly (Row & HalfHour)[];
}

export interface AgentInterval {
  readonly agentId: string;
  readonly state: 'ready' | 'notReady' | 'talking' | 'wrapUp';
  /** The reason code of `notReady`. */
  readonly reason: string | null;
  readonly fromWallMs: number;
  readonly toWallMs: number;
}

/**
 * Returns the agents' states in time order, clipped to a range. A long interval comes in several pieces. The state that an
 * agent is in now is missing, because an interval is stored when it ends.
 */
export async function readAgentIntervals(
  store: StorePort,
  fromWallMs: number,
  toWallMs: number,
): Promise<readonly AgentInterval[]> {
  const sql = `SELECT agent AS agentId, state, reason, MAX(from_wall_ms, ?1) AS fromWallMs, MIN(to_wall_ms, ?2) AS toWallMs
    FROM agent_states WHERE from_wall_ms >= ?1 - ${String(PIECE_MS_MAX)} AND from_wall_ms < ?2 AND to_wall_ms > ?1
    ORDER BY from_wall_ms`;
  return (await readReplica(store, [sql, fromWallMs, toWallMs])) as readonly (Row & AgentInterval)[];
}
