/**
 * How telephone numbers are stored: encrypted, with keyed hashes of their last 4 to 11 digits for searching. All forms of
 * a number end in the same digits, so the hashes do not depend on the number plan. docs/adr/0054 says what they reveal.
 */
import { isOperatingError } from '../../base/errors.js';
import type { DataKeyPort, EncryptedField } from '../data-key-port.js';
import type { Statement } from '../store-port.js';

const ENDING_DIGITS_MIN = 4;
/** The length of a mobile number in China. */
const ENDING_DIGITS_MAX = 11;
/** These last digits include the area code, but no prefix. */
const NATIONAL_DIGITS = 10;
const PUBLIC_DIGITS_MIN = 7;

function lastDigits(number: string): string {
  return number.replace(/\D/g, '').slice(-ENDING_DIGITS_MAX);
}

/** A shorter number, such as 120, has only itself as an ending. */
export function endingsOf(number: string): readonly string[] {
  const digits = lastDigits(number);
  const count = Math.max(1, digits.length - ENDING_DIGITS_MIN + 1);
  return digits === '' ? [] : Array.from({ length: count }, (_, start) => digits.slice(start));
}

/**
 * Without the key the number stays readable, because a CDR must not be lost. The panel encrypts it later
 * (field-upkeep.ts).
 */
export function encryptNumber(dataKey: DataKeyPort, field: EncryptedField, number: string): string {
  return dataKey.isLoaded ? dataKey.encrypt(field, number) : number;
}

/**
 * Returns the hashes that a number has in its national and international forms. Store the first, and search for all.
 * There is none for a withheld number or an extension. Other numbers with the same last ten digits have the same hashes,
 * so confirm every match with `isSameNumber`.
 */
export function partyHashes(dataKey: DataKeyPort, number: string): readonly string[] {
  const digits = lastDigits(number).slice(-NATIONAL_DIGITS);
  return dataKey.isLoaded && digits.length >= PUBLIC_DIGITS_MIN ? dataKey.hashes(`party ${digits}`) : [];
}

export interface NumberColumns {
  readonly caller: string;
  readonly dialled: string;
  /** Null, or absent in an older journal, while the two numbers are not encrypted. */
  readonly number_hashes?: string | null;
}

export function encryptCallNumbers(
  dataKey: DataKeyPort,
  caller: string,
  dialled: string,
): Required<NumberColumns> {
  if (!dataKey.isLoaded) return { caller, dialled, number_hashes: null };
  const endings = new Set([...endingsOf(caller), ...endingsOf(dialled)]);
  return {
    caller: dataKey.encrypt('calls.caller', caller),
    dialled: dataKey.encrypt('calls.dialled', dialled),
    // Sorted, so that the position of a hash does not show the length of its ending.
    number_hashes: [...endings]
      .map((ending) => dataKey.hashes(ending)[0])
      .toSorted()
      .join(' '),
  };
}

/** Decrypts a number or a text. A value that cannot be decrypted shows the error code, so that it hides no other row. */
export function decryptForDisplay(dataKey: DataKeyPort, field: EncryptedField, stored: string): string {
  try {
    return dataKey.decrypt(field, stored);
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return `(${error.code})`;
  }
}

/** Selects the encrypted number to which `calls.party_hash` belongs. */
export const PARTY = "iif(direction = 'inbound', caller, dialled)";

/** Decrypts the value of `PARTY`, like `decryptForDisplay`. */
export function decryptParty(dataKey: DataKeyPort, direction: string, stored: string): string {
  return decryptForDisplay(dataKey, direction === 'inbound' ? 'calls.caller' : 'calls.dialled', stored);
}

/**
 * Returns the SQL condition for calls whose caller or dialled number ends in `number`.
 * @throws DATA_KEY_MISSING
 */
export function endingIn(dataKey: DataKeyPort, number: string): Statement {
  const digits = lastDigits(number);
  if (digits === '') return ['0'];
  const hashes = dataKey.hashes(digits);
  // A hash has no wildcards, and GLOB finds it faster than `instr`.
  const isHashed = hashes.map(() => "number_hashes GLOB '*' || ? || '*'").join(' OR ');
  // SQLite checks the first term in the index `calls_opened`, and reads only the rows that pass it.
  const terms = [
    `(${isHashed} OR number_hashes IS NULL)`,
    '(number_hashes IS NOT NULL OR instr(caller, ?) > 0 OR instr(dialled, ?) > 0)',
  ];
  return [`(${terms.join(' AND ')})`, ...hashes, digits, digits];
}

/** Returns the values by which the archive finds the files for `endingIn`. */
export function endingLookups(dataKey: DataKeyPort, number: string): readonly string[] {
  return dataKey.hashes(lastDigits(number));
}

/**
 * Returns the keyed hashes of a normalised number or prefix. Store the first, and search for all.
 * @throws DATA_KEY_MISSING
 */
export function numberKeys(dataKey: DataKeyPort, pattern: string): readonly string[] {
  return dataKey.hashes(`risk ${pattern}`);
}

//use
