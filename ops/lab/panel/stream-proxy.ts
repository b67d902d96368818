/**
 * Stream proxy that forwards each connection to the first target that accepts it. Its only use of HTTP is the 502
 * response when no target accepts.
 *
 * Invariant: an error ends only the affected connection, and no connection outlives its timeouts.
 */
import { createConnection, createServer, type NetConnectOpts, type Server, type Socket } from 'node:net';
import type { Clock } from '../../../cluster/base/clock.js';

export interface StreamProxyOptions {
  /** Tried in this order for each connection. */
  readonly targets: readonly NetConnectOpts[];
  /** Body of the 502 response when no target accepts. */
  readonly refusal: string;
  readonly clock: Clock;
  readonly limits?: Partial<StreamProxyLimits>;
}

export interface StreamProxyLimits {
  readonly connectMs: number;
  /** Timeout from a request to the first byte of its response. Needed because a node that lost power sends no FIN. */
  readonly answerMs: number;
  readonly idleMs: number;
  /** Further concurrent connections are closed immediately. */
  readonly connectionsMax: number;
}

const LIMITS: StreamProxyLimits = { connectMs: 500, answerMs: 5000, idleMs: 60_000, connectionsMax: 64 };

/** Renders a 502 response (RFC 9110 section 15.6.3). Pure. */
export function renderBadGateway(text: string): string {
  const lines = [
    'HTTP/1.1 502 Bad Gateway',
    'Content-Type: text/plain; charset=utf-8',
    `Content-Length: ${String(Buffer.byteLength(text))}`,
    'Retry-After: 2',
    'Connection: close',
  ];
  return `${lines.join('\r\n')}\r\n\r\n${text}`;
}

/** Connects to a target. Resolves to undefined on error or timeout. */
function connect(
  target: NetConnectOpts,
  { clock }: StreamProxyOptions,
  limits: StreamProxyLimits,
): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = createConnection({ ...target, allowHalfOpen: true });
    const finish = (result: Socket | undefined): void => {
      timer.cancel();
      if (result === undefined) socket.destroy();
      resolve(result);
    };
    const timer = clock.schedule(limits.connectMs, () => {
      finish(undefined);
    });
    socket.once('connect', () => {
      finish(socket);
    });
    // Stays registered, so that a later error ends only the socket and not the process.
    socket.on('error', () => {
      finish(undefined);
    });
  });
}

async function connectFirst(
  options: StreamProxyOptions,
  limits: StreamProxyLimits,
): Promise<Socket | undefined> {
  for (const target of options.targets) {
    const socket = await connect(target, options, limits);
    if (socket !== undefined) return socket;
  }
  return undefined;
}

function join(client: Socket, target: Socket, clock: Clock, limits: StreamProxyLimits): void {
  const close = (): void => {
    waiting?.cancel();
    client.destroy();
    target.destroy();
  };
  let waiting = undefined as ReturnType<Clock['schedule']> | undefined;
  client.on('data', () => {
    waiting ??= clock.schedule(limits.answerMs, close);
  });
  target.on('data', () => {
    waiting?.cancel();
    waiting = undefined;
  });
  for (const socket of [client, target]) {
    socket.setTimeout(limits.idleMs, close);
    socket.on('close', close);
  }
  client.pipe(target);
  target.pipe(client);
}

async function serve(client: Socket, options: StreamProxyOptions, limits: StreamProxyLimits): Promise<void> {
  client.setTimeout(limits.idleMs, () => client.destroy());
  const target = await connectFirst(options, limits);
  if (client.destroyed) {
    target?.destroy();
  } else if (target !== undefined) {
    join(client, target, options.clock, limits);
  } else {
    // Drain the request: closing with unread bytes would reset the connection before the response is read.
    client.resume();
    client.end(renderBadGateway(options.refusal));
  }
}

/** Creates the proxy server. The caller starts it listening. */
export function createStreamProxy(options: StreamProxyOptions): Server {
  const limits = { ...LIMITS, ...options.limits };
  const server = createServer({ allowHalfOpen: true }, (client) => {
    client.on('error', () => client.destroy());
    void serve(client, options, limits);
  });
  server.maxConnections = limits.connectionsMax;
  return server;
}
