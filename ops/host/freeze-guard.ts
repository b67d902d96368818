/**
 * Restarts a frozen third-party daemon. They have no watchdog, and a probe that times out cannot tell a frozen process
 * from a slow one. The scheduler can: each of these daemons has a timer, so a slow one is still runnable, waits for the
 * disk or is switched in now and then. A frozen one is none of these.
 */
import { readdirSync, readFileSync } from 'node:fs';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { HostStatus } from '#cluster/contracts/host.js';

/** Checks are counted instead of time, so that a paused virtual machine restarts nothing when it resumes. */
const STILL_CHECKS_MAX = 6;

export interface WatchedProcess {
  readonly service: string;
  readonly pid: number;
  /** Only the main thread counts, because helper threads keep running when it hangs. */
  readonly hasOneEventLoop: boolean;
}

/** Returns a text that changes whenever the process runs, or undefined if it is runnable, waits for a disk or is gone. */
function readRestingState({ pid, hasOneEventLoop }: WatchedProcess): string | undefined {
  const tasks = `/proc/${String(pid)}/task`;
  try {
    const threads = hasOneEventLoop ? [String(pid)] : readdirSync(tasks);
    const texts = threads.map((thread) => readFileSync(`${tasks}/${thread}/status`, 'utf8'));
    if (texts.some((text) => /^State:\s+[RDZ]/m.test(text))) return undefined;
    return [pid, ...texts.flatMap((text) => text.match(/ctxt_switches:\s+\d+/g) ?? [])].join();
  } catch {
    return undefined;
  }
}

export interface FreezeGuardOptions {
  readonly restart: (service: string) => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

export class FreezeGuard {
  readonly #options: FreezeGuardOptions;
  readonly #restartedWallMs = new Map<string, number>();
  #resting = new Map<string, { readonly state: string; readonly checks: number }>();

  constructor(options: FreezeGuardOptions) {
    this.#options = options;
  }

  get restarts(): HostStatus['frozen'] {
    return [...this.#restartedWallMs].map(([service, restartedWallMs]) => ({ service, restartedWallMs }));
  }

  async check(processes: readonly WatchedProcess[]): Promise<void> {
    const { restart, clock, log } = this.#options;
    const before = this.#resting;
    this.#resting = new Map();
    for (const watched of processes) {
      const { service } = watched;
      const state = readRestingState(watched);
      if (state === undefined) continue;
      const last = before.get(service);
      const checks = last?.state === state ? last.checks + 1 : 0;
      if (checks < STILL_CHECKS_MAX) {
        this.#resting.set(service, { state, checks });
        continue;
      }
      log.error({ service }, 'a service is frozen; restarting it');
      this.#restartedWallMs.set(service, Math.floor(clock.wallMs()));
      await restart(service);
    }
  }
}
