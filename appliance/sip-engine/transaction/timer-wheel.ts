/**
 * Multiplexes all SIP engine timers onto one clock timer. A call starts about twenty timers and cancels nearly all of
 * them, so both operations must be cheap, and tests must be able to predict the exact tick at which each fires.
 *
 * This is a hashed wheel: 4096 slots of one tick (10 ms) make a 41 s revolution, longer than any RFC 3261 timer except
 * C. A timer is stored in the slot of its tick modulo 4096 and is skipped until the revolution in which it is due
 * (timer C, session timers). Each slot tracks a lower bound of its due ticks, so the clock timer is set only for a tick
 * at which something is due. A cancellation can cause one spurious wake-up.
 *
 * Guarantees: a timer never fires early. While the process runs, it fires at most one tick late, or ten for a long
 * timer (`LONG_MS`). Timers fire in tick order, and in scheduling order within a tick. After a clock jump (a stalled
 * process), all overdue timers fire in that same order.
 *
 * A callback that throws does not affect other timers: all due timers fire, the wheel is rearmed, and only then is the
 * error rethrown (several as an `AggregateError`). On the real clock this ends the process like any programming error,
 * so callbacks that run external code must catch its exceptions.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';

export const TICK_MS = 10;
/**
 * Timers of at least this length, such as transaction clean-up, are not time-critical (RFC 3261 17.1.1.2: at least 32
 * s). They are batched, because a separate wake-up and live-state write for each would cost more than the work itself.
 */
const LONG_MS = 5000;
const TICKS_TOGETHER = 10;
/** A power of two, so that a bit mask selects the slot. */
const SLOTS = 4096;
/** Tolerance in ticks, so that floating-point error neither adds a whole tick nor causes an empty wake-up. */
const ROUNDING = 1e-6;

/** Receives timer callbacks. One object can distinguish many timers by name, without a closure for each. */
export interface TimerTarget {
  onTimer(name: string): void;
}

/** One timer. It is a node of its slot's linked list, so cancelling takes constant time. */
export class WheelTimer implements Timer {
  readonly name: string;
  readonly target: TimerTarget;
  readonly dueTick: number;
  readonly #wheel: TimerWheel;
  /** List links. Only `TimerList` modifies them. */
  list: TimerList | undefined;
  previous: WheelTimer | undefined;
  next: WheelTimer | undefined;

  constructor(wheel: TimerWheel, dueTick: number, target: TimerTarget, name: string) {
    this.#wheel = wheel;
    this.dueTick = dueTick;
    this.target = target;
    this.name = name;
  }

  get isPending(): boolean {
    return this.list !== undefined;
  }

  /** Returns the milliseconds until it fires (at least 0), or undefined if it has fired or been cancelled. */
  remainingMs(): number | undefined {
    return this.isPending ? this.#wheel.msUntilTick(this.dueTick) : undefined;
  }

  /** Idempotent. Has no effect on a timer that has fired. */
  cancel(): void {
    this.#wheel.cancel(this);
  }
}

/** Timers in the order they were added. */
class TimerList {
  #first: WheelTimer | undefined;
  #last: WheelTimer | undefined;
  /** No timer in the list is due before this tick. Infinity if the list is empty. */
  earliestTick = Infinity;

  get first(): WheelTimer | undefined {
    return this.#first;
  }

  push(timer: WheelTimer): void {
    timer.list = this;
    timer.previous = this.#last;
    if (this.#last === undefined) this.#first = timer;
    else this.#last.next = timer;
    this.#last = timer;
    this.earliestTick = Math.min(this.earliestTick, timer.dueTick);
  }

  remove(timer: WheelTimer): void {
    const { previous, next } = timer;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    timer.list = timer.previous = timer.next = undefined;
    if (this.#first === undefined) this.earliestTick = Infinity;
  }

  /** Appends the due timers to `due`, in order. */
  moveDue(tick: number, due: TimerList): void {
    let earliestTick = Infinity;
    for (let timer = this.#first; timer !== undefined;) {
      const { next } = timer;
      if (timer.dueTick <= tick) {
        this.remove(timer);
        due.push(timer);
      } else {
        earliestTick = Math.min(earliestTick, timer.dueTick);
      }
      timer = next;
    }
    this.earliestTick = earliestTick;
  }
}

export class TimerWheel {
  readonly #clock: Clock;
  readonly #originMs: number;
  readonly #slots: (TimerList | undefined)[] = Array.from({ length: SLOTS }, () => undefined);
  /** All ticks up to this one have been processed. */
  #doneTick = 0;
  #size = 0;
  #alarm: { readonly tick: number; readonly timer: Timer } | undefined;
  #isFiring = false;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#originMs = clock.monotonicMs();
  }

  /** Number of pending timers. */
  get size(): number {
    return this.#size;
  }

  /**
   * Calls `target.onTimer(name)` once after `delayMs`, rounded up to the next tick or, for long timers, the next batch.
   * A delay of 0 or less fires within one tick.
   * @throws RangeError if the delay is not a finite number.
   */
  schedule(delayMs: number, target: TimerTarget, name = ''): WheelTimer {
    if (!Number.isFinite(delayMs)) throw new RangeError(`invalid timer delay: ${String(delayMs)}`);
    this.#passEmptyTicks();
    const step = delayMs < LONG_MS ? 1 : TICKS_TOGETHER;
    const wanted = this.#nowInTicks() + Math.max(0, delayMs) / TICK_MS - ROUNDING;
    const wantedTick = Math.ceil(wanted / step) * step;
    const timer = new WheelTimer(this, Math.max(wantedTick, this.#doneTick + 1), target, name);
    this.#slotOf(timer.dueTick).push(timer);
    this.#size += 1;
    this.#setAlarm(Math.min(timer.dueTick, this.#alarm?.tick ?? Infinity));
    return timer;
  }

  /** Equivalent to `timer.cancel()`. */
  cancel(timer: WheelTimer): void {
    if (timer.list === undefined) return;
    timer.list.remove(timer);
    this.#size -= 1;
    if (this.#size === 0) this.#setAlarm(Infinity);
  }

  /** Milliseconds from now to a tick, at least 0. */
  msUntilTick(tick: number): number {
    return Math.max(0, this.#originMs + tick * TICK_MS - this.#clock.monotonicMs());
  }

  #nowInTicks(): number {
    return (this.#clock.monotonicMs() - this.#originMs) / TICK_MS;
  }

  /** Returns the last tick that has started. */
  #currentTick(): number {
    return Math.floor(this.#nowInTicks() + ROUNDING);
  }

  #slotOf(tick: number): TimerList {
    return (this.#slots[tick & (SLOTS - 1)] ??= new TimerList());
  }

  /** Skips the ticks before the alarm, in which nothing is due, so that an idle hour does not have to be scanned. */
  #passEmptyTicks(): void {
    if (this.#isFiring) return;
    const emptyUntil = Math.min(this.#currentTick(), (this.#alarm?.tick ?? Infinity) - 1);
    this.#doneTick = Math.max(this.#doneTick, emptyUntil);
  }

  /** Returns a lower bound of the next due tick, or Infinity if no timer is pending. */
  #findNextTick(): number {
    if (this.#size === 0) return Infinity;
    let earliestTick = Infinity;
    for (let tick = this.#doneTick + 1; tick <= this.#doneTick + SLOTS; tick += 1) {
      const slotTick = this.#slots[tick & (SLOTS - 1)]?.earliestTick ?? Infinity;
      if (slotTick <= tick) return tick;
      earliestTick = Math.min(earliestTick, slotTick);
    }
    return earliestTick;
  }

  /** Does nothing while firing, because `#fireDue` sets the alarm when it finishes. */
  #setAlarm(tick: number): void {
    if (this.#isFiring || this.#alarm?.tick === tick) return;
    this.#alarm?.timer.cancel();
    if (tick === Infinity) {
      this.#alarm = undefined;
      return;
    }
    const timer = this.#clock.schedule(this.msUntilTick(tick), () => {
      this.#alarm = undefined;
      this.#fireDue();
    });
    this.#alarm = { tick, timer };
  }

  #fireDue(): void {
    const errors: unknown[] = [];
    this.#isFiring = true;
    const nowTick = this.#currentTick();
    let tick = this.#findNextTick();
    for (; tick <= nowTick; tick = this.#findNextTick()) {
      this.#doneTick = tick;
      this.#fireTick(tick, errors);
    }
    this.#doneTick = Math.max(this.#doneTick, nowTick);
    this.#isFiring = false;
    this.#setAlarm(tick);
    if (errors.length > 0) throwTogether(errors);
  }

  #fireTick(tick: number, errors: unknown[]): void {
    const due = new TimerList();
    this.#slotOf(tick).moveDue(tick, due);
    // Timers cancelled by a callback are removed from this list too.
    for (let timer = due.first; timer !== undefined; timer = due.first) {
      this.cancel(timer);
      try {
        timer.target.onTimer(timer.name);
      } catch (error) {
        errors.push(error);
      }
    }
  }
}

/** @throws A single error as it is, or several as an `AggregateError`. */
function throwTogether(errors: readonly unknown[]): never {
  const [first] = errors;
  if (errors.length === 1 && first instanceof Error) throw first;
  throw new AggregateError(errors, `${String(errors.length)} timer callbacks failed`);
}
