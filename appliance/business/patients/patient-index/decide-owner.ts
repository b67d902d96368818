/** Decides whether a record of the HIS is a patient's. It is only if it repeats a key that identifies that patient. Pure. */
import {
  findDate,
  findResidentId,
  foldWords,
  isValidResidentId,
  plainText,
} from '#cluster/base/written-text.js';
import type { Identity } from '#cluster/contracts/his-review.js';
import type { Patient } from '#cluster/contracts/patient.js';

/** What a record says about its patient. */
export type Owner = Partial<Omit<Identity, 'authority'>>;

/** `unknown`: the record has no key, or one that several patients may have. */
export type Ownership = 'own' | 'other' | 'unknown';

/** What databases, serialisers and clerks write for "no ID". All patients without an ID share it. */
const NO_KEY = /^([\p{P}\p{S}\s0]*|-1|null|none|nil|undefined|unknown|n\/?a|暂?无|未知|不详|空)$/iu;

export function isKey(written: string | undefined): written is string {
  return written !== undefined && !NO_KEY.test(plainText(written));
}

/**
 * Returns the patient's ID number if it identifies the patient. A newborn is often registered under a parent's number,
 * which then has another date of birth (GB 11643, digits 7 to 14).
 * @param holderIds The IDs of the known patients who have this number.
 */
export function findOwnIdNumber(patient: Patient, holderIds: readonly string[]): string | undefined {
  const idNumber = findResidentId(patient.idNumber ?? '');
  if (idNumber === undefined || !isValidResidentId(idNumber)) return undefined;
  const isBornThen = findDate(idNumber.slice(6, 14))?.startsWith(patient.birthDate ?? '') === true;
  return isBornThen && holderIds.every((id) => id === patient.id) ? idNumber : undefined;
}

/**
 * The index may not know the child who shares a parent's ID number, so that key also needs the name.
 * @param ownIdNumber The result of `findOwnIdNumber`.
 */
export function decideOwner(owner: Owner, patient: Patient, ownIdNumber: string | undefined): Ownership {
  if (isKey(owner.id)) return owner.id === patient.id ? 'own' : 'other';
  const idNumber = findResidentId(owner.idNumber ?? '');
  if (idNumber === undefined || ownIdNumber === undefined) return 'unknown';
  if (idNumber !== ownIdNumber) return 'other';
  const [stated, own] = [owner, patient].map(({ name = '' }) => foldWords(name).join(''));
  return stated !== '' && stated === own ? 'own' : 'unknown';
}
