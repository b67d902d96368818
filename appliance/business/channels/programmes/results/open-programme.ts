/** Decides what a user may read of a programme's results, and lists the series of its questions. */
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { ServiceContext } from '../../../base/context.js';
import { scopeParameterOf, type Actor } from '../../../base/model/actor.js';
import { membershipsOf } from '../../../base/model/roles.js';
import { readClinicMap } from '../../../patients/access/index.js';
import { isRated } from '../model/anonymity.js';
import { monthOf, type Rated } from '../model/figures.js';
import { isClinical } from '../model/plan.js';
import { isSurvey } from '../model/survey.js';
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
  const plan = await findPlan(context, actor, id);
  if (plan === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'programme', id });
  const sql = 'SELECT content FROM follow_up_versions WHERE plan_id = ? ORDER BY version DESC';
  const [rows, map] = await Promise.all([context.store.readLatest([sql, id]), readClinicMap(context)]);
  const versions = [plan, ...rows.map(({ content }) => JSON.parse(content) as Plan)];
  // An earlier version may have rated another department.
  const isReaderRated = versions.some((version) =>
    membershipsOf(actor).some((one) => isRated(map, version, one)),
  );
  const validDays = Math.max(...versions.map((one) => one.validDays));
  const openMonth = monthOf(addDays(dayOf(context.clock.wallMs(), context.timeZone), -validDays));
  const purpose = isClinical(plan) ? 'clinical' : 'satisfaction';
  return {
    id,
    name: plan.name,
    kind: isSurvey(plan) ? 'survey' : purpose,
    questions: listSeries(versions),
    rated: RATED_BY[plan.trigger],
    scope: isSurvey(plan) ? scopeParameterOf(actor) : null,
    closedUntil: isReaderRated ? addDays(openMonth, -1) : null,
    validDays,
  };
}
