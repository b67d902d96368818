/**
 * Follows the site role, and continues from the store what live state cannot know (continuity rule 19e). No call waits
 * for it.
 *
 * - Promotion: the DR site registers its trunks, restores logins, takes the primary site's callback requests, and calls
 *   back the callers whose CDRs are still open. In a drill it takes only the logins. It starts with the logins that it
 *   has kept from its replica, and the store corrects them once it has recovered.
 * - Failback: the DR site unregisters and gives its callback requests back. The primary site takes them and restores
 *   the logins.
 * - Power cut of a whole site: each node restores logins and calls back the callers that it had. A node that comes back
 *   alone also calls back its partner's callers. Without a quorum it restores the logins from its own copy, and the
 *   callbacks wait for the store.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { CallbackRecord } from '#cluster/store/cdr/cdr-port.js';
import type { OutboxCdrs } from '../cdr/outbox-cdrs.js';
import {
  ANY_HOME_NODE,
  type CutOffCall,
  type LoginRecord,
  type SiteRecoveryPort,
} from '../ports/site-recovery-port.js';
import type { AcdBridge } from '../acd/acd-bridge.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { TrunkMonitor } from '../trunks/trunk-monitor.js';
import type { TrunkRegistrar } from '../trunks/trunk-registration.js';
import type { Outage, PowerCut } from './power-cut-file.js';
import { STILL_SERVING, type ServedTime } from './served-time.js';
import type { TakeoverRecord } from './takeover.js';

export interface SiteRecoveryOptions {
  readonly node: string;
  /** The nodes whose work this site takes over: the primary site's on a DR node, otherwise none. */
  readonly lostNodeIds: readonly string[];
  /** Whether this site serves the hospital: a promoted DR site, or a primary site that is neither isolated nor fenced. */
  readonly isInService: () => boolean;
  /** Whether the DR site serves in a drill or a failback. The primary site then keeps its calls and callback requests. */
  readonly isPrimarySiteRunning: () => boolean;
  /** This node's last power cut, unless it has been dealt with. */
  readonly powerCut: Promise<PowerCut | undefined>;
  /** Whether no partner kept the calls during that power cut; undefined while that is unknown. */
  readonly wasSiteOff: (outage: Outage) => Promise<boolean | undefined>;
  readonly served: ServedTime;
  readonly control: {
    readonly seats: Pick<SeatRegistry, 'areAllOurs' | 'isHolder' | 'list' | 'logins' | 'nodes'>;
    readonly calls: Pick<CallRegistry, 'sessions'>;
    readonly partner: { readonly isUp: boolean };
    readonly queue: Pick<AcdBridge, 'waiting'>;
    readonly callbacks: Pick<CallbackService, 'giveBack' | 'requestForCutOffCall' | 'restoreFromStore'>;
    readonly callbackCalls: Pick<CallbackCalls, 'isOnTheLine'>;
    readonly registrar: Pick<TrunkRegistrar, 'refresh'>;
    readonly trunks: Pick<TrunkMonitor, 'list'>;
  };
  readonly store: Omit<SiteRecoveryPort, 'findReplicatedLogins'>;
  /** The logins that this node has kept on its disk (warm-logins.ts). */
  readonly listWarmLogins: () => readonly LoginRecord[];
  readonly records: Pick<OutboxCdrs, 'closeCutOff'>;
  /** Age in milliseconds of this node's oldest record that has not reached the store; 0 if there is none. */
  readonly oldestUnwrittenMs: () => number;
  /** Resolves once live state has been read and the adopted calls have resumed. */
  readonly settled: () => Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Recovered {
  logins: number;
  callbacks: number;
  closedCdrs: number;
}

/** Whose work this node takes over from the store at the moment. */
interface Scope {
  /** The home nodes of the callback requests. */
  readonly requestNodeIds: readonly string[];
  /** The nodes of a lost primary site. */
  readonly lostNodeIds: readonly string[];
  /** The partner, if it has stayed off since a power cut. */
  readonly offNodeIds: readonly string[];
}

const POLL_INTERVAL_MS = 250;
const READ_INTERVAL_MS = 2000;
/** A node that was off for days has an old copy of the logins, so the store and the partner get this long to answer. */
const WARM_LOGINS_AFTER_MS = 3000;
/** The other site's requests can arrive at any time: from a returning node's journal, or at the end of a slow failback. */
const LATE_REQUESTS_INTERVAL_MS = 5000;
/** After a change of role the store is read repeatedly, because the other site's last writes may still arrive. */
const READ_WINDOW_MS = 30_000;
/** Some carriers keep one registration for an account, and remove it when the other site unregisters. */
const REGISTER_AGAIN_MS = 20_000;
/** An older open CDR belongs to no call that this outage cut off. */
const CALLBACK_AGE_MS_MAX = 24 * 3_600_000;

/**
 * Decides, on a node that has just booted, whether its calls ended when it lost power. A partner that booted earlier
 * holds the address just like one that kept running, but found no calls when it took the address over.
 * @param generation The generation of this node's own address.
 * @param takeovers The partner's takeover records.
 * @param bootWallMs When this node booted. A later takeover moved calls that began after the power cut.
 * @returns undefined until the partner's live state has been replicated.
 */
export function decideSiteOff(
  generation: number | undefined,
  takeovers: readonly TakeoverRecord[],
  bootWallMs: number,
): boolean | undefined {
  if (takeovers.length === 0) return generation === 1 ? true : undefined;
  return takeovers.every(
    ({ note }) => note === undefined || note.atWallMs > bootWallMs || note.kept + note.lost === 0,
  );
}

export class SiteRecovery {
  readonly #options: SiteRecoveryOptions;
  readonly #stopping = new AbortController();
  /** Logins that wait for their phones, keyed by seat ID. */
  readonly #logins = new Map<string, LoginRecord>();
  /** IDs of the calls and callback requests already taken over. The store shows that only after a delay. */
  readonly #taken = new Set<string>();
  #isInService: boolean;
  #isSettled = false;
  #wasPrimarySiteRunning = false;
  #registerAgainMs = Infinity;
  #warmLoginsDueMs = Infinity;
  #isReadDue = true;
  /** The calls that a power cut may have ended are not all known yet. */
  #isPowerCutOpen = true;
  #powerCutUntilMs: number | undefined;
  #hasRoleChanged = false;
  #readUntilMs = 0;
  #nextReadMs = 0;
  #restoredLogins = 0;
  #recovered: Omit<Recovered, 'logins'> | undefined;

  constructor(options: SiteRecoveryOptions) {
    this.#options = options;
    this.#isInService = options.isInService();
  }

  /** What has been taken over since this site came into service; undefined until the store has been read. */
  get recovered(): Readonly<Recovered> | undefined {
    return this.#recovered && { logins: this.#restoredLogins, ...this.#recovered };
  }

  start(): void {
    every(POLL_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () =>
      this.#attempt(() => {
        this.#followRole();
        this.#giveBackRequests();
        this.#finishFailback();
        this.#fallBackToWarmLogins();
        this.#restoreLogins();
      }),
    );
    void this.#readLoop();
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #attempt(act: () => void | Promise<void>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#options.log.debug({ err: error }, 'failed to recover from the store; retrying');
    }
  }

  #readSoon(): void {
    this.#isReadDue = true;
    this.#nextReadMs = 0;
  }

  #followRole(): void {
    const { isInService, isPrimarySiteRunning, lostNodeIds, control, clock, log } = this.#options;
    // The primary site may have failed during a drill.
    if (this.#wasPrimarySiteRunning && !isPrimarySiteRunning()) this.#readSoon();
    this.#wasPrimarySiteRunning = isPrimarySiteRunning();
    if (clock.monotonicMs() >= this.#registerAgainMs) {
      this.#registerAgainMs = Infinity;
      control.registrar.refresh();
    }
    if (isInService() === this.#isInService) return;
    this.#isInService = !this.#isInService;
    this.#readSoon();
    this.#hasRoleChanged = true;
    this.#recovered = undefined;
    this.#restoredLogins = 0;
    this.#logins.clear();
    // The other site may have replaced this site's registration at the carrier.
    control.registrar.refresh();
    if (lostNodeIds.length === 0) {
      this.#registerAgainMs = clock.monotonicMs() + REGISTER_AGAIN_MS;
      this.#warmLoginsDueMs = clock.monotonicMs() + WARM_LOGINS_AFTER_MS;
      return;
    }
    log.warn(
      {},
      this.#isInService ? 'promoted: accepting all calls' : 'on standby: accepting only emergency calls',
    );
    if (!this.#isInService) return;
    control.seats.logins.publish();
    this.#takeWarmLogins();
  }

  #fallBackToWarmLogins(): void {
    const isDue = this.#isSettled && this.#options.clock.monotonicMs() >= this.#warmLoginsDueMs;
    if (!isDue) return;
    this.#warmLoginsDueMs = Infinity;
    if (this.#isInService && this.#recovered === undefined) this.#takeWarmLogins();
  }

  #takeWarmLogins(): void {
    for (const login of this.#options.listWarmLogins()) this.#logins.set(login.seatId, login);
  }

  /**
   * The standby site has no trunks to call back on. A callback can fail after the failback, or be restored by a process
   * that missed it. An emergency that arrived on standby stays in view here, because the primary site may be down.
   */
  #giveBackRequests(): void {
    const { lostNodeIds, served, control } = this.#options;
    if (lostNodeIds.length === 0) return;
    if (!this.#isInService) control.callbacks.giveBack({ keepsEmergenciesAfterWallMs: served.untilWallMs });
    else if (served.untilWallMs !== STILL_SERVING) served.untilWallMs = STILL_SERVING;
  }

  /** Ends the logins after the last call. Otherwise emergency calls on standby would ring unattended seats first. */
  #finishFailback(): void {
    const { served, control, clock } = this.#options;
    const { seats, calls, queue } = control;
    if (this.#isInService || !this.#isSettled || served.untilWallMs !== STILL_SERVING) return;
    // A caller in the IVR may still ask for an agent.
    if (calls.sessions.size > 0 || queue.waiting.length > 0) return;
    if (seats.list().some(({ state }) => state === 'talking' || state === 'wrapUp')) return;
    served.untilWallMs = clock.wallMs();
    seats.logins.forgetAll();
  }

  #restoreLogins(): void {
    for (const login of this.#logins.values()) {
      const outcome = this.#options.control.seats.logins.restore(login);
      if (outcome !== 'later') this.#logins.delete(login.seatId);
      if (outcome === 'loggedIn') this.#restoredLogins += 1;
    }
  }

  async #readLoop(): Promise<void> {
    const { settled, oldestUnwrittenMs, clock } = this.#options;
    await settled();
    this.#isSettled = true;
    const settledMs = clock.monotonicMs();
    this.#warmLoginsDueMs = settledMs + WARM_LOGINS_AFTER_MS;
    every(POLL_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () =>
      this.#attempt(async () => {
        const nowMs = clock.monotonicMs();
        if (!this.#isInService || nowMs < this.#nextReadMs) return;
        // The previous process's records must be in the store first; they may show the work as done.
        if (oldestUnwrittenMs() > nowMs - settledMs) return;
        const isRecovering = this.#isReadDue || this.#isPowerCutOpen || nowMs <= this.#readUntilMs;
        this.#nextReadMs = nowMs + (isRecovering ? READ_INTERVAL_MS : LATE_REQUESTS_INTERVAL_MS);
        await (isRecovering ? this.#read() : this.#takeLateRequests());
      }),
    );
  }

  #findScope(wasSiteOff: boolean): Scope {
    const { control, isPrimarySiteRunning, node } = this.#options;
    const { areAllOurs, nodes } = control.seats;
    const lostNodeIds = isPrimarySiteRunning() ? [] : this.#options.lostNodeIds;
    // One node of the site takes the calls over: the holder of its first address.
    const isFirst = control.seats.isHolder(nodes[0] ?? node);
    const isAlone = wasSiteOff && areAllOurs && !control.partner.isUp;
    return {
      requestNodeIds: isFirst ? [...lostNodeIds, ANY_HOME_NODE] : [],
      lostNodeIds: isFirst ? lostNodeIds : [],
      offNodeIds: isAlone ? nodes.filter((id) => id !== node) : [],
    };
  }

  async #read(): Promise<void> {
    const { store, control, clock } = this.#options;
    const powerCut = this.#isPowerCutOpen ? await this.#options.powerCut : undefined;
    const wasSiteOff = powerCut !== undefined && (await this.#options.wasSiteOff(powerCut));
    const { lastCutWallMs = 0, untilWallMs = 0 } = powerCut ?? {};
    const scope = this.#findScope(wasSiteOff === true);
    const { requestNodeIds, lostNodeIds, offNodeIds } = scope;
    const goneNodeIds = [...lostNodeIds, ...offNodeIds];
    const [logins, requests, lostSiteCalls, partnerCalls, lostWallMs, orphans] = await Promise.all([
      store.findLogins(),
      requestNodeIds.length > 0 ? store.findCallbacksOf(requestNodeIds) : [],
      lostNodeIds.length > 0 ? store.findOpenCalls(lostNodeIds) : [],
      offNodeIds.length > 0 ? store.findOpenCalls(offNodeIds) : [],
      goneNodeIds.length > 0 ? store.findLastWriteWallMs(goneNodeIds) : 0,
      powerCut !== undefined && wasSiteOff === true ? this.#findOrphans(powerCut) : [],
    ]);
    // A read can outlast a partition, and then returns calls that are still connected on the other node.
    if (!this.#isInService || !isDeepStrictEqual(scope, this.#findScope(wasSiteOff === true))) return;
    // The power cut ended no call that began after the boot.
    const open = [
      ...lostSiteCalls,
      ...partnerCalls.filter(({ openedWallMs }) => openedWallMs <= untilWallMs),
    ];
    if (this.#isReadDue && this.#hasRoleChanged) this.#readUntilMs = clock.monotonicMs() + READ_WINDOW_MS;
    this.#isReadDue = false;
    // The orphans' CDRs take a moment to reach the store, and the address of a partner that stays off to arrive here.
    if (wasSiteOff === true) this.#powerCutUntilMs ??= clock.monotonicMs() + READ_WINDOW_MS;
    this.#isPowerCutOpen = wasSiteOff !== false && clock.monotonicMs() < (this.#powerCutUntilMs ?? Infinity);
    this.#takeOver(
      requests.filter(({ entryId }) => this.#take(entryId)),
      open.filter(({ callId }) => !control.calls.sessions.has(callId) && this.#take(callId)),
      orphans.filter(({ callId }) => this.#take(callId)),
      // The partner failed no earlier than this node, which would otherwise have taken over its calls.
      Math.max(lostWallMs, offNodeIds.length > 0 ? lastCutWallMs : 0),
    );
    for (const login of logins) this.#logins.set(login.seatId, login);
    this.#restoreLogins();
    if (!this.#isPowerCutOpen) await powerCut?.forget();
  }

  async #takeLateRequests(): Promise<void> {
    const scope = this.#findScope(false);
    if (scope.requestNodeIds.length === 0) return;
    const requests = await this.#options.store.findCallbacksOf(scope.requestNodeIds);
    if (!this.#isInService || !isDeepStrictEqual(scope, this.#findScope(false))) return;
    const untaken = requests.filter(({ entryId }) => this.#take(entryId));
    this.#takeOver(untaken, [], [], 0);
  }

  #takeOver(
    requests: readonly CallbackRecord[],
    open: readonly CutOffCall[],
    orphans: readonly CutOffCall[],
    lostWallMs: number,
  ): void {
    const { control, records, node, log } = this.#options;
    const homeNodeId = control.seats.nodes.find((id) => control.seats.isHolder(id)) ?? node;
    let callbacks = requests.length;
    // Emergencies are queued first, because a free agent is offered the first entry at once.
    for (const isEmergency of [true, false]) {
      for (const request of requests.filter(({ trigger }) => (trigger !== undefined) === isEmergency))
        control.callbacks.restoreFromStore(request, homeNodeId);
      for (const call of [...open, ...orphans].filter((one) => one.isEmergency === isEmergency))
        if (this.#callBack(call, homeNodeId)) callbacks += 1;
    }
    // The CDRs are closed after their callbacks are recorded, so that a crash in between loses no callback.
    for (const { callId } of open) records.closeCutOff(callId, lostWallMs);
    this.#recovered ??= { callbacks: 0, closedCdrs: 0 };
    this.#recovered.callbacks += callbacks;
    this.#recovered.closedCdrs += open.length;
    if (callbacks + open.length > 0)
      log.warn({ callbacks, closedCdrs: open.length }, 'took over calls from the store');
  }

  /** Finds the calls that this node had when the site lost power. Restart recovery has closed their CDRs. */
  async #findOrphans({ fromWallMs, untilWallMs }: Outage): Promise<readonly CutOffCall[]> {
    const { store, node, clock } = this.#options;
    if (fromWallMs === 0) return [];
    const orphans = await store.findOrphans(node, clock.wallMs() - CALLBACK_AGE_MS_MAX, fromWallMs);
    return orphans.filter(({ openedWallMs }) => openedWallMs <= untilWallMs);
  }

  /** Returns true the first time that it is called with an ID. */
  #take(id: string): boolean {
    return !this.#taken.has(id) && this.#taken.add(id).has(id);
  }

  #callBack(call: CutOffCall, homeNodeId: string): boolean {
    const { control, clock } = this.#options;
    const isOld = clock.wallMs() - call.openedWallMs > CALLBACK_AGE_MS_MAX;
    if (isOld || control.callbackCalls.isOnTheLine(call.callbackNumber)) return false;
    // A CDR does not name its trunk.
    const trunks = control.trunks.list();
    const trunkId = (trunks.find(({ isUp }) => isUp === true) ?? trunks[0])?.trunkId ?? '';
    return control.callbacks.requestForCutOffCall(call, { trunkId, homeNodeId });
  }
}
