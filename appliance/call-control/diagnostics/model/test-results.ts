/** What a test expects, given the previous one, and what its one or two calls add up to. Pure. */
import type { DialResult } from './outgoing-test.js';
import type { ExpectedCaller, TestCallStatus } from './test-protocol.js';

export function untested(number: string, trunkId: string): TestCallStatus {
  return {
    number,
    trunkId,
    outcome: undefined,
    status: undefined,
    returnedMs: undefined,
    atWallMs: undefined,
    failuresInARow: 0,
    dueWallMs: 0,
  };
}

/** Only a test that follows no successful one is unproven, because holding calls delays real emergencies. */
export function planFirstCall(before: TestCallStatus): ExpectedCaller {
  return { isUnproven: before.outcome !== 'ok', returnsAs: before.returnsAs };
}

/** @param unknownCaller The caller ID for which the first call was hung up. */
export function planRepeatedCall(before: TestCallStatus, unknownCaller: string): ExpectedCaller {
  return { ...planFirstCall(before), returnsAs: unknownCaller, returnedAs: before.returnsAs };
}

/** A new caller ID is kept only if the test has passed with it, so a real caller's number is never stored. */
export function decideStatus(
  before: TestCallStatus,
  { outcome, status, returnedMs, returnsAs }: DialResult,
  atWallMs: number,
  intervalMs: number,
): TestCallStatus {
  return {
    number: before.number,
    trunkId: before.trunkId,
    outcome,
    status,
    returnedMs,
    atWallMs,
    failuresInARow: outcome === 'ok' ? 0 : before.failuresInARow + 1,
    dueWallMs: atWallMs + intervalMs,
    returnsAs: outcome === 'ok' ? returnsAs : before.returnsAs,
  };
}

/**
 * Decides which unrecognised calls may have been the test itself, and so get no callback.
 * @param last The repeated call, or `first` if there was none.
 * @param previousUnknownCaller The unrecognised caller ID of the previous test. One that turns up in every test must
 *   not be called back every time.
 */
export function decideOwnCallerIds(
  first: DialResult,
  last: DialResult,
  previousUnknownCaller: string | undefined,
): readonly string[] {
  // Two unrecognised calls in a row suggest a carrier that presents another caller ID each time.
  const varying = last.unknownCaller === undefined ? [] : [first.unknownCaller, last.unknownCaller];
  return [last.returnsAs, previousUnknownCaller, ...varying].filter((callerId) => callerId !== undefined);
}
