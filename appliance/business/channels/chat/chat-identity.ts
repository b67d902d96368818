/**
 * The chat's identity check. It needs the registered number, the code that is sent to it, and the date of birth, which also
 * tells apart the relatives who share a number.
 */
import { randomUUID } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import { networkOf } from '#cluster/base/rate-limit.js';
import { plainText } from '#cluster/base/written-text.js';
import type { Conversation, ConversationLanguage } from '#cluster/contracts/conversations.js';
import type { ChatSettings } from '#cluster/schema/chat.js';
import { CODE_VALID_MS, drawCode, type CodeRequest } from '../../base/sms-port.js';
import type { SelfService } from '../../patients/access/self-service.js';
import type { OneTimeCodes } from '../sms/one-time-codes.js';
import { countNumerals, findBirthDate, maskNumbers, withArabicDigits } from '#cluster/base/birth-date.js';
import { IDENTITY_TEXTS, type IdentityText } from './identity-texts.js';

interface CodeStep {
  readonly step: 'code';
  readonly phone: string;
  readonly key: string;
  readonly expiresWallMs: number;
  readonly attemptsLeft: number;
}

export type IdentityStep =
  | { readonly step: 'phone'; readonly hasFailed?: boolean }
  | CodeStep
  | { readonly step: 'birthDate'; readonly phone: string };

export interface Proof {
  readonly conversation: Pick<Conversation, 'id' | 'phone'>;
  readonly settings: ChatSettings;
  readonly language: ConversationLanguage;
  /** The ID of the patient's message. */
  readonly id: string;
  readonly digits: string;
  /** The sender's address, as the public listener gives it. */
  readonly client?: string;
  /** The number whose code the patient has entered in this chat. */
  readonly provenPhone: string | undefined;
}

export type IdentityProgress =
  /** @property codeRequest To be sent once the turn is stored. */
  | {
      readonly outcome: 'ask';
      readonly next: IdentityStep;
      readonly text: IdentityText;
      readonly codeRequest?: CodeRequest;
    }
  | { readonly outcome: 'identified'; readonly patientRef: string; readonly phone: string }
  | { readonly outcome: 'notIdentified' };

interface Parts {
  readonly clock: Clock;
  readonly codes: OneTimeCodes;
  readonly selfService: SelfService;
}

const CODE_ATTEMPTS = 3;
/** A message with this many may hold a proof, however they are spread over it. */
const PROOF_NUMERALS_MIN = 5;
const NAMES_PROOF = /生日|出生|生的|验证码|\b(?:born|birth\w*|dob|code)\b/i;
const MASK = '••••••';
const NOT_IDENTIFIED = { outcome: 'notIdentified' } as const;
/** Any words may surround a proof. A short date, as in 改到1月5日, is none. */
const LONG_NUMBER = /\+?\d(?:[\s.,、。/年月-]{0,3}\d){5,}/;
const CODE = /(?<!\d)\d{6}(?:\d{4})?(?!\d)/;
const MOBILE = /(?<![\d+])1\d{10}(?!\d)/;

/** Returns the number or the date of a message that answers the check, in half-width form. */
function findDigits({ step }: IdentityStep, text: string, nowWallMs: number): string | undefined {
  const birthDate = step === 'birthDate' ? findBirthDate(text, new Date(nowWallMs).getFullYear()) : undefined;
  if (birthDate !== undefined) return birthDate;
  const plain = plainText(text).trim();
  if (/^\+?\d[\d\s-]{2,20}$/.test(plain)) return plain;
  const whole = { code: CODE, phone: MOBILE, birthDate: LONG_NUMBER }[step].exec(plain);
  return (whole ?? LONG_NUMBER.exec(withArabicDigits(text)))?.[0].replaceAll(/[^\d+]/g, '');
}

/**
 * Returns the text to store. Agents read the conversation, and must not see the answers to the identity check, even one
 * that comes before its question.
 */
export function maskProof(identity: IdentityStep | undefined, text: string, nowWallMs: number): string {
  if (identity === undefined) return text;
  const digits = findDigits(identity, text, nowWallMs);
  const birthDate = findBirthDate(text, new Date(nowWallMs).getFullYear()) ?? '';
  const numeralsMin = NAMES_PROOF.test(text) ? 1 : PROOF_NUMERALS_MIN;
  if (digits === undefined && birthDate === '' && countNumerals(text) < numeralsMin) return text;
  const isPhone = identity.step === 'phone' && digits !== undefined && digits.length >= 11;
  const masked = maskNumbers(text, MASK);
  const isAlone = masked.indexOf(MASK) === masked.lastIndexOf(MASK);
  return isPhone && isAlone
    ? masked.replace(MASK, digits.replaceAll(/\D/g, '').replace(/(?<=.{3}).(?=.{4})/g, '*'))
    : masked;
}

export class ChatIdentity {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** See `findDigits`. */
  findAnswer(identity: IdentityStep, text: string): string | undefined {
    return findDigits(identity, text, this.#parts.clock.wallMs());
  }

  /** @throws The errors of the store. */
  take(identity: IdentityStep, proof: Proof): Promise<IdentityProgress> {
    if (identity.step === 'phone') return this.#takePhone(identity.hasFailed === true, proof);
    return identity.step === 'code'
      ? this.#takeCode(identity, proof)
      : this.#takeBirthDate(identity.phone, proof);
  }

  async #takePhone(
    hasFailed: boolean,
    { conversation, language, settings, digits, provenPhone, client = '' }: Proof,
  ): Promise<IdentityProgress> {
    const phone = await this.#parts.codes.findMobileNumber(digits.replaceAll(/[\s-]/g, ''));
    if (phone === undefined)
      return hasFailed
        ? NOT_IDENTIFIED
        : { outcome: 'ask', next: { step: 'phone', hasFailed: true }, text: 'badPhone' };
    // A family often has one number, which this chat has proved already.
    if (phone === conversation.phone || phone === provenPhone)
      return { outcome: 'ask', next: { step: 'birthDate', phone }, text: 'askBirthDate' };
    const key = `chat code ${randomUUID()}`;
    const source = networkOf(client);
    const length = await this.#parts.codes.admit({ key, channel: 'chat', source, number: phone });
    if (length === undefined) return { outcome: 'ask', next: { step: 'phone' }, text: 'tooManyCodes' };
    const code = drawCode(length);
    const expiresWallMs = this.#parts.clock.wallMs() + CODE_VALID_MS;
    return {
      outcome: 'ask',
      next: { step: 'code', phone, key, expiresWallMs, attemptsLeft: CODE_ATTEMPTS },
      text: 'askCode',
      codeRequest: {
        key,
        phone,
        code,
        text: IDENTITY_TEXTS[language].sms,
        templateId: settings.codeTemplateId,
      },
    };
  }

  async #takeCode(identity: CodeStep, { digits }: Proof): Promise<IdentityProgress> {
    const { phone, key, attemptsLeft } = identity;
    const isValid = this.#parts.clock.wallMs() <= identity.expiresWallMs;
    const verdict = isValid ? await this.#parts.codes.check(key, digits.replaceAll(/\s/g, '')) : 'ended';
    if (verdict === 'right') {
      await this.#parts.codes.markUsed(key);
      return { outcome: 'ask', next: { step: 'birthDate', phone }, text: 'askBirthDate' };
    }
    if (verdict === 'ended' || attemptsLeft <= 1)
      return { outcome: 'ask', next: { step: 'phone' }, text: 'codeOver' };
    return { outcome: 'ask', next: { ...identity, attemptsLeft: attemptsLeft - 1 }, text: 'wrongCode' };
  }

  /** The IVR's identity check counts the attempts. The conversation's ID takes the place of the call ID. */
  async #takeBirthDate(phone: string, { conversation, id, digits }: Proof): Promise<IdentityProgress> {
    if (digits === '') return { outcome: 'ask', next: { step: 'birthDate', phone }, text: 'askBirthDate' };
    const result = await this.#parts.selfService.identifyHolder({
      callId: conversation.id,
      requestKey: id,
      number: phone,
      proof: 'birthDate',
      digits,
    });
    if (result.outcome === 'verified') return { outcome: 'identified', patientRef: result.patientRef, phone };
    if (result.outcome !== 'mismatch') return NOT_IDENTIFIED;
    return { outcome: 'ask', next: { step: 'birthDate', phone }, text: 'wrongBirthDate' };
  }
}
