/** The results of programmes (docs/developer/programmes.md). A questionnaire belongs to the day on which it has opened. */
import { addDays, dayOf, isDay, listDays, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { badField } from '#cluster/base/request-errors.js';
import { choicesOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { ServiceContext } from '../../../base/context.js';
import type { Actor } from '../../../base/model/actor.js';
import { programmeHints } from '../model/hints.js';
import { listResponses } from '../after-contact/read-responses.js';
import { ContactStore } from '../contact-store.js';
import {
  ANSWERS_MIN,
  decideShown,
  figuresOf,
  monthOf,
  rank,
  withholdFew,
  type Cell,
} from '../model/figures.js';
import type { QuestionResult, Ranking, Remark, ResultDays, ResultFilter, Results } from './schemas.js';
import { openProgramme, type Programme, type Series } from './open-programme.js';

const SUMS =
  'COUNT(*) AS answers /* number */, SUM(worth) AS worth /* number */, SUM(value >= 4) AS high /* number */';
const IN_SCOPE = '(?4 IS NULL OR department IN (SELECT value FROM json_each(?4)))';
/** In these queries `?1` is the programme, `?2` and `?3` are the period, and `?4` is the user's scope. */
const ANSWERS = `programme_figures WHERE programme_id = ?1 AND wall_ms BETWEEN ?2 AND ?3 AND ${IN_SCOPE} AND series = ?5`;
const CONTACTS = `follow_up_enrolments e CROSS JOIN follow_up_contacts c ON enrolment_id = e.id
  WHERE plan_id = ?1 AND opens_wall_ms BETWEEN ?2 AND ?3`;
const RESPONSES = `survey_responses WHERE 'survey.' || questionnaire_id = ?1 AND offered_wall_ms BETWEEN ?2 AND ?3 AND ${IN_SCOPE}`;
const REACH = {
  plan: `SELECT IFNULL(channel, '') AS channel /* string */, COUNT(*) AS due, SUM(answer_count > 0) AS answered /* number */,
      SUM(answer_count > 0 AND state = 'answered') AS completed /* number */
    FROM ${CONTACTS} AND ${IN_SCOPE} AND (step > 0 OR state NOT IN ('scheduled', 'cancelled', 'duplicate')) GROUP BY 1`,
  survey: `SELECT 'after.' || channel AS channel /* string */, COUNT(*) AS due, COUNT(score) AS answered /* number */, COUNT(score) AS completed /* number */
    FROM ${RESPONSES} GROUP BY 1`,
} as const;
const WAITING = {
  plan: `SELECT COUNT(*) AS answers, MAX(opens_wall_ms) AS last /* number | null */ FROM ${CONTACTS} AND ${IN_SCOPE} AND answer_count > 0`,
  survey: `SELECT COUNT(*) AS answers, MAX(offered_wall_ms) AS last /* number | null */ FROM ${RESPONSES} AND score IS NOT NULL`,
} as const;
const REMARKS_READ = 500;

interface Period {
  readonly from: number;
  readonly to: number;
}

interface Query {
  readonly context: ServiceContext;
  readonly source: Programme;
  readonly reachPeriod: Period;
  /** That of the figures and the remarks. */
  readonly period: Period;
  /** The first day of each point of the trends. */
  readonly periods: readonly string[];
  /** SQL for the position of an answer in `periods`. */
  readonly point: string;
}

async function openQuery(
  context: ServiceContext,
  actor: Actor,
  id: string,
  { from, to }: ResultDays,
): Promise<Query> {
  if (!isDay(from) || !isDay(to) || to < from || Date.parse(to) - Date.parse(from) > 731 * DAY_MS)
    throw badField('to', 'is not valid', programmeHints.twoYears.en);
  const source = await openProgramme(context, actor, id);
  const { closedUntil } = source;
  const { timeZone } = context;
  if (closedUntil === null) {
    const days = listDays([from, to]);
    const stepDays = days.length > 31 ? 7 : 1;
    const period = periodOf([from, to], timeZone);
    const periods = days.filter((_, at) => at % stepDays === 0);
    const point = `CAST((wall_ms - ?2) / ${String(stepDays * DAY_MS)} AS INTEGER)`;
    return { context, source, reachPeriod: period, period, periods, point };
  }
  // Two readings that differ by a few answers would reveal them, whether the period or the time of asking differs.
  const [first, last] = [monthOf(from), addDays(monthOf(addDays(monthOf(to), 31)), -1)];
  const periods = listDays([first, last]).filter((day) => day === monthOf(day) && day < closedUntil);
  const starts = periods.slice(1).map((day) => periodOf([day, day], timeZone).from);
  return {
    context,
    source,
    reachPeriod: periodOf([first, last], timeZone),
    period: periodOf([first, last < closedUntil ? last : closedUntil], timeZone),
    periods,
    point: ['0', ...starts.map((wallMs) => `(wall_ms >= ${String(wallMs)})`)].join(' + '),
  };
}

/** The average of a choice is that of its scores. */
const hasAverage = (question: Question): boolean =>
  kindOf(question) !== 'choice' || choicesOf(question).some(({ score }) => score > 0);

async function readQuestion(
  { context, source, period, periods, point }: Query,
  { series, key, question }: Series,
): Promise<QuestionResult> {
  const found = await context.store.scan([
    `SELECT ${point} AS point /* number */, value /* number */, MIN(wall_ms) AS first /* number */, MAX(wall_ms) AS last /* number */, ${SUMS}
      FROM ${ANSWERS} GROUP BY 1, 2`,
    source.id,
    period.from,
    period.to,
    source.scope,
    series,
  ]);
  const rows =
    source.closedUntil === null
      ? found
      : [...Map.groupBy(found, (row) => row.point).values()].flatMap(withholdFew);
  const kind = kindOf(question);
  const figures = figuresOf(kind, rows);
  const counts = [...Map.groupBy(figures.average === null ? [] : rows, ({ value }) => value)].map(
    ([value, own]) => ({
      value,
      count: sum(own.map(({ answers }) => answers)),
    }),
  );
  const points = Map.groupBy(rows, (row) => Math.min(row.point, periods.length - 1));
  const noAverage = hasAverage(question) ? {} : { average: null };
  // The days of a few answers would help to tell who has given them.
  const dayAt = (wallMs: number): string => {
    const day = dayOf(wallMs, context.timeZone);
    return source.closedUntil === null ? day : day.slice(0, 'YYYY-MM'.length);
  };
  const times = rows.flatMap(({ first, last }) => [first, last]);
  return {
    key,
    question,
    isCurrent: key !== series,
    asked: times.length === 0 ? null : { from: dayAt(Math.min(...times)), to: dayAt(Math.max(...times)) },
    ...figures,
    ...noAverage,
    counts: counts.toSorted((a, b) => a.value - b.value),
    trend: periods.map((_, at) => ({ ...figuresOf(kind, points.get(at) ?? []), ...noAverage })),
  };
}

async function readRankings(
  { context, source, period, point }: Query,
  key: string,
): Promise<readonly Ranking[]> {
  const { question, series = '' } = source.questions.find((one) => one.key === key) ?? {};
  if (question === undefined || source.rated.length === 0) return [];
  if (!hasAverage(question)) return source.rated.map((by) => ({ by, rows: [] }));
  const columns = source.rated.join(', ');
  const isAnonymous = source.closedUntil !== null;
  const sql: string = `SELECT ${isAnonymous ? point : '0'} AS month, ${columns}, ${SUMS} FROM ${ANSWERS} GROUP BY 1, ${columns}`;
  const rows = (await context.store.scan([
    sql,
    source.id,
    period.from,
    period.to,
    source.scope,
    series,
  ])) as unknown as readonly (Cell & { readonly month: number })[];
  const months = [...Map.groupBy(rows, ({ month }) => month).values()].map((cells) => ({
    cells,
    isShown: isAnonymous ? decideShown(source.rated, cells) : () => true,
  }));
  return source.rated.map((by) => ({
    by,
    rows: rank(
      kindOf(question),
      months.flatMap(({ cells, isShown }) =>
        cells.map((cell) => ({ ...cell, party: cell[by] ?? null, isWithheld: !isShown(by, cell) })),
      ),
    ),
  }));
}

/** Counts the answers of the months that are still withheld from the user. The latest of them decides until when. */
async function readWaiting({ context, source, reachPeriod }: Query): Promise<Results['waiting']> {
  const { id, closedUntil, validDays } = source;
  if (closedUntil === null) return null;
  const openWallMs = periodOf([closedUntil, closedUntil], context.timeZone).to + 1;
  const [row] = await context.store.scan([
    WAITING[source.kind === 'survey' ? 'survey' : 'plan'],
    id,
    Math.max(openWallMs, reachPeriod.from),
    reachPeriod.to,
    source.scope,
  ]);
  if (typeof row?.last !== 'number') return null;
  const nextMonth = monthOf(addDays(monthOf(dayOf(row.last, context.timeZone)), 31));
  return { answers: row.answers, until: addDays(nextMonth, validDays) };
}

async function read(query: Query, rankedKey: string | undefined): Promise<Results> {
  const { context, source, reachPeriod: period, periods } = query;
  const [reach, waiting, all] = await Promise.all([
    context.store.scan([
      REACH[source.kind === 'survey' ? 'survey' : 'plan'],
      source.id,
      period.from,
      period.to,
      source.scope,
    ]),
    readWaiting(query),
    Promise.all(source.questions.map((series) => readQuestion(query, series))),
  ]);
  const questions = all.filter(({ answers, isCurrent }) => answers > 0 || isCurrent);
  const rankings = await readRankings(query, rankedKey ?? questions[0]?.key ?? '');
  return { reach, closedUntil: source.closedUntil, waiting, periods, questions, rankings };
}

/** Each function throws PANEL_NOT_FOUND, or PANEL_BAD_REQUEST for a wrong period. */
export async function readResults(
  context: ServiceContext,
  actor: Actor,
  id: string,
  filter: ResultFilter,
): Promise<Results> {
  return read(await openQuery(context, actor, id, filter), filter.question);
}

/** Like `readResults`, with the rankings by every question, in the order of the questions. */
export async function readAllResults(context: ServiceContext, actor: Actor, id: string, days: ResultDays) {
  const query = await openQuery(context, actor, id, days);
  const results = await read(query, '');
  const rankings = await Promise.all(results.questions.map(({ key }) => readRankings(query, key)));
  return { ...results, name: query.source.name, rankings };
}

/**
 * Leaves out the remarks of a few patients, who could be told apart. The others are sorted by their text, because the
 * order of time would help to tell who has written them.
 */
function anonymise(
  { context, source }: Query,
  answered: readonly { readonly wallMs: number; readonly texts: readonly string[] }[],
): readonly Remark[] {
  const groups = Map.groupBy(answered, ({ wallMs }) =>
    source.closedUntil === null ? '' : monthOf(dayOf(wallMs, context.timeZone)),
  );
  return [...groups.values()]
    .flatMap((group) => (group.length < ANSWERS_MIN ? [] : group))
    .flatMap(({ texts }) => texts.filter(Boolean))
    .toSorted()
    .map((text) => ({ text }));
}

/** The remarks of a clinical programme are in its patients' records. */
export async function listRemarks(
  context: ServiceContext,
  actor: Actor,
  id: string,
  days: ResultDays,
): Promise<readonly Remark[]> {
  const query = await openQuery(context, actor, id, days);
  const { source, period } = query;
  if (source.kind === 'clinical') return [];
  if (source.kind === 'survey') {
    // A keypad survey has no remarks.
    const latest = `'survey.' || questionnaire_id = ?3 AND offered_wall_ms BETWEEN ?4 AND ?5 AND channel <> 'call'
      ORDER BY offered_wall_ms DESC LIMIT ${String(REMARKS_READ)}`;
    const responses = await listResponses(context, actor, latest, id, period.from, period.to);
    if (source.closedUntil !== null)
      return anonymise(
        query,
        responses.map(({ offeredWallMs, comment }) => ({ wallMs: offeredWallMs, texts: [comment] })),
      );
    return responses.flatMap(({ comment, contactId }) =>
      comment === '' ? [] : { text: comment, contactId },
    );
  }
  const contacts = await new ContactStore(context).list(
    `c.id IN (SELECT c.id FROM ${CONTACTS} AND answer_count > 0 ORDER BY e.day DESC LIMIT ${String(REMARKS_READ)})`,
    id,
    period.from,
    period.to,
  );
  const answered = contacts.map(({ opensWallMs, plan, answers }) => ({
    wallMs: opensWallMs,
    texts: answers
      .filter(({ questionId }) =>
        plan.questions.some((one) => one.id === questionId && kindOf(one) === 'comment'),
      )
      .map(({ value }) => value),
  }));
  return anonymise(query, answered);
}
