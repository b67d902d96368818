/**
 * Limits the rate of ordinary calls while the process is overloaded. Load is measured as the lag of a 50 ms timer. A
 * call that cannot be served in time is better redirected at once, so that existing calls are still served. Emergencies
 * are neither counted nor rejected.
 *
 * An on/off gate would oscillate between admitting a flood and rejecting everything, because much of a call's cost
 * comes later, when it is answered and when it ends. Instead the rate is limited to less than the rate that caused the
 * overload, and raised while there is no lag, more slowly as headroom shrinks (rate-based overload control, RFC 7415
 * section 3.5).
 */
import type { Clock, Timer } from '#cluster/base/clock.js';

const SAMPLE_INTERVAL_MS = 50;
/** Smoothing factor. One late timer is a garbage collection pause; several in a row mean overload. */
const WEIGHT = 0.2;
const OVERLOAD_LAG_MS = 100;
/** Caps one sample, so that a single long pause (a restart, a stalled disk) decays before the next adjustment. */
const LAG_SAMPLE_MS_MAX = 400;
const HEALTHY_LAG_MS = 30;
const ADJUST_INTERVAL_MS = 500;
const DECREASE_FACTOR = 0.75;
/** Rate increase per adjustment at zero lag; it shrinks as the lag grows. */
const INCREASE_FACTOR = 0.15;
/** The fraction of the gap to the sustainable rate that each adjustment recovers. */
const RECOVERY_FACTOR = 0.25;
/** Higher than the call rate of the busiest hospitals, so that a pause during a takeover rejects no calls. */
const PER_SECOND_MIN = 5;
/** Under overload, an INVITE that has waited this long is likely to be answered sooner elsewhere. */
const WAITED_MS_MAX = 500;
/** The limit is lifted after this many adjustments without a rejection. */
const CALM_CHANGES = 20;
/**
 * A new process handles about this many calls slowly, until V8 has compiled the call path. Rejecting calls would only
 * prolong that, so this much lag is tolerated meanwhile.
 */
export const WARM_UP_CALLS = 300;
const WARM_UP_LAG_MS = 400;
/** Sampling pauses after this many samples without a call, unless a limit is in force. */
const IDLE_SAMPLES = 100;

export class OverloadControl {
  readonly #clock: Clock;
  readonly #readRelayMs: () => number;
  #timer: Timer | undefined;
  #lagMs = 0;
  #sinceChangeMs = 0;
  /** Recent rate of accepted ordinary calls, per second. */
  #perSecond = 0;
  #taken = 0;
  #limit = Infinity;
  /**
   * The limit after the first reduction of an overload. Further reductions before recovery are caused by the backlog.
   */
  #sustainableRate = Infinity;
  #isCutting = false;
  /** Token bucket of calls that may be accepted now. Bounded, so that a quiet minute does not admit a flood. */
  #tokens = 0;
  #calmChanges = 0;
  #warmUpCallsLeft: number;
  #samplesSinceCall = 0;
  #isPaused = false;

  /**
   * @param readRelayMs Returns rtpengine's latency since the previous sample. Each call needs several rtpengine
   *   commands.
   * @param warmUpCalls The number of calls to accept with a higher lag.
   */
  constructor(clock: Clock, readRelayMs: () => number, warmUpCalls = 0) {
    this.#warmUpCallsLeft = warmUpCalls;
    this.#clock = clock;
    this.#readRelayMs = readRelayMs;
  }

  start(): void {
    const dueMs = this.#clock.monotonicMs() + SAMPLE_INTERVAL_MS;
    this.#timer = this.#clock.schedule(SAMPLE_INTERVAL_MS, () => {
      this.note(this.#clock.monotonicMs() - dueMs, this.#readRelayMs());
      this.#samplesSinceCall += 1;
      this.#isPaused = this.#samplesSinceCall >= IDLE_SAMPLES && !this.isOverloaded;
      if (!this.#isPaused) this.start();
    });
  }

  stop(): void {
    this.#isPaused = false;
    this.#timer?.cancel();
  }

  /** Whether a rate limit is in force. */
  get isOverloaded(): boolean {
    return this.#limit !== Infinity;
  }

  /**
   * Decides whether to accept an ordinary call; call it once per call. A burst of messages can block the event loop,
   * and thus the timer, for seconds, so each call's own delay also counts as a lag sample.
   * @param waitedMs Time since the engine received the INVITE.
   * @param isTakenElsewhere Whether another node would serve the call. If not, a late call is still accepted within the
   *   rate limit.
   * @returns false if the call is better served elsewhere or would delay too many others.
   */
  takeCall(waitedMs: number, isTakenElsewhere: boolean): boolean {
    this.#resume();
    const areOthersLate = this.#lagMs > OVERLOAD_LAG_MS;
    this.#recordLag(waitedMs);
    if (isTakenElsewhere && areOthersLate && waitedMs > WAITED_MS_MAX) return false;
    if (this.#limit !== Infinity) {
      if (this.#tokens < 1) {
        this.#calmChanges = 0;
        return false;
      }
      this.#tokens -= 1;
    }
    this.#taken += 1;
    if (this.#warmUpCallsLeft > 0) this.#warmUpCallsLeft -= 1;
    return true;
  }

  /**
   * Records one sample.
   * @param lateMs The timer's lag.
   */
  note(lateMs: number, relayMs = 0): void {
    this.#recordLag(Math.max(lateMs, relayMs));
    const passedMs = SAMPLE_INTERVAL_MS + Math.max(0, lateMs);
    if (this.#limit !== Infinity)
      this.#tokens = Math.min(this.#tokens + (this.#limit * passedMs) / 1000, this.#tokensMax);
    this.#sinceChangeMs += passedMs;
    if (this.#sinceChangeMs < ADJUST_INTERVAL_MS) return;
    const perSecond = (this.#taken * 1000) / this.#sinceChangeMs;
    // Follow a rising rate immediately, because the earlier average does not reflect a flood that has just begun.
    this.#perSecond = Math.max(perSecond, (this.#perSecond + perSecond) / 2);
    this.#sinceChangeMs = 0;
    this.#taken = 0;
    this.#adjustLimit();
  }

  #resume(): void {
    this.#samplesSinceCall = 0;
    if (!this.#isPaused) return;
    this.#isPaused = false;
    // Discard what was measured before and during the pause.
    this.#lagMs = 0;
    this.#readRelayMs();
    this.start();
  }

  #recordLag(lateMs: number): void {
    const excessMs = this.#warmUpCallsLeft > 0 ? Math.max(0, lateMs - WARM_UP_LAG_MS) : lateMs;
    this.#lagMs += (Math.min(excessMs, LAG_SAMPLE_MS_MAX) - this.#lagMs) * WEIGHT;
  }

  get #tokensMax(): number {
    return Math.max(PER_SECOND_MIN, this.#limit / 4);
  }

  #adjustLimit(): void {
    if (this.#lagMs > OVERLOAD_LAG_MS) {
      const isFirst = this.#limit === Infinity;
      this.#limit = Math.max(PER_SECOND_MIN, Math.min(this.#limit, this.#perSecond) * DECREASE_FACTOR);
      // Start with a full bucket so that the very next call is not rejected.
      if (isFirst) this.#tokens = this.#tokensMax;
      if (!this.#isCutting) this.#sustainableRate = this.#limit;
      this.#isCutting = true;
      this.#calmChanges = 0;
    } else if (this.#limit !== Infinity) {
      if (this.#lagMs < HEALTHY_LAG_MS) this.#allowMore();
      this.#calmChanges += 1;
      if (this.#calmChanges >= CALM_CHANGES) this.#limit = Infinity;
    }
  }

  #allowMore(): void {
    this.#isCutting = false;
    const more = INCREASE_FACTOR * (1 - this.#lagMs / HEALTHY_LAG_MS);
    this.#limit = Math.max(
      this.#limit * (1 + more),
      this.#limit + (this.#sustainableRate - this.#limit) * RECOVERY_FACTOR,
    );
  }
}
