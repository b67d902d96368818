/**
 * In-memory continuity store for two partners. It follows the same contract as the Redis implementation
 * (test/contract/telephony/continuity.test.ts).
 */
import type {
  ContinuityPort,
  ContinuityState,
  HeldOutcome,
  StoredRecord,
} from '#appliance/sip-engine/continuity/continuity-port.js';
import type { Clock } from '#cluster/base/clock.js';
import { clusterErrors } from '#cluster/errors.js';

export class FakeContinuity implements ContinuityPort {
  readonly #clock: Clock;
  readonly #own = new Map<string, Map<string, string>>();
  #partner: FakeContinuity | undefined;
  #state: ContinuityState = 'paired';
  #delayMs = 0;
  #isPartnerUnreadable = false;
  readonly #resetListeners: (() => void)[] = [];
  readonly #stateListeners: ((state: ContinuityState) => void)[] = [];
  /** Every change in order, such as `put a1 dialog-7`. */
  readonly changes: string[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Creates two stores, each of which can read the other's records. */
  static pair(clock: Clock): readonly [FakeContinuity, FakeContinuity] {
    const pair = [new FakeContinuity(clock), new FakeContinuity(clock)] as const;
    pair[0].#partner = pair[1];
    pair[1].#partner = pair[0];
    return pair;
  }

  put(addressId: string, key: string, record: string): void {
    this.changes.push(`put ${addressId} ${key}`);
    if (this.#state !== 'unavailable') this.#recordsOf(addressId).set(key, record);
  }

  remove(addressId: string, key: string): void {
    this.changes.push(`remove ${addressId} ${key}`);
    if (this.#state !== 'unavailable') this.#recordsOf(addressId).delete(key);
  }

  async whenHeld(deadlineMs: number): Promise<HeldOutcome> {
    if (this.#state !== 'paired') return 'alone';
    await this.#clock.sleep(Math.min(this.#delayMs, deadlineMs));
    return this.#delayMs > deadlineMs ? 'alone' : 'ack';
  }

  async readPartner(addressId: string): Promise<readonly StoredRecord[]> {
    if (this.#isPartnerUnreadable) throw unavailable();
    return this.#partner?.readAll(addressId) ?? [];
  }

  async readOwn(addressId: string): Promise<readonly StoredRecord[]> {
    if (this.#state === 'unavailable') throw unavailable();
    return this.readAll(addressId);
  }

  onReset(listener: () => void): void {
    this.#resetListeners.push(listener);
  }

  state(): ContinuityState {
    return this.#state;
  }

  onState(listener: (state: ContinuityState) => void): void {
    this.#stateListeners.push(listener);
  }

  /** Sets how long the partner takes to acknowledge. */
  setDelayMs(delayMs: number): void {
    this.#delayMs = delayMs;
  }

  /** Sets the state. Writes are lost while it is `unavailable`, as with a Redis that has been unavailable for too long. */
  setState(state: ContinuityState): void {
    if (state === this.#state) return;
    this.#state = state;
    for (const listener of this.#stateListeners) listener(state);
  }

  setPartnerUnreadable(isUnreadable: boolean): void {
    this.#isPartnerUnreadable = isUnreadable;
  }

  /** Simulates a restart with an empty store and notifies the reset listeners, which write everything again. */
  restartEmpty(): void {
    this.setState('paired');
    this.#own.clear();
    for (const listener of this.#resetListeners) listener();
  }

  /** Returns the contents of this node's store, even while it is unavailable. */
  readAll(addressId: string): readonly StoredRecord[] {
    return [...this.#recordsOf(addressId)].map(([key, record]) => ({ key, record }));
  }

  #recordsOf(addressId: string): Map<string, string> {
    const records = this.#own.get(addressId) ?? new Map<string, string>();
    this.#own.set(addressId, records);
    return records;
  }
}

function unavailable(): Error {
  return clusterErrors.LIVE_STATE_UNAVAILABLE({ host: 'fake', port: 0, what: 'answer', deadlineMs: 0 });
}
