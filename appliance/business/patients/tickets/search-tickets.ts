/** Finds tickets by their metadata. The text is encrypted and cannot be searched. */
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import { scopeParameterOf, type Actor } from '../../base/model/actor.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import { callerScopeOf, isInScope, type CallerScope } from '../../base/model/roles.js';
import { findIdsOfNumber } from '../../base/number-matches.js';
import { findCallPatient, findRefs, type AgentCall } from '../access/index.js';
import { TicketSummary, type TicketFilter } from './schemas.js';
import { mayBeAssigned } from './change-ticket.js';
import { summaryOf, type TicketRow } from './ticket-store.js';

const PAGE_SIZE = 20;
const CALLER_TICKETS_MAX = 10;
/** Null for a resolved ticket. */
const DUE =
  "CASE status WHEN 'open' THEN response_due_wall_ms WHEN 'inProgress' THEN resolution_due_wall_ms END";
const ORDERS = { newest: 'created_wall_ms DESC', due: `${DUE} NULLS LAST, created_wall_ms DESC` } as const;

/** The text may be a ticket number, a phone number, a patient ID or an ID card number. */
async function matching(context: ServiceContext, actor: Actor, search: string): Promise<Statement> {
  // Numbers are still found while the business process is down.
  const refs = await findRefs(context, actor, search).catch(() => []);
  return [
    `(number = ? OR patient_ref IN ${LISTED} OR ticket_id IN ${LISTED})`,
    Number(/^#?(\d{1,9})$/.exec(search)?.[1] ?? 0),
    JSON.stringify(refs),
    JSON.stringify(await findIdsOfNumber(context, 'tickets', search)),
  ];
}

function conditionsOf(filter: TicketFilter, scope: CallerScope, nowWallMs: number): readonly Statement[] {
  const conditions: Statement[] = [['true']];
  if (scope.kind !== 'all') conditions.push([`department IN ${LISTED}`, JSON.stringify([...scope.ids])]);
  if (filter.statuses !== undefined)
    conditions.push([`status IN ${LISTED}`, JSON.stringify(filter.statuses)]);
  for (const column of ['number', 'type', 'priority', 'department'] as const)
    if (filter[column] !== undefined) conditions.push([`${column} = ?`, filter[column]]);
  if (filter.assignee !== undefined) conditions.push(["COALESCE(assignee, '') = ?", filter.assignee]);
  if (filter.isOverdue === true)
    conditions.push([`status IN ('open', 'inProgress') AND ${DUE} <= ?`, Math.floor(nowWallMs)]);
  return conditions;
}

/**
 * Plans the queries for one page and for the total. Pure.
 * @param match The condition of a search, which has its own indexes.
 */
export function planSearch(
  filter: TicketFilter,
  scope: CallerScope,
  nowWallMs: number,
  match?: Statement,
): {
  readonly page: Statement<`SELECT * FROM tickets WHERE ${string}`>;
  readonly total: Statement<`SELECT COUNT(*) AS total FROM tickets ${string}`>;
} {
  const { order = 'newest', offset = 0, limit = PAGE_SIZE } = filter;
  const conditions = [...conditionsOf(filter, scope, nowWallMs), ...(match === undefined ? [] : [match])];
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
): Promise<{ readonly tickets: readonly TicketSummary[]; readonly total: number }> {
  const { store, clock } = context;
  const search = filter.search?.trim() ?? '';
  const match = search === '' ? undefined : await matching(context, actor, search);
  const { page, total } = planSearch(filter, callerScopeOf(actor), clock.wallMs(), match);
  const [rows, [counted]] = await Promise.all([store.readLatest(page), store.readLatest(total)]);
  return { tickets: rows.map((row) => summaryOf(context, actor, row)), total: counted?.total ?? 0 };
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
  const own = rows.filter(({ department }) => isInScope(callerScopeOf(actor), department));
  return {
    tickets: own.slice(0, CALLER_TICKETS_MAX).map((row) => summaryOf(context, actor, row)),
    elsewhere: rows.filter((row) => !own.includes(row) && row.status !== 'closed').length,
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
    .filter(({ department }) => isInScope(callerScopeOf(actor), department))
    .map((row) => summaryOf(context, actor, row));
}

/**
 * Lists the tickets that wait for a call, unresolved ones first. One that Wardline has opened for a patient waits until it is
 * resolved. One that an agent has opened waits for its follow-up call from then on.
 */
export async function listTicketsToCall(
  { store, dataKey, accounts }: ServiceContext,
  actor: Actor,
  limit: number,
): Promise<readonly { row: TicketRow; number: string; subject: string; assignee: string | undefined }[]> {
  const rows = await store.readLatest([
    `SELECT * FROM tickets INDEXED BY tickets_unclosed WHERE status <> 'closed'
      AND (?1 IS NULL OR department IN (SELECT value FROM json_each(?1)))
      AND iif(status = 'resolved', type <> 'voicemail' AND created_by <> '', created_by = '')
      AND channel <> 'risk' AND (phone_hash IS NOT NULL OR channel = 'voicemail')
      ORDER BY status = 'resolved', created_wall_ms LIMIT ?2`,
    scopeParameterOf(actor),
    limit,
  ]);
  return rows.map((row) => {
    // The task of an assignee who has left goes to the department.
    const assignee = accounts.findAccount(row.assignee ?? '');
    return {
      row,
      number: decryptForDisplay(dataKey, 'tickets.phone', row.phone),
      subject: decryptForDisplay(dataKey, 'tickets.subject', row.subject),
      assignee: assignee && mayBeAssigned(assignee, row.department) ? assignee.accountId : undefined,
    };
  });
}
