/** Counts the no-shows of each day, with and without a reminder. The statuses are encrypted, so a job stores the counts. */
import { addDays, dayOf, listDays, periodOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { batchesOf } from '#cluster/base/lists.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext } from '../../base/context.js';
import { scanAppointments } from '../../patients/patient-index/scan-appointments.js';
import { CampaignStore } from '../campaigns/campaign-store.js';
import { matchSession } from '../campaigns/clinic/clinic-rules.js';
import { planSaveAttendance } from './attendance.js';

/** A HIS may report a no-show this many days late. */
const RECOUNTED_DAYS = 7;
const FIRST_COUNT_DAYS = 90;
const PATIENTS_AT_ONCE = 1000;
/** A reminder expires at the time of its appointment. */
const REMINDED = `SELECT patient_ref || ' ' || expires_wall_ms AS visit /* string */ FROM campaign_recipients
  WHERE patient_ref IN ${LISTED} AND expires_wall_ms BETWEEN ? AND ? AND (+state IN ('sent', 'delivered') OR result = 'noReceipt')
    AND (SELECT kind FROM campaigns WHERE id = campaign_id) IN ('appointment', 'list')`;
const PROGRESS = `SELECT (SELECT MAX(day) FROM attendance_days) AS counted /* string | null */,
  (SELECT MIN(day) FROM his_items INDEXED BY his_items_appointments WHERE kind = 'appointment' AND day >= ?) AS firstUtcDay /* number | null */`;

/** Many systems never report that a visit took place, so an appointment that is still booked counts as kept. */
async function countDay(context: DataContext, day: string): Promise<void> {
  const { store, timeZone, clock } = context;
  const { from, to } = periodOf([day, day], timeZone);
  const all = await scanAppointments(context, { fromWallMs: from, toWallMs: to + 1 });
  if (all.length === 0) return;
  const sessions = await new CampaignStore(context).listCancelledSessions(from);
  const due = all.filter(
    (one) =>
      one.status !== 'cancelled' &&
      one.status !== 'requested' &&
      !sessions.some((session) => matchSession(session, one) === 'yes'),
  );
  const reminded = new Set<string>();
  for (const batch of batchesOf(due, PATIENTS_AT_ONCE)) {
    const refs = JSON.stringify(batch.map(({ patientRef }) => patientRef));
    for (const { visit } of await store.scan([REMINDED, refs, from, to])) reminded.add(visit);
  }
  const counts = [false, true].map((isReminded) => {
    const group = due.filter(
      (one) => reminded.has(`${one.patientRef} ${String(one.startWallMs)}`) === isReminded,
    );
    const noShows = group.filter(({ status }) => status === 'noShow').length;
    return { day, isReminded, appointments: group.length, noShows };
  });
  await store.write([planSaveAttendance(counts, nowOf(clock))]);
}

/** Counts the last week again, and the days that have been missed. Safe to repeat. */
export async function countAttendance(context: DataContext): Promise<void> {
  const { store, timeZone, clock } = context;
  const today = dayOf(clock.wallMs(), timeZone);
  const [{ counted, firstUtcDay } = { counted: null, firstUtcDay: null }] = await store.readReplica([
    PROGRESS,
    Math.floor(clock.wallMs() / DAY_MS) - FIRST_COUNT_DAYS,
  ]);
  if (firstUtcDay === null) return;
  const firstDay = dayOf(firstUtcDay * DAY_MS, timeZone);
  const recountedDay = addDays(counted ?? firstDay, 1 - RECOUNTED_DAYS);
  for (const day of listDays([recountedDay > firstDay ? recountedDay : firstDay, addDays(today, -1)]))
    await countDay(context, day);
}
