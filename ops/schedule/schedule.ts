/**
 * What a node does again and again by the clock on the wall. The clock only wakes (node-cron); each task asks what is
 * due, so that one that was missed is done at the next waking, and says whether it is this node's turn.
 */
import { schedule } from 'node-cron';
import type { Clock } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import { SteadyClock } from '../../cluster/base/steady-clock.js';

export interface Task {
  readonly name: string;
  /** Five fields, minute first, in the time zone of the process: the hospital's. */
  readonly expression: string;
  /** Whether it is this node that does it now. */
  isOurs(): boolean;
  run(): Promise<void>;
}

/** A waking that comes late is one all the same. */
const LATE_MS = 30_000;
const CLOCK_EVERY_MS = 10_000;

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

/** @returns how to stop all of them */
export function startSchedule(tasks: readonly Task[], clock: Clock, log: Log): { stop(): void } {
  const steady = new SteadyClock(clock);
  const start = (): readonly { stop(): unknown }[] => tasks.map((task) => startTask(task, log));
  let started = start();
  const stop = (): void => {
    for (const one of started) void one.stop();
  };
  const look = (): void => {
    // node-cron waits for a time on the wall: from a clock that was set back by eight hours nobody would wake for eight hours.
    if (steady.follow() !== 0) {
      stop();
      started = start();
    }
    timer = clock.schedule(CLOCK_EVERY_MS, look);
  };
  let timer = clock.schedule(CLOCK_EVERY_MS, look);
  return {
    stop: () => {
      timer.cancel();
      stop();
    },
  };
}
