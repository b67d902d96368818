/** Decides who owns a complaint, and when a ticket is due after a change (docs/adr/0187). Pure. */
import { TICKET_PRIORITIES, type TicketPriority } from '#cluster/schema/tickets.js';

/** Department IDs. `owner` is empty while the ticket is with its owner, and `concerned` if it is unknown. */
export interface Parties {
  readonly department: string;
  readonly owner: string;
  readonly concerned: string;
  /** No user has entered `concerned`, so it follows the complaint to the next department. */
  readonly isInferred: boolean;
}

interface Circumstances {
  readonly isComplaint: boolean;
  /** The department answers through a handler, and the user is not one of its members. */
  readonly isForHandler: boolean;
  /** The departments that could own the ticket, in order of preference. */
  readonly owners: readonly string[];
}

/** A complaint concerns the department that is asked to answer it, and the department concerned never owns it. */
export function planParties(given: Parties, { isComplaint, isForHandler, owners }: Circumstances): Parties {
  const { department } = given;
  const owner = given.owner === department ? '' : given.owner;
  const infers =
    isComplaint && (owner !== '' || isForHandler) && (given.concerned === '' || given.isInferred);
  const concerned = infers ? department : given.concerned;
  const chosen = [owner, department, ...owners].find((id) => id !== '' && id !== concerned) ?? department;
  return {
    department,
    owner: chosen === department ? '' : chosen,
    concerned,
    isInferred: infers || given.isInferred,
  };
}

/**
 * Returns a deadline after a change of priority. A missed deadline stays missed, and a higher priority never postpones one.
 * @param newDueWallMs The new priority's deadline, counted from now.
 */
export function decideReprioritisedDue(
  [before, after]: readonly [TicketPriority, TicketPriority],
  dueWallMs: number,
  newDueWallMs: number,
  nowWallMs: number,
): number {
  if (dueWallMs <= nowWallMs) return dueWallMs;
  const isRaised = TICKET_PRIORITIES.indexOf(after) < TICKET_PRIORITIES.indexOf(before);
  return isRaised ? Math.min(dueWallMs, newDueWallMs) : newDueWallMs;
}
