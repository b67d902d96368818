/** Finds defects in the JSON logs of Wardline's own processes. Third-party logs and the wording of messages are ignored. */

/** Log files written through cluster/base/log.ts. */
export const OWN_LOGS = [
  'calls.log',
  'sip-engine.log',
  'node.log',
  'admin.log',
  'recorder.log',
  'business.log',
  'vault.log',
];

/** The runtime throws these for programming errors. */
export const BUG_TYPES = ['TypeError', 'RangeError', 'ReferenceError', 'SyntaxError'];

interface LogEntry {
  readonly level?: string;
  readonly msg?: string;
  readonly err?: {
    readonly type?: string;
    readonly code?: string;
    readonly message?: string;
    readonly retryable?: boolean;
  };
}

function parseEntry(line: string): LogEntry {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as LogEntry) : {};
  } catch {
    // A power cut can truncate the last line.
    return {};
  }
}

/**
 * Lists fatal entries, programming errors, and catalogue errors that are not retryable. A retryable error, such as a partner
 * that is briefly unreachable, is normal on a busy machine and is not listed.
 * @param text Log content, one JSON object per line.
 * @returns One line per defect: `CODE: log message: error message`.
 */
export function findLogErrors(text: string): string[] {
  return text
    .split('\n')
    .map(parseEntry)
    .filter(
      ({ level, err }) =>
        level === 'fatal' || err?.retryable === false || BUG_TYPES.includes(err?.type ?? ''),
    )
    .map(({ msg = '', err = {} }) => `${err.code ?? err.type ?? 'fatal'}: ${msg}: ${err.message ?? ''}`);
}
