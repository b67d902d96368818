import type { Actor } from '#appliance/business/base/model/actor.js';
import {
  fieldsFor,
  readAllTickets,
  summaryOf,
  ticketForms,
  type ScannedTicket,
} from '#appliance/business/patients/tickets/index.js';
import { BUILT_IN_FIELDS, nameIn, valueIn } from '#appliance/business/patients/tickets/model/ticket-forms.js';
import type { TicketFilter } from '#appliance/business/patients/tickets/schemas.js';
import { phoneText } from '#cluster/base/formats.js';
import { decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import { openSheet, timeCell, type Column, type Sheet } from '#cluster/tabular/sheet.js';
import type { Parts } from './feature.js';
import { valueNamer } from './model/name-values.js';

const NAMED = ['type', 'department', 'owner', 'source', 'cause', 'concerned'] as const;

/** @returns `counter` has the number of tickets once the sheet has been written. */
export async function openTicketSheet(
  { context, messages }: Parts,
  actor: Actor,
  filter: TicketFilter,
  language: 'zh' | 'en',
): Promise<{ readonly sheet: Sheet; readonly counter: { readonly rows: number } }> {
  const { dataKey, timeZone } = context;
  const { departments, numberPlan } = context.directory();
  const texts = messages[language];
  const { settings: forms } = await ticketForms.read(context);
  const nameOf = valueNamer(forms, language, (id) => nameIn(departments, id, language));
  const recordOf = ({ row, notes }: ScannedTicket) => ({
    ...summaryOf(context, actor, row),
    row,
    fields: fieldsFor(context, actor, row),
    reply: notes.findLast(({ kind }) => kind === 'reply')?.text,
  });
  type Line = ReturnType<typeof recordOf>;
  const columns: Column<Line>[] = [
    [texts['tickets.number'], ({ number }) => String(number)],
    [texts['tickets.created'], ({ createdWallMs }) => timeCell(createdWallMs, timeZone)],
    [texts['ticketField.subject'], ({ subject }) => subject],
    [
      texts['ticketField.description'],
      ({ row }) => decryptForDisplay(dataKey, 'tickets.description', row.description),
    ],
    ...NAMED.map((name): Column<Line> => [
      texts[`ticketField.${name}`],
      ({ row }) => nameOf(name, row[name] ?? ''),
    ]),
    [texts['ticketField.priority'], ({ priority }) => texts[`ticketPriority.${priority}`]],
    [texts['ticketField.status'], ({ status }) => texts[`ticketStatus.${status}`]],
    [texts['ticketField.assignee'], ({ assigneeName }) => assigneeName],
    [texts['ticketField.phone'], ({ phone }) => phoneText(phone, numberPlan)],
    [
      texts['ticketEvent.reply'],
      ({ reply }) => (reply === undefined ? '' : decryptForDisplay(dataKey, 'ticket_events.text', reply)),
    ],
    [texts['tickets.resolutionDue'], ({ resolutionDueWallMs }) => timeCell(resolutionDueWallMs, timeZone)],
    [texts['tickets.resolvedAt'], ({ row }) => timeCell(row.resolved_wall_ms, timeZone)],
    [texts['ticketField.rating'], ({ rating }) => [rating ?? undefined, 'count']],
    ...[...forms.types.flatMap(({ fields }) => fields), ...BUILT_IN_FIELDS]
      .filter((field, at, all) => all.findIndex(({ id }) => id === field.id) === at)
      .map(({ id, names }): Column<Line> => [names[language], ({ fields }) => valueIn(fields, id)]),
  ];
  const counter = { rows: 0 };
  async function* readPages(): AsyncGenerator<readonly Line[]> {
    for await (const page of readAllTickets(context, actor, filter)) {
      counter.rows += page.length;
      yield page.map(recordOf);
    }
  }
  return { sheet: await openSheet(texts['nav.tickets'], columns, readPages()), counter };
}
