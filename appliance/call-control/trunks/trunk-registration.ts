/**
 * Registers each locally held service address with each trunk that requires it (RFC 3261 10.2). A registration survives
 * a takeover because its Contact is the service address; the current holder refreshes it. A dedicated line has one
 * address, which the holder of the first service address registers.
 *
 * The nodes tell each other the Service-Route of each registration (RFC 3608). The partner needs it for its own calls on a
 * dedicated line, and between a takeover and the response to its first REGISTER.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { TelephonyTrunk } from '#cluster/schema/telephony.js';
import { findLine, LINE_SETUP_MS, publicAddressOf } from '#firmware-config/derive/carrier-lines.js';
import { planRegister } from '#firmware-config/derive/trunk-requests.js';
import type { Credentials, RegistrationAnswer, SignallingPort } from '../ports/signalling-port.js';
import type { ServiceAddresses } from '../routing/destination-resolver.js';
import { isAlive } from './trunk-monitor.js';

export interface TrunkRegistration {
  readonly trunkId: string;
  /** Home node ID of the registered service address. */
  readonly homeNodeId: string;
  readonly isRegistered: boolean;
  /** Status of the last response; 408 if there was none, 0 if not tried yet. */
  readonly lastStatus: number;
  readonly sinceWallMs: number;
  /** Whether the carrier's last 200 has listed more than one binding of the account. */
  readonly listsOthers?: boolean;
}

export interface ServiceRoute {
  /** Names the trunk, its server and the Contact, so that a route never applies to other settings. */
  readonly key: string;
  /** The value of a Route header; empty if the carrier wants none. */
  readonly route: string;
}

export interface TrunkRegistrarOptions {
  readonly trunks: readonly TelephonyTrunk[];
  readonly addresses: ServiceAddresses;
  readonly isDrSite?: boolean;
  /** The ports on which the service addresses listen. */
  readonly ports: { readonly sip: number; readonly sipTls: number };
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  readonly signalling: Pick<SignallingPort, 'register'>;
  /**
   * Whether this node is isolated. It must then not take a registration from the node that has it (cluster/site-role).
   * Never rejects.
   */
  readonly isIsolated: () => Promise<boolean>;
  /** Whether this is a DR site on standby, which must not be registered (continuity rule 19e). */
  readonly isStandby: () => boolean;
  readonly newCallId: () => string;
  readonly onServiceRoute: (route: ServiceRoute) => void;
  /** Called when a route has changed, whichever node has registered. */
  readonly onRouteChanged?: (() => void) | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

interface RegistrationState {
  readonly key: string;
  trunk: TelephonyTrunk;
  /** The trunk has been deleted or has moved to another server or user. */
  isRemoved: boolean;
  /** Those last used, with which a removed trunk unregisters. */
  credentials: Credentials | undefined;
  registration: TrunkRegistration;
  readonly sipCallId: string;
  cseq: number;
  failures: number;
  timer: Timer | undefined;
  isHeld: boolean;
  isAsking: boolean;
  /** The response to the last REGISTER. */
  answer?: RegistrationAnswer | undefined;
  /** The requested expiry, which a carrier may require to be longer (RFC 3261 10.2.8). */
  expiresSeconds: number;
}

const EXPIRES_SECONDS = 600;
const EXPIRES_SECONDS_MAX = 86_400;
const RETRY_MS = 2000;
const RENEW_POLL_MS = 50;
const RETRY_MS_MAX = 120_000;
/** After this many failures a registration is left to expire. */
const UNREGISTER_ATTEMPTS_MAX = 3;
/** The retry that answers a challenge uses the next CSeq. */
const CSEQ_STEP = 2;

export function isGranted({ status, expiresSeconds }: RegistrationAnswer): boolean {
  return status === 200 && expiresSeconds > 0;
}

function hasSameLogin(one: TelephonyTrunk, other: TelephonyTrunk): boolean {
  return one.login === other.login && one.password === other.password;
}

export class TrunkRegistrar {
  readonly #options: TrunkRegistrarOptions;
  #registrations = new Map<string, RegistrationState>();
  /** Home node IDs of the addresses that this node holds. */
  readonly #held = new Set<string>();
  /** By registration key. The partner's may arrive before this node has the trunk. */
  readonly #routes = new Map<string, string>();

  constructor(options: TrunkRegistrarOptions) {
    this.#options = options;
    this.setTrunks(options.trunks);
  }

  /**
   * Replaces the trunks. A registration continues if its server and identity are unchanged, and is renewed at once if the
   * login name or password has changed. Any other is removed at the carrier.
   */
  setTrunks(trunks: readonly TelephonyTrunk[]): void {
    const before = this.#registrations;
    const lines = new Map([...before.values()].map(({ trunk }) => [trunk.id, trunk.line]));
    const registering = trunks.filter(({ kind }) => kind === 'registering');
    this.#registrations = new Map();
    for (const trunk of registering)
      for (const [homeNodeId, host] of this.#contactHostsOf(trunk)) {
        const key = `${trunk.id} ${homeNodeId} ${JSON.stringify(planRegister(trunk, host))}`;
        const known = before.get(key);
        const entry = known ?? this.#open(key, trunk, homeNodeId);
        const isDue = known === undefined || !hasSameLogin(known.trunk, trunk);
        const isLineNew = !isDeepStrictEqual(lines.get(trunk.id), trunk.line);
        entry.trunk = trunk;
        this.#registrations.set(key, entry);
        if (isLineNew && entry.isHeld) this.#registerOnNewLine(entry);
        else if (isDue && entry.isHeld) this.#registerNow(entry);
      }
    for (const [key, entry] of before) {
      if (this.#registrations.has(key)) continue;
      entry.isRemoved = true;
      this.#routes.delete(key);
      if (entry.isHeld) this.#registerNow(entry);
    }
  }

  /** Returns the addresses at which the carrier is to call, keyed by the home node that registers each. */
  #contactHostsOf(trunk: TelephonyTrunk): ServiceAddresses {
    const { addresses, isDrSite = false } = this.#options;
    const line = findLine(trunk, isDrSite);
    if (line === undefined) return addresses;
    const [first = ''] = [...addresses.keys()].toSorted();
    return new Map([[first, publicAddressOf(line)]]);
  }

  #registerOnNewLine(entry: RegistrationState): void {
    entry.registration = { ...entry.registration, isRegistered: false, lastStatus: 0 };
    entry.timer?.cancel();
    entry.timer = this.#options.clock.schedule(LINE_SETUP_MS, () => {
      this.#registerNow(entry);
    });
  }

  #open(key: string, trunk: TelephonyTrunk, homeNodeId: string): RegistrationState {
    const { clock, newCallId } = this.#options;
    return {
      key,
      trunk,
      registration: {
        trunkId: trunk.id,
        homeNodeId,
        isRegistered: false,
        lastStatus: 0,
        sinceWallMs: clock.wallMs(),
      },
      sipCallId: newCallId(),
      cseq: 0,
      failures: 0,
      timer: undefined,
      isHeld: this.#held.has(homeNodeId),
      isAsking: false,
      isRemoved: false,
      credentials: undefined,
      expiresSeconds: EXPIRES_SECONDS,
    };
  }

  #registerNow(entry: RegistrationState): void {
    entry.timer?.cancel();
    entry.failures = 0;
    void this.#register(entry);
  }

  /** Lists the registrations of the addresses that this node holds; on standby, only those not yet removed. */
  list(): readonly TrunkRegistration[] {
    const isStandby = this.#options.isStandby();
    const held = [...this.#registrations.values()].flatMap(({ registration, isHeld }) =>
      isHeld && (!isStandby || registration.isRegistered) ? [registration] : [],
    );
    return held.sort((one, other) => (one.homeNodeId < other.homeNodeId ? -1 : 1));
  }

  /**
   * Returns the Route header for a request from a service address. One without a registration uses that of the other.
   * @param homeNodeId Default: the first address that this node holds, from which the SIP engine sends unless told otherwise.
   */
  findServiceRoute(
    trunkId: string,
    homeNodeId = [...this.#options.addresses.keys()].find((id) => this.#held.has(id)),
  ): string | undefined {
    const known = [...this.#registrations.values()].filter(
      ({ key, trunk }) => trunk.id === trunkId && this.#routes.has(key),
    );
    const entry = known.find(({ registration }) => registration.homeNodeId === homeNodeId) ?? known[0];
    return entry && this.#routes.get(entry.key);
  }

  get serviceRoutes(): readonly ServiceRoute[] {
    return [...this.#routes].map(([key, route]) => ({ key, route }));
  }

  /** The holder of an address has the latest route, unless it has just started. */
  onPartnerRoute({ key, route }: ServiceRoute): void {
    if (this.#registrations.get(key)?.isHeld !== true || !this.#routes.has(key)) this.#setRoute(key, route);
  }

  #setRoute(key: string, route: string): void {
    const before = this.#routes.get(key) ?? '';
    this.#routes.set(key, route);
    if (route !== before) this.#options.onRouteChanged?.();
  }

  /** Sets whether this node holds an address. Called on every poll. */
  setHeld(homeNodeId: string, isHeld: boolean): void {
    if (isHeld) this.#held.add(homeNodeId);
    else this.#held.delete(homeNodeId);
    for (const entry of this.#registrations.values()) {
      if (entry.registration.homeNodeId !== homeNodeId || entry.isHeld === isHeld) continue;
      entry.isHeld = isHeld;
      entry.timer?.cancel();
      if (isHeld) void this.#register(entry);
    }
  }

  /** Registers at once, or unregisters on standby. Called when the site role has changed. */
  refresh(): void {
    for (const entry of this.#registrations.values()) if (entry.isHeld) this.#registerNow(entry);
  }

  /**
   * Renews a trunk's registrations now, or waits for the request that is under way.
   * @returns The responses; none if this node must not register.
   */
  async renew(trunkId: string): Promise<readonly (RegistrationAnswer & { readonly sipCallId: string })[]> {
    const { isStandby, clock } = this.#options;
    if (isStandby()) return [];
    const entries = [...this.#registrations.values()].filter(
      ({ trunk, isHeld }) => isHeld && trunk.id === trunkId,
    );
    for (const entry of entries) {
      entry.answer = undefined;
      entry.timer?.cancel();
      // The back-off continues, because a carrier may lock an account after a burst of wrong passwords.
      void this.#register(entry);
    }
    while (entries.some(({ isAsking }) => isAsking)) await clock.sleep(RENEW_POLL_MS);
    return entries.flatMap(({ answer, sipCallId }) => (answer === undefined ? [] : { ...answer, sipCallId }));
  }

  stop(): void {
    this.#held.clear();
    for (const entry of this.#registrations.values()) {
      entry.isHeld = false;
      entry.timer?.cancel();
    }
  }

  async #register(entry: RegistrationState): Promise<void> {
    const { addresses, ports, credentialsOf, signalling, clock } = this.#options;
    const { trunkId, homeNodeId } = entry.registration;
    const { trunk } = entry;
    const address = addresses.get(homeNodeId);
    if (address === undefined || entry.isAsking) return;
    const shouldLeave = (): boolean => entry.isRemoved || this.#options.isStandby();
    const isLeaving = shouldLeave();
    if (isLeaving && !entry.registration.isRegistered) return;
    const ownPort = trunk.transport === 'tls' ? ports.sipTls : ports.sip;
    entry.isAsking = true;
    if (await this.#options.isIsolated()) {
      entry.isAsking = false;
      if (entry.isHeld) entry.timer = clock.schedule(RETRY_MS, () => void this.#register(entry));
      return;
    }
    entry.cseq += CSEQ_STEP;
    if (!entry.isRemoved) entry.credentials = credentialsOf(trunkId);
    entry.answer = await signalling.register({
      ...planRegister(trunk, `${this.#contactHostsOf(trunk).get(homeNodeId) ?? address}:${String(ownPort)}`),
      localAddress: address,
      expiresSeconds: isLeaving ? 0 : entry.expiresSeconds,
      credentials: entry.credentials,
      sipCallId: entry.sipCallId,
      cseq: entry.cseq,
    });
    entry.isAsking = false;
    if (isLeaving) this.#onUnregisterResponse(entry, entry.answer.status);
    else this.#onRegisterResponse(entry, entry.answer);
    // The site role or the trunk changed while the request was under way.
    const isStale = isLeaving !== shouldLeave() || !hasSameLogin(trunk, entry.trunk);
    if (isStale && entry.isHeld) this.#registerNow(entry);
  }

  #onUnregisterResponse(entry: RegistrationState, status: number): void {
    const { clock, log } = this.#options;
    entry.failures += 1;
    if (status !== 200 && entry.failures < UNREGISTER_ATTEMPTS_MAX && entry.isHeld) {
      entry.timer = clock.schedule(RETRY_MS, () => void this.#register(entry));
      return;
    }
    const { trunkId, homeNodeId } = entry.registration;
    entry.registration = {
      trunkId,
      homeNodeId,
      isRegistered: false,
      lastStatus: 0,
      sinceWallMs: clock.wallMs(),
    };
    if (!entry.isRemoved) this.#routes.delete(entry.key);
    // If the trunk's new server leads to the same registrar, this has removed the new binding too.
    const aorOf = ({ trunk }: RegistrationState): string => planRegister(trunk, '').aor;
    for (const other of entry.isRemoved ? this.#registrations.values() : []) {
      if (!other.isHeld || aorOf(other) !== aorOf(entry)) continue;
      clock.schedule(RETRY_MS, () => {
        if (other.isHeld) this.#registerNow(other);
      });
    }
    if (status === 200) log.info({ trunkId }, 'unregistered from the carrier');
    else
      log.error(
        { trunkId, status },
        'failed to unregister; the carrier may send calls here until the registration expires',
      );
  }

  #onRegisterResponse(entry: RegistrationState, answer: RegistrationAnswer): void {
    const { clock, onServiceRoute } = this.#options;
    const { status, expiresSeconds, serviceRoute = '', listsOthers } = answer;
    if (status === 423 && expiresSeconds > entry.expiresSeconds && expiresSeconds <= EXPIRES_SECONDS_MAX) {
      entry.expiresSeconds = expiresSeconds;
      if (entry.isHeld) void this.#register(entry);
      return;
    }
    const isRegistered = isGranted(answer);
    this.#recordStatus(entry, status, isRegistered);
    if (listsOthers !== undefined) entry.registration = { ...entry.registration, listsOthers };
    if (!entry.isHeld) return;
    // A refusal ends the route (RFC 3608 6.1). After a lost refresh, the carrier still has the binding.
    if (isAlive(status) && !entry.isRemoved) {
      const route = isRegistered ? serviceRoute : '';
      this.#setRoute(entry.key, route);
      onServiceRoute({ key: entry.key, route });
    }
    entry.failures = isRegistered ? 0 : entry.failures + 1;
    const refreshMs = (expiresSeconds * 1000) / 2;
    const retryMs = Math.min(RETRY_MS_MAX, RETRY_MS * 2 ** Math.min(entry.failures, 10));
    entry.timer = clock.schedule(isRegistered ? refreshMs : retryMs, () => void this.#register(entry));
  }

  #recordStatus(entry: RegistrationState, status: number, isRegistered: boolean): void {
    const { clock, log } = this.#options;
    const { isRegistered: was, sinceWallMs, lastStatus, ...rest } = entry.registration;
    const hasChanged = was !== isRegistered || lastStatus === 0;
    entry.registration = {
      ...rest,
      isRegistered,
      lastStatus: status,
      sinceWallMs: hasChanged ? clock.wallMs() : sinceWallMs,
    };
    if (!hasChanged) return;
    if (isRegistered) log.info(entry.registration, 'registered with the carrier');
    else
      log.error(
        entry.registration,
        'trunk registration failed, so its inbound calls cannot arrive; check the user name, password and network',
      );
  }
}
