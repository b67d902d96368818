/**
 * Resets the TCP connections that are stranded when a service address moves. A phone notices that its node is gone only
 * when it sends. Its last request may even have been acknowledged by the kernel of a stalled machine, and the phone
 * then waits until it times out. The node that receives the address therefore probes each old connection, so that the
 * peer reconnects at once and resends its unanswered requests.
 *
 * Invariant: a probe is harmless to a live connection. It is sent from the service address, and the reply goes to the
 * node that holds the address.
 */
import type { Clock } from '../base/clock.js';
import { PersistentErrorLog } from '../base/persistent-error-log.js';
import type { Log } from '../base/log.js';
import {
  findConnectionStamp,
  parseConnections,
  readConnections,
  writeConnections,
  type OpenConnection,
} from './open-connections.js';
import type { OwnershipRecordsPort } from './ownership-records-port.js';

/** A phone that connected within this interval is not yet known to the partner. */
const PUBLISH_INTERVAL_MS = 1000;
/** Bounds the delay for a connection that the kernel's counters have not revealed. */
const LISTED_MS_MAX = 5000;
/**
 * Delays the probes, because each peer then performs a handshake and registers. Connected and waiting callers have
 * priority.
 */
const PROBE_DELAY_MS = 600;
/** Far more than the number of phones in a hospital. */
const PUBLISHED_MAX = 5000;

export interface StrandedConnectionsOptions {
  /** Service addresses of the pair. */
  readonly addresses: readonly string[];
  /**
   * Whether this node owns the address. An address that is only being prepared for a move still has its connections on
   * the partner.
   */
  readonly isHere: (address: string) => boolean;
  /** Connection lists, keyed by service address. */
  readonly records: Pick<OwnershipRecordsPort, 'readPartner' | 'publish'>;
  /** Reads /proc/net/tcp. The kernel walks its whole table for this, which takes milliseconds. */
  readonly list: () => Promise<string>;
  /** Reads /proc/net/snmp, which is cheap. */
  readonly readCounters: () => string;
  readonly probe: (address: string, connections: readonly OpenConnection[]) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

export class StrandedConnections {
  readonly #options: StrandedConnectionsOptions;
  readonly #errorLog: PersistentErrorLog;
  /**
   * Addresses owned by this node, or undefined before the first poll. Those found by the first poll predate this
   * process.
   */
  #here: ReadonlySet<string> | undefined;
  #publishedMs = -Infinity;
  /** The last list, and the state of the counters just before it was read. */
  #listed: { readonly text: string; readonly stamp: string | undefined; readonly atMs: number } | undefined;

  constructor(options: StrandedConnectionsOptions) {
    this.#options = options;
    this.#errorLog = new PersistentErrorLog(options.clock);
  }

  /** Call this several times a second. Never rejects. */
  async poll(): Promise<void> {
    const { addresses, isHere, clock, log } = this.#options;
    const here = new Set(addresses.filter(isHere));
    const came = this.#here === undefined ? [] : [...here].filter((one) => this.#here?.has(one) === false);
    // Publish at once when an address has left, because the partner is about to probe its connections.
    const hasLeft = [...(this.#here ?? [])].some((one) => !here.has(one));
    this.#here = here;
    for (const address of came) void this.#reset(address);
    if (!hasLeft && clock.monotonicMs() - this.#publishedMs < PUBLISH_INTERVAL_MS) return;
    this.#publishedMs = clock.monotonicMs();
    if (hasLeft) this.#listed = undefined;
    try {
      await this.#publish();
      this.#errorLog.end();
    } catch (error) {
      if (this.#errorLog.isDue())
        log.warn({ err: error }, 'cannot publish the list of phone connections to the partner');
    }
  }

  /** Never rejects. */
  async #reset(address: string): Promise<void> {
    const { isHere, probe, clock, log } = this.#options;
    try {
      const known = await this.#readPartner(address);
      await clock.sleep(PROBE_DELAY_MS);
      if (!isHere(address)) return;
      // A live partner has meanwhile published the connections opened in its last second.
      const all = [...known, ...(await this.#readPartner(address).catch(() => []))];
      const connections = [...new Map(all.map((one) => [writeConnections([one]), one])).values()];
      if (connections.length > 0) await probe(address, connections);
      log.info(
        { address, connections: connections.length },
        "probed the peers of the previous owner's TCP connections",
      );
    } catch (error) {
      log.warn(
        { err: error, address },
        'cannot probe TCP phones; they will detect the failover only when they next send',
      );
    }
  }

  async #readPartner(address: string): Promise<readonly OpenConnection[]> {
    return parseConnections((await this.#options.records.readPartner()).get(address));
  }

  /**
   * Publishes the connections of every address, including one that has left: the kernel still lists those that were
   * never closed.
   */
  async #publish(): Promise<void> {
    const { addresses, records } = this.#options;
    const listed = await this.#list();
    const texts = addresses.map((address) => {
      const open = readConnections(listed, address).slice(0, PUBLISHED_MAX);
      return [address, writeConnections(open)] as const;
    });
    // Publish everything every time, because Redis may have lost earlier writes (rule 10).
    await records.publish(new Map(texts));
  }

  async #list(): Promise<string> {
    const { list, readCounters, clock } = this.#options;
    const [stamp, atMs] = [findConnectionStamp(readCounters()), clock.monotonicMs()];
    if (stamp === undefined || this.#listed?.stamp !== stamp || atMs - this.#listed.atMs >= LISTED_MS_MAX)
      this.#listed = { text: await list(), stamp, atMs };
    return this.#listed.text;
  }
}
