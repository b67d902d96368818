/** Measures stalls in CPU time, which a busy machine does not stretch. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** The user and system time of this thread, in ticks of 10 ms (proc(5), fields 14 and 15). */
function readCpuMs(): number {
  const fields = readFileSync('/proc/thread-self/stat', 'latin1')
    .replace(/^.*\) /, '')
    .split(' ');
  return 10 * (Number(fields[11]) + Number(fields[12]));
}

/** Returns the result, and the most CPU time that this thread has used without running a timer. */
export async function measureStall<T>(work: () => Promise<T>): Promise<{ result: T; stallMs: number }> {
  let [lastMs, stallMs] = [readCpuMs(), 0];
  const timer = setInterval(() => {
    const nowMs = readCpuMs();
    [lastMs, stallMs] = [nowMs, Math.max(stallMs, nowMs - lastMs)];
  }, 5);
  try {
    const result = await work();
    await sleep(10);
    return { result, stallMs };
  } finally {
    clearInterval(timer);
  }
}
