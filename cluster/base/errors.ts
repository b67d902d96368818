/**
 * Operational errors: failures that a correct program can meet, such as a full disk, an unavailable partner or mistyped
 * input. Each has a stable code, a message and the operator's next action. Any other exception is a programming error.
 */
import { withoutHintKeys } from './text-table.js';

export interface OperatingErrorFields {
  readonly code: string;
  readonly message: string;
  /** The operator's next action, as a sentence. */
  readonly action: string;
  /** True if the same request may succeed later without intervention. */
  readonly retryable: boolean;
  readonly details?: ErrorDetails;
}

export type ErrorDetails = Readonly<Record<string, unknown>>;

export class OperatingError extends Error {
  override readonly name = 'OperatingError';
  readonly code: string;
  readonly action: string;
  readonly retryable: boolean;
  readonly details: ErrorDetails;

  /** @param cause The caught error. Stored as `cause` unless it is undefined. */
  constructor(fields: OperatingErrorFields, cause?: unknown) {
    super(fields.message, cause === undefined ? undefined : { cause });
    this.code = fields.code;
    this.action = fields.action;
    this.retryable = fields.retryable;
    this.details = fields.details ?? {};
  }
}

export function isOperatingError(value: unknown, code?: string): value is OperatingError {
  return value instanceof OperatingError && (code === undefined || value.code === code);
}

/** Bounds an endless cause chain. No real chain is this long. */
const CHAIN_LENGTH_MAX = 20;

/** Returns the error and its causes, outermost first. A cycle ends the list. */
export function errorChain(error: unknown): readonly unknown[] {
  const chain: unknown[] = [];
  let current = error;
  while (current !== undefined && !chain.includes(current) && chain.length < CHAIN_LENGTH_MAX) {
    chain.push(current);
    current = current instanceof Error ? current.cause : undefined;
  }
  return chain;
}

function describeOne(error: unknown): string {
  if (error instanceof Error && error.message !== '') return error.message;
  // When connect() fails for a name with several addresses, Node throws an AggregateError with an empty message and one
  // error per address.
  if (error instanceof AggregateError && error.errors.length > 0)
    return error.errors.map(describeOne).join('; ');
  if (error instanceof Error)
    return 'code' in error && typeof error.code === 'string' ? error.code : error.name;
  // Report only the type of a thrown object: it may contain patient data, and message text cannot be redacted.
  return typeof error === 'object' && error !== null ? 'an object that is not an error' : String(error);
}

/**
 * Formats an error and its causes as one line, outermost first: "cannot x: cannot y: connection refused". A cause is
 * omitted if the preceding text already ends with it. Never throws.
 */
export function describeErrorChain(error: unknown): string {
  const [first = '', ...causes] = errorChain(error).map(describeOne);
  return causes.reduce((text, cause) => (text.endsWith(`: ${cause}`) ? text : `${text}: ${cause}`), first);
}

/** Everything about one error. The logs, the API, the pages and docs/errors.md follow from it. */
export interface ErrorDefinition {
  /**
   * Template in which `{name}` is replaced by `details.name`. Never use a field from `REDACTED_FIELDS` (log.ts) here.
   */
  readonly message: string;
  /** May also contain `{name}` placeholders. */
  readonly action: string;
  readonly retryable: boolean;
  /** The HTTP status in the panel's API. Default: 503 if the error is retryable, and 400 otherwise. */
  readonly status?: number;
  /** The form field on which a page shows the error. Default: the whole form. */
  readonly field?: string;
  /**
   * What a page tells its user, who is often not the operator. It may contain `{message}`, `{action}` and `{seconds}`, and
   * the details if an operation reports the error. Without `en`, an English page shows the message and the action.
   */
  readonly page?: { readonly en?: string; readonly zh: string };
  /** What docs/errors.md adds to the message and the action, in Markdown. */
  readonly note?: string;
}

export interface ErrorFactory {
  /** @throws TypeError if a template refers to a detail that was not supplied. */
  (details?: ErrorDetails, cause?: unknown): OperatingError;
  readonly definition: ErrorDefinition;
}

export type ErrorCatalogue = Readonly<Record<string, ErrorFactory>>;

function detailText(value: unknown): string {
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value);
}

function fill(template: string, details: ErrorDetails, code: string): string {
  return template.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    if (!Object.hasOwn(details, name))
      throw new TypeError(`${code}: the message template requires the detail "${name}"`);
    return detailText(details[name]);
  });
}

/**
 * Defines an error catalogue; a process or feature has its own. Each code becomes a factory function:
 * `throw opsErrors.LAB_NODE_OFF({ node: 'a' })`. After a change, `npm test -- error-catalogues` rewrites
 * docs/errors.md.
 */
export function defineErrors<Code extends string>(
  catalogue: Readonly<Record<Code, ErrorDefinition>>,
): Readonly<Record<Code, ErrorFactory>> {
  const factories = {} as Record<Code, ErrorFactory>;
  for (const code of Object.keys(catalogue) as Code[]) {
    const definition = catalogue[code];
    const { message, action, retryable } = definition;
    const create = (details: ErrorDetails = {}, cause?: unknown): OperatingError =>
      new OperatingError(
        {
          code,
          message: withoutHintKeys(fill(message, details, code)),
          action: withoutHintKeys(fill(action, details, code)),
          retryable,
          details,
        },
        cause,
      );
    factories[code] = Object.assign(create, { definition });
  }
  return factories;
}
