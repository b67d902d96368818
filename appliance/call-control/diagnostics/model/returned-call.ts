/**
 * The receiver's side of a call that appears to be the test, by its mark or its caller ID (test-protocol.ts). Pure.
 *
 *     opening ──► answering ──► listening ──► awaitingHangUp ──► releasing ──► over
 *
 * A caller ID can be forged, a mark can be copied, and a tone can be background noise. The receiver therefore hangs up
 * only on a call that has both the mark and the tone. Any other call that stays on the line is a real caller.
 */
import type { MachineEvent, Transition } from './machine.js';
import { ANSWER_TIMEOUT_MS, TONE_TIMEOUT_MS } from './test-protocol.js';

export interface ReturnedCall {
  readonly phase: 'opening' | 'answering' | 'listening' | 'awaitingHangUp' | 'releasing' | 'over';
  readonly deadlineMs: number | undefined;
  readonly isMarked: boolean;
  /** The caller's SDP; undefined unless the call has been answered. */
  readonly answeredSdp: string | undefined;
  /** When the dialler will have hung up, if this is its call. */
  readonly hangUpDueMs: number;
  /** Whether the dialler's tone was heard before `listening` ended. */
  readonly hasHeardTone: boolean;
  /** Whether either side has hung up. */
  readonly hasEnded: boolean;
}

export type ReturnedCallEvent =
  | MachineEvent
  | { readonly kind: 'opened' }
  /** @property sdp The caller's SDP; undefined if the caller has gone. */
  | { readonly kind: 'answered'; readonly sdp: string | undefined }
  | { readonly kind: 'toneHeard' }
  | { readonly kind: 'ended' }
  | { readonly kind: 'released' };

export type ReturnedCallEffect =
  /** Opens the tone endpoint. Results in `opened`. */
  | { readonly kind: 'open' }
  | { readonly kind: 'report'; readonly state: 'returned' | 'heard' }
  /** Answers with the receiver's tone. Results in `answered`. */
  | { readonly kind: 'answer' }
  /** Stops treating other calls as this test. */
  | { readonly kind: 'forgetNotice' }
  | { readonly kind: 'hangUp' }
  /** Closes the tone endpoint and the rtpengine session. Results in `released`. */
  | { readonly kind: 'release' }
  /** Hands the call to normal routing. */
  | { readonly kind: 'route'; readonly answeredSdp: string | undefined };

type Next = Transition<ReturnedCall, ReturnedCallEffect>;

/** The dialler hangs up an answered test within this time. A call that lasts longer is a real caller. */
const HANGUP_TIMEOUT_MS = TONE_TIMEOUT_MS + 1500;
/** A marked call is almost certainly a test, so it gets the whole time that the dialler may take. */
const MARKED_TIMEOUT_MS = ANSWER_TIMEOUT_MS + TONE_TIMEOUT_MS;

export function startReturnedCall(isMarked: boolean): Next {
  const state: ReturnedCall = {
    phase: 'opening',
    deadlineMs: undefined,
    isMarked,
    answeredSdp: undefined,
    hangUpDueMs: 0,
    hasHeardTone: false,
    hasEnded: false,
  };
  return { state, effects: [{ kind: 'open' }] };
}

export function nextReturnedCall(before: ReturnedCall, event: ReturnedCallEvent, nowMs: number): Next {
  const call = record(before, event);
  switch (call.phase) {
    case 'opening':
      if (event.kind === 'failed') return afterAnswer(call, nowMs);
      if (event.kind !== 'opened') return stay(call);
      return {
        state: { ...call, phase: 'answering' },
        effects: [{ kind: 'report', state: 'returned' }, { kind: 'answer' }],
      };
    case 'answering':
      return event.kind === 'answered' || event.kind === 'failed' ? afterAnswer(call, nowMs) : stay(call);
    case 'listening':
      return event.kind === 'timeout' ? afterListening(call) : listen(call);
    case 'awaitingHangUp':
      return event.kind === 'timeout' || call.hasEnded ? release(call) : stay(call);
    case 'releasing':
      return event.kind === 'released' || event.kind === 'failed' ? finish(call) : stay(call);
    case 'over':
      return stay(before);
  }
}

function record(call: ReturnedCall, event: ReturnedCallEvent): ReturnedCall {
  if (event.kind === 'ended') return { ...call, hasEnded: true };
  if (event.kind === 'answered')
    return { ...call, answeredSdp: event.sdp, hasEnded: call.hasEnded || event.sdp === undefined };
  const isInTime = call.phase === 'opening' || call.phase === 'answering' || call.phase === 'listening';
  return event.kind === 'toneHeard' && isInTime ? { ...call, hasHeardTone: true } : call;
}

/** Continues once the attempt to answer has ended, whether or not it has succeeded. */
function afterAnswer(before: ReturnedCall, nowMs: number): Next {
  const call = { ...before, hangUpDueMs: nowMs + (before.isMarked ? MARKED_TIMEOUT_MS : HANGUP_TIMEOUT_MS) };
  if (call.answeredSdp === undefined) return afterListening(call);
  return listen({ ...call, phase: 'listening', deadlineMs: nowMs + TONE_TIMEOUT_MS });
}

function listen(call: ReturnedCall): Next {
  return call.hasHeardTone || call.hasEnded ? afterListening(call) : stay(call);
}

function afterListening(call: ReturnedCall): Next {
  // An unmarked call that could not be answered has no way to prove itself, so it is routed without delay.
  const shouldWait = !call.hasEnded && (call.isMarked || call.answeredSdp !== undefined);
  const next = shouldWait
    ? stay({ ...call, phase: 'awaitingHangUp', deadlineMs: call.hangUpDueMs })
    : release(call);
  if (!call.hasHeardTone) return next;
  // The notice had to stay until now, because this call might have been a real caller just ahead of the test.
  return {
    ...next,
    effects: [{ kind: 'forgetNotice' }, { kind: 'report', state: 'heard' }, ...next.effects],
  };
}

function release(call: ReturnedCall): Next {
  const isTest = call.hasEnded || (call.isMarked && call.hasHeardTone);
  return {
    state: { ...call, phase: 'releasing', deadlineMs: undefined, hasEnded: isTest },
    effects: isTest ? [{ kind: 'hangUp' }, { kind: 'release' }] : [{ kind: 'release' }],
  };
}

/** A caller who hung up during the release is not routed: nothing else saw that, so the call would stay queued. */
function finish(call: ReturnedCall): Next {
  return {
    state: { ...call, phase: 'over' },
    effects: call.hasEnded ? [] : [{ kind: 'route', answeredSdp: call.answeredSdp }],
  };
}

function stay(state: ReturnedCall): Next {
  return { state, effects: [] };
}
