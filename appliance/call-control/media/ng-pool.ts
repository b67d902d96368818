/**
 * A pool of connections to the local rtpengine, with one command at a time on each. Measured with 10.5.3: its threads
 * interleave their responses on a WebSocket, so two commands that finish together can corrupt a message ("Error parsing
 * message") and leave a call without a response for 1.5 s.
 *
 * If rtpengine misses a deadline it is treated as hung, and commands fail immediately until it answers a ping.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { mediaErrors } from './errors.js';
import { DEADLINE_MS, NgConnection, type NgAnswer, type NgConnectionOptions } from './ng-connection.js';
import { PriorityPool } from './priority-pool.js';

/** rtpengine writes each call change to Redis before the next one, so more connections only make each wait longer. */
const CONNECTIONS = 4;
const PING_INTERVAL_MS = 250;
/** A healthy rtpengine answers a ping in a millisecond. */
const PING_TIMEOUT_MS = 300;
/** The seats are held for at most this long during a takeover (call-recovery.ts). */
const RINGS_AGAIN_MS = 5000;

/**
 * Command priorities, lowest first. A tap goes before the set-up of other calls, because what is said until it starts is
 * never recorded. A call that must ring again after a takeover needs two or three commands, and would otherwise wait for
 * hundreds that rekey other calls. `check` is highest because a queued ping would make a healthy rtpengine look hung.
 */
const RANKS = ['ordinary', 'tap', 'silentCall', 'ringsAgain', 'emergency', 'check'] as const;
export type Rank = (typeof RANKS)[number];

export type Command = Parameters<NgConnection['send']>[0];

type Connection = Pick<NgConnection, 'close' | 'isOpen' | 'open' | 'send'>;

export interface NgPoolOptions extends NgConnectionOptions {
  /** Replaces the connections in a simulation. */
  readonly connect?: ((options: NgConnectionOptions) => Connection) | undefined;
}

function noAnswer(command: Command): Error {
  return mediaErrors.MEDIA_TIMEOUT({ command, deadlineMs: DEADLINE_MS });
}

export class NgPool {
  readonly #connections: readonly Connection[];
  readonly #pool: PriorityPool<Connection>;
  /** Monotonic start time of each pending command, oldest first. */
  readonly #pendingCommands = new Set<{ readonly atMs: number }>();
  /** Callbacks that fail the pending commands. */
  readonly #aborts = new Set<() => void>();
  /** The media calls whose commands have at least the rank `ringsAgain`. */
  readonly #ringingAgain = new Set<unknown>();
  #slowestMs = 0;
  readonly #options: NgConnectionOptions;
  #isHung = false;
  /** Pending health check. Commands issued meanwhile wait for its result instead of for rtpengine. */
  #healthCheck: Promise<void> | undefined;
  #isOpen = false;
  #isClosed = false;

  constructor(options: NgPoolOptions) {
    const { connect = (one: NgConnectionOptions) => new NgConnection(one) } = options;
    this.#options = options;
    const onReachable = (): void => {
      const isOpen = this.#connections.some((one) => one.isOpen);
      if (isOpen === this.#isOpen) return;
      this.#isOpen = isOpen;
      options.onReachable(isOpen);
    };
    this.#connections = Array.from({ length: CONNECTIONS }, () => connect({ ...options, onReachable }));
    this.#pool = new PriorityPool(this.#connections);
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Whether rtpengine is connected but not responding. */
  get isHung(): boolean {
    return this.#isHung;
  }

  open(): void {
    for (const one of this.#connections) one.open();
  }

  close(): void {
    this.#isClosed = true;
    for (const one of this.#connections) one.close();
  }

  /** Puts all commands of a call first for a while. Its offer waits for its own earlier ones, such as the music. */
  hurry(mediaCallId: string): void {
    this.#ringingAgain.add(mediaCallId);
    this.#options.clock.schedule(RINGS_AGAIN_MS, () => {
      this.#ringingAgain.delete(mediaCallId);
    });
  }

  /** Returns the rank that a command with these options gets. */
  rankOf(options: object, rank: Rank = 'ordinary'): Rank {
    const isHurried = 'call-id' in options && this.#ringingAgain.has(options['call-id']);
    return isHurried && RANKS.indexOf(rank) < RANKS.indexOf('ringsAgain') ? 'ringsAgain' : rank;
  }

  /**
   * Sends a command on the next free connection.
   * @throws The errors of `NgConnection.send`; immediately if rtpengine is known to be hung.
   */
  async send(command: Command, options: object, rank: Rank = 'ordinary'): Promise<NgAnswer> {
    await this.#healthCheck;
    if (this.#isHung) throw noAnswer(command);
    let giveUp = (): void => undefined;
    try {
      return await new Promise((resolve, reject) => {
        giveUp = () => {
          reject(noAnswer(command));
        };
        this.#aborts.add(giveUp);
        this.#send(command, options, rank, () => this.#aborts.has(giveUp)).then(resolve, reject);
      });
    } catch (error) {
      if (isOperatingError(error, 'MEDIA_TIMEOUT')) void this.#check();
      throw error;
    } finally {
      this.#aborts.delete(giveUp);
    }
  }

  /**
   * Returns the duration of the slowest command, finished or pending, since the previous read. Supports only one
   * reader.
   */
  readSlownessMs(): number {
    const [oldest] = this.#pendingCommands;
    const nowMs = this.#options.clock.monotonicMs();
    const slownessMs = Math.max(this.#slowestMs, nowMs - (oldest?.atMs ?? nowMs));
    this.#slowestMs = 0;
    return slownessMs;
  }

  async #send(command: Command, options: object, rank: Rank, isWanted = () => true): Promise<NgAnswer> {
    const { clock } = this.#options;
    const pending = { atMs: clock.monotonicMs() };
    this.#pendingCommands.add(pending);
    const priority = RANKS.indexOf(this.rankOf(options, rank));
    const connection = await this.#pool.acquire(priority, (one) => one.isOpen);
    try {
      // rtpengine was declared hung while this command was queued, and its call has continued without it.
      if (!isWanted()) throw noAnswer(command);
      return await connection.send(command, options);
    } finally {
      this.#pool.release(connection);
      this.#pendingCommands.delete(pending);
      this.#slowestMs = Math.max(this.#slowestMs, clock.monotonicMs() - pending.atMs);
    }
  }

  /** Pings rtpengine after a timeout. One response may be lost, but if the ping also fails, rtpengine is hung. */
  async #check(): Promise<void> {
    if (this.#healthCheck !== undefined) return;
    const { clock } = this.#options;
    let settle = (): void => undefined;
    this.#healthCheck = new Promise((resolve) => {
      settle = resolve;
    });
    const pingTimeout = clock.schedule(PING_TIMEOUT_MS, () => {
      this.#setHung(true);
      settle();
    });
    while (!this.#isClosed) {
      try {
        await this.#send('ping', {}, 'check');
        break;
      } catch {
        this.#setHung(true);
        await clock.sleep(PING_INTERVAL_MS);
      }
    }
    pingTimeout.cancel();
    this.#healthCheck = undefined;
    this.#setHung(false);
    settle();
  }

  #setHung(isHung: boolean): void {
    if (this.#isHung === isHung) return;
    this.#isHung = isHung;
    const { log } = this.#options;
    if (isHung)
      log.error({}, 'rtpengine is not responding; new calls are redirected and emergencies bypass it');
    else log.info({}, 'rtpengine is responding again');
    // Fail pending commands now; otherwise an emergency whose offer was just sent would wait for another full deadline.
    if (isHung) for (const giveUp of this.#aborts) giveUp();
  }
}
