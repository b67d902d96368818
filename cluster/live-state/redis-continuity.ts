/**
 * Writes the SIP engine's records to the local Redis and reads the partner's records from the local replica
 * (continuity rules 10 to 14). It matches the engine's `ContinuityPort`, which this folder may not import; the
 * contract suite keeps the two compatible.
 *
 * Changes are sent in exchanges, one at a time. An exchange is a pipeline of writes, followed by one WAIT if a call
 * needs the partner's acknowledgement. Changes that arrive meanwhile form the next exchange, so batches grow with the
 * load and nothing queues up inside the client.
 *
 * Redis reads nothing from a connection that is blocked in WAIT, and checks WAIT timeouts only ten times a second. A
 * stopped partner therefore delays writes by 30 to 130 ms, twice. After that calls no longer wait, and probes run on a
 * separate connection. A longer timeout would delay writes further without gaining timely acknowledgements; a shorter
 * one could expire before the local 30 ms deadline.
 *
 * This class never throws to the engine (except on reads), never waits for an unhealthy Redis, and never buffers
 * without limit.
 */
import type { Clock, Timer } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { AckRounds, type HeldOutcome } from './ack-rounds.js';
import { nextPairState, type PairEvent, type PairState } from './pair-state.js';
import { listKeys, readRecords, runExchange, type StoredRecord } from './record-hash.js';
import { RedisConnection, type RedisAccess, type RedisEndpoint } from './redis-connection.js';
import { parseRedisInfo } from './redis-probe.js';
import { UnsentRecords, type RecordChange } from './unsent-records.js';

export interface RedisContinuityOptions {
  readonly own: RedisEndpoint;
  /** The local replica of the partner's Redis. Absent if this node has no partner. */
  readonly partner?: RedisEndpoint;
  /** Credentials for both Redis instances. */
  readonly access?: RedisAccess;
  /**
   * Maximum number of characters buffered while Redis is unavailable; default 16 Mi. On overflow the buffer is dropped
   * and all records are requested again later.
   */
  readonly unsentSizeMax?: number;
  readonly clock: Clock;
  readonly log: Log;
}

export interface ContinuityCounters {
  /**
   * Number of changes submitted. `ignored` counts those that were discarded because a full resynchronisation was
   * pending.
   */
  readonly changes: number;
  readonly ignored: number;
  readonly exchanges: number;
  /** Number of rounds that the partner acknowledged in time. `misses` counts the others. */
  readonly acks: number;
  readonly misses: number;
  /** Calls that did not wait because the node was not paired. */
  readonly unasked: number;
  readonly drops: number;
  readonly resets: number;
}

/** A healthy local Redis responds in under 1 ms; a WAIT may take 130 ms. */
const DEADLINE_MS = 500;
/** A replica returns 5000 records of 1 kB in 40 ms. */
const READ_DEADLINE_MS = 1_000;
const MISS_MS = 30;
/**
 * Batching delay for changes that no call waits for. They usually come in twos and threes, and an exchange costs more
 * than a change.
 */
const BATCH_DELAY_MS = 5;
const RESUME_MS = 100;
const PROBE_MS = 250;
/**
 * Keeps a large exchange from blocking Redis, and its completion from delaying the next call, for more than a few
 * milliseconds.
 */
const EXCHANGE_SIZE_MAX = 1 << 20;
const UNSENT_SIZE_MAX = 16 << 20;
const PROBE_KEY = 'sip-probe';

export class RedisContinuity {
  readonly #clock: Clock;
  readonly #log: Log;
  readonly #own: RedisConnection;
  /**
   * A second connection to the local Redis, because a probe blocks its connection while the partner does not respond.
   */
  readonly #probing: RedisConnection;
  readonly #partner: RedisConnection | undefined;
  readonly #unsentSizeMax: number;

  readonly #unsent = new UnsentRecords();
  readonly #rounds: AckRounds;
  #state: PairState = { name: 'unavailable' };
  /** Set when changes were dropped. The stored records are stale until all have been written again. */
  #isIncomplete = false;
  /** Addresses whose records this process has changed. A reset touches no other address. */
  readonly #addressIds = new Set<string>();

  #runId: string | undefined;
  #clientId: number | undefined;
  #sending: Promise<void> | undefined;
  #isResuming = false;
  #isProbing = false;
  #isClosed = false;
  #batchTimer: Timer | undefined;
  #resumeTimer: Timer | undefined;
  #probeTimer: Timer | undefined;

  readonly #resetListeners: (() => void)[] = [];
  readonly #stateListeners: ((state: PairState['name']) => void)[] = [];
  readonly #counters = {
    changes: 0,
    ignored: 0,
    exchanges: 0,
    acks: 0,
    misses: 0,
    unasked: 0,
    drops: 0,
    resets: 0,
  };

  constructor(options: RedisContinuityOptions) {
    const { own: ownEndpoint, partner, access = {}, clock, log } = options;
    this.#clock = clock;
    this.#log = log;
    this.#unsentSizeMax = options.unsentSizeMax ?? UNSENT_SIZE_MAX;
    const common = { access, clock, log };
    const own = { ...common, ...ownEndpoint, deadlineMs: DEADLINE_MS };
    this.#own = new RedisConnection({
      ...own,
      onUp: () => {
        // After a connect the state of Redis is unknown; it may even be a different instance.
        this.#markUnavailable();
        void this.#resume();
      },
      onDown: () => {
        this.#markUnavailable();
      },
    });
    this.#probing = new RedisConnection(own);
    this.#partner =
      partner === undefined
        ? undefined
        : new RedisConnection({ ...common, ...partner, deadlineMs: READ_DEADLINE_MS });
    this.#rounds = new AckRounds({
      clock,
      missMs: MISS_MS,
      onAck: () => {
        this.#counters.acks += 1;
        this.#step({ kind: 'acked' });
      },
      onMiss: () => {
        this.#counters.misses += 1;
        this.#step({ kind: 'missed' });
      },
    });
  }

  /** Resolves when every connection is up or has timed out; those that timed out keep retrying. Never rejects. */
  async open(): Promise<void> {
    await Promise.all([this.#own.open(), this.#probing.open(), this.#partner?.open()]);
  }

  /**
   * Flushes buffered changes for the next process, then disconnects. Changes that Redis does not accept now are lost.
   */
  async close(): Promise<void> {
    this.#wake();
    await this.#sending;
    this.#isClosed = true;
    this.#step({ kind: 'lost' });
    this.#resumeTimer?.cancel();
    this.#probeTimer?.cancel();
    for (const connection of [this.#own, this.#probing, this.#partner]) connection?.close();
  }

  put(addressId: string, key: string, record: string): void {
    this.#change({ addressId, key, record });
  }

  remove(addressId: string, key: string): void {
    this.#change({ addressId, key, record: undefined });
  }

  whenHeld(deadlineMs: number): Promise<HeldOutcome> {
    this.#wake();
    if (this.#state.name === 'paired') return this.#rounds.join(deadlineMs);
    this.#counters.unasked += 1;
    return Promise.resolve('alone');
  }

  /**
   * Reads the partner's records. Returns none if there is no partner.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async readPartner(addressId: string): Promise<readonly StoredRecord[]> {
    return this.#partner === undefined ? [] : readRecords(this.#partner, addressId);
  }

  /**
   * Reads this node's records, for an engine that has restarted.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async readOwn(addressId: string): Promise<readonly StoredRecord[]> {
    return readRecords(this.#own, addressId);
  }

  onReset(listener: () => void): void {
    this.#resetListeners.push(listener);
  }

  state(): PairState['name'] {
    return this.#state.name;
  }

  onState(listener: (state: PairState['name']) => void): void {
    this.#stateListeners.push(listener);
  }

  counters(): ContinuityCounters {
    return { ...this.#counters };
  }

  #change(change: RecordChange): void {
    this.#counters.changes += 1;
    if (this.#isIncomplete) {
      this.#counters.ignored += 1;
      return;
    }
    this.#addressIds.add(change.addressId);
    this.#unsent.add(change);
    // While Redis responds, the buffer is bounded by the number of records.
    if (this.#state.name === 'unavailable' && this.#unsent.size > this.#unsentSizeMax) this.#drop();
    // Send removals at once. The response to a BYE leaves within the batching delay, and the partner must not revive an
    // ended call.
    else if (change.record === undefined) this.#wake();
    else
      this.#batchTimer ??= this.#clock.schedule(BATCH_DELAY_MS, () => {
        this.#wake();
      });
  }

  #drop(): void {
    this.#log.warn(
      { size: this.#unsent.size },
      'live state has been unavailable for too long; records will be rewritten later',
    );
    this.#unsent.clear();
    this.#isIncomplete = true;
    this.#counters.drops += 1;
  }

  #wake(): void {
    this.#batchTimer?.cancel();
    this.#batchTimer = undefined;
    if (this.#state.name !== 'unavailable') this.#sending ??= Promise.resolve().then(() => this.#sendAll());
  }

  async #sendAll(): Promise<void> {
    try {
      while (this.#state.name !== 'unavailable' && (!this.#unsent.isEmpty || this.#rounds.hasPendingRound)) {
        await this.#exchange();
      }
    } catch (error) {
      this.#markUnavailable(error);
    } finally {
      this.#sending = undefined;
    }
  }

  /**
   * @throws LIVE_STATE_UNAVAILABLE. The changes then return to the buffer, because it is unknown which of them were written.
   */
  async #exchange(): Promise<void> {
    const changes = this.#unsent.take(EXCHANGE_SIZE_MAX);
    const sendsWait = this.#unsent.isEmpty && this.#rounds.hasPendingRound;
    if (sendsWait) this.#rounds.startRound();
    this.#counters.exchanges += 1;
    try {
      const held = await this.#own.request('store records', (client) =>
        runExchange(client, changes, sendsWait ? MISS_MS : undefined),
      );
      if (sendsWait) this.#rounds.finishRound(held > 0);
    } catch (error) {
      this.#unsent.giveBack(changes);
      throw error;
    }
  }

  /** Handles a failure of the local Redis: calls stop waiting, and Redis is retried until it accepts a write. */
  #markUnavailable(error?: unknown): void {
    if (this.#isClosed) return;
    if (this.#state.name !== 'unavailable')
      this.#log.warn({ err: error }, 'live state is unavailable; calls continue without it');
    this.#step({ kind: 'lost' });
    this.#resumeLater();
  }

  #resumeLater(): void {
    if (this.#isClosed) return;
    this.#resumeTimer?.cancel();
    this.#resumeTimer = this.#clock.schedule(RESUME_MS, () => void this.#resume());
  }

  async #resume(): Promise<void> {
    if (this.#isResuming || this.#isClosed || this.#state.name !== 'unavailable') return;
    this.#isResuming = true;
    try {
      const leftovers = await this.#handshake();
      this.#step({ kind: 'resumed' });
      if (leftovers !== undefined) this.#resync(leftovers);
      this.#wake();
    } catch (error) {
      this.#log.debug({ err: error }, 'live state is still unavailable');
      this.#resumeLater();
    } finally {
      this.#isResuming = false;
    }
  }

  /**
   * Verifies that the local Redis accepts writes, and checks whether it still holds the records written earlier.
   * @returns What is stored, if all records must be written again.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async #handshake(): Promise<readonly RecordChange[] | undefined> {
    const [info, clientId] = await this.#own.request('accept a write', (client) =>
      Promise.all([client.info('server'), client.clientId(), client.set(PROBE_KEY, 'own')]),
    );
    const runId = parseRedisInfo(info).get('run_id');
    const isOther = this.#runId !== undefined && runId !== this.#runId;
    if (!isOther) await this.#killPreviousConnection(clientId);
    const leftovers = isOther || this.#isIncomplete ? await this.#readStored() : undefined;
    this.#runId = runId;
    this.#clientId = clientId;
    return leftovers;
  }

  /**
   * Kills the previous connection. A Redis that was hung may still read commands from it, and they would overwrite
   * newer records.
   */
  async #killPreviousConnection(clientId: number): Promise<void> {
    const before = this.#clientId;
    if (before === undefined || before === clientId) return;
    const args = ['CLIENT', 'KILL', 'ID', String(before)];
    await this.#own.request('close the previous connection', (client) => client.sendCommand(args));
  }

  async #readStored(): Promise<readonly RecordChange[]> {
    const perAddress = [...this.#addressIds].map(async (addressId) => {
      const keys = await listKeys(this.#own, addressId);
      return keys.map((key): RecordChange => ({ addressId, key, record: undefined }));
    });
    return (await Promise.all(perAddress)).flat();
  }

  /**
   * Has all records written again, and removes the stored ones that are not. Those were deleted while Redis was
   * unavailable, and their calls must not be revived.
   */
  #resync(stored: readonly RecordChange[]): void {
    this.#log.warn('live state has lost records; rewriting all of them');
    this.#unsent.clear();
    this.#isIncomplete = false;
    this.#counters.resets += 1;
    for (const listener of this.#resetListeners) this.#notify(listener);
    for (const change of stored) {
      if (!this.#unsent.has(change.addressId, change.key)) this.#unsent.add(change);
    }
  }

  #step(event: PairEvent): void {
    const before = this.#state.name;
    this.#state = nextPairState(this.#state, event);
    const { name } = this.#state;
    if (name === before) return;
    if (name !== 'paired') this.#rounds.releaseAll();
    if (name === 'alone') this.#enterAlone(before);
    if (name === 'paired') this.#log.info('the partner is acknowledging replicated records');
    for (const listener of this.#stateListeners) {
      this.#notify(() => {
        listener(name);
      });
    }
  }

  #enterAlone(before: PairState['name']): void {
    if (before === 'paired')
      this.#log.warn(
        'the partner did not acknowledge replicated records in time; calls continue without waiting',
      );
    void this.#probe();
  }

  async #probe(): Promise<void> {
    if (this.#isProbing || this.#partner === undefined || this.#state.name !== 'alone') return;
    this.#isProbing = true;
    const ackMs = await this.#measureAck();
    this.#isProbing = false;
    this.#step({ kind: 'probed', ackMs });
    if (this.state() !== 'alone') return;
    this.#probeTimer?.cancel();
    this.#probeTimer = this.#clock.schedule(PROBE_MS, () => void this.#probe());
  }

  /**
   * Measures the acknowledgement latency in milliseconds.
   * @returns Undefined if no replica acknowledged.
   */
  async #measureAck(): Promise<number | undefined> {
    const startMs = this.#clock.monotonicMs();
    try {
      const [, held] = await this.#probing.request('replicate a probe', (client) =>
        Promise.all([client.set(PROBE_KEY, 'pair'), client.wait(1, MISS_MS)]),
      );
      return held > 0 ? this.#clock.monotonicMs() - startMs : undefined;
    } catch (error) {
      this.#log.debug({ err: error }, 'the replication probe was not acknowledged');
      return undefined;
    }
  }

  #notify(listener: () => void): void {
    try {
      listener();
    } catch (error) {
      this.#log.error({ err: error }, 'a live-state listener failed');
    }
  }
}
