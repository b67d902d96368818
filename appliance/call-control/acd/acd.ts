/** Runs the queues of this node: keeps their state, wakes them when time does something, hands on what they decide. */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { LiveFactsPort } from '../../../cluster/live-state/live-records-port.js';
import { moveTimes } from '../calls/model/clock-offset.js';
import type { DispatchSettings } from './model/dispatch-settings.js';
import { nextDispatchState, openDispatch } from './model/dispatch-state.js';
import type { DispatchEffect, DispatchEvent, DispatchState } from './model/dispatch-types.js';
import { nextDispatchDeadline } from './model/pass-time.js';
import { isFree, type Seat } from './model/seat.js';
import type { QueueMessage } from './model/queue-messages.js';

export interface DispatcherOptions {
  readonly node: string;
  readonly settings: DispatchSettings;
  readonly clock: Clock;
  readonly log: Log;
  readonly facts: Pick<LiveFactsPort, 'put' | 'remove'>;
  /** For the partner: our callers and seats as they are now. */
  readonly onTell: (message: QueueMessage) => void;
  readonly onEffect: (effect: DispatchEffect) => void;
}

export class Dispatcher {
  readonly #options: DispatcherOptions;
  readonly #events: DispatchEvent[] = [];
  #state: DispatchState;
  #timer: Timer | undefined;
  /** What the timer was set for. */
  #timed: DispatchState | undefined;
  /** The moment of the last step: what fell due since is still to be done. */
  #steppedWallMs = 0;
  #isRunning = false;

  constructor(options: DispatcherOptions) {
    this.#options = options;
    this.#state = openDispatch(options.node, options.settings);
  }

  get state(): DispatchState {
    return this.#state;
  }

  /** What an effect brings about comes after the effects of the event before it. */
  apply(event: DispatchEvent): void {
    this.#events.push(event);
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) this.#step(next);
    } finally {
      this.#isRunning = false;
    }
    this.#arm();
  }

  onClockSet(byMs: number): void {
    const before = this.#state;
    this.#state = { ...moveTimes(before, byMs), settings: before.settings };
    this.#steppedWallMs += byMs;
    this.#keepEntries(before.entries, this.#state.entries);
    this.#arm();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #step(event: DispatchEvent): void {
    const { clock, log, onEffect, onTell } = this.#options;
    const before = this.#state;
    this.#steppedWallMs = clock.wallMs();
    const { state, effects } = nextDispatchState(before, event, this.#steppedWallMs);
    this.#state = state;
    // What a seat of the partner's did goes first: the entry that it rang for must not be gone before (rule 16).
    for (const effect of effects) if (effect.kind === 'rang') onEffect(effect);
    // Between two messages the partner must not see more free seats than there are: it would give away the reserve.
    const seats = this.#findChanged(before.seats, state.seats);
    for (const seat of seats) if (!isFree(seat)) onTell({ kind: 'seat', seat });
    this.#keepEntries(before.entries, state.entries);
    for (const seat of seats) if (isFree(seat)) onTell({ kind: 'seat', seat });
    if (event.kind === 'callHandled') this.#tellHandling(event.departmentId);
    for (const effect of effects) {
      if (effect.kind === 'ignored')
        log.debug({ event: effect.event, why: effect.why }, 'queue has nothing to do');
      else if (effect.kind !== 'rang') onEffect(effect);
    }
  }

  /** Places in the queue are facts, not memories of this process. The partner keeps its own. */
  #keepEntries(before: DispatchState['entries'], now: DispatchState['entries']): void {
    if (before === now) return;
    const { node, facts, onTell } = this.#options;
    for (const entry of Object.values(now))
      if (before[entry.callId] !== entry && entry.mediaNode === node) {
        facts.put('queueEntry', entry.callId, entry);
        onTell({ kind: 'entry', entry });
      }
    for (const { callId, mediaNode } of Object.values(before))
      if (now[callId] === undefined && mediaNode === node) {
        facts.remove('queueEntry', callId);
        onTell({ kind: 'entryGone', callId });
      }
  }

  /** Of the seats that this node dispatches. */
  #findChanged(before: DispatchState['seats'], now: DispatchState['seats']): readonly Seat[] {
    if (before === now) return [];
    const { node } = this.#options;
    return Object.values(now).filter((seat) => seat.dispatchNode === node && before[seat.seatId] !== seat);
  }

  /** What the partner has told is not told back. */
  #tellHandling(departmentId: string): void {
    const times = this.#state.handling[departmentId];
    if (times !== undefined) this.#options.onTell({ kind: 'handling', departmentId, times });
  }

  #arm(): void {
    const { clock } = this.#options;
    const [now, timed] = [this.#state, this.#timed];
    // Most events are of seats, for which no time runs.
    if (now.entries === timed?.entries && now.asked === timed.asked && now.settings === timed.settings)
      return;
    this.#timed = now;
    this.#timer?.cancel();
    const deadlineWallMs = nextDispatchDeadline(now, this.#steppedWallMs);
    if (deadlineWallMs === undefined) return;
    this.#timer = clock.schedule(deadlineWallMs - clock.wallMs(), () => {
      this.#timed = undefined;
      this.apply({ kind: 'tick' });
    });
  }
}
