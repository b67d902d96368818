/**
 * Accepts connections from applications, and connects to listening applications in outbound mode.
 *
 * The server does not listen until `open` is called, which happens after all SIP ports are bound so that the first
 * application receives the complete list. An unauthenticated connection is limited to 5 s and 8 kB and cannot exhaust
 * memory.
 */
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:tls';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { dialApplication, type DialOptions } from './control-dialer.js';
import {
  ControlConnection,
  type ControlConnectionHandlers,
  type ControlConnectionOptions,
} from './control-connection.js';
import type { ControlGreeting } from './control-reply.js';
import { AUTHENTICATE_TIMEOUT_MS, type GoneReason } from './control-session-state.js';

export interface ControlTls {
  /** Private key in PEM format. */
  readonly key: string | Buffer;
  /** Certificate with its chain, in PEM format. */
  readonly cert: string | Buffer;
}

export interface ControlEndpoint {
  readonly host: string;
  /** 0 selects any free port. */
  readonly port: number;
  readonly tls?: ControlTls;
}

export interface ControlLimits {
  /** Limit on inbound and outbound connections together. */
  readonly connectionsMax: number;
  /**
   * Limit on unauthenticated connections. At the limit the oldest is evicted; a real application authenticates within
   * milliseconds.
   */
  readonly unauthenticatedMax: number;
  readonly outgoingBytesMax?: number;
}

export interface ControlServerOptions {
  /** Must not be empty. */
  readonly secret: string;
  /** Called at every authentication, because SIP ports may have been added since the last one. */
  readonly greeting: () => ControlGreeting;
  readonly handlers: ControlConnectionHandlers;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  readonly limits?: ControlLimits;
}

export interface ControlServerStatus {
  readonly applications: number;
  readonly unauthenticated: number;
  /** Counters since start-up: connections rejected because of a limit, and (`gone`) closed connections by reason. */
  readonly refused: number;
  readonly gone: Readonly<Partial<Record<GoneReason, number>>>;
}

const LIMITS: ControlLimits = { connectionsMax: 512, unauthenticatedMax: 32 };
/** Time at shutdown for applications to read the last messages. */
const CLOSE_MS = 1500;

interface Listener {
  readonly server: Server | TlsServer;
  /** Raw TCP sockets, including those still in the TLS handshake. */
  readonly sockets: Set<Socket>;
}

export class ControlServer {
  readonly #options: ControlServerOptions;
  readonly #limits: ControlLimits;
  readonly #listeners: Listener[] = [];
  /** In connection order. */
  readonly #connections = new Set<ControlConnection>();
  readonly #gone: Partial<Record<GoneReason, number>> = {};
  readonly #onDrained: (() => void)[] = [];
  #dialling = 0;
  #refused = 0;
  readonly #closing = new AbortController();

  /** @throws RangeError if the secret is empty, since any client could then authenticate. */
  constructor(options: ControlServerOptions) {
    if (options.secret === '') throw new RangeError('the control port requires a secret');
    this.#options = options;
    this.#limits = options.limits ?? LIMITS;
  }

  /** Authenticated connections, in connection order. */
  get applications(): readonly ControlConnection[] {
    return [...this.#connections].filter(({ state }) => state === 'Serving');
  }

  status(): ControlServerStatus {
    return {
      applications: this.applications.length,
      unauthenticated: this.#unauthenticated().length,
      refused: this.#refused,
      gone: { ...this.#gone },
    };
  }

  /**
   * Listens on an additional endpoint.
   * @returns The bound address, including the chosen port.
   * @throws The system error (EADDRINUSE, EACCES), or the OpenSSL error for an invalid key.
   */
  async open(endpoint: ControlEndpoint): Promise<AddressInfo> {
    if (this.#closing.signal.aborted) throw new Error('the control server is closed');
    const listener = this.#makeListener(endpoint.tls);
    const { server } = listener;
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen({ host: endpoint.host, port: endpoint.port }, () => {
        server.off('error', reject);
        resolve();
      });
    });
    server.on('error', (error) => {
      this.#options.log.error({ err: error }, 'failed to accept a control connection');
    });
    this.#listeners.push(listener);
    return server.address() as AddressInfo;
  }

  /**
   * Connects to a listening application, which authenticates and then receives the request.
   * @returns The connection, once it is authenticated and known to the handlers.
   * @throws ControlDialError
   */
  async connectTo(host: string, port: number, options: DialOptions = {}): Promise<ControlConnection> {
    this.#dialling += 1;
    try {
      return await dialApplication({
        ...options,
        host,
        port,
        clock: this.#options.clock,
        isAllowed: () => this.#connections.size + this.#dialling <= this.#limits.connectionsMax,
        closing: this.#closing.signal,
        adopt: (socket, watch) => this.#adopt(socket, 'outbound', watch),
      });
    } finally {
      this.#dialling -= 1;
    }
  }

  /** Stops accepting connections, flushes queued messages to applications and sends FIN. Idempotent. */
  async close(): Promise<void> {
    this.#closing.abort();
    const listeners = this.#listeners.splice(0);
    const closed = listeners.map(({ server }) => closeServer(server));
    for (const connection of this.#connections) connection.close();
    const timer = this.#options.clock.schedule(CLOSE_MS, () => {
      this.#destroyAll(listeners);
    });
    await Promise.all([...closed, this.#drained()]);
    timer.cancel();
  }

  #destroyAll(listeners: readonly Listener[]): void {
    for (const connection of this.#connections) connection.destroy();
    for (const socket of listeners.flatMap(({ sockets }) => [...sockets])) socket.destroy();
  }

  #drained(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#connections.size === 0) resolve();
      else this.#onDrained.push(resolve);
    });
  }

  #makeListener(tls: ControlTls | undefined): Listener {
    const accept = (socket: Socket): void => {
      this.#accept(socket);
    };
    const server =
      tls === undefined
        ? createServer(accept)
        : createTlsServer(
            { ...tls, minVersion: 'TLSv1.2', handshakeTimeout: AUTHENTICATE_TIMEOUT_MS },
            accept,
          );
    server.maxConnections = this.#limits.connectionsMax;
    server.on('drop', () => {
      this.#refused += 1;
    });
    server.on('tlsClientError', (error: Error) => {
      this.#options.log.debug({ err: error }, 'TLS handshake on the control port failed');
    });
    const sockets = new Set<Socket>();
    server.on('connection', (socket: Socket) => {
      sockets.add(socket);
      socket.on('close', () => sockets.delete(socket));
    });
    return { server, sockets };
  }

  #unauthenticated(): ControlConnection[] {
    return [...this.#connections].filter(({ state }) => state === 'Unauthenticated');
  }

  #accept(socket: Socket): void {
    if (this.#closing.signal.aborted || this.#connections.size >= this.#limits.connectionsMax) {
      this.#refused += 1;
      // The peer may reset the socket before it closes, and it has no other error listener.
      socket.on('error', () => undefined);
      socket.destroy();
      return;
    }
    this.#evictIfFull();
    this.#adopt(socket, 'inbound');
  }

  #evictIfFull(): void {
    const unauthenticated = this.#unauthenticated().filter(({ origin }) => origin === 'inbound');
    if (unauthenticated.length < this.#limits.unauthenticatedMax) return;
    this.#refused += 1;
    unauthenticated[0]?.destroy();
  }

  #adopt(
    socket: Socket,
    origin: ControlConnectionOptions['origin'],
    watch: Partial<Pick<ControlConnectionOptions, 'onClosed'>> & {
      readonly onAuthenticated?: (connection: ControlConnection) => void;
    } = {},
  ): ControlConnection {
    const { secret, greeting, handlers, clock, rng, log } = this.#options;
    const { outgoingBytesMax } = this.#limits;
    const connection = new ControlConnection({
      socket,
      origin,
      secret,
      greeting,
      clock,
      rng,
      log,
      ...(outgoingBytesMax === undefined ? {} : { outgoingBytesMax }),
      handlers: {
        ...handlers,
        onAuthenticated: (one) => {
          watch.onAuthenticated?.(one);
          handlers.onAuthenticated?.(one);
        },
      },
      onClosed: (one, reason) => {
        this.#forget(one, reason);
        watch.onClosed?.(one, reason);
      },
    });
    if (connection.state !== 'Gone') this.#connections.add(connection);
    return connection;
  }

  #forget(connection: ControlConnection, reason: GoneReason): void {
    this.#connections.delete(connection);
    this.#gone[reason] = (this.#gone[reason] ?? 0) + 1;
    if (this.#connections.size > 0) return;
    for (const resolve of this.#onDrained.splice(0)) resolve();
  }
}

function closeServer(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => {
      resolve();
    });
  });
}
