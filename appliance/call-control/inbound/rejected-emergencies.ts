/** Raises an alarm and requests a callback for each emergency call that this node had to reject or drop unanswered. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import { isLeftAlone } from '../calls/model/call-attendance.js';
import type { CallState, EndReason } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';

export interface RejectedEmergenciesOptions {
  readonly callbackCalls: Pick<CallbackCalls, 'onEmergencyRejected'>;
  readonly clock: Clock;
  readonly log: Log;
}

/** The reasons for which Wardline, rather than the caller or a user, ends a call. */
const REJECTIONS: readonly EndReason[] = ['refused', 'busy', 'noAnswer', 'mediaFailed', 'internalError'];
/** The call is over, so the alarm stays for long enough to be seen and sent. */
const SHOWN_MS = 60 * 60_000;
const CALLS_MAX = 5;

export class RejectedEmergencies {
  readonly #options: RejectedEmergenciesOptions;
  #rejected: readonly { readonly callId: string; readonly atMs: number }[] = [];

  constructor(options: RejectedEmergenciesOptions) {
    this.#options = options;
  }

  get alarms(): readonly ServiceAlarm[] {
    const nowMs = this.#options.clock.monotonicMs();
    const callIds = this.#rejected.filter(({ atMs }) => nowMs - atMs < SHOWN_MS).map(({ callId }) => callId);
    return callIds.length === 0 ? [] : [{ code: 'emergencyRejected', detail: callIds.join(', ') }];
  }

  /**
   * Handles the end of any call. A callback that fails has its own retries and alarm.
   * @param hasHungUp Whether the caller cancelled the call before this node could handle it.
   */
  onEnded(call: CallState, reason: EndReason, hasHungUp = false): void {
    const { callbackCalls, clock, log } = this.#options;
    const { callId, answeredWallMs, callback } = call;
    const isUnanswered = isUrgent(call) && answeredWallMs === undefined && callback === undefined;
    if (!(isUnanswered || isLeftAlone(call)) || !REJECTIONS.includes(reason)) return;
    log.error({ call: callId, reason }, 'an emergency call was rejected');
    this.#rejected = [...this.#rejected, { callId, atMs: clock.monotonicMs() }].slice(-CALLS_MAX);
    callbackCalls.onEmergencyRejected(call, hasHungUp);
  }
}
