/**
 * How many ordinary calls this process takes while it cannot keep up. Late is what a timer is that should come every
 * 50 ms, and so is everything else: who cannot be served in time is better sent elsewhere at once, and those who are
 * there are served. Emergencies are neither counted nor refused.
 *
 * A gate that is open or shut would let in a flood, refuse all, and let in the next: what a call costs comes later, too,
 * when it is answered and when it ends. So the rate is limited, below what was taken when it was too much, and rises
 * while all is in time, the slower the less room there is (rate-based overload control, RFC 7415 section 3.5).
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';

const EVERY_MS = 50;
/** One late timer is a pause of the collector; several in a row are too many calls. */
const WEIGHT = 0.2;
const LATE_MS_MAX = 100;
/** However long a pause was (a restart, a disk that hangs), alone it is forgotten before the next change. */
const LATE_ONCE_MS_MAX = 400;
const WELL_MS_MAX = 30;
const CHANGE_EVERY_MS = 500;
const FEWER = 0.75;
/** At each change while nothing is late at all; the nearer it comes to being late, the less. */
const MORE = 0.15;
/** Of the way back to what could be borne, at each change. */
const BACK = 0.25;
/** More than the busiest hospitals have: a pause while a node takes over must not cost anybody his call. */
const PER_SECOND_MIN = 5;
/** Who has waited so long while others wait, too, may be heard sooner elsewhere. */
const WAITED_MS_MAX = 500;
/** So long nobody has been refused: there is nothing left to limit. */
const CALM_CHANGES = 20;

export class LoadWatch {
  readonly #clock: Clock;
  readonly #readRelayMs: () => number;
  #timer: Timer | undefined;
  #lateMs = 0;
  #sinceChangeMs = 0;
  /** Ordinary calls per second that were taken, over the last seconds. */
  #perSecond = 0;
  #taken = 0;
  #limit = Infinity;
  /** What it was cut to first when it was too much: what follows until all is in time again is the backlog's doing. */
  #bearable = Infinity;
  #isCutting = false;
  /** What may be taken at once: bounded, or a calm minute would let in a flood. */
  #due = 0;
  #calmChanges = 0;

  /** @param readRelayMs how long the media relay has taken since the last look: each call needs it several times */
  constructor(clock: Clock, readRelayMs: () => number) {
    this.#clock = clock;
    this.#readRelayMs = readRelayMs;
  }

  start(): void {
    const dueMs = this.#clock.monotonicMs() + EVERY_MS;
    this.#timer = this.#clock.schedule(EVERY_MS, () => {
      this.note(this.#clock.monotonicMs() - dueMs, this.#readRelayMs());
      this.start();
    });
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Fewer calls are taken than come, or may be. */
  get isOverloaded(): boolean {
    return this.#limit !== Infinity;
  }

  /**
   * Of an ordinary call, once. One turn of the process can take seconds when many messages have come together, and no
   * timer fires meanwhile: the calls tell by themselves how late it is.
   * @param waitedMs since the engine had it
   * @param isTakenElsewhere somebody else would serve it; if not, late is better than never, as far as the rate allows
   * @returns false: it is better served elsewhere, or would keep too many others waiting
   */
  takeCall(waitedMs: number, isTakenElsewhere: boolean): boolean {
    const areOthersLate = this.#lateMs > LATE_MS_MAX;
    this.#noteLate(waitedMs);
    if (isTakenElsewhere && areOthersLate && waitedMs > WAITED_MS_MAX) return false;
    if (this.#limit !== Infinity) {
      if (this.#due < 1) {
        this.#calmChanges = 0;
        return false;
      }
      this.#due -= 1;
    }
    this.#taken += 1;
    return true;
  }

  /** @param lateMs of the timer */
  note(lateMs: number, relayMs = 0): void {
    this.#noteLate(Math.max(lateMs, relayMs));
    const passedMs = EVERY_MS + Math.max(0, lateMs);
    if (this.#limit !== Infinity)
      this.#due = Math.min(this.#due + (this.#limit * passedMs) / 1000, this.#dueMax);
    this.#sinceChangeMs += passedMs;
    if (this.#sinceChangeMs < CHANGE_EVERY_MS) return;
    const perSecond = (this.#taken * 1000) / this.#sinceChangeMs;
    // A flood that begins is not what was taken before it.
    this.#perSecond = Math.max(perSecond, (this.#perSecond + perSecond) / 2);
    this.#sinceChangeMs = 0;
    this.#taken = 0;
    this.#change();
  }

  #noteLate(lateMs: number): void {
    this.#lateMs += (Math.min(lateMs, LATE_ONCE_MS_MAX) - this.#lateMs) * WEIGHT;
  }

  get #dueMax(): number {
    return Math.max(PER_SECOND_MIN, this.#limit / 4);
  }

  #change(): void {
    if (this.#lateMs > LATE_MS_MAX) {
      const isFirst = this.#limit === Infinity;
      this.#limit = Math.max(PER_SECOND_MIN, Math.min(this.#limit, this.#perSecond) * FEWER);
      // Whoever is next has done nothing to be the first who is refused.
      if (isFirst) this.#due = this.#dueMax;
      if (!this.#isCutting) this.#bearable = this.#limit;
      this.#isCutting = true;
      this.#calmChanges = 0;
    } else if (this.#limit !== Infinity) {
      if (this.#lateMs < WELL_MS_MAX) this.#allowMore();
      this.#calmChanges += 1;
      if (this.#calmChanges >= CALM_CHANGES) this.#limit = Infinity;
    }
  }

  #allowMore(): void {
    this.#isCutting = false;
    const more = MORE * (1 - this.#lateMs / WELL_MS_MAX);
    this.#limit = Math.max(this.#limit * (1 + more), this.#limit + (this.#bearable - this.#limit) * BACK);
  }
}
