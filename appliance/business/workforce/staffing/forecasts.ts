/** Builds each department's demand for a week from the call history, the business hours and the service level targets. */
import { takesEmergencies } from '#cluster/base/hospital-calendar.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Actor } from '../../base/model/actor.js';
import { getDepartment } from '../../base/model/directory-lookups.js';
import { maySee } from '../../base/model/supervised.js';
import { loadServiceTargets } from '../../telephony/queue-metrics/service-targets.js';
import type { StaffingContext } from './context.js';
import { hasDemoHistory, readCallHistory, type DepartmentHistory } from './history.js';
import { forecastCalls } from './model/calendar-forecast.js';
import { erlangsOf, type Demand } from './model/demand.js';
import { countDays, HISTORY_DAYS } from './model/forecast.js';
import type { InWorker, sizeDepartment } from './model/plan-week.js';
import { DAY_SLOTS, daysBetween, range, WEEK_SLOTS } from './model/week.js';
import { readRules } from './roster-week.js';
import { ForecastView, type Forecast, type ForecastQuery } from './schemas.js';

/** Every edit of a roster reloads its coverage, which must not read twelve weeks of history each time. */
const CACHE_MS = 60_000;
/** For a department that has answered no call. */
const DEFAULT_HANDLE_SECONDS = 180;

type Histories = ReadonlyMap<string, DepartmentHistory>;

interface DepartmentForecast extends Demand {
  readonly history: DepartmentHistory;
}

interface WeekForecast {
  readonly historyDays: number;
  /** Empty if the history is too short. */
  readonly departments: readonly DepartmentForecast[];
}

function skillsOf({ numbers, dtmf, keywords, otherwise }: Routing, departmentId: string): readonly string[] {
  const actions = [...dtmf, ...keywords].flatMap(({ action }) =>
    action.kind === 'department' ? [action] : [],
  );
  const targets = [...numbers, ...actions, ...(otherwise === undefined ? [] : [otherwise])];
  return [
    ...new Set(targets.flatMap((target) => (target.departmentId === departmentId ? target.skills : []))),
  ];
}

export class Forecasts {
  readonly #context: StaffingContext;
  #cached: { readonly origin: string; readonly atMs: number; readonly read: Histories } | undefined;

  constructor(context: StaffingContext) {
    this.#context = context;
  }

  today(): string {
    const { timeZone, clock } = this.#context;
    return dayOf(clock.wallMs(), timeZone);
  }

  /** A past week gets the forecast that was possible before it began. */
  async getWeek(week: string, store = this.#context.store): Promise<WeekForecast> {
    const { readRouting } = this.#context;
    const today = this.today();
    const origin = addDays(week, 7) <= today ? week : today;
    const [{ config: routing }, targetOf, histories] = await Promise.all([
      readRouting(),
      loadServiceTargets(store),
      this.#readHistory(origin),
    ]);
    const departments = routing.departments.flatMap(({ id: departmentId }): DepartmentForecast[] => {
      const history = histories.get(departmentId);
      const calls = history && forecastCalls(routing, departmentId, history.days, origin, week);
      if (history === undefined || calls === undefined) return [];
      const isEmergency = takesEmergencies(routing, departmentId);
      return [
        {
          departmentId,
          isEmergency,
          calls,
          handleSeconds: history.handleSeconds ?? DEFAULT_HANDLE_SECONDS,
          target: targetOf(departmentId, isEmergency).value,
          skills: skillsOf(routing, departmentId),
          history,
        },
      ];
    });
    const [any] = histories.values();
    return { historyDays: countDays(any?.days ?? []), departments };
  }

  /** Returns the forecast of the department that the query names, or of the account's busiest one. */
  async view(
    actor: Actor,
    week: string,
    query: ForecastQuery,
    size: InWorker<typeof sizeDepartment>,
  ): Promise<ForecastView> {
    const { directory, snapshot } = this.#context;
    const { department: wanted, lostNode } = query;
    if (wanted !== undefined) getDepartment(directory(), wanted, maySee(actor, [wanted]));
    if (lostNode !== undefined && !snapshot().nodes.some(({ nodeId }) => nodeId === lostNode))
      throw badField('lostNode', 'the node does not exist', requestHints.listedValue.en);
    const [all, isDemo] = await Promise.all([
      this.getWeek(week),
      hasDemoHistory(this.#context, this.today()),
    ]);
    const [department] = all.departments
      .filter(({ departmentId: id }) => id === (wanted ?? id) && maySee(actor, [id]))
      .sort((a, b) => sum(b.calls) - sum(a.calls));
    return {
      departmentId: department?.departmentId ?? wanted ?? '',
      historyDays: all.historyDays,
      isDemo,
      forecast: department === undefined ? null : await this.#describe(week, all, department, query, size),
    };
  }

  /** Sizes one department, in the scenario that the query describes. */
  async #describe(
    week: string,
    all: WeekForecast,
    department: DepartmentForecast,
    query: ForecastQuery,
    size: InWorker<typeof sizeDepartment>,
  ): Promise<Forecast> {
    const { volumePercent = 100, handlePercent = 100, lostNode, model } = query;
    const { departmentId, history, handleSeconds, target } = department;
    const [rules, actual] = await Promise.all([
      readRules(this.#context),
      this.#readActual(week, departmentId),
    ]);
    const { shrinkagePercent } = rules.value;
    const lostShare = lostNode === undefined ? 0 : this.#shareOfSeats(departmentId, lostNode);
    const patienceSeconds = model === 'erlangA' ? history.patienceSeconds : undefined;
    const staffing = await size({
      demand: department,
      history: history.days,
      options: { shrinkagePercent, patienceSeconds },
      scenario: { volumePercent, handlePercent, lostShare },
    });
    const peakErlangs =
      Math.max(...range(WEEK_SLOTS).map((slot) => sum(all.departments.map((one) => erlangsOf(one, slot))))) *
      (volumePercent / 100) *
      (handlePercent / 100);
    return {
      ...staffing,
      handleSeconds,
      patienceSeconds: history.patienceSeconds ?? null,
      target,
      shrinkagePercent,
      actual,
      lostSeatPercent: 100 * lostShare,
      // The number of calls is Poisson distributed, so it rarely exceeds its mean by three standard deviations.
      peakCalls: Math.ceil(peakErlangs + 3 * Math.sqrt(peakErlangs)),
      nodeCallsMax: this.#context.snapshot().capacity.aloneCalls,
    };
  }

  async #readHistory(origin: string): Promise<Histories> {
    const atMs = this.#context.clock.monotonicMs();
    if (this.#cached?.origin === origin && atMs - this.#cached.atMs < CACHE_MS) return this.#cached.read;
    const read = await readCallHistory(this.#context, [addDays(origin, -HISTORY_DAYS), addDays(origin, -1)]);
    this.#cached = { origin, atMs, read };
    return read;
  }

  async #readActual(week: string, departmentId: string): Promise<(number | null)[]> {
    const dayCount = Math.min(7, daysBetween(week, this.today()));
    if (dayCount <= 0) return [];
    const days =
      (await readCallHistory(this.#context, [week, addDays(week, dayCount - 1)])).get(departmentId)?.days ??
      [];
    return days.flatMap((day) => range(DAY_SLOTS).map((slot) => day?.[slot] ?? null));
  }

  /** Returns the share of the department's seats that a node dispatches. Without a registered phone, it assumes an even split. */
  #shareOfSeats(departmentId: string, nodeId: string): number {
    const { directory, snapshot } = this.#context;
    const own = new Set(
      directory().seats.flatMap(({ id, departments }) => (departments.includes(departmentId) ? id : [])),
    );
    const seats = snapshot().seats.filter(({ seatId, node }) => own.has(seatId) && node !== null);
    if (seats.length === 0) {
      const serving = snapshot().nodes.filter(
        (node) => node.location === 'site' && node.serviceAddress !== null,
      );
      return serving.some((node) => node.nodeId === nodeId) ? 1 / serving.length : 0;
    }
    return seats.filter(({ node }) => node === nodeId).length / seats.length;
  }
}
