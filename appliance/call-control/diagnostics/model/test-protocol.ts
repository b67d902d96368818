/**
 * The messages and deadlines of a test call (docs/adr/0017). One node dials one of the hospital's own numbers over a
 * trunk. The carrier delivers the call to either node, so the dialler and the receiver may be the same node or partners.
 *
 *     dialler                              receiver
 *        │ ── testNotice ──────────────────► │   "expect a call to this number"; the dialler waits until it is read
 *        │ ── INVITE, through the carrier ─► │
 *        │ ◄───────── testReturn: returned ─ │   the receiver answers, and each end sends its tone
 *        │ ◄──────────── testReturn: heard ─ │   the receiver has heard the dialler's tone
 *        │ ── testNotice, for 0 ms ────────► │   the dialler has heard the other tone, or has given up
 *        │ ── BYE ─────────────────────────► │
 *        │ ── testResult ──────────────────► │
 *
 * In a line test the dialler does not hang up at once. It sends some keys, a counted tone and an end tone, and the receiver
 * reports what has arrived (`measured`). Loss is measured in the audio, because a relay or SBC may renumber the packets.
 *
 * No message is repeated, and a lost one never costs a real caller the call:
 *
 * - If the notice is not confirmed, the dialler does not dial.
 * - If its withdrawal is lost, the notice expires.
 * - If a report is lost, the test fails.
 * - If the result is lost, a caller who hung up during the test is called back, even if that caller was the test.
 *
 * The property names are a wire format that a partner of another release must understand.
 */

/** The tone from the dialler to the receiver. */
export const OUT_HZ = 750;
/** The tone from the receiver to the dialler. */
export const BACK_HZ = 1150;

/** A line test sends these keys, then `COUNTED_HZ` for a known time, and then `END_HZ`. */
export const TEST_KEYS = '15#';
export const COUNTED_HZ = 450;
export const END_HZ = 1900;

/** What the receiver of a line test has got. */
export interface Measurement {
  /** The trunk on which the call came in. */
  readonly trunkId: string;
  readonly keys: string;
  readonly countedMs: number;
}

export const ANSWER_TIMEOUT_MS = 5000;
export const TONE_TIMEOUT_MS = 2500;
/** Covers the wait for the partner and the wait for the answer. */
export const NOTICE_MS = 2000 + ANSWER_TIMEOUT_MS;

/** How far the test call got. */
export type TestOutcome =
  | 'ok'
  /** The INVITE timed out or was rejected (see `status`). */
  | 'notAnswered'
  /** The call was answered but did not come back to us. */
  | 'notReturned'
  /** The call came back, but the receiver did not hear the dialler's tone. */
  | 'silentIn'
  /** The dialler did not hear the receiver's tone. */
  | 'silentOut'
  /** The local rtpengine or network failed, or the partner did not respond. */
  | 'notSent';

/** The latest test of one number over one trunk. */
export interface TestCallStatus {
  readonly number: string;
  readonly trunkId: string;
  /** Undefined if not tested yet. */
  readonly outcome: TestOutcome | undefined;
  /** The SIP status of the failure; undefined if the call was answered. */
  readonly status: number | undefined;
  /** Milliseconds from the INVITE until the call came back. */
  readonly returnedMs: number | undefined;
  readonly atWallMs: number | undefined;
  readonly failuresInARow: number;
  /** The earliest time for the next test. */
  readonly dueWallMs: number;
  /** The caller ID with which the test last came back without its mark. */
  readonly returnsAs?: string | undefined;
}

/** How to recognise a test whose mark the carrier has removed, and whose caller ID it may have replaced. */
export interface ExpectedCaller {
  /** Another caller ID that the returning call may have. */
  readonly returnsAs?: string | undefined;
  /** The caller ID that earlier tests had, while this one expects a new one. */
  readonly returnedAs?: string | undefined;
  /** Whether it is unknown how the test comes back, so that any call to the number may be it. */
  readonly isUnproven?: boolean | undefined;
}

/** Announces a running test to a node on which the call may come back. */
export interface TestNotice extends ExpectedCaller {
  /** The test's mark. */
  readonly testId: string;
  readonly number: string;
  /** The caller ID that the dialler sends. */
  readonly callerId: string;
  /** How long the notice is valid; 0 means that the test has ended. */
  readonly forMs: number;
}

/** The receiver's report to the dialler. */
export interface TestReturn {
  readonly testId: string;
  /** `unknown` reports an unrecognised call during an unproven test. */
  readonly state: 'returned' | 'heard' | 'measured' | 'unknown';
  readonly measurement?: Measurement;
  /** The caller ID of a call without the mark. */
  readonly callerId?: string | undefined;
}

/** The end of a test. Both nodes keep it, so that consecutive failures are counted whichever of them dials. */
export interface TestResult {
  readonly status: TestCallStatus;
  /** The caller IDs of the unrecognised calls that may have been the test itself. */
  readonly ownCallerIds?: readonly string[];
}

export type TestMessage =
  | ({ readonly kind: 'testNotice' } & TestNotice)
  | ({ readonly kind: 'testReturn' } & TestReturn)
  | ({ readonly kind: 'testResult' } & TestResult);
