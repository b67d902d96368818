/** Maps errors to HTTP responses with a code, a message, the next action and the affected fields. */
import { maxHeaderSize } from 'node:http';
import type { Socket } from 'node:net';
import type { FastifyReply, FastifyRequest, FastifySchemaValidationError } from 'fastify';
import { isOperatingError, type ErrorDefinition, type OperatingError } from '#cluster/base/errors.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { ErrorBody } from './endpoint.js';
import { panelErrors } from '../errors.js';
import { splitHint, withoutHintKeys } from '#cluster/base/text-table.js';

/** Limits how much request-supplied text can appear in the log or an error message. */
const SHOWN_LENGTH_MAX = 200;
const FIELDS_MAX = 50;
const UNAUTHORIZED = 401;
const SERVICE_UNAVAILABLE = 503;
/** For an outage of unknown length. An election or the restart of a service takes less. */
const RETRY_SECONDS = 3;

/** The HTTP status and the form field of each error that has one, keyed by code. */
type Definitions = ReadonlyMap<string, Partial<ErrorDefinition>>;
type Fields = NonNullable<ErrorBody['fields']>;

function bodyOf(error: OperatingError, fields?: Fields): { readonly error: ErrorBody } {
  const { code, message, action, retryable, details } = error;
  const { seconds, unexplainedApprovalId, isKept, approvalId } = details;
  return {
    error: {
      code,
      message,
      action,
      retryable,
      ...(fields === undefined ? {} : { fields: fields.map(splitHint) }),
      ...(typeof unexplainedApprovalId === 'string' ? { unexplainedApprovalId } : {}),
      ...(isKept === true && typeof approvalId === 'string' ? { isKept, approvalId } : {}),
      ...(typeof seconds === 'number' ? { retryAfterSeconds: seconds } : {}),
    },
  };
}

function send(
  definitions: Definitions,
  reply: FastifyReply,
  error: OperatingError,
  fields?: Fields,
): FastifyReply {
  const body = bodyOf(error, fields);
  const status = definitions.get(error.code)?.status ?? (error.retryable ? SERVICE_UNAVAILABLE : 400);
  const seconds =
    body.error.retryAfterSeconds ?? (status === SERVICE_UNAVAILABLE ? RETRY_SECONDS : undefined);
  if (seconds !== undefined) void reply.header('retry-after', String(seconds));
  // Required by RFC 9110 section 15.5.2. Unlike Basic, the Bearer scheme does not make browsers open a login dialog.
  if (status === UNAUTHORIZED) void reply.header('www-authenticate', 'Bearer realm="Wardline"');
  return reply.code(status).send(body);
}

export function sendNotFound(
  definitions: Definitions,
  request: FastifyRequest,
  reply: FastifyReply,
): FastifyReply {
  const path = (request.url.split('?')[0] ?? '').slice(0, SHOWN_LENGTH_MAX);
  return send(definitions, reply, panelErrors.PANEL_NO_SUCH_PAGE({ method: request.method, path }));
}

function statusCodeOf(error: unknown): number {
  const code = error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
  return typeof code === 'number' && code >= 400 && code < 600 ? code : 500;
}

/**
 * Returns the field path of a validation error: `/roles/0` becomes `roles.0`. The name of a missing or unknown key is
 * appended.
 */
function pathOf({ instancePath, params }: FastifySchemaValidationError): string {
  const key = params['missingProperty'] ?? params['additionalProperty'];
  const parts = instancePath.split('/').slice(1);
  return [...parts, ...(typeof key === 'string' ? [key] : [])].join('.');
}

function descriptionIn(schema: unknown): string | undefined {
  const description =
    typeof schema === 'object' && schema !== null && 'description' in schema ? schema.description : undefined;
  return typeof description === 'string' ? description : undefined;
}

/** Returns the fix to show for a validation error, which is the field's `description` in the schema. */
function fixOf(error: FastifySchemaValidationError & { readonly parentSchema?: unknown }): string {
  const { params, parentSchema } = error;
  if (typeof params['additionalProperty'] === 'string') return requestHints.remove.en;
  const missing = params['missingProperty'];
  const properties =
    typeof parentSchema === 'object' && parentSchema !== null && 'properties' in parentSchema
      ? (parentSchema.properties as Readonly<Record<string, unknown>>)
      : {};
  const schema = typeof missing === 'string' ? properties[missing] : parentSchema;
  return descriptionIn(schema) ?? requestHints.seeApiReference.en;
}

function fieldsOf(validation: readonly FastifySchemaValidationError[]): Fields {
  const fields = new Map<string, Fields[number]>();
  for (const error of validation) {
    const path = pathOf(error);
    if (!fields.has(path)) fields.set(path, { path, problem: error.message ?? '', fix: fixOf(error) });
  }
  return [...fields.values()].slice(0, FIELDS_MAX);
}

function validationOf(error: unknown): readonly FastifySchemaValidationError[] | undefined {
  return error instanceof Error && 'validation' in error && Array.isArray(error.validation)
    ? (error.validation as FastifySchemaValidationError[])
    : undefined;
}

/** Attributes an error raised by a handler, such as a name being taken, to its form fields. */
function fieldOf(
  definitions: Definitions,
  { code, message, action, details }: OperatingError,
): Fields | undefined {
  // Every bad line of a file is reported. The number of lines is limited instead.
  if (code.endsWith('_BAD_CSV')) return details['problems'] as Fields;
  // Configuration problems are passed on as they were reported (cluster/schema/problems.ts).
  if (Array.isArray(details['problems'])) return (details['problems'] as Fields).slice(0, FIELDS_MAX);
  const { field: path, action: declared = '' } = definitions.get(code) ?? {};
  // If the action is a hint, only its declaration has the key.
  const fix = withoutHintKeys(declared) === action ? declared : action;
  return path === undefined ? undefined : [{ path, problem: message, fix }];
}

/**
 * Sends the error response for a failed request. For an unexpected error the client gets only a reference, and the
 * details go to the log.
 */
export function sendError(
  definitions: Definitions,
  error: unknown,
  request: FastifyRequest,
  reply: FastifyReply,
): FastifyReply {
  if (isOperatingError(error)) return send(definitions, reply, error, fieldOf(definitions, error));
  const validation = validationOf(error);
  if (validation !== undefined) {
    const fields = fieldsOf(validation);
    const problem = fields
      .map(({ path }) => (path === '' ? 'the body' : path))
      .join(', ')
      .slice(0, SHOWN_LENGTH_MAX);
    return send(
      definitions,
      reply,
      requestErrors.PANEL_BAD_REQUEST({ problem: `wrong: ${problem}` }),
      fields,
    );
  }
  const status = statusCodeOf(error);
  if (status < 500 && error instanceof Error) {
    const problem = error.message.slice(0, SHOWN_LENGTH_MAX);
    return reply.code(status).send(bodyOf(requestErrors.PANEL_BAD_REQUEST({ problem })));
  }
  request.log.error({ err: error, method: request.method }, 'request failed');
  return send(definitions, reply, panelErrors.PANEL_INTERNAL({ reference: request.id }));
}

const CLIENT_ERRORS: Readonly<Record<string, readonly [status: string, problem: string]>> = {
  ERR_HTTP_REQUEST_TIMEOUT: ['408 Request Timeout', 'it did not arrive in time'],
  HPE_HEADER_OVERFLOW: [
    '431 Request Header Fields Too Large',
    `the URL and headers exceed ${String(maxHeaderSize)} bytes`,
  ],
};

/** Answers a request that Node's HTTP parser has rejected, and closes its connection. Fastify's own body has another shape. */
export function sendClientError({ code }: { readonly code: string }, socket: Socket): void {
  const [status, problem] = CLIENT_ERRORS[code] ?? ['400 Bad Request', 'it is not valid HTTP'];
  const body = JSON.stringify(bodyOf(requestErrors.PANEL_BAD_REQUEST({ problem })));
  const head = [
    `HTTP/1.1 ${status}`,
    'content-type: application/json',
    `content-length: ${String(Buffer.byteLength(body))}`,
    'connection: close',
  ];
  if (socket.writable) socket.write(`${head.join('\r\n')}\r\n\r\n${body}`);
  socket.destroy();
}
