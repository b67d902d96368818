/** Sends one-time codes by SMS, but only to patients' registered numbers and within limits. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { normaliseTypedNumber } from '#cluster/base/written-text.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import { CODE_DIGITS } from '#cluster/rules/sms/model/sms-text.js';
import type { Feature, FeatureContext } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import { sendCodeInBackground } from '../../base/send-code-in-background.js';
import {
  CODE_VALID_MS,
  type CodeClaim,
  type CodeRequest,
  type CodesPort,
  type CodeVerdict,
} from '../../base/sms-port.js';
import { CodeBudgets } from './code-budgets.js';
import type { SmsFeature } from './feature.js';
import { LONG_CODE_TEMPLATE } from './model/abilities.js';
import { draftCode } from './model/sms-draft.js';
import { HAS_NO_BUDGET, smsIdOf } from './sms-rows.js';

type IsPatientsNumber = (number: string, asksHis: boolean) => Promise<boolean | undefined>;

/** Only a link that staff have sent can request these. They do not share the budgets that anyone can use. */
const SIGNING_LIMITS = { numberPerHour: 6, numberPerDay: 8, sitePerHour: 600 };
/** Further requests wait for their next attempt, so that a flood cannot load the HIS that callers also need. */
const HIS_QUERIES_MAX = 2;

/** The parameters are the number's hash, the times an hour and a day ago, and the three limits. */
const IS_LIMITED = `SELECT TOTAL(created_wall_ms > ?2) >= ?4 OR COUNT(*) >= ?5
    OR (SELECT COUNT(*) FROM sms_messages WHERE purpose = 'code' AND created_wall_ms > ?2 AND ${HAS_NO_BUDGET}) >= ?6 AS is_limited
  FROM sms_messages WHERE number_hash = ?1 AND purpose = 'code' AND created_wall_ms > ?3 AND ${HAS_NO_BUDGET}` as const;
const SENT_STATES = ['sending', 'sent', 'delivered', 'unknown'];

export class OneTimeCodes implements CodesPort, Feature {
  readonly #context: FeatureContext;
  readonly #sms: SmsFeature;
  readonly #isPatientsNumber: IsPatientsNumber;
  readonly #numberPlan: NumberPlanSource;
  readonly #budgets: CodeBudgets;
  #hisQueries = 0;
  readonly #inTurn = createSerialQueue();

  constructor(context: FeatureContext, sms: SmsFeature, isPatientsNumber: IsPatientsNumber) {
    this.#context = context;
    this.#sms = sms;
    this.#isPatientsNumber = isPatientsNumber;
    this.#numberPlan = new NumberPlanSource(context.store);
    this.#budgets = new CodeBudgets(context);
  }

  get alarms(): BusinessStatus['alarms'] {
    return this.#budgets.alarms;
  }

  get isAvailable(): boolean {
    return this.#sms.status.health !== 'disabled';
  }

  /** Returns the number in international form, if it can be a mobile number and get an SMS. */
  async findMobileNumber(written: string): Promise<string | undefined> {
    await this.#numberPlan.load();
    const plan = this.#numberPlan.current;
    const number = plan && normaliseTypedNumber(written, plan);
    if (number === undefined || this.#sms.isBarredCountry(number)) return undefined;
    return /^\+(?:861[3-9]\d{9}|(?!86)\d{8,15})$/.test(number) ? number : undefined;
  }

  /** Returns at once, so that neither the bot's reply nor its timing shows whether the number is a patient's. */
  send(request: CodeRequest): void {
    sendCodeInBackground(this.#context, () => this.#send(request));
  }

  /**
   * Charges the requester. Only an admitted request gets a code from `send` or `deliver`.
   * @returns The length that its code must have, or undefined if it is refused.
   */
  async admit(claim: CodeClaim): Promise<number | undefined> {
    return this.#ifSendable(await this.#budgets.admit(claim));
  }

  /** Returns the length of a code for `queue`, or undefined if none can be sent. */
  async findDigits(): Promise<number | undefined> {
    return this.#ifSendable(await this.#budgets.readDigits());
  }

  /**
   * Sends a code to a patient's number, unless the request is to accept an earlier one. Safe to repeat.
   * @returns Whether the patient has or will get a code.
   */
  async deliver(request: CodeRequest): Promise<boolean> {
    const id = await this.#budgets.assign(request);
    if (id === smsIdOf(request.key)) await this.#queueSms(request);
    return id !== undefined && ['waiting', ...SENT_STATES].includes(await this.#readState(id));
  }

  /**
   * Checks a code that was entered in an admitted request. Safe to repeat.
   * @param deriveCode For a code that is derived from the data key, which must end when that key is replaced.
   */
  async check(key: string, entered: string, deriveCode?: (digits: number) => string): Promise<CodeVerdict> {
    const digits = await this.#budgets.findRequestDigits(key);
    if (digits === undefined) return 'wrong';
    if (entered.length >= CODE_DIGITS.short && entered.length < digits) return 'incomplete';
    if (!(await this.admitGuess(key, entered))) return 'ended';
    const accepted = await this.#budgets.findAccepted(key);
    // A code that was not sent must not be accepted, or the limits of a phone would not restrict guessing. The store is read
    // for every guess, so that a right one takes no longer than a wrong one.
    const isSent = SENT_STATES.includes(await this.#readState(accepted?.id ?? ''));
    const derived = deriveCode?.(digits);
    const code = accepted?.id === smsIdOf(key) ? (derived ?? accepted.code) : accepted?.code;
    return isSent && entered === code ? 'right' : 'wrong';
  }

  /** A feature that keeps its own codes must call this before it compares one, and `markUsed` if it was right. */
  admitGuess(key: string, entered: string): Promise<boolean> {
    return this.#budgets.admitGuess(key, entered);
  }

  markUsed(key: string): Promise<void> {
    return this.#budgets.markUsed(key);
  }

  /**
   * Sends a signing code to a number that is known to be a patient's.
   * @returns False if a limit has been reached.
   */
  queue(request: CodeRequest): Promise<boolean> {
    // One at a time, so that parallel requests cannot pass the limits together.
    return this.#inTurn(() => this.#queue(request));
  }

  #ifSendable(digits: number | undefined): number | undefined {
    return digits === CODE_DIGITS.long && !this.#sms.can('longCodes') ? undefined : digits;
  }

  async #readState(id: string): Promise<string> {
    const [row] = await this.#context.store.read(['SELECT state FROM sms_messages WHERE id = ?', id]);
    return String(row?.state);
  }

  async #send(request: CodeRequest): Promise<void> {
    const isRegistered = await this.#isRegistered(request.phone);
    if (isRegistered === undefined) throw new Error('cannot tell yet whether the number is registered');
    if (isRegistered) await this.deliver(request);
  }

  async #isRegistered(number: string): Promise<boolean | undefined> {
    if ((await this.#isPatientsNumber(number, false)) === true) return true;
    if (this.#hisQueries >= HIS_QUERIES_MAX) return undefined;
    this.#hisQueries += 1;
    try {
      return await this.#isPatientsNumber(number, true);
    } finally {
      this.#hisQueries -= 1;
    }
  }

  async #queue(request: CodeRequest): Promise<boolean> {
    const { numberPerHour, numberPerDay, sitePerHour } = SIGNING_LIMITS;
    const { store, dataKey, clock, log } = this.#context;
    const [hash = ''] = dataKey.hashes(request.phone);
    const since = [HOUR_MS, DAY_MS].map((ms) => nowOf(clock) - ms);
    const [row] = await store.read([IS_LIMITED, hash, ...since, numberPerHour, numberPerDay, sitePerHour]);
    if (row?.is_limited !== 0) {
      log.info('a one-time code was not sent, because a limit has been reached');
      return false;
    }
    await this.#queueSms(request);
    return true;
  }

  async #queueSms({ key, phone, code, text, templateId }: CodeRequest): Promise<void> {
    const isLong = code.length === CODE_DIGITS.long && this.#sms.getTemplate(LONG_CODE_TEMPLATE) !== '';
    const draft = draftCode(phone, code, text, isLong ? LONG_CODE_TEMPLATE : templateId);
    await this.#sms.queue({ purpose: 'code', validMs: CODE_VALID_MS, messages: [{ key, ...draft }] });
  }
}
