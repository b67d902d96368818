/**
 * Protects applications from slow multipart bodies. drachtio-srf finds each part's type with a regular expression that
 * is quadratic in the white space after `Content-Type:` and in the length of a line without CRLF: 60 kB of spaces takes
 * seconds. Part headers in the form of RFC 2045 3 cost it one pass.
 */
import { codeAt } from './code-at.js';
const NAME = 'Content-Type:';
/** More than one blank is unusual, and each makes that parser rescan the rest of the line. */
const BLANKS_MAX = 8;
/** UTF-8 encodings of U+2028 and U+2029, which `.` in a regular expression does not match. */
const LINE_SEPARATORS = ['\xe2\x80\xa8', '\xe2\x80\xa9'];

function isPrintable(code: number): boolean {
  return code > 0x20 && code < 0x7f;
}

/** @param line The text between `Content-Type:` and CRLF, as latin1. */
function isOneValue(line: string): boolean {
  let blanks = 0;
  while (line.charAt(blanks) === ' ') blanks += 1;
  if (blanks > BLANKS_MAX || !isPrintable(codeAt(line, blanks))) return false;
  return ![NAME, '\n', '\r', ...LINE_SEPARATORS].some((bad) => line.includes(bad));
}

/** Checks in one pass whether a multipart body is safe to pass to an application. */
export function hasReadablePartTypes(body: Buffer): boolean {
  for (let at = body.indexOf(NAME); at >= 0;) {
    const start = at + NAME.length;
    const end = body.indexOf('\r\n', start);
    if (end < 0 || !isOneValue(body.toString('latin1', start, end))) return false;
    at = body.indexOf(NAME, end);
  }
  return true;
}
