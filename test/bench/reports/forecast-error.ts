/** Back-tests the forecast on a year of the demo hospital's simulated calls. */
import { seededRng } from '#cluster/base/rng.js';
import { DemoDay } from '#ops/tooling/lab/demo/demo-day.js';
import { listDays } from '#cluster/base/calendar.js';
import { backtest, HISTORY_DAYS } from '#appliance/business/workforce/staffing/model/forecast.js';
import { DAY_SLOTS, range } from '#appliance/business/workforce/staffing/model/week.js';
import { DEMO_DIRECTORY } from '#test/support/staffing/staffing-site.js';

const SLOT_MS = 1_800_000;
const BACKTEST_DAYS = 28;

/** Returns the forecast's absolute error per department and half hour, divided by that of "same time last week". */
export function measureForecastErrorRatio(): number {
  const { agents, departments } = DEMO_DIRECTORY;
  const rules = { targetMsOf: () => 20_000, isEmergency: (id: string) => id === 'emergency' };
  const days = listDays(['2026-01-01', '2026-12-31']).map((day) => {
    const counts = new Map(departments.map(({ id }) => [id, new Array<number>(DAY_SLOTS).fill(0)]));
    for (const { kind, channel, department, wallMs } of new DemoDay(day, 0, agents, rules, seededRng(day))
      .segments)
      if (kind === 'queue' && channel === 'voice')
        counts.get(department)![Math.floor(wallMs / SLOT_MS)]! += 1;
    return counts;
  });
  const windows = range(Math.floor((days.length - HISTORY_DAYS) / BACKTEST_DAYS) + 1).map((at) =>
    days.slice(at * BACKTEST_DAYS, at * BACKTEST_DAYS + HISTORY_DAYS),
  );
  const { errorPercent, naiveErrorPercent } = backtest(
    windows.flatMap((window) => departments.map(({ id }) => window.map((counts) => counts.get(id)))),
  )!;
  return errorPercent / naiveErrorPercent;
}
