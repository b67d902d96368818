/** The SMS of self-service. They go only to a mobile number that the HIS has registered for the patient. */
import { isOperatingError } from '#cluster/base/errors.js';
import { wordChange, type ChangeKind } from '#cluster/rules/appointments/model/change-text.js';
import type { VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import type { FeatureContext } from '../../base/feature.js';
import type { PatientMessagesPort } from '../../base/sms-port.js';
import { draftSms } from './model/sms-draft.js';
import type { OneTimeCodes } from './one-time-codes.js';
import type { SmsFeature } from './feature.js';
import { CHANGE_TEMPLATE, CODE_TEMPLATE, CODE_TEXT } from './model/abilities.js';

const SAMPLE_NUMBER = '+8613800138000';
const NOTICE_VALID_MS = 86_400_000;

export class PatientMessages implements PatientMessagesPort {
  readonly #context: FeatureContext;
  readonly #sms: SmsFeature;
  readonly codes: OneTimeCodes;

  constructor(context: FeatureContext, sms: SmsFeature, codes: OneTimeCodes) {
    this.#context = context;
    this.#sms = sms;
    this.codes = codes;
  }

  get canSendCodes(): boolean {
    return this.#sms.isWorking && this.#sms.can('codes');
  }

  /**
   * Sends a code to the first mobile number among `phones`. Safe to repeat with the same key.
   * @returns False if there is no such number, or a limit has been reached.
   */
  async sendCode(phones: readonly string[], key: string, code: string, isDecoy = false): Promise<boolean> {
    const phone = this.findMobile(phones);
    if (phone === undefined) return false;
    const templateId = this.#findTemplate(CODE_TEMPLATE);
    return this.codes.deliver({ key, phone, code, text: CODE_TEXT, templateId, isDecoy });
  }

  findMobile(phones: readonly string[]): string | undefined {
    return this.#sms.listMobileNumbers(phones)[0];
  }

  /**
   * Tells the patient that an appointment has changed, without naming the department. Safe to repeat with the same key.
   * @param bookingPhones Those of the booking, which has had its reminders. The patient's own number is told as well, because
   *   the message also reveals a change by an impostor.
   * @throws The errors of the store.
   */
  async sendChange(
    phones: readonly string[],
    key: string,
    kind: ChangeKind,
    visit: VisitTime,
    bookingPhones: readonly string[] = [],
  ): Promise<void> {
    const { timeZone, log } = this.#context;
    const numbers = new Set(
      [phones, bookingPhones].flatMap((one) => this.#sms.listMobileNumbers(one)[0] ?? []),
    );
    if (numbers.size === 0 || !this.codes.isAvailable) return;
    const templateId = this.#findTemplate(CHANGE_TEMPLATE);
    const messages = [...numbers].map((number, at) => ({
      key: at === 0 ? key : `${key} booking`,
      ...draftSms(number, wordChange(kind, visit, timeZone), templateId),
    }));
    try {
      // A reply has no daily limit and no opt-out, either of which an impostor could use to suppress it.
      await this.#sms.queue({ purpose: 'reply', validMs: NOTICE_VALID_MS, messages });
    } catch (error) {
      if (!isOperatingError(error) || !error.code.startsWith('SMS_')) throw error;
      log.warn({ err: error }, 'cannot notify a patient of a changed appointment');
    }
  }

  /** Returns the SMS for a booking with the site's template and signature, or the plain text if SMS is not set up. */
  async previewBooking(visit: VisitTime): Promise<string> {
    const values = wordChange('book', visit, this.#context.timeZone);
    try {
      return await this.#sms.preview(draftSms(SAMPLE_NUMBER, values, this.#findTemplate(CHANGE_TEMPLATE)));
    } catch (error) {
      if (!isOperatingError(error)) throw error;
      return values.text;
    }
  }

  #findTemplate(id: string): string | undefined {
    return this.#sms.getTemplate(id) === '' ? undefined : id;
  }
}
