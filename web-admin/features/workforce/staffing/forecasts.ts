/** Builds each department's demand for a week from the call history, the business hours and the service level targets. */
import { isOpen } from '#cluster/base/business-hours.js';
import { addDays, dayOf } from '#cluster/base/calendar.js';
import { sum } from '#cluster/base/lists.js';
import { DepartmentSetting } from '#cluster/store/department-settings.js';
import type { Routing } from '#firmware-config/schema/routing.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { DEFAULT_TARGETS, type ServiceTarget } from '../../telephony/queue-metrics/model/queue-metrics.js';
import type { Forecast, ForecastQuery } from './api.js';
import { readCallHistory, type DepartmentHistory } from './history.js';
import { erlangsOf, planStaffing, type Demand } from './model/demand.js';
import { backtest, countDays, forecastWeek, HISTORY_DAYS } from './model/forecast.js';
import { datesOf, DAY_SLOTS, daysBetween, range, SLOT_MINUTES, WEEK_SLOTS } from './model/week.js';

/** Every edit of a roster reloads its coverage, which must not read twelve weeks of history each time. */
const CACHE_MS = 60_000;
/** For a department that has answered no call. */
const DEFAULT_HANDLE_SECONDS = 180;

export interface DepartmentForecast extends Demand {
  readonly history: DepartmentHistory;
}

export interface WeekForecast {
  /** The forecast uses the days before this date. */
  readonly origin: string;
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
  readonly #parts: RouteParts;
  #cached:
    | {
        readonly origin: string;
        readonly atMs: number;
        readonly read: ReadonlyMap<string, DepartmentHistory>;
      }
    | undefined;

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  today(): string {
    const { settings, clock } = this.#parts;
    return dayOf(clock.wallMs(), settings.zone);
  }

  /** A past week gets the forecast that was possible before it began. */
  async getWeek(week: string): Promise<WeekForecast> {
    const { commands, store } = this.#parts;
    const today = this.today();
    const origin = addDays(week, 7) <= today ? week : today;
    const [{ config: routing }, targets, histories] = await Promise.all([
      commands.ask('calls', 'routing'),
      new DepartmentSetting<ServiceTarget>(store, 'serviceTarget').readAll(),
      this.#readHistory(origin),
    ]);
    const departments = routing.departments.flatMap(({ id: departmentId, hours }): DepartmentForecast[] => {
      const history = histories.get(departmentId);
      const days = history && forecastWeek(history.days);
      if (history === undefined || days === undefined) return [];
      const isEmergency = routing.numbers.some(
        (rule) => rule.isEmergency && rule.departmentId === departmentId,
      );
      const calls = datesOf(week).flatMap((date, day) => {
        const expected = days[((daysBetween(origin, date) % 7) + 7) % 7] ?? [];
        const isOpenAt = (minutes: number): boolean =>
          isEmergency || isOpen(hours, { date, weekday: day + 1, minutes });
        return expected.map((count, slot) =>
          isOpenAt(slot * SLOT_MINUTES) || isOpenAt((slot + 1) * SLOT_MINUTES - 1) ? count : 0,
        );
      });
      return [
        {
          departmentId,
          isEmergency,
          calls,
          handleSeconds: history.handleSeconds ?? DEFAULT_HANDLE_SECONDS,
          target: targets.get(departmentId)?.value ?? DEFAULT_TARGETS[isEmergency ? 'emergency' : 'regular'],
          skills: skillsOf(routing, departmentId),
          history,
        },
      ];
    });
    const [any] = histories.values();
    return { origin, historyDays: countDays(any?.days ?? []), departments };
  }

  /** Sizes one department, in the scenario that the query describes. */
  async describe(
    week: string,
    all: WeekForecast,
    department: DepartmentForecast,
    query: ForecastQuery,
    shrinkagePercent: number,
  ): Promise<Forecast> {
    const { volumePercent = 100, handlePercent = 100, lostNode, model } = query;
    const { departmentId, history, handleSeconds, target } = department;
    const lostShare = lostNode === undefined ? 0 : this.#shareOfSeats(departmentId, lostNode);
    const patienceSeconds = model === 'erlangA' ? history.patienceSeconds : undefined;
    const staffing = planStaffing(
      department,
      { shrinkagePercent, patienceSeconds },
      { volumePercent, handlePercent, lostShare },
    );
    const peakErlangs =
      Math.max(...range(WEEK_SLOTS).map((slot) => sum(all.departments.map((one) => erlangsOf(one, slot))))) *
      (volumePercent / 100) *
      (handlePercent / 100);
    return {
      ...staffing,
      backtest: backtest([history.days]) ?? null,
      handleSeconds,
      patienceSeconds: history.patienceSeconds ?? null,
      target,
      shrinkagePercent,
      actual: await this.#readActual(week, departmentId),
      lostSeatPercent: 100 * lostShare,
      // The number of calls is Poisson distributed, so it rarely exceeds its mean by three standard deviations.
      peakCalls: Math.ceil(peakErlangs + 3 * Math.sqrt(peakErlangs)),
      nodeCallsMax: this.#parts.live.siteSnapshot().capacity.aloneCalls,
    };
  }

  async #readHistory(origin: string): Promise<ReadonlyMap<string, DepartmentHistory>> {
    const atMs = this.#parts.clock.monotonicMs();
    if (this.#cached?.origin === origin && atMs - this.#cached.atMs < CACHE_MS) return this.#cached.read;
    const read = await readCallHistory(this.#parts, [addDays(origin, -HISTORY_DAYS), addDays(origin, -1)]);
    this.#cached = { origin, atMs, read };
    return read;
  }

  async #readActual(week: string, departmentId: string): Promise<(number | null)[]> {
    const dayCount = Math.min(7, daysBetween(week, this.today()));
    if (dayCount <= 0) return [];
    const days =
      (await readCallHistory(this.#parts, [week, addDays(week, dayCount - 1)])).get(departmentId)?.days ?? [];
    return days.flatMap((day) => range(DAY_SLOTS).map((slot) => day?.[slot] ?? null));
  }

  /** Returns the share of the department's seats that a node dispatches. Without a registered phone, it assumes an even split. */
  #shareOfSeats(departmentId: string, nodeId: string): number {
    const { live } = this.#parts;
    const own = new Set(
      live.directory.seats.flatMap(({ id, departments }) => (departments.includes(departmentId) ? id : [])),
    );
    const seats = live.siteSnapshot().seats.filter(({ seatId, node }) => own.has(seatId) && node !== null);
    if (seats.length === 0) {
      const serving = live
        .siteSnapshot()
        .nodes.filter((node) => node.location === 'site' && node.serviceAddress !== null);
      return serving.some((node) => node.nodeId === nodeId) ? 1 / serving.length : 0;
    }
    return seats.filter(({ node }) => node === nodeId).length / seats.length;
  }
}
