/** The alarms about tickets. Every panel derives the same ones from its replica, so each is alerted once. */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { LISTED } from '#cluster/store/store.js';
import type { FeatureAlarm } from '../../base/alarm.js';
import type { DataContext } from '../../base/context.js';
import { HIDDEN_FROM_HANDLERS } from './model/ticket-access.js';

const COMPLAINT_WINDOW_MS = 30 * 60_000;
/** An escalation alarm then ends, so that a ticket that stays overdue does not hide the next escalation. */
const ESCALATION_ALARM_MS = 30 * 60_000;
const NUMBERS_LISTED = 5;

/** Several tickets of one call count as one complaint. */
const COMPLAINTS = `SELECT MIN(created_wall_ms) AS wall_ms /* number */ FROM tickets WHERE type = 'unreachable' AND created_wall_ms > ?
  GROUP BY COALESCE(contact_id, ticket_id) ORDER BY wall_ms DESC`;
/** A ticket that was sent to another department also escalates to its owner. */
const ESCALATED = `SELECT party.value AS department /* string */, json_group_array(number) AS numbers /* string */, MIN(escalated_wall_ms) AS wall_ms /* number */
  FROM tickets, json_each(json_array(department, owner)) party WHERE escalated_wall_ms > ? AND party.value IS NOT NULL
  AND ((status = 'open' AND escalation > 0) OR (status = 'inProgress' AND escalation = 2)) GROUP BY party.value`;
/** With MAX, SQLite takes the other columns from the same row. */
const ARRIVALS = `SELECT department, number, resolved_wall_ms, MAX(arrived_wall_ms) AS wall_ms /* number */
  FROM tickets INDEXED BY tickets_arrived WHERE arrived_wall_ms > ? AND type NOT IN ${LISTED} GROUP BY department` as const;

/** The alarm lasts for one window after the latest complaint that followed another within a window. */
function complaintAlarms(rows: readonly { wall_ms: number }[], nowWallMs: number): readonly FeatureAlarm[] {
  const times = rows.map((row) => row.wall_ms);
  const repeats = times.filter(
    (wallMs, index) =>
      nowWallMs - wallMs < COMPLAINT_WINDOW_MS &&
      wallMs - (times[index + 1] ?? -Infinity) <= COMPLAINT_WINDOW_MS,
  );
  return repeats.length === 0
    ? []
    : [{ code: 'callersCannotGetThrough', severity: 'critical', sinceWallMs: Math.min(...repeats) }];
}

export class TicketAlarms {
  readonly #context: DataContext;
  alarms: readonly FeatureAlarm[] = [];
  /** Each department's latest ticket, for a day or until it is resolved. These leave the site, so they have no patient data. */
  arrivals: readonly { readonly department: string; readonly number: string; readonly arrival: string }[] =
    [];

  constructor(context: DataContext) {
    this.#context = context;
  }

  /** @returns The time at which the oldest cause of an alarm stops counting. */
  async refresh(): Promise<number> {
    const { store, clock } = this.#context;
    const nowWallMs = nowOf(clock);
    const complaints = await store.readReplica([COMPLAINTS, nowWallMs - 2 * COMPLAINT_WINDOW_MS]);
    const rows = await store.readReplica([ESCALATED, nowWallMs - ESCALATION_ALARM_MS]);
    const escalated = rows.map((row): FeatureAlarm => ({
      code: 'ticketsEscalated',
      severity: 'warning',
      params: {
        department: row.department,
        detail: (JSON.parse(row.numbers) as number[]).slice(-NUMBERS_LISTED).join(', '),
      },
      sinceWallMs: row.wall_ms,
    }));
    this.alarms = [...complaintAlarms(complaints, nowWallMs), ...escalated];
    const latest = await store.readReplica([
      ARRIVALS,
      nowWallMs - DAY_MS,
      JSON.stringify(HIDDEN_FROM_HANDLERS),
    ]);
    this.arrivals = latest
      .filter((row) => row.resolved_wall_ms === null)
      .map((row) => ({
        department: row.department,
        number: String(row.number),
        arrival: String(row.wall_ms),
      }));
    return Math.min(
      ...this.alarms.map(
        ({ code, sinceWallMs = 0 }) =>
          sinceWallMs + (code === 'ticketsEscalated' ? ESCALATION_ALARM_MS : COMPLAINT_WINDOW_MS),
      ),
    );
  }
}
