/** Who may work with tickets, and when a ticket is due. Pure. */
import type { Role } from '#cluster/schema/roles.js';
import type { TicketStatus } from '#cluster/schema/tickets.js';
import { AGENT_ROLES } from '../../../base/model/roles.js';
import type { TicketEvent, TicketSummary } from '../schemas.js';

/** Agents and supervisors are limited to their departments. Only `AGENT_ROLES` may change a ticket. */
export const TICKET_READERS = [...AGENT_ROLES, 'complianceOfficer'] as const satisfies readonly Role[];
/** Adds the handlers, for the routes that apply `decideAccess` to each ticket. */
export const TICKET_USERS = [...TICKET_READERS, 'handler'] as const satisfies readonly Role[];
export const TICKET_WORKERS = [...AGENT_ROLES, 'handler'] as const satisfies readonly Role[];
export const TICKET_IMPORTERS = ['supervisor', 'dutyManager'] as const satisfies readonly Role[];
/** Roles that may read the totals and export. */
export const TICKET_REPORTERS = [...TICKET_IMPORTERS, 'complianceOfficer'] as const satisfies readonly Role[];
/** Roles that may change the SLA targets and the types. */
export const SLA_EDITORS = ['dutyManager'] as const satisfies readonly Role[];

export const TEXT_LENGTH_MAX = 4000;
export const SUBJECT_LENGTH_MAX = 200;

export const isUnresolved = (status: TicketStatus): boolean => status === 'open' || status === 'inProgress';

/** Returns the next SLA deadline; undefined once the ticket is resolved. */
export function findDueWallMs(ticket: TicketSummary): number | undefined {
  if (ticket.status === 'open') return ticket.responseDueWallMs;
  return ticket.status === 'inProgress' ? ticket.resolutionDueWallMs : undefined;
}

/**
 * Judges the deadline of a stage. Undefined while there is nothing to say.
 * @returns `missedEarlier` if only the deadline of an earlier hand-over was missed.
 */
export function decideDeadlineResult(
  stage: 'response' | 'resolution',
  dueWallMs: number,
  doneWallMs: number | null,
  events: readonly Pick<TicketEvent, 'detail'>[],
): 'met' | 'missed' | 'missedEarlier' | undefined {
  if (doneWallMs === null) return undefined;
  if (doneWallMs > dueWallMs) return 'missed';
  const details = events.flatMap(({ detail }) => detail);
  return details.some(({ name, value }) => name === 'stage' && value === stage) ? 'missedEarlier' : 'met';
}
