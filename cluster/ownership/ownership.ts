/**
 * Polls every service address of a pair (address-ownership.ts), and exchanges their records with the partner.
 *
 * Invariants: each decision uses the information available at that instant and is written to keepalived's track file
 * immediately. Live state is read and written in the background; neither decisions nor interface changes wait for it.
 * Every poll compares the actual state with the desired one, so a failed step is repaired by a later poll.
 *
 * While beacons pass in both directions, records are written and read only when they change or are refreshed.
 * Otherwise both happen on every poll.
 */
import type { Timer } from '../base/clock.js';
import type { LineStatus } from '../base/carrier-lines.js';
import type { OwnershipStatus, StallReport } from '../contracts/node-service.js';
import { clusterErrors } from '../errors.js';
import type { Beacon } from './beacon-port.js';
import { parseOwnershipRecord, writeOwnershipRecord, type OwnershipRecord } from './ownership-record.js';
import { ALIVE_MS_MAX, type MoveEnd } from './ownership-state.js';
import { StallDamper } from './stall-damper.js';
import { AddressOwnership, REFRESH_INTERVAL_MS, type OwnershipOptions } from './address-ownership.js';

/**
 * Interval for polling and sending beacons. It is shorter than the VRRP advertisement interval, so that the partner
 * is still known to be alive when its advertisements are lost.
 */
const POLL_INTERVAL_MS = 20;
/** The shortest interval that the partner's beacons can bring about. */
const EARLY_TICK_MS = POLL_INTERVAL_MS / 2;
/** How late a timer fires on an idle machine. */
const TIMER_SLACK_MS = 3;

/** This node's records without their heartbeat, each with the home node ID of its address. */
type Claims = readonly (readonly [string, Omit<OwnershipRecord, 'heartbeat'>])[];

export class Ownership {
  readonly #options: OwnershipOptions;
  readonly #addresses: ReadonlyMap<string, AddressOwnership>;
  readonly #damper: StallDamper;
  #timer: Timer | undefined;
  #onPoll: (() => void) | undefined;
  #isStopped = false;
  #polledMs: number;
  #tickedMs = -Infinity;
  #heartbeat: number;
  /** The records that `#heartbeat` stands for, as JSON, and when it last advanced. */
  #current = { json: '', wallMs: 0 };
  #publishedHeartbeat: number | undefined;
  /** What the partner's last beacon showed. */
  #beacon = { atMs: -Infinity, isReceiving: false, isConfirmed: false };
  #isOwnKnown = false;
  #isReading = false;
  #isPublishing = false;
  /** Current live-state errors, so that each is logged once. */
  readonly #errors = new Set<string>();

  private constructor(options: OwnershipOptions) {
    this.#options = options;
    this.#polledMs = options.clock.monotonicMs();
    // Start from a different value than before the restart, so that the partner sees the heartbeat change.
    this.#heartbeat = options.clock.wallMs();
    this.#damper = new StallDamper(options.identity.own);
    this.#addresses = new Map(
      options.addresses.map((address) => [
        address.homeNodeId,
        new AddressOwnership(address, options, this.#damper),
      ]),
    );
  }

  /** Never rejects. If Redis is unavailable, starts with no known records. */
  static async start(options: OwnershipOptions): Promise<Ownership> {
    const ownership = new Ownership(options);
    await ownership.#remember();
    await ownership.#read();
    options.beacons.onBeacon((beacon) => {
      ownership.#receive(beacon);
    });
    ownership.#tick();
    return ownership;
  }

  /** Re-evaluates every address. Call this after each keepalived notification. */
  poll(): void {
    const nowMs = this.#options.clock.monotonicMs();
    const pauseMs = nowMs - this.#polledMs - POLL_INTERVAL_MS;
    this.#polledMs = nowMs;
    this.#damper.onPause(pauseMs, nowMs);
    for (const address of this.#addresses.values()) {
      if (pauseMs > 0) address.discountPause(pauseMs);
      address.poll();
    }
    this.#onPoll?.();
  }

  /** Sets what runs after each poll, and before its result is published. */
  onPoll(listener: () => void): void {
    this.#onPoll = listener;
  }

  get partnerLines(): readonly LineStatus[] {
    return [...this.#addresses.values()][0]?.partnerLines ?? [];
  }

  /** Time since the last poll. Polling must continue whatever else is stalled. */
  get sincePollMs(): number {
    return this.#options.clock.monotonicMs() - this.#polledMs;
  }

  get isPartnerFull(): boolean {
    return [...this.#addresses.values()].some((address) => address.isPartnerFull);
  }

  /** The total length of this process's stalls. */
  get stalledMs(): number {
    return this.#damper.stalledMs;
  }

  /** Returns undefined unless this node stalls often or takeovers are damped. */
  findStalls(): StallReport | undefined {
    return [...this.#addresses.values()][0]?.findStalls();
  }

  status(): readonly OwnershipStatus[] {
    return [...this.#addresses.values()].map((address) => address.status());
  }

  /**
   * Moves an address to the partner without packet loss (rule 9). This node must own it.
   * @param isUrgent Set if this node cannot serve calls. Clock skew then does not block the move.
   * @throws NODE_UNKNOWN_ADDRESS, NODE_MOVE_NOT_POSSIBLE
   */
  async move(homeNodeId: string, moveId: string, isUrgent = false): Promise<MoveEnd> {
    const address = this.#addresses.get(homeNodeId);
    if (address === undefined) {
      throw clusterErrors.NODE_UNKNOWN_ADDRESS({ homeNodeId, known: [...this.#addresses.keys()].join(', ') });
    }
    return address.move(moveId, isUrgent);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #tick(): void {
    if (this.#isStopped) return;
    const { beacons, clock } = this.#options;
    this.#tickedMs = clock.monotonicMs();
    this.poll();
    const isReceiving = clock.monotonicMs() - this.#beacon.atMs <= ALIVE_MS_MAX;
    if (!this.#isReading && !(isReceiving && this.#beacon.isConfirmed)) void this.#read();
    const claims = this.#advanceHeartbeat(isReceiving && this.#beacon.isReceiving);
    if (!this.#isPublishing && this.#publishedHeartbeat !== this.#heartbeat) void this.#publish(claims);
    beacons.send({ heartbeat: this.#heartbeat, isReceiving });
    this.#scheduleTick(POLL_INTERVAL_MS);
  }

  #scheduleTick(delayMs: number): void {
    this.#timer?.cancel();
    this.#timer = this.#options.clock.schedule(delayMs, () => {
      this.#tick();
    });
  }

  #receive(beacon: Beacon): void {
    const atMs = this.#options.clock.monotonicMs();
    const confirmed = [...this.#addresses.values()].map((address) => address.confirmPartner(beacon));
    const isConfirmed = confirmed.every(Boolean);
    const announcesRecord = this.#beacon.isConfirmed && !isConfirmed;
    this.#beacon = { atMs, isReceiving: beacon.isReceiving, isConfirmed };
    const sinceTickMs = atMs - this.#tickedMs;
    // An overdue tick is left to its timer, because after a stall keepalived's notifications must be read first.
    if (sinceTickMs > POLL_INTERVAL_MS + TIMER_SLACK_MS) return;
    // Waking the process costs more than a tick. A tick that is nearly due runs now, which brings the nodes into step.
    if (sinceTickMs >= EARLY_TICK_MS) this.#tick();
    // The beacon travels faster than its record, which must not wait a whole interval to be read.
    if (announcesRecord) this.#scheduleTick(EARLY_TICK_MS);
  }

  /**
   * Advances the heartbeat if new records are due. It does so even while Redis hangs, so that no beacon confirms an
   * outdated record.
   */
  #advanceHeartbeat(isBeaconEnough: boolean): Claims {
    const { clock, whyUnready, isIsolated } = this.#options;
    const unreadyReason = whyUnready();
    const lines = this.#options.lines?.() ?? [];
    const own = {
      ...(lines.length === 0 ? {} : { lines }),
      ...(unreadyReason === undefined ? {} : { unreadyReason }),
      ...(isIsolated() ? { isIsolated: true as const } : {}),
    };
    const claims = [...this.#addresses].map(([id, address]) => [id, { ...address.claim(), ...own }] as const);
    const [json, wallMs] = [JSON.stringify(claims), clock.wallMs()];
    // The interval is measured on the wall clock, so that a clock step is published at once.
    const isFresh = Math.abs(wallMs - this.#current.wallMs) < REFRESH_INTERVAL_MS;
    if (!isBeaconEnough || !isFresh || json !== this.#current.json) {
      this.#heartbeat += 1;
      this.#current = { json, wallMs };
    }
    return claims;
  }

  /**
   * Reads the partner's records. On failure the previous ones are kept, because the replica is local and restarts
   * within a second.
   */
  async #read(): Promise<void> {
    this.#isReading = true;
    await this.#withLiveState("cannot read the partner's ownership records", async () => {
      const texts = await this.#options.records.readPartner();
      for (const [homeNodeId, address] of this.#addresses)
        address.setPartner(parseOwnershipRecord(texts.get(homeNodeId)));
    });
    this.#isReading = false;
  }

  async #remember(): Promise<void> {
    await this.#withLiveState("cannot read this node's ownership records", async () => {
      const texts = await this.#options.records.readOwn();
      for (const [homeNodeId, address] of this.#addresses)
        address.remember(parseOwnershipRecord(texts.get(homeNodeId)));
      this.#isOwnKnown = true;
    });
  }

  async #publish(claims: Claims): Promise<void> {
    this.#isPublishing = true;
    if (this.#isOwnKnown) {
      await this.#withLiveState("cannot publish this node's ownership records", async () => {
        const [heartbeat, { wallMs }] = [this.#heartbeat, this.#current];
        const texts = claims.map(
          ([homeNodeId, claim]) =>
            [homeNodeId, writeOwnershipRecord({ ...claim, heartbeat, wallMs })] as const,
        );
        await this.#options.records.publish(new Map(texts));
        this.#publishedHeartbeat = heartbeat;
      });
    } else await this.#remember();
    this.#isPublishing = false;
  }

  /** Never rejects. */
  async #withLiveState(problem: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
      this.#errors.delete(problem);
    } catch (error) {
      if (!this.#errors.has(problem))
        this.#options.log.warn({ err: error }, `${problem}; further failures are not logged`);
      this.#errors.add(problem);
    }
  }
}
