/** Keeps a busy HTTP server from leaving new connections in the kernel's queue (ADR 105). */
/* oxlint-disable no-restricted-globals -- It counts turns of the real event loop, which no clock stands for. */
import type { EventEmitter } from 'node:events';
import type { RequestListener } from 'node:http';

/** A flood of connections delays a request by at most this many turns of the event loop. */
export const HELD_TURNS_MAX = 16;

/**
 * Passes a server's requests to `listener`, but holds them back while connections are waiting to be accepted.
 *
 * Since version 1.45, libuv accepts one connection in each turn of the event loop. On a starved node a turn full of requests
 * takes a second, so the tenth connection would wait for ten. Turns without requests are short.
 */
export function acceptFirst(server: EventEmitter, listener: RequestListener): void {
  let held: Parameters<RequestListener>[] | undefined;
  let hasAccepted = false;
  const endTurn = (turns: number): void => {
    if (hasAccepted && turns < HELD_TURNS_MAX) {
      hasAccepted = false;
      setImmediate(endTurn, turns + 1);
      return;
    }
    const due = held ?? [];
    held = undefined;
    // The handler of a client that has left would wait for a `close` event that is already past.
    for (const [request, response] of due) if (!request.socket.destroyed) listener(request, response);
  };
  server.on('connection', () => {
    hasAccepted = true;
    if (held === undefined) setImmediate(endTurn, 1);
    held ??= [];
  });
  server.on('request', (...exchange: Parameters<RequestListener>) => {
    if (held === undefined) listener(...exchange);
    else held.push(exchange);
  });
}
