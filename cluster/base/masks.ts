/** Masks the phone numbers and names of patients. Pure. */

const SHOWN_DIGITS = 4;
const HIDDEN_DIGITS = 4;
/** Shorter numbers are extensions and service codes such as 120, which identify no patient. */
const PERSONAL_DIGITS_MIN = 7;

/** Hides the four digits before the last four: `138****0901`. */
export function maskNumber(number: string): string {
  let left = number.replaceAll(/\D/g, '').length;
  if (left < PERSONAL_DIGITS_MIN) return number;
  return number.replaceAll(/\d/g, (digit) => {
    left -= 1;
    return left >= SHOWN_DIGITS && left < SHOWN_DIGITS + HIDDEN_DIGITS ? '*' : digit;
  });
}

export function isMasked(number: string): boolean {
  return /\*{3}\D*(\d\D*){4}$/.test(number);
}

/**
 * Classifies the digits of a search by a user who sees masked numbers.
 * @returns `partial` for five or six digits, with which a mask could be undone one digit at a time.
 */
export function searchKindOf(digits: string): 'ending' | 'partial' | 'whole' {
  const { length } = digits.replaceAll(/\D/g, '');
  if (length <= SHOWN_DIGITS) return 'ending';
  return length < PERSONAL_DIGITS_MIN ? 'partial' : 'whole';
}

/** Keeps the first character of a name: `张**`. */
export function maskName(name: string): string {
  return name.replace(/(?<=^.).*/u, '**');
}

const SHOWN_CHARACTERS = 2;
/** A shorter identifier keeps only its end. */
const LONG_IDENTIFIER = 8;

/** Keeps both ends of a patient ID or ID number: `P0****01`. */
export function maskIdentifier(identifier: string): string {
  const start = identifier.length < LONG_IDENTIFIER ? '' : identifier.slice(0, SHOWN_CHARACTERS);
  const end = identifier.length > 2 * SHOWN_CHARACTERS ? identifier.slice(-SHOWN_CHARACTERS) : '';
  return start.padEnd(identifier.length - end.length, '*') + end;
}
