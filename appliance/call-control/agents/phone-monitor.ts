/**
 * Finds registered phones whose TCP or TLS connection is gone, for example after a takeover or a restart of the SIP
 * engine. Such a phone is sent an OPTIONS request over a new connection. If that fails, its seat is unreachable and gets
 * no calls until the phone registers again or accepts a connection.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { Binding } from './model/bindings.js';
import type { ConnectedPhone } from './seat-registrar.js';
import type { SeatRegistry } from './seat-registry.js';

export interface PhoneMonitorOptions {
  readonly seats: Pick<SeatRegistry, 'areAllOurs' | 'isHolder' | 'nodes' | 'registrar'>;
  /**
   * Asks the SIP engine for the Contact URIs that have an open connection.
   * @throws If the engine is unavailable.
   */
  readonly connectedContacts: () => Promise<readonly string[]>;
  readonly signalling: Pick<SignallingPort, 'probe'>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 500;
const PROBE_INTERVAL_MS = 10_000;
/** Limits the handshakes after a takeover, when the calls need the CPU. */
const PROBES_PER_POLL_MAX = 25;
/** The statuses with which the engine reports that it could not deliver a request. */
const UNDELIVERED = [408, 503];

export class PhoneMonitor {
  readonly #options: PhoneMonitorOptions;
  readonly #stopping = new AbortController();
  /** When each binding may be probed again. A new registration is a new binding. */
  readonly #dueMs = new WeakMap<Binding, number>();

  constructor(options: PhoneMonitorOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  async start(): Promise<void> {
    const { clock, log } = this.#options;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        await clock.sleep(POLL_INTERVAL_MS, signal);
        await this.#poll();
      } catch (error) {
        log.debug({ err: error }, 'failed to check the connections of the phones');
      }
    }
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #poll(): Promise<void> {
    const { seats, connectedContacts, clock } = this.#options;
    // The holder of both addresses checks all phones, and a node without an address cannot reach any.
    const hasAddress = seats.nodes.some((id) => seats.isHolder(id));
    const phones = hasAddress ? seats.registrar.listConnected(seats.areAllOurs) : [];
    const open = new Set(phones.length === 0 ? [] : await connectedContacts());
    const closed = phones.filter(({ binding }) => !open.has(binding.uri));
    for (const phone of phones)
      if (open.has(phone.binding.uri)) seats.registrar.setDisconnected(phone, false);
    const dueMsOf = ({ binding }: ConnectedPhone): number => this.#dueMs.get(binding) ?? 0;
    const due = closed.filter((phone) => dueMsOf(phone) <= clock.monotonicMs());
    const isLoggedOut = ({ entry }: ConnectedPhone): number => Number(entry.state.name === 'loggedOut');
    due.sort((a, b) => dueMsOf(a) - dueMsOf(b) || isLoggedOut(a) - isLoggedOut(b));
    for (const phone of due.slice(0, PROBES_PER_POLL_MAX)) void this.#probe(phone);
  }

  async #probe(phone: ConnectedPhone): Promise<void> {
    const { seats, signalling, clock } = this.#options;
    this.#dueMs.set(phone.binding, clock.monotonicMs() + PROBE_INTERVAL_MS);
    const { status } = await signalling.probe(phone.binding.uri);
    seats.registrar.setDisconnected(phone, UNDELIVERED.includes(status));
  }
}
