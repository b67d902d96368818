/** Reads phone numbers as people write them, for every form, import and interface (ADR 186). Pure. */
import { maskNumber } from './masks.js';
import { lowerText } from './plain-text.js';

const FIELD_LENGTH_MAX = 500;
const PHONE = /^\+?\d{7,17}$/;
/** A Chinese mobile number, or a landline with its area code. Digits after it belong to something else. */
const COMPLETE_PHONE = /^((\+|00)?86)?(0?1[3-9]\d{9}|0(10|2\d)\d{8}|0[3-9]\d{9,10})$/;
const AREA_CODE = /^(?:(?:\+|00)860?|0)(10|2\d|[3-9]\d\d)\d{7,8}$/;
const LOCAL_PHONE = /^[2-9]\d{6,7}$/;
/** A spreadsheet's 1.3911110E+10 has lost digits, and so has the masked 1391111****. */
const INCOMPLETE = /\d\.\d+e\+?\d+|\d*(?:\*+|x{2,})\d*/g;
/** A date or a place in a remark. */
const NO_PHONE = /\b(?:19|20)\d\d[-./]\d\d?[-./]\d\d?\b|\b\d{1,4}(?=[楼层室床])/g;
/** Groups of digits, and the extension that follows them. */
const RUN =
  /((?:\+[ (]*)?\d[\d ().-]*)(?:[,;][ ,;(]*)?(?:(?:[转轉]|分[机機]号?|ext[.=]?|x|#)[ :]*(\d{1,6})(?!\d))?/g;

interface Found {
  /** Digits with an optional `+`, of any length. */
  readonly number: string;
  readonly extension: string | undefined;
  /** The part of the text that has this number, and perhaps others. */
  readonly run: string;
}

/** Joins groups of digits until they form a number. */
function joinDigitGroups(groups: string): string[] {
  const numbers: string[] = [];
  let number = '';
  for (const group of groups.match(/^\+|\d+/g) ?? []) {
    const isComplete = COMPLETE_PHONE.test(number) && !COMPLETE_PHONE.test(number + group);
    if (isComplete || (LOCAL_PHONE.test(number) && (PHONE.test(group) || groups.startsWith(`${number}-`)))) {
      numbers.push(number);
      number = '';
    }
    number += group;
  }
  return [...numbers, number];
}

function scan(text: string): readonly Found[] {
  const usable = text
    .replaceAll(INCOMPLETE, '/0/')
    .replaceAll(NO_PHONE, '/')
    .replaceAll(/(?<![\d -])(0\d{2,3})\//g, '$1-');
  return Array.from(usable.matchAll(RUN)).flatMap(([run, groups = '', named]) => {
    const numbers = joinDigitGroups(groups);
    // A few digits after a landline and a dash are its extension.
    const isLandline = [AREA_CODE, LOCAL_PHONE].some((form) => form.test(numbers.at(-2) ?? ''));
    const isDashed = isLandline && /-\d{1,5}\D*$/.test(groups) && !PHONE.test(numbers.at(-1) ?? '');
    const extension = named ?? (isDashed ? numbers.pop() : undefined);
    return numbers.map((number, at) => ({
      number,
      extension: at === numbers.length - 1 ? extension : undefined,
      run,
    }));
  });
}

/**
 * Finds the subscribers' numbers in a field such as `(+86)139 1111 0100/010-65123456转12(女儿)`.
 * @returns The numbers as digits with an optional `+`, and whether the field or some of its digits were unusable.
 */
export function splitPhones(written: string): { readonly numbers: string[]; readonly hasUnusable: boolean } {
  const text = lowerText(written.slice(0, FIELD_LENGTH_MAX));
  const candidates = scan(text).map(({ number }) => number);
  let areaCode: string | undefined;
  const numbers = candidates
    .filter((number) => PHONE.test(number))
    .map((number) => {
      // In 0311-85123456/85123457 the area code applies to both.
      areaCode = AREA_CODE.exec(number)?.[1] ?? areaCode;
      return areaCode !== undefined && LOCAL_PHONE.test(number) ? `0${areaCode}${number}` : number;
    });
  return {
    numbers: [...new Set(numbers)],
    hasUnusable: text !== '' && numbers.length < Math.max(1, candidates.length),
  };
}

/** Masks each number in the remark of a phone field, and keeps the rest as it is written. */
export function maskPhonesIn(remark: string): string {
  return remark.replaceAll(/\d{7,}|\d+(?:[ ().-]+\d{1,6}(?!\d))*/g, (groups) => {
    const masked = joinDigitGroups(groups).map(maskNumber).join('');
    let at = 0;
    return groups.replaceAll(/\d/g, () => masked.charAt(at++));
  });
}

/** Whether a number begins like a Chinese mobile number, but has 9, 10 or 12 digits. */
export function isMistypedMobile(written: string): boolean {
  return /^((\+|00)86)?1[3-9](\d{7,8}|\d{10})$/.test(lowerText(written).replaceAll(/[ ().-]/g, ''));
}

export interface PhoneField {
  /** What is dialled: the first number, which may be an internal one. */
  readonly number: string;
  readonly extension: string | undefined;
  /** Everything else that the field says, such as a second number. Empty if there is nothing. */
  readonly remark: string;
}

/** In 65126406/07, the digits after the slash replace the end of the number. No extension is that short. */
function withWholeNumbers(text: string): string {
  const shortened = /(\+?\d[\d ().-]+\d)(?<!\b(?:19|20)\d\d)((?:\/\d\d?(?=$|[/ (,;、]))+)/g;
  return text.replaceAll(shortened, (_, groups: string, endings: string) => {
    const number = joinDigitGroups(groups).at(-1) ?? '';
    return groups + endings.replaceAll(/\d+/g, (ending) => number.slice(0, -ending.length) + ending);
  });
}

/** Reads a field that holds one number, and loses nothing of it. Undefined if it has no number, or an incomplete one. */
export function findPhoneField(written: string): PhoneField | undefined {
  if (written.length > FIELD_LENGTH_MAX) return undefined;
  const text = withWholeNumbers(lowerText(written).replace(/^(0\d{2,3})\//, '$1-'));
  const found = scan(text);
  const first = found.find(({ number }) => /^\+?\d{3,20}$/.test(number));
  if (first === undefined || isMistypedMobile(first.number) || text.search(INCOMPLETE) >= 0) return undefined;
  const others = found
    .filter((one) => one.run === first.run && one !== first)
    .map(({ number, extension }) => [number, extension].filter(Boolean).join('-'));
  const rest = text.replace(first.run, ` ${others.join(' ')} `);
  const remark = rest.replaceAll(/[()\s]+/g, ' ').replaceAll(/^[ ,;:/、]+|[ ,;:/、]+$/g, '');
  return { number: first.number, extension: first.extension, remark };
}

/** Returns the digits of a field that holds a number and nothing else. */
export function findPlainPhone(written: string): string | undefined {
  const { number, extension, remark } = findPhoneField(written) ?? {};
  return extension === undefined && remark === '' ? number : undefined;
}
