/**
 * Finds registered phones that cannot be reached. Their seats get no calls until they register or respond again.
 *
 * - A TCP or TLS phone whose connection is gone, for example after a takeover, is sent an OPTIONS request over a new
 *   connection. TCP keep-alives close the connection of a phone that has been unplugged.
 * - A UDP phone is sent OPTIONS regularly. Its silence counts only if it has responded before, because a phone that
 *   ignores OPTIONS may still ring.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { Binding } from './model/bindings.js';
import type { RegisteredPhone } from './seat-registrar.js';
import type { SeatRegistry } from './seat-registry.js';

export interface PhoneMonitorOptions {
  readonly seats: Pick<SeatRegistry, 'areAllOurs' | 'isHolder' | 'nodes' | 'registrar'>;
  readonly partner: { readonly isUp: boolean };
  /**
   * Asks the SIP engine for the Contact URIs that have an open connection, to this node or through the partner.
   * @throws If the engine is unavailable.
   */
  readonly connectedContacts: () => Promise<readonly string[]>;
  readonly signalling: Pick<SignallingPort, 'probe'>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 500;
/** For a phone that is known or suspected to be unreachable. */
const PROBE_INTERVAL_MS = 10_000;
const UDP_PROBE_INTERVAL_MS = 30_000;
/** Limits the handshakes after a takeover, when the calls need the CPU. */
const PROBES_PER_POLL_MAX = 25;
/** The statuses with which the engine reports that it could not deliver a request. */
const UNDELIVERED = [408, 503];
/** By this time a TLS phone has reconnected, or the partner has reported that it has not. */
const CUT_OFF_AFTER_MS = 15_000;

function intervalOf({ connection, isDisconnected }: Binding): number {
  return connection === undefined && isDisconnected !== true ? UDP_PROBE_INTERVAL_MS : PROBE_INTERVAL_MS;
}

export class PhoneMonitor {
  readonly #options: PhoneMonitorOptions;
  readonly #stopping = new AbortController();
  /** When each binding may be probed again. A new registration is a new binding. */
  readonly #dueMs = new WeakMap<Binding, number>();
  /** The UDP bindings whose last probe got no response. */
  readonly #missed = new WeakSet<Binding>();
  /** Since when each seat has been reachable only over connections of the partner that this node cannot use. */
  #cutOffSinceMs: ReadonlyMap<string, number> = new Map();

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

  /**
   * The IDs of the seats that ring for the partner's calls but not for this node's, because the SIP engines are not linked
   * (ADR 180).
   */
  get cutOffSeatIds(): readonly string[] {
    const nowMs = this.#options.clock.monotonicMs();
    return [...this.#cutOffSinceMs].flatMap(([seatId, sinceMs]) =>
      nowMs - sinceMs >= CUT_OFF_AFTER_MS ? seatId : [],
    );
  }

  /** A node without a service address cannot reach any phone. */
  get hasAddress(): boolean {
    const { seats } = this.#options;
    return seats.nodes.some((id) => seats.isHolder(id));
  }

  async #poll(): Promise<void> {
    const { seats, partner, connectedContacts, clock } = this.#options;
    // The partner checks its own phones, unless it has lost its address or cannot report.
    const includesPartner = seats.areAllOurs || !partner.isUp;
    const phones = this.hasAddress ? seats.registrar.list(includesPartner) : [];
    const atPartner = this.hasAddress && !includesPartner ? seats.registrar.listOnlyAtPartner() : [];
    // No phone is probed, and so none is blamed, while the engine itself does not respond.
    const open = new Set(phones.length + atPartner.length === 0 ? [] : await connectedContacts());
    const nowMs = clock.monotonicMs();
    this.#cutOffSinceMs = new Map(
      atPartner
        .filter(({ bindings }) =>
          bindings.every(({ connection, uri }) => connection === 'tls' && !open.has(uri)),
        )
        .map(({ seatId }) => [seatId, this.#cutOffSinceMs.get(seatId) ?? nowMs]),
    );
    const isOpen = ({ binding }: RegisteredPhone): boolean =>
      binding.connection !== undefined && open.has(binding.uri);
    for (const phone of phones.filter(isOpen)) seats.registrar.setHealth(phone, { isDisconnected: false });
    // A UDP phone has just shown by its REGISTER that it is there.
    for (const { binding } of phones)
      if (binding.connection === undefined && !this.#dueMs.has(binding))
        this.#dueMs.set(binding, nowMs + intervalOf(binding));
    const dueMsOf = ({ binding }: RegisteredPhone): number => this.#dueMs.get(binding) ?? 0;
    const due = phones.filter((phone) => !isOpen(phone) && dueMsOf(phone) <= nowMs);
    const isLoggedOut = ({ entry }: RegisteredPhone): number => Number(entry.state.name === 'loggedOut');
    due.sort((a, b) => dueMsOf(a) - dueMsOf(b) || isLoggedOut(a) - isLoggedOut(b));
    for (const phone of due.slice(0, PROBES_PER_POLL_MAX)) void this.#probe(phone);
  }

  async #probe(phone: RegisteredPhone): Promise<void> {
    const { seats, signalling, clock } = this.#options;
    const { binding } = phone;
    this.#dueMs.set(binding, clock.monotonicMs() + intervalOf(binding));
    const isSilent = UNDELIVERED.includes((await signalling.probe(binding.uri)).status);
    if (binding.connection !== undefined) seats.registrar.setHealth(phone, { isDisconnected: isSilent });
    else if (!isSilent) {
      this.#missed.delete(binding);
      seats.registrar.setHealth(phone, { isDisconnected: false, answersOptions: true });
    } else if (this.#missed.has(binding)) {
      const health = binding.answersOptions === true ? { isDisconnected: true } : { answersOptions: false };
      seats.registrar.setHealth(phone, health);
    } else {
      // One miss may be a short outage of the network or a stall of this node, so the phone is asked again at once.
      this.#missed.add(binding);
      this.#dueMs.set(binding, clock.monotonicMs());
    }
  }
}
