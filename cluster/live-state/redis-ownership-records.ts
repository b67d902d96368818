/** Stores ownership records as one hash in the local Redis, and reads the partner's from the local replica. */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { hasTaken, parseOwnershipRecord } from '../ownership/ownership-record.js';
import type { OwnershipRecordsPort } from '../ownership/ownership-records-port.js';
import {
  RedisConnection,
  subscribe,
  type RedisAccess,
  type RedisConnectionOptions,
  type RedisEndpoint,
} from './redis-connection.js';

const KEY = 'ownership';
/** Far above the latency of a healthy local Redis (under 1 ms), and short enough for an operator not to notice. */
const DEADLINE_MS = 500;

export interface RedisOwnershipRecordsOptions {
  readonly own: RedisEndpoint;
  /** The local replica of the partner's Redis. */
  readonly partner: RedisEndpoint;
  /** Key of a different hash, for other per-address data that the partners exchange. */
  readonly key?: string;
  /** Credentials for both Redis instances. */
  readonly access?: RedisAccess;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Reads the ownership records, for processes that only observe ownership.
 * @throws LIVE_STATE_UNAVAILABLE
 */
export async function readOwnershipRecords(
  connection: RedisConnection,
  key = KEY,
): Promise<ReadonlyMap<string, string>> {
  const record = await connection.request('read the ownership records', (client) => client.hGetAll(key));
  return new Map(Object.entries(record));
}

/** Returns a connection, not yet open, that reports each write of the ownership records. A report may be lost. */
export function watchOwnershipRecords(
  options: RedisConnectionOptions,
  onWritten: () => void,
): RedisConnection {
  return subscribe(options, `__keyspace@0__:${KEY}`, onWritten);
}

export class RedisOwnershipRecords implements OwnershipRecordsPort {
  readonly #own: RedisConnection;
  readonly #partner: RedisConnection;
  readonly #key: string;

  constructor(options: RedisOwnershipRecordsOptions) {
    const { own, partner, key = KEY, access = {}, clock, log } = options;
    this.#key = key;
    const common = { access, deadlineMs: DEADLINE_MS, clock, log };
    this.#own = new RedisConnection({ ...common, ...own });
    this.#partner = new RedisConnection({ ...common, ...partner });
  }

  /** Resolves when both connections are up, or after 500 ms. They keep retrying in the background. */
  async open(): Promise<void> {
    await Promise.all([this.#own.open(), this.#partner.open()]);
  }

  close(): void {
    this.#own.close();
    this.#partner.close();
  }

  readOwn(): Promise<ReadonlyMap<string, string>> {
    return readOwnershipRecords(this.#own, this.#key);
  }

  readPartner(): Promise<ReadonlyMap<string, string>> {
    return readOwnershipRecords(this.#partner, this.#key);
  }

  /**
   * Returns the home node IDs of the addresses that the partner has taken over without this node's knowledge.
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async findTaken(): Promise<readonly string[]> {
    const [own, partner] = await Promise.all([this.readOwn(), this.readPartner()]);
    const isTaken = ([homeNodeId, text]: readonly [string, string]): boolean =>
      hasTaken(parseOwnershipRecord(text), parseOwnershipRecord(own.get(homeNodeId)));
    return [...partner].filter(isTaken).map(([homeNodeId]) => homeNodeId);
  }

  async publish(texts: ReadonlyMap<string, string>): Promise<void> {
    const fields = Object.fromEntries(texts);
    await this.#own.request('store the ownership records', (client) => client.hSet(this.#key, fields));
  }
}
