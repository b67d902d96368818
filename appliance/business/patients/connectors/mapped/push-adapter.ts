/** Receives events over HTTP from an approved address that presents the token. A message is acknowledged once it is stored. */
import { randomUUID, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { createServer, type Server, type Socket } from 'node:net';
import { sha256Of } from '#cluster/base/sha256.js';
import { encodeText } from '../../../base/hl7/charset.js';
import { createSourceList } from '../../../base/source-list.js';
import {
  HisError,
  IdentityError,
  type AdapterContext,
  type HisAdapter,
  type InboundSink,
  type RefusedMessage,
} from '../his-adapter.js';
import { describeProblem, readPushedInWorker, renderReply, type PushConfig } from './pushed-message.js';
import { decodeBody } from './xml.js';

const BODY_BYTES_MAX = 1024 * 1024;
const CONNECTIONS_MAX = 32;
/** Each connection carries one message, and has this long for it. */
const CONNECTION_MS = 30_000;
const PROBLEM_INTERVAL_MS = 60_000;
const UNREADABLE = 'Wardline failed to read the message and keeps it for review; report the fault';

interface Outcome {
  readonly status: 200 | 413 | 422 | 503;
  readonly requestId: string;
  readonly problem: string | undefined;
}

/** Many platforms let a subscriber enter nothing but a URL, so the token may also be in its query. */
function hasToken({ headers, url = '' }: IncomingMessage, token = ''): boolean {
  const [scheme = '', value = ''] = (headers.authorization ?? '').split(' ');
  const inHeader = /^basic$/i.test(scheme)
    ? Buffer.from(value, 'base64')
        .toString()
        .replace(/^[^:]*:/, '')
    : value;
  const inQuery = new URLSearchParams(url.split('?')[1]).get('token') ?? '';
  const digestOf = (text: string): Buffer => Buffer.from(sha256Of(text));
  return (
    token !== '' && [inHeader, inQuery].some((given) => timingSafeEqual(digestOf(given), digestOf(token)))
  );
}

/** Returns undefined for a body that is too large. It is still read to its end, so that the sender gets the answer. */
async function findBody(request: IncomingMessage): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= BODY_BYTES_MAX) chunks.push(chunk);
  }
  return bytes > BODY_BYTES_MAX ? undefined : Buffer.concat(chunks);
}

export class PushAdapter implements HisAdapter {
  readonly #config: PushConfig;
  readonly #context: AdapterContext;
  readonly #sockets = new Set<Socket>();
  #server: Server | undefined;
  #lastProblemMs = -Infinity;

  constructor(config: PushConfig, context: AdapterContext) {
    this.#config = config;
    this.#context = context;
  }

  async listen(sink: InboundSink): Promise<void> {
    const { inbound, certificate: cert, caCertificate: ca, secrets } = this.#config;
    const { listenAddress: host = '0.0.0.0', clock, log } = this.#context;
    const { isTls, needsClientCertificate: requestCert, port } = inbound;
    const sources = createSourceList(inbound.sources);
    const serve = (request: IncomingMessage, response: ServerResponse): void => {
      this.#serve(request, response, sink).catch((error: unknown) => {
        if (request.complete)
          log.error({ err: error }, 'cannot handle a pushed message; closing the connection');
        response.destroy();
      });
    };
    const http: Server =
      isTls || requestCert
        ? createHttpsServer({ cert, key: secrets.privateKey, ca, requestCert, minVersion: 'TLSv1.2' }, serve)
        : createHttpServer(serve);
    http.on('tlsClientError', ({ code = '' }: NodeJS.ErrnoException, socket: Socket) => {
      if (code !== 'ECONNRESET') this.#noteProblem(sink, socket, `the TLS handshake failed: ${code}`);
    });
    // A stranger is turned away before TLS, and takes none of the connections.
    const server = createServer((socket) => {
      const isAllowed = sources.check(socket.remoteAddress ?? '');
      if (!isAllowed || this.#sockets.size >= CONNECTIONS_MAX) {
        this.#noteProblem(
          sink,
          socket,
          isAllowed ? 'too many connections are open' : 'the address is not an allowed source',
        );
        socket.destroy();
        return;
      }
      const timer = clock.schedule(CONNECTION_MS, () => socket.destroy());
      this.#sockets.add(socket);
      socket.on('close', () => {
        timer.cancel();
        this.#sockets.delete(socket);
      });
      http.emit('connection', socket);
    });
    await once(server.listen({ host, port }), 'listening');
    this.#server = server.on('error', (error) => {
      log.warn({ err: error }, 'cannot accept a connection');
    });
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    if (this.#server?.listening === true) await once(this.#server.close(), 'close');
  }

  #noteProblem(sink: InboundSink, { remoteAddress = '' }: Socket, problem: string): void {
    const nowMs = this.#context.clock.monotonicMs();
    if (nowMs < this.#lastProblemMs + PROBLEM_INTERVAL_MS) return;
    this.#lastProblemMs = nowMs;
    void sink.refuse({ type: 'HTTP', text: '', problem: `${remoteAddress}: ${problem}` });
  }

  async #serve(request: IncomingMessage, response: ServerResponse, sink: InboundSink): Promise<void> {
    const { format, charset, secrets } = this.#config;
    const { 'content-type': contentType = '', authorization } = request.headers;
    response.setHeader('connection', 'close');
    if (request.method !== 'POST') {
      response.writeHead(405, { allow: 'POST' }).end();
      return;
    }
    if (!hasToken(request, secrets.token)) {
      // A client may send its Basic credentials only after this challenge, which is no fault.
      if (authorization !== undefined || request.url?.includes('token=') === true)
        this.#noteProblem(sink, request.socket, 'authentication failed: the token is wrong');
      response.writeHead(401, { 'www-authenticate': 'Basic realm="Wardline"' }).end();
      return;
    }
    const { status, ...stated } = await this.#receive(await findBody(request), contentType, sink);
    const reply = renderReply(this.#config, { ...stated, isStored: status === 200 }, this.#context);
    const xmlType = contentType.startsWith('application/soap+xml') ? 'application/soap+xml' : 'text/xml';
    response.setHeader(
      'content-type',
      `${format === 'xml' ? xmlType : 'application/json'}; charset=${charset}`,
    );
    // A SOAP client reads a negative acknowledgement only under HTTP 200.
    response.statusCode = format === 'xml' && status === 422 ? 200 : status;
    response.end(encodeText(reply, charset));
  }

  async #receive(body: Buffer | undefined, contentType: string, sink: InboundSink): Promise<Outcome> {
    let text: string;
    try {
      if (body === undefined) throw new HisError('refused', 'the message is larger than 1 MiB');
      text = decodeBody(body, contentType, this.#config.charset);
    } catch (error) {
      if (!(error instanceof HisError)) throw error;
      const problem = describeProblem(error);
      await sink.refuse({ type: 'HTTP', text: '', problem });
      return { status: body === undefined ? 413 : 422, requestId: '', problem };
    }
    return this.#store(text, sink);
  }

  #store(text: string, sink: InboundSink): Promise<Outcome> {
    let requestId = '';
    let doubt: RefusedMessage['doubt'];
    const askAgain = (): Outcome => ({
      status: 503,
      requestId,
      problem: 'the message could not be stored; send it again',
    });
    const hold = (
      status: Outcome['status'],
      type: string,
      problem: string,
      cause: Omit<NonNullable<RefusedMessage['review']>, 'messageId'>,
    ): Promise<Outcome> => {
      // With the ID of the part that was stored, a replay would count as its duplicate.
      const review = { ...cause, messageId: `${requestId} held`, bytes: Buffer.from(text) };
      return sink
        .refuse({ type, text, problem, review, doubt })
        .then(() => ({ status, requestId, problem }), askAgain);
    };
    const take = async (): Promise<Outcome> => {
      const input = { text, config: this.#config, receivedWallMs: Math.floor(this.#context.clock.wallMs()) };
      const { problem, doubts, ...message } = await readPushedInWorker(sink, input, this.#context);
      const { type, events } = message;
      requestId = message.messageId;
      doubt = doubts && { events: doubts, eventWallMs: message.eventWallMs };
      if (problem !== undefined && events.length === 0)
        return hold(422, type, problem, { reason: 'invalid' });
      try {
        // Without an ID, the same text may be a new event, as when a cancelled appointment is booked again.
        await sink.accept({ ...message, messageId: requestId || randomUUID(), text });
      } catch (error) {
        if (!(error instanceof IdentityError)) return askAgain();
        return hold(422, type, error.message, { reason: error.reason, patients: error.patients });
      }
      // The sender will not repeat the unusable records, so they raise an alarm until they are reviewed.
      return problem === undefined
        ? { status: 200, requestId, problem }
        : hold(200, type, problem, { reason: 'unapplied' });
    };
    return sink.attempts.handle(`push ${sha256Of(text)}`, take, () =>
      hold(422, 'unknown', UNREADABLE, { reason: 'unapplied' }),
    );
  }
}
