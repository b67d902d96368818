/** Turns the value of a database column into text. What could reach a patient as a wrong word or time is not read. Pure. */
import { dateTimeText, wallMsOf } from '#cluster/base/calendar.js';

export interface Reading {
  /** Of binary columns, which is how a view returns GBK text that is stored under another character set. */
  readonly charset: string;
  /** Set if the database's times without an offset are not in the hospital's time zone. */
  readonly zones?: { readonly database: string; readonly hospital: string } | undefined;
}

/** The characters as which Latin-1 and Windows-1252 show the bytes from 0x80. */
const HIGH = '[\\x80-\\xffŒœŠšŸŽžƒˆ˜–—‘’‚“”„†‡•…‰‹›€™]';
/** A GBK character has two bytes, of which the second may be ASCII. UTF-8 has three high ones. `××` is a placeholder. */
const CHINESE_BYTES = new RegExp(`([\\xa1-\\xfe])(?!\\1)${HIGH}|^(?:${HIGH}(?:${HIGH}|[@-~])){2,}$`);
const LATIN_WORD = /[A-Za-zÀ-ÿ]{1,40}/g;
const PLAIN_TIME = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.\d+)?$/;

/** Whether the bytes of Chinese text were read as Western letters, as in `²â¼×`. */
function isGarbled(text: string): boolean {
  if (!/[\x80-\xff]/.test(text)) return false;
  // Beside real Chinese, a few such signs are meant, as in “×”.
  if (/\p{Script=Han}/u.test(text)) return /([\xa1-\xfe])(?!\1)[\xa1-\xfe]{3}/.test(text);
  return CHINESE_BYTES.test(text.replaceAll(LATIN_WORD, (word) => (/[a-z]{3}/.test(word) ? ' ' : word)));
}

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
  if (text.includes('\uFFFD') || isGarbled(text)) return undefined;
  const { zones } = reading;
  const localMs = zones && PLAIN_TIME.test(text) ? Date.parse(text.replace(PLAIN_TIME, '$1T$2Z')) : NaN;
  return zones && !Number.isNaN(localMs)
    ? dateTimeText(wallMsOf(localMs, zones.database), zones.hospital)
    : text;
}
