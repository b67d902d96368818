/**
 * Notifies subscribed phones: BLF for colleagues' seats (RFC 4235) and MWI for the voicemail and pending callbacks of
 * the seat's departments (RFC 3842). The last state sent on each subscription is remembered so that only changes are
 * notified.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { WaitingVoicemail } from '#cluster/contracts/call-control.js';
import type { CallState } from '../calls/model/call-types.js';
import type { Notice, SignallingPort } from '../ports/signalling-port.js';
import { dialogInfo, messageSummary, type BlfState } from './model/blf-notifications.js';

export interface BlfNotifierOptions {
  readonly signalling: Pick<SignallingPort, 'notify'>;
  /** Returns the ID of the seat with this extension. */
  readonly findSeat: (extension: string) => string | undefined;
  readonly calls: () => readonly CallState[];
  /** Returns the seats that are ringing for callbacks. */
  readonly ringingForCallbacks: () => readonly string[];
  /** Whether the seat is in a call on the partner. */
  readonly isBusyElsewhere: (seatId: string) => boolean;
  /** Returns the number of messages and pending callbacks in the seat's departments. */
  readonly countWaiting: (seatId: string, voicemails: readonly WaitingVoicemail[]) => number;
  /** Called when the set of seats ringing for local calls changes, because the partner has BLF subscribers too. */
  readonly onRinging: (seatIds: readonly string[]) => void;
  readonly clock: Clock;
}

const BATCH_DELAY_MS = 50;
/** Delays and paces a full refresh, because there may be thousands of subscriptions and calls come first. */
const REFRESH_ALL_DELAY_MS = 500;
const REFRESH_ALL_INTERVAL_MS = 1;

interface Watcher {
  readonly subscriptionId: string;
  readonly seatId: string;
  readonly extension: string;
  readonly event: string;
  /** The version of the next dialog-info document. */
  version: number;
  lastSentState: string;
}

export class BlfNotifier {
  readonly #options: BlfNotifierOptions;
  readonly #watchers = new Map<string, Watcher>();
  /** Seats that are ringing for the partner's calls. */
  #ringElsewhere: ReadonlySet<string> = new Set();
  #ringing: readonly string[] = [];
  #voicemails: readonly WaitingVoicemail[] = [];
  #timer: Timer | undefined;

  constructor(options: BlfNotifierOptions) {
    this.#options = options;
  }

  /** Returns the status for a SUBSCRIBE: 202, 404 for an unknown seat, or 489 for an unsupported event. */
  statusOf(target: string, event: string): number {
    if (event !== 'dialog' && event !== 'message-summary') return 489;
    return this.#options.findSeat(target) === undefined ? 404 : 202;
  }

  /**
   * Adds a subscription and notifies it.
   * @param isResumed Whether a previous process has notified it. The phone then ignores lower document versions.
   */
  add(subscriptionId: string, target: string, event: string, isResumed: boolean): void {
    const { findSeat, clock } = this.#options;
    const seatId = findSeat(target);
    if (seatId === undefined) return;
    // The last version is unknown, but versions grow by less than one per second, so the current time exceeds it.
    const version = isResumed ? Math.floor(clock.wallMs() / 1000) : 0;
    const watcher = { subscriptionId, seatId, extension: target, event, version, lastSentState: '' };
    this.#watchers.set(subscriptionId, watcher);
    this.#notify(watcher, true);
  }

  remove(subscriptionId: string): void {
    this.#watchers.delete(subscriptionId);
  }

  /** Sends the full state after a refresh (RFC 6665 4.4.1). */
  refresh(subscriptionId: string): void {
    const watcher = this.#watchers.get(subscriptionId);
    if (watcher !== undefined) this.#notify(watcher, true);
  }

  /** Schedules a check for changes, so that several are batched into one notification. */
  scheduleUpdate(): void {
    this.#timer ??= this.#options.clock.schedule(BATCH_DELAY_MS, () => {
      this.#timer = undefined;
      const states = this.#blfStates();
      this.#publishRinging(states);
      for (const watcher of this.#watchers.values()) this.#notify(watcher, false, states);
    });
  }

  /** Notifies every subscription again, because NOTIFYs sent while the SIP engine was unavailable were lost. */
  publishAll(): void {
    const { clock } = this.#options;
    for (const [index, watcher] of [...this.#watchers.values()].entries())
      clock.schedule(REFRESH_ALL_DELAY_MS + index * REFRESH_ALL_INTERVAL_MS, () => {
        if (this.#watchers.get(watcher.subscriptionId) === watcher) this.#notify(watcher, true);
      });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** The seats that are ringing for local calls, as last published to the partner. */
  get ringing(): readonly string[] {
    return this.#ringing;
  }

  setVoicemails(voicemails: readonly WaitingVoicemail[]): void {
    if (JSON.stringify(voicemails) !== JSON.stringify(this.#voicemails)) this.scheduleUpdate();
    this.#voicemails = voicemails;
  }

  onPartnerRinging(seatIds: readonly string[]): void {
    this.#ringElsewhere = new Set(seatIds);
    this.scheduleUpdate();
  }

  #publishRinging(states: ReadonlyMap<string, BlfState>): void {
    const ringing = [...states].flatMap(([seatId, state]) => (state === 'early' ? [seatId] : [])).toSorted();
    if (ringing.join() === this.#ringing.join()) return;
    this.#ringing = ringing;
    this.#options.onRinging(ringing);
  }

  #notify(watcher: Watcher, isForced: boolean, states = this.#blfStates()): void {
    const { event, seatId } = watcher;
    const { countWaiting, signalling } = this.#options;
    const state =
      event === 'dialog' ? this.#blfStateOf(seatId, states) : String(countWaiting(seatId, this.#voicemails));
    if (!isForced && state === watcher.lastSentState) return;
    watcher.lastSentState = state;
    const notice: Notice =
      event === 'dialog'
        ? dialogInfo(watcher.extension, state as BlfState, (watcher.version += 1) - 1)
        : messageSummary(Number(state));
    signalling.notify(watcher.subscriptionId, notice);
  }

  /** Being in a call takes precedence, because a busy seat may also ring for another call. */
  #blfStateOf(seatId: string, states: ReadonlyMap<string, BlfState>): BlfState {
    const state = states.get(seatId);
    if (state === 'confirmed' || this.#options.isBusyElsewhere(seatId)) return 'confirmed';
    return state ?? (this.#ringElsewhere.has(seatId) ? 'early' : 'terminated');
  }

  /** Returns the BLF state of each seat that is in or ringing for a local call. */
  #blfStates(): ReadonlyMap<string, BlfState> {
    const states = new Map<string, BlfState>();
    for (const seatId of this.#options.ringingForCallbacks()) states.set(seatId, 'early');
    for (const { caller, other, joining, ringing } of this.#options.calls()) {
      for (const { target } of Object.values(ringing))
        if (target.kind === 'seat' && !states.has(target.seatId)) states.set(target.seatId, 'early');
      for (const leg of [caller, other, joining?.leg])
        if (leg?.party.kind === 'seat') states.set(leg.party.seatId, 'confirmed');
    }
    return states;
  }
}
