/**
 * Finds registered phones that cannot be reached. Their seats get no calls until they register or respond again.
 *
 * - A TCP or TLS phone whose connection is gone, for example after a takeover, is sent an OPTIONS request over a new
 *   connection.
 * - Any other phone is sent OPTIONS when it has been quiet for a while, and at once when an INVITE has had no response.
 *   The connection of an unplugged phone stays open, so it is no sign of life.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { Binding, Health } from './model/bindings.js';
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
const RECONNECT_INTERVAL_MS = 10_000;
/** A probe lasts 4 s, so a phone that is plugged in again is noticed almost at once. */
const SILENT_INTERVAL_MS = 5000;
/** Longer than the refresh interval of a TLS phone (`withEarlyRefresh`), which is therefore not probed while it is well. */
const QUIET_MS_MIN = 15_000;
/** Above 200 registrations, the quiet time grows with their number, as that refresh interval does. */
const QUIET_MS_PER_PHONE = 75;
/** Limits the handshakes after a takeover, when the calls need the CPU. */
const PROBES_PER_POLL_MAX = 25;
/** The statuses with which the engine reports that it could not deliver a request. */
const UNDELIVERED = [408, 503];
/** By this time a TLS phone has reconnected, or the partner has reported that it has not. */
const CUT_OFF_AFTER_MS = 15_000;

/** What the monitor knows about one binding. The times are monotonic, except where the name says otherwise. */
interface Watch {
  /** The last response, or else the time at which the monitor first saw the REGISTER. */
  heardMs: number;
  respondedWallMs?: number;
  probedMs: number;
  /** When a lost connection may be tried again. */
  reconnectMs: number;
  isProbing: boolean;
  /** The last probe was the first without a response. */
  hasMissed: boolean;
}

export class PhoneMonitor {
  readonly #options: PhoneMonitorOptions;
  readonly #stopping = new AbortController();
  /** A new registration is a new binding. */
  readonly #watches = new WeakMap<Binding, Watch>();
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

  /** Returns when the phone last responded to OPTIONS, if it has since its last REGISTER. */
  findRespondedWallMs(binding: Binding): number | undefined {
    return this.#watches.get(binding)?.respondedWallMs;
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
    const isLost = ({ binding }: RegisteredPhone): boolean =>
      binding.connection !== undefined && !open.has(binding.uri);
    const quietMs = Math.max(QUIET_MS_MIN, phones.length * QUIET_MS_PER_PHONE);
    const due = phones.flatMap((phone) => {
      const { connection, isDisconnected, isSilent } = phone.binding;
      if (connection !== undefined && !isLost(phone) && isDisconnected === true && isSilent !== true) {
        this.#setHealth(phone, { isDisconnected: false });
        return [];
      }
      const dueMs = this.#dueMsOf(phone, isLost(phone), quietMs);
      return dueMs <= nowMs ? { phone, dueMs, isLoggedOut: phone.entry.state.name === 'loggedOut' } : [];
    });
    due.sort((a, b) => a.dueMs - b.dueMs || Number(a.isLoggedOut) - Number(b.isLoggedOut));
    for (const { phone } of due.slice(0, PROBES_PER_POLL_MAX)) void this.#probe(phone, isLost(phone));
  }

  #watchOf(binding: Binding): Watch {
    const watch = this.#watches.get(binding) ?? {
      heardMs: this.#options.clock.monotonicMs(),
      probedMs: 0,
      reconnectMs: 0,
      isProbing: false,
      hasMissed: false,
    };
    this.#watches.set(binding, watch);
    return watch;
  }

  #dueMsOf({ entry, binding }: RegisteredPhone, isLost: boolean, quietMs: number): number {
    const { heardMs, probedMs, reconnectMs, isProbing, hasMissed } = this.#watchOf(binding);
    if (isProbing) return Infinity;
    if (isLost) return reconnectMs;
    // One miss may be a short outage of the network or a stall of this node, so the phone is asked again at once.
    if (hasMissed) return probedMs;
    if (binding.isDisconnected === true) return probedMs + SILENT_INTERVAL_MS;
    const quietSinceMs = Math.max(heardMs, probedMs);
    const unreachedMs = this.#options.seats.registrar.findUnreachedMs(entry.seat.id) ?? 0;
    return unreachedMs > quietSinceMs ? unreachedMs : quietSinceMs + quietMs;
  }

  async #probe(phone: RegisteredPhone, isLost: boolean): Promise<void> {
    const { signalling, clock } = this.#options;
    const watch = this.#watchOf(phone.binding);
    watch.isProbing = true;
    watch.probedMs = clock.monotonicMs();
    if (isLost) watch.reconnectMs = watch.probedMs + RECONNECT_INTERVAL_MS;
    const { status } = await signalling.probe(phone.binding.uri);
    watch.isProbing = false;
    if (!UNDELIVERED.includes(status)) {
      watch.heardMs = clock.monotonicMs();
      watch.respondedWallMs = clock.wallMs();
      watch.hasMissed = false;
      this.#setHealth(phone, { isDisconnected: false, isSilent: false, answersOptions: true });
    } else if (isLost) this.#setHealth(phone, { isDisconnected: true });
    else this.#onSilence(phone, watch);
  }

  /**
   * A phone that ignores OPTIONS may still ring. Its silence therefore counts only with further evidence: it has responded
   * before, an INVITE has had no response either, or it uses TLS, so that its REGISTER is overdue as well.
   */
  #onSilence(phone: RegisteredPhone, watch: Watch): void {
    const { entry, binding } = phone;
    const hasMissedCall = (this.#options.seats.registrar.findUnreachedMs(entry.seat.id) ?? 0) > watch.heardMs;
    watch.hasMissed = !watch.hasMissed && !hasMissedCall && binding.isDisconnected !== true;
    if (watch.hasMissed) return;
    const isGone = hasMissedCall || binding.answersOptions === true || binding.connection === 'tls';
    this.#setHealth(phone, isGone ? { isDisconnected: true, isSilent: true } : { answersOptions: false });
  }

  #setHealth(phone: RegisteredPhone, health: Health): void {
    const watch = this.#watchOf(phone.binding);
    this.#watches.set(this.#options.seats.registrar.setHealth(phone, health), watch);
  }
}
