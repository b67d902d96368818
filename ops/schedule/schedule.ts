/**
 * Runs a node's periodic tasks by wall-clock time. node-cron only triggers them: each task determines what is due, so
 * that missed work is done on the next run, and whether this node is responsible.
 */
import { schedule } from 'node-cron';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { SteadyClock } from '#cluster/base/steady-clock.js';

export interface Task {
  readonly name: string;
  /** Cron expression, optionally with seconds, in the time zone of the process (the hospital's). */
  readonly expression: string;
  /** Whether this node is currently responsible for the task. */
  isOurs(): boolean;
  run(): Promise<void>;
}

/** A trigger that is up to this late still runs. */
const LATE_MS = 30_000;
const CLOCK_CHECK_INTERVAL_MS = 10_000;

/** Returns a function that runs the task, unless its previous run is still in progress. It never rejects. */
function runnerOf(task: Task, log: Log): () => Promise<void> {
  let isRunning = false;
  return async () => {
    if (isRunning) return;
    isRunning = true;
    try {
      if (task.isOurs()) await task.run();
    } catch (error) {
      log.warn(
        { err: error, task: task.name },
        'a scheduled task failed; it will run again at its next scheduled time',
      );
    }
    isRunning = false;
  };
}

/** Tasks with the same expression share a trigger, because node-cron needs milliseconds to compute each next time. */
function startTrigger(expression: string, runners: readonly (() => Promise<void>)[]): { stop(): unknown } {
  const trigger = (): void => {
    for (const run of runners) void run();
  };
  return schedule(expression, trigger, {
    missedExecutionTolerance: LATE_MS,
    unref: true,
    suppressMissedWarning: true,
  });
}

/** Starts the tasks and returns a handle that stops all of them. */
export function startSchedule(tasks: readonly Task[], clock: Clock, log: Log): { stop(): void } {
  const steady = new SteadyClock(clock);
  const runners = new Map<string, (() => Promise<void>)[]>();
  for (const task of tasks)
    runners.set(task.expression, [...(runners.get(task.expression) ?? []), runnerOf(task, log)]);
  const start = (): readonly { stop(): unknown }[] => [...runners].map((entry) => startTrigger(...entry));
  let started = start();
  const stop = (): void => {
    for (const one of started) void one.stop();
  };
  const checkClock = (): void => {
    // node-cron waits for a wall-clock time, so setting the clock back eight hours would suspend all tasks for eight
    // hours.
    if (steady.follow() !== 0) {
      stop();
      started = start();
    }
    timer = clock.schedule(CLOCK_CHECK_INTERVAL_MS, checkClock);
  };
  let timer = clock.schedule(CLOCK_CHECK_INTERVAL_MS, checkClock);
  return {
    stop: () => {
      timer.cancel();
      stop();
    },
  };
}
