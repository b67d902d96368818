/**
 * A phone hears over TCP that its node is gone only when it speaks. What it said in the last moment may even have been
 * acknowledged, by the kernel of a machine whose programs stand still, and it waits for an answer for as long as it is
 * patient. The node that gets a service address therefore shows each peer that its old connection has nobody any more: it
 * makes a new one at once, and says again what had no answer.
 *
 * Invariant: harmless to a connection that lives. The question goes out from the address, and the answer goes to whoever
 * has the address.
 */
import type { Clock } from '../base/clock.js';
import { LastingTrouble } from '../base/persistent-error-log.js';
import type { Log } from '../base/log.js';
import {
  parseConnections,
  readConnections,
  writeConnections,
  type OpenConnection,
} from './open-connections.js';
import type { OwnershipFactsPort } from './ownership-records-port.js';

/** A phone that has connected since is not known to the partner yet. */
const TELL_INTERVAL_MS = 1000;
/** Each makes a handshake and registers: talking and waiting callers come first. */
const ASK_AFTER_MS = 600;
/** Far above the phones of a hospital. */
const TOLD_MAX = 5000;

export interface StrandedConnectionsOptions {
  /** Service addresses of the pair. */
  readonly addresses: readonly string[];
  /** This node owns it: one that is only being prepared for a move still has its phones. */
  readonly isHere: (address: string) => boolean;
  /** By service address. */
  readonly facts: Pick<OwnershipFactsPort, 'readPartner' | 'publish'>;
  /** What the kernel lists: /proc/net/tcp. It walks through its whole table for that, which takes milliseconds. */
  readonly list: () => Promise<string>;
  readonly probe: (address: string, connections: readonly OpenConnection[]) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

export class StrandedConnections {
  readonly #options: StrandedConnectionsOptions;
  readonly #trouble: LastingTrouble;
  /** Undefined: not looked yet. What is here then has been here before this process. */
  #here: ReadonlySet<string> | undefined;
  #toldMs = -Infinity;

  constructor(options: StrandedConnectionsOptions) {
    this.#options = options;
    this.#trouble = new LastingTrouble(options.clock);
  }

  /** Several times a second. Never rejects. */
  async look(): Promise<void> {
    const { addresses, isHere, clock, log } = this.#options;
    const here = new Set(addresses.filter(isHere));
    const came = this.#here === undefined ? [] : [...here].filter((one) => this.#here?.has(one) === false);
    // Who had connected last is asked for soon.
    const hasLeft = [...(this.#here ?? [])].some((one) => !here.has(one));
    this.#here = here;
    for (const address of came) void this.#reset(address);
    if (!hasLeft && clock.monotonicMs() - this.#toldMs < TELL_INTERVAL_MS) return;
    this.#toldMs = clock.monotonicMs();
    try {
      await this.#tell();
      this.#trouble.end();
    } catch (error) {
      if (this.#trouble.isDue())
        log.warn({ err: error }, 'the partner does not hear which phones are connected');
    }
  }

  /** Never rejects. */
  async #reset(address: string): Promise<void> {
    const { isHere, probe, clock, log } = this.#options;
    try {
      const known = await this.#readPartner(address);
      await clock.sleep(ASK_AFTER_MS);
      if (!isHere(address)) return;
      // One that lives has told meanwhile of those that had connected in its last second.
      const all = [...known, ...(await this.#readPartner(address).catch(() => []))];
      const connections = [...new Map(all.map((one) => [writeConnections([one]), one])).values()];
      if (connections.length > 0) await probe(address, connections);
      log.info({ address, connections: connections.length }, 'peers of its connections were asked');
    } catch (error) {
      log.warn(
        { err: error, address },
        'phones over TCP notice only when they speak that their node is gone',
      );
    }
  }

  async #readPartner(address: string): Promise<readonly OpenConnection[]> {
    return parseConnections((await this.#options.facts.readPartner()).get(address));
  }

  /** Also of an address that has left: the kernel still has what nobody has ended. */
  async #tell(): Promise<void> {
    const { addresses, list, facts } = this.#options;
    const listed = await list();
    const texts = addresses.map((address) => {
      const open = readConnections(listed, address).slice(0, TOLD_MAX);
      return [address, writeConnections(open)] as const;
    });
    // Everything, every time: the live state may have lost what it was told (rule 10).
    await facts.publish(new Map(texts));
  }
}
