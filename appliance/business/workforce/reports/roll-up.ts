/**
 * Keeps the roll-ups up to date. Triggers in the store count the changes of each quarter hour, however late they arrive.
 * This class derives the segments of a changed period again and rebuilds the days that they belong to.
 *
 * Two nodes may do so at once: each records the count that it had read, so a node that writes outdated segments also makes
 * the period pending again.
 */
import { addDays, dayOf, periodOf, QUARTER_HOUR_MS } from '#cluster/base/calendar.js';
import { DAY_MS, HOUR_MS } from '#cluster/base/durations.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { WORKING_DAYS } from '#cluster/store/archive/series.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import type { Directory } from '../../base/directory.js';
import { loadServiceTargets } from '../../telephony/queue-metrics/service-targets.js';
import type { QueueRules } from './model/call-segments.js';
import { planDay, planSegments } from './plan-roll-up.js';
import { readSegments, type SegmentSources } from './read-segments.js';

const TIMEOUT_MS = 15_000;
/** One transaction is kept small, because it blocks all other writes. */
const BATCH = { periods: 24, segments: 1000, days: 2 } as const;
/** Leaves the store to other clients between two transactions. */
const PAUSE_MS = 250;
const RUN_MS_MAX = 25_000;
/** A segment begins at most this long after its period, because no call lasts longer. */
const SPAN_MS = DAY_MS;
/** A day's trunk use includes the calls of some hours around it. */
const MARGIN_MS = 4 * HOUR_MS;
const RECALL_MS = 10 * 60_000;

const PENDING = `SELECT start_wall_ms AS start, changes FROM report_periods WHERE changes > rolled_up
  ORDER BY start_wall_ms DESC LIMIT ${String(BATCH.periods)}` as const;
const OF_PERIOD =
  `FROM report_segments WHERE wall_ms BETWEEN ?1 AND ?1 + ${String(SPAN_MS)} AND period_wall_ms = ?1` as const;
/** The other segments keep their keys and are replaced, so they outlive a conversation that has been deleted. Those of an archived call stay too. */
const DELETE_CALLS = `DELETE ${OF_PERIOD} AND channel = 'voice' AND kind NOT IN ('rating', 'ticket')
  AND (EXISTS (SELECT 1 FROM calls WHERE call_id = contact_id)
    OR EXISTS (SELECT 1 FROM refused_calls WHERE refused_calls.wall_ms = report_segments.wall_ms AND call_id = contact_id))`;
const WITHOUT_OUTCOMES =
  'SELECT day FROM report_days WHERE day >= ? AND rows_without_outcomes > 0 ORDER BY day DESC LIMIT 1';
const MARK_DONE = 'UPDATE report_periods SET rolled_up = ? WHERE start_wall_ms = ?';
const LAST_STORED =
  `SELECT MAX(MAX(wall_ms, COALESCE(trunk_from_wall_ms + trunk_ms, 0))) AS last ${OF_PERIOD}` as const;

export type ReportContext = Pick<ServiceContext, 'store' | 'clock' | 'timeZone' | 'directory'>;
type PendingPeriod = Readonly<Record<'start' | 'changes', number>>;

export async function readQueueRules(store: Store, { departments }: Directory): Promise<QueueRules> {
  const targetOf = await loadServiceTargets(store);
  const isEmergency = (id: string): boolean => departments.find((one) => one.id === id)?.isEmergency === true;
  return { isEmergency, targetMsOf: (id) => targetOf(id, isEmergency(id)).value.seconds * 1000 };
}

export class RollUp {
  readonly #context: ReportContext & SegmentSources;
  readonly #store: Store;
  /** The roll-up job and the mail job both call `run`, and overlapping steps would skip an outdated day. */
  readonly #inTurn = createSerialQueue();
  #outdatedDays: string[] | undefined;

  constructor(context: ReportContext & SegmentSources) {
    this.#context = context;
    this.#store = context.store.within(TIMEOUT_MS);
  }

  /**
   * Rolls up the pending periods, newest first, for up to 25 s.
   * @throws The store's errors.
   */
  async run(): Promise<number> {
    const { clock, directory } = this.#context;
    // The default service level target depends on the department, which is unknown until call control has answered.
    if (directory().departments.length === 0) return AGAIN;
    const untilMs = clock.monotonicMs() + RUN_MS_MAX;
    while (await this.#inTurn(() => this.step())) {
      if (clock.monotonicMs() >= untilMs) return AGAIN;
      await clock.sleep(PAUSE_MS);
    }
    return IDLE;
  }

  /**
   * Executes at most one transaction.
   * @returns Whether there may be more to do.
   */
  async step(): Promise<boolean> {
    const pending = await this.#store.readOnce([PENDING]);
    const isBehind = pending.length > 0 && (await this.#rollUp(pending));
    return isBehind || (await this.#followZone()) || this.#addOutcomes();
  }

  async #rollUp(pending: readonly PendingPeriod[]): Promise<boolean> {
    const { store, timeZone, directory } = this.#context;
    const rules = await readQueueRules(store, directory());
    const statements: Statement[] = [];
    const days = new Set<string>();
    let [periods, segmentCount] = [0, 0];
    for (const { start, changes } of pending) {
      const day = dayOf(start, timeZone);
      if (segmentCount >= BATCH.segments || (days.size >= BATCH.days && !days.has(day))) break;
      if (!days.has(day)) await this.#recall(day);
      const segments = (await readSegments(this.#context, [start, start + QUARTER_HOUR_MS - 1], rules)).map(
        (one) => ({
          ...one,
          // The steps of a call that was taken over come from two clocks.
          wallMs: Math.min(Math.max(one.wallMs, start), start + SPAN_MS),
        }),
      );
      const [stored] = await this.#store.readOnce([LAST_STORED, start]);
      const lastWallMs = segments.reduce(
        (last, { wallMs, trunkFromWallMs = 0, trunkMs = 0 }) =>
          Math.max(last, wallMs, trunkFromWallMs + trunkMs),
        Number(stored?.last ?? start),
      );
      days.add(day);
      if (dayOf(lastWallMs, timeZone) > day) days.add(addDays(day, 1));
      statements.push([DELETE_CALLS, start], planSegments(start, segments), [MARK_DONE, changes, start]);
      periods += 1;
      segmentCount += segments.length;
    }
    await this.#store.writeOnce([...statements, ...[...days].flatMap((day) => planDay(day, timeZone))]);
    return periods < pending.length || periods === BATCH.periods;
  }

  /** A late change, such as the closing of an old ticket, rebuilds a day whose details may have been archived. */
  async #recall(day: string): Promise<void> {
    const { archive } = this.#store.port;
    const { from, to } = periodOf([day, addDays(day, 1)], this.#context.timeZone);
    const [fromWallMs, toWallMs] = [from - MARGIN_MS, to + MARGIN_MS];
    if (fromWallMs > this.#context.clock.wallMs() - WORKING_DAYS * DAY_MS) return;
    await archive?.recall(
      { series: 'activity', fromWallMs, toWallMs },
      {
        report_segments: ['wall_ms BETWEEN ? AND ?', fromWallMs, toWallMs],
        agent_states: ['from_wall_ms BETWEEN ? AND ?', fromWallMs, toWallMs],
      },
      RECALL_MS,
    );
  }

  /** Rebuilds a day that was rolled up without outcomes. Older days stay as they are, because their segments may have expired. */
  async #addOutcomes(): Promise<boolean> {
    const { clock, timeZone } = this.#context;
    const oldest = addDays(dayOf(clock.wallMs(), timeZone), 2 - WORKING_DAYS);
    const [row] = await this.#store.readOnce([WITHOUT_OUTCOMES, oldest]);
    if (row !== undefined) await this.#store.writeOnce(planDay(String(row.day), timeZone));
    return row !== undefined;
  }

  /** Rebuilds the days that were rolled up in another time zone, and the neighbours into which their contacts may have moved. */
  async #followZone(): Promise<boolean> {
    const { timeZone } = this.#context;
    if (this.#outdatedDays === undefined) {
      const rows = await this.#store.readOnce([
        'SELECT DISTINCT day FROM report_days WHERE zone <> ?',
        timeZone,
      ]);
      const days = new Set(rows.map((row) => String(row.day)));
      const neighbours = [...days].flatMap((day) => [addDays(day, -1), addDays(day, 1)]);
      // The neighbours come first, because after a restart only the other days would be found again.
      this.#outdatedDays = [...neighbours.filter((day) => !days.has(day)), ...days];
    }
    const [day] = this.#outdatedDays;
    if (day === undefined) return false;
    await this.#recall(day);
    await this.#store.writeOnce(planDay(day, timeZone));
    this.#outdatedDays.shift();
    return true;
  }
}
