/**
 * The HTTP server of the outside survey service. It logs no request, because a path contains a token.
 *
 *     GET, POST /<hospital>/s/<token>   the form
 *     POST      /<hospital>/exchange    for the hospital's appliance, with its access key as a bearer token
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { TOKEN_PATTERN } from '#cluster/rules/surveys/answers.js';
import { readFormValues, renderSurveyPage, type FormResponse } from '#cluster/rules/surveys/form.js';
import { surveyServiceErrors } from './errors.js';
import { HospitalFolder } from './hospital-folder.js';
import { parseRequest } from './parse-request.js';

export interface SurveyServerOptions {
  readonly dataFolder: string;
  /** In PEM format. Undefined behind a proxy that terminates TLS. */
  readonly tls: { readonly cert: string; readonly key: string } | undefined;
  readonly clock: Clock;
  readonly log: Log;
}

type Reply = FormResponse | { readonly status: number; readonly json: object };

/** Enough for ten Chinese comments of the maximum length, percent-encoded. */
const FORM_BYTES_MAX = 48 * 1024;
const EXCHANGE_BYTES_MAX = 1024 * 1024;
const CONNECTIONS_MAX = 2000;
const TIMEOUTS = { headersTimeout: 10_000, requestTimeout: 20_000, connectionsCheckingInterval: 5000 };
const STATUSES: Readonly<Record<string, number>> = {
  SURVEY_SERVICE_BAD_REQUEST: 400,
  SURVEY_SERVICE_DENIED: 401,
  SURVEY_SERVICE_FULL: 429,
};

const FORM_HEADERS = {
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy':
    "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'x-robots-tag': 'noindex',
};
/** Closing the connection stops the upload of a body that was refused. */
const JSON_HEADERS = { 'content-type': 'application/json', connection: 'close' };

/** @throws SURVEY_SERVICE_BAD_REQUEST if the body is too large or incomplete. */
async function readBody(request: IncomingMessage, bytesMax: number): Promise<string> {
  // The HTTP parser passes on no more than the declared length.
  const isBounded = Number(request.headers['content-length']) <= bytesMax;
  const chunks = isBounded ? await request.toArray().catch(() => undefined) : undefined;
  if (chunks !== undefined) return Buffer.concat(chunks as Buffer[]).toString();
  throw surveyServiceErrors.SURVEY_SERVICE_BAD_REQUEST({
    field: 'body',
    expected: `a Content-Length of at most ${String(bytesMax)} bytes`,
  });
}

async function respond(request: IncomingMessage, options: SurveyServerOptions): Promise<Reply> {
  const { dataFolder, clock } = options;
  const [path = '', query] = (request.url ?? '').split('?');
  const [, hospitalId = '', route, token = ''] = path.split('/');
  const hospital = HospitalFolder.find(dataFolder, hospitalId);
  const isPost = request.method === 'POST';
  if (isPost && route === 'exchange') {
    const key = request.headers.authorization?.replace(/^Bearer /, '') ?? '';
    if (hospital?.isKey(key) !== true) throw surveyServiceErrors.SURVEY_SERVICE_DENIED();
    const body = await readBody(request, EXCHANGE_BYTES_MAX);
    return { status: 200, json: hospital.exchange(parseRequest(body, clock.wallMs())) };
  }
  const language = new URLSearchParams(query).get('lang') ?? request.headers['accept-language'];
  if (hospital === undefined || route !== 's' || !TOKEN_PATTERN.test(token))
    return renderSurveyPage({ state: 'closed' }, { language, values: [] });
  const values = isPost ? readFormValues(await readBody(request, FORM_BYTES_MAX)) : undefined;
  return renderSurveyPage(hospital.visit(token, values, clock.wallMs()), { language, values: values ?? [] });
}

export function createSurveyServer(options: SurveyServerOptions): Server {
  const describeFailure = (error: unknown): Reply => {
    if (isOperatingError(error))
      return { status: STATUSES[error.code] ?? 500, json: { error: `${error.message}. ${error.action}` } };
    options.log.error({ err: error }, 'request failed');
    return renderSurveyPage({ state: 'unavailable' }, { language: undefined, values: [] });
  };
  const handle = (request: IncomingMessage, response: ServerResponse): void => {
    void respond(request, options)
      .catch(describeFailure)
      .then((reply) =>
        'html' in reply
          ? response.writeHead(reply.status, FORM_HEADERS).end(reply.html)
          : response.writeHead(reply.status, JSON_HEADERS).end(JSON.stringify(reply.json)),
      );
  };
  const { tls } = options;
  const server =
    tls === undefined
      ? createServer(TIMEOUTS, handle)
      : createTlsServer({ ...TIMEOUTS, ...tls, handshakeTimeout: TIMEOUTS.headersTimeout }, handle);
  server.maxConnections = CONNECTIONS_MAX;
  return server.setTimeout(TIMEOUTS.requestTimeout);
}
