/**
 * The question of a node to the DR site: do you serve the hospital? One connection, one line of JSON, the end. Whoever has not
 * the key of the site can neither ask nor answer.
 */
import { createHmac } from 'node:crypto';
import { connect, createServer, type ConnectionOptions } from 'node:tls';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { LINK_TLS } from '../node-link/node-link.js';
import type { DrStanding } from './decide-site-role.js';

export interface DrAnswerOptions {
  readonly own: { readonly id: string; readonly address: string };
  readonly port: number;
  /** Secret of the site; the key of these connections is derived from it. */
  readonly siteKey: string;
  readonly clock: Clock;
  readonly log: Log;
}

const ANSWER_MS_MAX = 1000;
const LISTEN_AGAIN_MS = 1000;
const LENGTH_MAX = 200;

function keyOf(siteKey: string): Buffer {
  return createHmac('sha256', siteKey).update('wardline standing').digest();
}

function readAnswer(text: string): DrStanding | undefined {
  try {
    const { standing } = JSON.parse(text) as { readonly standing?: unknown };
    return standing === 'waiting' || standing === 'serving' ? standing : undefined;
  } catch {
    return undefined;
  }
}

/** Of a DR site. @param standing asked at each question @returns what ends it */
export function answerNodes(options: DrAnswerOptions, standing: () => DrStanding): () => void {
  const { own, port, siteKey, clock, log } = options;
  const key = keyOf(siteKey);
  const server = createServer({ ...LINK_TLS, pskCallback: () => key });
  let isClosed = false;
  server.on('secureConnection', (socket) => {
    socket.on('error', () => socket.destroy());
    socket.end(`${JSON.stringify({ standing: standing() })}\n`);
  });
  server.on('tlsClientError', (error) => {
    log.debug({ err: error }, 'a question about the DR site was refused');
  });
  server.on('error', (error) => {
    log.error({ err: error, port }, 'nodes cannot ask the DR site, it tries again');
    void clock.sleep(LISTEN_AGAIN_MS).then(() => {
      if (!isClosed) server.listen(port, own.address);
    });
  });
  server.listen(port, own.address);
  return () => {
    isClosed = true;
    server.close();
  };
}

/** @param address of a node of the DR site @returns undefined: no answer within a second, or none from one of ours */
export function askDrSite(
  { own, port, siteKey, clock }: DrAnswerOptions,
  address: string,
): Promise<DrStanding | undefined> {
  return new Promise((resolve) => {
    let text = '';
    // tls.connect passes localAddress to net.connect, but @types/node does not declare it.
    const tlsOptions: ConnectionOptions & { localAddress: string } = {
      ...LINK_TLS,
      host: address,
      port,
      localAddress: own.address,
      pskCallback: () => ({ psk: keyOf(siteKey), identity: own.id }),
      // The key proves more than a name in a certificate.
      checkServerIdentity: () => undefined,
    };
    const socket = connect(tlsOptions);
    const end = (): void => {
      timer.cancel();
      socket.destroy();
      resolve(readAnswer(text));
    };
    const timer = clock.schedule(ANSWER_MS_MAX, end);
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      text = (text + chunk).slice(0, LENGTH_MAX);
    });
    socket.on('end', end);
    socket.on('error', end);
  });
}
