/** The tests that a node expects, and which of them an incoming call without a mark may be. Pure. */
import { normaliseNumber, type NumberPlan } from '#cluster/base/telephone-number.js';
import { NOTICE_MS, type TestNotice } from './test-protocol.js';

export type Dialler = 'self' | 'partner';

interface KeptNotice extends TestNotice {
  readonly dialler: Dialler;
  readonly untilMs: number;
}

/** At most one notice from each node, the newest last. */
export type Notices = readonly KeptNotice[];

export interface NoticeMatch {
  readonly testId: string;
  /** False if the call matches only because the test is unproven, so that any caller may be it. */
  readonly hasExpectedCallerId: boolean;
}

/** A node runs one test at a time, so each of its notices ends its previous test. */
export function withNotice(notices: Notices, notice: TestNotice, dialler: Dialler, nowMs: number): Notices {
  const others = notices.filter((known) => known.dialler !== dialler);
  if (notice.forMs <= 0) return others;
  return [...others, { ...notice, dialler, untilMs: nowMs + Math.min(notice.forMs, NOTICE_MS) }];
}

export function withoutNotice(notices: Notices, testId: string): Notices {
  return notices.filter((notice) => notice.testId !== testId);
}

/** Prefers the newest notice, because a partner that fails during a test never withdraws its own. */
export function matchNotice(
  notices: Notices,
  call: { readonly dialled: string; readonly claimedNumber: string },
  plan: NumberPlan,
  nowMs: number,
): NoticeMatch | undefined {
  const running = notices.filter(
    ({ number, untilMs }) => untilMs >= nowMs && number === normaliseNumber(call.dialled, plan),
  );
  const expected = running.findLast((notice) => expectsCaller(notice, call.claimedNumber, plan));
  const notice = expected ?? running.findLast(({ isUnproven }) => isUnproven === true);
  return notice && { testId: notice.testId, hasExpectedCallerId: expected !== undefined };
}

function expectsCaller(notice: TestNotice, claimedNumber: string, plan: NumberPlan): boolean {
  const { callerId, returnsAs = callerId, returnedAs = callerId } = notice;
  const caller = normaliseNumber(claimedNumber, plan);
  return [callerId, returnsAs, returnedAs].some((expected) => normaliseNumber(expected, plan) === caller);
}
