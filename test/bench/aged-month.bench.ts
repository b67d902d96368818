/** Measures the site of the benchmark `aged` after its first month, to show how each figure grows. */
import { measureAgedSite } from './aged/measure.js';
import { CALLS_PER_DAY, MONTH_DAYS, QUICK_CALLS_PER_DAY } from './aged/seed.js';
import type { BenchContext } from './frame.js';

export const name = 'aged-month';
export { deadlineMs, metrics, trials } from './aged.bench.js';

export function run(context: BenchContext): Promise<void> {
  const callsPerDay = context.quick ? QUICK_CALLS_PER_DAY : CALLS_PER_DAY;
  return measureAgedSite(context, { days: MONTH_DAYS, callsPerDay });
}
