/** Reads a report from the roll-ups in the local replica, so it needs no leader and blocks no write. */
import { nowOf } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { sum } from '#cluster/base/lists.js';
import type { Row, Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { isInScope, type CallerScope } from '../../base/model/roles.js';
import { DEFAULT_TARGETS } from '../../telephony/queue-metrics/model/queue-metrics.js';
import { loadServiceTargets } from '../../telephony/queue-metrics/service-targets.js';
import { allOf, checkFilter, conditionsOf, equals } from './filter.js';
import { addDays, listDays, periodOf, slotsOf, weekdayOf } from '#cluster/base/calendar.js';
import { AGGREGATES, MEASURES, sumMeasures, type Measures } from './model/measures.js';
import { hourText, type AgentTime } from './model/metrics.js';
import { columnOf } from './model/segment.js';
import { ALL_AGENTS, HOUR_COLUMNS, slotAt, TIMES_IN_STATES, totalOf, WAIT_COLUMNS } from './plan-roll-up.js';
import type { ReportContext } from './roll-up.js';
import type { Filter, Report } from './schemas.js';

/** The periods of the calls that are ending are always pending for a moment. Older ones mean a backlog. */
const LAG_MS = 2 * HOUR_MS;
const BACKLOG_PERIODS = 8;

const sums = (columns: readonly string[]): string => columns.map((one) => `SUM(${one}) AS ${one}`).join(', ');
const TOTALS = MEASURES.map((name) => `${totalOf(columnOf(name))} AS ${name}`).join(', ');
const TIMES = 'SUM(ready_ms) AS readyMs, SUM(busy_ms) AS busyMs, SUM(not_ready_ms) AS notReadyMs';

const total = (rows: readonly Row[], column: string): number => sum(rows.map((row) => Number(row[column])));
const where = (rows: readonly Row[], column: string, id: string): readonly Row[] =>
  rows.filter((row) => row[column] === id);
const idsOf = (rows: readonly Row[], column: string): readonly string[] =>
  [...new Set(rows.map((row) => String(row[column])))].toSorted();

function figuresOf(rows: readonly Row[], times: readonly Row[]): Measures & AgentTime {
  return {
    ...sumMeasures(rows as readonly (Row & Measures)[]),
    readyMs: total(times, 'readyMs'),
    busyMs: total(times, 'busyMs'),
    notReadyMs: total(times, 'notReadyMs'),
  };
}

/** A call that leaves the IVR counts for another department than one that ends there, so a filter would distort the rate. */
function selfServiceOf(rows: readonly Row[]): Pick<Measures, 'ivrCalls' | 'selfServed'> {
  return { ivrCalls: total(rows, 'ivrCalls'), selfServed: total(rows, 'selfServed') };
}

function trendOf(
  ids: readonly string[],
  rows: readonly Row[],
  times: readonly Row[],
  hospital: readonly Row[],
): Report['trend'] {
  return ids.map((id) => ({
    id,
    figures: {
      ...figuresOf(where(rows, 'id', id), where(times, 'id', id)),
      ...selfServiceOf(where(hospital, 'id', id)),
    },
  }));
}

class ReportReader {
  readonly #context: ReportContext;
  readonly #filter: Filter;
  readonly #scope: CallerScope;
  readonly #days: Statement;

  constructor(context: ReportContext, filter: Filter, scope: CallerScope) {
    this.#context = context;
    this.#filter = filter;
    this.#scope = scope;
    this.#days = ['day BETWEEN ? AND ?', filter.first, filter.last];
  }

  async read(): Promise<Report> {
    const [days, filter] = [this.#days, this.#filter];
    const selected = [days, ...conditionsOf({ agent: ALL_AGENTS, ...filter }, this.#scope)];
    const byAgent: Statement[] = [days, ['agent <> ?', ALL_AGENTS], ...conditionsOf(filter, this.#scope)];
    const [groups, byDay, labels, times, hospital, trunks, isCatchingUp, hours, timesByDay] =
      await Promise.all([
        this.#select(
          `department, agent, channel, ${TOTALS}, ${sums(WAIT_COLUMNS)} FROM report_days`,
          byAgent,
          '1, 2, 3',
        ),
        this.#select(`day AS id, ${TOTALS}, ${sums(HOUR_COLUMNS)} FROM report_days`, selected, '1'),
        this.#select(
          'dimension, label AS id, SUM(contacts) AS contacts FROM report_labels',
          selected,
          '1, 2',
        ),
        this.#select(`agent, ${TIMES} FROM report_agent_days`, [days, ...this.#agentConditions()], '1'),
        this.#readSelfService(days),
        this.#readTrunks(),
        this.#isCatchingUp(),
        filter.first === filter.last ? this.#readHours() : undefined,
        this.#select(`day AS id, ${TIMES} FROM report_agent_days`, [days, ...this.#agentConditions()], '1'),
      ]);
    const labelsOf = (dimension: string): Report['enquiries'] =>
      where(labels, 'dimension', dimension)
        .map((row) => ({ id: String(row['id']), contacts: Number(row['contacts']) }))
        .toSorted((one, other) => other.contacts - one.contacts);
    const breakDown = (column: string, ids: readonly string[], timesOf: (id: string) => readonly Row[]) =>
      ids.map((id) => ({ id, figures: figuresOf(where(groups, column, id), timesOf(id)) }));
    const timesOfDepartment = (id: string): readonly Row[] =>
      this.#agentsOf((one) => one === id).flatMap((agent) => where(times, 'agent', agent));
    const agents = idsOf([...groups, ...times], 'agent').filter((id) => id !== '');
    const departments = breakDown('department', idsOf(groups, 'department'), timesOfDepartment);
    const [previous, targets] = await Promise.all([this.#readPrevious(), this.#readTargets(departments)]);
    return {
      filter,
      previous,
      targets,
      totals: { ...figuresOf(groups, times), ...selfServiceOf(hospital) },
      trend: hours ?? trendOf(listDays([filter.first, filter.last]), byDay, timesByDay, hospital),
      departments,
      agents: breakDown('agent', agents, (id) => where(times, 'agent', id)),
      channels: breakDown('channel', idsOf(groups, 'channel'), (id) => (id === 'voice' ? times : [])),
      waits: WAIT_COLUMNS.map((column, at) => ({ id: String(at), contacts: total(groups, column) })),
      enquiries: labelsOf('enquiry'),
      dispositions: labelsOf('disposition'),
      heatMap: Array.from({ length: 7 }, (_, weekday) => {
        const rows = byDay.filter((row) => weekdayOf(String(row['id'])) === weekday);
        return HOUR_COLUMNS.map((column) => total(rows, column));
      }),
      trunks,
      isCatchingUp,
    };
  }

  #readSelfService(days: Statement): Promise<readonly Row[]> {
    const source = 'day AS id, SUM(ivr_calls) AS ivrCalls, SUM(self_served) AS selfServed FROM report_days';
    return this.#select(source, [days, ...equals('agent', ALL_AGENTS)], '1');
  }

  async #readPrevious(): Promise<Report['previous']> {
    const filter = this.#filter;
    const first = addDays(filter.first, -listDays([filter.first, filter.last]).length);
    const last = addDays(filter.first, -1);
    const days: Statement = ['day BETWEEN ? AND ?', first, last];
    const selected = [days, ...conditionsOf({ agent: ALL_AGENTS, ...filter }, this.#scope)];
    const [rows, times, hospital] = await Promise.all([
      this.#select(`day, ${TOTALS} FROM report_days`, selected, '1'),
      this.#select(`day, ${TIMES} FROM report_agent_days`, [days, ...this.#agentConditions()], '1'),
      this.#readSelfService(days),
    ]);
    return { first, last, totals: { ...figuresOf(rows, times), ...selfServiceOf(hospital) } };
  }

  async #readTargets(departments: Report['departments']): Promise<Report['targets']> {
    const { store, directory } = this.#context;
    const targetOf = await loadServiceTargets(store);
    const percentOf = (id = ''): number =>
      targetOf(id, directory().departments.find((one) => one.id === id)?.isEmergency).value.percent;
    const weighted = (valueOf: (id: string) => number): number =>
      sum(departments.map(({ id, figures }) => valueOf(id) * (figures.offered - figures.shortAbandoned)));
    const offered = weighted(() => 1);
    return {
      serviceLevel: offered === 0 ? percentOf(this.#filter.department) : weighted(percentOf) / offered,
      emergencyInTime: DEFAULT_TARGETS.emergency.percent,
    };
  }

  /** @param source The SQL between SELECT and WHERE, and its parameters. */
  /** @param details The period, if the source is a table whose older rows are archived. */
  #select(
    source: string | Statement,
    conditions: readonly Statement[],
    groups: string,
    details?: Record<'fromWallMs' | 'toWallMs', number>,
  ): Promise<readonly Row[]> {
    const [columns, ...first] = typeof source === 'string' ? [source] : source;
    const [condition, ...values] = allOf(conditions);
    const sql = `SELECT ${columns} WHERE ${condition} GROUP BY ${groups}` as const;
    const { store } = this.#context;
    const statement = [sql, ...first, ...values] as const;
    return details === undefined
      ? store.scan(statement)
      : store.mergedHistory(statement, { series: 'activity', ...details });
  }

  #agentsOf(isWanted: (departmentId: string) => boolean): readonly string[] {
    return this.#context
      .directory()
      .agents.flatMap(({ id, departments }) => (departments.some(isWanted) ? id : []));
  }

  /** An agent's time is spent at the phone and belongs to no single department, so a department stands for its agents. */
  #agentConditions(): readonly Statement[] {
    const { department, agent, channel = 'voice' } = this.#filter;
    if (channel !== 'voice') return [['false']];
    if (department === undefined && this.#scope.kind === 'all') return equals('agent', agent);
    const ids = this.#agentsOf((id) =>
      department === undefined ? isInScope(this.#scope, id) : id === department,
    );
    return [...equals('agent', agent), [`agent IN ${LISTED}`, JSON.stringify(ids)]];
  }

  /** One day is small enough to be read from its segments. */
  async #readHours(): Promise<Report['trend']> {
    const { first: day } = this.#filter;
    const zone = this.#context.timeZone;
    const { from, to } = periodOf([day, day], zone);
    const read = (time: string, source: string, conditions: readonly Statement[]): Promise<readonly Row[]> =>
      this.#select(
        [
          `printf('%02d:00', (${slotAt(time, '?', '?')}) / 2) AS id, ${source}`,
          JSON.stringify(slotsOf(day, zone)),
          from,
        ],
        [[`${time} BETWEEN ? AND ?`, from, to], ...conditions],
        '1',
        { fromWallMs: from, toWallMs: to },
      );
    const measures = `${MEASURES.map((name) => `${AGGREGATES[name]} AS ${name}`).join(', ')} FROM report_segments`;
    const [rows, times, hospital] = await Promise.all([
      read('wall_ms', measures, conditionsOf(this.#filter, this.#scope)),
      read('from_wall_ms', `${TIMES_IN_STATES} FROM agent_states`, this.#agentConditions()),
      read('wall_ms', measures, [['used_ivr = 1']]),
    ]);
    const hours = HOUR_COLUMNS.map((_, hour) => hourText(hour));
    return trendOf(hours, rows, times, hospital);
  }

  async #readTrunks(): Promise<Report['trunks']> {
    const source =
      'trunk AS id, SUM(calls) AS calls, SUM(busy_ms) AS busyMs, MAX(peak) AS peak FROM report_trunk_days';
    const rows = (await this.#select(source, [this.#days], '1')) as readonly Omit<
      Report['trunks'][number],
      'channels' | 'incoming'
    >[];
    const incoming = await this.#select(
      'label, SUM(contacts) AS calls FROM report_labels',
      [this.#days, ...equals('agent', ALL_AGENTS), ...equals('dimension', 'trunk')],
      '1',
    );
    const { trunks } = this.#context.directory();
    return rows.map((row) => ({
      ...row,
      incoming: total(where(incoming, 'label', row.id), 'calls'),
      channels: trunks.find(({ id }) => id === row.id)?.callsMax ?? null,
    }));
  }

  async #isCatchingUp(): Promise<boolean> {
    const { store, timeZone, clock } = this.#context;
    const { from, to } = periodOf([this.#filter.first, this.#filter.last], timeZone);
    const sql = `SELECT COUNT(*) AS pending FROM report_periods INDEXED BY report_periods_pending
      WHERE changes > rolled_up AND start_wall_ms BETWEEN ? AND ?`;
    const rows = await store.scan([sql, from, Math.min(to, nowOf(clock) - LAG_MS)]);
    return total(rows, 'pending') > BACKLOG_PERIODS;
  }
}

/** The ratings of an hour or an agent would tell a department which caller has given which (docs/adr/0183). */
function withoutRatings(report: Report): Report {
  const none = { ratings: 0, satisfied: 0, ratingSum: 0 };
  const inRows = (rows: Report['trend']): Report['trend'] =>
    rows.map(({ id, figures }) => ({ id, figures: { ...figures, ...none } }));
  return {
    ...report,
    totals: { ...report.totals, ...none },
    previous: { ...report.previous, totals: { ...report.previous.totals, ...none } },
    trend: inRows(report.trend),
    departments: inRows(report.departments),
    agents: inRows(report.agents),
    channels: inRows(report.channels),
  };
}

/**
 * @param memberships The reader's own departments. A report that covers one of them has no ratings.
 * @throws PANEL_BAD_REQUEST for an invalid filter.
 */
export async function readReport(
  context: ReportContext,
  filter: Filter,
  scope: CallerScope,
  memberships: readonly string[] = [],
): Promise<Report> {
  checkFilter(filter, scope);
  const report = await new ReportReader(context, filter, scope).read();
  return memberships.some((id) => (filter.department ?? id) === id) ? withoutRatings(report) : report;
}
