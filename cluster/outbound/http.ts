/** HTTP through the connector. It uses no proxy and follows no redirect, so a request goes only to the given URL. */
import { once } from 'node:events';
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { isOperatingError } from '../base/errors.js';
import { destinationOf, type Connector, type TlsSettings } from './connector.js';

export class HttpError extends Error {
  override readonly name = 'HttpError';
  /** `notSent` if the request certainly had no effect, and `unknown` if it may have reached the server. */
  readonly failure: 'notSent' | 'unknown';

  /** @param message Never quotes the response, or the path of the URL. */
  constructor(failure: HttpError['failure'], message: string) {
    super(message);
    this.failure = failure;
  }
}

export class ResponseTooLargeError extends HttpError {}

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  /** A function opens a stream, and is called once the connection is established. */
  readonly body?: string | Buffer | (() => Readable) | undefined;
  /** Used for an https URL. */
  readonly tls?: TlsSettings;
  /** The deadline of the whole exchange or, with `idleTimeoutMs`, only of connecting. */
  readonly signal: AbortSignal;
  /** For a transfer of any length: it fails after this long without traffic. */
  readonly idleTimeoutMs?: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;
const LARGE_RESPONSE_BYTES = 2 * 1024 * 1024;
const LARGE_RESPONSES_MAX = 2;
/** The large responses that this process is reading. Their number is limited to bound its memory. */
const largeResponses = new Set<IncomingMessage>();
/** In TLS 1.3 a server rejects a client certificate after the handshake, but before it reads the request. */
const CERTIFICATE_ALERT = /ALERT_(CERTIFICATE_\w+|UNKNOWN_CA|BAD_CERTIFICATE)/;
/** These statuses say that the server has not looked at the content of the request. */
const NOT_PROCESSED: ReadonlySet<number> = new Set([301, 302, 307, 308, 401, 403, 405, 407, 408, 429, 503]);

export const isSuccess = (status: number): boolean => status >= 200 && status < 300 && status !== 202;

/** Classifies a status other than a success. 202 Accepted is not a confirmation, so its outcome is unknown. */
export function failureOf(status: number): HttpError['failure'] | 'refused' {
  if (NOT_PROCESSED.has(status)) return 'notSent';
  return status >= 400 && status < 500 ? 'refused' : 'unknown';
}

export const basicAuthorization = (username: string, password: string): string =>
  `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;

/** Like `findJson`, but accepts the byte order mark that some servers send. The parser's error is dropped, because it quotes the text. */
export function findJsonBody(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch {
    return undefined;
  }
}

function describeSize(bytes: number): string {
  return bytes % 2 ** 20 === 0 ? `${String(bytes / 2 ** 20)} MiB` : `${String(Math.round(bytes / 1024))} KiB`;
}

async function readBody(response: IncomingMessage, bytesMax: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > bytesMax)
        throw new ResponseTooLargeError('unknown', `the response is larger than ${describeSize(bytesMax)}`);
      if (bytes > LARGE_RESPONSE_BYTES && largeResponses.add(response).size > LARGE_RESPONSES_MAX)
        throw new HttpError('unknown', 'too many responses larger than 2 MiB are arriving at once');
      chunks.push(chunk);
    }
  } finally {
    largeResponses.delete(response);
  }
  return Buffer.concat(chunks);
}

/**
 * Sends one request on a new connection: on a reused one, a reset would leave open whether a write has arrived.
 * @param read Reads as much of the response as it needs. The connection is closed afterwards.
 * @throws HttpError
 */
export async function streamHttp<Result>(
  connector: Connector,
  { method, url, headers, body, tls = {}, signal, idleTimeoutMs }: HttpRequest,
  read: (response: IncomingMessage) => Promise<Result>,
): Promise<Result> {
  if (!/^https?:$/.test(url.protocol)) throw new HttpError('notSent', 'the URL is not an http or https one');
  const deadline = new AbortController();
  const abort = (): void => {
    deadline.abort();
  };
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort);
  let socket: Socket | undefined;
  let isSent = false;
  try {
    const target = { ...destinationOf(url), tls: url.protocol === 'https:' ? tls : undefined };
    socket = await connector.connect(target, deadline.signal);
    if (idleTimeoutMs !== undefined) {
      signal.removeEventListener('abort', abort);
      socket.setTimeout(idleTimeoutMs, abort);
    }
    const request = httpRequest({
      method,
      path: url.pathname + url.search,
      headers: { host: url.host, 'user-agent': 'Wardline', ...headers },
      createConnection: () => socket,
    }).on('error', () => undefined);
    isSent = true;
    // A stream that fails destroys the request, which reports the error.
    if (typeof body === 'function') pipeline(body(), request).catch(() => undefined);
    else request.end(body);
    const [response] = (await once(request, 'response', { signal: deadline.signal })) as [IncomingMessage];
    return await read(response);
  } catch (error) {
    if (error instanceof HttpError) throw error;
    if (isOperatingError(error)) throw new HttpError('notSent', error.message);
    const { code = 'no error code' } = error as { readonly code?: string };
    const reason = deadline.signal.aborted ? 'timed out' : code;
    throw isSent && !CERTIFICATE_ALERT.test(code)
      ? new HttpError('unknown', `no valid response from ${url.host}: ${reason}`)
      : new HttpError('notSent', `cannot connect to ${url.host}: ${reason}`);
  } finally {
    signal.removeEventListener('abort', abort);
    socket?.destroy();
  }
}

/** Like `streamHttp`, and reads the whole response. */
export function sendHttp(
  connector: Connector,
  request: HttpRequest,
  responseBytesMax = RESPONSE_BYTES_MAX,
): Promise<HttpResponse> {
  return streamHttp(connector, request, async (response) => ({
    status: response.statusCode ?? 0,
    headers: response.headers,
    body: await readBody(response, responseBytesMax),
  }));
}
