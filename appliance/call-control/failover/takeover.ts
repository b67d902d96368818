/**
 * Moves calls with the service address on which they arrived (continuity rules 2, 3, 9 and 11): the new holder resumes
 * them and the old one hands them off. Level-triggered: it is repeatedly given the holder and generation of each
 * address, and takes over once per generation.
 *
 * The node service raises the generation first. Then, concurrently, the engine imports the dialogs, rtpengine takes
 * ownership of the partner's media (which it is already relaying), and the partner's calls, queue entries and seats are
 * read from the local replica. Finally the calls resume and are written to this node's own live state.
 */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { socketClient } from '#cluster/base/contract.js';
import type { TakeoverReport } from '#cluster/contracts/call-control-status.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { IdentityJournalPort } from '#cluster/store/identity/identity-port.js';
import { adoptCalls, NO_PAST, readPastCalls, type PastCalls } from './adopt-calls.js';
import type { CallRecovery } from './call-recovery.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { AttendedTransfers } from '../transfers/attended-transfer.js';
import type { Partner } from '../replication/partner-sync.js';
import type { CallState } from '../calls/model/call-types.js';
import type { SrtpCounterSync } from '../replication/srtp-counter-sync.js';
import type { MediaPort } from '../ports/media-port.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { Holding } from '../replication/address-ownership.js';
import type { Callers } from '../acd/model/callers.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { readSeat } from '../replication/model/decode-live-records.js';
import { findCutOff, listIds, type LastTakeover } from './model/find-cut-off.js';
import { auditTakeover } from './model/takeover-report.js';

/** The SIP engine's takeover commands. Each rejects on failure. */
export interface EnginePort {
  /**
   * Makes the engine own the dialogs of an address.
   * @param isNotTakenOver Whether the partner had not yet taken over the dialogs that this node handed off.
   */
  takeOver(homeNodeId: string, generation: number, isNotTakenOver: boolean): Promise<unknown>;
  /** Releases the dialogs, because the partner holds the address in this generation and is about to take them over. */
  release(homeNodeId: string, generation: number): Promise<unknown>;
  /** Deletes the released dialogs once the partner has taken them over. */
  forgetReleased(homeNodeId: string, generation: number): Promise<unknown>;
}

export interface TakeoverOptions {
  readonly node: string;
  /** The node that shares the addresses with this one, if any. */
  readonly partner: string | undefined;
  readonly control: {
    readonly recovery: CallRecovery;
    readonly calls: Pick<CallRegistry, 'states'>;
    readonly seats: Pick<SeatRegistry, 'areAllOurs' | 'batch' | 'inherit' | 'setHolder'>;
    readonly callbacks: Pick<CallbackService, 'listEntries' | 'requestForLostCall'>;
    readonly callbackCalls: Pick<CallbackCalls, 'onCutOff'>;
    readonly transfers: Pick<AttendedTransfers, 'adoptDetachedLegs'>;
    readonly partner: Pick<Partner, 'isUp' | 'send'>;
  };
  readonly signalling: Pick<SignallingPort, 'adoptLegs'>;
  readonly media: Pick<MediaPort, 'findLost' | 'takeOver'>;
  /** Checks whether encrypted calls can continue without a rekey. */
  readonly counters: Pick<SrtpCounterSync, 'compare'>;
  /** This node's own live state. */
  readonly liveRecords: Pick<LiveRecordsPort, 'put' | 'all'>;
  /** The local replica of the partner's live state; undefined if there is no partner. */
  readonly partnerRecords: Pick<LiveRecordsPort, 'all'> | undefined;
  readonly engine: EnginePort;
  /** This node's journal, which works without the store. */
  readonly journal: Pick<IdentityJournalPort, 'audit'>;
  /** Called when an address's calls have been taken over. rtpengine then owns all its former replicas. */
  readonly onTaken: () => void;
  /** No takeover starts until the previous process's calls have resumed. */
  readonly before: Promise<unknown>;
  readonly clock: Clock;
  readonly log: Log;
}

/** The takeover record in live state, keyed by home node ID. */
export interface TakeoverRecord extends LastTakeover {
  readonly generation: number;
  /** The report of the last takeover from the partner. */
  readonly note?: TakeoverReport | undefined;
}

/** Written before a takeover runs, for the next process in case this one does not live to complete it. */
interface TakeoverStart {
  readonly generation: number;
  /** Local calls of the address that are this new have arrived in this generation. Older ones may be stale. */
  readonly sinceWallMs: number;
}

interface Arrived {
  /** The calls taken over; undefined if no address has been. */
  readonly calls?: readonly CallState[];
  /** The legs that the SIP engine has confirmed. */
  readonly alive: Set<string>;
}

const ENGINE_TIMEOUT_MS = 3000;
const RETRY_MS = 100;
const PARTNER_RESYNC_WAIT_MS = 1000;
/** A healthy rtpengine responds in milliseconds. */
const RELAY_TIMEOUT_MS = 300;
/** The engine and call control keep handed-off state for at least this long, whatever the partner reports. */
const HANDOFF_RETENTION_MS = 5000;
/**
 * They keep it for up to this long if the partner does not confirm the takeover, because its call control may be
 * starting.
 */
const HANDOFF_RETENTION_MS_MAX = 10_000;
const HANDOFF_POLL_INTERVAL_MS = 1000;
/** Twice the interval for which writes are batched (redis-live-records.ts, redis-continuity.ts). */
const PARTNER_WRITES_MS = 10;

/** Whether the caller was connected when the node failed and has since disappeared without a BYE. */
function isLost({ caller, name }: CallState, alive: ReadonlySet<string>): boolean {
  return caller.isAnswered && name !== 'ended' && !alive.has(caller.legId);
}

function idsOf({ calls, entries }: PastCalls): readonly string[] {
  return listIds({ calls, entries: [...entries.values()] });
}

export function openEnginePort(path: string, clock: Clock): EnginePort {
  const ask = socketClient<SipEngineContract>({ path, deadlineMs: ENGINE_TIMEOUT_MS, clock });
  return {
    takeOver: (addressId, generation, isNotTakenOver) =>
      ask('takeOver', { addressId, generation, isNotTakenOver }),
    release: (addressId, generation) => ask('release', { addressId, generation }),
    forgetReleased: (addressId, generation) => ask('forgetReleased', { addressId, generation }),
  };
}

export class Takeover {
  readonly #options: TakeoverOptions;
  /** The generation in which each address was taken over, keyed by home node ID. */
  readonly #taken = new Map<string, number>();
  /** The last generation in which all of an address's calls were here, keyed by home node ID. */
  readonly #completed = new Map<string, number>();
  readonly #notes = new Map<string, TakeoverReport>();
  /** What the last takeover of each address has adopted, keyed by home node ID. */
  readonly #adoptedIds = new Map<string, readonly string[]>();
  /** The takeovers that previous processes started, keyed by home node ID. */
  #started: ReadonlyMap<string, unknown> = new Map();
  /** When each address moved to the partner, keyed by home node ID. */
  readonly #leftMs = new Map<string, number>();
  /** Resolves when the last handed-off state may be deleted, keyed by home node ID. */
  readonly #leaving = new Map<string, Promise<void>>();
  /**
   * Whether this node holds each address, keyed by home node ID. Unknown at first, because the previous process may
   * have had its calls.
   */
  readonly #isHere = new Map<string, boolean>();
  /** Serialises takeovers, because the engine hands out each dialog only once. */
  #running: Promise<unknown>;
  /** Number of addresses that have arrived and are waiting for their takeover. */
  #waiting = 0;
  /** What arrived with the preceding addresses, whose calls may have legs on the waiting ones. */
  #arrived: Arrived = { alive: new Set() };

  /** `options.before` delays all takeovers until the previous process's calls have resumed. */
  constructor(options: TakeoverOptions) {
    this.#options = options;
    this.#running = options.before;
  }

  /** Resolves when all takeovers requested so far have finished. */
  get settled(): Promise<unknown> {
    return this.#running;
  }

  /** The last takeover of each address by this node. */
  get notes(): readonly TakeoverReport[] {
    return [...this.#notes.values()];
  }

  /** Runs an action exclusively of takeovers, because the engine hands out each dialog only once. */
  runExclusive<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#running.then(act);
    this.#running = done.catch(() => undefined);
    return done;
  }

  /** Loads the previous process's takeover records. Without them the partner's stale calls would replace ours. */
  async restore(): Promise<void> {
    const { liveRecords, clock, log } = this.#options;
    for (;;) {
      try {
        for (const [homeNodeId, taken] of await liveRecords.all('takeover')) {
          const { generation, note, adoptedIds } = taken as TakeoverRecord;
          this.#taken.set(homeNodeId, generation);
          this.#completed.set(homeNodeId, generation);
          if (note !== undefined) this.#notes.set(homeNodeId, note);
          if (adoptedIds !== undefined) this.#adoptedIds.set(homeNodeId, adoptedIds);
        }
        this.#started = await liveRecords.all('takeoverStart');
        return;
      } catch (error) {
        log.debug({ err: error }, 'failed to read the takeover records; retrying');
        await clock.sleep(RETRY_MS);
      }
    }
  }

  onHolder({ homeNodeId, holder, generation, isPlanned = false, ownedFrom = generation }: Holding): void {
    const { node, control } = this.#options;
    const known = this.#taken.get(homeNodeId);
    const isNew = holder === node && (known === undefined || known < generation);
    // The partner held the address in between, unseen by this process because it or its node was stalled. The calls
    // here are then outdated.
    if (isNew && known !== undefined && known < ownedFrom - 1 && this.#isHere.get(homeNodeId) === true)
      this.onHolder({ homeNodeId, holder: this.#options.partner ?? '', generation: ownedFrom - 1 });
    // Hold the seats before dispatching them, because the callers queued on that address came first.
    if (isNew) control.recovery.holdSeats(`address ${homeNodeId}`);
    control.seats.setHolder(homeNodeId, holder, generation);
    const wasHere = this.#isHere.get(homeNodeId);
    this.#isHere.set(homeNodeId, holder === node);
    if (holder !== node) {
      if (wasHere !== false) this.#handOff(homeNodeId, generation);
      return;
    }
    if (!isNew) return;
    this.#taken.set(homeNodeId, generation);
    this.#persistStart(homeNodeId, generation);
    this.#waiting += 1;
    this.#running = this.#running
      .then(async () => {
        this.#waiting -= 1;
        // No takeover is needed if the address stayed here or was briefly unheld; another holder would have used a
        // generation of its own.
        const isOurs = (this.#completed.get(homeNodeId) ?? -Infinity) >= ownedFrom - 1;
        if (!isOurs && !(await this.#run(homeNodeId, generation, isPlanned))) return;
        this.#completed.set(homeNodeId, generation);
        // Record the takeover, or the next process would replace our calls with the partner's stale ones. If the
        // address has moved on, record nothing, so that the partner sees that the calls were not taken over.
        if (this.#isHere.get(homeNodeId) === true) this.#persistTakeover(homeNodeId, generation);
      })
      .then(() => {
        if (this.#waiting === 0) this.#closeArrived();
      })
      .catch((error: unknown) => {
        this.#options.log.error({ err: error, homeNodeId }, 'takeover of a service address failed');
      })
      .finally(() => {
        control.recovery.releaseSeats(`address ${homeNodeId}`);
        // The link may have broken before the address arrived; the callers that were unknown then have now arrived with
        // it.
        if (!control.seats.areAllOurs) return;
        control.recovery.releaseSeats('link');
        control.recovery.releaseSeats('otherAddress');
      });
  }

  #findStart(homeNodeId: string, generation: number): TakeoverStart | undefined {
    const start = this.#started.get(homeNodeId) as TakeoverStart | undefined;
    return start?.generation === generation ? start : undefined;
  }

  #persistStart(homeNodeId: string, generation: number): void {
    if (this.#findStart(homeNodeId, generation) !== undefined) return;
    const { control, liveRecords, clock } = this.#options;
    // Calls reach the address a moment before this process learns that it holds it.
    const early = control.calls.states.filter((call) => call.homeNodeId === homeNodeId);
    const sinceWallMs = Math.min(clock.wallMs(), ...early.map(({ openedWallMs }) => openedWallMs));
    liveRecords.put('takeoverStart', homeNodeId, { generation, sinceWallMs } satisfies TakeoverStart);
  }

  #persistTakeover(homeNodeId: string, generation: number): void {
    const note = this.#notes.get(homeNodeId);
    const adoptedIds = this.#adoptedIds.get(homeNodeId);
    const taken: TakeoverRecord = { generation, ...(note && { note }), ...(adoptedIds && { adoptedIds }) };
    this.#options.liveRecords.put('takeover', homeNodeId, taken);
  }

  #handOff(homeNodeId: string, generation: number): void {
    this.#leftMs.set(homeNodeId, this.#options.clock.monotonicMs());
    this.#completed.delete(homeNodeId);
    // During a partition both nodes can take the address in the same generation. The one that releases it has none of
    // its calls, which the next process must know.
    if (this.#taken.get(homeNodeId) === generation) this.#persistTakeover(homeNodeId, generation - 1);
    const isTaken = this.#untilTaken(homeNodeId, generation);
    this.#leaving.set(homeNodeId, isTaken);
    const { control, engine } = this.#options;
    const entries = control.callbacks.listEntries(homeNodeId);
    const calls = control.recovery.handOff(homeNodeId, isTaken);
    void this.#try('request callbacks for calls unknown to the partner', () =>
      this.#callBackUnknown(homeNodeId, generation, { calls, entries }),
    );
    void this.#try('release SIP dialogs', () => engine.release(homeNodeId, generation));
    void this.#try('delete released SIP dialogs', async () => {
      await isTaken;
      if (this.#isHere.get(homeNodeId) !== true) await engine.forgetReleased(homeNodeId, generation);
    });
  }

  /** Has the callers called back whom the partner has never had. A callback needs an address, so its holder does that. */
  async #callBackUnknown(homeNodeId: string, generation: number, left: Callers): Promise<void> {
    const { control, partnerRecords, log } = this.#options;
    const fromPartner = this.#adoptedIds.get(homeNodeId) ?? [];
    await this.untilHandedOff(homeNodeId);
    if (listIds(left).length === 0 || partnerRecords === undefined) return;
    const taken = (await partnerRecords.all('takeover')).get(homeNodeId) as TakeoverRecord | undefined;
    if (taken === undefined || taken.generation < generation) return;
    const { calls, entries } = findCutOff(left, taken, [
      ...idsOf(await readPastCalls(partnerRecords)),
      ...listIds({ calls: control.calls.states, entries: [] }),
      ...fromPartner,
      // The address may be back already.
      ...(this.#adoptedIds.get(homeNodeId) ?? []),
    ]);
    if (calls.length + entries.length === 0) return;
    log.warn(
      { homeNodeId, calls: calls.length, callbacks: entries.length },
      'handed-off calls are unknown to the partner; requesting callbacks',
    );
    const own = [...this.#isHere.keys()].find((one) => this.#isHere.get(one) === true);
    if (own !== undefined) control.callbackCalls.onCutOff({ calls, entries }, own);
    else
      // One message for each, because the link limits their size.
      for (const callers of [
        ...entries.map((entry) => ({ calls: [], entries: [entry] })),
        ...calls.map((call) => ({ calls: [call], entries: [] })),
      ])
        control.partner.send({ kind: 'cutOff', callers, homeNodeId });
  }

  /**
   * Waits until the handed-off state of an address has been taken over by the partner, is back here, or has gone
   * unclaimed for 10 s.
   */
  async untilHandedOff(homeNodeId: string): Promise<void> {
    await this.#leaving.get(homeNodeId);
  }

  async #untilTaken(homeNodeId: string, generation: number): Promise<void> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + HANDOFF_RETENTION_MS_MAX;
    await clock.sleep(HANDOFF_RETENTION_MS);
    while (clock.monotonicMs() < untilMs && !(await this.#isAtPartner(homeNodeId, generation)))
      await clock.sleep(HANDOFF_POLL_INTERVAL_MS);
  }

  async #isAtPartner(homeNodeId: string, generation: number): Promise<boolean> {
    const { partnerRecords } = this.#options;
    if (this.#isHere.get(homeNodeId) === true || partnerRecords === undefined) return true;
    try {
      return await this.#wasTaken(partnerRecords, homeNodeId, generation);
    } catch {
      return false;
    }
  }

  /**
   * Performs one takeover.
   * @returns Whether all of the address's calls are now here.
   */
  async #run(homeNodeId: string, generation: number, isPlanned: boolean): Promise<boolean> {
    const { control, signalling, clock, log } = this.#options;
    const [startMs, atWallMs] = [clock.monotonicMs(), clock.wallMs()];
    // The addresses of a failed node arrive one by one, and the earliest caller may be on the last. A partner that is
    // still running ends this hold by answering the resync that follows the takeover.
    if (!isPlanned && generation > 1 && !control.seats.areAllOurs) control.recovery.holdSeats('otherAddress');
    // Let a live partner flush its last writes; otherwise a seat that has just answered would be cut off.
    if (control.partner.isUp) await clock.sleep(PARTNER_WRITES_MS);
    const engine = this.#retryWhileHeld(homeNodeId, 'take over SIP dialogs', async () =>
      this.#options.engine.takeOver(
        homeNodeId,
        generation,
        await this.#isNotTakenOver(homeNodeId, generation),
      ),
    );
    const relay = this.#try('take over rtpengine sessions', () => this.#options.media.takeOver());
    // Keep retrying: without these records the dialogs would belong to no call and be ended.
    const past = await this.#retryWhileHeld(homeNodeId, "read the partner's calls", () =>
      this.#readPast(homeNodeId, generation),
    );
    if (past === undefined || !this.#isStillHeld(homeNodeId, generation)) return false;
    void relay.then(() => this.#rekeyLost(past.calls, isPlanned));
    // Bound the wait, so that queued callers are restored before a hung rtpengine times out.
    await Promise.race([relay, clock.sleep(RELAY_TIMEOUT_MS)]);
    // If the address has already left, nothing would hand these calls off again.
    if (!this.#isStillHeld(homeNodeId, generation)) return false;
    this.#adoptedIds.set(homeNodeId, idsOf(past));
    await adoptCalls(past, {
      control,
      signalling,
      clock,
      log,
      isReady: Promise.all([engine, relay]),
      isPartnerUp: () => control.partner.isUp,
      alive: this.#arrived.alive,
      isAnotherTakeoverPending: () => this.#waiting > 0,
    });
    // If the address left in the meantime, its later holder knows which legs exist.
    if (!this.#hasStayed(homeNodeId, startMs)) return false;
    control.recovery.removeUnreturned(homeNodeId);
    const tookMs = Math.round(clock.monotonicMs() - startMs);
    const kept = control.calls.states.filter(({ callId }) => past.calls.some((one) => one.callId === callId));
    const lost = past.calls.length - kept.length;
    log.info({ homeNodeId, generation, kept: kept.length, lost, tookMs }, 'takeover completed');
    this.#recordTakeover({ homeNodeId, generation, atWallMs, isPlanned, kept: kept.length, lost, tookMs });
    // The failed node's live state may have failed with it or earlier, in which case rtpengine has no replica of some
    // calls.
    void this.#options.media.findLost();
    this.#options.onTaken();
    this.#arrived = { ...this.#arrived, calls: [...(this.#arrived.calls ?? []), ...past.calls] };
    return true;
  }

  /**
   * Finishes once no more addresses are pending. Legs still missing have hung up, even if the last address has left
   * again.
   */
  #closeArrived(): void {
    const { control } = this.#options;
    const { calls, alive } = this.#arrived;
    this.#arrived = { alive: new Set() };
    if (calls !== undefined || alive.size > 0) control.recovery.resumeExpected(alive, true);
    if (calls === undefined) return;
    const here = calls.filter(({ homeNodeId }) => this.#isHere.get(homeNodeId) === true);
    for (const call of here) if (isLost(call, alive)) control.callbacks.requestForLostCall(call);
    // Settling earlier would free seats whose calls were still to arrive.
    void this.#settle();
  }

  /**
   * Rekeys only the calls that may have lost audio, because a rekey drops a few packets and fails for an unreachable
   * phone. The check runs while the dialogs are being taken over, before music and ringing keep rtpengine busy.
   */
  #rekeyLost(calls: readonly CallState[], isPlanned: boolean): Promise<void> {
    const { control, counters, log } = this.#options;
    return counters.compare(calls, isPlanned, (mediaCallIds) => {
      log.info({ calls: mediaCallIds.size }, 'SRTP counters may be out of sync; rekeying');
      void this.#untilAllHere().then(() => control.recovery.rekey(mediaCallIds));
    });
  }

  /** Waits for all takeovers, because the other address may arrive meanwhile with a leg of these calls. */
  async #untilAllHere(): Promise<void> {
    const running = this.#running;
    await running;
    if (running !== this.#running) await this.#untilAllHere();
  }

  /** Records a takeover. Generations 0 and 1 are skipped, because they only mean that the site was switched on. */
  #recordTakeover(note: Omit<TakeoverReport, 'from' | 'to'>): void {
    const { node, partner, journal } = this.#options;
    if (partner === undefined || note.generation <= 1) return;
    const whole = { ...note, from: partner, to: node };
    this.#notes.set(note.homeNodeId, whole);
    journal.audit(auditTakeover(whole));
  }

  #isStillHeld(homeNodeId: string, generation: number): boolean {
    return this.#isHere.get(homeNodeId) === true && this.#taken.get(homeNodeId) === generation;
  }

  #hasStayed(homeNodeId: string, sinceMs: number): boolean {
    return this.#isHere.get(homeNodeId) === true && (this.#leftMs.get(homeNodeId) ?? -Infinity) <= sinceMs;
  }

  /** Frees idle seats after giving a live partner time to report its calls on them. */
  async #settle(): Promise<void> {
    const { control, clock } = this.#options;
    if (control.partner.isUp) {
      control.partner.send({ kind: 'again' });
      await clock.sleep(PARTNER_RESYNC_WAIT_MS);
    }
    control.recovery.settleSeats();
  }

  async #readPast(homeNodeId: string, generation: number): Promise<PastCalls> {
    const { partnerRecords, control } = this.#options;
    if (partnerRecords === undefined) return NO_PAST;
    const seats = await partnerRecords.all('seat');
    control.seats.batch(() => {
      for (const [seatId, record] of seats) control.seats.inherit(seatId, readSeat(seatId, record));
    });
    const { calls, entries } = await this.#readCalls(partnerRecords, homeNodeId, generation);
    const isHere = ({ callback }: QueueEntry): boolean =>
      callback === undefined || callback.homeNodeId === homeNodeId;
    return {
      calls: calls.filter((call) => call.homeNodeId === homeNodeId),
      entries: new Map([...entries].filter(([, entry]) => isHere(entry))),
    };
  }

  /**
   * Reads the calls to take over. Two kinds are only in this node's own live state: those that the partner had not taken
   * over when the address returned within seconds (`handOff` in call-recovery.ts keeps them for a while), and those that
   * arrived while a previous process was performing this same takeover.
   */
  async #readCalls(
    partnerRecords: Pick<LiveRecordsPort, 'all'>,
    homeNodeId: string,
    generation: number,
  ): Promise<PastCalls> {
    const past = await readPastCalls(partnerRecords);
    const wasTaken = await this.#wasTaken(partnerRecords, homeNodeId, generation - 1);
    const sinceWallMs = wasTaken ? this.#findStart(homeNodeId, generation)?.sinceWallMs : -Infinity;
    if (sinceWallMs === undefined) return past;
    const own = await readPastCalls(this.#options.liveRecords);
    const isKnown = new Set(past.calls.map(({ callId }) => callId));
    const left = own.calls.filter(
      (call) =>
        call.homeNodeId === homeNodeId && call.openedWallMs >= sinceWallMs && !isKnown.has(call.callId),
    );
    const isLeft = new Set(left.map(({ callId }) => callId));
    if (left.length > 0)
      this.#options.log.warn(
        { homeNodeId, calls: left.length },
        'the partner does not have these calls; resuming them from local live state',
      );
    const entries = [...own.entries].filter(([id, { callback, enteredWallMs }]) =>
      callback === undefined
        ? isLeft.has(id)
        : callback.homeNodeId === homeNodeId && enteredWallMs >= sinceWallMs && !past.entries.has(id),
    );
    return { calls: [...past.calls, ...left], entries: new Map([...past.entries, ...entries]) };
  }

  /** Checks the record that the partner writes once all of the address's calls have resumed there. */
  async #wasTaken(
    partnerRecords: Pick<LiveRecordsPort, 'all'>,
    homeNodeId: string,
    generation: number,
  ): Promise<boolean> {
    const last = (await partnerRecords.all('takeover')).get(homeNodeId) as TakeoverRecord | undefined;
    return (last?.generation ?? 0) >= generation;
  }

  /**
   * Whether the partner held the address briefly without taking over any of its calls. If it took some, its dialogs are
   * the newer ones. An address that has not left recently is not checked, so that its dialogs are not delayed.
   */
  async #isNotTakenOver(homeNodeId: string, generation: number): Promise<boolean> {
    const { partnerRecords, clock } = this.#options;
    const isJustBack =
      clock.monotonicMs() - (this.#leftMs.get(homeNodeId) ?? -Infinity) < HANDOFF_RETENTION_MS_MAX;
    if (!isJustBack || partnerRecords === undefined) return false;
    if (await this.#wasTaken(partnerRecords, homeNodeId, generation - 1)) return false;
    return (await readPastCalls(partnerRecords)).calls.every((call) => call.homeNodeId !== homeNodeId);
  }

  /**
   * Retries an essential step for as long as this node holds the address.
   * @returns undefined if the address has left.
   */
  async #retryWhileHeld<T>(homeNodeId: string, what: string, act: () => Promise<T>): Promise<T | undefined> {
    const { clock, log } = this.#options;
    for (let tries = 0; this.#isHere.get(homeNodeId) === true; tries += 1) {
      try {
        return await act();
      } catch (error) {
        // The step succeeded earlier but its response was lost.
        if (isOperatingError(error, 'SIP_STALE_GENERATION')) return undefined;
        if (tries === 0) log.error({ err: error, what }, 'takeover step failed; retrying');
        await clock.sleep(RETRY_MS);
      }
    }
    return undefined;
  }

  /** Runs an optional step, so that its failure does not stop the rest. */
  async #try(what: string, act: () => Promise<unknown>): Promise<void> {
    try {
      await act();
    } catch (error) {
      this.#options.log.error({ err: error, what }, 'takeover step failed');
    }
  }
}
