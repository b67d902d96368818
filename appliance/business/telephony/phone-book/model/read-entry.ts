/** Reads an entry of the phone book as a person has written it, in the form or in a sheet. Pure. */
import { findPhoneField } from '#cluster/base/written-phones.js';
import type { PhoneBookEntry } from '../schemas.js';
import { phoneBookHints } from './hints.js';
import { findWeeklyHours } from './opening-hours.js';

/** 6101-6102 may be two extensions or one local number. */
const AMBIGUOUS = /^[1-9]\d{2,3}[ -]+\d{3,4}$/;

/** @param report Called for each field that cannot be read. The result must then not be saved. */
export function readEntry(
  written: PhoneBookEntry,
  report: (field: string, fix: string) => void,
): PhoneBookEntry {
  const [own, outside] = (['number', 'outsideNumber'] as const).map((field) => {
    const text = written[field];
    const found = text === undefined || AMBIGUOUS.test(text) ? undefined : findPhoneField(text);
    const digitsMin = field === 'number' ? 3 : 5;
    if (text !== undefined && (found?.number.length ?? 0) < digitsMin)
      report(field, phoneBookHints.number.en);
    return found;
  });
  const extension = (outside ?? own)?.extension ?? written.extension;
  // An entry has one extension, so that of its other number stays in the remark.
  const ownRemark = outside && own?.extension ? written.number : own?.remark;
  const remark = [written.remark, ownRemark, outside?.remark].filter(Boolean).join(' ');
  // Hours without days are an office's, and are stored with the days that they have been given.
  const hours = written.hours && [written.hours, `工作日 ${written.hours}`].find(findWeeklyHours);
  if (written.hours !== undefined && hours === undefined) report('hours', phoneBookHints.hours.en);
  return {
    ...written,
    number: own?.number ?? '',
    ...(outside && { outsideNumber: outside.number }),
    ...(extension && { extension }),
    ...(remark && { remark }),
    ...(hours && { hours }),
  };
}
