/**
 * Raises an alarm when many emergency callers hang up unanswered, which is either an attack or a lack of agents, and another
 * when the queue has no room for their callbacks.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { CallState, EndReason } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';

const WINDOW_MS = 300_000;
const BURST_CALLS = 5;
/** The alarm stays for long enough after the last such caller to be seen and sent. */
const LEFT_OUT_SHOWN_MS = 60 * 60_000;

export class AbandonedEmergencies {
  readonly #clock: Clock;
  #endedMs: readonly number[] = [];
  #leftOut = { count: 0, untilMs: -Infinity };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The details count this node's calls: those abandoned in the last five minutes, and those left out of the queue. */
  get alarms(): readonly ServiceAlarm[] {
    const [recent, leftOut] = [this.#listRecent().length, this.#countLeftOut()];
    return [
      ...(recent < BURST_CALLS ? [] : [{ code: 'emergencyAbandonBurst', detail: String(recent) }]),
      ...(leftOut === 0 ? [] : [{ code: 'emergencyCallbacksFull', detail: String(leftOut) }]),
    ];
  }

  /** Handles a caller for whose callback the queue had no room. */
  onLeftOut(): void {
    this.#leftOut = {
      count: this.#countLeftOut() + 1,
      untilMs: this.#clock.monotonicMs() + LEFT_OUT_SHOWN_MS,
    };
  }

  #countLeftOut(): number {
    return this.#clock.monotonicMs() < this.#leftOut.untilMs ? this.#leftOut.count : 0;
  }

  /** Handles the end of any call. */
  onEnded(call: CallState, reason: EndReason): void {
    if (reason === 'abandoned' && call.direction === 'inbound' && isUrgent(call))
      this.#endedMs = [...this.#listRecent(), this.#clock.monotonicMs()];
  }

  #listRecent(): readonly number[] {
    const nowMs = this.#clock.monotonicMs();
    return this.#endedMs.filter((atMs) => nowMs - atMs < WINDOW_MS);
  }
}
