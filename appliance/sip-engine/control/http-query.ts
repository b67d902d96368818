/**
 * Performs one HTTP request that settles exactly once, within its deadline, and leaves no socket open.
 *
 * Each request uses its own connection. Keep-alive would save a round trip, but the call would be lost if the service
 * had closed the idle connection.
 */
import { request as requestHttp, type ClientRequest, type IncomingMessage } from 'node:http';
import { request as requestHttps } from 'node:https';
import type { Clock, Timer } from '#cluster/base/clock.js';

export interface HttpQuery {
  readonly url: URL;
  readonly method: 'GET' | 'POST';
  readonly body?: Buffer;
  readonly clock: Clock;
  /** Timeout for DNS, connecting and the TLS handshake. */
  readonly connectMs: number;
  /** Timeout for the whole request. */
  readonly timeoutMs: number;
  readonly answerBytesMax: number;
  readonly signal: AbortSignal;
}

/** Completes the request with the response body, whatever the status, or with an error. */
type Settle = (outcome: { readonly text: string } | { readonly error: Error }) => void;

function readAnswer(answer: IncomingMessage, bytesMax: number, settle: Settle): void {
  const parts: Buffer[] = [];
  let size = 0;
  answer.on('data', (part: Buffer) => {
    size += part.length;
    if (size > bytesMax) settle({ error: new Error(`the response exceeds ${String(bytesMax)} bytes`) });
    else parts.push(part);
  });
  answer.on('error', (error) => {
    settle({ error });
  });
  answer.on('end', () => {
    settle({ text: Buffer.concat(parts).toString('utf8') });
  });
}

function open(query: HttpQuery, onAnswer: (answer: IncomingMessage) => void): ClientRequest {
  const { url, method, body } = query;
  const headers =
    body === undefined
      ? { accept: 'application/json' }
      : { accept: 'application/json', 'content-type': 'text/plain', 'content-length': body.length };
  const request = url.protocol === 'https:' ? requestHttps : requestHttp;
  return request(url, { method, headers, agent: false }, onAnswer);
}

/** Calls back once the socket is connected and, for HTTPS, the handshake has finished. */
function whenConnected(request: ClientRequest, isTls: boolean, connected: () => void): void {
  request.on('socket', (socket) => {
    socket.once(isTls ? 'secureConnect' : 'connect', connected);
  });
}

/**
 * Sends the request and resolves with the response body.
 * @throws The first error that occurs.
 */
export function queryHttp(query: HttpQuery): Promise<string> {
  return new Promise((resolve, reject) => {
    const { clock, connectMs, timeoutMs, url, signal } = query;
    signal.throwIfAborted();
    const timers: Timer[] = [];
    const settle: Settle = (outcome) => {
      for (const timer of timers) timer.cancel();
      signal.removeEventListener('abort', onAbort);
      if ('error' in outcome) {
        // Destroy without an error argument; the promise reports the cause.
        request.destroy();
        reject(outcome.error);
      } else resolve(outcome.text);
    };
    const onAbort = (): void => {
      settle({ error: new Error('the request was aborted') });
    };
    const request = open(query, (answer) => {
      readAnswer(answer, query.answerBytesMax, settle);
    });
    const connecting = clock.schedule(connectMs, () => {
      settle({ error: new Error(`connection timed out after ${String(connectMs)} ms`) });
    });
    const answering = clock.schedule(timeoutMs, () => {
      settle({ error: new Error(`response timed out after ${String(timeoutMs)} ms`) });
    });
    timers.push(connecting, answering);
    whenConnected(request, url.protocol === 'https:', () => {
      connecting.cancel();
    });
    // Keep this listener after settling: destroying a request emits an error.
    request.on('error', (error) => {
      settle({ error });
    });
    signal.addEventListener('abort', onAbort);
    request.end(query.body);
  });
}
