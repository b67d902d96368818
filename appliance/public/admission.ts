/** Decides which requests and connections the public listener accepts (docs/administrator/web-chat.md#limits). */
import { isIPv4, isIPv6 } from 'node:net';
import type { Clock } from '#cluster/base/clock.js';
import { RateLimit } from '#cluster/base/rate-limit.js';

const NODE = '';
/** About what a message and the bot's reply occupy in the store, in addition to the text. */
const WRITE_OVERHEAD_BYTES = 1000;
/** Many patients may share one address, such as that of the hospital's Wi-Fi. */
const HELD_PER_ADDRESS_MAX = 200;

/**
 * Returns the key of the rate limits: the IPv4 address, or the /64 network of an IPv6 address. Only the last entry of
 * X-Forwarded-For was written by the proxy; the client can forge the others.
 */
export function clientKeyOf(peer: string, forwardedFor: string, trustedProxies: readonly string[]): string {
  if (!trustedProxies.includes(peer)) return peer;
  const last = (forwardedFor.split(',').at(-1) ?? '').trim().replace(/^::ffff:(?=\d+\.)/i, '');
  if (!isIPv6(last)) return isIPv4(last) ? last : peer;
  const [head = [], tail = []] = last
    .replace(/%.*/, '')
    .split('::')
    .map((part) => part.split(':').filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail];
  return groups
    .slice(0, 4)
    .map((group) => parseInt(group, 16))
    .join(':');
}

/** Counts what is in use at the moment, such as connections. */
class Slots {
  readonly #max: number;
  readonly #used = new Map<string, number>();
  #total = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** @returns The function that frees the slot, or undefined if there is none. */
  take(key: string): (() => void) | undefined {
    const add = (count: number): void => {
      const used = (this.#used.get(key) ?? 0) + count;
      this.#total += count;
      if (used === 0) this.#used.delete(key);
      else this.#used.set(key, used);
    };
    if (this.#total >= this.#max || (this.#used.get(key) ?? 0) >= HELD_PER_ADDRESS_MAX) return undefined;
    add(1);
    return () => {
      add(-1);
    };
  }
}

export class Admission {
  readonly connections = new Slots(3000);
  /** The requests that wait for the business process. */
  readonly pending = new Slots(2500);
  /** New conversations. */
  readonly opens: RateLimit;
  /** The characters of chat responses. A short request can ask for a whole conversation. */
  readonly responses: RateLimit;
  readonly #requests: RateLimit;
  readonly #reads: RateLimit;
  readonly #writes: RateLimit;
  readonly #bytes: RateLimit;
  readonly #nodeWrites: RateLimit;
  readonly #nodeBytes: RateLimit;

  constructor(clock: Clock) {
    this.opens = new RateLimit(clock, 1 / 30, 20);
    this.responses = new RateLimit(clock, 50_000, 2_000_000);
    this.#requests = new RateLimit(clock, 30, 120);
    this.#reads = new RateLimit(clock, 300, 600);
    this.#writes = new RateLimit(clock, 1, 40);
    this.#bytes = new RateLimit(clock, 1000, 5_000_000);
    this.#nodeWrites = new RateLimit(clock, 20, 200);
    // About 170 MB a day, so that a lasting flood cannot fill the disk quickly.
    this.#nodeBytes = new RateLimit(clock, 2000, 20_000_000);
  }

  admitRequest(client: string): boolean {
    return this.#requests.take(client);
  }

  admitRead(client: string): boolean {
    return this.responses.left(client) > 0 && this.#reads.take(NODE);
  }

  /** The client's own limits come first, so that one address cannot use up the node's. */
  admitWrite(client: string, bytes: number): boolean {
    const cost = bytes + WRITE_OVERHEAD_BYTES;
    return (
      this.#writes.take(client) &&
      this.#bytes.take(client, cost) &&
      this.#nodeWrites.take(NODE) &&
      this.#nodeBytes.take(NODE, cost)
    );
  }
}
