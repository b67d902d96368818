/** Raises an alarm when many emergency callers hang up unanswered, which is either an attack or a lack of agents. */
import type { Clock } from '#cluster/base/clock.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { CallState, EndReason } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';

const WINDOW_MS = 300_000;
const BURST_CALLS = 5;

export class AbandonedEmergencies {
  readonly #clock: Clock;
  #endedMs: readonly number[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The detail is the number of calls that were abandoned at this node in the last five minutes. */
  get alarms(): readonly ServiceAlarm[] {
    const count = this.#listRecent().length;
    return count < BURST_CALLS ? [] : [{ code: 'emergencyAbandonBurst', detail: String(count) }];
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
