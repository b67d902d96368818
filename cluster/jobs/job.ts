/** Background work, and the class that runs one job (docs/developer/jobs.md). */
import type { Clock, Timer } from '../base/clock.js';
import { describeErrorChain, isOperatingError } from '../base/errors.js';
import type { Log } from '../base/log.js';

/** The due time of a job that has work left. It runs again after its pause. */
export const AGAIN = 0;
/** The due time of a job that has nothing to do until it is triggered. */
export const IDLE = Infinity;

export interface Job {
  readonly name: string;
  /** A `site` job runs only while this node is responsible for the site. Default: `node`. */
  readonly scope?: 'node' | 'site';
  /** A cron expression, optionally with seconds, in the time zone of the process (the hospital's). */
  readonly cron?: string;
  /** The tables whose changes trigger the job (cluster/store/changes.ts). Such a job also runs at start-up. */
  readonly topics?: readonly string[];
  /** The least time from the end of a run to one that a change, a due time or a failure causes. Default: 5 s. */
  readonly pauseMs?: number;
  /**
   * Finds out what is due and does it. It may be called when nothing is.
   * @returns The wall time at which it is due next, if there is one.
   */
  // oxlint-disable-next-line typescript/no-invalid-void-type -- A job without a due time returns nothing.
  readonly run: () => Promise<number | void>;
}

export interface Changes {
  /** Calls the listener when one of the tables may have changed, and at least once a minute. It must not throw. */
  subscribe(topics: readonly string[], listener: () => void): void;
}

export interface JobContext {
  readonly clock: Clock;
  readonly log: Log;
}

const PAUSE_MS = 5000;
/** Well above the duration of an election, and above the time needed to create the tables of a new store. */
const LOG_AFTER_MS = 10_000;

/** Runs a job when asked, when it is due and after a failure, but never twice at once. */
export class JobRunner {
  readonly #context: JobContext;
  readonly #job: Job;
  #last: Promise<void> = Promise.resolve();
  #isQueued = false;
  #isRunning = false;
  #isStopped = false;
  #isTriggered = false;
  #dueWallMs = IDLE;
  /** When the pause after the last run ends. */
  #readyMs = -Infinity;
  #timer: Timer | undefined;
  #failure: { readonly problem: string; readonly sinceMs: number; readonly isLogged: boolean } | undefined;

  constructor(context: JobContext, job: Job) {
    this.#context = context;
    this.#job = job;
  }

  /** Returns the last error if every run has failed for at least `forMs`. */
  findFailure(forMs = 0): string | undefined {
    const { problem, sinceMs = Infinity } = this.#failure ?? {};
    return this.#context.clock.monotonicMs() - sinceMs >= forMs ? problem : undefined;
  }

  get isBusy(): boolean {
    return this.#isQueued || this.#isRunning;
  }

  /** Starts a run now or after the current one, and resolves when it has ended. Never rejects. */
  run(): Promise<void> {
    if (!this.#isQueued) this.#last = this.#last.then(() => this.#attempt());
    this.#isQueued = true;
    return this.#last;
  }

  /** Runs the job now and whenever one of its topics changes. Resolves after the first run. */
  follow(changes: Changes): Promise<void> {
    changes.subscribe(this.#job.topics ?? [], this.trigger);
    return this.run();
  }

  /** Like `run`, but waits for the end of the job's pause, so that a busy table does not keep the job running. */
  readonly trigger = (): void => {
    this.#isTriggered = true;
    if (!this.#isRunning) this.#arm();
  };

  /** Resolves when no run is in progress. */
  async settle(): Promise<void> {
    while (this.isBusy) await this.#last;
  }

  /** Starts no further run, and resolves when the current one has ended. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    return this.#last;
  }

  async #attempt(): Promise<void> {
    const { run, cron, pauseMs = PAUSE_MS } = this.#job;
    this.#isQueued = false;
    if (this.#isStopped) return;
    this.#timer?.cancel();
    this.#isTriggered = false;
    this.#isRunning = true;
    try {
      this.#dueWallMs = (await run()) ?? IDLE;
      if (this.#failure?.isLogged === true)
        this.#context.log.info({ job: this.#job.name }, 'a job has recovered');
      this.#failure = undefined;
    } catch (error) {
      // Work that is planned for the night is not retried during the day, unless it sets a pause for that.
      const isRetried = cron === undefined || this.#job.pauseMs !== undefined;
      this.#dueWallMs = isRetried ? AGAIN : IDLE;
      this.#noteFailure(error);
    }
    this.#isRunning = false;
    this.#readyMs = this.#context.clock.monotonicMs() + pauseMs;
    this.#arm();
  }

  #arm(): void {
    const { clock } = this.#context;
    this.#timer?.cancel();
    const dueInMs = this.#isTriggered ? 0 : this.#dueWallMs - clock.wallMs();
    const delayMs = Math.max(dueInMs, this.#readyMs - clock.monotonicMs());
    if (!this.#isStopped && delayMs < Infinity) this.#timer = clock.schedule(delayMs, () => void this.run());
  }

  /** A cron job logs each failure. Any other job logs once, and an outage only if it lasts. */
  #noteFailure(error: unknown): void {
    const { clock, log } = this.#context;
    const { name, cron } = this.#job;
    const { sinceMs = clock.monotonicMs(), isLogged = false } = this.#failure ?? {};
    const problem = describeErrorChain(error);
    const isOutage = cron === undefined && isOperatingError(error) && error.code !== 'STORE_REFUSED';
    const isNotable = !isOutage || clock.monotonicMs() - sinceMs >= LOG_AFTER_MS;
    if (isNotable && (!isLogged || cron !== undefined) && !this.#isStopped)
      log.warn(
        { job: name, ...(isOutage ? { problem } : { err: error }) },
        'a job has failed and will run again',
      );
    this.#failure = { problem, sinceMs, isLogged: isLogged || isNotable };
  }
}
