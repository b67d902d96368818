/**
 * A WebSocket connection to the local rtpengine's ng control protocol; the only file that imports rtpengine-client. It
 * adds what the package lacks (docs/developer/media-relay.md): a listener for its 'error' events, which would otherwise crash the
 * process; errors that name the command; a retry when the connection breaks; and reconnection after 100 ms instead of 2
 * s. Send one command at a time (see ng-pool.ts).
 */

import client, { type BaseClient, type Client, type Command, type WsClient } from 'rtpengine-client';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { mediaErrors } from './errors.js';

/** rtpengine can block for half a second on a write when its Redis hangs (docs/developer/media-relay.md, trap C). */
export const DEADLINE_MS = 1500;
const RECONNECT_MS = 100;

/**
 * Commands that make rtpengine 12.5 crash if they arrive by WebSocket. They are sent by UDP, to the same port number
 * (docs/developer/media-relay.md, "Differences in 12.5").
 */
const UDP_COMMANDS: ReadonlySet<Command> = new Set(['playMedia', 'playDTMF']);

/**
 * The package converts each message to a UTF-8 string, which corrupts binary values. The `blob` of `play media` is
 * therefore inserted into the encoded dictionary afterwards; rtpengine accepts keys in any order.
 */
function supportBlobs(): void {
  const base = Object.getPrototypeOf(client.WsClient) as BaseClient;
  const encode = base.encodeMessage;
  base.encodeMessage = (cookie, { blob, ...options }) => {
    const message = encode(cookie, options);
    if (blob === undefined) return message;
    return Buffer.concat([
      message.subarray(0, -1),
      Buffer.from(`4:blob${String(blob.length)}:`),
      blob,
      message.subarray(-1),
    ]);
  };
}
supportBlobs();

export type NgAnswer = Readonly<Record<string, unknown>>;

export interface NgConnectionOptions {
  readonly url: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly onReachable: (isReachable: boolean) => void;
}

export class NgConnection {
  readonly #options: NgConnectionOptions;
  #client: WsClient | undefined;
  #udpClient: Client | undefined;
  #isOpen = false;
  #isClosed = false;

  constructor(options: NgConnectionOptions) {
    this.#options = options;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  open(): void {
    if (this.#isClosed) return;
    const { url, clock, log } = this.#options;
    const one = new client.WsClient({ url, timeout: DEADLINE_MS });
    this.#client = one;
    one.on('listening', () => {
      this.#setOpen(true);
    });
    one.on('error', (error: unknown) => {
      // These are refused connections and responses that arrived after their deadline.
      log.debug({ err: error }, 'rtpengine connection error');
    });
    one.on('close', () => {
      // Disable the package's own reconnect, which is too slow and would run alongside ours.
      one._connect = () => undefined;
      this.#setOpen(false);
      clock.schedule(RECONNECT_MS, () => {
        this.open();
      });
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#client?.close();
    this.#udpClient?.close();
    this.#udpClient = undefined;
  }

  /**
   * Sends a command.
   * @returns rtpengine's response.
   * @throws MEDIA_UNREACHABLE, MEDIA_TIMEOUT or MEDIA_REFUSED.
   */
  async send(command: Command, options: object): Promise<NgAnswer> {
    const answer = await this.#sendWithRetry(command, options);
    if (answer['result'] === 'ok' || answer['result'] === 'pong') return answer;
    const { 'error-reason': errorReason } = answer;
    const reason = typeof errorReason === 'string' ? errorReason.slice(0, 200) : 'no reason given';
    throw mediaErrors.MEDIA_REFUSED({ command, reason });
  }

  /**
   * Retries until the deadline. This is safe because rtpengine gives the same response to a command with the same SDP
   * and tags.
   */
  async #sendWithRetry(command: Command, options: object): Promise<NgAnswer> {
    const { clock } = this.#options;
    const untilMs = clock.monotonicMs() + DEADLINE_MS;
    for (;;) {
      try {
        return await this.#sendOnce(command, options);
      } catch (error) {
        const isLate = clock.monotonicMs() >= untilMs;
        if (isLate && this.#isOpen)
          throw mediaErrors.MEDIA_TIMEOUT({ command, deadlineMs: DEADLINE_MS }, error);
        if (isLate || this.#isClosed) throw mediaErrors.MEDIA_UNREACHABLE({ command }, error);
        await clock.sleep(RECONNECT_MS / 2);
      }
    }
  }

  async #sendOnce(command: Command, options: object): Promise<NgAnswer> {
    const one = this.#client;
    if (one === undefined || !this.#isOpen || this.#isClosed) throw new Error('the connection is not open');
    let onClose: (() => void) | undefined;
    const broken = new Promise<never>((_resolve, reject) => {
      onClose = () => {
        reject(new Error('the connection was lost'));
      };
      one.once('close', onClose);
    });
    try {
      const sent = UDP_COMMANDS.has(command)
        ? this.#sendByUdp(command, options)
        : one.send_internal(command, options);
      return (await Promise.race([sent, broken])) as NgAnswer;
    } finally {
      if (onClose !== undefined) one.off('close', onClose);
    }
  }

  #sendByUdp(command: Command, options: object): Promise<unknown> {
    const { url, log } = this.#options;
    const { hostname: host, port } = new URL(url);
    this.#udpClient ??= new client.Client({ localAddress: host, timeout: DEADLINE_MS }).on(
      'error',
      (error) => {
        log.debug({ err: error }, 'rtpengine UDP socket error');
      },
    );
    return this.#udpClient[command]({ host, port: Number(port) }, options);
  }

  #setOpen(isOpen: boolean): void {
    if (this.#isOpen === isOpen) return;
    this.#isOpen = isOpen;
    this.#options.onReachable(isOpen);
  }
}
