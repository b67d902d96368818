/** Decides who owns a complaint, and when a ticket is due after a change (docs/adr/0187). Pure. */
import { TICKET_PRIORITIES, type TicketPriority } from '#cluster/schema/tickets.js';
import type { TicketForms } from '../schemas.js';

/** The complaints office of a site that has not chosen one, if it has this department. */
const DEFAULT_OFFICE = 'complaints';

/** Returns the ID of the site's complaints office, or an empty string if it has none. */
export function officeOf(
  { office = DEFAULT_OFFICE }: Pick<TicketForms, 'office'>,
  departments: readonly { readonly id: string }[],
): string {
  return departments.some(({ id }) => id === office) ? office : '';
}

export function isComplaintType({ types }: Pick<TicketForms, 'types'>, type: string): boolean {
  return type === 'complaint' || types.some(({ id, isComplaint }) => id === type && isComplaint === true);
}

/** Department IDs. `owner` is empty while the ticket is with its owner, and `concerned` if it is unknown. */
export interface Parties {
  readonly department: string;
  readonly owner: string;
  readonly concerned: string;
  /** No user has entered `concerned`, so it follows the complaint to the next department. */
  readonly isInferred: boolean;
  /** `supervisor` for a complaint on a site without a complaints office, and otherwise empty. */
  readonly settler: '' | 'supervisor';
}

/**
 * The complaints office owns every complaint. Any other department that has one is concerned, unless another is named.
 * @param office Empty if the site has none.
 */
export function planParties(given: Omit<Parties, 'settler'>, isComplaint: boolean, office: string): Parties {
  const { department } = given;
  const owner = isComplaint && office !== '' ? office : given.owner;
  // The office may have been inferred before it was chosen. Having a complaint does not make it a party.
  const named = given.isInferred && given.concerned === office ? '' : given.concerned;
  const infers = isComplaint && named === '' && department !== office;
  return {
    department,
    owner: owner === department ? '' : owner,
    concerned: infers ? department : named,
    isInferred: infers || (given.isInferred && named !== ''),
    settler: isComplaint && office === '' ? 'supervisor' : '',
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
