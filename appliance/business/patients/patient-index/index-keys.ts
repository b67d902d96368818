/** The keyed hashes that stand for patient data in the store, and the number format that they are based on. */
import { createHmac } from 'node:crypto';
import { hasNoPrefix, type NumberPlan } from '#cluster/base/telephone-number.js';
import { findPhones, findResidentId, normaliseTypedNumber, splitPhones } from '#cluster/base/written-text.js';
import { businessErrors } from '../../errors.js';

/** 132 bits. */
const HASH_CHARACTERS = 22;

export interface IndexSettings {
  readonly indexKey: string;
  readonly numberPlan: NumberPlan;
}

/** Each method throws HIS_NO_INTERFACE until an interface has been configured. */
export class IndexKeys {
  readonly #findSettings: () => IndexSettings | undefined;

  constructor(findSettings: () => IndexSettings | undefined) {
    this.#findSettings = findSettings;
  }

  get isReady(): boolean {
    return this.#findSettings() !== undefined;
  }

  /** @param parts The first says what is hashed, so that equal values of different kinds cannot be linked. */
  hash(...parts: readonly string[]): string {
    return createHmac('sha256', this.#getSettings().indexKey)
      .update(JSON.stringify(parts))
      .digest('base64url')
      .slice(0, HASH_CHARACTERS);
  }

  patientRef(patientId: string): string {
    return this.hash('patient', patientId);
  }

  /** Includes the patient, because two systems may use the same ID for different reports. */
  itemRef(kind: string, patientId: string, id: string): string {
    return this.hash(kind, patientId, id);
  }

  /** Returns the key of a resident ID, followed by that of its 15-digit form, under which older rows are stored. */
  idNumberKeys(written: string): readonly string[] {
    const id = findResidentId(written);
    const old = id === undefined ? '' : id.slice(0, 6) + id.slice(8, 17);
    const forms =
      id === undefined ? [written.trim().toUpperCase()] : [id, findResidentId(old) === id ? old : ''];
    return forms.filter(Boolean).map((form) => this.hash('idNumber', form));
  }

  /** Whether everything in a field of the HIS is a number that can be called. */
  isUsablePhone(written: string): boolean {
    const { numbers, hasUnusable } = splitPhones(written);
    return !hasUnusable && findPhones(written, this.#getSettings().numberPlan).length === numbers.length;
  }

  /** Undefined for a short number, and for text that is not a number, such as `anonymous`. */
  findPhoneKey(written: string): string | undefined {
    const number = this.#findPublicNumber(written);
    return number && this.hash('phone', number);
  }

  /** Whether a number is among those that the HIS has registered for a patient. */
  isRegistered(number: string, phones: readonly string[] = []): boolean {
    const wanted = this.#findPublicNumber(number);
    const { numberPlan } = this.#getSettings();
    return wanted !== undefined && phones.some((phone) => findPhones(phone, numberPlan).includes(wanted));
  }

  /** Formats a number as a HIS stores it, such as `13800138000` or `01065123456`. */
  nationalForm(written: string): string {
    const plan = this.#getSettings().numberPlan;
    const number = this.#findPublicNumber(written) ?? written;
    if (!number.startsWith(`+${plan.countryCode}`)) return number;
    const national = number.slice(plan.countryCode.length + 1);
    return hasNoPrefix(national, plan) ? national : `${plan.nationalPrefix}${national}`;
  }

  #findPublicNumber(written: string): string | undefined {
    const number = normaliseTypedNumber(written, this.#getSettings().numberPlan);
    return number?.startsWith('+') === true ? number : undefined;
  }

  #getSettings(): IndexSettings {
    const settings = this.#findSettings();
    if (settings === undefined) throw businessErrors.HIS_NO_INTERFACE({ use: 'patients' });
    return settings;
  }
}
