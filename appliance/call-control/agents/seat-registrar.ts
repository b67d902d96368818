/** Maintains the SIP registrations of the seats' phones, both on this node and on the partner. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { RegisterAnswer, RegisterRequest } from '../ports/signalling-port.js';
import {
  applyRegister,
  DEFAULT_REGISTRAR_RULES,
  liveBindings,
  planDevices,
  usableBindings,
  withEarlyRefresh,
  type Binding,
  type Health,
} from './model/bindings.js';
import type { SeatEntry } from './seat-entry.js';
import type { SeatListener } from './seat-listener.js';

export interface SeatRegistrarOptions {
  readonly entries: () => Iterable<SeatEntry>;
  readonly findEntry: (seatId: string) => SeatEntry | undefined;
  readonly persist: (entry: SeatEntry) => void;
  readonly notifyAcd: (entry: SeatEntry) => void;
  readonly listener: Pick<SeatListener, 'onPublish' | 'onPhoneStateUncertain'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** Whether the seat has a usable registration on either node. */
export function isReachable({ bindings, partnerBindings }: SeatEntry, nowWallMs: number): boolean {
  return [bindings, partnerBindings].some((some) => usableBindings(some, nowWallMs).length > 0);
}

/** One registration of a seat. */
export interface RegisteredPhone {
  readonly entry: SeatEntry;
  readonly binding: Binding;
}

export class SeatRegistrar {
  readonly #options: SeatRegistrarOptions;
  /** The last registration on this node of each seat that has lost one, keyed by seat ID. */
  readonly #ended = new Map<string, Binding>();
  /** When an INVITE last had no response, for the seats that have not rung since. Monotonic, keyed by seat ID. */
  readonly #unreachedMs = new Map<string, number>();

  constructor(options: SeatRegistrarOptions) {
    this.#options = options;
  }

  /** Returns the seat's SIP URIs, grouped by device. */
  devicesOf(entry: SeatEntry): readonly (readonly string[])[] {
    // Flows to this node are tried before flows to the partner.
    return planDevices([entry.bindings, entry.partnerBindings], this.#options.clock.wallMs());
  }

  /** Applies a REGISTER that this node has received. */
  register(entry: SeatEntry, request: RegisterRequest): RegisterAnswer {
    const { seat } = entry;
    const { clock, log } = this.#options;
    const wasReachable = isReachable(entry, clock.wallMs());
    const before = entry.bindings;
    const { bindings, answer } = applyRegister(before, request, clock.wallMs(), DEFAULT_REGISTRAR_RULES);
    this.#setBindings(entry, bindings);
    // Log the source address; it is the only trace of where a stolen password is used from.
    for (const { uri } of bindings)
      if (!before.some((one) => one.uri === uri))
        log.info({ seat: seat.id, contact: uri, address: request.source.address }, 'phone registered');
    if (wasReachable !== isReachable(entry, clock.wallMs())) this.#options.notifyAcd(entry);
    this.#options.persist(entry);
    this.#options.listener.onPublish({ kind: 'bindings', seatId: seat.id, bindings });
    this.#detectPhoneRestart(entry, before, bindings);
    const countTls = (): number =>
      this.listConnected(false).filter(({ binding }) => binding.connection === 'tls').length;
    return withEarlyRefresh(answer, request, countTls);
  }

  /** Lists the registrations on this node, and optionally those made on the partner. */
  list(includesPartner: boolean): readonly RegisteredPhone[] {
    return [...this.#options.entries()].flatMap((entry) =>
      [...entry.bindings, ...(includesPartner ? entry.partnerBindings : [])].map((binding) => ({
        entry,
        binding,
      })),
    );
  }

  /** Like `list`, but only those over TCP or TLS. */
  listConnected(includesPartner: boolean): readonly RegisteredPhone[] {
    return this.list(includesPartner).filter(({ binding }) => binding.connection !== undefined);
  }

  /** Lists the seats whose usable registrations are all on the partner. */
  listOnlyAtPartner(): readonly { readonly seatId: string; readonly bindings: readonly Binding[] }[] {
    const nowWallMs = this.#options.clock.wallMs();
    return [...this.#options.entries()].flatMap(({ seat, bindings: own, partnerBindings }) => {
      const bindings =
        usableBindings(own, nowWallMs).length === 0 ? usableBindings(partnerBindings, nowWallMs) : [];
      return bindings.length === 0 ? [] : [{ seatId: seat.id, bindings }];
    });
  }

  /** Returns the registration with whose end the seat last lost its phone on this node. */
  findLastBinding(seatId: string): Binding | undefined {
    return this.#ended.get(seatId);
  }

  /** Records whether a call of this node has reached the seat's phone, and tells the partner, which checks its own flows. */
  reportCall(seatId: string, isUnreached: boolean): void {
    const { findEntry, listener } = this.#options;
    const entry = findEntry(seatId);
    if (entry === undefined || (!isUnreached && !this.#unreachedMs.has(seatId))) return;
    this.setUnreached(seatId, isUnreached);
    listener.onPublish({ kind: 'bindings', seatId, bindings: entry.bindings, isUnreached });
  }

  setUnreached(seatId: string, isUnreached: boolean): void {
    if (isUnreached) this.#unreachedMs.set(seatId, this.#options.clock.monotonicMs());
    else this.#unreachedMs.delete(seatId);
  }

  /** Returns the monotonic time at which an INVITE of either node last had no response, unless the phone has rung since. */
  findUnreachedMs(seatId: string): number | undefined {
    return this.#unreachedMs.get(seatId);
  }

  /**
   * Records the result of a check. Does nothing if the phone has registered again in the meantime.
   * @returns The binding that takes the place of the given one.
   */
  setHealth({ entry, binding }: RegisteredPhone, health: Health): Binding {
    const { persist, notifyAcd, listener, log } = this.#options;
    const side = entry.bindings.includes(binding) ? 'bindings' : 'partnerBindings';
    const wasDisconnected = binding.isDisconnected ?? false;
    const changed = { ...binding, ...health };
    const { isDisconnected = false, isSilent = false, answersOptions } = changed;
    const isSame =
      isDisconnected === wasDisconnected &&
      isSilent === (binding.isSilent ?? false) &&
      answersOptions === binding.answersOptions;
    if (isSame || !entry[side].includes(binding)) return binding;
    entry[side] = entry[side].map((one) => (one === binding ? changed : one));
    const seatId = entry.seat.id;
    if (isDisconnected !== wasDisconnected)
      log.info(
        { seat: seatId, contact: binding.uri },
        isDisconnected ? 'phone connection lost' : 'phone connection restored',
      );
    notifyAcd(entry);
    persist(entry);
    if (side === 'bindings') listener.onPublish({ kind: 'bindings', seatId, bindings: entry.bindings });
    return changed;
  }

  /** Replaces the seat's registrations on the partner. */
  setPartnerBindings(entry: SeatEntry, bindings: readonly Binding[]): void {
    const before = entry.partnerBindings;
    entry.partnerBindings = bindings;
    this.#options.notifyAcd(entry);
    this.#detectPhoneRestart(entry, before, bindings);
  }

  /** Restores this node's registrations from the partner's replica, unless the seat already has one here. */
  restoreFromPartner(entry: SeatEntry, bindings: readonly Binding[]): void {
    if (entry.bindings.length > 0) return;
    entry.bindings = bindings;
    this.#options.persist(entry);
    this.#options.notifyAcd(entry);
  }

  removeExpired(entry: SeatEntry, nowWallMs: number): void {
    const { bindings, partnerBindings } = entry;
    this.#setBindings(entry, liveBindings(bindings, nowWallMs));
    entry.partnerBindings = liveBindings(partnerBindings, nowWallMs);
    const left = entry.bindings.length + entry.partnerBindings.length;
    if (left === bindings.length + partnerBindings.length) return;
    this.#options.log.info({ seat: entry.seat.id, left }, 'phone registration expired');
    this.#options.notifyAcd(entry);
    this.#options.listener.onPhoneStateUncertain(entry.seat.id);
  }

  #setBindings(entry: SeatEntry, bindings: readonly Binding[]): void {
    const last = entry.bindings.at(-1);
    if (bindings.length === 0 && last !== undefined) this.#ended.set(entry.seat.id, last);
    entry.bindings = bindings;
  }

  /** Detects a phone restart: a phone keeps the same REGISTER Call-ID until it restarts (RFC 3261 10.2). */
  #detectPhoneRestart({ seat }: SeatEntry, before: readonly Binding[], now: readonly Binding[]): void {
    const known = new Set(before.map(({ sipCallId }) => sipCallId));
    if (now.some(({ sipCallId }) => !known.has(sipCallId)))
      this.#options.listener.onPhoneStateUncertain(seat.id);
  }
}
