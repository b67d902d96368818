/** Sends fuzzed input to a listener on loopback, and counts the outcomes. */
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { connect } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import type { Rng } from '#cluster/base/rng.js';
import { mutated } from './mutate.js';

export const HOST = '127.0.0.1';
/** A mutated request may be incomplete, in which case the server rightly waits for more. */
const SILENCE_MS = 500;
const CONNECTIONS = 100;

export interface Target {
  readonly port: number;
  readonly tls?: ConnectionOptions;
  /** For plain TCP. Default: `HOST`. */
  readonly localAddress?: string;
}

/** Returns the first bytes of the reply, or nothing if the connection closes or stays silent. */
function sendBytes({ port, tls, localAddress = HOST }: Target, bytes: Buffer): Promise<string> {
  return new Promise((resolve) => {
    const socket =
      tls === undefined
        ? connect({ host: HOST, port, localAddress })
        : connectTls({ ...tls, host: HOST, port });
    socket.write(bytes, () => socket.setTimeout(SILENCE_MS));
    socket.once('data', (data: Buffer) => {
      resolve(data.toString('latin1'));
      socket.destroy();
    });
    socket.on('error', () => undefined).once('timeout', () => socket.destroy());
    socket.once('close', () => resolve(''));
  });
}

/** Sends mutations of the samples, each on its own connection, and returns the beginnings of the replies. */
export async function sendMutations(
  target: Target,
  samples: readonly (string | Buffer)[],
  count: number,
  rng: Rng,
): Promise<readonly string[]> {
  const inputs = Array.from({ length: count }, () => mutated(Buffer.from(rng.pick(samples)), rng));
  const replies: string[] = [];
  while (inputs.length > 0)
    replies.push(
      ...(await Promise.all(inputs.splice(0, CONNECTIONS).map((bytes) => sendBytes(target, bytes)))),
    );
  return replies;
}

/** Writes a valid HTTP request, as a sample for `sendMutations`. */
export function httpSample(route: string, body = '', ...headers: readonly string[]): string {
  const length = `content-length: ${String(Buffer.byteLength(body))}`;
  return [`${route} HTTP/1.1`, 'host: localhost', length, ...headers, '', body].join('\r\n');
}

/** Sends a well-formed POST request with any body. */
export function post(
  { port, tls }: Target,
  path: string,
  body: string | Buffer = '',
  headers: Readonly<Record<string, string>> = {},
): Promise<{ readonly status: number; readonly text: string }> {
  return new Promise((resolve, reject) => {
    const options = { ...tls, host: HOST, port, path, method: 'POST', headers };
    (tls === undefined ? httpRequest : httpsRequest)(options, (response) => {
      response.toArray().then((chunks) => {
        resolve({ status: response.statusCode ?? 0, text: Buffer.concat(chunks as Buffer[]).toString() });
      }, reject);
    })
      // A server may close the connection while a body that is too large is still being sent.
      .on('error', (error) => (body.length > 8192 ? resolve({ status: 413, text: '' }) : reject(error)))
      .end(body);
  });
}

/** Counts how often each outcome has occurred. */
export function tally(outcomes: readonly (string | number)[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const outcome of outcomes) counts[outcome] = (counts[outcome] ?? 0) + 1;
  return counts;
}
