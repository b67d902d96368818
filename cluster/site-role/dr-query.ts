/**
 * The query by which a node asks another for its epoch, and the DR site whether it serves the hospital. Both sides
 * need the site key. A new connection returns one line of JSON, and another line for each byte that the client sends.
 */
import { createHmac } from 'node:crypto';
import { connect, createServer, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { waitAtMost, type Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { EpochReport } from '../contracts/node-service.js';
import { isPrimarySiteActive } from '../dr/epoch-state.js';
import type { RelayedStatus } from '../health/replica-monitor.js';
import { LINK_TLS } from '../node-link/node-link.js';
import type { DrRole } from './decide-site-role.js';

export interface DrQueryOptions {
  readonly own: { readonly id: string; readonly address: string };
  readonly port: number;
  /** The site secret. The key for these connections is derived from it. */
  readonly siteKey: string;
  /** Returns the status of this node's store, which is sent with each answer. */
  readonly findStoreStatus?: () => RelayedStatus | undefined;
  /** Receives the status of the store of the node at `address`. */
  readonly onStoreStatus?: (address: string, status: RelayedStatus) => void;
  readonly clock: Clock;
  readonly log: Log;
}

/** A query takes four round trips, and a WAN may lose a packet. */
const QUERY_TIMEOUT_MS = 2000;
const LISTEN_RETRY_MS = 1000;
const LENGTH_MAX = 65_536;
/** An ALPN protocol name (RFC 7301). */
const REPEATED = 'wardline-epoch/2';
/** A kept connection that is silent for this long may be half-open, so a new one is tried beside it. */
const DOUBT_MS = 200;
/** Several times the interval of the queries. */
const IDLE_MS = 10_000;

function keyOf(siteKey: string): Buffer {
  return createHmac('sha256', siteKey).update('wardline standing').digest();
}

export function drRoleOf({ phase }: Pick<EpochReport, 'phase'>): DrRole {
  if (phase === 'promoting') return phase;
  return isPrimarySiteActive(phase) ? 'waiting' : 'serving';
}

function readAnswer(text: string): { readonly report?: EpochReport; readonly store?: RelayedStatus } {
  try {
    return (JSON.parse(text) as object | null) ?? {};
  } catch {
    return {};
  }
}

/**
 * Starts the query server.
 * @param readReport Called for each query.
 * @returns A function that stops the server.
 */
export function serveDrQueries(options: DrQueryOptions, readReport: () => EpochReport): () => void {
  const { own, port, siteKey, clock, log } = options;
  const key = keyOf(siteKey);
  const server = createServer({ ...LINK_TLS, ALPNProtocols: [REPEATED], pskCallback: () => key });
  let isClosed = false;
  server.on('secureConnection', (socket) => {
    socket.on('error', () => socket.destroy());
    const answer = (): void => {
      const report = readReport();
      if (isClosed) socket.destroy();
      else socket.write(`${JSON.stringify({ report, store: options.findStoreStatus?.() })}\n`);
    };
    answer();
    socket
      .on('data', answer)
      .setTimeout(IDLE_MS, () => socket.destroy())
      .unref();
  });
  server.on('tlsClientError', (error) => {
    log.debug({ err: error }, 'rejected a DR status query');
  });
  server.on('error', (error) => {
    log.error({ err: error, port }, 'cannot listen for DR status queries; retrying');
    void clock.sleep(LISTEN_RETRY_MS).then(() => {
      if (!isClosed) server.listen(port, own.address);
    });
  });
  server.listen(port, own.address);
  return () => {
    isClosed = true;
    server.close();
  };
}

function dial({ own, port, siteKey }: DrQueryOptions, address: string): TLSSocket {
  // tls.connect passes localAddress to net.connect, but @types/node does not declare it.
  const tlsOptions: ConnectionOptions & { localAddress: string } = {
    ...LINK_TLS,
    host: address,
    port,
    localAddress: own.address,
    ALPNProtocols: [REPEATED],
    pskCallback: () => ({ psk: keyOf(siteKey), identity: own.id }),
    // The pre-shared key authenticates the peer, so there is no certificate name to check.
    checkServerIdentity: () => undefined,
  };
  const socket = connect(tlsOptions);
  return socket
    .setEncoding('utf8')
    .on('error', () => socket.destroy())
    .unref();
}

interface Answer {
  readonly socket: TLSSocket;
  readonly text: string;
}

/** Rejects if the connection closes first. */
function readLine(socket: TLSSocket): Promise<Answer> {
  return new Promise((resolve, reject) => {
    let text = '';
    const read = (chunk: string): void => {
      text = (text + chunk).slice(0, LENGTH_MAX);
      if (!chunk.endsWith('\n')) return;
      socket.off('data', read).off('close', reject);
      resolve({ socket, text });
    };
    socket.on('data', read).on('close', reject);
  });
}

export class DrQueryClient {
  readonly #options: DrQueryOptions;
  /** Connections without an outstanding query, keyed by address. A late answer can never reach another query. */
  readonly #idle = new Map<string, TLSSocket>();

  constructor(options: DrQueryOptions) {
    this.#options = options;
  }

  /**
   * Queries another node.
   * @returns Undefined if no authenticated response arrives within two seconds.
   */
  async query(address: string): Promise<EpochReport | undefined> {
    const { clock } = this.#options;
    const endMs = clock.monotonicMs() + QUERY_TIMEOUT_MS;
    const attempts = new Map<TLSSocket, Promise<Answer>>();
    const attempt = (socket: TLSSocket, forMs: number): Promise<Answer | undefined> => {
      attempts.set(socket, readLine(socket));
      return waitAtMost(clock, forMs, Promise.any(attempts.values())).catch(() => undefined);
    };
    const kept = this.#idle.get(address);
    this.#idle.delete(address);
    let answer: Answer | undefined;
    if (kept?.writable === true) {
      kept.write('\n');
      answer = await attempt(kept, DOUBT_MS);
    }
    answer ??= await attempt(dial(this.#options, address), endMs - clock.monotonicMs());
    for (const socket of attempts.keys()) {
      const isKept = socket === answer?.socket && !this.#idle.has(address);
      if (isKept) this.#idle.set(address, socket);
      else socket.destroy();
    }
    const { report, store } = answer === undefined ? {} : readAnswer(answer.text);
    if (store !== undefined) this.#options.onStoreStatus?.(address, store);
    return report;
  }
}
