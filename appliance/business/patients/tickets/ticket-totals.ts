import { zoneOffsetMs } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { DataContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { missedDeadlines } from './escalation.js';
import { conditionOf } from './filter-tickets.js';
import { ticketScopeOf } from './model/ticket-access.js';
import { TOTAL_GROUPS, type TicketFilter, type TicketTotal } from './schemas.js';

const MISSED_BY = "detail ->> 'department'";
/** Adds a row for each department that has missed a deadline of a ticket that it no longer has. */
const EARLIER_DEPARTMENTS = `UNION ALL SELECT DISTINCT ${MISSED_BY}, ticket_id, 0, NULL, 1, NULL
  FROM ticket_events JOIN tickets USING (ticket_id) WHERE event_id GLOB 'sla-resolution*' AND ${MISSED_BY} <> department`;

/** Counts the tickets of a filter by each group: the months in order, and otherwise the most frequent first. */
export async function readTotals(
  context: DataContext,
  actor: Actor,
  filter: TicketFilter,
): Promise<readonly TicketTotal[]> {
  const { store, clock, timeZone } = context;
  const nowWallMs = nowOf(clock);
  const [condition, ...values] = conditionOf(filter, ticketScopeOf(actor), context);
  const month = `strftime('%Y-%m', (created_wall_ms + ${String(zoneOffsetMs(nowWallMs, timeZone))}) / 1000, 'unixepoch')`;
  const totals = TOTAL_GROUPS.map(async (group) => {
    const value = `COALESCE(${group === 'month' ? month : group}, '')`;
    const isOverdue = 'COALESCE(resolved_wall_ms, ?) > resolution_due_wall_ms';
    // A deadline of an earlier hand-over counts against the department that had the ticket then.
    const missed = `${missedDeadlines('resolution')} ${group === 'department' ? `AND ${MISSED_BY} = department` : ''}`;
    const [earlier, ...earlierValues]: Statement =
      group === 'department'
        ? [
            `${EARLIER_DEPARTMENTS} AND ticket_id IN (SELECT ticket_id FROM tickets WHERE escalated_wall_ms IS NOT NULL AND ${condition})`,
            ...values,
          ]
        : [''];
    const rows = await store.scan([
      `SELECT value, SUM(is_held) AS count, COUNT(resolved) AS resolved, SUM(is_late) AS late, AVG(rating) AS rating
        FROM (SELECT ${value} AS value, ticket_id, 1 AS is_held, resolved_wall_ms AS resolved,
          ${isOverdue} OR EXISTS (SELECT 1 ${missed}) AS is_late, rating FROM tickets WHERE ${condition} ${earlier})
        GROUP BY 1 ORDER BY ${group === 'month' ? '1' : '2 DESC, 1'}`,
      nowWallMs,
      ...values,
      ...earlierValues,
    ]);
    return rows.map((row) => ({ ...row, group }) as TicketTotal);
  });
  return (await Promise.all(totals)).flat();
}
