/**
 * The listener of the partner API. Its port is open only while a partner exists, and it parses HTTP only from a client
 * that has presented a registered certificate.
 */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { createServer, TLSSocket, type Server } from 'node:tls';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { readPartners, sharingErrors, type Partner } from '#appliance/business/governance/sharing/index.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import { RateLimit } from '#cluster/base/rate-limit.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { Parts } from './feature.js';
import { buildOutcome, RECORDING_TYPE } from './fhir.js';
import { servePartner, type PartnerRequest } from './partner-api.js';

const EVERY_ADDRESS = '0.0.0.0';
const FHIR_JSON = 'application/fhir+json; charset=utf-8';
const CONNECTIONS_MAX = { total: 200, perAddress: 16 } as const;
const BODY_BYTES_MAX = 4096;
const HEADER_BYTES_MAX = 8192;
const HANDSHAKE_MS = 5000;
/** A long recording is read completely, for its signature, before its first byte is sent. */
const IDLE_MS = 120_000;
/** For each partner on each node. Every decision is an audit entry, which is kept for ever. */
const REQUESTS = { perSecond: 2, burst: 60 } as const;

/** The HTTP status and the FHIR issue type of each error. */
const FAILURES: Readonly<Record<string, readonly [number, string]>> = {
  PARTNER_BAD_REQUEST: [400, 'invalid'],
  PARTNER_UNKNOWN: [401, 'login'],
  PARTNER_DENIED: [403, 'forbidden'],
  PARTNER_NOT_FOUND: [404, 'not-supported'],
  PARTNER_TOO_MANY_REQUESTS: [429, 'throttled'],
};
const UNAVAILABLE = [503, 'transient'] as const;

function refuse(socket: TLSSocket): void {
  const body = JSON.stringify(buildOutcome(sharingErrors.PARTNER_UNKNOWN(), 'login'));
  const head = `content-type: ${FHIR_JSON}\r\ncontent-length: ${String(body.length)}\r\nconnection: close`;
  // Closing before the request has arrived would reset the connection, and the client would not see the reason.
  socket.once('data', () =>
    socket.pause().end(`HTTP/1.1 401 Unauthorized\r\n${head}\r\n\r\n${body}`, () => socket.destroy()),
  );
}

async function readRequest(request: IncomingMessage, partner: Partner): Promise<PartnerRequest> {
  const { method = '', url = '', headers, socket } = request;
  const { host = '' } = headers;
  const address = `https://${host}${url}`;
  // A Host header with a path would replace the request's, and so evade the limit on downloads.
  if (!/^[\w.:[\]-]+$/.test(host) || !url.startsWith('/') || !URL.canParse(address))
    throw sharingErrors.PARTNER_BAD_REQUEST({ field: 'the URL', fix: 'Send a path and a Host header.' });
  if (headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > BODY_BYTES_MAX) {
    const fix = `Send a Content-Length of at most ${String(BODY_BYTES_MAX)} bytes.`;
    throw sharingErrors.PARTNER_BAD_REQUEST({ field: 'the body', fix });
  }
  return {
    partner,
    method,
    url: new URL(address),
    purpose: String(headers['x-purpose-of-use']),
    address: socket.remoteAddress ?? '',
    body: Buffer.concat((await request.toArray()) as Buffer[]).toString(),
  };
}

export class PartnerListener {
  readonly #parts: Parts;
  readonly #limit: RateLimit;
  readonly #sockets = new Set<Socket>();
  /** The partners that are downloading a recording. */
  readonly #downloading = new Set<string>();
  /** Keyed by the certificate, as PEM. */
  #partners: ReadonlyMap<string, Partner> = new Map();
  #server: Server | undefined;
  #problem: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#limit = new RateLimit(parts.clock, REQUESTS.perSecond, REQUESTS.burst);
  }

  get alarms(): readonly FeatureAlarm[] {
    if (this.#problem === undefined) return [];
    const params = { node: this.#parts.settings.node, detail: this.#problem };
    return [{ code: 'partnerApiDown', severity: 'warning', params }];
  }

  /** Reads the partners from this node's replica. An agreement checks its partner again for each request. */
  async refresh(): Promise<number> {
    await this.apply(await readPartners(this.#parts, 'none'));
    return this.#problem === undefined ? IDLE : AGAIN;
  }

  async apply(partners: readonly Partner[]): Promise<void> {
    this.#partners = new Map(
      partners.filter(({ isRemoved }) => !isRemoved).map((one) => [one.certificate, one]),
    );
    if (this.#partners.size === 0) this.close();
    else if (this.#server === undefined && this.#parts.tls !== undefined) await this.#listen();
  }

  close(): void {
    this.#server?.close();
    this.#server = undefined;
    this.#problem = undefined;
    for (const socket of this.#sockets) socket.destroy();
  }

  async #listen(): Promise<void> {
    const { tls, settings, listenAddress = EVERY_ADDRESS } = this.#parts;
    const http = createHttpServer({ maxHeaderSize: HEADER_BYTES_MAX }, (request, response) => {
      void this.#respond(request, response).catch((error: unknown) => {
        this.#fail(error, response);
      });
    });
    http.timeout = IDLE_MS;
    // Certificates are pinned, so no CA is consulted. The handshake still proves possession of the key.
    const options = { ...tls, requestCert: true, rejectUnauthorized: false, handshakeTimeout: HANDSHAKE_MS };
    const server = createServer({ ...options, minVersion: 'TLSv1.2' }, (socket) => {
      socket.disableRenegotiation();
      socket.on('error', () => socket.destroy());
      if (this.#findPartner(socket) !== undefined) return void http.emit('connection', socket);
      socket.setTimeout(HANDSHAKE_MS, () => socket.destroy());
      refuse(socket);
    });
    server.maxConnections = CONNECTIONS_MAX.total;
    server.on('connection', (socket: Socket) => {
      this.#admit(socket);
    });
    server.on('tlsClientError', (_error, socket) => socket.destroy());
    // A failure to accept one connection, such as a lack of file descriptors, must not end the panel.
    server.on('error', () => undefined);
    this.#server = server;
    try {
      await once(server.listen(settings.ports['partner'], listenAddress), 'listening');
      this.#problem = undefined;
    } catch (error) {
      this.#server = undefined;
      this.#problem = describeErrorChain(error);
    }
  }

  #admit(socket: Socket): void {
    const fromAddress = [...this.#sockets].filter(
      ({ remoteAddress }) => remoteAddress === socket.remoteAddress,
    );
    if (fromAddress.length >= CONNECTIONS_MAX.perAddress) return void socket.destroy();
    this.#sockets.add(socket);
    socket.once('close', () => this.#sockets.delete(socket));
  }

  #findPartner(socket: TLSSocket): Partner | undefined {
    // `getPeerX509Certificate` would do, but it returns the certificate only once for a connection.
    const { raw } = (socket.getPeerCertificate() as { readonly raw?: Buffer } | null) ?? {};
    const certificate = raw && new X509Certificate(raw);
    if (certificate === undefined || Date.parse(certificate.validTo) < this.#parts.clock.wallMs())
      return undefined;
    return this.#partners.get(certificate.toString());
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { socket } = request;
    const partner = socket instanceof TLSSocket ? this.#findPartner(socket) : undefined;
    if (partner === undefined) throw sharingErrors.PARTNER_UNKNOWN();
    const { partnerId } = partner;
    const isDownload = request.url?.includes('Binary') === true;
    if (!this.#limit.take(partnerId) || (isDownload && this.#downloading.has(partnerId)))
      throw sharingErrors.PARTNER_TOO_MANY_REQUESTS();
    if (isDownload) this.#downloading.add(partnerId);
    try {
      await this.#send(await readRequest(request, partner), response);
    } finally {
      if (isDownload) this.#downloading.delete(partnerId);
    }
  }

  async #send(request: PartnerRequest, response: ServerResponse): Promise<void> {
    const result = await servePartner(this.#parts, request);
    response.setHeader('cache-control', 'no-store');
    if (result.receipt !== undefined) response.setHeader('x-audit-entry', result.receipt);
    if (!('recording' in result)) {
      response.setHeader('content-type', 'json' in result ? 'application/json' : FHIR_JSON);
      response.end(JSON.stringify('json' in result ? result.json : result.resource));
      return;
    }
    // A failure before the first chunk is still an ordinary error response.
    const first = await result.recording.next();
    response.setHeader('content-type', RECORDING_TYPE);
    if (first.done !== true) response.write(first.value);
    await pipeline(result.recording, response);
  }

  /** The partner learns nothing about an internal failure. */
  #fail(error: unknown, response: ServerResponse): void {
    const known = isOperatingError(error) && error.code.startsWith('PARTNER_') ? error : undefined;
    if (known === undefined) this.#parts.log.warn({ err: error }, "cannot serve a partner's request");
    if (response.headersSent) return void response.destroy();
    const shown = known ?? sharingErrors.PARTNER_UNAVAILABLE();
    const [status, issueType] = FAILURES[shown.code] ?? UNAVAILABLE;
    response.writeHead(status, {
      'content-type': FHIR_JSON,
      ...(shown.retryable ? { 'retry-after': '5' } : {}),
      // An unread body is not drained.
      ...(status === 403 ? {} : { connection: 'close' }),
    });
    response.end(JSON.stringify(buildOutcome(shown, issueType)));
  }
}
