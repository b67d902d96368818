/**
 * Removes secrets and patient data from log text. Wardline's own logs should contain neither, but third-party daemons
 * and debug levels print SIP messages and command lines. The rules err towards removing too much. Pure.
 */
const REMOVED = '[removed]';
/** A longer line is cut, which also bounds the time that the patterns take. */
const LINE_LENGTH_MAX = 2000;

const SENSITIVE_FIELD =
  'password|passphrase|requirepass|secret|token|authorization|cookie|ha1|pin|key|dtmf|digits?|caller|number|patient';

/** Values that the text around them identifies. The first group is kept. */
const BY_CONTEXT: readonly RegExp[] = [
  /(-----BEGIN )[^]*?(?:-----END [^-]*-----|$)/g,
  /((?:authorization|cookie): |one-time code |inline:|\[(?:crypto|srtp)\] |\bDTMF\b)[^\r\n]*?(?=\\r|$)/gim,
  new RegExp(
    String.raw`((?:${SENSITIVE_FIELD})(?:name|id)?\\?"? ?[:=] ?)(?:"(?:[^"\\\n]|\\.)*"|\\".*?\\"|[^\s,;}]+)`,
    'gi',
  ),
  // A display name.
  /((?:From|To|Contact|Identity|Party-ID|Diversion): )[^<\r\n]+(?=<)/gi,
  /\b(sips?:(?=[^\s>]*@)|tel:)[^\s@>]+/gi,
  // The user of a mail address, or the password in a URL.
  /(^|[\s"'<>/=])(?!sips?:)[^\s"'<>/=@]+(?=@[\w[])/gm,
  // A feature code with an agent's PIN.
  /(\*\d\d\*)[\d*]+/g,
];

/** A Wardline ID (cluster/base/ids.ts). It is kept, because it links the log lines of one call. */
const ID = /(\b0[0-9a-z]{9}[a-z][0-9a-z-]{6}-[0-9a-z]{11}\b)/;
const LONG_WORD = /[\w+/=-]{32,}/g;
const PATH_OR_NAME = /^[a-z/_-]+$|^\/(?:opt|etc|var|run|usr)\//;
/** A telephone or identity number, possibly in groups. Dates, times and fractions are not. */
const NUMBER = /(?<![\d:./-])(?!\d{4}[-/]\d\d[-/]\d\d(?!\d))\d(?:[ -]?\d){6,}[xX]?|\d{7,}[xX]?/g;

function scrubByForm(text: string): string {
  return text
    .replace(LONG_WORD, (word) => (PATH_OR_NAME.test(word) ? word : REMOVED))
    .replace(NUMBER, REMOVED)
    .replace(/\p{Script=Han}+/gu, REMOVED);
}

export function scrub(text: string): string {
  const lines = text.split('\n').map((line) => line.slice(0, LINE_LENGTH_MAX));
  return BY_CONTEXT.reduce((left, pattern) => left.replace(pattern, `$1${REMOVED}`), lines.join('\n'))
    .split(ID)
    .map((part, index) => (index % 2 === 1 ? part : scrubByForm(part)))
    .join('');
}
