/** Changes a ticket with optimistic concurrency, and records each change in its history. */
import { nowOf } from '#cluster/base/clock.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { normalisePhone } from '../../base/model/directory-lookups.js';
import { Assignee, type TicketChange, type TicketStep } from './schemas.js';
import { valueIn } from './model/ticket-forms.js';
import { withMaskedNote, withReadPhone } from './read-phone.js';
import { loadSla } from './sla.js';
import type { TicketStatus } from '#cluster/schema/tickets.js';
import { ticketErrors } from './errors.js';
import { planEscalation, SLA_STAGES } from './escalation.js';
import { checkEntered, checkNewType } from './forms.js';
import { encryptFields } from './open-ticket.js';
import { loadParties, type PartyRule } from './parties.js';
import { fieldsOf, planEvent, type NewEvent, type TicketRow } from './ticket-store.js';
import { decideReprioritisedDue } from './model/hand-over.js';
import { ticketHints } from './model/hints.js';
import {
  actionsOfChange,
  decideAccess,
  HIDDEN_FROM_HANDLERS,
  isTicketStaff,
  listActions,
  ratedDepartmentsOf,
} from './model/ticket-access.js';
import { isUnresolved } from './model/ticket-rules.js';

type Columns = Record<string, SqlValue>;
type Place = Pick<TicketRow, 'type' | 'department'> & Partial<Pick<TicketRow, 'rated' | 'rated_departments'>>;

const TEXT_FIELDS = ['subject', 'description', 'phone'] as const;
const LISTED_FIELDS = ['type', 'department', 'owner', 'source', 'cause', 'concerned'] as const;
const CODED_FIELDS = ['status', 'priority', ...LISTED_FIELDS, 'assignee', 'rating'] as const;

function mayBeAssigned(account: AccountRecord, place: Place): boolean {
  const access = decideAccess(account, { ...place, owner: null });
  return !account.isDisabled && (access === 'manage' || access === 'handle');
}

/** Lists the accounts to which tickets can be assigned, each with its departments. A handler gets only colleagues. */
export function listAssignees({ accounts, directory }: ServiceContext, actor: Actor): readonly Assignee[] {
  const all = isTicketStaff(actor) ? directory().departments.map(({ id }) => id) : actor.departments;
  return accounts.accounts.flatMap((account) => {
    const { accountId, displayName: name, roles } = account;
    const departments = all.filter((department) => mayBeAssigned(account, { type: '', department }));
    const isHandler = roles.includes('handler');
    const isListed = departments.length > 0 && (isHandler || isTicketStaff(actor));
    return isListed ? { accountId, name, departments, isHandler } : [];
  });
}

/** @throws PANEL_BAD_REQUEST if the account could not see the ticket. */
export function checkAssignee({ accounts }: ServiceContext, assignee: string, place: Place): void {
  const account = accounts.findAccount(assignee);
  if (assignee !== '' && (account === undefined || !mayBeAssigned(account, place)))
    throw badField('assignee', 'the assignee cannot see the ticket', ticketHints.assignee.en);
}

/** A reopened ticket keeps the time of its first response, and loses its rating. */
function statusColumns(ticket: TicketRow, status: TicketStatus, nowWallMs: number): Columns {
  return {
    responded_wall_ms: ticket.responded_wall_ms ?? nowWallMs,
    resolved_wall_ms: isUnresolved(status) ? null : (ticket.resolved_wall_ms ?? nowWallMs),
    closed_wall_ms: status === 'closed' ? nowWallMs : null,
    ...(status === 'closed' ? {} : { rating: null }),
  };
}

/**
 * Returns the coded fields that differ from the ticket. A transfer removes an assignee who is not named again, and a
 * ticket that is with its owner has none.
 */
function codedChanges(context: ServiceContext, ticket: TicketRow, change: TicketChange): Columns {
  const { type = ticket.type, department = ticket.department, status = ticket.status } = change;
  const isTransfer = department !== ticket.department;
  if (type !== ticket.type) checkNewType(type);
  if (change.assignee !== undefined) checkAssignee(context, change.assignee, { ...ticket, type, department });
  if (status === 'open' && ticket.status !== 'open')
    throw badField('status', 'the ticket has had its response', ticketHints.reopen.en);
  if (change.rating !== undefined && status !== 'closed')
    throw badField('rating', 'the ticket is not closed', ticketHints.ratingOnClose.en);
  const wanted = {
    ...(isTransfer && { assignee: '' }),
    ...change,
    ...((change.owner ?? ticket.owner) === department && { owner: '' }),
  };
  const columns: Columns = {};
  for (const name of CODED_FIELDS) {
    const value = wanted[name] === '' ? null : wanted[name];
    if (value !== undefined && value !== ticket[name]) columns[name] = value;
  }
  return columns;
}

/** Returns the parties after a change. An inferred department follows the complaint, except back to its owner. */
function impliedParties({ columnsOf }: PartyRule, ticket: TicketRow, columns: Columns): Columns {
  const changed: TicketRow = { ...ticket, ...columns };
  if ('concerned' in columns) return columnsOf({ ...changed, is_inferred: 0 });
  const follows = ticket.is_inferred === 1 && 'department' in columns && changed.department !== ticket.owner;
  return columnsOf(follows ? { ...changed, concerned: null } : changed);
}

/** Applies the rule first, because `updateParties` leaves out closed tickets and may not have reached an open one. */
const withParties = (rule: PartyRule, ticket: TicketRow): TicketRow => ({
  ...ticket,
  ...rule.columnsOf(ticket),
});

/** A hand-over starts new deadlines, and so does a new priority. Time that has passed is never counted again. */
async function dueColumns(
  context: ServiceContext,
  ticket: TicketRow,
  { department = ticket.department, priority = ticket.priority, status = ticket.status }: TicketChange,
  isHandOver: boolean,
): Promise<Columns> {
  if (!isHandOver && (priority === ticket.priority || !isUnresolved(ticket.status))) return {};
  const nowWallMs = nowOf(context.clock);
  const due = (await loadSla(context, 'readLatest'))(department, priority, nowWallMs);
  const choose = (dueWallMs: number, newDueWallMs: number): number =>
    isHandOver
      ? newDueWallMs
      : decideReprioritisedDue([ticket.priority, priority], dueWallMs, newDueWallMs, nowWallMs);
  return {
    resolution_due_wall_ms: choose(ticket.resolution_due_wall_ms, due.resolutionDueWallMs),
    // A change that is itself the response is judged by the deadline that it has met or missed.
    ...(status === 'open' && {
      response_due_wall_ms: choose(ticket.response_due_wall_ms, due.responseDueWallMs),
    }),
    ...(isHandOver && { arrived_wall_ms: nowWallMs, escalation: 0 }),
    // A failback keeps the escalation with the later time.
    ...(isHandOver && ticket.escalation > 0 && { escalated_wall_ms: nowWallMs }),
  };
}

interface Edit {
  /** The revision on which the change is based. */
  readonly revision: number;
  readonly change: TicketChange;
  /** Why a ticket is resolved or closed before the department has replied. */
  readonly reason?: string;
}

/**
 * @returns The names of the fields that have changed. A repeated request changes none.
 * @throws TICKET_CHANGED, TICKET_ACTION_REFUSED, PANEL_BAD_REQUEST
 */
export async function changeTicket(
  context: ServiceContext,
  actor: Actor,
  ticket: TicketRow,
  edit: Edit,
): Promise<readonly string[]> {
  const rule = await loadParties(context, 'readLatest');
  const placed = withParties(rule, ticket);
  const allowed = listActions(actor, placed);
  const isAllowed = actionsOfChange(edit.change).every((action) => allowed.includes(action));
  if (!isAllowed && decideAccess(actor, placed) !== 'manage') throw ticketErrors.TICKET_ACTION_REFUSED();
  // A department must not settle a ticket under another type, and have it counted as a complaint.
  const { type = ticket.type, status: nextStatus = ticket.status } = edit.change;
  const isRetyped = type !== ticket.type && !isUnresolved(nextStatus);
  if (isRetyped && decideAccess(actor, withParties(rule, { ...ticket, type })) !== 'manage')
    throw ticketErrors.TICKET_ACTION_REFUSED();
  const { revision, reason = '' } = edit;
  const change = withReadPhone(edit.change);
  const { owner, status } = ticket;
  if (owner === null || !isUnresolved(status) || isUnresolved(nextStatus))
    return saveChange(context, actor, ticket, { revision, change, rule });
  if (reason.trim() === '') throw badField('reason', 'the department has not replied', ticketHints.reason.en);
  // The owner takes the ticket back, so that the department gets no credit for it.
  const recall = { revision, change: { ...change, department: owner }, rule };
  return saveChange(context, actor, ticket, recall, { step: 'recall', text: reason });
}

function changeOfStep(
  ticket: TicketRow,
  { step, text, department, assignee = '' }: TicketStep,
): TicketChange {
  if (step !== 'dispatch' && text.trim() === '') throw badField('text', 'is empty', ticketHints.text.en);
  if (step === 'reply') return { status: 'resolved' };
  const owner = ticket.owner ?? ticket.department;
  if (step === 'return') return { status: 'inProgress', department: owner };
  if (department === undefined || department === owner)
    throw badField('department', 'is missing or is the owner', ticketHints.otherDepartment.en);
  if (HIDDEN_FROM_HANDLERS.includes(ticket.type))
    throw badField('type', 'is hidden from handlers', ticketHints.hiddenType.en);
  return { status: 'inProgress', owner, department, assignee };
}

/**
 * Sends a ticket to a department, or records that department's reply or refusal.
 * @throws TICKET_CHANGED, also for a repeated request; TICKET_ACTION_REFUSED, PANEL_BAD_REQUEST
 */
export async function takeStep(
  context: ServiceContext,
  actor: Actor,
  ticket: TicketRow,
  request: TicketStep & Pick<Edit, 'revision'>,
): Promise<void> {
  const { revision, step } = request;
  if (revision !== ticket.revision) throw ticketErrors.TICKET_CHANGED();
  const rule = await loadParties(context, 'readLatest');
  if (!listActions(actor, withParties(rule, ticket)).includes(step))
    throw ticketErrors.TICKET_ACTION_REFUSED();
  await saveChange(
    context,
    actor,
    ticket,
    { revision, change: changeOfStep(ticket, request), rule },
    request,
  );
}

async function saveChange(
  context: ServiceContext,
  actor: Actor,
  ticket: TicketRow,
  { revision, change, rule }: Edit & { readonly rule: PartyRule },
  step?: { readonly step: NewEvent['kind']; readonly text: string },
): Promise<readonly string[]> {
  const { store, dataKey, nextId, clock } = context;
  const nowWallMs = nowOf(clock);
  const columns = codedChanges(context, ticket, change);
  // A rated department cannot see the ticket, so it would never answer.
  for (const name of ['department', 'owner'] as const)
    if (name in columns && ratedDepartmentsOf(ticket).includes(String(columns[name])))
      throw badField(name, 'is rated by this ticket', ticketHints.ratedDepartment.en);
  const oldFields = fieldsOf(context, ticket);
  const fields = { ...oldFields, ...change.fields };
  const edited = Object.keys(fields).filter((id) => fields[id] !== valueIn(oldFields, id));
  // Only what changes is checked, because a department may have been deleted or a field added since.
  const entered = LISTED_FIELDS.filter((name) => name in columns && !(name === 'owner' && step));
  if (entered.length > 0 || edited.length > 0) {
    const values = Object.fromEntries(entered.map((name) => [name, change[name]]));
    const filled = (edited.length > 0 || 'type' in columns) && { fields };
    await checkEntered(context, { type: ticket.type, ...values, ...filled }, oldFields);
  }
  Object.assign(columns, impliedParties(rule, ticket, columns));
  const coded = CODED_FIELDS.filter((name) => name in columns && columns[name] !== ticket[name]);
  const detail = Object.fromEntries(coded.map((name) => [name, String(columns[name] ?? '')]));
  // Every reader of the ticket sees its history, so a replaced number is masked.
  const replaced = edited.flatMap((id) => valueIn(withMaskedNote(oldFields), id) || []);
  if (edited.length > 0) {
    columns['fields'] = encryptFields(dataKey, fields);
    detail['fields'] = '';
  }
  for (const name of TEXT_FIELDS) {
    const before = decryptForDisplay(dataKey, `tickets.${name}`, ticket[name]);
    const given = change[name] ?? before;
    const after = name === 'phone' && given !== before ? normalisePhone(context.directory(), given) : given;
    if (after === before) continue;
    columns[name] = dataKey.encrypt(`tickets.${name}`, after);
    detail[name] = '';
    if (name === 'phone') columns['phone_hash'] = partyHashes(dataKey, after)[0] ?? null;
    if (before !== '') replaced.push(name === 'phone' ? maskNumber(before) : before);
  }
  const names = Object.keys(detail);
  if (names.length === 0 && step === undefined) return [];
  if (revision !== ticket.revision) throw ticketErrors.TICKET_CHANGED();
  const { status = ticket.status } = change;
  // A resolved ticket counts for the department that has it.
  if ('department' in detail && !isUnresolved(status) && step?.step !== 'recall')
    throw badField('department', 'the ticket is resolved', ticketHints.reopenToMove.en);
  if (status !== ticket.status) Object.assign(columns, statusColumns(ticket, status, nowWallMs));
  // A department that has answered a complaint remains the one concerned.
  if (step?.step === 'reply') columns['is_inferred'] = 0;
  const isHandOver = isUnresolved(ticket.status)
    ? 'department' in detail || step?.step === 'dispatch'
    : isUnresolved(status);
  Object.assign(columns, await dueColumns(context, ticket, change, isHandOver));
  const { ticket_id: ticketId } = ticket;
  const eventId = nextId();
  const text = step?.text ?? (replaced.length === 0 ? undefined : replaced.join('\n'));
  const event = { eventId, actor: actor.accountId, kind: step?.step ?? 'changed', detail, text };
  const sets = Object.keys(columns).map((name) => `${name} = ?`);
  const update = `UPDATE tickets SET ${sets.join(', ')}, changed_wall_ms = MAX(?, changed_wall_ms + 1),
    revision = revision + 1 WHERE ticket_id = ? AND revision = ?`;
  await store.write([
    // A hand-over must not erase a missed deadline that the background job has not seen yet.
    ...(isHandOver ? SLA_STAGES.flatMap((stage) => planEscalation(stage, nowWallMs, ticketId)) : []),
    planEvent(context, ticketId, event, ['revision = ?', revision]),
    [update, ...Object.values(columns), nowWallMs, ticketId, revision],
  ]);
  const written = 'SELECT 1 AS found FROM ticket_events WHERE ticket_id = ? AND event_id = ?';
  if ((await store.read([written, ticketId, eventId])).length === 0) throw ticketErrors.TICKET_CHANGED();
  return names;
}
