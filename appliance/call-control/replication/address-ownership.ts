/**
 * Tracks which node holds each service address, as the node service publishes it in live state, and the generation
 * under which CDRs are written. After a takeover the generation is higher than any that the failed node used
 * (continuity rule 15).
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { RedisConnection, type RedisAccess } from '#cluster/live-state/redis-connection.js';
import { readOwnershipRecords, watchOwnershipRecords } from '#cluster/live-state/redis-ownership-records.js';
import { parseOwnershipRecord } from '#cluster/ownership/ownership-record.js';

/** The current holder of the service address of `homeNodeId`. */
export interface Holding {
  readonly homeNodeId: string;
  readonly holder: string;
  readonly generation: number;
  /** Whether the address arrived by a planned move. */
  readonly isPlanned?: boolean;
  /** The generation since which the holder has held the address continuously. */
  readonly ownedFrom?: number;
}

export interface AddressOwnershipOptions {
  /** Port of this node's own live state. */
  readonly port: number;
  readonly access: RedisAccess;
  /** Called on each read with the holder of each service address. */
  readonly onHolder: (holding: Holding) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** The node service writes every 20 ms while its partner is down. */
const READ_INTERVAL_MS_MIN = 50;
/** The records are read after this time even without a notification, because one may be lost. */
const READ_INTERVAL_MS_MAX = 600;
const DEADLINE_MS = 500;

export class AddressOwnership {
  readonly #options: AddressOwnershipOptions;
  readonly #liveRecords: RedisConnection;
  readonly #notifications: RedisConnection;
  #onWritten = (): void => undefined;
  /** Generations, keyed by home node ID. */
  readonly #generations = new Map<string, number>();
  #partnerAheadMs = 0;
  #isStopped = false;

  constructor(options: AddressOwnershipOptions) {
    this.#options = options;
    const { port, access, clock, log } = options;
    const endpoint = { host: '127.0.0.1', port, access, deadlineMs: DEADLINE_MS, clock, log };
    this.#liveRecords = new RedisConnection(endpoint);
    this.#notifications = watchOwnershipRecords(endpoint, () => {
      this.#onWritten();
    });
  }

  /**
   * The sum of both addresses' generations, which rises when either is taken over; the maximum would not. 0 until first
   * read.
   */
  get current(): number {
    return [...this.#generations.values()].reduce((sum, generation) => sum + generation, 0);
  }

  /** How far the partner's clock is ahead of ours; 0 while the clocks agree. */
  get partnerAheadMs(): number {
    return this.#partnerAheadMs;
  }

  open(): Promise<void> {
    return this.#liveRecords.open();
  }

  start(): void {
    void this.#notifications.open();
    void this.#watch();
  }

  /**
   * Reads the current holders.
   * @throws LIVE_STATE_UNAVAILABLE if live state is unavailable.
   */
  async read(): Promise<readonly Holding[]> {
    return [...(await readOwnershipRecords(this.#liveRecords))].flatMap(([homeNodeId, text]) => {
      const record = parseOwnershipRecord(text);
      if (record === undefined) return [];
      // Update the offset together with the ownership, before the address's calls are read.
      this.#partnerAheadMs = record.partnerAheadMs ?? 0;
      const { holder, generation, isPlanned, ownedFrom = generation } = record;
      return [{ homeNodeId, holder, generation, isPlanned: isPlanned === true, ownedFrom }];
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#liveRecords.close();
    this.#notifications.close();
  }

  async #watch(): Promise<void> {
    const { clock, log, onHolder } = this.#options;
    while (!this.#isStopped) {
      const isDue = this.#nextWrite();
      try {
        for (const holding of await this.read()) {
          const { homeNodeId, generation } = holding;
          this.#generations.set(homeNodeId, Math.max(generation, this.#generations.get(homeNodeId) ?? 0));
          onHolder(holding);
        }
      } catch (error) {
        log.debug({ err: error }, 'failed to read service address ownership');
      }
      const earliestMs = clock.monotonicMs() + READ_INTERVAL_MS_MIN;
      await isDue;
      if (clock.monotonicMs() < earliestMs) await clock.sleep(earliestMs - clock.monotonicMs());
    }
  }

  #nextWrite(): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#options.clock.schedule(READ_INTERVAL_MS_MAX, resolve);
      this.#onWritten = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
