/** What the staff of a plan's department see of its patients, and the outcomes of all plans. */
import { addDays, dayOf, isDay, listDays, periodOf, weekdayOf, type Days } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { ListVerdict } from '#cluster/contracts/programmes.js';
import { progressOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { admit, findRefs, readClinicMap } from '../../patients/access/index.js';
import { LIST_REPORT_PREFIX } from '../call-lists/callee-reports.js';
import { ContactStore, planEnd, planRestart } from './contact-store.js';
import { findManaged, manages } from './model/roles.js';
import { getPlan, outreachOf } from './plans.js';
import type {
  ContactView,
  EnrolmentFilter,
  EnrolmentSummary,
  ListedPatient,
  OutcomeWeek,
} from './schemas.js';
import { programmeHints } from './model/hints.js';

const LISTED_MAX = 200;
const IN_SCOPE = '(?1 IS NULL OR +department IN (SELECT value FROM json_each(?1)))';
/** Those who are rated must not learn who has answered, so a satisfaction programme shows none of its contacts. */
const IS_CLINICAL = "content ->> 'purpose' IS NOT 'satisfaction'";
const IS_SHOWN = `(${IS_CLINICAL} OR end_reason IN ('reportedDead', 'wrongNumber'))`;
/** Bounds the time and the write of one request to the business process. */
const LIST_SLICE = 25;
const SUMMARIES = `SELECT e.id, patient_ref AS patientRef, content ->> 'name' AS planName /* string */, version, day, end_reason AS endReason,
    (SELECT json_group_array(json_object('day', c.day, 'state', state, 'hasTicket', json(iif(ticket_id IS NULL, 'false', 'true'))))
      FROM follow_up_contacts c WHERE enrolment_id = e.id AND ${IS_CLINICAL}) AS contacts /* string */
  FROM follow_up_enrolments e CROSS JOIN follow_up_versions v ON v.id = version_id`;
/**
 * The deaths from campaigns' call lists. They are listed like enrolments without a plan, so that they can be withdrawn for
 * a patient who has no enrolment.
 */
const LIST_REPORTS = `SELECT r.id, r.patient_ref, r.wall_ms, is_withdrawn, NULL AS plan_id, IFNULL(t.department, '') AS department
  FROM callee_reports r LEFT JOIN tickets t ON ticket_id = r.id WHERE r.id GLOB '${LIST_REPORT_PREFIX}*'`;
/** A patient who has refused contact counts as not reached. One whose plan ended before its first day does not count. */
const ENROLMENT_DAYS = `SELECT day /* string */, COUNT(*) AS patients, SUM(answers > 0) AS reached /* number */, SUM(closed) AS questionnaires /* number */,
    SUM(completed) AS completed /* number */
  FROM (SELECT e.day, TOTAL(answer_count) AS answers, TOTAL(state IN ('answered', 'partial', 'missed')) AS closed,
      TOTAL(state = 'answered') AS completed
    FROM follow_up_enrolments e LEFT JOIN follow_up_contacts ON enrolment_id = e.id
    WHERE e.day BETWEEN ? AND ? AND end_reason IS NOT 'superseded'
      AND version_id IN (SELECT id FROM follow_up_versions WHERE ${IS_CLINICAL}) GROUP BY e.day, e.rowid
    HAVING end_reason IN ('optedOut', 'declined') OR TOTAL(state NOT IN ('scheduled', 'cancelled', 'duplicate')) > 0)
  GROUP BY day`;
const TICKETS = `SELECT created_wall_ms AS createdWallMs, response_due_wall_ms AS dueWallMs, responded_wall_ms AS respondedWallMs
  FROM tickets WHERE created_wall_ms BETWEEN ? AND ? AND type = 'followUp' AND channel = 'followUp'`;

function scopeOf(actor: Actor): string | null {
  const departments = findManaged(actor);
  return departments && JSON.stringify(departments);
}

async function conditionOf(
  context: ServiceContext,
  actor: Actor,
  { planId, patientId }: EnrolmentFilter,
): Promise<Statement> {
  if (patientId === undefined) return planId === undefined ? ['true'] : ['e.plan_id = ?', planId];
  const refs = JSON.stringify(await findRefs(context, actor, patientId));
  return [`patient_ref IN ${LISTED} AND e.plan_id = COALESCE(?, e.plan_id)`, refs, planId ?? null];
}

/** Lists the latest 200 enrolments of the actor's departments. */
export async function listEnrolments(
  context: ServiceContext,
  actor: Actor,
  filter: EnrolmentFilter,
): Promise<EnrolmentSummary[]> {
  const [condition, ...values] = await conditionOf(context, actor, filter);
  const reports = await context.store.readLatest([
    `SELECT id /* string */, patient_ref AS patientRef /* string */, wall_ms AS wallMs /* number */ FROM (${LIST_REPORTS}) e
      WHERE ${IN_SCOPE} AND NOT is_withdrawn AND ${condition} ORDER BY wall_ms DESC LIMIT ${String(LISTED_MAX)}`,
    scopeOf(actor),
    ...values,
  ]);
  const enrolments = await context.store.readLatest([
    `${SUMMARIES} WHERE ${IN_SCOPE} AND ${IS_SHOWN} AND ${condition} ORDER BY day DESC LIMIT ${String(LISTED_MAX)}`,
    scopeOf(actor),
    ...values,
  ]);
  const unplanned = { planName: '', version: 0, endReason: 'reportedDead', contacts: '[]' } as const;
  const rows = [
    ...reports.map(({ wallMs, ...row }) => ({ ...row, ...unplanned, day: dayOf(wallMs, context.timeZone) })),
    ...enrolments,
  ]
    .toSorted((a, b) => b.day.localeCompare(a.day))
    .slice(0, LISTED_MAX);
  if (rows.length === 0) return [];
  const business = admit(context, 'listFollowUp', { actor }, { subject: filter.planId ?? '' });
  const { names } = await business('patientNames', {
    refs: rows.map(({ patientRef }) => patientRef),
  });
  return rows.map(({ patientRef, endReason, contacts: json, ...row }, at) => {
    const contacts = (JSON.parse(json) as EnrolmentSummary['contacts']).toSorted((a, b) => a.day - b.day);
    const isActive = contacts.some(({ state }) => state === 'scheduled' || state === 'open');
    return {
      ...row,
      patientName: names[at] ?? '',
      contacts,
      status: endReason ?? (isActive ? 'active' : 'finished'),
    };
  });
}

/** @returns The patient's ref. @throws PANEL_NOT_FOUND, also for an enrolment of another department. */
async function getPatientRef({ store }: DataContext, actor: Actor, id: string): Promise<string> {
  const sql = `SELECT patient_ref AS ref /* string */, department /* string */ FROM follow_up_enrolments WHERE id = ?1
    UNION ALL SELECT patient_ref, department FROM (${LIST_REPORTS}) WHERE id = ?1`;
  const [row] = await store.readLatest([sql, id]);
  if (row === undefined || !manages(actor, row.department))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'enrolment', id });
  return row.ref;
}

/** Returns the questionnaires of an enrolment with their answers. @throws PANEL_NOT_FOUND */
export async function viewEnrolment(
  context: DataContext,
  actor: Actor,
  id: string,
  language: 'zh' | 'en',
): Promise<{ readonly patientRef: string; readonly contacts: ContactView[] }> {
  const patientRef = await getPatientRef(context, actor, id);
  const stored = await new ContactStore(context).list(
    `enrolment_id = ? AND ${IS_CLINICAL} ORDER BY c.day`,
    id,
  );
  const writes = await context.store.readLatest([
    `SELECT id, state FROM his_outbox WHERE id IN ${LISTED}`,
    JSON.stringify(stored.map(({ writeId }) => writeId)),
  ]);
  const contacts = stored.map(
    ({ day, opensWallMs, state, channel, problem, ticketId, writeId, plan, answers }) => {
      const { score, level, lines } = progressOf(plan, answers, language);
      // The outbox forgets a write 30 days after it has been settled.
      const writeState =
        writeId === null ? null : (writes.find((one) => one.id === writeId)?.state ?? 'settled');
      return { day, opensWallMs, state, channel, problem, score, level, lines, ticketId, writeState };
    },
  );
  return { patientRef, contacts };
}

/** @returns The patient's ref. @throws PANEL_NOT_FOUND */
export async function stopEnrolment(context: DataContext, actor: Actor, id: string): Promise<string> {
  const patientRef = await getPatientRef(context, actor, id);
  await context.store.write(planEnd(id, 'stopped', nowOf(context.clock)));
  return patientRef;
}

/**
 * Continues an enrolment that staff have ended, with the questionnaires that have not expired.
 * @returns The patient's ref.
 * @throws PANEL_NOT_FOUND, PANEL_BAD_REQUEST
 */
export async function restartEnrolment(context: DataContext, actor: Actor, id: string): Promise<string> {
  const patientRef = await getPatientRef(context, actor, id);
  const nowWallMs = nowOf(context.clock);
  const possible = await context.store.read([
    `SELECT 1 FROM follow_up_enrolments e JOIN follow_up_plans p ON p.id = e.plan_id JOIN follow_up_versions v ON v.id = e.version_id
      WHERE e.id = ? AND IFNULL(end_reason, 'stopped') = 'stopped' AND enrols_since_wall_ms IS NOT NULL
        AND (ends_wall_ms > ? OR content ->> 'everyDays' IS NOT NULL)`,
    id,
    nowWallMs,
  ]);
  if (possible.length === 0)
    throw badField('id', 'cannot be started again', programmeHints.notRestartable.en);
  await context.store.write(planRestart(id, nowWallMs));
  return patientRef;
}

/**
 * Withdraws what callees have said about the patient of an enrolment, whose programmes then continue.
 * @returns The patient's ref.
 * @throws PANEL_NOT_FOUND
 */
export async function withdrawReports(context: DataContext, actor: Actor, id: string): Promise<string> {
  const patientRef = await getPatientRef(context, actor, id);
  await context.store.write([
    ['UPDATE callee_reports SET is_withdrawn = 1 WHERE patient_ref = ?', patientRef],
  ]);
  return patientRef;
}

/** Lists the programmes of the actor's departments whose patients the staff see or enrol. */
export async function listOpenLists({ store }: DataContext, actor: Actor) {
  const rows = await store.readLatest([
    `SELECT p.id, content ->> 'name' AS name /* string */,
        enrols_since_wall_ms IS NOT NULL AND content ->> 'trigger' = 'list' AS takesList /* number */
      FROM follow_up_plans p JOIN follow_up_versions v ON v.id = version_id WHERE (takesList OR ${IS_CLINICAL})
        AND (?1 IS NULL OR content ->> 'department' IN (SELECT value FROM json_each(?1))) ORDER BY p.rowid`,
    scopeOf(actor),
  ]);
  return rows.map((row) => ({ ...row, takesList: row.takesList === 1 }));
}

/**
 * Returns a verdict for each patient and, unless it is a check, enrols those whose verdict is `add`. Safe to repeat.
 * @throws PANEL_NOT_FOUND, PANEL_BAD_REQUEST
 */
export async function enrolPatients(
  context: ServiceContext,
  actor: Actor,
  planId: string,
  patients: readonly ListedPatient[],
  purpose: 'checkList' | 'enrolPatients',
  isSampled = false,
): Promise<readonly ListVerdict[]> {
  const work = outreachOf(await getPlan(context, actor, planId));
  const business = admit(
    context,
    purpose,
    { actor, work, map: await readClinicMap(context) },
    { subject: planId },
  );
  const verdicts: ListVerdict[] = [];
  for (let at = 0; at < patients.length; at += LIST_SLICE) {
    const rows = patients.slice(at, at + LIST_SLICE);
    verdicts.push(
      ...(await business('enrolPatients', { planId, rows, isSampled, isDryRun: purpose === 'checkList' }))
        .verdicts,
    );
  }
  return verdicts;
}

const mondayOf = (day: string): string => addDays(day, -weekdayOf(day));

/**
 * Returns one row for each week that the days touch, for the whole hospital.
 * @throws PANEL_BAD_REQUEST
 */
export async function readOutcomes(context: DataContext, days: Days): Promise<OutcomeWeek[]> {
  const { store, clock, timeZone } = context;
  const [first, last] = days;
  if (!days.every(isDay) || last < first || Date.parse(last) - Date.parse(first) > 731 * DAY_MS)
    throw badField('to', 'is not valid', programmeHints.twoYears.en);
  const { from, to } = periodOf(days, timeZone);
  const [dayRows, ticketRows] = await Promise.all([
    store.scan([ENROLMENT_DAYS, ...days]),
    store.scan([TICKETS, from, to]),
  ]);
  const tickets = ticketRows.map((row) => ({ ...row, week: mondayOf(dayOf(row.createdWallMs, timeZone)) }));
  return [...new Set(listDays(days).map(mondayOf))].map((week) => {
    const total = (name: Exclude<keyof ResultRow<typeof ENROLMENT_DAYS>, 'day'>): number =>
      sum(dayRows.filter(({ day }) => mondayOf(day) === week).map((row) => row[name]));
    const opened = tickets.filter((one) => one.week === week);
    const times = opened
      .flatMap(({ createdWallMs, respondedWallMs }) =>
        respondedWallMs === null ? [] : respondedWallMs - createdWallMs,
      )
      .toSorted((a, b) => a - b);
    return {
      week,
      patients: total('patients'),
      reached: total('reached'),
      questionnaires: total('questionnaires'),
      completed: total('completed'),
      tickets: opened.length,
      lateTickets: opened.filter((one) => (one.respondedWallMs ?? clock.wallMs()) > one.dueWallMs).length,
      responseMs: times[Math.floor(times.length / 2)] ?? null,
    };
  });
}
