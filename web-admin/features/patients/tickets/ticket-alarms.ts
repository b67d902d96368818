/** The alarms about tickets. Every panel derives the same ones from its replica, so each is alerted once. */
import type { Row, Statement } from '#cluster/store/store-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { FeatureAlarm } from '#web-admin/site-state/service-alarms.js';

const COMPLAINT_WINDOW_MS = 30 * 60_000;
/** An escalation alarm then ends, so that a ticket that stays overdue does not hide the next escalation. */
const ESCALATION_ALARM_MS = 30 * 60_000;
const NUMBERS_LISTED = 5;

/** Several tickets of one call count as one complaint. */
const COMPLAINTS = `SELECT MIN(created_wall_ms) AS wall_ms FROM tickets WHERE type = 'unreachable' AND created_wall_ms > ?
  GROUP BY COALESCE(contact_id, ticket_id) ORDER BY wall_ms DESC`;
const ESCALATED = `SELECT department, json_group_array(number) AS numbers, MIN(escalated_wall_ms) AS wall_ms FROM tickets
  WHERE escalated_wall_ms > ? AND (status = 'open' OR (status = 'inProgress' AND escalation = 2)) GROUP BY department`;

/** The alarm lasts for one window after the latest complaint that followed another within a window. */
function complaintAlarms(rows: readonly Row[], nowWallMs: number): readonly FeatureAlarm[] {
  const times = rows.map((row) => Number(row['wall_ms']));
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
  readonly #parts: RouteParts;
  alarms: readonly FeatureAlarm[] = [];

  constructor(parts: RouteParts) {
    this.#parts = parts;
  }

  /** @returns The time at which the oldest cause of an alarm stops counting. */
  async refresh(): Promise<number> {
    const { store, clock } = this.#parts;
    const nowWallMs = Math.floor(clock.wallMs());
    const query = (statement: Statement): Promise<readonly Row[]> => store.readReplica(statement);
    const complaints = await query([COMPLAINTS, nowWallMs - 2 * COMPLAINT_WINDOW_MS]);
    const escalated = (await query([ESCALATED, nowWallMs - ESCALATION_ALARM_MS])).map(
      (row): FeatureAlarm => ({
        code: 'ticketsEscalated',
        severity: 'warning',
        params: {
          department: String(row['department']),
          detail: (JSON.parse(String(row['numbers'])) as number[]).slice(-NUMBERS_LISTED).join(', '),
        },
        sinceWallMs: Number(row['wall_ms']),
      }),
    );
    this.alarms = [...complaintAlarms(complaints, nowWallMs), ...escalated];
    return Math.min(
      ...this.alarms.map(
        ({ code, sinceWallMs = 0 }) =>
          sinceWallMs + (code === 'ticketsEscalated' ? ESCALATION_ALARM_MS : COMPLAINT_WINDOW_MS),
      ),
    );
  }
}
