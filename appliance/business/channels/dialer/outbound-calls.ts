/** What other features know of an automated call: its ID, its limit and its result. */
import { sha256Of } from '#cluster/base/sha256.js';
import type { OutboundState } from '#cluster/contracts/dialer.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'outbound_calls.state': OutboundResult['state'];
  }
}

interface OutboundResult {
  readonly state: OutboundState;
  readonly pressedKey: string | null;
  /** The ID of the CDR. */
  readonly callId: string | null;
  /** Why the call failed. Contains no patient data. */
  readonly problem: string | null;
}

export const SPEECH_CHARACTERS_MAX = 300;

/** Returns the ID of the call with this idempotency key. */
export function outboundIdOf(key: string): string {
  return sha256Of(key).slice(0, 32);
}

/** @returns The results of the calls that exist, keyed by ID. */
export async function readOutboundResults(
  { store }: DataContext,
  ids: readonly string[],
): Promise<ReadonlyMap<string, OutboundResult>> {
  const sql = `SELECT id, state, pressed_key AS pressedKey, call_id AS callId, problem FROM outbound_calls WHERE id IN ${LISTED}`;
  const rows = await store.readLatest([sql, JSON.stringify(ids)]);
  return new Map(rows.map(({ id, ...result }) => [id, result]));
}
