/** Measures a lab site with a year of 10,000 calls a day, or 200 with --quick (docs/developer/aged-benchmark.md). */
import { HOUR_MS } from '#cluster/base/durations.js';
import { measureAgedSite } from './aged/measure.js';
import { CALLS_PER_DAY, QUICK_CALLS_PER_DAY, YEAR_DAYS } from './aged/seed.js';
import type { Metrics } from './figures.js';
import type { BenchContext } from './frame.js';

export const name = 'aged';
export const metrics: Metrics = {
  calls: { unit: 'calls', help: 'the calls in the store and the archive' },
  storeGiB: { unit: 'GiB', help: 'target 3: size of the store' },
  archiveGiB: { unit: 'GiB', help: "size of the archive's files on one node" },
  numberSearchMs: { unit: 'ms', help: 'target 1,000 (p95): response time of a search by number over a year' },
  firstSearchMs: {
    unit: 'ms',
    help: "the first such search after the start, which starts the archive's thread",
  },
  numberSearchCpuMs: { unit: 'ms', help: 'CPU time of the panel and the store for each search' },
  reportCpuMs: { unit: 'ms', help: 'the same for each report' },
  reportMs: { unit: 'ms', help: 'target 1,000 (p95): response time of the report of a year' },
  storeWritableMs: {
    unit: 'ms',
    help: 'target 60,000: from the second confirmation of a promotion until the store accepts a write',
  },
  firstCallMs: {
    unit: 'ms',
    help: 'target 15,000: from that confirmation until a caller hears an agent at the DR site',
  },
  backupRssMiB: { unit: 'MiB', help: 'target 300: peak memory of the panel during a backup' },
  backupMs: { unit: 'ms', help: 'duration of that backup, with its trial restore' },
};
/** Searches and reports. */
export const trials = { full: 20, quick: 5 };
export const deadlineMs = 2 * HOUR_MS;

export function run(context: BenchContext): Promise<void> {
  const callsPerDay = context.quick ? QUICK_CALLS_PER_DAY : CALLS_PER_DAY;
  return measureAgedSite(context, { days: YEAR_DAYS, callsPerDay });
}
