/** Decides what a user may read of a programme's results, and lists the series of its questions. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { ServiceContext } from '../../../base/context.js';
import { scopeParameterOf, type Actor } from '../../../base/model/actor.js';
import { readClinicMap } from '../../../patients/access/index.js';
import { readSurveySettings } from '../after-contact/survey-settings.js';
import { isRated } from '../model/anonymity.js';
import { monthOf, SURVEY_PREFIX, type Rated } from '../model/figures.js';
import { isClinical } from '../model/plan.js';
import { PLAN_MANAGERS, RESULT_READERS } from '../model/roles.js';
import { seriesOf, type Version } from '../model/versions.js';
import { findPlan } from '../plans.js';
import type { Plan } from '../schemas.js';

const RATED_BY = {
  discharge: ['department', 'ward', 'doctor'],
  visit: ['department', 'doctor'],
  list: [],
  contact: ['department', 'agent'],
} as const;

export interface Series {
  readonly series: string;
  /** The question's ID while it is asked in these words, and `series` afterwards. */
  readonly key: string;
  readonly question: Question;
}

export interface Programme {
  readonly id: string;
  readonly name: string;
  readonly kind: 'clinical' | 'satisfaction' | 'survey';
  readonly questions: readonly Series[];
  readonly rated: readonly Rated[];
  /** The departments whose answers the user may read, as a JSON array. Null for all. */
  readonly scope: string | null;
  /** For a user whom the programme rates: the end of the last month whose answers can no longer change. Otherwise null. */
  readonly closedUntil: string | null;
  /** The longest time for which one of its questionnaires is open. */
  readonly validDays: number;
}

/** Lists those in force first. A corrected question has its latest spelling. */
function listSeries(versions: readonly Version[]): readonly Series[] {
  const all = versions.flatMap((version, at) =>
    version.questions
      .filter((question) => kindOf(question) !== 'comment')
      .map((question) => {
        const series = seriesOf(version, question);
        return { series, key: at === 0 ? question.id : series, question };
      }),
  );
  return [...Map.groupBy(all, ({ series }) => series).values()].flatMap((same) => same.slice(0, 1));
}

/** @throws PANEL_NOT_FOUND, also for a programme that the actor's roles or departments do not cover. */
export async function openProgramme(context: ServiceContext, actor: Actor, id: string): Promise<Programme> {
  const isSurvey = id.startsWith(SURVEY_PREFIX);
  const surveys = isSurvey ? (await readSurveySettings(context)).settings.questionnaires : [];
  const plan = await findPlan(context, actor, id);
  const current = plan ?? surveys.find((one) => SURVEY_PREFIX + one.id === id);
  const readers = isSurvey ? ([...RESULT_READERS, 'integration'] as const) : PLAN_MANAGERS;
  if (current === undefined || !readers.some((role) => actor.roles.includes(role)))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'programme', id });
  const sql = 'SELECT content FROM follow_up_versions WHERE plan_id = ? ORDER BY version DESC';
  const rows = await context.store.readLatest([sql, id]);
  const versions = [current, ...rows.map(({ content }) => JSON.parse(content) as Version)];
  const common = { id, name: current.name, questions: listSeries(versions) };
  if (plan === undefined)
    return {
      ...common,
      kind: 'survey',
      rated: RATED_BY.contact,
      scope: scopeParameterOf(actor),
      closedUntil: null,
      validDays: 0,
    };
  const plans = versions as readonly Plan[];
  const map = await readClinicMap(context);
  // An earlier version may have reached the clinics of another department.
  const isReaderRated = plans.some((version) => actor.departments.some((one) => isRated(map, version, one)));
  const validDays = Math.max(...plans.map((one) => one.validDays));
  const openMonth = monthOf(addDays(dayOf(context.clock.wallMs(), context.timeZone), -validDays));
  return {
    ...common,
    kind: isClinical(plan) ? 'clinical' : 'satisfaction',
    rated: RATED_BY[plan.trigger],
    scope: null,
    closedUntil: isReaderRated ? addDays(openMonth, -1) : null,
    validDays,
  };
}
