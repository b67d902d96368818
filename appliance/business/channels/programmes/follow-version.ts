/** Moves running enrolments to the days and the department of a newer version (docs/adr/0184). */
import { nowOf } from '#cluster/base/clock.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Enrolment } from './model/decide-enrolments.js';
import { isClinical } from './model/plan.js';
import { contactHoursAt, windowsOf } from './model/schedule.js';
import type { ProgrammeParts } from './parts.js';
import type { ProgrammeSettings, Plan } from './schemas.js';

export const REVISED = `SELECT p.id AS planId, v.id AS versionId, content, wall_ms AS approvedWallMs
  FROM follow_up_plans p JOIN follow_up_versions v ON v.id = version_id WHERE version > 1`;

const MOVE = `UPDATE follow_up_enrolments SET department = ?1, changed_wall_ms = ?2 WHERE id = ?3 AND department <> ?1`;
/** The row stays, so that a merge or a restore does not bring it back. It expires, so that `planEnd` does not reopen it. */
const CANCEL = `UPDATE follow_up_contacts SET revision = revision + 1, changed_wall_ms = ?1, state = 'cancelled', expires_wall_ms = ?1,
    due_wall_ms = NULL
  WHERE enrolment_id = ?2 AND state = 'scheduled' AND opens_wall_ms > ?3 AND day NOT IN (SELECT value FROM json_each(?4))`;
const SCHEDULE = `INSERT INTO follow_up_contacts (id, enrolment_id, day, opens_wall_ms, expires_wall_ms, due_wall_ms, changed_wall_ms)
  VALUES (?1 || '-' || CAST(?2 AS INTEGER), ?1, ?2, ?3, ?4, ?5, ?6)
  ON CONFLICT DO UPDATE SET revision = revision + 1, changed_wall_ms = ?6, state = 'scheduled', expires_wall_ms = ?4, due_wall_ms = ?5
    WHERE step = 0 AND state IN ('scheduled', 'cancelled') AND expires_wall_ms <> ?4`;
const LAST_EXPIRY = '(SELECT MAX(expires_wall_ms) FROM follow_up_contacts WHERE enrolment_id = ?2)';
const SET_END = `UPDATE follow_up_enrolments SET ends_wall_ms = ${LAST_EXPIRY}, changed_wall_ms = ?1
  WHERE id = ?2 AND ends_wall_ms <> ${LAST_EXPIRY}`;

interface InForce {
  readonly plan: Plan;
  readonly approvedWallMs: number;
}

/** The department of a satisfaction programme decides which departments an answer rates, so it stays. */
export function planMove(
  { clock }: ProgrammeParts,
  { id }: Enrolment,
  { plan }: InForce,
): readonly Statement[] {
  return isClinical(plan) ? [[MOVE, plan.department, nowOf(clock), id]] : [];
}

/** Replaces the questionnaires that open after the approval, which both sites derive alike. Safe to repeat. */
export function planReschedule(
  { clock, timeZone }: ProgrammeParts,
  settings: ProgrammeSettings,
  { id, day }: Enrolment,
  { plan, approvedWallMs }: InForce,
): readonly Statement[] {
  const nowWallMs = nowOf(clock);
  const windows = windowsOf(plan, day, nowWallMs, timeZone);
  return [
    [CANCEL, nowWallMs, id, approvedWallMs, JSON.stringify(windows.map((one) => one.day))],
    ...windows
      .filter(({ opensWallMs, expiresWallMs }) => opensWallMs > approvedWallMs && expiresWallMs > nowWallMs)
      .map(({ day: count, opensWallMs, expiresWallMs }): Statement => {
        const dueWallMs = contactHoursAt(settings, opensWallMs, timeZone).fromWallMs;
        return [SCHEDULE, id, count, opensWallMs, expiresWallMs, dueWallMs, nowWallMs];
      }),
    [SET_END, nowWallMs, id],
  ];
}
