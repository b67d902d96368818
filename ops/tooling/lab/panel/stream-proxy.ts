/**
 * Stream proxy that forwards each connection to the first target that accepts it. Its only use of HTTP is the 502
 * response when no target accepts.
 *
 * Invariant: an error ends only the affected connection, and no connection outlives its timeouts.
 */
import { createConnection, createServer, type NetConnectOpts, type Server, type Socket } from 'node:net';
import type { Clock } from '#cluster/base/clock.js';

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
  /** How often a target that has not answered a request is checked. A node that lost power sends no FIN. */
  readonly answerMs: number;
  readonly idleMs: number;
  /** Further concurrent connections are closed immediately. */
  readonly connectionsMax: number;
}

const LIMITS: StreamProxyLimits = { connectMs: 500, answerMs: 5000, idleMs: 60_000, connectionsMax: 64 };
const KEEPALIVE_MS = 2000;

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

/** @param reconnect Opens another connection to the same target, which tells a slow target from a dead one. */
function join(
  [client, target]: readonly [Socket, Socket],
  reconnect: () => Promise<Socket | undefined>,
  clock: Clock,
  limits: StreamProxyLimits,
): void {
  let waiting: ReturnType<Clock['schedule']> | undefined;
  const stopWaiting = (): void => {
    waiting?.cancel();
    waiting = undefined;
  };
  const close = (): void => {
    stopWaiting();
    client.destroy();
    target.destroy();
  };
  const wait = (): void => {
    waiting = clock.schedule(limits.answerMs, () => void check());
  };
  const check = async (): Promise<void> => {
    const timer = waiting;
    const probe = await reconnect();
    probe?.destroy();
    if (waiting !== timer) return;
    if (probe === undefined) close();
    else wait();
  };
  client.on('data', () => {
    if (waiting === undefined) wait();
  });
  target.on('data', stopWaiting);
  // After a takeover the address still accepts connections, but its new owner answers a keepalive with a reset.
  target.setKeepAlive(true, KEEPALIVE_MS);
  for (const socket of [client, target]) {
    socket.setTimeout(limits.idleMs, close);
    socket.on('close', close);
  }
  client.pipe(target);
  target.pipe(client);
}

async function serve(client: Socket, options: StreamProxyOptions, limits: StreamProxyLimits): Promise<void> {
  client.setTimeout(limits.idleMs, () => client.destroy());
  for (const address of options.targets) {
    const open = (): Promise<Socket | undefined> => connect(address, options, limits);
    const target = await open();
    if (target === undefined) continue;
    if (client.destroyed) target.destroy();
    else join([client, target], open, options.clock, limits);
    return;
  }
  // Drain the request: closing with unread bytes would reset the connection before the response is read.
  client.resume();
  client.end(renderBadGateway(options.refusal));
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
