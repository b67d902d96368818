/**
 * Logging: JSON lines on standard output, each with a fixed lower-case message and fields. Patient data and secrets
 * must never appear. Fields with the names below are redacted within the first three levels, and at any level of an
 * error's details. Message text cannot be redacted, so never put such a value into a log or error message. Values for
 * `%s` placeholders are dropped for the same reason.
 */
import { pino, stdTimeFunctions, type DestinationStream, type Logger } from 'pino';
import { describeErrorChain, errorChain, OperatingError } from './errors.js';
import { maskNumber } from './masks.js';

export type Log = Logger;
export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent';

/** Names of fields that hold a secret or identify a patient. */
export const REDACTED_FIELDS = [
  'password',
  'passphrase',
  'secret',
  'token',
  'authorization',
  'proxyAuthorization',
  'cookie',
  'pin',
  'ha1',
  'privateKey',
  'srtpKey',
  'sdp',
  'callerNumber',
  'callerName',
  'patientName',
  'patientId',
  'idNumber',
  'complaint',
] as const;

/** pino takes paths, so each name is listed for each depth. */
export const REDACTED_PATHS: readonly string[] = REDACTED_FIELDS.flatMap((field) => [
  field,
  `*.${field}`,
  `*.*.${field}`,
]);

const CENSOR = '[redacted]';
const REDACTED_NAMES: ReadonlySet<string> = new Set(REDACTED_FIELDS);
/** Also stops the recursion on a circular value. */
const DETAILS_DEPTH_MAX = 5;

/** Returns a redacted copy of an error's details, which may nest deeper than pino's redaction paths reach. */
function redactDetails(value: unknown, depth = 0): unknown {
  if (value instanceof Error) return describeErrorChain(value);
  if (typeof value !== 'object' || value === null || value instanceof Date) return value;
  if (depth > DETAILS_DEPTH_MAX) return '[too deep]';
  if (ArrayBuffer.isView(value)) return `[${String(value.byteLength)} bytes]`;
  if (Array.isArray(value)) return value.map((item) => redactDetails(item, depth + 1));
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [
      name,
      REDACTED_NAMES.has(name) ? CENSOR : redactDetails(field, depth + 1),
    ]),
  );
}

/**
 * Serialises only known properties, because HTTP clients attach the whole request, including its authorization header,
 * to their errors. System error codes such as ECONNREFUSED are kept like catalogue codes.
 */
function serialiseOne(error: unknown): Record<string, unknown> {
  if (!(error instanceof Error)) return { message: describeErrorChain(error) };
  const { name: type, message, stack } = error;
  if (error instanceof OperatingError) {
    const { code, action, retryable, details } = error;
    return { type, code, message, action, retryable, details: redactDetails(details), stack };
  }
  return { type, ...('code' in error ? { code: error.code } : {}), message, stack };
}

/**
 * Serialises the outermost error's fields, with the whole chain as one line in `message` and each cause in `causes`.
 */
function serialiseError(error: unknown): unknown {
  const [first, ...causes] = errorChain(error).map(serialiseOne);
  return { ...first, message: describeErrorChain(error), ...(causes.length > 0 ? { causes } : {}) };
}

/** A dialled number may be a patient's. It is masked, not redacted, because its prefix explains the routing. */
function maskDialled(dialled: unknown): unknown {
  return typeof dialled === 'string' ? maskNumber(dialled) : CENSOR;
}

export interface LogOptions {
  /** Process name, such as `node` or `admin`. */
  readonly name: string;
  readonly node?: string;
  /** Default: info */
  readonly level?: LogLevel;
  /** Default: standard output, written synchronously so that a killed process loses no lines. */
  readonly destination?: DestinationStream;
}

/**
 * Creates a logger. Pass errors in the field `err`, `error` or `cause`:
 * `log.warn({ err: error }, 'store write failed')`.
 */
export function openLog(options: LogOptions): Log {
  const { name, node, level = 'info', destination } = options;
  const settings = {
    level,
    base: node === undefined ? { name } : { name, node },
    redact: { paths: [...REDACTED_PATHS], censor: CENSOR },
    serializers: { err: serialiseError, error: serialiseError, cause: serialiseError, dialled: maskDialled },
    formatters: { level: (label: string) => ({ level: label }) },
    hooks: { logMethod: logWithoutInterpolation },
    timestamp: stdTimeFunctions.isoTime,
  };
  return destination === undefined ? pino(settings) : pino(settings, destination);
}

/** Drops placeholder values, which would end up in the message text and bypass redaction. */
function logWithoutInterpolation(this: Logger, args: unknown[], method: (...args: unknown[]) => void): void {
  method.apply(this, args.slice(0, typeof args[0] === 'string' ? 1 : 2));
}

/** Creates a logger that adds `fields` to every line: `childLog(log, { callId })`. */
export function childLog(log: Log, fields: Readonly<Record<string, unknown>>): Log {
  return log.child(fields);
}
