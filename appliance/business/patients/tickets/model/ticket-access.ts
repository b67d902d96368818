/** What an account may do with a ticket (docs/adr/0176 and 0187). Pure. */
import type { TicketStatus } from '#cluster/schema/tickets.js';
import { AGENT_ROLES, callerScopeOf, isInScope, type CallerScope } from '../../../base/model/roles.js';
import type { TicketChange } from '../schemas.js';
import { isUnresolved, TICKET_READERS } from './ticket-rules.js';

interface Account {
  readonly name?: string;
  readonly roles: readonly string[];
  readonly departments: readonly string[];
}

interface Placed {
  readonly type: string;
  readonly department: string;
  /** The department that has sent the ticket out and calls the patient back. Null or empty if there is none. */
  readonly owner: string | null;
  /** The department that a complaint is about. */
  readonly concerned?: string | null;
  /** The name of the account that the ticket is about. */
  readonly rated?: string | null;
  /** The IDs of the departments that the ticket's survey rates, as a JSON array. */
  readonly rated_departments?: string | null;
  /** See `Parties`. */
  readonly settler?: string | null;
}

/** `handle` is the answering department's part of the loop, and `manage` is everything. */
export type TicketAccess = 'none' | 'read' | 'handle' | 'manage';

/** A handler cannot play a message, and a risk case may be about the handler's own department. */
export const HIDDEN_FROM_HANDLERS: readonly string[] = ['voicemail', 'riskCase'];

export interface TicketScope {
  /** Covers the tickets that these departments have or own. */
  readonly staff: CallerScope;
  /** Covers the tickets that these departments have, except for the hidden types. */
  readonly handled: readonly string[];
  /** The tickets that rate the account with this name, or one of these departments, are left out. */
  readonly name: string;
  readonly departments: readonly string[];
}

const hasAny = ({ roles }: Account, wanted: readonly string[]): boolean =>
  wanted.some((role) => roles.includes(role));

export const isTicketStaff = (account: Account): boolean => hasAny(account, TICKET_READERS);
export const isSupervisor = (account: Account): boolean => hasAny(account, ['supervisor', 'dutyManager']);

/** A role that sees all callers but no tickets, such as `operations`, does not widen a handler's scope. */
export function ticketScopeOf(account: Account): TicketScope {
  return {
    staff: isTicketStaff(account) ? callerScopeOf(account) : { kind: 'departments', ids: new Set() },
    handled: hasAny(account, ['handler']) ? account.departments : [],
    name: account.name ?? '',
    departments: account.departments,
  };
}

/**
 * A party to a ticket cannot settle it, whatever the account's roles. The parties are the members of the department
 * concerned, and the members of a department that has been asked to answer, unless they also belong to the owner.
 * On a site without a complaints office, a complaint also needs a supervisor outside the department that has it.
 */
function maySettle(account: Account, { department, owner, concerned, settler }: Placed): boolean {
  const isMember = (id: string | null | undefined): boolean => account.departments.includes(id ?? '');
  if (isMember(concerned)) return false;
  if (settler === 'supervisor') return isSupervisor(account) && !isMember(department);
  return !isSent({ owner }) || !isMember(department) || isMember(owner);
}

export const isSent = ({ owner }: Pick<Placed, 'owner'>): boolean => (owner ?? '') !== '';

export const ratedDepartmentsOf = (ticket: Pick<Placed, 'rated_departments'>): readonly string[] =>
  JSON.parse(ticket.rated_departments ?? '[]') as readonly string[];

/** A ticket tells who has said what, so it is hidden from those whom it rates, whatever their roles. */
export function isRatedBy({ name = '', departments }: Account, ticket: Placed): boolean {
  return ticket.rated === name || ratedDepartmentsOf(ticket).some((id) => departments.includes(id));
}

export function decideAccess(account: Account, ticket: Placed): TicketAccess {
  if (isRatedBy(account, ticket)) return 'none';
  const { type, department, owner } = ticket;
  const { staff, handled } = ticketScopeOf(account);
  const isSeen = isInScope(staff, department) || isInScope(staff, owner);
  if (isSeen && hasAny(account, AGENT_ROLES)) {
    if (maySettle(account, ticket)) return 'manage';
    if (account.departments.includes(department)) return 'handle';
  }
  if (handled.includes(department) && !HIDDEN_FROM_HANDLERS.includes(type)) return 'handle';
  return isSeen ? 'read' : 'none';
}

export type TicketAction = 'take' | 'dispatch' | 'reply' | 'return' | 'resolve' | 'close' | 'reopen' | 'edit';

/**
 * Lists what the account can do next. The answering department must reply in order to resolve. It never closes a complaint,
 * or a ticket that another department has sent: the owner asks the patient whether the matter is settled.
 */
export function listActions(
  account: Account,
  ticket: Placed & { readonly status: TicketStatus },
): readonly TicketAction[] {
  const access = decideAccess(account, ticket);
  if (access === 'none' || access === 'read') return [];
  const { status } = ticket;
  const isManager = access === 'manage';
  const isActive = isUnresolved(status);
  const isOwnWork = !isSent(ticket) && ticket.type !== 'complaint' && maySettle(account, ticket);
  const allowed: Record<TicketAction, boolean> = {
    take: isActive,
    dispatch: isManager && status !== 'closed',
    reply: isActive && (isSent(ticket) || !isManager),
    return: isActive && isSent(ticket),
    resolve: isActive && isManager,
    close: isManager ? status !== 'closed' : status === 'resolved' && isOwnWork,
    reopen: isManager && !isActive,
    edit: isManager,
  };
  return (Object.keys(allowed) as TicketAction[]).filter((action) => allowed[action]);
}

/** Returns the actions that a change amounts to. Assigning counts as taking. */
export function actionsOfChange(change: TicketChange): readonly TicketAction[] {
  const byStatus = { open: 'edit', inProgress: 'take', resolved: 'resolve', closed: 'close' } as const;
  return Object.keys(change).map((name) => {
    if (name === 'status' && change.status !== undefined) return byStatus[change.status];
    if (name === 'assignee') return 'take';
    return name === 'rating' ? 'close' : 'edit';
  });
}
