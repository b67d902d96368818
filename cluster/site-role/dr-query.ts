/**
 * The query by which a node asks another for its epoch, and the DR site whether it serves the hospital. Each query is
 * one connection that returns one line of JSON. Both sides need the site key.
 */
import { createHmac } from 'node:crypto';
import { connect, createServer, type ConnectionOptions } from 'node:tls';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import type { EpochReport } from '../contracts/node-service.js';
import { FIRST_EPOCH, isPrimarySiteActive } from '../dr/epoch-state.js';
import { LINK_TLS } from '../node-link/node-link.js';
import type { DrRole } from './decide-site-role.js';

export interface DrQueryOptions {
  readonly own: { readonly id: string; readonly address: string };
  readonly port: number;
  /** The site secret. The key for these connections is derived from it. */
  readonly siteKey: string;
  readonly clock: Clock;
  readonly log: Log;
}

/** A query takes four round trips, and a WAN may lose a packet. */
const QUERY_TIMEOUT_MS = 2000;
const LISTEN_RETRY_MS = 1000;
const LENGTH_MAX = 65_536;

function keyOf(siteKey: string): Buffer {
  return createHmac('sha256', siteKey).update('wardline standing').digest();
}

export function drRoleOf({ phase }: Pick<EpochReport, 'phase'>): DrRole {
  if (phase === 'promoting') return phase;
  return isPrimarySiteActive(phase) ? 'waiting' : 'serving';
}

/** A release that predates epochs sends only `siteRole`. */
function readAnswer(text: string): EpochReport | undefined {
  try {
    const { siteRole, report } = JSON.parse(text) as { siteRole?: unknown; report?: EpochReport };
    if (siteRole !== 'waiting' && siteRole !== 'serving') return undefined;
    return report ?? { ...FIRST_EPOCH, phase: siteRole, wallMs: 0, isStoreReady: false };
  } catch {
    return undefined;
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
  const server = createServer({ ...LINK_TLS, pskCallback: () => key });
  let isClosed = false;
  server.on('secureConnection', (socket) => {
    socket.on('error', () => socket.destroy());
    const report = readReport();
    const siteRole = isPrimarySiteActive(report.phase) ? 'waiting' : 'serving';
    socket.end(`${JSON.stringify({ siteRole, report })}\n`);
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

/**
 * Queries another node.
 * @returns Undefined if no authenticated response arrives within two seconds.
 */
export function queryNode(
  { own, port, siteKey, clock }: DrQueryOptions,
  address: string,
): Promise<EpochReport | undefined> {
  return new Promise((resolve) => {
    let text = '';
    // tls.connect passes localAddress to net.connect, but @types/node does not declare it.
    const tlsOptions: ConnectionOptions & { localAddress: string } = {
      ...LINK_TLS,
      host: address,
      port,
      localAddress: own.address,
      pskCallback: () => ({ psk: keyOf(siteKey), identity: own.id }),
      // The pre-shared key authenticates the peer, so there is no certificate name to check.
      checkServerIdentity: () => undefined,
    };
    const socket = connect(tlsOptions);
    const end = (): void => {
      timer.cancel();
      socket.destroy();
      resolve(readAnswer(text));
    };
    const timer = clock.schedule(QUERY_TIMEOUT_MS, end);
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      text = (text + chunk).slice(0, LENGTH_MAX);
    });
    socket.on('end', end);
    socket.on('error', end);
  });
}
