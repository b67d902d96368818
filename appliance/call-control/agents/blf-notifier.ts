/**
 * Phones that watch seats: a lamp for each colleague (RFC 4235), and for who waits to be called back in the departments of
 * the seat (RFC 3842). What a subscription was told last is remembered, so that a phone hears of changes alone.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { CallState } from '../calls/model/call-types.js';
import type { Notice, SignallingPort } from '../ports/signalling-port.js';
import { dialogInfo, messageSummary, type LampState } from './model/blf-notifications.js';

export interface WatchersOptions {
  readonly signalling: Pick<SignallingPort, 'notify'>;
  /** Seat by what is dialled to reach it. */
  readonly findSeat: (extension: string) => string | undefined;
  readonly calls: () => readonly CallState[];
  /** Of the seats that ring for who is called back. */
  readonly ringingForCallbacks: () => readonly string[];
  /** In a call at the partner. */
  readonly isBusyElsewhere: (seatId: string) => boolean;
  /** Who waits to be called back, in the departments of the seat. */
  readonly callbacksFor: (seatId: string) => number;
  /** Other seats than before ring for calls of this node: the partner has lamps, too. */
  readonly onRinging: (seatIds: readonly string[]) => void;
  readonly clock: Clock;
}

const LOOK_AFTER_MS = 50;
/** There may be thousands of lamps, and calls come first. */
const ALL_AFTER_MS = 500;
const ALL_EVERY_MS = 1;

interface Watcher {
  readonly subscriptionId: string;
  readonly seatId: string;
  readonly extension: string;
  readonly event: string;
  /** Of the documents that it was sent. */
  version: number;
  told: string;
}

export class Watchers {
  readonly #options: WatchersOptions;
  readonly #watchers = new Map<string, Watcher>();
  /** For calls of the partner. */
  #ringElsewhere: ReadonlySet<string> = new Set();
  #ringing: readonly string[] = [];
  #timer: Timer | undefined;

  constructor(options: WatchersOptions) {
    this.#options = options;
  }

  /** @returns the status of the answer: 202, 404 no such seat, 489 no such event */
  statusOf(target: string, event: string): number {
    if (event !== 'dialog' && event !== 'message-summary') return 489;
    return this.#options.findSeat(target) === undefined ? 404 : 202;
  }

  /** @param isResumed it has heard documents of a process that is gone, and takes none that is numbered below them */
  add(subscriptionId: string, target: string, event: string, isResumed: boolean): void {
    const { findSeat, clock } = this.#options;
    const seatId = findSeat(target);
    if (seatId === undefined) return;
    // Nobody knows how many there were; fewer than one a second.
    const version = isResumed ? Math.floor(clock.wallMs() / 1000) : 0;
    const watcher = { subscriptionId, seatId, extension: target, event, version, told: '' };
    this.#watchers.set(subscriptionId, watcher);
    this.#tell(watcher, true);
  }

  remove(subscriptionId: string): void {
    this.#watchers.delete(subscriptionId);
  }

  /** Whoever subscribes again wants to hear all of it again (RFC 6665 4.4.1). */
  refresh(subscriptionId: string): void {
    const watcher = this.#watchers.get(subscriptionId);
    if (watcher !== undefined) this.#tell(watcher, true);
  }

  /** Something may have changed: told soon, and many changes at once. */
  look(): void {
    this.#timer ??= this.#options.clock.schedule(LOOK_AFTER_MS, () => {
      this.#timer = undefined;
      const lamps = this.#lamps();
      this.#tellRinging(lamps);
      for (const watcher of this.#watchers.values()) this.#tell(watcher, false, lamps);
    });
  }

  /** The SIP engine is back: what was said while it was away has reached nobody. */
  tellAll(): void {
    const { clock } = this.#options;
    for (const [index, watcher] of [...this.#watchers.values()].entries())
      clock.schedule(ALL_AFTER_MS + index * ALL_EVERY_MS, () => {
        if (this.#watchers.get(watcher.subscriptionId) === watcher) this.#tell(watcher, true);
      });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Seats that ring for calls of this node, as the partner was told last. */
  get ringing(): readonly string[] {
    return this.#ringing;
  }

  onPartnerRinging(seatIds: readonly string[]): void {
    this.#ringElsewhere = new Set(seatIds);
    this.look();
  }

  #tellRinging(lamps: ReadonlyMap<string, LampState>): void {
    const ringing = [...lamps].flatMap(([seatId, state]) => (state === 'early' ? [seatId] : [])).toSorted();
    if (ringing.join() === this.#ringing.join()) return;
    this.#ringing = ringing;
    this.#options.onRinging(ringing);
  }

  #tell(watcher: Watcher, isWhole: boolean, lamps = this.#lamps()): void {
    const { event, seatId } = watcher;
    const { callbacksFor, signalling } = this.#options;
    const state = event === 'dialog' ? this.#lampOf(seatId, lamps) : String(callbacksFor(seatId));
    if (!isWhole && state === watcher.told) return;
    watcher.told = state;
    const notice: Notice =
      event === 'dialog'
        ? dialogInfo(watcher.extension, state as LampState, (watcher.version += 1) - 1)
        : messageSummary(Number(state));
    signalling.notify(watcher.subscriptionId, notice);
  }

  /** Whoever talks is rung for another call, at times. */
  #lampOf(seatId: string, lamps: ReadonlyMap<string, LampState>): LampState {
    const state = lamps.get(seatId);
    if (state === 'confirmed' || this.#options.isBusyElsewhere(seatId)) return 'confirmed';
    return state ?? (this.#ringElsewhere.has(seatId) ? 'early' : 'terminated');
  }

  /** Of the seats that are in calls of this node, or ring for one. */
  #lamps(): ReadonlyMap<string, LampState> {
    const lamps = new Map<string, LampState>();
    for (const seatId of this.#options.ringingForCallbacks()) lamps.set(seatId, 'early');
    for (const { caller, other, joining, ringing } of this.#options.calls()) {
      for (const { target } of Object.values(ringing))
        if (target.kind === 'seat' && !lamps.has(target.seatId)) lamps.set(target.seatId, 'early');
      for (const leg of [caller, other, joining?.leg])
        if (leg?.party.kind === 'seat') lamps.set(leg.party.seatId, 'confirmed');
    }
    return lamps;
  }
}
