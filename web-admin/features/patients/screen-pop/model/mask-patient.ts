/** Reduces a patient to what an agent sees without a grant. Pure. */
import { maskIdentifier, maskNumber } from '#cluster/base/masks.js';
import { ageRangeOf } from '#cluster/base/written-text.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { PatientSummary } from '../schemas.js';

/** Null if a year or a month of birth leaves the age open. */
function ageOf(birthDate: string, today: string): number | null {
  const [lowest, highest] = ageRangeOf(birthDate, today);
  return lowest === highest && lowest >= 0 ? lowest : null;
}

/** The date of birth and the ID number's last digits are what the IVR accepts as proof of identity, so neither is sent. */
export function summaryOf(
  { ref, patient, isVerified, isMatched = false }: PatientCard,
  today: string,
): PatientSummary {
  const {
    id,
    name = '',
    sex = null,
    birthDate,
    idNumber = '',
    phones = [],
    isDeceased = false,
    deathDate,
  } = patient;
  return {
    ref,
    name,
    sex,
    age: birthDate === undefined || isDeceased ? null : ageOf(birthDate, today),
    patientId: maskIdentifier(id),
    idNumber: maskIdentifier(idNumber),
    phones: phones.map(maskNumber),
    ...(isDeceased && { isDeceased, ...(deathDate !== undefined && { deathDate }) }),
    isVerified,
    isMatched,
  };
}
