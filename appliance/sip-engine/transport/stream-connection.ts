/**
 * One inbound or outbound TCP or TLS connection.
 *
 * Invariants: it buffers at most one incomplete incoming message, and at most `outgoingBytesMax` for a peer that is not
 * reading; every message passed to `send` is either accepted by the kernel or reported to its sender as failed; all its
 * timers stop when it closes.
 */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Timer } from '#cluster/base/clock.js';
import type { WireSender } from '../transaction/transaction-port.js';
import type { SipFlow } from './sip-flow.js';
import { isTlsHandshake } from './source-problems.js';
import { StreamFramer, type FramedMessage } from './stream-framer.js';
import { reasonOf, reportNotSent, type TransportContext } from './transport-context.js';
import type { NotSentReason, RefusalReason } from './transport-port.js';

/** A message queued until the connection is open. */
interface Waiting {
  readonly bytes: Buffer;
  readonly sender: WireSender;
}

export interface StreamConnectionOptions {
  readonly context: TransportContext;
  /** The flow, including its connection ID. */
  readonly flow: SipFlow & { readonly connectionId: number };
  readonly socket: Socket;
  /**
   * For an outbound connection, the event after which the peer is verified and writable. Absent for an accepted
   * connection.
   */
  readonly openEvent?: 'connect' | 'secureConnect';
  /** The final callback. */
  readonly onClosed: (connection: StreamConnection) => void;
}

/** Time to send the response to a message that could not be framed. */
const LINGER_MS = 1000;
/** An unreachable peer or an expired NAT mapping is detected after this idle time plus ten probes. */
const KEEP_ALIVE_IDLE_MS = 30_000;
const PONG = Buffer.from('\r\n');

function isUntrusted(socket: Socket): boolean {
  // Typed as always present, but it is null unless certificate verification failed.
  return socket instanceof TLSSocket && Boolean(socket.authorizationError);
}

export class StreamConnection {
  readonly flow: SipFlow & { readonly connectionId: number };
  readonly isAccepted: boolean;
  /** Resolves when the connection has fully closed. */
  readonly closed: Promise<void>;
  #resolveClosed: () => void = () => undefined;
  readonly #context: TransportContext;
  readonly #socket: Socket;
  readonly #onClosed: (connection: StreamConnection) => void;
  readonly #framer: StreamFramer;
  /** Messages queued until the connection is open, so that a server with an invalid certificate receives nothing. */
  #waiting: Waiting[] | undefined;
  #waitingBytes = 0;
  /** The reason, if we destroyed the connection. */
  #failure: NotSentReason | undefined;
  #error: Error | undefined;
  #isEnding = false;
  #hasData = false;
  /** Timeout for connecting or, on an accepted connection, for the first message. */
  #openTimer: Timer | undefined;
  #messageTimer: Timer | undefined;
  /** Runs while reading is paused, and while lingering before the close. */
  #pauseTimer: Timer | undefined;

  constructor({ context, flow, socket, openEvent, onClosed }: StreamConnectionOptions) {
    this.flow = flow;
    this.isAccepted = openEvent === undefined;
    this.#context = context;
    this.#socket = socket;
    this.#onClosed = onClosed;
    this.#framer = new StreamFramer(context.limits);
    this.closed = new Promise((resolve) => {
      this.#resolveClosed = resolve;
    });
    this.#listen();
    if (openEvent === undefined) this.#expectFirstMessage();
    else this.#expectOpening(openEvent);
  }

  get isClosed(): boolean {
    return this.#socket.destroyed;
  }

  send(bytes: Buffer, sender: WireSender): void {
    const { outgoingBytesMax } = this.#context.limits;
    if (this.isClosed || !this.#socket.writable) this.#report(sender, 'connectionGone');
    else if (this.#waitingBytes + this.#socket.writableLength + bytes.length > outgoingBytesMax) {
      this.#context.log.write('warn', this.#name(), 'SIP connection closed: the peer is not reading');
      this.#report(sender, 'queueFull');
      this.destroy('queueFull');
    } else if (this.#waiting === undefined) this.#write(bytes, sender);
    else {
      this.#waitingBytes += bytes.length;
      this.#waiting.push({ bytes, sender });
    }
  }

  /** Closes the connection after flushing queued data, provided the peer reads it. */
  end(): void {
    if (this.#waiting === undefined) this.#socket.destroySoon();
    else this.destroy();
  }

  /** @param reason Reported to the senders of unsent messages. */
  destroy(reason?: NotSentReason): void {
    this.#failure ??= reason;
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
      this.#error = error;
      if (this.#waiting !== undefined && isUntrusted(socket)) this.#onUntrusted(error);
      else this.#context.log.write('debug', { err: error, ...this.#name() }, 'SIP connection failed');
    });
    socket.on('close', () => {
      this.#onSocketClosed();
    });
  }

  /** Logs an error, because a carrier's expired certificate would otherwise look like a carrier outage. */
  #onUntrusted(error: Error): void {
    this.#failure ??= 'untrusted';
    const fields = { ...this.#name(), reason: error.message };
    this.#context.log.write(
      'error',
      fields,
      'SIP server certificate is not trusted; no messages are sent to it',
    );
  }

  #expectOpening(event: 'connect' | 'secureConnect'): void {
    this.#waiting = [];
    this.#openTimer = this.#context.clock.schedule(this.#context.limits.connectMs, () => {
      this.destroy('connectTooSlow');
    });
    this.#socket.once(event, () => {
      this.#openTimer?.cancel();
      this.#context.meter.connectionOpened();
      const waiting = this.#waiting ?? [];
      this.#waiting = undefined;
      this.#waitingBytes = 0;
      for (const { bytes, sender } of waiting) this.#write(bytes, sender);
    });
  }

  #expectFirstMessage(): void {
    this.#openTimer = this.#context.clock.schedule(this.#context.limits.firstMessageMs, () => {
      this.#refuse('silent');
    });
  }

  #onSocketClosed(): void {
    for (const timer of [this.#openTimer, this.#messageTimer, this.#pauseTimer]) timer?.cancel();
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const { sender } of waiting) this.#report(sender, this.#failure, this.#error);
    // Some phones check the certificate only after the handshake, and then close without an alert.
    const isUnused = this.isAccepted && this.flow.protocol === 'tls' && !this.#hasData;
    if (isUnused && this.#failure === undefined)
      this.#context.problems.note(this.flow.remoteAddress, 'closedAfterHandshake');
    this.#onClosed(this);
    this.#resolveClosed();
  }

  #onData(chunk: Buffer): void {
    if (this.#isEnding) return;
    if (!this.#hasData && isTlsHandshake(chunk))
      this.#context.problems.note(this.flow.remoteAddress, 'tlsOnPlainPort');
    this.#hasData = true;
    const { messages, pings, fault } = this.#framer.push(chunk);
    for (const message of messages) this.#receive(message);
    if (this.isClosed) return;
    if (pings > 0) this.#pong();
    if (messages.length > 0 && this.isAccepted) this.#openTimer?.cancel();
    if (fault !== undefined) this.#linger(fault, messages.at(-1)?.problem !== undefined);
    else this.#watch(messages.length);
  }

  #receive({ bytes, problem }: FramedMessage): void {
    // An earlier message in the chunk may have closed the connection.
    if (this.isClosed) return;
    const { gate, guard, meter, deliver } = this.#context;
    const { protocol, localAddress, remoteAddress } = this.flow;
    if (!gate.isOwned(localAddress)) this.#refuse('notOwner');
    else if (guard.isPenalised(remoteAddress)) this.#refuse('penalised');
    else {
      meter.received(protocol, bytes.length);
      deliver(bytes, this.flow, problem);
    }
  }

  #pong(): void {
    // Ignore errors: a peer that misses the pong opens a new connection (RFC 5626 4.4.1).
    this.send(PONG, { onSendError: () => undefined });
  }

  /** RFC 3261 18.3: the rest of the stream cannot be parsed. Waits briefly so that a response can still be sent. */
  #linger(fault: string, isAnswerable: boolean): void {
    this.#isEnding = true;
    this.#context.meter.refused('unframeable');
    this.#context.log.write('info', { fault, ...this.#name() }, 'framing error on SIP connection');
    this.#messageTimer?.cancel();
    if (!isAnswerable) {
      this.destroy();
      return;
    }
    this.#pauseTimer?.cancel();
    this.#pauseTimer = this.#context.clock.schedule(LINGER_MS, () => {
      this.#socket.destroySoon();
    });
  }

  /** Updates the partial-message timeout and the rate limit after each chunk. */
  #watch(messages: number): void {
    const pauseMs = this.#context.guard.spendOnStream(this.flow.remoteAddress, messages);
    // Each new message gets its own timeout.
    if (messages > 0 || !this.#framer.isPartial) this.#stopMessageTimer();
    if (pauseMs === 0) this.#expectRest();
    else this.#pauseReading(pauseMs);
  }

  #pauseReading(pauseMs: number): void {
    // Time during which we are not reading does not count against the peer.
    this.#stopMessageTimer();
    this.#socket.pause();
    this.#pauseTimer?.cancel();
    this.#pauseTimer = this.#context.clock.schedule(pauseMs, () => {
      this.#socket.resume();
      this.#expectRest();
    });
  }

  #expectRest(): void {
    if (!this.#framer.isPartial) return;
    this.#messageTimer ??= this.#context.clock.schedule(this.#context.limits.messageMs, () => {
      this.#refuse('messageTooSlow');
    });
  }

  #stopMessageTimer(): void {
    this.#messageTimer?.cancel();
    this.#messageTimer = undefined;
  }

  #refuse(reason: RefusalReason): void {
    this.#context.meter.refused(reason);
    this.destroy();
  }

  #write(bytes: Buffer, sender: WireSender): void {
    this.#context.meter.sent(this.flow.protocol, bytes.length);
    this.#socket.write(bytes, (error) => {
      if (error instanceof Error) this.#report(sender, this.#failure, error);
    });
  }

  /** Reports a send failure. Without a known reason, it is derived from the system error. */
  #report(sender: WireSender, known?: NotSentReason, cause?: Error): void {
    const reason =
      known ?? (cause === undefined ? 'connectionGone' : reasonOf(this.#context, this.flow, cause));
    reportNotSent(this.#context, {
      flow: this.flow,
      sender,
      reason,
      ...(cause === undefined ? {} : { cause }),
    });
  }

  #name(): { readonly remote: string; readonly protocol: string } {
    const { remoteAddress, remotePort, protocol } = this.flow;
    return { remote: `${remoteAddress} ${String(remotePort)}`, protocol };
  }
}
