/**
 * Derives `programme_figures` from the answers, so that SQL can count them. A row has the department, ward, doctor or agent
 * that is rated, and nothing that leads back to the patient.
 */
import { dayOf, periodOf } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Encounter } from '#cluster/contracts/patient.js';
import { kindOf, type Answer } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { surveySettings } from './after-contact/survey-settings.js';
import { listInherited, planInheritedVersion } from './after-contact/surveys.js';
import type { Contact } from './contact-store.js';
import { SURVEY_PREFIX } from './model/survey.js';
import { seriesOf, type Version } from './model/versions.js';
import type { ProgrammeParts } from './parts.js';

const BATCH = 100;
/** `?1` says whether contacts can be counted, which needs the patient index. */
const UNTALLIED =
  `SELECT contact_id AS id, revision FROM programme_untallied LEFT JOIN follow_up_contacts ON id = contact_id
  WHERE ?1 OR id IS NULL LIMIT ${String(BATCH)}` as const;
/** A response that does not name its version is counted under the first one that is recorded, which is the survey at the upgrade. */
const RESPONSES =
  `SELECT contact_id AS id, '${SURVEY_PREFIX}' || questionnaire_id AS surveyId /* string */, offered_wall_ms AS wallMs, department, agent, answers /* string */,
    (SELECT content FROM follow_up_versions v WHERE plan_id = '${SURVEY_PREFIX}' || questionnaire_id
      AND IFNULL(v.id = asked_version_id, true) ORDER BY version LIMIT 1) AS content /* string | null */
  FROM survey_responses WHERE contact_id IN ${LISTED} AND answers IS NOT NULL` as const;
/** A contact that has changed since it was read stays in the queue, and keeps the figures that another node has derived. */
const IS_UNCHANGED = '(SELECT revision FROM follow_up_contacts WHERE id = ?1) IS ?2';
const REMOVE = `DELETE FROM programme_figures WHERE ${IS_UNCHANGED} AND programme_id = ?3 AND wall_ms = ?4 AND response = ?5
  AND series IN (SELECT value FROM json_each(?6))`;
/** An answer that release 1.4 has counted stays with the ward and the doctor that it had then. */
const ADD = `INSERT INTO programme_figures SELECT ?3, figure.value ->> 0, ?4, ?5, figure.value ->> 1, figure.value ->> 2,
    IFNULL(department, ?7), IFNULL(ward, ?8), IFNULL(doctor, ?9), ?10
  FROM json_each(?6) figure LEFT JOIN (SELECT department, ward, doctor FROM follow_up_figures WHERE response = ?5 LIMIT 1)
  WHERE ${IS_UNCHANGED}`;
const DEQUEUE = `DELETE FROM programme_untallied WHERE contact_id = ?1 AND ${IS_UNCHANGED}`;

const partyOf = (id = '', name = ''): string | null => (id + name === '' ? null : `${id || name}^${name}`);

/** The place of an outpatient visit is its clinic. */
function ratedIn({ isInpatient, department, ward, doctor, doctorId }: Partial<Encounter> = {}) {
  const place = partyOf(ward, ward);
  const service = partyOf(department?.code, department?.name);
  return [
    isInpatient === true ? service : (service ?? place),
    isInpatient === true ? place : null,
    partyOf(doctorId, doctor),
    null,
  ];
}

/**
 * @param row The parameters `?1` to `?5`.
 * @param rated The department, ward, doctor and agent.
 */
function planFigures(
  row: readonly (string | number | null)[],
  version: Version,
  answers: readonly Answer[],
  rated: readonly (string | null)[],
): readonly Statement[] {
  const figures = version.questions.flatMap((question) => {
    const { value = '', score = 0 } = answers.find(({ questionId }) => questionId === question.id) ?? {};
    if (value === '' || kindOf(question) === 'comment') return [];
    return [
      [seriesOf(version, question), Number(value), kindOf(question) === 'choice' ? score : Number(value)],
    ];
  });
  return [
    [REMOVE, ...row, JSON.stringify(version.questions.map((one) => seriesOf(version, one)))],
    [ADD, ...row, JSON.stringify(figures), ...rated],
  ];
}

async function planContact(
  { his, patients }: ProgrammeParts,
  contact: Contact,
): Promise<readonly Statement[]> {
  const { id, revision, planId, plan, answers, opensWallMs } = contact;
  const followed = await patients.find(contact.patientRef);
  const rated = ratedIn(followed && (await patients.findAnchor(followed, contact)));
  return planFigures(
    [id, revision, planId, opensWallMs, his.outreach.keys.hash('response', id)],
    plan,
    answers,
    rated,
  );
}

async function planResponses(parts: ProgrammeParts, ids: string): Promise<readonly Statement[]> {
  const rows = await parts.store.read([RESPONSES, ids]);
  const unrecorded = new Set(rows.flatMap(({ surveyId, content }) => (content === null ? surveyId : [])));
  const surveys = unrecorded.size === 0 ? [] : listInherited(await surveySettings.read(parts));
  const figures = rows.flatMap(({ id, surveyId, wallMs, department, agent, answers, content }) => {
    const version =
      content === null ? surveys.find((one) => one.id === surveyId)?.plan : (JSON.parse(content) as Version);
    const day = dayOf(wallMs, parts.timeZone);
    const row = [id, null, surveyId, periodOf([day, day], parts.timeZone).from, sha256Of(id).slice(0, 22)];
    const given = Object.entries(JSON.parse(answers) as Record<string, number>).map(
      ([questionId, value]) => ({
        questionId,
        value: String(value),
      }),
    );
    return version === undefined ? [] : planFigures(row, version, given, [department, null, null, agent]);
  });
  return [
    ...surveys.flatMap((one) => (unrecorded.has(one.id) ? [planInheritedVersion(parts, one)] : [])),
    ...figures,
  ];
}

/** Handles one batch. Safe to run on both nodes at once. @returns Whether there was one. */
export async function tallyAnswers(parts: ProgrammeParts, hasIndex: boolean): Promise<boolean> {
  const queued = await parts.store.read([UNTALLIED, Number(hasIndex)]);
  if (queued.length === 0) return false;
  const ids = JSON.stringify(queued.map(({ id }) => id));
  const contacts = await parts.contacts.list(`c.id IN ${LISTED}`, ids);
  const figures = await Promise.all([
    planResponses(parts, ids),
    ...contacts.map((one) => planContact(parts, one)),
  ]);
  await parts.store.write([
    ...figures.flat(),
    ...queued.map(({ id, revision }): Statement => [DEQUEUE, id, revision]),
  ]);
  return true;
}
