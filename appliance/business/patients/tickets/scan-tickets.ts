/**
 * Reads the tickets of a filter with their text, for a search or an export. The text is encrypted and has no index
 * (docs/adr/0176), so it is decrypted in small pages, between which the panel serves other requests.
 */
import { isOperatingError } from '#cluster/base/errors.js';
import { foldText } from '#cluster/base/written-text.js';
import { splitPhones } from '#cluster/base/written-phones.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { DataContext, ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { conditionOf, matchIdentifier } from './filter-tickets.js';
import { ticketScopeOf } from './model/ticket-access.js';
import { PHONE_NOTE, valueIn, type FieldValues } from './model/ticket-forms.js';
import { withMaskedNote } from './read-phone.js';
import type { FoundTickets, TicketCursor, TicketFilter } from './schemas.js';
import type { TicketRow } from './ticket-store.js';

export interface ScannedTicket {
  readonly row: TicketRow;
  /** The comments and the texts of the steps, oldest first and still encrypted. */
  readonly notes: readonly { readonly kind: string; readonly text: string }[];
}

const PAGE_ROWS = 200;
/** One request searches this many tickets, and tells the client where to continue. */
const SEARCHED_MAX = 5000;
const START: TicketCursor = { wallMs: Number.MAX_SAFE_INTEGER, ticketId: '' };

const NOTES = `SELECT ticket_id, kind, text /* string */ FROM ticket_events
  WHERE ticket_id IN ${LISTED} AND kind <> 'changed' AND text IS NOT NULL ORDER BY wall_ms, rowid` as const;

function olderThan([sql, ...values]: Statement, { wallMs, ticketId }: TicketCursor) {
  const from = `FROM tickets INDEXED BY tickets_list
    WHERE ${sql} AND created_wall_ms <= ? AND (created_wall_ms < ? OR ticket_id < ?)` as const;
  return { from, values: [...values, wallMs, wallMs, ticketId] };
}

/** Yields the tickets newest first, each page with the place after it. */
async function* scan({ store }: DataContext, condition: Statement, start = START) {
  for (let next = start; ;) {
    const { from, values } = olderThan(condition, next);
    const rows = await store.readLatest([
      `SELECT * ${from} ORDER BY created_wall_ms DESC, ticket_id DESC LIMIT ?`,
      ...values,
      PAGE_ROWS,
    ]);
    const last = rows.at(-1);
    if (last === undefined) return;
    const events = await store.readLatest([NOTES, JSON.stringify(rows.map((row) => row.ticket_id))]);
    const notes = Map.groupBy(events, (event) => event.ticket_id);
    next = { wallMs: last.created_wall_ms, ticketId: last.ticket_id };
    yield {
      next,
      tickets: rows.map((row): ScannedTicket => ({ row, notes: notes.get(row.ticket_id) ?? [] })),
    };
  }
}

function matchText(
  { dataKey }: DataContext,
  { row, notes }: ScannedTicket,
  search: string,
): 'matches' | 'differs' | 'unreadable' {
  try {
    const json = row.fields === null ? '{}' : dataKey.decrypt('tickets.fields', row.fields);
    const fields = JSON.parse(json) as FieldValues;
    // Only a whole number matches, because a part of one would undo its mask digit by digit.
    const { numbers } = splitPhones(valueIn(fields, PHONE_NOTE));
    const parts = [
      dataKey.decrypt('tickets.subject', row.subject),
      dataKey.decrypt('tickets.description', row.description),
      ...Object.values(withMaskedNote(fields)),
      ...notes.map(({ text }) => dataKey.decrypt('ticket_events.text', text)),
    ];
    const text = foldText(parts.join('\n'));
    const words = foldText(search).split(/\s/);
    return words.every((word) => text.includes(word) || numbers.includes(word)) ? 'matches' : 'differs';
  } catch (error) {
    if (!isOperatingError(error)) throw error;
    return 'unreadable';
  }
}

/** Finds the tickets that have every word of the search, and says how far it has got. */
export async function searchText(
  context: DataContext,
  actor: Actor,
  filter: TicketFilter,
): Promise<{
  readonly ticketIds: readonly string[];
  readonly coverage: NonNullable<FoundTickets['textSearch']>;
}> {
  const condition = conditionOf(filter, ticketScopeOf(actor), context);
  const ticketIds: string[] = [];
  const coverage = { searched: 0, unreadable: 0, remaining: 0 };
  for await (const { tickets, next } of scan(context, condition, filter.after)) {
    for (const ticket of tickets) {
      const verdict = matchText(context, ticket, filter.search ?? '');
      if (verdict === 'matches') ticketIds.push(ticket.row.ticket_id);
      if (verdict === 'unreadable') coverage.unreadable += 1;
    }
    coverage.searched += tickets.length;
    if (coverage.searched < SEARCHED_MAX) continue;
    const { from, values } = olderThan(condition, next);
    const [older] = await context.store.readLatest([`SELECT COUNT(*) AS total ${from}`, ...values]);
    const remaining = older?.total ?? 0;
    return { ticketIds, coverage: { ...coverage, remaining, ...(remaining > 0 && { next }) } };
  }
  return { ticketIds, coverage };
}

/** Yields all tickets of the filter, however many there are. A ticket whose text cannot be searched is among them. */
export async function* readAllTickets(
  context: ServiceContext,
  actor: Actor,
  filter: TicketFilter,
): AsyncGenerator<readonly ScannedTicket[]> {
  const search = filter.search?.trim() ?? '';
  const [sql, ...values]: Statement =
    search === '' ? ['false'] : await matchIdentifier(context, actor, search);
  const identified = await context.store.readLatest([
    `SELECT ticket_id FROM tickets WHERE ${sql}`,
    ...values,
  ]);
  const ids = new Set(identified.map((row) => row.ticket_id));
  const isWanted = (ticket: ScannedTicket): boolean =>
    search === '' ||
    ids.has(ticket.row.ticket_id) ||
    (filter.searchesText === true && matchText(context, ticket, search) !== 'differs');
  for await (const { tickets } of scan(context, conditionOf(filter, ticketScopeOf(actor), context)))
    yield tickets.filter(isWanted);
}
