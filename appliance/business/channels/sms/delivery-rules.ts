/** Decides when an SMS that has not arrived is tried again, and when too many do not arrive (ADR 156). Pure. */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';

/** The reasons that concern the recipient's number. The providers pass on the carriers' codes, so all share one list. */
const FINAL_REASONS: ReadonlySet<string> = new Set([
  // Aliyun, "API错误码" and "短信发送状态回执错误码".
  'isv.MOBILE_NUMBER_ILLEGAL',
  'INVALID_NUMBER',
  'MOBILE_NOT_ON_SERVICE',
  'MOBILE_IN_BLACK',
  'USER_REJECT',
  // Tencent Cloud, the error codes of SendSms 2021-01-11.
  'InvalidParameterValue.IncorrectPhoneNumber',
  'FailedOperation.PhoneNumberParseFail',
  'FailedOperation.PhoneNumberInBlacklist',
  // SMPP 3.4 section 5.1.3, and the state that SMPP 5.0 section 4.7.15 calls permanently undeliverable.
  'ESME_RINVDSTADR',
  'UNDELIV',
  // CMPP 3.0, CMPP_SUBMIT_RESP: wrong Dest_terminal_Id.
  'CMPP result 13',
  // China Mobile's status reports, also through 云MAS: unknown subscriber, no SMS service, barred.
  'MK:0001',
  'MN:0001',
  'MK:0004',
  'MK:0005',
  // Wardline's own checks. A queued message keeps its template, so a missing one cannot be supplied later.
  'foreignNumber',
  'noTemplate',
]);

export const isFinalReason = (problem: string): boolean => FINAL_REASONS.has(problem);

/** The pauses after the first and after many attempts. */
const PAUSES_MS = {
  /** The gateway is down or throttles. It is tried with one message at a time. */
  notSent: [5000, MINUTE_MS],
  refused: [5000, 5 * MINUTE_MS],
  /** The provider may charge for the attempt, and counts it towards its limit for the number. */
  undelivered: [5 * MINUTE_MS, 4 * HOUR_MS],
} as const;

export type Setback = keyof typeof PAUSES_MS;

/**
 * @param attempts Includes the one that has just ended.
 * @returns Undefined if the message has failed for good.
 */
export function findRetryPauseMs(setback: Setback, problem: string, attempts: number): number | undefined {
  const [firstMs, longestMs] = PAUSES_MS[setback];
  return isFinalReason(problem) ? undefined : Math.min(firstMs * 2 ** (attempts - 1), longestMs);
}

export interface Outcome {
  /** `refused`: it is still being retried, and the provider has never accepted it. */
  readonly result: 'arrived' | 'missing' | 'refused';
  readonly problem: string | null;
}

export interface DeliveryFault {
  readonly missing: number;
  readonly total: number;
  /** The most frequent one. */
  readonly problem: string;
}

/** A hospital's records always have some dead numbers, which must not raise the alarm. */
const MISSING_MIN = 5;
const MISSING_SHARE_MIN = 0.3;
/** After a repair, the alarm does not wait until the failures have left the sample. */
const RECOVERED_AFTER = 10;

/** @param outcomes Those that are being retried, and then the newest. */
export function findDeliveryFault(outcomes: readonly Outcome[]): DeliveryFault | undefined {
  const missing = outcomes.filter(({ result }) => result !== 'arrived');
  if (outcomes.slice(0, RECOVERED_AFTER).every(({ result }) => result === 'arrived')) return undefined;
  const isMany = missing.length >= MISSING_MIN && missing.length >= MISSING_SHARE_MIN * outcomes.length;
  const refused = missing.filter(({ result }) => result === 'refused');
  // A small site may have only one or two messages, all of which the provider refuses.
  const isAll = missing.length === outcomes.length && refused.length > 0;
  // A dead number is not retried, so refusals need no share. The messages from before an outage would hide it.
  if (!isMany && !isAll && refused.length < MISSING_MIN) return undefined;
  const problems = missing.map(({ problem }) => problem ?? 'noReceipt');
  const countOf = (problem: string): number => problems.filter((one) => one === problem).length;
  const problem = problems.reduce((most, one) => (countOf(one) > countOf(most) ? one : most));
  return { missing: missing.length, total: outcomes.length, problem };
}
