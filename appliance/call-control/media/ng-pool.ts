/**
 * Several connections to the local rtpengine, one command at a time on each. Measured with 10.5.3: its threads write the
 * parts of their answers to one WebSocket as they come, so that two commands that end at the same moment may leave one
 * message without a beginning ("Error parsing message"), and a call without an answer for 1.5 s.
 *
 * A relay that does not answer in time hangs: nobody waits for it any more, until it answers a ping.
 */
import { isOperatingError } from '../../../cluster/base/errors.js';
import { mediaErrors } from './errors.js';
import { DEADLINE_MS, NgConnection, type NgAnswer, type NgConnectionOptions } from './ng-connection.js';
import { Turns } from './turns.js';

/** rtpengine writes each change of a call to Redis before the next one: with more connections each waits longer there. */
const CONNECTIONS = 4;
const PING_EVERY_MS = 250;
/** One that is well answers in a millisecond. */
const PING_MS_MAX = 300;

/** Who goes first while the relay is busy, the last one here. A `check` that had to wait would make a relay that is well look hung. */
const RANKS = ['ordinary', 'silentTalk', 'emergency', 'check'] as const;
export type Rank = (typeof RANKS)[number];

type Command = Parameters<NgConnection['send']>[0];

function noAnswer(command: Command): Error {
  return mediaErrors.MEDIA_NO_ANSWER({ command, deadlineMs: DEADLINE_MS });
}

export class NgPool {
  readonly #connections: readonly NgConnection[];
  readonly #turns: Turns<NgConnection>;
  /** Monotonic ms at which each order was given that has no answer yet; oldest first. */
  readonly #givenAtMs = new Set<{ readonly atMs: number }>();
  /** Tell whoever waits for an answer that none will come. */
  readonly #askers = new Set<() => void>();
  #slowestMs = 0;
  readonly #options: NgConnectionOptions;
  #isHung = false;
  /** Of a relay that is in doubt: whoever asks meanwhile waits for it, and not for the relay. */
  #verdict: Promise<void> | undefined;
  #isOpen = false;
  #isClosed = false;

  constructor(options: NgConnectionOptions) {
    this.#options = options;
    const onReachable = (): void => {
      const isOpen = this.#connections.some((one) => one.isOpen);
      if (isOpen === this.#isOpen) return;
      this.#isOpen = isOpen;
      options.onReachable(isOpen);
    };
    this.#connections = Array.from(
      { length: CONNECTIONS },
      () => new NgConnection({ ...options, onReachable }),
    );
    this.#turns = new Turns(this.#connections);
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** It is connected and says nothing. */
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

  /** @throws as `NgConnection.send`; at once when it is known to hang */
  async send(command: Command, options: object, rank: Rank = 'ordinary'): Promise<NgAnswer> {
    await this.#verdict;
    if (this.#isHung) throw noAnswer(command);
    let giveUp = (): void => undefined;
    try {
      return await new Promise((resolve, reject) => {
        giveUp = () => {
          reject(noAnswer(command));
        };
        this.#askers.add(giveUp);
        this.#send(command, options, rank, () => this.#askers.has(giveUp)).then(resolve, reject);
      });
    } catch (error) {
      if (isOperatingError(error, 'MEDIA_NO_ANSWER')) void this.#check();
      throw error;
    } finally {
      this.#askers.delete(giveUp);
    }
  }

  /** How long the slowest order since the last reading has taken, or takes by now. One reader only. */
  readSlownessMs(): number {
    const [oldest] = this.#givenAtMs;
    const nowMs = this.#options.clock.monotonicMs();
    const slownessMs = Math.max(this.#slowestMs, nowMs - (oldest?.atMs ?? nowMs));
    this.#slowestMs = 0;
    return slownessMs;
  }

  async #send(command: Command, options: object, rank: Rank, isWanted = () => true): Promise<NgAnswer> {
    const { clock } = this.#options;
    const order = { atMs: clock.monotonicMs() };
    this.#givenAtMs.add(order);
    const connection = await this.#turns.take(RANKS.indexOf(rank), (one) => one.isOpen);
    try {
      // It was found to hang while this one waited for its turn: its call has gone on without it.
      if (!isWanted()) throw noAnswer(command);
      return await connection.send(command, options);
    } finally {
      this.#turns.give(connection);
      this.#givenAtMs.delete(order);
      this.#slowestMs = Math.max(this.#slowestMs, clock.monotonicMs() - order.atMs);
    }
  }

  /** One answer may be lost; a relay that does not answer a ping either hangs. */
  async #check(): Promise<void> {
    if (this.#verdict !== undefined) return;
    const { clock } = this.#options;
    let settle = (): void => undefined;
    this.#verdict = new Promise((resolve) => {
      settle = resolve;
    });
    const doubt = clock.schedule(PING_MS_MAX, () => {
      this.#setHung(true);
      settle();
    });
    while (!this.#isClosed) {
      try {
        await this.#send('ping', {}, 'check');
        break;
      } catch {
        this.#setHung(true);
        await clock.sleep(PING_EVERY_MS);
      }
    }
    doubt.cancel();
    this.#verdict = undefined;
    this.#setHung(false);
    settle();
  }

  #setHung(isHung: boolean): void {
    if (this.#isHung === isHung) return;
    this.#isHung = isHung;
    const { log } = this.#options;
    if (isHung) log.error({}, 'rtpengine does not answer: new calls go elsewhere, emergencies without it');
    else log.info({}, 'rtpengine answers again');
    // An emergency whose offer had just got a connection would wait for one more deadline.
    if (isHung) for (const giveUp of this.#askers) giveUp();
  }
}
