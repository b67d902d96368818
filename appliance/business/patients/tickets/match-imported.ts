/** Finds the tickets that the rows of a sheet already are, and what the rows correct in them (ADR 186). */
import { MINUTE_MS } from '#cluster/base/durations.js';
import { maskNumber } from '#cluster/base/masks.js';
import { findPhoneField, maskPhonesIn } from '#cluster/base/written-phones.js';
import { foldKeyword } from '#cluster/base/written-text.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import { LISTED } from '#cluster/store/store.js';
import type { ServiceContext } from '../../base/context.js';
import { isSameNumber, normalisePhone } from '../../base/model/directory-lookups.js';
import { PHONE_NOTE, valueIn } from './model/ticket-forms.js';
import { noteOf } from './read-phone.js';
import { fieldsOf, type TicketRow } from './ticket-store.js';

interface SheetRow {
  readonly ticketId: string;
  /** Wardline's own ticket number, if the sheet is its export. Another system's sheet has the same heading. */
  readonly number?: string;
  readonly receivedWallMs: number | undefined;
  readonly subject: string;
  readonly description?: string;
  readonly phone?: string;
}

export interface KnownTicket {
  readonly row: TicketRow;
  readonly change: Partial<Record<'subject' | 'description' | 'phone', string>>;
}

/** @returns For each row its ticket, or undefined for a new one. */
export async function matchImported(
  context: ServiceContext,
  rows: readonly SheetRow[],
): Promise<(KnownTicket | undefined)[]> {
  const { store, dataKey, directory } = context;
  const tickets = await store.readLatest([
    `SELECT * FROM tickets WHERE ticket_id IN ${LISTED} OR number IN ${LISTED}`,
    JSON.stringify(rows.map(({ ticketId }) => ticketId)),
    JSON.stringify(rows.map(({ number }) => Number(number))),
  ]);
  const edits = await store.readLatest([
    `SELECT ticket_id, text /* string */ FROM ticket_events WHERE ticket_id IN ${LISTED} AND kind = 'changed' AND text IS NOT NULL`,
    JSON.stringify(tickets.map((row) => row.ticket_id)),
  ]);
  const editsById = Map.groupBy(edits, (edit) => edit.ticket_id);
  const byId = new Map(tickets.map((row) => [row.ticket_id, row]));
  const byNumber = new Map(tickets.map((row) => [row.number, row]));
  /** A text that an edit has replaced is no correction: an old sheet must not undo the work of the staff. */
  const wasReplaced = (row: TicketRow, text: string): boolean =>
    (editsById.get(row.ticket_id) ?? []).some((edit) =>
      `\n${decryptForDisplay(dataKey, 'ticket_events.text', edit.text)}\n`.includes(`\n${text}\n`),
    );
  const isKnown = (row: TicketRow, name: 'subject' | 'description', text: string): boolean =>
    foldKeyword(decryptForDisplay(dataKey, `tickets.${name}`, row[name])) === foldKeyword(text) ||
    wasReplaced(row, text);
  /** An export has the number masked, or without its extension. Neither is a correction. */
  const isKnownPhone = (row: TicketRow, written: string): boolean => {
    const found = findPhoneField(written);
    if (found === undefined) return written.includes('*');
    const number = normalisePhone(directory(), found.number);
    if (!isSameNumber(directory(), number, decryptForDisplay(dataKey, 'tickets.phone', row.phone)))
      return wasReplaced(row, maskNumber(number));
    const note = noteOf(found);
    return (
      ['', valueIn(fieldsOf(context, row), PHONE_NOTE)].includes(note) || wasReplaced(row, maskPhonesIn(note))
    );
  };
  return rows.map((given) => {
    const own = byNumber.get(Number(given.number));
    // A spreadsheet may drop the seconds.
    const isOwn =
      own &&
      (Math.abs(own.created_wall_ms - (given.receivedWallMs ?? 0)) < MINUTE_MS ||
        isKnown(own, 'subject', given.subject));
    const row = isOwn ? own : byId.get(given.ticketId);
    if (row === undefined) return undefined;
    const change: KnownTicket['change'] = {};
    for (const name of ['subject', 'description'] as const)
      if (given[name] !== undefined && !isKnown(row, name, given[name])) change[name] = given[name];
    if (given.phone !== undefined && !isKnownPhone(row, given.phone)) change.phone = given.phone;
    return { row, change };
  });
}
