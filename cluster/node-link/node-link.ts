/**
 * A persistent, ordered, bidirectional message link between the same process on two partner nodes. Messages in flight
 * are lost when the link drops, so its user must resend its state when the link comes up.
 *
 *     lower id ── dials ──► higher id        TLS 1.2, ECDHE with a key that both nodes have (RFC 8442)
 *              ◄─ lines of JSON ─►
 *
 * The link counts as down after 300 ms of silence, whatever TCP reports, because TCP takes minutes to notice a partner
 * that has lost power. The link must never block, throw to the sender, or buffer without limit when the partner reads
 * slowly.
 */
import { createHmac } from 'node:crypto';
import { connect, createServer, type ConnectionOptions, type Server, type TLSSocket } from 'node:tls';
import type { Clock, Timer } from '../base/clock.js';
import type { Log } from '../base/log.js';

export interface NodeLinkOptions {
  readonly own: { readonly id: string; readonly address: string };
  readonly partner: { readonly id: string; readonly address: string };
  readonly port: number;
  /** The site secret, at least 32 bytes. The link key is derived from it for each new connection. */
  readonly siteKey: Buffer;
  /** The link counts as down after three missed heartbeats. Must be equal on both nodes. Default: 100 ms. */
  readonly heartbeatIntervalMs?: number;
  readonly clock: Clock;
  readonly log: Log;
  readonly onUp: () => void;
  readonly onDown: () => void;
  /** Called with each JSON object received from the partner, and with whether another follows at once. */
  readonly onMessage: (message: Readonly<Record<string, unknown>>, hasMore: boolean) => void;
}

export const HEARTBEAT_INTERVAL_MS = 100;
const MISSED_HEARTBEATS_MAX = 3;
export const LINK_TIMEOUT_MS = MISSED_HEARTBEATS_MAX * HEARTBEAT_INTERVAL_MS;
const DIAL_INTERVAL_MS = 200;
const DIAL_TIMEOUT_MS = 1000;
/**
 * Batching delay for non-urgent messages, because each write costs CPU at both ends. Live state uses the same delay
 * (ADR 16).
 */
const BATCH_DELAY_MS = 5;
const LINE_MAX = 256 * 1024;
/** A partner that does not read is treated as disconnected. It receives the full state when it reconnects. */
const UNSENT_BYTES_MAX = 8 * 1024 * 1024;
/**
 * TLS settings for connections between nodes, using a pre-shared key. Forward secrecy protects recorded traffic if the
 * key leaks later.
 */
export const LINK_TLS = {
  ciphers: 'ECDHE-PSK-CHACHA20-POLY1305',
  minVersion: 'TLSv1.2',
  maxVersion: 'TLSv1.2',
} as const;
const HEARTBEAT = '{}\n';

function linkKey(siteKey: Buffer): Buffer {
  return createHmac('sha256', siteKey).update('wardline node link').digest();
}

export class NodeLink {
  readonly #options: NodeLinkOptions;
  #server: Server | undefined;
  #socket: TLSSocket | undefined;
  #isUp = false;
  /**
   * Heartbeats sent since anything was last received. This is a count rather than a time, because a stalled or starved
   * process runs its timers before it reads the partner's messages from the socket.
   */
  #missedHeartbeats = 0;
  #dialledMs = 0;
  #pending = '';
  /** Lines waiting to be written. */
  #sendBuffer = '';
  #heartbeatTimer: Timer | undefined;
  #isStopped = false;

  constructor(options: NodeLinkOptions) {
    this.#options = options;
  }

  get #key(): Buffer {
    return linkKey(this.#options.siteKey);
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  start(): void {
    const { own, partner } = this.#options;
    if (own.id < partner.id) this.#dial();
    else this.#listen();
    this.#scheduleHeartbeat();
  }

  stop(): void {
    this.#isStopped = true;
    this.#heartbeatTimer?.cancel();
    this.#server?.close();
    this.#flush();
    this.#drop('this node is stopping');
  }

  /**
   * Sends a message to the partner.
   * @param isUrgent Flushes immediately, after all earlier messages.
   * @returns False if the link is down. The message is then discarded.
   */
  send(message: object, isUrgent = false): boolean {
    if (!this.#isUp) return false;
    if (this.#sendBuffer === '' && !isUrgent)
      this.#options.clock.schedule(BATCH_DELAY_MS, () => {
        this.#flush();
      });
    this.#sendBuffer += `${JSON.stringify(message)}\n`;
    if (isUrgent) this.#flush();
    return this.#isUp;
  }

  #flush(): void {
    const socket = this.#socket;
    if (socket === undefined || this.#sendBuffer === '') return;
    socket.write(this.#sendBuffer);
    this.#sendBuffer = '';
    if (socket.writableLength > UNSENT_BYTES_MAX) this.#drop('the partner is not reading');
  }

  #listen(): void {
    const { own, partner, port, log } = this.#options;
    const server = createServer({
      ...LINK_TLS,
      pskCallback: (_socket, identity) => (identity === partner.id ? this.#key : null),
    });
    this.#server = server;
    server.on('secureConnection', (socket) => {
      this.#adopt(socket);
    });
    // Log the address of a client that fails to authenticate, at debug level to avoid flooding the log.
    server.on('tlsClientError', (error, socket) => {
      log.debug({ err: error, address: socket.remoteAddress }, 'node link refused a connection');
    });
    server.on('error', (error) => {
      log.error({ err: error, port }, 'node link cannot listen; retrying');
      void this.#options.clock.sleep(DIAL_TIMEOUT_MS).then(() => {
        if (!this.#isStopped) server.listen(port, own.address);
      });
    });
    server.listen(port, own.address);
  }

  /** Dials a whole number of intervals after the last attempt, so that a refused connection is not repeated at once. */
  #redial(): void {
    const { own, partner, clock } = this.#options;
    if (this.#isStopped || own.id > partner.id) return;
    clock.schedule(DIAL_INTERVAL_MS - ((clock.monotonicMs() - this.#dialledMs) % DIAL_INTERVAL_MS), () => {
      if (!this.#isStopped && this.#socket === undefined) this.#dial();
    });
  }

  #dial(): void {
    const { own, partner, port, clock, log } = this.#options;
    // tls.connect passes localAddress to net.connect, but @types/node does not declare it.
    const tlsOptions: ConnectionOptions & { localAddress: string } = {
      ...LINK_TLS,
      host: partner.address,
      port,
      localAddress: own.address,
      pskCallback: () => ({ psk: this.#key, identity: own.id }),
      // The pre-shared key authenticates the peer, so there is no certificate name to check.
      checkServerIdentity: () => undefined,
    };
    this.#dialledMs = clock.monotonicMs();
    const socket = connect(tlsOptions);
    this.#socket = socket;
    const deadline = clock.schedule(DIAL_TIMEOUT_MS, () => socket.destroy());
    socket.once('secureConnect', () => {
      deadline.cancel();
      this.#adopt(socket);
    });
    socket.on('error', (error) => {
      log.debug({ err: error }, 'node link');
    });
    socket.once('close', () => {
      deadline.cancel();
      if (this.#socket === socket) this.#drop('the connection was closed');
    });
  }

  /** Switches to a new connection. It replaces any previous one, which the partner has abandoned. */
  #adopt(socket: TLSSocket): void {
    const { log, partner, onUp } = this.#options;
    if (this.#socket !== socket) this.#drop('the partner opened a new connection');
    this.#socket = socket;
    this.#pending = '';
    this.#missedHeartbeats = 0;
    socket.setNoDelay(true);
    socket.setEncoding('utf8');
    socket.on('data', (chunk: string) => {
      if (this.#socket === socket) this.#read(chunk);
    });
    socket.on('error', (error) => {
      log.debug({ err: error }, 'node link');
    });
    socket.once('close', () => {
      if (this.#socket === socket) this.#drop('the connection was closed');
    });
    this.#isUp = true;
    log.info({ partner: partner.id }, 'node link is up');
    onUp();
  }

  #drop(why: string): void {
    const { log, partner, onDown } = this.#options;
    this.#socket?.destroy();
    this.#socket = undefined;
    this.#sendBuffer = '';
    this.#redial();
    if (!this.#isUp) return;
    this.#isUp = false;
    log.warn({ partner: partner.id, why }, 'node link is down');
    onDown();
  }

  #read(chunk: string): void {
    this.#missedHeartbeats = 0;
    const lines = (this.#pending + chunk).split('\n');
    this.#pending = lines.pop() ?? '';
    if (this.#pending.length > LINE_MAX) {
      this.#drop('a line is too long');
      return;
    }
    const messages: Readonly<Record<string, unknown>>[] = [];
    for (const line of lines)
      this.#guard(() => {
        const message: unknown = JSON.parse(line);
        if (typeof message === 'object' && message !== null && 'kind' in message) messages.push(message);
      });
    for (const [index, message] of messages.entries())
      this.#guard(() => {
        this.#options.onMessage(message, index < messages.length - 1);
      });
  }

  /** A failure drops one message, not the link. */
  #guard(handle: () => void): void {
    try {
      handle();
    } catch (error) {
      this.#options.log.error({ err: error }, 'discarded a message from the partner');
    }
  }

  #scheduleHeartbeat(): void {
    const { clock } = this.#options;
    this.#heartbeatTimer = clock.schedule(this.#options.heartbeatIntervalMs ?? HEARTBEAT_INTERVAL_MS, () => {
      if (this.#isStopped) return;
      if (this.#isUp) {
        if (this.#missedHeartbeats >= MISSED_HEARTBEATS_MAX) this.#drop('no heartbeat received');
        else this.#socket?.write(HEARTBEAT);
        this.#missedHeartbeats += 1;
      }
      this.#scheduleHeartbeat();
    });
  }
}
