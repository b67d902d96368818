/** Presents the answers of a plan, and those of a survey after a call or chat, in one shape. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { ServiceContext } from '../../../base/context.js';
import { scopeParameterOf, type Actor } from '../../../base/model/actor.js';
import { ContactStore } from '../contact-store.js';
import { figureKeyOf } from '../model/figure-key.js';
import { isClinical } from '../model/plan.js';
import { PLAN_MANAGERS } from '../model/roles.js';
import { getPlan } from '../plans.js';
import type { Plan } from '../schemas.js';
import { listResponses, readSurveySettings } from '../after-contact/index.js';
import { RESULT_READERS } from '../after-contact/model/roles.js';
import { ANSWERS_MIN, SURVEY_PREFIX, type Rated } from '../model/figures.js';
import type { Remark } from './schemas.js';

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface ResultSource {
  readonly name: string;
  /** Keyed as in the column `question`. A question that is no longer asked is not `isCurrent`. */
  readonly questions: ReadonlyMap<string, { readonly question: Question; readonly isCurrent: boolean }>;
  readonly rated: readonly Rated[];
  /** The end of the last month whose answers can no longer change. Null if the reader may see each answer anyway. */
  readonly closedUntil: string | null;
  /** The parameter `?1` of both queries. `?2` and `?3` are the period. */
  readonly key: string;
  /** The answers to the question `?4`: `wall_ms`, `value`, `worth`, and a column for each of `rated`. */
  readonly answers: string;
  /** One row for each questionnaire that was due: `channel`, `is_answered` and `is_complete`. */
  readonly contacts: string;
  readonly listRemarks: (period: Period) => Promise<readonly Remark[]>;
}

export const monthOf = (day: string): string => `${day.slice(0, 'YYYY-MM'.length)}-01`;

const REMARKS_READ = 500;
const OF_SURVEY = `questionnaire_id = ?1 ->> 0 AND offered_wall_ms BETWEEN ?2 AND ?3
  AND (?1 ->> 1 IS NULL OR department IN (SELECT value FROM json_each(?1 ->> 1)))`;
/** A keypad survey has no remarks. */
const LATEST_FORMS = `questionnaire_id = ?3 AND offered_wall_ms BETWEEN ?4 AND ?5 AND channel <> 'call'
  ORDER BY offered_wall_ms DESC LIMIT ${String(REMARKS_READ)}`;

/** The remarks of a clinical plan are in its patients' records. Those of a few patients could be told apart. */
async function listPlanRemarks(
  context: ServiceContext,
  id: string,
  { from, to }: Period,
): Promise<readonly Remark[]> {
  const contacts = await new ContactStore(context).list(
    `c.id IN (SELECT c.id FROM follow_up_enrolments e CROSS JOIN follow_up_contacts c ON enrolment_id = e.id
      WHERE plan_id = ? AND answer_count > 0 AND opens_wall_ms BETWEEN ? AND ? ORDER BY e.day DESC LIMIT ?)`,
    id,
    from,
    to,
    REMARKS_READ,
  );
  const months = Map.groupBy(contacts, ({ opensWallMs }) => monthOf(dayOf(opensWallMs, context.timeZone)));
  const texts = [...months.values()]
    .flatMap((month) => (month.length < ANSWERS_MIN ? [] : month))
    .flatMap(({ plan, answers }) =>
      answers.filter(({ questionId }) =>
        plan.questions.some((one) => one.id === questionId && kindOf(one) === 'comment'),
      ),
    )
    .flatMap(({ value }) => value || []);
  // They are sorted by their text, because the order of time would help to tell who has written them.
  return texts.toSorted().map((text) => ({ text }));
}

async function getPlanSource(context: ServiceContext, actor: Actor, id: string): Promise<ResultSource> {
  const plan = await getPlan(context, actor, id);
  const sql = 'SELECT content FROM follow_up_versions WHERE plan_id = ? ORDER BY version DESC';
  const versions = (await context.store.readLatest([sql, id])).map(
    ({ content }) => JSON.parse(content) as Plan,
  );
  const earlier = versions.flatMap((one) => one.questions);
  const today = dayOf(context.clock.wallMs(), context.timeZone);
  const openMonth = monthOf(addDays(today, -Math.max(...[plan, ...versions].map((one) => one.validDays))));
  const questions = new Map<string, { question: Question; isCurrent: boolean }>();
  for (const question of [...plan.questions, ...earlier]) {
    const key = figureKeyOf(question);
    if (kindOf(question) !== 'comment' && !questions.has(key))
      questions.set(key, { question, isCurrent: plan.questions.includes(question) });
  }
  return {
    name: plan.name,
    questions,
    rated: (
      { discharge: ['department', 'ward', 'doctor'], visit: ['department', 'doctor'], list: [] } as const
    )[plan.trigger],
    closedUntil: isClinical(plan) ? null : addDays(openMonth, -1),
    key: id,
    answers:
      'SELECT * FROM follow_up_figures WHERE plan_id = ?1 AND wall_ms BETWEEN ?2 AND ?3 AND question = ?4',
    contacts: `SELECT channel, answer_count > 0 AS is_answered, answer_count > 0 AND state = 'answered' AS is_complete
      FROM follow_up_enrolments e CROSS JOIN follow_up_contacts c ON enrolment_id = e.id
      WHERE plan_id = ?1 AND opens_wall_ms BETWEEN ?2 AND ?3 AND (step > 0 OR state NOT IN ('scheduled', 'cancelled', 'duplicate'))`,
    listRemarks: (period) => (isClinical(plan) ? Promise.resolve([]) : listPlanRemarks(context, id, period)),
  };
}

async function findSurveySource(
  context: ServiceContext,
  actor: Actor,
  id: string,
): Promise<ResultSource | undefined> {
  const survey = (await readSurveySettings(context)).settings.questionnaires.find((one) => one.id === id);
  if (survey === undefined) return undefined;
  const counted = survey.questions.filter((question) => kindOf(question) !== 'comment');
  const value = `answers ->> ('$."' || ?4 || '"')`;
  return {
    name: survey.name,
    questions: new Map(counted.map((question) => [question.id, { question, isCurrent: true }])),
    rated: ['department', 'agent'],
    closedUntil: null,
    key: JSON.stringify([id, scopeParameterOf(actor)]),
    answers: `SELECT offered_wall_ms AS wall_ms, ${value} AS value, ${value} AS worth, department, agent
      FROM survey_responses WHERE ${OF_SURVEY} AND ${value} IS NOT NULL`,
    contacts: `SELECT 'after.' || channel AS channel, score IS NOT NULL AS is_answered, score IS NOT NULL AS is_complete
      FROM survey_responses WHERE ${OF_SURVEY}`,
    listRemarks: async ({ from, to }) =>
      (await listResponses(context, actor, LATEST_FORMS, id, from, to)).flatMap(({ comment, contactId }) =>
        comment === '' ? [] : { text: comment, contactId },
      ),
  };
}

/** @throws PANEL_NOT_FOUND, also for a programme that the actor's roles or departments do not cover. */
export async function getSource(context: ServiceContext, actor: Actor, id: string): Promise<ResultSource> {
  const isSurvey = id.startsWith(SURVEY_PREFIX);
  const readers = isSurvey ? ([...RESULT_READERS, 'integration'] as const) : PLAN_MANAGERS;
  const mayRead = readers.some((role) => actor.roles.includes(role));
  if (mayRead && !isSurvey) return getPlanSource(context, actor, id);
  const source = mayRead ? await findSurveySource(context, actor, id.slice(SURVEY_PREFIX.length)) : undefined;
  if (source === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'programme', id });
  return source;
}
