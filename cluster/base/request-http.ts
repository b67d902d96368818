/** A small HTTP request to one of the site's own daemons. Requests to other systems go through cluster/outbound. */
import { request, type Agent, type RequestOptions } from 'node:http';
import type { Socket } from 'node:net';
import type { Clock } from './clock.js';

interface HttpRequest extends RequestOptions {
  readonly body?: string | undefined;
  /** For the whole exchange. The connection is closed when it passes, so a dead one is never used again. */
  readonly deadlineMs: number;
}

export class HttpTimeoutError extends Error {}

/**
 * For HTTPS, pass `protocol` and an agent of node:https.
 * @throws Error if the response is missing, late or truncated.
 */
export function requestHttp(clock: Clock, options: HttpRequest): Promise<{ status: number; body: Buffer }> {
  const { body, deadlineMs } = options;
  return new Promise((resolve, reject) => {
    const fail = (error: Error): void => {
      timer.cancel();
      outgoing.destroy();
      reject(error);
    };
    const outgoing = request(options, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('error', fail).on('end', () => {
        timer.cancel();
        resolve({ status: response.statusCode ?? 0, body: Buffer.concat(chunks) });
      });
    });
    const timer = clock.schedule(deadlineMs, () => {
      fail(new HttpTimeoutError(`no answer within ${String(deadlineMs)} ms`));
    });
    outgoing.on('error', fail).end(body);
  });
}

/** Overrides an agent's idle timeout for connections within this machine, which cannot be cut off unnoticed. */
export function keepLocalConnections(agent: Agent, idleMs: number): void {
  agent.on('free', (socket: Socket) => {
    if (socket.localAddress === socket.remoteAddress) socket.setTimeout(idleMs);
  });
}
