/**
 * Calls move with the service address that they came to (continuity rules 2, 3, 9 and 11): whoever has got it goes on
 * with them, whoever has lost it lets them go. Looks at levels: told again and again who holds which address in which
 * generation, it takes over once in each.
 *
 * Order: the node service has raised the generation before anybody hears of it. Then, at the same time: the engine
 * imports the dialogs, the relay makes the partner's media its own (which it relays already), the partner's calls, places
 * and seats are read from the local replica. Then the calls go on, and stand in this node's own live state.
 */
import { callRpc } from '../../../cluster/base/local-rpc.js';
import type { Clock } from '../../../cluster/base/clock.js';
import { isOperatingError } from '../../../cluster/base/errors.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import type { IdentityJournalPort } from '../../../cluster/store/identity/identity-port.js';
import { adoptCalls, NO_PAST, readPastCalls, type PastCalls } from './adopt-calls.js';
import type { CallControl } from '../call-control.js';
import type { CallState } from '../calls/model/call-types.js';
import type { CopiedCounters } from '../replication/srtp-counter-sync.js';
import type { MediaPort } from '../ports/media-port.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { Holding } from '../replication/address-ownership.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readSeat } from '../replication/model/decode-live-records.js';
import { auditTakeover, type TakeoverNote } from './model/takeover-report.js';

/** What is asked of the SIP engine beside its calls; each rejects when it cannot be done. */
export interface EnginePort {
  /**
   * Makes the dialogs of the address its own.
   * @param isUntaken the partner had not taken over yet what was let go here
   */
  takeOver(home: string, generation: number, isUntaken: boolean): Promise<unknown>;
  /** The partner has the address in this generation, and is about to take them over. */
  letGo(home: string, generation: number): Promise<unknown>;
  /** It has. */
  forgetLeft(home: string, generation: number): Promise<unknown>;
}

export interface TakeoverOptions {
  readonly node: string;
  /** With which it shares the addresses; undefined: there is none. */
  readonly partner: string | undefined;
  readonly control: Pick<
    CallControl,
    | 'callbacks'
    | 'calls'
    | 'expect'
    | 'expectedLegs'
    | 'findExpected'
    | 'goOn'
    | 'holdSeats'
    | 'letGo'
    | 'partner'
    | 'rekey'
    | 'releaseSeats'
    | 'seats'
    | 'settleSeats'
    | 'transfers'
  >;
  readonly signalling: Pick<SignallingPort, 'adoptLegs'>;
  readonly media: Pick<MediaPort, 'findLost' | 'takeOver'>;
  /** Of encrypted calls: whether they can go on as they are. */
  readonly counters: Pick<CopiedCounters, 'compare'>;
  /** Of this node. */
  readonly facts: Pick<LiveFactsPort, 'put' | 'all'>;
  /** The local replica of the partner's; undefined: there is none. */
  readonly partnerFacts: Pick<LiveFactsPort, 'all'> | undefined;
  readonly engine: EnginePort;
  /** Of this node: no store is needed. */
  readonly journal: Pick<IdentityJournalPort, 'audit'>;
  /** The calls of an address are here, with all copies that the relay had. */
  readonly onTaken: () => void;
  /** Nothing is taken over until the calls of the process before this one go on. */
  readonly before: Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

/** By home, in live state. */
export interface Taken {
  readonly generation: number;
  /** Of the last time it came from the partner. */
  readonly note?: TakeoverNote;
}

interface Arrived {
  /** undefined: none of them has been taken over. */
  readonly calls?: readonly CallState[];
  /** Legs that SIP has. */
  readonly alive: Set<string>;
}

const ENGINE_MS_MAX = 3000;
const AGAIN_MS = 100;
const PARTNER_SAYS_MS = 1000;
/** It answers in milliseconds. */
const RELAY_MS_MAX = 300;
/** For so long engine and call control still have what they have let go, whatever the partner says. */
const LEFT_MS = 5000;
/** And for so long when it does not say that it goes on with it: its call control may just be starting. */
const LEFT_MS_MAX = 10_000;
const ASK_TAKEN_EVERY_MS = 1000;
/** Between partners; with more, their addresses are not moved by plan. */
const CLOCKS_APART_MS = 2000;
/** Twice the time for which changes are gathered (redis-live-records.ts, redis-continuity.ts). */
const PARTNER_WRITES_MS = 10;

/** He was on the line when his node died, and is not any more: nobody has seen him hang up. */
function isLost({ caller, name }: CallState, alive: ReadonlySet<string>): boolean {
  return caller.isAnswered && name !== 'ended' && !alive.has(caller.legId);
}

export function openEnginePort(path: string, clock: Clock): EnginePort {
  const ask = (method: string, params: Readonly<Record<string, unknown>>): Promise<unknown> =>
    callRpc({ path, method, params, deadlineMs: ENGINE_MS_MAX, clock });
  return {
    takeOver: (addressId, generation, isUntaken) => ask('takeOver', { addressId, generation, isUntaken }),
    letGo: (addressId, generation) => ask('letGo', { addressId, generation }),
    forgetLeft: (addressId, generation) => ask('forgetLeft', { addressId, generation }),
  };
}

export class Takeover {
  readonly #options: TakeoverOptions;
  /** By home: the generation in which it was taken over. */
  readonly #taken = new Map<string, number>();
  /** By home: the last generation in which all of its calls were here. */
  readonly #whole = new Map<string, number>();
  readonly #notes = new Map<string, TakeoverNote>();
  /** By home: when its address went to the partner. */
  readonly #leftMs = new Map<string, number>();
  /** By home: until what was let go last may be forgotten. */
  readonly #leaving = new Map<string, Promise<void>>();
  /** By home: whether the address is here. Unknown at first: the process before may have had its calls. */
  readonly #isHere = new Map<string, boolean>();
  /** One after the other: SIP gives each dialog once, to whoever asks first. */
  #running: Promise<unknown>;
  /** Addresses that are here, and whose turn has not come. */
  #waiting = 0;
  /** What has come with the addresses before them, for whose calls they may have a party. */
  #arrived: Arrived = { alive: new Set() };

  /** @param before calls of the process before this one, which come first */
  constructor(options: TakeoverOptions) {
    this.#options = options;
    this.#running = options.before;
  }

  /** What was to be taken over so far is. */
  get settled(): Promise<unknown> {
    return this.#running;
  }

  /** The last takeover of each address by this node. */
  get notes(): readonly TakeoverNote[] {
    return [...this.#notes.values()];
  }

  /** Does it while nothing is taken over, which waits for it: SIP gives each dialog once. */
  between<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#running.then(act);
    this.#running = done.catch(() => undefined);
    return done;
  }

  /** What the process before has taken over already: without it the partner's old calls would take the place of ours. */
  async restore(): Promise<void> {
    const { facts, clock, log } = this.#options;
    for (;;) {
      try {
        for (const [home, taken] of await facts.all('takeover')) {
          const { generation, note } = taken as Taken;
          this.#taken.set(home, generation);
          this.#whole.set(home, generation);
          if (note !== undefined) this.#notes.set(home, note);
        }
        return;
      } catch (error) {
        log.debug({ err: error }, 'what was taken over before is not known yet');
        await clock.sleep(AGAIN_MS);
      }
    }
  }

  onHolder({ home, holder, generation, isPlanned = false, ownedFrom = generation }: Holding): void {
    const { node, control } = this.#options;
    const known = this.#taken.get(home);
    const isNew = holder === node && (known === undefined || known < generation);
    // Before its seats are ours: those who waited there were first.
    if (isNew) control.holdSeats(`address ${home}`);
    control.seats.setHolder(home, holder, generation);
    const wasHere = this.#isHere.get(home);
    this.#isHere.set(home, holder === node);
    if (holder !== node) {
      if (wasHere !== false) this.#letGo(home, generation);
      return;
    }
    if (!isNew) return;
    this.#taken.set(home, generation);
    this.#waiting += 1;
    this.#running = this.#running
      .then(async () => {
        this.#waiting -= 1;
        // It has been here all the time, or for a moment nobody has had it: that would have been a generation of its own.
        const isOurs = (this.#whole.get(home) ?? -Infinity) >= ownedFrom - 1;
        if (!isOurs && !(await this.#run(home, generation, isPlanned))) return;
        this.#whole.set(home, generation);
        // The process after this one has to know it, or it would put the partner's old calls in the place of ours. When it has gone
        // on meanwhile they have not been taken over, and the partner has to know.
        if (this.#isHere.get(home) === true) this.#writeDown(home, generation);
      })
      .then(() => {
        if (this.#waiting === 0) this.#closeArrived();
      })
      .catch((error: unknown) => {
        this.#options.log.error({ err: error, home }, 'the calls of an address were not taken over');
      })
      .finally(() => {
        control.releaseSeats(`address ${home}`);
        // The link may have broken before the address came: whoever was unknown then has come with it.
        if (control.seats.areAllOurs) control.releaseSeats('link');
      });
  }

  #writeDown(home: string, generation: number): void {
    const note = this.#notes.get(home);
    const taken: Taken = note === undefined ? { generation } : { generation, note };
    this.#options.facts.put('takeover', home, taken);
  }

  #letGo(home: string, generation: number): void {
    this.#leftMs.set(home, this.#options.clock.monotonicMs());
    this.#whole.delete(home);
    // Two that do not hear each other take it in one generation. Whoever lets go has none of its calls, and the next process knows it.
    if (this.#taken.get(home) === generation) this.#writeDown(home, generation - 1);
    const isTaken = this.#untilTaken(home, generation);
    this.#leaving.set(home, isTaken);
    const { control, engine } = this.#options;
    const left = control.letGo(home, isTaken);
    void this.#try('callers of whom the partner knows nothing are called back', async () => {
      await isTaken;
      await this.#callBackUnknown(home, generation, left);
    });
    void this.#try('the SIP engine lets go its dialogs', () => engine.letGo(home, generation));
    void this.#try('the SIP engine forgets its dialogs', async () => {
      await isTaken;
      if (this.#isHere.get(home) !== true) await engine.forgetLeft(home, generation);
    });
  }

  /**
   * Two nodes that are cut off from each other both have the address, and the partner has its calls as they were when that began.
   * Those that have come here since nobody hears any more.
   */
  async #callBackUnknown(home: string, generation: number, left: readonly CallState[]): Promise<void> {
    const { control, partnerFacts, log } = this.#options;
    const own = [...this.#isHere.keys()].find((one) => this.#isHere.get(one) === true);
    if (left.length === 0 || own === undefined || partnerFacts === undefined) return;
    const taken = (await partnerFacts.all('takeover')).get(home) as Taken | undefined;
    if (taken?.generation !== generation || taken.note === undefined) return;
    const sinceWallMs = taken.note.atWallMs + CLOCKS_APART_MS;
    const there = await partnerFacts.all('call');
    const unknown = left.filter(
      ({ callId, openedWallMs }) => openedWallMs > sinceWallMs && !there.has(callId),
    );
    if (unknown.length === 0) return;
    log.warn(
      { home, calls: unknown.length },
      'the partner knows nothing of these calls, they are called back',
    );
    for (const call of unknown) control.callbacks.keepLost({ ...call, home: own });
  }

  /** What this node has let go of the address is at the partner, or here again; or nobody has asked for it for 10 s. */
  async untilLeft(home: string): Promise<void> {
    await this.#leaving.get(home);
  }

  async #untilTaken(home: string, generation: number): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + LEFT_MS_MAX;
    await clock.sleep(LEFT_MS);
    while (clock.monotonicMs() < untilMs && !(await this.#isAtPartner(home, generation)))
      await clock.sleep(ASK_TAKEN_EVERY_MS);
  }

  async #isAtPartner(home: string, generation: number): Promise<boolean> {
    const { partnerFacts } = this.#options;
    if (this.#isHere.get(home) === true || partnerFacts === undefined) return true;
    try {
      return await this.#wasTaken(partnerFacts, home, generation);
    } catch {
      return false;
    }
  }

  /** @returns whether all of its calls are here */
  async #run(home: string, generation: number, isPlanned: boolean): Promise<boolean> {
    const { control, signalling, clock, log } = this.#options;
    const [startMs, atWallMs] = [clock.monotonicMs(), clock.wallMs()];
    // A partner that lives writes down what it did last: a seat that has just answered would be cut off.
    if (control.partner.isUp) await clock.sleep(PARTNER_WRITES_MS);
    const engine = this.#insist(home, 'the SIP engine takes over its dialogs', async () =>
      this.#options.engine.takeOver(home, generation, await this.#isUntaken(home, generation)),
    );
    const relay = this.#try('the relay takes over its media', () => this.#options.media.takeOver());
    // Without it nobody would know whose the dialogs are, and they would be ended.
    const past = await this.#insist(home, "the partner's calls are read", () =>
      this.#readPast(home, generation),
    );
    if (past === undefined || !this.#isStill(home, generation)) return false;
    void relay.then(() => this.#rekeyLost(past.calls, isPlanned));
    // Whoever waits has his clock back before a relay that hangs has been given up.
    await Promise.race([relay, clock.sleep(RELAY_MS_MAX)]);
    // Nobody would let them go any more.
    if (!this.#isStill(home, generation)) return false;
    await adoptCalls(past, {
      control,
      signalling,
      clock,
      log,
      isReady: Promise.all([engine, relay]),
      isPartnerThere: () => control.partner.isUp,
      alive: this.#arrived.alive,
      isMoreComing: () => this.#waiting > 0,
    });
    // Whoever has it now, or had it in between, knows who is on the line.
    if (!this.#hasStayed(home, startMs)) return false;
    const tookMs = Math.round(clock.monotonicMs() - startMs);
    const kept = control.calls.filter(({ callId }) => past.calls.some((one) => one.callId === callId));
    const lost = past.calls.length - kept.length;
    log.info({ home, generation, kept: kept.length, lost, tookMs }, 'calls of the address go on here');
    this.#note({ home, generation, atWallMs, isPlanned, kept: kept.length, lost, tookMs });
    // Live state of the node that has gone may have died with it, or before it: the relay has no copy then.
    void this.#options.media.findLost();
    this.#options.onTaken();
    this.#arrived = { ...this.#arrived, calls: [...(this.#arrived.calls ?? []), ...past.calls] };
    return true;
  }

  /** Nothing more comes: who is missing now has hung up, also where the last address has gone again. */
  #closeArrived(): void {
    const { control } = this.#options;
    const { calls, alive } = this.#arrived;
    this.#arrived = { alive: new Set() };
    if (calls !== undefined || alive.size > 0) control.goOn(alive, true);
    if (calls === undefined) return;
    const here = calls.filter(({ home }) => this.#isHere.get(home) === true);
    for (const call of here) if (isLost(call, alive)) control.callbacks.keepLost(call);
    // Before that, seats in calls that were still to come would be free.
    void this.#settle();
  }

  /**
   * Fresh keys cost some packets, and a phone that cannot be reached has none: only who might hear nothing gets them. That is found
   * out while the dialogs are still being taken over, before music and ringing keep the relay busy.
   */
  #rekeyLost(calls: readonly CallState[], isPlanned: boolean): Promise<void> {
    const { control, counters, log } = this.#options;
    return counters.compare(calls, isPlanned, (mediaCallIds) => {
      log.info({ calls: mediaCallIds.size }, 'the relay may have lost count of encrypted calls');
      void this.#untilAllHere().then(() => control.rekey(mediaCallIds));
    });
  }

  /** The other address may come meanwhile, with a party of these calls. */
  async #untilAllHere(): Promise<void> {
    const running = this.#running;
    await running;
    if (running !== this.#running) await this.#untilAllHere();
  }

  /** In the first generation nobody has had the address before: a site was switched on. */
  #note(note: Omit<TakeoverNote, 'from' | 'to'>): void {
    const { node, partner, journal } = this.#options;
    if (partner === undefined || note.generation === 1) return;
    const whole = { ...note, from: partner, to: node };
    this.#notes.set(note.home, whole);
    journal.audit(auditTakeover(whole));
  }

  #isStill(home: string, generation: number): boolean {
    return this.#isHere.get(home) === true && this.#taken.get(home) === generation;
  }

  #hasStayed(home: string, sinceMs: number): boolean {
    return this.#isHere.get(home) === true && (this.#leftMs.get(home) ?? -Infinity) <= sinceMs;
  }

  /** A partner that lives has calls at these seats as well, and says so. */
  async #settle(): Promise<void> {
    const { control, clock } = this.#options;
    if (control.partner.isUp) {
      control.partner.tell({ kind: 'again' });
      await clock.sleep(PARTNER_SAYS_MS);
    }
    control.settleSeats();
  }

  async #readPast(home: string, generation: number): Promise<PastCalls> {
    const { partnerFacts, control } = this.#options;
    if (partnerFacts === undefined) return NO_PAST;
    const seats = await partnerFacts.all('seat');
    control.seats.together(() => {
      for (const [seatId, fact] of seats) control.seats.inherit(seatId, readSeat(seatId, fact));
    });
    const { calls, entries } = await this.#readCalls(partnerFacts, home, generation);
    const isHere = ({ callback }: QueueEntry): boolean => callback === undefined || callback.home === home;
    return {
      calls: calls.filter((call) => call.home === home),
      entries: new Map([...entries].filter(([, entry]) => isHere(entry))),
    };
  }

  /**
   * An address that comes back within seconds may have been at a partner that had not taken over its calls yet: they are
   * where they were then, in this node's own live state, which keeps them for a while (call-control.ts, letGo).
   */
  async #readCalls(
    partnerFacts: Pick<LiveFactsPort, 'all'>,
    home: string,
    generation: number,
  ): Promise<PastCalls> {
    const past = await readPastCalls(partnerFacts);
    if (await this.#wasTaken(partnerFacts, home, generation - 1)) return past;
    const own = await readPastCalls(this.#options.facts);
    const isKnown = new Set(past.calls.map(({ callId }) => callId));
    const left = own.calls.filter((call) => call.home === home && !isKnown.has(call.callId));
    const isLeft = new Set(left.map(({ callId }) => callId));
    if (left.length > 0)
      this.#options.log.warn({ home, calls: left.length }, 'the partner had not taken over these calls yet');
    const places = [...own.entries].filter(([id, { callback }]) =>
      callback === undefined ? isLeft.has(id) : callback.home === home && !past.entries.has(id),
    );
    return { calls: [...past.calls, ...left], entries: new Map([...past.entries, ...places]) };
  }

  /** The partner says so when all of its calls go on there. */
  async #wasTaken(
    partnerFacts: Pick<LiveFactsPort, 'all'>,
    home: string,
    generation: number,
  ): Promise<boolean> {
    const last = (await partnerFacts.all('takeover')).get(home) as Taken | undefined;
    return (last?.generation ?? 0) >= generation;
  }

  /**
   * The partner had the address for a moment, and none of its calls. Of those that it had taken its own dialogs are newer. An
   * address that has not been away just now is not asked about: its dialogs wait for nobody.
   */
  async #isUntaken(home: string, generation: number): Promise<boolean> {
    const { partnerFacts, clock } = this.#options;
    const isJustBack = clock.monotonicMs() - (this.#leftMs.get(home) ?? -Infinity) < LEFT_MS_MAX;
    if (!isJustBack || partnerFacts === undefined) return false;
    if (await this.#wasTaken(partnerFacts, home, generation - 1)) return false;
    return (await readPastCalls(partnerFacts)).calls.every((call) => call.home !== home);
  }

  /** What the calls cannot go on without is tried for as long as the address is here. @returns undefined: it has gone */
  async #insist<T>(home: string, what: string, act: () => Promise<T>): Promise<T | undefined> {
    const { clock, log } = this.#options;
    for (let tries = 0; this.#isHere.get(home) === true; tries += 1) {
      try {
        return await act();
      } catch (error) {
        // It was done, and the answer was lost.
        if (isOperatingError(error, 'SIP_STALE_GENERATION')) return undefined;
        if (tries === 0)
          log.error({ err: error, what }, 'a part of the takeover has failed, it is tried again');
        await clock.sleep(AGAIN_MS);
      }
    }
    return undefined;
  }

  /** One part that is ill costs what that part does. */
  async #try(what: string, act: () => Promise<unknown>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#options.log.error({ err: error, what }, 'a part of the takeover has failed');
    }
  }
}
