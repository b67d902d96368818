/**
 * Outbound mode: the engine opens one connection per request to a listening application. The application still speaks
 * first and authenticates; a peer without the secret receives nothing.
 */
import { connect, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { ControlConnection } from './control-connection.js';
import type { GoneReason } from './control-session-state.js';

export type DialFailure =
  /** The connection or the TLS handshake failed. */
  | 'unreachable'
  | 'tooSlow'
  | 'notAuthenticated'
  /** The connection limit has been reached. */
  | 'tooMany'
  /** The engine is shutting down. */
  | 'closing';

/** An outbound connection failed. The waiting request is rejected with 480, as in drachtio-server. */
export class ControlDialError extends Error {
  override readonly name = 'ControlDialError';
  readonly failure: DialFailure;

  constructor(host: string, port: number, failure: DialFailure, cause?: unknown) {
    const where = `application at ${host}:${String(port)}`;
    super(`${where}: ${failure}`, cause === undefined ? undefined : { cause });
    this.failure = failure;
  }
}

export interface DialOptions {
  /** Certificates are verified unless disabled here. Set `ca` to trust the site's own CA. */
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'servername' | 'rejectUnauthorized' | 'key' | 'cert'>;
  /** Total timeout for connecting, the handshake and authentication. Defaults to `DIAL_TIMEOUT_MS`. */
  readonly deadlineMs?: number;
}

/** Kept short because the caller hears nothing in the meantime. */
export const DIAL_TIMEOUT_MS = 4000;

export interface DialListeners {
  readonly onAuthenticated: (connection: ControlConnection) => void;
  readonly onClosed: (connection: ControlConnection, reason: GoneReason) => void;
}

export interface DialContext extends DialOptions {
  readonly host: string;
  readonly port: number;
  readonly clock: Clock;
  readonly isAllowed: () => boolean;
  readonly closing: AbortSignal;
  /** Creates a session on the connected socket. */
  readonly adopt: (socket: Socket, watch: DialListeners) => ControlConnection;
}

function openSocket({ host, port, tls }: DialContext, onConnected: () => void): Socket {
  return tls === undefined
    ? connect({ host, port }, onConnected)
    : connectTls({ ...tls, host, port, minVersion: 'TLSv1.2' }, onConnected);
}

/** One connection attempt. It resolves or rejects exactly once and then removes its timer and abort listener. */
class Dial {
  readonly #context: DialContext;
  readonly #resolve: (connection: ControlConnection) => void;
  readonly #reject: (error: ControlDialError) => void;
  readonly #socket: Socket;
  readonly #timer: Timer;
  #isDone = false;

  constructor(
    context: DialContext,
    resolve: (connection: ControlConnection) => void,
    reject: (error: ControlDialError) => void,
  ) {
    this.#context = context;
    this.#resolve = resolve;
    this.#reject = reject;
    this.#socket = openSocket(context, () => {
      this.#adopt();
    });
    this.#socket.on('error', (error) => {
      this.#fail('unreachable', error);
    });
    this.#timer = context.clock.schedule(context.deadlineMs ?? DIAL_TIMEOUT_MS, () => {
      this.#fail('tooSlow');
    });
    context.closing.addEventListener('abort', this.#onClosing);
  }

  readonly #onClosing = (): void => {
    this.#fail('closing');
  };

  /** Hands the socket to a session, which attaches its own listeners. */
  #adopt(): void {
    this.#context.adopt(this.#socket, {
      onAuthenticated: (connection) => {
        if (this.#end()) this.#resolve(connection);
      },
      onClosed: () => {
        this.#fail('notAuthenticated');
      },
    });
  }

  #fail(failure: DialFailure, cause?: unknown): void {
    if (!this.#end()) return;
    this.#socket.destroy();
    this.#reject(new ControlDialError(this.#context.host, this.#context.port, failure, cause));
  }

  /** @returns false if the attempt had already ended. */
  #end(): boolean {
    if (this.#isDone) return false;
    this.#isDone = true;
    this.#timer.cancel();
    this.#context.closing.removeEventListener('abort', this.#onClosing);
    return true;
  }
}

function begin(context: DialContext, ...ends: [(one: ControlConnection) => void, (e: Error) => void]): void {
  try {
    new Dial(context, ...ends);
  } catch (error) {
    // A port above 65535 or an invalid key throws synchronously, and the address may come from external configuration.
    ends[1](new ControlDialError(context.host, context.port, 'unreachable', error));
  }
}

/**
 * Connects to an application and resolves once it has authenticated.
 * @throws ControlDialError
 */
export function dialApplication(context: DialContext): Promise<ControlConnection> {
  const { host, port, closing } = context;
  return new Promise((resolve, reject) => {
    if (closing.aborted) reject(new ControlDialError(host, port, 'closing'));
    else if (!context.isAllowed()) reject(new ControlDialError(host, port, 'tooMany'));
    else begin(context, resolve, reject);
  });
}
