/** Compares what a caller has said with a patient's record. Pure. */
import { findDate, findResidentId, plainText } from '#cluster/base/written-text.js';
import type { Patient } from '#cluster/contracts/patient.js';

/** The agent checks all but `smsCode`, which the patient has entered in the IVR or the chat. */
export const IDENTITY_METHODS = ['birthDate', 'idNumber', 'patientId', 'registration', 'smsCode'] as const;
export type IdentityMethod = (typeof IDENTITY_METHODS)[number];

/** Returns undefined unless the answer is the patient's date of birth, or the ID number or its last six characters. */
export function findMethod({ id, birthDate, idNumber }: Patient, answer: string): IdentityMethod | undefined {
  const typed = plainText(answer).trim().toUpperCase();
  const hasBirthDate = birthDate?.length === 'YYYY-MM-DD'.length;
  if (idNumber !== undefined && [idNumber, idNumber.slice(-6)].includes(findResidentId(typed) ?? typed))
    return 'idNumber';
  if (hasBirthDate) return typed.length <= 11 && findDate(typed) === birthDate ? 'birthDate' : undefined;
  // The card shows a part of the patient ID, so it counts only if the HIS has nothing better.
  return idNumber === undefined && typed === id.toUpperCase() ? 'patientId' : undefined;
}
