/** Gives the demo hospital 90 days of no-show counts. */
import { planSaveAttendance, readAttendance } from '#appliance/business/channels/attendance/index.js';
import { addDays, dayOf, listDays, weekdayOf, type Days } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import type { DemoContext } from './context.js';

const DAYS = 90;
/** The appointments of a working day. */
const GROUPS = [
  { isReminded: true, usual: 420, noShowShare: 0.05 },
  { isReminded: false, usual: 160, noShowShare: 0.13 },
];

export async function addDemoAttendance(context: DemoContext): Promise<void> {
  const { store, timeZone, clock } = context;
  const today = dayOf(clock.wallMs(), timeZone);
  const days: Days = [addDays(today, -DAYS), addDays(today, -1)];
  if ((await readAttendance(context, days)).length > 0) return;
  const rng = seededRng('attendance');
  const vary = (usual: number): number =>
    Math.round(usual * (0.75 + (0.5 * Buffer.from(rng.bytes(2)).readUInt16BE()) / 65_536));
  const counts = listDays(days).flatMap((day) =>
    GROUPS.map(({ isReminded, usual, noShowShare }) => {
      const appointments = vary(weekdayOf(day) < 5 ? usual : 0.4 * usual);
      return { day, isReminded, appointments, noShows: vary(appointments * noShowShare) };
    }),
  );
  await store.writeOnce([planSaveAttendance(counts, nowOf(clock))]);
}
