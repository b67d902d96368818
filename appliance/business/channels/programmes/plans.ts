/** Edits and approves plans. A draft never reaches a patient, and the next contact of every patient uses the version in force. */
import { lastDays, periodOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { questionHints } from '#cluster/schema/question-hints.js';
import type { Statement } from '#cluster/store/store-port.js';
import { prove } from '#cluster/store/proofs.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { type Actor } from '../../base/model/actor.js';
import { checkKnownDepartment } from '../../base/model/directory-lookups.js';
import { admit, readClinicMap } from '../../patients/access/index.js';
import { lacksClinics, type Outreach } from '../../patients/access/model/clinic-scope.js';
import { canHisFindById, canHisSupply } from '../../patients/access/his-features.js';
import { hasLink } from '../campaigns/campaign-messages.js';
import { OBSTACLE_HINTS, type Obstacle } from '../campaigns/model/obstacles.js';
import { readSmsObstacles } from '../sms/preview-sms.js';
import { surveySettings } from './after-contact/survey-settings.js';
import { listInherited, listSurveys, storeSurvey } from './after-contact/surveys.js';
import { findPlanProblem, isClinical, listObstacles, needsClinician, wordingOf } from './model/plan.js';
import { isRated } from './model/anonymity.js';
import { continueSeries, findStaleTranslation } from './model/versions.js';
import { manages, PLAN_MANAGERS, RESULT_READERS } from './model/roles.js';
import { findRepeatedRule, isSurvey, isSurveyId, sendsLinks } from './model/survey.js';
import { draftInvitation } from './patient-texts.js';
import { readProgrammeSettings } from './settings.js';
import type { EditedPlan, Plan, PlanView } from './schemas.js';
import { programmeHints } from './model/hints.js';

/** `authors` is a JSON array of the accounts that have saved the draft since the last approval. */
type PlanRow = ResultRow<typeof PLANS>;

const PLANS = `SELECT p.id, revision, draft, authors, version_id AS versionId, enrols_since_wall_ms IS NOT NULL AS isEnrolling /* number */,
    content, version, approved_by AS approvedBy /* string */, wall_ms AS approvedWallMs /* number */
  FROM follow_up_plans p LEFT JOIN follow_up_versions v ON v.id = p.version_id`;
const PATIENTS = `SELECT plan_id AS planId, COUNT(*) AS count FROM follow_up_enrolments INDEXED BY follow_up_enrolments_end
  WHERE ends_wall_ms > ? AND end_reason IS NULL GROUP BY plan_id`;
const SAVE = `INSERT INTO follow_up_plans (id, revision, draft, changed_wall_ms, authors) VALUES (?1, ?2 + 1, ?3, ?4, json_array(?5))
  ON CONFLICT DO UPDATE SET revision = ?2 + 1, draft = ?3, changed_wall_ms = ?4,
    authors = iif(instr(authors, json_quote(?5)), authors, json_insert(authors, '$[#]', ?5)) WHERE revision = ?2`;
const ADD_VERSION = `INSERT INTO follow_up_versions (id, plan_id, version, content, approved_by, wall_ms, proof)
  SELECT ?, id, (SELECT COUNT(*) + 1 FROM follow_up_versions WHERE plan_id = p.id), draft, ?, ?, ?
  FROM follow_up_plans p WHERE id = ? AND revision = ? ON CONFLICT DO NOTHING`;
/** The first approval starts the plan, if the connections can serve it. A later one leaves a paused plan paused. */
const USE_VERSION = `UPDATE follow_up_plans SET revision = revision + 1, version_id = ?1, changed_wall_ms = ?2, authors = '[]',
  enrols_since_wall_ms = iif(version_id IS NULL AND ?5, ?2, enrols_since_wall_ms) WHERE id = ?3 AND revision = ?4`;
const SWITCH = `UPDATE follow_up_plans SET enrols_since_wall_ms = iif(?1, COALESCE(enrols_since_wall_ms, ?2), NULL),
  changed_wall_ms = ?2 WHERE id = ?3`;

/** A recurring enrolment that has ended for another reason may continue at any time. */
const END_ALL = `UPDATE follow_up_enrolments SET end_reason = 'stopped', is_final = 1, changed_wall_ms = ?1
  WHERE plan_id = ?2 AND NOT is_final AND (ends_wall_ms > ?1
    OR version_id IN (SELECT id FROM follow_up_versions WHERE content ->> 'everyDays' IS NOT NULL))`;

const CHECK_ENROLLED = `INSERT INTO follow_up_checks SELECT 'patient', patient_ref, ?1 FROM follow_up_enrolments
  WHERE plan_id = ?2 AND end_reason IS NULL AND ends_wall_ms > ?1 ON CONFLICT DO NOTHING`;

const scheduleOf = ({ department, days, everyDays, validDays }: Plan): string =>
  JSON.stringify([department, days, everyDays, validDays]);

/** A plan enrols from the start of the day on which it begins, so the encounters that have arrived since are read again. */
function planCatchUp({ clock, timeZone }: ServiceContext): Statement {
  const sql = `INSERT INTO follow_up_checks SELECT 'patient', patient_ref, changed_wall_ms FROM his_items
    WHERE changed_wall_ms >= ? AND +kind = 'encounter' ON CONFLICT DO NOTHING`;
  return [sql, periodOf(lastDays(1, clock.wallMs(), timeZone), timeZone).from];
}

const parsePlan = (json: string): Plan => JSON.parse(json) as Plan;

export const outreachOf = ({ department, hisDepartments }: Plan): Outreach => ({
  departmentId: department,
  clinics: hisDepartments.length === 0 ? 'all' : hisDepartments,
});

/** The department of the version in force owns a plan, so that a draft cannot take it away. */
const ownerOf = ({ content, draft }: PlanRow): string => parsePlan(content ?? draft).department;

/** A survey after a call or chat has no owner, so only duty managers change it. */
function maySee(actor: Actor, row: PlanRow): boolean {
  const has = (role: string): boolean => actor.roles.some((one) => one === role);
  return isSurveyId(row.id)
    ? [...RESULT_READERS, 'integration'].some(has)
    : PLAN_MANAGERS.some(has) && manages(actor, ownerOf(row));
}

/** Returns the row that each survey of release 1.4 has just after its migration. */
async function listInheritedRows(context: ServiceContext): Promise<readonly PlanRow[]> {
  return listInherited(await surveySettings.read(context)).map(({ id, versionId, plan }) => ({
    id,
    revision: 1,
    draft: JSON.stringify(plan),
    authors: '[]',
    versionId,
    isEnrolling: 1,
    content: JSON.stringify(plan),
    version: 1,
    approvedBy: '',
    approvedWallMs: 0,
  }));
}

/** Gives an inherited survey its row, so that it can be changed. */
async function migrateBeforeChange(context: ServiceContext, id: string): Promise<void> {
  if (!isSurveyId(id)) return;
  const survey = listInherited(await surveySettings.read(context)).find((one) => one.id === id);
  if (survey !== undefined) await storeSurvey(context, survey);
}

/** @throws PANEL_BAD_REQUEST if another running survey follows the same calls or chats. */
async function checkRules(context: ServiceContext, id: string, { rules }: Plan): Promise<void> {
  if (rules === undefined) return;
  const surveys = await listSurveys(context, await surveySettings.read(context), 'read');
  const others = surveys.flatMap((one) => (one.id !== id && one.isRunning ? (one.plan.rules ?? []) : []));
  const at = rules.findIndex((rule) => others.some((other) => findRepeatedRule([other, rule]) >= 0));
  if (at >= 0) throw badField(`rules.${String(at)}.departmentId`, 'is used twice', programmeHints.oneRule.en);
}

/** Lists what the site lacks for any plan of this purpose. */
export async function readLacking(context: ServiceContext, plan: Pick<Plan, 'purpose'>): Promise<Obstacle[]> {
  const [hasEncounters, hasPatients, findSmsObstacle, settings] = await Promise.all([
    canHisSupply(context, 'followUp'),
    canHisFindById(context),
    readSmsObstacles(context),
    readProgrammeSettings(context),
  ]);
  const { hospital, trunks } = context.directory();
  // Without an address, a placeholder still shows whether SMS is enabled.
  const { publicUrl = 'https://example.org' } = settings;
  const sample = draftInvitation({ ...settings, publicUrl }, plan, { number: '', name: '张三' }, 'sample');
  const obstacles = [
    !hasEncounters && 'noEncounters',
    !hasPatients && 'noPatients',
    hospital === undefined && 'noHospitalName',
    trunks.length === 0 && 'noTrunk',
    settings.publicUrl === undefined && 'noLinkAddress',
    sample && findSmsObstacle(sample),
  ] as const;
  return obstacles.filter((one) => typeof one === 'string');
}

async function findObstacle(context: ServiceContext, plan: Plan): Promise<Obstacle | null> {
  if (isSurvey(plan)) {
    const { links } = (await surveySettings.read(context)).settings;
    return sendsLinks(plan) && links.url === undefined ? 'noLinkAddress' : null;
  }
  return listObstacles(plan, await readLacking(context, plan))[0] ?? null;
}

async function findRow(context: ServiceContext, id: string): Promise<PlanRow | undefined> {
  const [row] = await context.store.read([`${PLANS} WHERE p.id = ?`, id]);
  return (
    row ?? (isSurveyId(id) ? (await listInheritedRows(context)).find((one) => one.id === id) : undefined)
  );
}

/** @throws PANEL_NOT_FOUND, also for a plan of another department. */
async function getRow(context: ServiceContext, actor: Actor, id: string): Promise<PlanRow> {
  const row = await findRow(context, id);
  if (row === undefined || !manages(actor, ownerOf(row)))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'plan', id });
  return row;
}

/** Like `getPlan`, for a reader of the results. Returns undefined instead of throwing. */
export async function findPlan(context: ServiceContext, actor: Actor, id: string): Promise<Plan | undefined> {
  const row = await findRow(context, id);
  return row !== undefined && maySee(actor, row) ? parsePlan(row.content ?? row.draft) : undefined;
}

/** @throws PANEL_BAD_REQUEST if a department that the programme rates would learn who has said what. */
async function checkAnonymity(context: ServiceContext, plan: Plan): Promise<void> {
  if (isSurvey(plan)) {
    // Under a rule for all departments, `routeLowScore` keeps each department's own scores from it.
    const named = (plan.rules ?? []).flatMap((rule) => (rule.percent > 0 ? (rule.departmentId ?? []) : []));
    if (!named.includes(plan.lowScoreDepartment ?? '')) return;
    throw badField('lowScoreDepartment', 'is rated by this programme', programmeHints.ratedByRule.en);
  }
  const map = await readClinicMap(context);
  if (isRated(map, plan, plan.lowScoreDepartment ?? plan.department))
    throw badField('lowScoreDepartment', 'is rated by this programme', programmeHints.unratedDepartment.en);
  if (plan.channels.includes('agent') && isRated(map, plan, plan.department))
    throw badField('channels', 'would have the rated department ask', programmeHints.unratedCallers.en);
}

/** Returns the version in force, or else the draft. @throws PANEL_NOT_FOUND */
export async function getPlan(context: ServiceContext, actor: Actor, id: string): Promise<Plan> {
  const { content, draft } = await getRow(context, actor, id);
  return parsePlan(content ?? draft);
}

/** Lists the programmes of the actor's departments, and then the surveys after a call or chat. */
export async function listPlans(context: ServiceContext, actor: Actor): Promise<PlanView[]> {
  const { store, clock, accounts } = context;
  const [stored, inherited, counts, map, forClinical, forSatisfaction] = await Promise.all([
    store.readLatest([`${PLANS} ORDER BY p.rowid`]),
    listInheritedRows(context),
    store.readReplica([PATIENTS, nowOf(clock)]),
    readClinicMap(context),
    readLacking(context, { purpose: 'clinical' }),
    readLacking(context, { purpose: 'satisfaction' }),
  ]);
  const obstacleOf = async (plan: Plan) =>
    isSurvey(plan)
      ? findObstacle(context, plan)
      : (listObstacles(plan, isClinical(plan) ? forClinical : forSatisfaction)[0] ?? null);
  const views = [...stored, ...inherited.filter(({ id }) => stored.every((row) => row.id !== id))]
    .filter((row) => maySee(actor, row))
    .toSorted((a, b) => Number(isSurveyId(a.id)) - Number(isSurveyId(b.id)))
    .map(
      async ({
        id,
        revision,
        draft,
        authors,
        content,
        version,
        approvedBy,
        approvedWallMs,
        isEnrolling,
      }) => ({
        id,
        revision,
        // The corrections of the version in force must not be claimed again for the next edit.
        draft: { ...parsePlan(draft), ...(draft === content && { corrections: [] }) },
        needsApproval: draft !== content,
        isAuthor: (JSON.parse(authors) as string[]).includes(actor.accountId),
        approved:
          version === null
            ? null
            : {
                version,
                by: accounts.nameOf(approvedBy),
                wallMs: approvedWallMs,
                questions: parsePlan(content ?? draft).questions,
              },
        isEnrolling: isEnrolling === 1,
        lacksClinics: !isSurveyId(id) && lacksClinics(map, outreachOf(parsePlan(content ?? draft))),
        obstacle: await obstacleOf(parsePlan(content ?? draft)),
        patients: counts.find(({ planId }) => planId === id)?.count ?? 0,
      }),
    );
  return Promise.all(views);
}

/**
 * Saves a draft. Its revision is the one that was edited, or 0 for a new plan. Safe to repeat.
 * @throws PANEL_BAD_REQUEST, PANEL_NOT_FOUND, PANEL_CONFLICT
 */
export async function savePlan(
  context: ServiceContext,
  actor: Actor,
  id: string,
  { revision, corrections: claimed = [], ...plan }: EditedPlan,
): Promise<void> {
  if (isSurvey(plan) !== isSurveyId(id))
    throw badField('trigger', 'does not fit the ID', programmeHints.wholeHospital.en);
  const named = isSurvey(plan)
    ? (plan.rules ?? []).flatMap((rule) => rule.departmentId ?? [])
    : [plan.department];
  for (const department of named) checkKnownDepartment(context.directory(), department);
  if (!manages(actor, plan.department))
    throw badField('department', 'is not valid', requestHints.ownDepartment.en);
  const problem = findPlanProblem(plan);
  if (problem !== undefined)
    throw badField(problem.path, 'is not valid', { ...programmeHints, ...questionHints }[problem.hint].en);
  const { departments } = context.directory();
  const namesLowScores = isSurvey(plan) ? plan.lowScoreDepartment !== undefined : !isClinical(plan);
  if (namesLowScores && !departments.some((one) => one.id === plan.lowScoreDepartment))
    throw badField('lowScoreDepartment', 'is not valid', programmeHints.lowScores.en);
  await checkAnonymity(context, plan);
  await checkRules(context, id, plan);
  const linked = plan.questions.findIndex((question) => wordingOf(question).some((text) => hasLink(text)));
  if (linked >= 0 && !isClinical(plan))
    throw badField(`questions.${String(linked)}.texts.zh`, 'contains a link', programmeHints.noLink.en);
  const { content = null } = revision > 0 ? await getRow(context, actor, id) : {};
  if (content !== null && isClinical(parsePlan(content)) !== isClinical(plan))
    throw badField('purpose', 'cannot be changed', programmeHints.samePurpose.en);
  const inForce = content === null ? { questions: [] } : parsePlan(content);
  const { series, corrections } = continueSeries(inForce, plan, claimed);
  const stale = findStaleTranslation(inForce, plan, corrections);
  if (stale >= 0)
    throw badField(`questions.${String(stale)}.texts.en`, 'is unchanged', programmeHints.staleTranslation.en);
  const draft = JSON.stringify({
    ...plan,
    ...(corrections.length > 0 && { corrections }),
    ...(Object.keys(series).length > 0 && { series }),
    owner: 'department',
  });
  await migrateBeforeChange(context, id);
  await context.store.write([[SAVE, id, revision, draft, nowOf(context.clock), actor.accountId]]);
  if ((await findRow(context, id))?.draft !== draft) throw requestErrors.PANEL_CONFLICT({ what: 'the plan' });
}

/** @param mayEnrol Decides whether a first version begins to enrol. */
async function putInForce(
  context: ServiceContext,
  actor: Actor,
  { id, revision, draft: content, content: replaced }: PlanRow,
  mayEnrol: (obstacle: Obstacle | null) => boolean,
): Promise<number> {
  const draft = parsePlan(content);
  const work = { ...outreachOf(draft), owner: 'department' } as const;
  if (isSurvey(draft)) await checkRules(context, id, draft);
  else admit(context, 'approvePlan', { actor, map: await readClinicMap(context), work }, { subject: id });
  await checkAnonymity(context, draft);
  const canStart = mayEnrol(await findObstacle(context, draft));
  const [versionId, nowWallMs] = [context.nextId(), nowOf(context.clock)];
  const proof = prove(context.dataKey, 'follow_up_versions', {
    id: versionId,
    content,
    approved_by: actor.accountId,
  });
  const movesPatients = replaced !== null && scheduleOf(parsePlan(replaced)) !== scheduleOf(draft);
  await context.store.write([
    [ADD_VERSION, versionId, actor.accountId, nowWallMs, proof, id, revision],
    [USE_VERSION, versionId, nowWallMs, id, revision, Number(canStart)],
    planCatchUp(context),
    ...(movesPatients ? [[CHECK_ENROLLED, nowWallMs, id] satisfies Statement] : []),
  ]);
  const after = await findRow(context, id);
  if (after?.versionId !== versionId) throw requestErrors.PANEL_CONFLICT({ what: 'the plan' });
  return after.version ?? 0;
}

/**
 * Puts the draft in force, and returns the number of its version.
 * @param revision The one that the clinician has read.
 * @param checkSecondPerson Throws unless the actor counts as a second person to these authors.
 * @throws PANEL_NOT_FOUND, PANEL_BAD_REQUEST, PANEL_CONFLICT, PATIENT_CLINICS_NOT_MAPPED, PATIENT_OTHER_DEPARTMENT
 */
export async function approvePlan(
  context: ServiceContext,
  actor: Actor,
  id: string,
  revision: number,
  checkSecondPerson: (authorIds: readonly string[]) => void,
): Promise<number> {
  // Every check is made on one reading of the row, whose revision the write then demands.
  const row = await findRow(context, id);
  checkSecondPerson(JSON.parse(row?.authors ?? '[]') as string[]);
  if (row === undefined || !manages(actor, ownerOf(row)))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'plan', id });
  if (row.revision !== revision) throw requestErrors.PANEL_CONFLICT({ what: 'the plan' });
  const draft = parsePlan(row.draft);
  if (!actor.departments.includes(draft.department))
    throw badField('department', 'is not a department of the clinician', requestHints.ownDepartment.en);
  if (row.authors === '[]')
    throw badField('revision', 'the draft has no known author', programmeHints.secondEditor.en);
  return putInForce(context, actor, row, (obstacle) => obstacle === null);
}

/**
 * Puts the draft of a satisfaction programme in force. With the templates' wording, it needs no second person.
 * @throws The errors of `approvePlan`. PANEL_BAD_REQUEST also names what a channel lacks.
 */
export async function startPlan(
  context: ServiceContext,
  actor: Actor,
  id: string,
  revision: number,
): Promise<number> {
  const row = await getRow(context, actor, id);
  if (row.revision !== revision) throw requestErrors.PANEL_CONFLICT({ what: 'the plan' });
  const draft = parsePlan(row.draft);
  if (needsClinician(draft))
    throw badField('questions', 'are clinical, or not those of a template', programmeHints.approveFirst.en);
  if (!manages(actor, draft.department))
    throw badField('department', 'is not valid', requestHints.ownDepartment.en);
  if (!isSurvey(draft) && lacksClinics(await readClinicMap(context), outreachOf(draft)))
    throw badField('department', 'lacks the clinics', programmeHints.lacksClinics.en);
  return putInForce(context, actor, row, (obstacle) => {
    if (obstacle === null) return true;
    throw badField(
      obstacle === 'noEncounters' ? 'trigger' : 'channels',
      'cannot be used',
      OBSTACLE_HINTS[obstacle].en,
    );
  });
}

/**
 * Pauses or resumes the enrolment. The patients who are enrolled are still followed.
 * @throws PANEL_NOT_FOUND, PANEL_BAD_REQUEST
 */
export async function setEnrolling(
  context: ServiceContext,
  actor: Actor,
  id: string,
  isEnrolling: boolean,
): Promise<void> {
  const { content } = await getRow(context, actor, id);
  if (content === null)
    throw badField('isEnrolling', 'the plan has no version', programmeHints.startFirst.en);
  const obstacle = isEnrolling ? await findObstacle(context, parsePlan(content)) : null;
  if (obstacle !== null)
    throw badField('isEnrolling', 'the plan cannot be carried out', OBSTACLE_HINTS[obstacle].en);
  if (isEnrolling) await checkRules(context, id, parsePlan(content));
  await migrateBeforeChange(context, id);
  await context.store.write([[SWITCH, Number(isEnrolling), nowOf(context.clock), id], planCatchUp(context)]);
}

/**
 * Pauses the enrolment, and ends that of every patient for good. The job then closes their contacts, and an outbox drops what waits.
 * @throws PANEL_NOT_FOUND
 */
export async function endPlan(context: ServiceContext, actor: Actor, id: string): Promise<void> {
  await getRow(context, actor, id);
  await migrateBeforeChange(context, id);
  const nowWallMs = nowOf(context.clock);
  await context.store.write([
    [SWITCH, 0, nowWallMs, id],
    [END_ALL, nowWallMs, id],
  ]);
}
