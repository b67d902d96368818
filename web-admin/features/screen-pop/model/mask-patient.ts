/** Reduces a patient to what an agent sees without a grant. Pure. */
import type { PatientCard } from '../../../../cluster/contracts/business.js';
import { maskNumber } from '../../calls/model/mask-numbers.js';
import type { PatientSummary } from '../api.js';

const SHOWN_CHARACTERS = 2;
/** A shorter identifier keeps only its end. */
const LONG_IDENTIFIER = 8;

function maskIdentifier(identifier: string): string {
  const start = identifier.length < LONG_IDENTIFIER ? '' : identifier.slice(0, SHOWN_CHARACTERS);
  const end = identifier.length > 2 * SHOWN_CHARACTERS ? identifier.slice(-SHOWN_CHARACTERS) : '';
  return start.padEnd(identifier.length - end.length, '*') + end;
}

/** Keeps the first character of a name: `张**`. */
export function maskName(name: string): string {
  return name.replace(/(?<=^.).*/u, '**');
}

/** @param today `YYYY-MM-DD`, like the date of birth. */
function ageOf(birthDate: string, today: string): number | null {
  const hadBirthday = today.slice(5) >= birthDate.slice(5);
  const age = Number(today.slice(0, 4)) - Number(birthDate.slice(0, 4)) - Number(!hadBirthday);
  return age >= 0 ? age : null;
}

/** The date of birth and the ID number's last digits are what the IVR accepts as proof of identity, so neither is sent. */
export function summaryOf({ ref, patient, isVerified }: PatientCard, today: string): PatientSummary {
  const { id, name = '', sex = null, birthDate, idNumber = '', phones = [] } = patient;
  return {
    ref,
    name,
    sex,
    age: birthDate === undefined ? null : ageOf(birthDate, today),
    patientId: maskIdentifier(id),
    idNumber: maskIdentifier(idNumber),
    phones: phones.map(maskNumber),
    isVerified,
  };
}
