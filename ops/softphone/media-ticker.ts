/**
 * One timer for all streams of a process. At 200 calls, one timer per stream would cost more than sending the packets.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';

const TICK_MS = 20;
/** Longer stalls, such as a stopped process, are not caught up, because no real phone would send such a burst. */
const BEHIND_MS_MAX = 400;

export interface Ticking {
  tick(): void;
}

export class MediaTicker {
  readonly #clock: Clock;
  readonly #streams = new Set<Ticking>();
  #timer: Timer | undefined;
  #nextMs = 0;
  #stallMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(stream: Ticking): void {
    this.#streams.add(stream);
    if (this.#timer !== undefined) return;
    this.#nextMs = this.#clock.monotonicMs() + TICK_MS;
    this.#arm();
  }

  remove(stream: Ticking): void {
    this.#streams.delete(stream);
    if (this.#streams.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Returns the longest delay of a tick since the last call, in ms. SIP messages of this process waited as long. */
  takeStallMs(): number {
    const stallMs = this.#stallMs;
    this.#stallMs = 0;
    return stallMs;
  }

  /** Schedules by the clock rather than by tick count, so that late ticks are caught up immediately. */
  #run(): void {
    const nowMs = this.#clock.monotonicMs();
    this.#stallMs = Math.max(this.#stallMs, nowMs - this.#nextMs);
    this.#nextMs = Math.max(this.#nextMs, nowMs - BEHIND_MS_MAX);
    for (; this.#nextMs <= nowMs; this.#nextMs += TICK_MS) for (const stream of this.#streams) stream.tick();
    if (this.#streams.size > 0) this.#arm();
    else this.#timer = undefined;
  }

  #arm(): void {
    this.#timer = this.#clock.schedule(this.#nextMs - this.#clock.monotonicMs(), () => {
      this.#run();
    });
  }
}
