/** Ownership facts as one hash in the node's own Redis; the partner's is read from the local replica. */
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { hasTaken, parseOwnershipFact } from '../ownership/ownership-record.js';
import type { OwnershipFactsPort } from '../ownership/ownership-records-port.js';
import { RedisConnection, type RedisAccess, type RedisPlace } from './redis-connection.js';

const KEY = 'ownership';
/** Far above what a healthy Redis on this machine needs (below 1 ms), far below what a person would notice. */
const DEADLINE_MS = 500;

export interface RedisOwnershipFactsOptions {
  readonly own: RedisPlace;
  /** The local replica of the partner's. */
  readonly partner: RedisPlace;
  /** Of another hash, for what else partners tell each other of addresses. */
  readonly key?: string;
  /** For both. */
  readonly access?: RedisAccess;
  readonly clock: Clock;
  readonly log: Log;
}

/** Of whoever only wants to know. @throws LIVE_STATE_AWAY */
export async function readOwnershipFacts(
  connection: RedisConnection,
  key = KEY,
): Promise<ReadonlyMap<string, string>> {
  const record = await connection.ask('answer for ownership', (client) => client.hGetAll(key));
  return new Map(Object.entries(record));
}

export class RedisOwnershipFacts implements OwnershipFactsPort {
  readonly #own: RedisConnection;
  readonly #partner: RedisConnection;
  readonly #key: string;

  constructor(options: RedisOwnershipFactsOptions) {
    const { own, partner, key = KEY, access = {}, clock, log } = options;
    this.#key = key;
    const common = { access, deadlineMs: DEADLINE_MS, clock, log };
    this.#own = new RedisConnection({ ...common, ...own });
    this.#partner = new RedisConnection({ ...common, ...partner });
  }

  /** Resolves when both are connected or 500 ms later: they go on trying. */
  async open(): Promise<void> {
    await Promise.all([this.#own.open(), this.#partner.open()]);
  }

  close(): void {
    this.#own.close();
    this.#partner.close();
  }

  readOwn(): Promise<ReadonlyMap<string, string>> {
    return readOwnershipFacts(this.#own, this.#key);
  }

  readPartner(): Promise<ReadonlyMap<string, string>> {
    return readOwnershipFacts(this.#partner, this.#key);
  }

  /** @returns homes of the addresses that the partner has taken without this node's knowledge. @throws LIVE_STATE_AWAY */
  async findTaken(): Promise<readonly string[]> {
    const [own, partner] = await Promise.all([this.readOwn(), this.readPartner()]);
    const isTaken = ([home, text]: readonly [string, string]): boolean =>
      hasTaken(parseOwnershipFact(text), parseOwnershipFact(own.get(home)));
    return [...partner].filter(isTaken).map(([home]) => home);
  }

  async publish(texts: ReadonlyMap<string, string>): Promise<void> {
    const fields = Object.fromEntries(texts);
    await this.#own.ask('store the ownership facts', (client) => client.hSet(this.#key, fields));
  }
}
