/** Starts and ends the enrolments of the patients whose data has changed. */
import { nowOf } from '#cluster/base/clock.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { Encounter } from '#cluster/contracts/patient.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { readClinicMap } from '../../patients/access/clinic-map.js';
import { RecipientStore } from '../campaigns/recipient-store.js';
import { SMS_FIELD } from '../sms/sms-rows.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { planEnd, type Contact } from './contact-store.js';
import { planMove, planReschedule, REVISED } from './follow-version.js';
import type { FollowedPatient } from './followed-patients.js';
import { isFinal } from './model/codes.js';
import {
  decideEnrolments,
  type Enrolment,
  type NewEnrolment,
  type PatientFacts,
} from './model/decide-enrolments.js';
import { contactHoursAt, windowsOf } from './model/schedule.js';
import type { ProgrammeParts } from './parts.js';
import type { ProgrammeSettings, Plan } from './schemas.js';
import { readProgrammeSettings } from './settings.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'follow_up_checks.kind': 'patient' | 'number';
  }
}

/** `sealed` is the opt-out of a number. */
type Check = ResultRow<typeof CHECKS>;

export const withPlan = <T extends { readonly content: string }>({ content, ...row }: T) => ({
  ...row,
  plan: JSON.parse(content) as Plan,
});

/** Kept small because a write blocks all others. */
const BATCH = 50;
const CHECKS = `SELECT kind, key, c.wall_ms AS wallMs, o.sealed FROM follow_up_checks c
  LEFT JOIN sms_opt_outs o ON o.number_hash = c.key`;
const FIRST_BATCH = `ORDER BY kind, key, c.wall_ms LIMIT ${String(BATCH)}` as const;
const OF_PATIENTS =
  `${CHECKS} WHERE kind IN ('patient', 'number') AND key IN ${LISTED} ${FIRST_BATCH}` as const;
const OF_CHECKS = '(kind, key, wall_ms) IN (SELECT value ->> 0, value ->> 1, value ->> 2 FROM json_each(?1))';
/** Violates NOT NULL if the other node has handled one of the checks, perhaps with newer data. */
const ASSERT_PENDING = `INSERT INTO follow_up_checks SELECT NULL, NULL, NULL
  WHERE (SELECT COUNT(*) FROM follow_up_checks WHERE ${OF_CHECKS}) < json_array_length(?1)`;
export const ENROLLING = `SELECT p.id AS planId, version_id AS versionId /* string */, content, enrols_since_wall_ms AS sinceWallMs /* number */
  FROM follow_up_plans p JOIN follow_up_versions v ON v.id = version_id
  WHERE enrols_since_wall_ms IS NOT NULL AND content ->> 'trigger' <> 'contact'`;
/** Violates NOT NULL if a version has begun to enrol meanwhile. Its catch-up relies on the checks that were pending. */
const ASSERT_VERSIONS = `INSERT INTO follow_up_checks SELECT NULL, NULL, NULL FROM (${ENROLLING})
  WHERE versionId NOT IN ${LISTED}`;
const ENROLMENTS = `SELECT e.id, e.plan_id AS planId, version_id AS versionId, content, day, end_reason AS endReason,
    ends_wall_ms AS endsWallMs,
    (SELECT TOTAL(step + 100 * answer_count) FROM follow_up_contacts WHERE enrolment_id = e.id) AS progress /* number */
  FROM follow_up_enrolments e CROSS JOIN follow_up_versions v ON v.id = version_id
  WHERE patient_ref IN ${LISTED} ORDER BY created_wall_ms, e.id`;
/** The unanswered invitations of some patients, by SMS or by automated call. */
const INVITATIONS = `SELECT c.id, e.patient_ref AS patientRef, delivery_id AS deliveryId /* string */, m.sealed AS sms, o.sealed AS call
  FROM follow_up_enrolments e CROSS JOIN follow_up_contacts c ON c.enrolment_id = e.id
  LEFT JOIN sms_messages m ON m.id = delivery_id LEFT JOIN outbound_calls o ON o.id = delivery_id
  WHERE e.patient_ref IN ${LISTED} AND c.state IN ('open', 'cancelled') AND answer_count = 0 AND IFNULL(m.id, o.id) IS NOT NULL`;
const INVITE_AGAIN = `UPDATE follow_up_contacts SET revision = revision + 1, changed_wall_ms = ?1, step = 0, delivery_id = NULL,
  due_wall_ms = iif(state = 'open', ?1, NULL) WHERE id = ?2 AND delivery_id = ?3 AND state IN ('open', 'cancelled')`;
const ADD_ENROLMENT = `INSERT INTO follow_up_enrolments
    (id, plan_id, version_id, department, patient_ref, day, end_reason, is_final, ends_wall_ms, created_wall_ms, changed_wall_ms)
  VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?10) ON CONFLICT DO NOTHING`;
const ADD_CONTACT = `INSERT INTO follow_up_contacts
    (id, enrolment_id, day, opens_wall_ms, expires_wall_ms, due_wall_ms, changed_wall_ms)
  VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`;

const EXTEND = `UPDATE follow_up_enrolments SET ends_wall_ms = ?1, changed_wall_ms = ?2 WHERE id = ?3 AND ends_wall_ms < ?1`;
const REPORTS = `SELECT kind, phone_key AS phoneKey FROM callee_reports WHERE patient_ref IN ${LISTED} AND NOT is_withdrawn`;

/** Adds the questionnaires that are open or still to come. Safe to repeat. */
function planContacts(
  { clock, timeZone }: ProgrammeParts,
  settings: ProgrammeSettings,
  { id, plan, day }: Pick<Enrolment, 'id' | 'plan' | 'day'>,
): readonly Statement[] {
  const nowWallMs = nowOf(clock);
  const windows = windowsOf(plan, day, nowWallMs, timeZone).filter((one) => one.expiresWallMs > nowWallMs);
  return [
    ...windows.map(({ day: count, opensWallMs, expiresWallMs }): Statement => {
      // A repeated message may state a later hour, so a lost site may have invited the patient at any time of that day.
      const dueWallMs = contactHoursAt(settings, opensWallMs, timeZone).fromWallMs;
      return [
        ADD_CONTACT,
        `${id}-${String(count)}`,
        id,
        count,
        opensWallMs,
        expiresWallMs,
        dueWallMs,
        nowWallMs,
      ];
    }),
    [EXTEND, windows.at(-1)?.expiresWallMs ?? 0, nowWallMs, id],
  ];
}

export function planAdd(
  parts: ProgrammeParts,
  settings: ProgrammeSettings,
  patientRef: string,
  { planId, versionId, plan, day, endReason, endsWallMs }: NewEnrolment,
): readonly Statement[] {
  const nowWallMs = nowOf(parts.clock);
  // Both sites derive the same ID, so a failback joins their rows.
  const id = parts.his.outreach.keys.hash('enrolment', planId, patientRef, day);
  const identity = [id, planId, versionId, plan.department, patientRef, day];
  return [
    [ADD_ENROLMENT, ...identity, endReason, Number(isFinal(endReason)), endsWallMs, nowWallMs],
    // An opt-out may end, or turn out to be that of another person's number.
    ...(isFinal(endReason) ? [] : planContacts(parts, settings, { id, plan, day })),
    ...(endReason === null ? [] : planEnd(id, endReason, nowWallMs)),
  ];
}

async function findReported(
  { store, his }: ProgrammeParts,
  { ref, mergedRefs, number, numbers }: CheckedPatient,
): Promise<PatientFacts['reported']> {
  const reports = await store.read([REPORTS, JSON.stringify([ref, ...mergedRefs])]);
  if (reports.some(({ kind }) => kind === 'died')) return 'reportedDead';
  const used = (number === '' ? numbers : [number]).map((one) => his.outreach.keys.findPhoneKey(one));
  return reports.some(({ phoneKey }) => used.includes(phoneKey ?? '')) ? 'wrongNumber' : undefined;
}

export interface CheckedPatient extends FollowedPatient {
  readonly encounters: readonly Encounter[];
  /** The card's number and those of the encounters. */
  readonly numbers: readonly string[];
}

export async function withEncounters(
  { patients }: ProgrammeParts,
  one: FollowedPatient,
): Promise<CheckedPatient> {
  const encounters = await patients.listEncounters(one);
  const numbers = [one.number, ...encounters.map((encounter) => patients.numberOf(encounter))];
  return { ...one, encounters, numbers: numbers.filter(Boolean) };
}

/** Returns a function that gathers what decides the enrolments of one of these patients. */
export async function openFacts(parts: ProgrammeParts, checked: readonly CheckedPatient[]) {
  const { store, patients } = parts;
  const [clinicMap, optedOut] = await Promise.all([
    readClinicMap(parts),
    new RecipientStore(parts).filterDoNotContact(checked.flatMap(({ numbers }) => numbers)),
  ]);
  return async (followed: CheckedPatient): Promise<PatientFacts> => {
    const { ref, mergedRefs, patient, number, encounters } = followed;
    const [enrolments, reported] = await Promise.all([
      store.read([ENROLMENTS, JSON.stringify([ref, ...mergedRefs])]),
      findReported(parts, followed),
    ]);
    return {
      isDeceased: patient.isDeceased === true,
      isOptedOut: optedOut.has(number),
      optedOutEncounters: encounters
        .filter((one) => optedOut.has(patients.numberOf(one)))
        .map(({ id }) => id),
      reported,
      clinicMap,
      encounters,
      enrolments: enrolments.map(withPlan),
    };
  };
}

async function listPatients(
  parts: ProgrammeParts,
  checks: readonly Check[],
): Promise<readonly CheckedPatient[]> {
  const { patients, dataKey } = parts;
  const refs = new Set<string>();
  for (const { kind, key, sealed } of checks) {
    if (kind === 'patient') refs.add(key);
    if (sealed === null) continue;
    const { number } = JSON.parse(dataKey.decrypt(SMS_FIELD, sealed)) as { number: string };
    for (const { ref } of await patients.listHolders(number)) refs.add(ref);
  }
  const found = await Promise.all([...refs].map((ref) => patients.find(ref)));
  const distinct = new Map(found.flatMap((one) => (one === undefined ? [] : [[one.ref, one] as const])));
  return Promise.all([...distinct.values()].map((one) => withEncounters(parts, one)));
}

/** Starts the channels again for each invitation that has gone, or would go, to a number that is no longer the patient's. */
async function planReinvitations(
  { store, dataKey, clock }: ProgrammeParts,
  patients: readonly CheckedPatient[],
): Promise<readonly Statement[]> {
  const numbers = new Map(
    patients.flatMap((one) => [one.ref, ...one.mergedRefs].map((ref) => [ref, one.numbers] as const)),
  );
  const invitations = await store.read([INVITATIONS, JSON.stringify([...numbers.keys()])]);
  return invitations.flatMap(({ id, patientRef, deliveryId, sms, call }): Statement[] => {
    const content =
      sms === null ? dataKey.decrypt('outbound_calls.sealed', call ?? '') : dataKey.decrypt(SMS_FIELD, sms);
    const { number } = JSON.parse(content) as { number: string };
    return numbers.get(patientRef)?.includes(number) === true
      ? []
      : [[INVITE_AGAIN, nowOf(clock), id, deliveryId]];
  });
}

/** @returns Whether the query has found any checks. */
async function handleBatch(
  parts: ProgrammeParts,
  readChecks: () => Promise<readonly Check[]>,
): Promise<boolean> {
  const { store, his, patients, clock, timeZone } = parts;
  const checks = parts.isServing() ? await readChecks() : [];
  if (checks.length === 0 || !(await patients.load())) return false;
  await his.outreach.catchUp();
  const [rows, revised, settings, changed] = await Promise.all([
    store.read([ENROLLING]),
    store.read([REVISED]).then((found) => found.map(withPlan)),
    readProgrammeSettings(parts),
    listPatients(parts, checks),
  ]);
  const plans = rows.map(withPlan);
  const readFacts = await openFacts(parts, changed);
  const planRunning = (enrolment: Enrolment): readonly Statement[] => {
    const recurs = enrolment.plan.everyDays !== undefined;
    const newer = revised.find(
      (one) => one.planId === enrolment.planId && one.versionId !== enrolment.versionId,
    );
    const move = newer === undefined ? [] : planMove(parts, enrolment, newer);
    // The triggers that continue and end a recurring enrolment read its own version.
    if (newer !== undefined && recurs === (newer.plan.everyDays !== undefined))
      return [...move, ...planReschedule(parts, settings, enrolment, newer)];
    return [...move, ...(recurs ? planContacts(parts, settings, enrolment) : [])];
  };
  const planPatient = async (followed: CheckedPatient): Promise<readonly Statement[]> => {
    const { ref } = followed;
    const { added, current } = decideEnrolments(await readFacts(followed), plans, nowOf(clock), timeZone);
    return [
      ...added.flatMap((enrolment) => planAdd(parts, settings, ref, enrolment)),
      ...current.flatMap(({ id, endReason }) => planEnd(id, endReason, nowOf(clock))),
      ...current.filter(({ endReason }) => endReason === null).flatMap(planRunning),
    ];
  };
  const statements = (
    await Promise.all([planReinvitations(parts, changed), ...changed.map(planPatient)])
  ).flat();
  const handled = JSON.stringify(checks.map(({ kind, key, wallMs }) => [kind, key, wallMs]));
  await store.write([
    [ASSERT_PENDING, handled],
    [ASSERT_VERSIONS, JSON.stringify(plans.map(({ versionId }) => versionId))],
    [`DELETE FROM follow_up_checks WHERE ${OF_CHECKS}`, handled],
    ...statements,
  ]);
  return true;
}

/** Empties the queue of checks, which may take minutes. Only the job calls this. */
export async function updateEnrolments(parts: ProgrammeParts): Promise<void> {
  const readChecks = () => parts.store.read([`${CHECKS} ${FIRST_BATCH}` as const]);
  while (await retryIfChanged(() => handleBatch(parts, readChecks)));
}

/** Handles only the checks of these patients and their numbers. */
async function updatePatients(parts: ProgrammeParts, refs: readonly string[]): Promise<void> {
  const { store, patients, dataKey } = parts;
  const found = await Promise.all(refs.map((ref) => patients.find(ref)));
  const keys = found.flatMap((one) =>
    one ? [one.ref, ...one.mergedRefs, ...dataKey.hashes(one.number)] : [],
  );
  const readChecks = () => store.read([OF_PATIENTS, JSON.stringify([...refs, ...keys])]);
  while (await retryIfChanged(() => handleBatch(parts, readChecks)));
}

/** Reads contacts after any death, readmission or opt-out of their own patients has been applied to them. */
export async function listCurrent(
  parts: ProgrammeParts,
  ...condition: Statement
): Promise<readonly Contact[]> {
  const isPending = (await parts.store.read(['SELECT 1 FROM follow_up_checks LIMIT 1'])).length > 0;
  const updated = new Set<string>();
  // The job may handle a check at any moment, so only a reading after the update counts. It may find other patients.
  for (;;) {
    const contacts = await parts.contacts.list(...condition);
    const refs = contacts.map(({ patientRef }) => patientRef).filter((ref) => !updated.has(ref));
    if (!isPending || refs.length === 0) return contacts;
    await updatePatients(parts, refs);
    for (const ref of refs) updated.add(ref);
  }
}
