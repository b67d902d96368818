/** Finds out why this node stalls, from what the kernel has counted during each stall. */
import { readFileSync } from 'node:fs';
import type { Clock } from '../base/clock.js';
import type { StallCause } from '../contracts/node-service.js';

/** Times since the boot. A counter that the kernel does not provide stays at 0. */
export interface DelayCounters {
  /** For each CPU, the time for which the hypervisor ran something else. */
  readonly stolenMs: readonly number[];
  /** The time for which some process waited for memory. */
  readonly memoryWaitMs: number;
  /** The time for which this process waited for a CPU. */
  readonly cpuWaitMs: number;
}

/** The length of a tick in /proc/stat. */
const TICK_MS = 10;
const MEMORY_MS = 5 * 60_000;

function readProc(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

/** The formats are those of proc_stat(5), and of the kernel's accounting/psi and scheduler/sched-stats documents. */
export function readDelayCounters(read: (path: string) => string = readProc): DelayCounters {
  const cpus = read('/proc/stat').matchAll(/^cpu\d+(?: \d+){7} (\d+)/gm);
  return {
    stolenMs: Array.from(cpus, ([, ticks]) => Number(ticks) * TICK_MS),
    memoryWaitMs: Number(/^some .*total=(\d+)/.exec(read('/proc/pressure/memory'))?.[1] ?? 0) / 1000,
    cpuWaitMs: Number(read('/proc/self/schedstat').split(' ')[1] ?? 0) / 1_000_000,
  };
}

/**
 * Returns the first delay that explains half of a stall. Stolen time and a lack of memory also make processes wait for
 * a CPU, so they come first. A machine that is paused as a whole counts nothing.
 */
function decideCause(stalledMs: number, before: DelayCounters, after: DelayCounters): StallCause {
  const explains = (delayMs: number): boolean => delayMs >= stalledMs / 2;
  if (after.stolenMs.some((ms, cpu) => explains(ms - (before.stolenMs[cpu] ?? ms)))) return 'stolenCpu';
  if (explains(after.memoryWaitMs - before.memoryWaitMs)) return 'memory';
  return explains(after.cpuWaitMs - before.cpuWaitMs) ? 'busyCpu' : 'paused';
}

interface ExplainedStall {
  readonly cause: StallCause;
  readonly forMs: number;
  readonly atMs: number;
}

export class StallCauses {
  readonly #clock: Clock;
  #last: { readonly stalledMs: number; readonly counters: DelayCounters } | undefined;
  #stalls: readonly ExplainedStall[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Call this about once a second.
   * @param stalledMs The total length of this process's stalls so far.
   */
  observe(stalledMs: number, counters: DelayCounters): void {
    const last = this.#last;
    this.#last = { stalledMs, counters };
    if (last === undefined || stalledMs === last.stalledMs) return;
    const forMs = stalledMs - last.stalledMs;
    const atMs = this.#clock.monotonicMs();
    const recent = this.#stalls.filter((stall) => atMs - stall.atMs < MEMORY_MS);
    this.#stalls = [...recent, { cause: decideCause(forMs, last.counters, counters), forMs, atMs }];
  }

  /** Returns the cause of most of the stalled time, in the five minutes up to the last stall. */
  findCause(): StallCause | undefined {
    const totals = new Map<StallCause, number>();
    for (const { cause, forMs } of this.#stalls) totals.set(cause, (totals.get(cause) ?? 0) + forMs);
    return [...totals].toSorted(([, one], [, other]) => other - one)[0]?.[0];
  }
}
