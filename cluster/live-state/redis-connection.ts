/**
 * An automatically reconnecting connection to a local Redis. A command that times out fails for its caller, but a hung
 * Redis may still execute it on resuming. Writers must therefore rewrite the current value (ownership does so with
 * every heartbeat). Commands are not queued while disconnected.
 */
import type { ConnectionOptions } from 'node:tls';
import { createClient } from '@redis/client';
import type { Clock } from '../base/clock.js';
import type { Log } from '../base/log.js';
import { clusterErrors } from '../errors.js';

/** Credentials for a Redis that requires authentication. */
export interface RedisAccess {
  readonly username?: string;
  readonly password?: string;
  /** TLS options such as certificates. If present, the connection is encrypted. */
  readonly tls?: ConnectionOptions;
}

export interface RedisEndpoint {
  readonly host: string;
  readonly port: number;
}

export interface RedisConnectionOptions extends RedisEndpoint {
  /** Timeout for each command, including any wait for the connection. */
  readonly deadlineMs: number;
  readonly access?: RedisAccess;
  /** Default 0. */
  readonly database?: number;
  /** Called on each connect, before any command is sent. The server may be a different Redis instance than before. */
  readonly onUp?: () => void;
  /** Called when the connection is lost, and again for each failed attempt to connect. */
  readonly onDown?: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

const RECONNECT_MS = 100;

/**
 * A template client that is never connected. `createClient` builds a class with a method for each of 400 commands,
 * which blocks the event loop for 20 to 45 ms (measured with 5.9.0). A duplicate reuses the class and costs 0.1 ms.
 */
const TEMPLATE_CLIENT = createClient({
  // With RESP3 the client would also follow a server's notice to move to another address.
  RESP: 2,
  // `request` has its own deadline.
  commandOptions: { timeout: 0 },
});

export type Client = typeof TEMPLATE_CLIENT;

/**
 * The connection is recreated after this many consecutive timeouts. Such a dead connection was seen once after a Redis
 * restart.
 */
const TIMEOUTS_MAX = 3;

export class RedisConnection {
  readonly #options: RedisConnectionOptions;
  #client: Client;
  #isFailing = false;
  #timeouts = 0;
  #isClosed = false;

  constructor(options: RedisConnectionOptions) {
    this.#options = options;
    this.#client = this.#makeClient();
  }

  /** Starts connecting and retries indefinitely. Resolves when connected or when the deadline passes. Never rejects. */
  async open(): Promise<void> {
    const connected = this.#client.connect().catch((error: unknown) => {
      // This happens only if the client is closed before it first connects. The `error` handler logs connection
      // failures.
      this.#options.log.debug({ err: error }, 'redis connection closed before it was established');
    });
    const { clock, deadlineMs } = this.#options;
    await new Promise<void>((resolve) => {
      const timer = clock.schedule(deadlineMs, resolve);
      void connected.then(() => {
        timer.cancel();
        resolve();
      });
    });
  }

  /** Idempotent. */
  close(): void {
    if (!this.#isClosed) this.#client.destroy();
    this.#isClosed = true;
  }

  /**
   * Runs a command with a deadline.
   * @param what Describes the command in the error message, for example "answer HGETALL".
   * @throws LIVE_STATE_UNAVAILABLE
   */
  async request<T>(what: string, command: (client: Client) => Promise<T>): Promise<T> {
    const { host, port, deadlineMs, clock } = this.#options;
    return new Promise((resolve, reject) => {
      const fail = (cause?: unknown): void => {
        timer.cancel();
        reject(clusterErrors.LIVE_STATE_UNAVAILABLE({ host, port, what, deadlineMs }, cause));
      };
      const timer = clock.schedule(deadlineMs, () => {
        fail();
        this.#countTimeout();
      });
      command(this.#client).then((value) => {
        timer.cancel();
        this.#timeouts = 0;
        resolve(value);
      }, fail);
    });
  }

  #countTimeout(): void {
    this.#timeouts += 1;
    if (this.#timeouts < TIMEOUTS_MAX || this.#isClosed) return;
    this.#timeouts = 0;
    const { log, port } = this.#options;
    log.warn({ port }, 'redis is not responding; reconnecting');
    const silent = this.#client;
    this.#client = this.#makeClient();
    void this.open();
    try {
      silent.destroy();
    } catch (error) {
      log.debug({ err: error }, 'the unresponsive redis connection was already closed');
    }
  }

  #makeClient(): Client {
    const { host, port, deadlineMs, access = {}, database = 0, log } = this.#options;
    const { tls, ...credentials } = access;
    const socket = { host, port, connectTimeout: deadlineMs, reconnectStrategy: () => RECONNECT_MS };
    const client: Client = TEMPLATE_CLIENT.duplicate({
      ...credentials,
      database,
      socket: tls === undefined ? socket : { ...tls, ...socket, tls: true },
      disableOfflineQueue: true,
    });
    client.on('error', (error: unknown) => {
      if (!this.#isFailing)
        log.warn({ err: error, port }, 'redis is unavailable; further failures are not logged');
      this.#isFailing = true;
      if (client === this.#client) this.#options.onDown?.();
    });
    client.on('ready', () => {
      this.#isFailing = false;
      if (client === this.#client) this.#options.onUp?.();
    });
    return client;
  }
}

/** Returns a connection, not yet open, that is subscribed to a channel. It cannot run other commands. */
export function subscribe(
  options: RedisConnectionOptions,
  channel: string,
  listener: (message: string) => void,
): RedisConnection {
  const connection = new RedisConnection({
    ...options,
    // Subscribe again after each reconnect. The same listener is registered only once.
    onUp: () => {
      connection
        .request(`subscribe to ${channel}`, (client) => client.subscribe(channel, listener))
        .catch((error: unknown) => {
          options.log.debug({ err: error, channel }, 'not yet subscribed');
        });
    },
  });
  return connection;
}
