/**
 * Storage for the state that the partner needs to take over this engine's calls (continuity rules 12 to 14). A
 * record is a JSON string stored by service address and key.
 *
 * Writes never throw and never wait for an unhealthy store, so a replication failure cannot lose a call. When the store
 * recovers, all records are written again (`onReset`).
 */

/**
 * `ack`: the partner has stored all earlier writes. `alone`: there is no such confirmation, because the partner is
 * absent or too slow.
 */
export type HeldOutcome = 'ack' | 'alone';

/**
 * Replication state. `whenHeld` waits only in `paired`.
 * - `paired`: the partner acknowledges writes.
 * - `alone`: the local store accepts writes, but they are not acknowledged in time.
 * - `unavailable`: the local store does not respond.
 */
export type ContinuityState = 'paired' | 'alone' | 'unavailable';

export interface StoredRecord {
  readonly key: string;
  readonly record: string;
}

export interface ContinuityPort {
  /**
   * Writes or replaces a record. Writes are ordered: if the store has a record, it also has everything put before it.
   * Consecutive changes to one record may be coalesced.
   */
  put(addressId: string, key: string, record: string): void;
  remove(addressId: string, key: string): void;
  /**
   * Resolves when the partner has stored all earlier writes or after `deadlineMs`. Resolves immediately if the partner
   * is known to be absent. Never rejects.
   */
  whenHeld(deadlineMs: number): Promise<HeldOutcome>;
  /**
   * Reads the partner's records for an address from the local replica.
   * @throws OperatingError if the store cannot be read.
   */
  readPartner(addressId: string): Promise<readonly StoredRecord[]>;
  /**
   * Reads the records that this node wrote, for use after an engine restart.
   * @throws OperatingError if the store cannot be read.
   */
  readOwn(addressId: string): Promise<readonly StoredRecord[]>;
  /**
   * Registers a listener for when the store has lost writes. The listener must put every record again before it
   * returns. For addresses that this engine has written to, records that are not put again are deleted, so that a
   * takeover cannot revive an ended call.
   */
  onReset(listener: () => void): void;
  state(): ContinuityState;
  /** Registers a listener for changes of `state`. `alone` and `unavailable` raise alarms. */
  onState(listener: (state: ContinuityState) => void): void;
}
