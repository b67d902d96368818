/**
 * Runs a node's periodic tasks by wall-clock time. node-cron only triggers them: each task determines what is due, so
 * that missed work is done on the next run, and whether this node is responsible.
 */
import { schedule } from 'node-cron';
import type { Clock } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import { SteadyClock } from '../../cluster/base/steady-clock.js';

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

function startTask(task: Task, log: Log): { stop(): unknown } {
  const run = async (): Promise<void> => {
    try {
      if (task.isOurs()) await task.run();
    } catch (error) {
      log.warn(
        { err: error, task: task.name },
        'a scheduled task failed; it will run again at its next scheduled time',
      );
    }
  };
  return schedule(task.expression, run, {
    name: task.name,
    noOverlap: true,
    missedExecutionTolerance: LATE_MS,
    unref: true,
    suppressMissedWarning: true,
  });
}

/** Starts the tasks and returns a handle that stops all of them. */
export function startSchedule(tasks: readonly Task[], clock: Clock, log: Log): { stop(): void } {
  const steady = new SteadyClock(clock);
  const start = (): readonly { stop(): unknown }[] => tasks.map((task) => startTask(task, log));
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
