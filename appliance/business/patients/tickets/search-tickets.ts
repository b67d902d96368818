/** Finds tickets by their metadata, and by their text within what that leaves. */
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import { scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import { findCallPatient, type AgentCall } from '../access/index.js';
import { conditionOf, DUE, IS_NOT_RATED, matchIdentifier } from './filter-tickets.js';
import {
  decideAccess,
  isRatedBy,
  isSupervisor,
  isTicketStaff,
  listActions,
  ticketScopeOf,
  type TicketScope,
} from './model/ticket-access.js';
import { searchText } from './scan-tickets.js';
import { TicketSummary, type FoundTickets, type TicketFilter } from './schemas.js';
import { summaryOf } from './ticket-store.js';

const PAGE_SIZE = 20;
const CALLER_TICKETS_MAX = 10;
const ORDERS = { newest: 'created_wall_ms DESC', due: `${DUE} NULLS LAST, created_wall_ms DESC` } as const;

/**
 * Plans the queries for one page and for the total.
 * @param match The condition of a search, which has its own indexes.
 */
export function planSearch(
  filter: TicketFilter,
  scope: TicketScope,
  time: Pick<DataContext, 'clock' | 'timeZone'>,
  match?: Statement,
): {
  readonly page: Statement<`SELECT * FROM tickets WHERE ${string}`>;
  readonly total: Statement<`SELECT COUNT(*) AS total FROM tickets ${string}`>;
} {
  const { order = 'newest', offset = 0, limit = PAGE_SIZE } = filter;
  const conditions = [conditionOf(filter, scope, time), ...(match === undefined ? [] : [match])];
  // Closed tickets accumulate, so a list without them has a partial index, whose condition the query must repeat.
  const isUnclosed = filter.isOverdue === true || filter.statuses?.includes('closed') === false;
  if (isUnclosed) conditions.push(["status <> 'closed'"]);
  const index = isUnclosed ? 'tickets_unclosed' : 'tickets_list';
  const from =
    `FROM tickets ${match === undefined && filter.number === undefined ? `INDEXED BY ${index}` : ''}
    WHERE ${conditions.map(([sql]) => sql).join(' AND ')}` as const;
  const values = conditions.flatMap(([, ...own]) => own);
  const orderBy = `ORDER BY ${ORDERS[order]}`;
  return {
    page: [
      `SELECT * FROM tickets WHERE rowid IN (SELECT rowid ${from} ${orderBy} LIMIT ? OFFSET ?) ${orderBy}`,
      ...values,
      limit,
      offset,
    ],
    total: [`SELECT COUNT(*) AS total ${from}`, ...values],
  };
}

export async function searchTickets(
  context: ServiceContext,
  actor: Actor,
  filter: TicketFilter,
): Promise<FoundTickets> {
  const { store } = context;
  const search = filter.search?.trim() ?? '';
  const text =
    search !== '' && filter.searchesText === true ? await searchText(context, actor, filter) : undefined;
  const match = search === '' ? undefined : await matchIdentifier(context, actor, search, text?.ticketIds);
  const { page, total } = planSearch(filter, ticketScopeOf(actor), context, match);
  const [rows, [counted]] = await Promise.all([store.readLatest(page), store.readLatest(total)]);
  return {
    tickets: rows.map((row) => summaryOf(context, actor, row)),
    total: counted?.total ?? 0,
    ...(text && { textSearch: text.coverage }),
  };
}

/** @returns The latest tickets that the actor may see, and the number of unclosed ones in other departments. */
export async function listCallerTickets(
  context: ServiceContext,
  actor: Actor,
  call: AgentCall,
): Promise<{ readonly tickets: readonly TicketSummary[]; readonly elsewhere: number }> {
  const patient = await findCallPatient(context, call);
  const { store, dataKey, directory } = context;
  const refs = patient === undefined ? [] : [patient.ref, ...patient.mergedRefs];
  const candidates = await store.readLatest([
    `SELECT * FROM tickets WHERE contact_id = ? OR patient_ref IN ${LISTED} OR phone_hash IN ${LISTED}
      ORDER BY number DESC LIMIT 200`,
    call.callId,
    JSON.stringify(refs),
    JSON.stringify(partyHashes(dataKey, call.number)),
  ]);
  const rows = candidates.filter(
    (row) =>
      row.contact_id === call.callId ||
      refs.some((ref) => ref === row.patient_ref) ||
      isSameNumber(directory(), call.number, decryptForDisplay(dataKey, 'tickets.phone', row.phone)),
  );
  const own = rows.filter((row) => decideAccess(actor, row) !== 'none');
  return {
    tickets: own.slice(0, CALLER_TICKETS_MAX).map((row) => summaryOf(context, actor, row)),
    elsewhere: rows.filter((row) => !own.includes(row) && row.status !== 'closed' && !isRatedBy(actor, row))
      .length,
  };
}

/** Lists the tickets of one call or conversation that are in the actor's departments. */
export async function listContactTickets(
  context: ServiceContext,
  actor: Actor,
  contactId: string,
): Promise<readonly TicketSummary[]> {
  const rows = await context.store.readReplica([
    'SELECT * FROM tickets WHERE contact_id = ? ORDER BY number',
    contactId,
  ]);
  return rows
    .filter((row) => decideAccess(actor, row) !== 'none')
    .map((row) => summaryOf(context, actor, row));
}

/** The department that must act next: the one that has the ticket, and its owner after the reply. */
const NEXT_DEPARTMENT = "iif(status = 'resolved', COALESCE(owner, department), department)";
/** A patient waits for a call about what Wardline has opened. Other tickets come after the patients who wait. */
const CATEGORY = "iif(status <> 'resolved' AND created_by = '' AND channel <> 'risk', 'request', 'routine')";

/**
 * Selects the tickets for the task list: every unresolved one, and a resolved one that waits for its follow-up call. A ticket
 * that Wardline has opened needs that call only if it was sent to another department or awaits a supervisor.
 * A party has a task only while it must reply.
 */
export function selectTicketsToCall(actor: Actor): Statement {
  const since = 'COALESCE(resolved_wall_ms, created_wall_ms)';
  const sql = `SELECT ticket_id, iif(channel = 'voicemail' AND contact_id IS NOT NULL, 'call ' || contact_id, 'ticket ' || ticket_id),
      phone_hash, ${NEXT_DEPARTMENT}, ${CATEGORY}, status <> 'resolved' AND priority = 'urgent', ${since}, ${since},
      iif(department = ${NEXT_DEPARTMENT}, assignee, NULL)
    FROM tickets INDEXED BY tickets_unclosed WHERE status <> 'closed' AND (? IS NULL OR ${NEXT_DEPARTMENT} IN ${LISTED})
      AND (status <> 'resolved' OR owner IS NOT NULL OR settler IS NOT NULL OR (type <> 'voicemail' AND created_by <> '')) AND ${IS_NOT_RATED}
      AND ((status <> 'resolved' AND department IN ${LISTED})
        OR (IFNULL(concerned, '') NOT IN ${LISTED} AND (settler IS NULL OR (? AND department NOT IN ${LISTED}))))`;
  const [scope, own] = [scopeParameterOf(actor), JSON.stringify(actor.departments)];
  return [sql, scope, scope, actor.name, own, own, own, Number(isSupervisor(actor)), own];
}

/** Reads some of the tickets that `selectTicketsToCall` has selected. */
export async function listTicketsToCall(
  { store, dataKey, accounts }: ServiceContext,
  ticketIds: readonly string[],
) {
  const rows = await store.readLatest([
    `SELECT *, ${NEXT_DEPARTMENT} AS next_department /* string */, ${CATEGORY} AS category /* 'request' | 'routine' */
      FROM tickets WHERE ticket_id IN ${LISTED} AND +status <> 'closed'`,
    JSON.stringify(ticketIds),
  ]);
  return rows.map((row) => {
    // The task of an assignee who has left, or who takes no calls, goes to the department.
    const assignee =
      row.department === row.next_department ? accounts.findAccount(row.assignee ?? '') : undefined;
    const mayCall =
      assignee?.isDisabled === false && isTicketStaff(assignee) && listActions(assignee, row).length > 0;
    return {
      row,
      number: decryptForDisplay(dataKey, 'tickets.phone', row.phone),
      subject: decryptForDisplay(dataKey, 'tickets.subject', row.subject),
      assignee: mayCall ? assignee.accountId : undefined,
    };
  });
}
