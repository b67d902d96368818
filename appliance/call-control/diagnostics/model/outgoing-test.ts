/**
 * The dialler's side of one test call (test-protocol.ts). Pure.
 *
 *     announcing ──► dialling ──► connecting ──► listening ──► measuring (only in a line test) ──► over
 *
 * The receiver's reports and its tone take other paths than the SIP answer, and may arrive before it. They are therefore
 * recorded in every phase, and evaluated when the phase needs them.
 */
import type { MachineEvent, Transition } from './machine.js';
import {
  ANSWER_TIMEOUT_MS,
  TONE_TIMEOUT_MS,
  type Measurement,
  type TestOutcome,
  type TestReturn,
} from './test-protocol.js';

export interface DialResult {
  readonly outcome: TestOutcome;
  /** The SIP status, for `notAnswered`. */
  readonly status: number | undefined;
  readonly returnedMs: number | undefined;
  /** The caller ID with which the call came back without its mark. */
  readonly returnsAs?: string | undefined;
  /** The caller ID of the unrecognised call for which the test was hung up. */
  readonly unknownCaller?: string;
  readonly measured?: Measurement & { readonly lossPercent: number };
}

export interface OutgoingTest {
  readonly phase: 'announcing' | 'dialling' | 'connecting' | 'listening' | 'measuring' | 'over';
  readonly isMeasured: boolean;
  readonly deadlineMs: number | undefined;
  /** When the INVITE was sent. */
  readonly dialledMs: number;
  /** The receiver's report that counts; undefined if none has arrived. */
  readonly report: TestReturn | undefined;
  readonly hasHeardTone: boolean;
  readonly returnedMs: number | undefined;
  /** Set in the phase `over`. */
  readonly result: DialResult | undefined;
}

export type OutgoingTestEvent =
  | MachineEvent
  /** No node can receive the call without having read the notice. */
  | { readonly kind: 'announced' }
  | { readonly kind: 'answered'; readonly sdp: string }
  | { readonly kind: 'rejected'; readonly status: number }
  | { readonly kind: 'connected' }
  | { readonly kind: 'reported'; readonly report: TestReturn }
  | { readonly kind: 'toneHeard' };

export type OutgoingTestEffect =
  /** Gives both nodes the notice. Results in `announced`, or in `failed` if the partner does not confirm it. */
  | { readonly kind: 'announce' }
  | { readonly kind: 'dial' }
  /** Connects the tone endpoint to the answer's address. Results in `connected`. */
  | { readonly kind: 'connect'; readonly sdp: string }
  | { readonly kind: 'sendPattern'; readonly countedMs: number };

type Next = Transition<OutgoingTest, OutgoingTestEffect>;

export const NOT_SENT: DialResult = { outcome: 'notSent', status: undefined, returnedMs: undefined };
const REQUEST_TIMEOUT = 408;
/**
 * The length of the counted tone, and the time beyond `TONE_TIMEOUT_MS` for it. The call must end before the receiver takes it
 * for a real caller, which is soon if it has lost its mark (returned-call.ts).
 */
const PATTERNS = { marked: { countedMs: 2400, extraMs: 4000 }, unmarked: { countedMs: 1200, extraMs: 700 } };

/** The notice comes first: a call that lost its mark and arrived unannounced would ring the emergency seats. */
export function startOutgoingTest(isMeasured = false): Next {
  const state: OutgoingTest = {
    phase: 'announcing',
    deadlineMs: undefined,
    isMeasured,
    dialledMs: 0,
    report: undefined,
    hasHeardTone: false,
    returnedMs: undefined,
    result: undefined,
  };
  return { state, effects: [{ kind: 'announce' }] };
}

export function nextOutgoingTest(before: OutgoingTest, event: OutgoingTestEvent, nowMs: number): Next {
  if (event.kind === 'failed') return finish(before, NOT_SENT);
  const test = record(before, event);
  switch (test.phase) {
    case 'announcing':
      return event.kind === 'announced' ? dial(test, nowMs) : stay(test);
    case 'dialling':
      return whileDialling(test, event);
    case 'connecting':
      return event.kind === 'connected'
        ? whileListening({ ...test, phase: 'listening', deadlineMs: nowMs + TONE_TIMEOUT_MS }, event, nowMs)
        : stay(test);
    case 'listening':
      return whileListening(test, event, nowMs);
    case 'measuring':
      return whileMeasuring(test, event);
    case 'over':
      return stay(before);
  }
}

function record(test: OutgoingTest, event: OutgoingTestEvent): OutgoingTest {
  if (event.kind === 'toneHeard') return { ...test, hasHeardTone: true };
  if (event.kind !== 'reported') return test;
  // A real caller who arrives after the test call is reported too, and must not undo its progress.
  const known = test.report?.state;
  const isOutdated = known === 'heard' || (known === 'returned' && event.report.state === 'unknown');
  return isOutdated ? test : { ...test, report: event.report };
}

function dial(test: OutgoingTest, nowMs: number): Next {
  // An unrecognised call that arrived before the INVITE cannot be the test, but its receiver expects a repetition.
  if (test.report?.state === 'unknown') return giveWay(test, test.report);
  return {
    state: { ...test, phase: 'dialling', dialledMs: nowMs, deadlineMs: nowMs + ANSWER_TIMEOUT_MS },
    effects: [{ kind: 'dial' }],
  };
}

function whileDialling(test: OutgoingTest, event: OutgoingTestEvent): Next {
  if (test.report?.state === 'unknown') return giveWay(test, test.report);
  if (event.kind === 'answered')
    return {
      state: { ...test, phase: 'connecting', deadlineMs: undefined },
      effects: [{ kind: 'connect', sdp: event.sdp }],
    };
  if (event.kind !== 'rejected' && event.kind !== 'timeout') return stay(test);
  const status = event.kind === 'rejected' ? event.status : REQUEST_TIMEOUT;
  return finish(test, {
    outcome: 'notAnswered',
    status,
    returnedMs: undefined,
    returnsAs: test.report?.callerId,
  });
}

function whileListening(test: OutgoingTest, event: OutgoingTestEvent, nowMs: number): Next {
  const { report } = test;
  if (report?.state === 'unknown') return giveWay(test, report);
  const returnedMs = test.returnedMs ?? (report === undefined ? undefined : nowMs - test.dialledMs);
  const outcome = outcomeSoFar(test);
  if (outcome !== 'ok' && event.kind !== 'timeout') return stay({ ...test, returnedMs });
  if (outcome !== 'ok' || !test.isMeasured)
    return finish(test, { outcome, status: undefined, returnedMs, returnsAs: report?.callerId });
  const { countedMs, extraMs } = patternOf(test);
  return {
    state: { ...test, phase: 'measuring', returnedMs, deadlineMs: (test.deadlineMs ?? nowMs) + extraMs },
    effects: [{ kind: 'sendPattern', countedMs }],
  };
}

function patternOf({ report }: OutgoingTest) {
  return report?.callerId === undefined ? PATTERNS.marked : PATTERNS.unmarked;
}

/** The test has passed by now, so it ends as `ok` even without a measurement. */
function whileMeasuring(test: OutgoingTest, event: OutgoingTestEvent): Next {
  const result = { outcome: 'ok', status: undefined, returnedMs: test.returnedMs } as const;
  if (event.kind === 'timeout' || event.kind === 'rejected') return finish(test, result);
  const measurement = event.kind === 'reported' ? event.report.measurement : undefined;
  if (measurement === undefined) return stay(test);
  const lossPercent = Math.max(
    0,
    Math.round(100 - (100 * measurement.countedMs) / patternOf(test).countedMs),
  );
  return finish(test, { ...result, measured: { ...measurement, lossPercent } });
}

function outcomeSoFar({ report, hasHeardTone }: OutgoingTest): TestOutcome {
  if (report === undefined) return 'notReturned';
  if (report.state !== 'heard') return 'silentIn';
  return hasHeardTone ? 'ok' : 'silentOut';
}

/** Hangs up, so that the receiver sees whether its unrecognised call ends too (held-call.ts). */
function giveWay(test: OutgoingTest, { callerId = '' }: TestReturn): Next {
  return finish(test, {
    outcome: 'notReturned',
    status: undefined,
    returnedMs: undefined,
    unknownCaller: callerId,
  });
}

function finish(test: OutgoingTest, result: DialResult): Next {
  return stay({ ...test, phase: 'over', deadlineMs: undefined, result });
}

function stay(state: OutgoingTest): Next {
  return { state, effects: [] };
}
