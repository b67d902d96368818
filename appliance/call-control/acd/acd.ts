/** The ACD of this node: holds the queue state, runs its timers and forwards its decisions. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import type { DispatchSettings } from './model/dispatch-settings.js';
import { nextDispatchState, openDispatch } from './model/dispatch-state.js';
import type { DispatchEffect, DispatchEvent, DispatchState } from './model/dispatch-types.js';
import { nextDispatchDeadline } from './model/queue-deadlines.js';
import { isFree, type Seat } from './model/seat.js';
import type { QueueMessage } from './model/queue-messages.js';

export interface AcdOptions {
  readonly node: string;
  readonly settings: DispatchSettings;
  readonly clock: Clock;
  readonly log: Log;
  readonly liveRecords: Pick<LiveRecordsPort, 'put' | 'remove'>;
  /** Publishes changes to local queue entries and seats to the partner. */
  readonly onPublish: (message: QueueMessage) => void;
  readonly onEffect: (effect: DispatchEffect) => void;
}

export class Acd {
  readonly #options: AcdOptions;
  readonly #events: DispatchEvent[] = [];
  #state: DispatchState;
  #timer: Timer | undefined;
  /** The state for which the timer was last set. */
  #timed: DispatchState | undefined;
  /** Time of the last step. Deadlines after it have not been handled yet. */
  #steppedWallMs = 0;
  #isRunning = false;

  constructor(options: AcdOptions) {
    this.#options = options;
    this.#state = openDispatch(options.node, options.settings);
  }

  get state(): DispatchState {
    return this.#state;
  }

  /** Applies an event. An event raised by an effect is processed after all effects of the current event. */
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
    this.#state = { ...shiftTimestamps(before, byMs), settings: before.settings };
    this.#steppedWallMs += byMs;
    this.#persistEntries(before.entries, this.#state.entries);
    this.#arm();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #step(event: DispatchEvent): void {
    const { clock, log, onEffect, onPublish } = this.#options;
    const before = this.#state;
    this.#steppedWallMs = clock.wallMs();
    const { state, effects } = nextDispatchState(before, event, this.#steppedWallMs);
    this.#state = state;
    // Report on a seat rung for the partner first, while the entry that it rang for still exists (rule 16).
    for (const effect of effects) if (effect.kind === 'rang') onEffect(effect);
    // Publish busy seats before free ones. If the partner briefly saw too many free seats, it would use up the
    // emergency reserve.
    const seats = this.#findChanged(before.seats, state.seats);
    for (const seat of seats) if (!isFree(seat)) onPublish({ kind: 'seat', seat });
    this.#persistEntries(before.entries, state.entries);
    for (const seat of seats) if (isFree(seat)) onPublish({ kind: 'seat', seat });
    if (event.kind === 'callHandled') this.#publishHandlingTimes(event.departmentId);
    for (const effect of effects) {
      if (effect.kind === 'ignored') log.debug({ event: effect.event, why: effect.why }, 'ACD event ignored');
      else if (effect.kind !== 'rang') onEffect(effect);
    }
  }

  /** Writes changed local queue entries to live state and publishes them. The partner stores its own entries. */
  #persistEntries(before: DispatchState['entries'], now: DispatchState['entries']): void {
    if (before === now) return;
    const { node, liveRecords, onPublish } = this.#options;
    for (const entry of Object.values(now))
      if (before[entry.callId] !== entry && entry.mediaNode === node) {
        liveRecords.put('queueEntry', entry.callId, entry);
        onPublish({ kind: 'entry', entry });
      }
    for (const { callId, mediaNode } of Object.values(before))
      if (now[callId] === undefined && mediaNode === node) {
        liveRecords.remove('queueEntry', callId);
        onPublish({ kind: 'entryGone', callId });
      }
  }

  /** Returns the changed seats among those that this node dispatches. */
  #findChanged(before: DispatchState['seats'], now: DispatchState['seats']): readonly Seat[] {
    if (before === now) return [];
    const { node } = this.#options;
    return Object.values(now).filter((seat) => seat.dispatchNode === node && before[seat.seatId] !== seat);
  }

  /** Publishes handling times after a local call. Updates received from the partner are not echoed back. */
  #publishHandlingTimes(departmentId: string): void {
    const times = this.#state.handling[departmentId];
    if (times !== undefined) this.#options.onPublish({ kind: 'handling', departmentId, times });
  }

  #arm(): void {
    const { clock } = this.#options;
    const [now, timed] = [this.#state, this.#timed];
    // Most events change only seats, which have no deadlines.
    if ((['entries', 'asked', 'deferred', 'settings'] as const).every((key) => now[key] === timed?.[key]))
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
