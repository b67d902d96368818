/**
 * Runs one application's session over an inbound or outbound TCP or TLS socket. This file only performs I/O; the
 * protocol logic is in control-session-state.ts.
 *
 * Invariant: a connection never blocks another, and never buffers more than `outgoingBytesMax` for a peer that is not
 * reading. Beyond that limit the connection is destroyed and its calls pass to a stand-in application.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { Socket } from 'node:net';
import type { Clock, Timer } from '#cluster/base/clock.js';
import { childLog, type Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { Application } from './application-router.js';
import { ControlParseError, parseControlCommand, type EngineCommand } from './control-command.js';
import { encodeFrame, FrameDecoder, PAYLOAD_BYTES_MAX, type ControlReply } from './control-framing.js';
import {
  uuidV4,
  writeAuthenticated,
  writeNo,
  writeNok,
  writeOk,
  type ControlGreeting,
} from './control-reply.js';
import {
  firstSessionStep,
  nextSessionState,
  type GoneReason,
  type SessionEffect,
  type SessionEvent,
  type SessionState,
  type SessionStateName,
  type SessionStep,
} from './control-session-state.js';

/**
 * Result of sending a message to an application.
 * - taken: queued for sending; the peer may still crash before reading it
 * - queueFull: not sent, and the connection has been destroyed
 * - notServing: not sent, because the application is no longer connected
 */
export type SendOutcome = 'taken' | 'queueFull' | 'notServing';

/**
 * Handlers are called synchronously, and never before the connection is fully constructed. Their exceptions are logged
 * and not rethrown.
 */
export interface ControlConnectionHandlers {
  /** The application sent the correct secret. An outbound connection can now be given its waiting request. */
  readonly onAuthenticated?: (connection: ControlConnection) => void;
  /** The application is authenticated and has added its first route. */
  readonly onApplicationReady?: (connection: ControlConnection) => void;
  /**
   * Called for every route, including the first (after `onApplicationReady`). Waiting requests for this verb can now be
   * delivered.
   */
  readonly onRouteAdded?: (connection: ControlConnection, verb: string) => void;
  readonly onCommand: (connection: ControlConnection, command: EngineCommand) => void;
  /** Called once for every `onAuthenticated`. */
  readonly onApplicationGone: (connection: ControlConnection, reason: GoneReason) => void;
}

export interface ControlConnectionOptions {
  readonly socket: Socket;
  /** `outbound` means that the engine connected to the application, which then serves one request. */
  readonly origin: 'inbound' | 'outbound';
  readonly secret: string;
  readonly greeting: () => ControlGreeting;
  readonly handlers: ControlConnectionHandlers;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  /** Default OUTGOING_BYTES_MAX. */
  readonly outgoingBytesMax?: number;
  /** The final callback. No further events follow from this connection. */
  readonly onClosed?: (connection: ControlConnection, reason: GoneReason) => void;
}

/** Room for a few thousand messages: one second of the highest load measured for a single application. */
export const OUTGOING_BYTES_MAX = 8 * 1024 * 1024;
/** Payload limit before authentication. It is enough for the secret and the tags. */
export const UNAUTHENTICATED_PAYLOAD_BYTES_MAX = 8 * 1024;
/** Same as drachtio-server. With a probe interval of 1 s, an unreachable host is detected after about 11 s. */
const KEEP_ALIVE_IDLE_MS = 1000;

/** Compares in constant time, revealing neither the secret nor its length. */
function isSameSecret(one: string, other: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(one), digest(other));
}

export class ControlConnection implements Application {
  /** Local to this process and never reused. */
  readonly id: string;
  readonly origin: 'inbound' | 'outbound';
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #options: ControlConnectionOptions;
  readonly #socket: Socket;
  readonly #log: Log;
  readonly #decoder: FrameDecoder;
  readonly #outgoingBytesMax: number;
  readonly #events: SessionEvent[] = [];
  #isRunning = false;
  #state: SessionState;
  #timer: Timer | undefined;

  constructor(options: ControlConnectionOptions) {
    const { socket, origin, rng, log } = options;
    this.#options = options;
    this.#socket = socket;
    this.#outgoingBytesMax = options.outgoingBytesMax ?? OUTGOING_BYTES_MAX;
    this.id = uuidV4(rng);
    this.origin = origin;
    this.remoteAddress = socket.remoteAddress ?? '';
    this.remotePort = socket.remotePort ?? 0;
    const remote = `${this.remoteAddress} ${String(this.remotePort)}`;
    this.#log = childLog(log, { connection: this.id, remote });
    this.#decoder = new FrameDecoder((payload) => {
      this.#onPayload(payload);
    }, UNAUTHENTICATED_PAYLOAD_BYTES_MAX);
    const first = firstSessionStep();
    this.#state = first.state;
    this.#apply(first);
    this.#listen();
  }

  get tags(): readonly string[] {
    return this.#state.tags;
  }

  get routes(): readonly string[] {
    return this.#state.routes;
  }

  get state(): SessionStateName {
    return this.#state.name;
  }

  hasRoute(verb: string): boolean {
    return this.#state.routes.includes(verb);
  }

  /** Bytes queued for sending to the peer. */
  get outgoingBytes(): number {
    return this.#socket.writableLength;
  }

  /** Returns a new ID for an outgoing message. */
  newMessageId(): string {
    return uuidV4(this.#options.rng);
  }

  /** Sends a message to the application. Never blocks and never throws. */
  send(reply: ControlReply): SendOutcome {
    if (this.#state.name !== 'Serving') return 'notServing';
    return this.#write(reply) ? 'taken' : 'queueFull';
  }

  /** Closes the connection after flushing queued messages. Idempotent. */
  close(): void {
    this.#dispatch({ type: 'closeAsked' });
  }

  /** Closes the connection immediately. Used at shutdown and to evict an unauthenticated connection. */
  destroy(): void {
    this.#dispatch({ type: 'closeAsked' });
    this.#socket.destroy();
  }

  #listen(): void {
    const socket = this.#socket;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, KEEP_ALIVE_IDLE_MS);
    socket.on('data', (chunk: Buffer) => {
      this.#onData(chunk);
    });
    // 'close' follows. An 'error' event without a listener would crash the process.
    socket.on('error', (error) => {
      this.#log.debug({ err: error }, 'control connection failed');
    });
    socket.on('end', () => {
      this.#dispatch({ type: 'peerEnded' });
    });
    socket.on('close', () => {
      this.#dispatch({ type: 'socketClosed' });
    });
    // The peer may have disconnected since accept, in which case 'close' fired before the listener was attached.
    if (socket.destroyed) this.#dispatch({ type: 'socketClosed' });
  }

  #onData(chunk: Buffer): void {
    const violation = this.#decoder.push(chunk);
    if (violation === undefined || this.#state.name === 'Ending' || this.#state.name === 'Gone') return;
    this.#log.warn({ violation }, 'framing error on control connection');
    this.#dispatch({ type: 'frameViolated' });
  }

  #onPayload(payload: Buffer): void {
    this.#dispatch(this.#read(payload));
  }

  #read(payload: Buffer): SessionEvent {
    try {
      const command = parseControlCommand(payload);
      const isSecretRight =
        command.type === 'authenticate' && isSameSecret(command.secret, this.#options.secret);
      return { type: 'command', command, isSecretRight };
    } catch (error) {
      if (!(error instanceof ControlParseError)) throw error;
      return { type: 'refused', id: error.id, outcome: error.outcome, text: error.message };
    }
  }

  /**
   * Processes events strictly in order. An event raised by an effect (such as a full queue) is queued behind the
   * current one.
   */
  #dispatch(event: SessionEvent): void {
    this.#events.push(event);
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) {
        this.#apply(nextSessionState(this.#state, next));
      }
    } finally {
      this.#isRunning = false;
    }
  }

  #apply({ state, effects }: SessionStep): void {
    const before = this.#state;
    this.#state = state;
    for (const effect of effects) this.#run(effect);
    if (state.name === 'Gone' && before.name !== 'Gone') {
      this.#decoder.stop();
      this.#options.onClosed?.(this, state.reason ?? 'closedByPeer');
    }
  }

  #run(effect: SessionEffect): void {
    switch (effect.type) {
      case 'greet':
        this.#decoder.allowPayloads(PAYLOAD_BYTES_MAX);
        this.#greet(effect.requestId);
        break;
      case 'answer':
        this.#answer(effect);
        break;
      case 'deliver':
        this.#deliver(effect.command);
        break;
      case 'announceAuthenticated':
        this.#announce('onAuthenticated', (handlers) => handlers.onAuthenticated?.(this));
        break;
      case 'announceRoute':
        this.#announceRoute(effect.verb, effect.isFirst);
        break;
      case 'announceGone':
        this.#log.info({ reason: effect.reason, tags: this.tags }, 'application disconnected');
        this.#announce('onApplicationGone', (handlers) => {
          handlers.onApplicationGone(this, effect.reason);
        });
        break;
      case 'startTimer':
        this.#startTimer(effect.delayMs);
        break;
      case 'stopTimer':
        this.#timer?.cancel();
        break;
      case 'endSocket':
        this.#decoder.stop();
        this.#socket.end();
        break;
      case 'destroySocket':
        this.#socket.destroy();
        break;
    }
  }

  #greet(requestId: string): void {
    const ids = { messageId: this.newMessageId(), requestId };
    this.#log.info({ tags: this.tags, origin: this.origin }, 'application authenticated');
    this.#write(writeAuthenticated(ids, this.#options.greeting()));
  }

  #answer(effect: Extract<SessionEffect, { type: 'answer' }>): void {
    const ids = { messageId: this.newMessageId(), requestId: effect.requestId };
    const { outcome, text } = effect;
    if (outcome === 'NO') this.#log.warn({ reason: text }, 'control connection rejected');
    if (outcome === 'OK') this.#write(text === undefined ? writeOk(ids) : writeOk(ids, text));
    else this.#write(outcome === 'NO' ? writeNo(ids, text ?? '') : writeNok(ids, text ?? ''));
  }

  #announceRoute(verb: string, isFirst: boolean): void {
    if (isFirst) this.#announce('onApplicationReady', (handlers) => handlers.onApplicationReady?.(this));
    this.#announce('onRouteAdded', (handlers) => handlers.onRouteAdded?.(this, verb));
  }

  /** Passes a command to the engine. If the handler throws, the application still gets a reply (NOK). */
  #deliver(command: EngineCommand): void {
    const isDone = this.#announce('onCommand', (handlers) => {
      handlers.onCommand(this, command);
    });
    if (isDone) return;
    const ids = { messageId: this.newMessageId(), requestId: command.id };
    this.#write(writeNok(ids, 'Server error: the command failed; see the log of the engine'));
  }

  /** The only place that calls handlers. An exception must not end the session or the process. */
  #announce(handler: string, call: (handlers: ControlConnectionHandlers) => void): boolean {
    try {
      call(this.#options.handlers);
      return true;
    } catch (error) {
      this.#log.error({ err: error, handler }, 'control connection handler failed');
      return false;
    }
  }

  #startTimer(delayMs: number): void {
    this.#timer?.cancel();
    this.#timer = this.#options.clock.schedule(delayMs, () => {
      this.#dispatch({ type: 'deadline' });
    });
  }

  /** @returns false if the queue is full. */
  #write(reply: ControlReply): boolean {
    if (!this.#socket.writable) return true;
    const frame = encodeFrame(reply);
    if (this.#socket.writableLength + frame.length > this.#outgoingBytesMax) {
      this.#log.warn(
        { outgoingBytes: this.#socket.writableLength },
        'application is not reading from its control connection',
      );
      this.#dispatch({ type: 'queueFull' });
      return false;
    }
    this.#corkForTurn();
    // Flush as soon as the write buffer is full, so that the queue length reflects only what the peer has not read.
    if (!this.#socket.write(frame)) this.#socket.uncork();
    return true;
  }

  /** Batches the messages of one event-loop turn into one system call, which the application also reads in one turn. */
  #corkForTurn(): void {
    if (this.#socket.writableCorked > 0) return;
    this.#socket.cork();
    process.nextTick(() => {
      this.#socket.uncork();
    });
  }
}
