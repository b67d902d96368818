/** Connects the jobs of a process to their triggers. This is the only file that imports node-cron. */
import { schedule, type ScheduledTask } from 'node-cron';
import type { Clock } from '../base/clock.js';
import { every } from '../base/every.js';
import type { Log } from '../base/log.js';
import { SteadyClock } from '../base/steady-clock.js';
import { JobRunner, type Changes, type Job } from './job.js';

interface SchedulerOptions {
  readonly changes: Changes;
  /** Whether this node runs the `site` jobs at the moment. */
  readonly isResponsible: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/** A cron trigger that is up to this late still runs. */
const LATE_MS = 30_000;
const CHECK_INTERVAL_MS = 1000;

export class Scheduler {
  readonly #options: SchedulerOptions;
  readonly #entries: readonly { readonly job: Job; readonly runner: JobRunner }[];
  readonly #stopping = new AbortController();
  #crons: readonly ScheduledTask[] = [];

  constructor(jobs: readonly Job[], options: SchedulerOptions) {
    this.#options = options;
    this.#entries = jobs.map((job) => {
      const run = () => (job.scope !== 'site' || options.isResponsible() ? job.run() : Promise.resolve());
      return { job, runner: new JobRunner(options, { ...job, run }) };
    });
  }

  /**
   * Resolves when each job that has topics has run once.
   * @throws Error if a cron expression is invalid.
   */
  async start(): Promise<void> {
    const { changes, isResponsible, clock } = this.#options;
    const followers = this.#entries.filter(({ job }) => job.topics !== undefined);
    this.#startCrons();
    const steady = new SteadyClock(clock);
    let wasResponsible = isResponsible();
    every(CHECK_INTERVAL_MS, { clock, signal: this.#stopping.signal }, () => {
      // node-cron waits for a wall-clock time, so setting the clock back would suspend it for as long.
      const hasStepped = steady.follow() !== 0;
      if (hasStepped) this.#startCrons();
      const isNowResponsible = isResponsible();
      // Either event can make work due without a change in the store.
      if (hasStepped || isNowResponsible !== wasResponsible)
        for (const { runner } of followers) void runner.run();
      wasResponsible = isNowResponsible;
    });
    await Promise.all(followers.map(({ runner }) => runner.follow(changes)));
  }

  /** Returns the error of a job that has been failing for at least `forMs`. A cron job is not retried, and does not count. */
  findFailure(forMs: number): string | undefined {
    return this.#entries
      .filter(({ job }) => job.cron === undefined)
      .map(({ runner }) => runner.findFailure(forMs))
      .find(Boolean);
  }

  /** Resolves when the current runs have ended. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#stopCrons();
    await Promise.all(this.#entries.map(({ runner }) => runner.stop()));
  }

  /** Jobs with the same expression share a trigger, because node-cron needs milliseconds to compute each next time. */
  #startCrons(): void {
    this.#stopCrons();
    const expressions = new Set(this.#entries.flatMap(({ job }) => job.cron ?? []));
    this.#crons = [...expressions].map((expression) => {
      const runAll = (): void => {
        for (const { job, runner } of this.#entries)
          if (job.cron === expression && !runner.isBusy) void runner.run();
      };
      return schedule(expression, runAll, {
        missedExecutionTolerance: LATE_MS,
        unref: true,
        suppressMissedWarning: true,
      });
    });
  }

  #stopCrons(): void {
    for (const cron of this.#crons) void cron.stop();
  }
}
