/** The SMS that the features below `channels` send. channels/sms implements and documents the methods. */
import { randomInt } from 'node:crypto';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { SmsContract } from '#cluster/contracts/sms.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { ChangeKind } from '#cluster/rules/appointments/model/change-text.js';
import type { VisitTime } from '#cluster/rules/appointments/model/visit-time.js';

export const CODE_VALID_MS = 300_000;

export const drawCode = (digits: number): string => String(randomInt(10 ** digits)).padStart(digits, '0');

/**
 * - `incomplete`: it may be the start of the request's long code, and does not count as a guess.
 * - `ended`: it was not compared, because the request or the site has no guess left. The patient needs a new code.
 */
export type CodeVerdict = 'right' | 'wrong' | 'incomplete' | 'ended';

/** Who asks for a code, before it is known whether the number is a patient's. */
export interface CodeClaim {
  /** The key of the `CodeRequest` that may follow. */
  readonly key: string;
  /** Each has its own budgets. A `matchedCaller` has given the patient's details from a registered phone. */
  readonly channel: 'chat' | 'caller' | 'matchedCaller';
  /** A network or a caller ID. Undefined if that is the number itself, whose budget a forger would use up for its owner. */
  readonly source: string | undefined;
  readonly number: string;
}

export interface CodeRequest {
  /** Unique for each code. */
  readonly key: string;
  readonly phone: string;
  readonly code: string;
  /** The text, with the variable `{code}`. It is used if there is no template. */
  readonly text: string;
  readonly templateId: string | undefined;
  /** The caller's details were wrong, so even the right code will verify nobody. */
  readonly isDecoy?: boolean;
}

export interface SmsPort {
  queue(
    request: ParamsOf<SmsContract['queueSms']>,
    planRest?: (ids: readonly string[]) => readonly Statement[],
  ): Promise<readonly string[]>;
}

export interface CodesPort {
  findMobileNumber(written: string): Promise<string | undefined>;
  findDigits(): Promise<number | undefined>;
  queue(request: CodeRequest): Promise<boolean>;
  admitGuess(key: string, entered: string): Promise<boolean>;
  markUsed(key: string): Promise<void>;
}

export interface PatientMessagesPort {
  readonly canSendCodes: boolean;
  readonly codes: {
    admit(claim: CodeClaim): Promise<number | undefined>;
    check(key: string, entered: string, deriveCode?: (digits: number) => string): Promise<CodeVerdict>;
    markUsed(key: string): Promise<void>;
  };
  findMobile(phones: readonly string[]): string | undefined;
  sendCode(phones: readonly string[], key: string, code: string, isDecoy?: boolean): Promise<boolean>;
  sendChange(
    phones: readonly string[],
    key: string,
    kind: ChangeKind,
    visit: VisitTime,
    bookingPhones?: readonly string[],
  ): Promise<void>;
  previewBooking(visit: VisitTime): Promise<string>;
}
