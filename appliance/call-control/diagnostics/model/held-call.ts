/**
 * The receiver's side of an unrecognised call during an unproven test (test-protocol.ts). Pure.
 *
 *     holding ──► awaitingResult ──► over
 *
 * A PBX or carrier may remove the mark and replace the caller ID, so this call may be the test. The receiver leaves it
 * unanswered and reports it, and the dialler hangs up. A call that stays is a real caller, who has lost a second. A call
 * that ends was either the test or a caller who gave up at that moment. The dialler then repeats the test, and its result
 * says whether the caller ID was its own. If not, the caller is called back.
 */
import type { MachineEvent, Transition } from './machine.js';
import { NOTICE_MS, TONE_TIMEOUT_MS } from './test-protocol.js';

export interface HeldCall {
  readonly phase: 'holding' | 'awaitingResult' | 'over';
  readonly deadlineMs: number | undefined;
  readonly callerId: string;
  /** Whether the latest result has named this caller ID as the test's; undefined if there is none yet. */
  readonly isOwnCallerId: boolean | undefined;
}

export type HeldCallEvent =
  | MachineEvent
  | { readonly kind: 'ended' }
  | { readonly kind: 'result'; readonly ownCallerIds: readonly string[] };

export type HeldCallEffect =
  | { readonly kind: 'reportUnknown' }
  /** Hands the call to normal routing. */
  | { readonly kind: 'route' }
  /** Gives the caller a CDR, an alarm and a callback. */
  | { readonly kind: 'callBack' };

type Next = Transition<HeldCall, HeldCallEffect>;

/** The time for a hang-up to pass through the carrier. The SIP engine's fallback would take the call after 2 s. */
const HOLD_MS = 1000;
/** The longest that a repeated test takes. Without a result by then, the dialler has failed. */
const RESULT_TIMEOUT_MS = NOTICE_MS + TONE_TIMEOUT_MS + 2500;

export function startHeldCall(callerId: string, nowMs: number): Next {
  return {
    state: { phase: 'holding', deadlineMs: nowMs + HOLD_MS, callerId, isOwnCallerId: undefined },
    effects: [{ kind: 'reportUnknown' }],
  };
}

export function nextHeldCall(before: HeldCall, event: HeldCallEvent, nowMs: number): Next {
  const call =
    event.kind === 'result'
      ? { ...before, isOwnCallerId: event.ownCallerIds.includes(before.callerId) }
      : before;
  switch (call.phase) {
    case 'holding':
      if (event.kind === 'timeout') return finish(call, [{ kind: 'route' }]);
      if (event.kind !== 'ended') return { state: call, effects: [] };
      return awaitResult({ ...call, phase: 'awaitingResult', deadlineMs: nowMs + RESULT_TIMEOUT_MS });
    case 'awaitingResult':
      return event.kind === 'timeout' ? finish(call, [{ kind: 'callBack' }]) : awaitResult(call);
    case 'over':
      return { state: before, effects: [] };
  }
}

function awaitResult(call: HeldCall): Next {
  if (call.isOwnCallerId === undefined) return { state: call, effects: [] };
  return finish(call, call.isOwnCallerId ? [] : [{ kind: 'callBack' }]);
}

function finish(call: HeldCall, effects: Next['effects']): Next {
  return { state: { ...call, phase: 'over', deadlineMs: undefined }, effects };
}
