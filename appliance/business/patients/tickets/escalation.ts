/** Records missed deadlines. Each hand-over has deadlines of its own, so a ticket can escalate again. */
import type { Statement } from '#cluster/store/store-port.js';

/** Kept small because a write blocks all others. The rest follows in the next run. */
const BATCH = 100;

/** The conditions match partial indexes. `escalation` is the highest level that has fired since the last hand-over. */
export const SLA_STAGES = [
  { name: 'response', level: 1, isPending: "status = 'open' AND escalation < 1" },
  { name: 'resolution', level: 2, isPending: 'resolved_wall_ms IS NULL AND escalation < 2' },
] as const;
type SlaStage = (typeof SLA_STAGES)[number];

/** Returns a `FROM` clause for the events that say that a row of `tickets` has missed a deadline, in any hand-over. */
export function missedDeadlines<Name extends SlaStage['name']>(name: Name) {
  return `FROM ticket_events missed WHERE escalated_wall_ms IS NOT NULL
    AND missed.ticket_id = tickets.ticket_id AND event_id GLOB 'sla-${name}*'` as const;
}

/** Escalates the tickets that have missed the stage's deadline, or only one of them. Safe to repeat. */
export function planEscalation(
  { name, level, isPending }: SlaStage,
  nowWallMs: number,
  ticketId?: string,
): readonly Statement[] {
  const [isChosen, ...chosen]: Statement = ticketId === undefined ? ['true'] : ['ticket_id = ?2', ticketId];
  const due = `FROM tickets WHERE ${isPending} AND ${name}_due_wall_ms <= ?1 AND ${isChosen}
    ORDER BY ${name}_due_wall_ms LIMIT ${String(BATCH)}`;
  const note = `INSERT INTO ticket_events (ticket_id, event_id, wall_ms, actor, kind, detail)
    SELECT ticket_id, 'sla-${name}-' || ${name}_due_wall_ms, ?1, '', 'escalated',
      json_object('stage', '${name}', 'department', department) ${due} ON CONFLICT DO NOTHING`;
  const mark = `UPDATE tickets SET escalation = ${String(level)}, escalated_wall_ms = ?1
    WHERE ticket_id IN (SELECT ticket_id ${due})`;
  return [note, mark].map((sql) => [sql, nowWallMs, ...chosen]);
}
