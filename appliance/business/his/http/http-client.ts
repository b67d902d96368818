/** The HTTP transport of the FHIR, SOAP and JSON adapters. */
import { once } from 'node:events';
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { HisError, type HisFailure } from '../his-adapter.js';

interface TlsSettings {
  readonly caCertificate?: string;
  readonly certificate?: string;
  readonly secrets: { readonly privateKey?: string };
}

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Buffer | undefined;
  readonly signal: AbortSignal;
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
export function failureOf(status: number): HisFailure {
  if (NOT_PROCESSED.has(status)) return 'notSent';
  return status >= 400 && status < 500 ? 'refused' : 'unknown';
}

export const basicAuthorization = (username: string, password: string): string =>
  `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;

/** Formats a response for the message log. */
export const describeResponse = (status: number, text: string): string => `HTTP ${String(status)}\n\n${text}`;

/** Returns undefined unless the text is JSON. The parser's error is dropped, because it quotes the text. */
export function findJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch {
    return undefined;
  }
}

async function readBody(response: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > RESPONSE_BYTES_MAX) throw new HisError('unknown', 'the response is larger than 16 MiB');
      if (bytes > LARGE_RESPONSE_BYTES && largeResponses.add(response).size > LARGE_RESPONSES_MAX)
        throw new HisError('unknown', 'too many responses larger than 2 MiB are arriving at once');
      chunks.push(chunk);
    }
  } finally {
    largeResponses.delete(response);
  }
  return Buffer.concat(chunks);
}

/**
 * Sends one request on a new connection: on a reused one, a reset would leave open whether a write has arrived.
 * Redirects are not followed, so credentials and patient data go only to the configured address.
 * @throws HisError, as `notSent` if the connection was not established.
 */
export async function sendHttp(tls: TlsSettings, options: HttpRequest): Promise<HttpResponse> {
  const { method, url, headers, body, signal } = options;
  const isTls = url.protocol === 'https:';
  const progress = { isConnected: false };
  let request: ReturnType<typeof httpRequest> | undefined;
  try {
    signal.throwIfAborted();
    request = (isTls ? httpsRequest : httpRequest)(url, {
      method,
      headers: { 'user-agent': 'Wardline', ...headers },
      agent: false,
      signal,
      ca: tls.caCertificate,
      cert: tls.certificate,
      key: tls.secrets.privateKey,
    });
    request.once('socket', (socket) => {
      socket.once(isTls ? 'secureConnect' : 'connect', () => (progress.isConnected = true));
    });
    request.on('error', () => undefined).end(body);
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    return { status: response.statusCode ?? 0, headers: response.headers, body: await readBody(response) };
  } catch (error) {
    if (error instanceof HisError) throw error;
    const { code = 'no error code' } = error as { readonly code?: string };
    const reason = signal.aborted ? 'timed out' : code;
    throw progress.isConnected && !CERTIFICATE_ALERT.test(code)
      ? new HisError('unknown', `no valid response from ${url.host}: ${reason}`)
      : new HisError('notSent', `cannot connect to ${url.host}: ${reason}`);
  } finally {
    request?.destroy();
  }
}
