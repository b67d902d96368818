/** Turns the value of a database column into text. What could reach a patient as a wrong word or time is not read. Pure. */
import { dateTimeText, wallMsOf } from '#cluster/base/calendar.js';
import { isGarbled } from '#cluster/base/garbled-text.js';

export interface Reading {
  /** The character set of binary columns. A view uses them to return GBK text that is stored under another set. */
  readonly charset: string;
  /** Set if the database's times without an offset are not in the hospital's time zone. */
  readonly zones?: { readonly database: string; readonly hospital: string } | undefined;
}

const PLAIN_TIME = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.\d+)?$/;

/** @returns Undefined if the value is unusable. */
export function findText(value: unknown, reading: Reading): string | undefined {
  if (value === null) return '';
  if (typeof value === 'boolean') return String(value);
  // A larger number has lost digits, and could be another patient's ID.
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER ? undefined : String(value);
  if (Buffer.isBuffer(value)) {
    const isBit = value.length === 1 && value.readUInt8() <= 1;
    return findText(isBit ? value.readUInt8() : new TextDecoder(reading.charset).decode(value), reading);
  }
  if (typeof value !== 'string') return undefined;
  const text = value.trim();
  if (isGarbled(text)) return undefined;
  const { zones } = reading;
  const localMs = zones && PLAIN_TIME.test(text) ? Date.parse(text.replace(PLAIN_TIME, '$1T$2Z')) : NaN;
  return zones && !Number.isNaN(localMs)
    ? dateTimeText(wallMsOf(localMs, zones.database), zones.hospital)
    : text;
}
