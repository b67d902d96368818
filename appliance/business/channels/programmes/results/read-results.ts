/** The results of programmes (docs/developer/programmes.md). A questionnaire belongs to the day on which it has opened. */
import { addDays, isDay, listDays, periodOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import { badField } from '#cluster/base/request-errors.js';
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { ServiceContext } from '../../../base/context.js';
import type { Actor } from '../../../base/model/actor.js';
import { followUpHints } from '../model/hints.js';
import { decideShown, figuresOf, rank, withholdFew, type Cell } from '../model/figures.js';
import type { QuestionResult, Ranking, Remark, ResultDays, ResultFilter, Results } from './schemas.js';
import { getSource, monthOf, type Period, type ResultSource } from './sources.js';

const SUMS =
  'COUNT(*) AS answers /* number */, SUM(worth) AS worth /* number */, SUM(value >= 4) AS high /* number */';

interface Query {
  readonly context: ServiceContext;
  readonly source: ResultSource;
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
    throw badField('to', 'is not valid', followUpHints.twoYears.en);
  const source = await getSource(context, actor, id);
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

async function readQuestion(
  { context, source, period, periods, point }: Query,
  key: string,
  question: Question,
): Promise<QuestionResult> {
  const found = await context.store.scan([
    `SELECT ${point} AS point /* number */, value /* number */, ${SUMS} FROM (${source.answers}) GROUP BY 1, 2`,
    source.key,
    period.from,
    period.to,
    key,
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
  return {
    key,
    question,
    ...figures,
    counts: counts.toSorted((a, b) => a.value - b.value),
    trend: periods.map((_, at) => figuresOf(kind, points.get(at) ?? [])),
  };
}

async function readRankings(
  { context, source, period, point }: Query,
  key: string,
): Promise<readonly Ranking[]> {
  const { question } = source.questions.get(key) ?? {};
  if (question === undefined || source.rated.length === 0) return [];
  const columns = source.rated.join(', ');
  const isAnonymous = source.closedUntil !== null;
  const sql: string = `SELECT ${isAnonymous ? point : '0'} AS month, ${columns}, ${SUMS} FROM (${source.answers}) GROUP BY 1, ${columns}`;
  const rows = (await context.store.scan([
    sql,
    source.key,
    period.from,
    period.to,
    key,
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

async function read(query: Query, rankedKey: string | undefined): Promise<Results> {
  const { context, source, reachPeriod: period, periods } = query;
  const [reach, rankings, ...questions] = await Promise.all([
    context.store.scan([
      `SELECT IFNULL(channel, '') AS channel /* string */, COUNT(*) AS due, SUM(is_answered) AS answered /* number */,
        SUM(is_complete) AS completed /* number */ FROM (${source.contacts}) GROUP BY 1`,
      source.key,
      period.from,
      period.to,
    ]),
    readRankings(query, rankedKey ?? [...source.questions.keys()][0] ?? ''),
    ...[...source.questions].map(([key, { question }]) => readQuestion(query, key, question)),
  ]);
  const isShown = ({ key, answers }: QuestionResult): boolean =>
    answers > 0 || source.questions.get(key)?.isCurrent === true;
  return { reach, closedUntil: source.closedUntil, periods, questions: questions.filter(isShown), rankings };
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

export async function listRemarks(
  context: ServiceContext,
  actor: Actor,
  id: string,
  days: ResultDays,
): Promise<readonly Remark[]> {
  const { source, period } = await openQuery(context, actor, id, days);
  return source.listRemarks(period);
}
