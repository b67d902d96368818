/**
 * Carries out what ownership-state.ts decides, for every service address of a pair.
 *
 * Invariants: a decision is made from what is known at that moment and reaches keepalived's track file at once. The
 * live state is read and written beside it and never waited for, neither by a decision nor by the interface. Whatever
 * failed is made good at a later look, because looks compare what is with what shall be.
 */
import { renameSync, writeFileSync } from 'node:fs';
import type { Clock, Timer } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { clusterErrors } from '../errors.js';
import type { HeartbeatPort } from './heartbeat-port.js';
import {
  parseOwnershipFact,
  writeOwnershipFact,
  type OwnershipClaim,
  type OwnershipFact,
} from './ownership-record.js';
import type { OwnershipFactsPort } from './ownership-records-port.js';
import {
  DEAD_MS_MIN,
  decideClaim,
  decideRepair,
  decideWeight,
  firstOwnershipState,
  nextOwnershipState,
  type MoveEnd,
  type OwnershipEffect,
  type OwnershipIdentity,
  type OwnershipState,
  type OwnershipView,
} from './ownership-state.js';
import type { ServiceAddressPort } from './service-address-port.js';

/**
 * How often the world is looked at and facts are exchanged: more often than VRRP's adverts, so that a partner that is
 * alive is known to be when its adverts are lost.
 */
const LOOK_INTERVAL_MS = 20;
/** keepalived is told again so often, whether it has missed a change or somebody's hands have been at the file. */
const WEIGHT_INTERVAL_MS = 1000;
/** keepalived changes the interface and says so a moment later; only what stays wrong for so long is repaired. */
const REPAIR_MS_MIN = 150;
/** Waiting clocks, sessions and records of calls go by it. Facts are read within a fraction of that. */
const CLOCKS_APART_MS_MAX = 2000;
/** Between two facts, as the partner's clock and ours count; more on a busy machine costs one more look. */
const PACE_MS_MAX = 300;
/** What stays the same for so long is the partner's last word. */
const AT_REST_MS = 200;
/** By then the partner's claim has been read. */
const STOOD_STILL_MS = 5000;
/** Listening takes 300 ms. On a node without a free core, who listens may begin late, or the partner may advertise late. */
const UNHEARD_MIN = 3;

export interface OwnedAddress {
  /** Node whose home address this is. */
  readonly home: string;
  readonly address: string;
  /** keepalived's track file. */
  readonly weightFile: string;
}

export interface OwnershipOptions {
  readonly identity: OwnershipIdentity;
  readonly addresses: readonly OwnedAddress[];
  readonly facts: OwnershipFactsPort;
  readonly interface: ServiceAddressPort;
  readonly heartbeat: HeartbeatPort;
  /** keepalived's last word about an address. */
  readonly isMaster: (home: string) => boolean;
  /** Why no address should be moved here now; told to the partner. */
  readonly whyUnfit: () => string | undefined;
  /** Told to the partner: an island cannot tell another that it is none. */
  readonly isIsland: () => boolean;
  /** For seconds the store has had no leader here: this node reaches no majority of the site. */
  readonly isCutOff: () => boolean;
  /** keepalived has listened for long enough to take the address the moment its owner leaves. */
  readonly canTake: (home: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

export interface OwnershipStatus {
  readonly home: string;
  readonly address: string;
  readonly state: OwnershipState['name'];
  readonly generation: number;
  readonly holder: string;
  readonly isMaster: boolean;
  readonly isOnInterface: boolean;
  /** This node keeps off it because the partner, who lives, has not been heard for a second. */
  readonly isPathLost: boolean;
  /** Time since the partner's facts last went on; absent when they never did. */
  readonly partnerSilentMs?: number;
  /** Why the partner should not be given it; absent when nothing speaks against it. */
  readonly partnerUnfit?: string;
}

interface Move {
  readonly isUrgent: boolean;
  readonly id: string;
  readonly end: (how: MoveEnd) => void;
}

interface ReadFact {
  readonly fact: OwnershipFact | undefined;
  readonly readMs: number;
}

/**
 * When a link is back, the copy of the partner's live state goes through all that was written there meanwhile, and says what was true
 * then: that the partner took an address, and not yet that it had been cut off. What it says now follows at the pace of time.
 */
function isOfThePast(before: ReadFact, read: ReadFact): boolean {
  const [from, to] = [before.fact?.wallMs, read.fact?.wallMs];
  if (from === undefined || to === undefined) return false;
  return Math.abs(to - from - (read.readMs - before.readMs)) > PACE_MS_MAX;
}

class AddressOwnership {
  readonly address: OwnedAddress;
  readonly #options: OwnershipOptions;
  #state: OwnershipState;
  #weight: number | undefined;
  #weightMs = -Infinity;
  #isWeightFailing = false;
  #isParting = false;
  #partner: OwnershipFact | undefined;
  /** What was read last of the partner, which need not be what it says now. */
  #read: ReadFact = { fact: undefined, readMs: -Infinity };
  #partnerBeatMs = -Infinity;
  #stoodStillMs = -Infinity;
  /** By how much its clock is ahead of ours. */
  #partnerAheadMs = 0;
  #move: Move | undefined;
  /** What is done to the interface, one after the other. */
  #work: Promise<void> = Promise.resolve();
  #workCount = 0;
  /** Since when the interface has not been what it should be. */
  #wrongSinceMs: number | undefined;
  #isListening = false;
  #hearsPartner = false;
  #unheardInARow = 0;
  #isPathLost = false;

  constructor(address: OwnedAddress, options: OwnershipOptions) {
    this.address = address;
    this.#options = options;
    this.#state = firstOwnershipState(options.identity, undefined, options.isMaster(address.home));
  }

  /** What this node had published before it was restarted; nothing is published before it is known. */
  remember(fact: OwnershipFact | undefined): void {
    const { identity, isMaster } = this.#options;
    if (fact === undefined || fact.generation <= this.#state.generation) return;
    const known = firstOwnershipState(identity, fact, isMaster(this.address.home));
    // Taken already, in ignorance of a higher generation: above it then.
    const hasTaken = this.#state.holder === identity.own && known.name === 'Other';
    this.#state = hasTaken ? { ...this.#state, generation: fact.generation + 1 } : known;
  }

  setPartner(fact: OwnershipFact | undefined): void {
    const { clock } = this.#options;
    const [before, read] = [this.#read, { fact, readMs: clock.monotonicMs() }];
    const isNew = fact?.beat !== before.fact?.beat;
    if (isNew) {
      this.#read = read;
      // The first beat that is read may be the last that a dead partner told.
      if (fact !== undefined && before.fact !== undefined) this.#partnerBeatMs = read.readMs;
    }
    if (isNew ? isOfThePast(before, read) : read.readMs - before.readMs < AT_REST_MS) return;
    if (isNew) this.#partnerAheadMs = fact?.wallMs === undefined ? 0 : fact.wallMs - clock.wallMs();
    this.#partner = fact;
  }

  /** This process has looked at nothing for so long: that says nothing of the partner. */
  excuse(pauseMs: number): void {
    const nowMs = this.#options.clock.monotonicMs();
    // A partner that was silent before did not take over because of the pause.
    const wasPartnerThere = nowMs - pauseMs - this.#partnerBeatMs < DEAD_MS_MIN;
    if (pauseMs >= DEAD_MS_MIN && wasPartnerThere) this.#stoodStillMs = nowMs;
    // It may have been read after the pause.
    this.#partnerBeatMs = Math.min(this.#partnerBeatMs + pauseMs, nowMs);
  }

  /** It is there, and has not just been switched on itself. */
  get isPartnerFull(): boolean {
    const silentMs = this.#options.clock.monotonicMs() - this.#partnerBeatMs;
    return silentMs < DEAD_MS_MIN && this.#partner?.isIsland !== true;
  }

  status(): OwnershipStatus {
    const { home, address } = this.address;
    const { name, generation, holder } = this.#state;
    const { isMaster, isOnInterface, partnerSilentMs } = this.#view();
    const silence = Number.isFinite(partnerSilentMs) ? { partnerSilentMs } : {};
    const isPathLost = this.#isPathLost && name === 'Yielding';
    const unfit = this.#partner?.unfit;
    return {
      home,
      address,
      state: name,
      generation,
      holder,
      isMaster,
      isOnInterface,
      isPathLost,
      ...silence,
      ...(unfit === undefined ? {} : { partnerUnfit: unfit }),
    };
  }

  /** To the partner, and to call control of this node, which goes on with what the partner has written down. */
  claim(): OwnershipClaim & Pick<OwnershipFact, 'partnerAheadMs'> {
    const clocks = this.#areClocksApart ? { partnerAheadMs: this.#partnerAheadMs } : {};
    const urgent = this.#move?.isUrgent === true ? { isUrgent: true as const } : {};
    return { ...decideClaim(this.#state, this.#view()), ...clocks, ...urgent };
  }

  /** @throws NODE_MOVE_NOT_POSSIBLE, with the reason, when the move cannot begin */
  move(id: string, isUrgent: boolean): Promise<MoveEnd> {
    const reason =
      whyNoMove(this.#state.name) ??
      this.#whyPartnerIsUnfit() ??
      (isUrgent ? undefined : this.#whyClocksDiffer());
    if (reason !== undefined)
      throw clusterErrors.NODE_MOVE_NOT_POSSIBLE({ address: this.address.address, reason });
    return new Promise((resolve) => {
      this.#move = { id, isUrgent, end: resolve };
      this.look();
      // keepalived may have let go since the last look: then nothing was begun that could end.
      if (this.#state.moveId !== id) {
        this.#move = undefined;
        resolve('lost');
      }
    });
  }

  #whyPartnerIsUnfit(): string | undefined {
    const unfit = this.#partner?.unfit;
    if (unfit !== undefined) return `the partner cannot take it: ${unfit}`;
    const { partnerSilentMs } = this.#view();
    // It might read the offer and take the address all the same, and we would never read that it has.
    return partnerSilentMs >= DEAD_MS_MIN ? 'nothing has been heard of the partner: see its node' : undefined;
  }

  get #areClocksApart(): boolean {
    return Math.abs(this.#partnerAheadMs) > CLOCKS_APART_MS_MAX;
  }

  #whyClocksDiffer(): string | undefined {
    if (!this.#areClocksApart) return undefined;
    const aheadMs = this.#partnerAheadMs;
    const seconds = String(Math.round(Math.abs(aheadMs) / 1000));
    return `the partner's clock is ${seconds} s ${aheadMs > 0 ? 'ahead' : 'behind'}: set the right time first`;
  }

  look(): void {
    const { identity, clock, log } = this.#options;
    const view = this.#view();
    const before = this.#state;
    const step = nextOwnershipState(before, view, identity, clock.monotonicMs());
    this.#state = step.state;
    if (before.name !== 'Leaving' && step.state.name === 'Leaving') this.#part();
    this.#writeWeight();
    if (before.name !== step.state.name) {
      const { name, generation, holder } = step.state;
      const fields = { home: this.address.home, from: before.name, to: name, generation, holder };
      log.info(fields, 'ownership changed');
      this.#hearsPartner = false;
    }
    for (const effect of step.effects) this.#carryOut(effect);
    if (step.state.name === 'Yielding') this.#listen();
    this.#repair(view);
  }

  #view(): OwnershipView {
    const { home, address } = this.address;
    const { isMaster, canTake, isCutOff, clock } = this.#options;
    const nowMs = clock.monotonicMs();
    return {
      isMaster: isMaster(home),
      canTake: canTake(home),
      partner: this.#partner,
      partnerSilentMs: nowMs - this.#partnerBeatMs,
      isCutOff: isCutOff(),
      hasStoodStill: nowMs - this.#stoodStillMs < STOOD_STILL_MS,
      hearsPartner: this.#hearsPartner,
      isOnInterface: this.#options.interface.has(address),
      ...(this.#move === undefined ? {} : { order: this.#move.id }),
    };
  }

  /**
   * The partner has the address on its interface and has announced it: whoever makes a new connection makes it there. A
   * request that came here in the last moment over an old one would wait for its answer until the phone speaks again.
   */
  #part(): void {
    this.#isParting = true;
    void this.#options.interface.resetConnections(this.address.address).finally(() => {
      this.#isParting = false;
      this.#writeWeight();
    });
  }

  /** Synchronous: on tmpfs it takes microseconds, and nothing may come between the decision and keepalived. */
  #writeWeight(): void {
    // keepalived lets go when it reads it.
    if (this.#isParting) return;
    const weight = decideWeight(this.#state, this.#partner);
    const nowMs = this.#options.clock.monotonicMs();
    if (weight === this.#weight && nowMs - this.#weightMs < WEIGHT_INTERVAL_MS) return;
    const { weightFile } = this.address;
    try {
      // keepalived makes the file as root when it is missing; it sees a file that is moved into its place as well.
      writeFileSync(`${weightFile}.new`, `${String(weight)}\n`);
      renameSync(`${weightFile}.new`, weightFile);
      this.#weight = weight;
      this.#weightMs = nowMs;
      this.#isWeightFailing = false;
    } catch (error) {
      const fields = { err: error, weight };
      if (!this.#isWeightFailing) this.#options.log.error(fields, 'keepalived cannot be told who owns');
      this.#isWeightFailing = true;
    }
  }

  #carryOut(effect: OwnershipEffect): void {
    switch (effect.type) {
      case 'takeAddress':
        this.#take();
        break;
      case 'announceAddress':
        this.#options.interface.announce(this.address.address);
        break;
      case 'dropAddress':
        this.#drop();
        break;
      case 'endMove':
        if (this.#move?.id === effect.moveId) this.#move.end(effect.how);
        this.#move = undefined;
        break;
    }
  }

  #take(): void {
    this.#enqueue('put on the interface', async () => {
      // keepalived may have let go while this waited.
      if (decideRepair(this.#state, { ...this.#view(), isOnInterface: false }) !== 'take') return;
      await this.#options.interface.take(this.address.address);
    });
  }

  #drop(): void {
    this.#enqueue('taken off the interface', async () => {
      // keepalived may have become master while this waited.
      const isStillWrong = decideRepair(this.#state, this.#view()) === 'drop';
      if (isStillWrong) await this.#options.interface.drop(this.address.address);
    });
  }

  #repair(view: OwnershipView): void {
    const wanted = this.#workCount > 0 ? undefined : decideRepair(this.#state, view);
    const nowMs = this.#options.clock.monotonicMs();
    if (wanted === undefined) this.#wrongSinceMs = undefined;
    else this.#wrongSinceMs ??= nowMs;
    if (this.#wrongSinceMs === undefined || nowMs - this.#wrongSinceMs < REPAIR_MS_MIN) return;
    this.#wrongSinceMs = undefined;
    const fields = { home: this.address.home, state: this.#state.name, repair: wanted };
    this.#options.log.warn(fields, 'the interface is not as it should be');
    if (wanted === 'take') this.#take();
    else this.#drop();
  }

  #enqueue(what: string, work: () => Promise<void>): void {
    this.#workCount += 1;
    this.#work = this.#work
      .then(work)
      .catch((error: unknown) => {
        this.#options.log.warn({ err: error, home: this.address.home, what }, 'ownership step failed');
      })
      .finally(() => (this.#workCount -= 1));
  }

  /** Again and again while the state lasts; a failure to listen counts as nothing heard. */
  #listen(): void {
    if (this.#isListening) return;
    this.#isListening = true;
    void this.#options.heartbeat
      .isHeard(this.address.home)
      .catch((error: unknown) => {
        this.#options.log.warn({ err: error }, 'adverts of the partner cannot be listened for');
        return false;
      })
      .then((isHeard) => {
        this.#isListening = false;
        if (this.#state.name !== 'Yielding') return;
        this.#hearsPartner = isHeard;
        this.#judgePath(isHeard);
      });
  }

  #judgePath(isHeard: boolean): void {
    this.#unheardInARow = isHeard ? 0 : this.#unheardInARow + 1;
    if (isHeard) this.#isPathLost = false;
    if (this.#isPathLost || this.#unheardInARow < UNHEARD_MIN) return;
    this.#isPathLost = true;
    const { home } = this.address;
    this.#options.log.error({ home }, 'heartbeat path lost: the partner is alive and is not heard');
  }
}

function whyNoMove(state: OwnershipState['name']): string | undefined {
  switch (state) {
    case 'Settled':
      return undefined;
    case 'Taker':
      return 'the partner has not confirmed that this node owns it: it is away or still starting';
    case 'Offering':
    case 'Leaving':
      return 'it is being moved already';
    case 'Other':
    case 'Preparing':
    case 'Doubting':
    case 'Yielding':
    case 'Superseded':
      return 'this node does not own it';
  }
}

export class Ownership {
  readonly #options: OwnershipOptions;
  readonly #addresses: ReadonlyMap<string, AddressOwnership>;
  #timer: Timer | undefined;
  #isStopped = false;
  #lookedMs: number;
  #beat: number;
  #isOwnKnown = false;
  #isReading = false;
  #isTelling = false;
  /** Of the live state, so that each trouble is logged once. */
  readonly #troubles = new Set<string>();

  private constructor(options: OwnershipOptions) {
    this.#options = options;
    this.#lookedMs = options.clock.monotonicMs();
    // Another than before a restart, so that the partner sees that this node lives.
    this.#beat = options.clock.wallMs();
    this.#addresses = new Map(
      options.addresses.map((address) => [address.home, new AddressOwnership(address, options)]),
    );
  }

  /** Never fails: a live state that is away means that nothing is known yet. */
  static async start(options: OwnershipOptions): Promise<Ownership> {
    const ownership = new Ownership(options);
    await ownership.#remember();
    await ownership.#read();
    ownership.#tick();
    return ownership;
  }

  /** Call when keepalived has said something. */
  look(): void {
    const nowMs = this.#options.clock.monotonicMs();
    const pauseMs = nowMs - this.#lookedMs - LOOK_INTERVAL_MS;
    this.#lookedMs = nowMs;
    for (const address of this.#addresses.values()) {
      if (pauseMs > 0) address.excuse(pauseMs);
      address.look();
    }
  }

  /** How long ago the last look was: this is what has to go on, whatever else stands still. */
  get sinceLookMs(): number {
    return this.#options.clock.monotonicMs() - this.#lookedMs;
  }

  get isPartnerFull(): boolean {
    return [...this.#addresses.values()].some((address) => address.isPartnerFull);
  }

  status(): readonly OwnershipStatus[] {
    return [...this.#addresses.values()].map((address) => address.status());
  }

  /**
   * Moves an address to the partner without losing a packet (rule 9). This node must own it.
   * @param isUrgent nobody is served here: clocks that differ are no reason to stay
   * @throws NODE_UNKNOWN_ADDRESS, NODE_MOVE_NOT_POSSIBLE
   */
  async move(home: string, moveId: string, isUrgent = false): Promise<MoveEnd> {
    const address = this.#addresses.get(home);
    if (address === undefined) {
      throw clusterErrors.NODE_UNKNOWN_ADDRESS({ home, known: [...this.#addresses.keys()].join(', ') });
    }
    return address.move(moveId, isUrgent);
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #tick(): void {
    if (this.#isStopped) return;
    this.look();
    if (!this.#isReading) void this.#read();
    if (!this.#isTelling) void this.#tell();
    this.#timer = this.#options.clock.schedule(LOOK_INTERVAL_MS, () => {
      this.#tick();
    });
  }

  /** What cannot be read leaves what was known: the replica is on this machine and comes back within a second. */
  async #read(): Promise<void> {
    this.#isReading = true;
    await this.#withLiveState("partner's facts cannot be read", async () => {
      const texts = await this.#options.facts.readPartner();
      for (const [home, address] of this.#addresses) address.setPartner(parseOwnershipFact(texts.get(home)));
    });
    this.#isReading = false;
  }

  async #remember(): Promise<void> {
    await this.#withLiveState('own facts cannot be read', async () => {
      const texts = await this.#options.facts.readOwn();
      for (const [home, address] of this.#addresses) address.remember(parseOwnershipFact(texts.get(home)));
      this.#isOwnKnown = true;
    });
  }

  /** Everything, every time: the live state may have lost what it was told (rule 10). */
  async #tell(): Promise<void> {
    this.#isTelling = true;
    if (!this.#isOwnKnown) await this.#remember();
    if (this.#isOwnKnown) {
      await this.#withLiveState('own facts cannot be told', () => {
        this.#beat += 1;
        const { clock, whyUnfit, isIsland } = this.#options;
        const unfit = whyUnfit();
        const own = {
          beat: this.#beat,
          wallMs: clock.wallMs(),
          ...(unfit === undefined ? {} : { unfit }),
          ...(isIsland() ? { isIsland: true as const } : {}),
        };
        const texts = [...this.#addresses].map(
          ([home, address]) => [home, writeOwnershipFact({ ...address.claim(), ...own })] as const,
        );
        return this.#options.facts.publish(new Map(texts));
      });
    }
    this.#isTelling = false;
  }

  /** Never rejects. */
  async #withLiveState(trouble: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
      this.#troubles.delete(trouble);
    } catch (error) {
      if (!this.#troubles.has(trouble))
        this.#options.log.warn({ err: error }, `${trouble}, not logged again`);
      this.#troubles.add(trouble);
    }
  }
}
