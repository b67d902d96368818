/** Imports a sheet with one new ticket in each row, such as the cases that the city's 12345 line has passed on. */
import Type, { type Static } from 'typebox';
import type { ServiceContext } from '#appliance/business/base/context.js';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { filled } from '#appliance/business/base/schemas.js';
import {
  changeTicket,
  matchImported,
  openImported,
  ticketForms,
} from '#appliance/business/patients/tickets/index.js';
import { ticketHints } from '#appliance/business/patients/tickets/model/hints.js';
import { decideAccess, isRatedBy } from '#appliance/business/patients/tickets/model/ticket-access.js';
import {
  BUILT_IN_FIELDS,
  findFormProblems,
  offered,
  offeredTypes,
  REFERENCE,
} from '#appliance/business/patients/tickets/model/ticket-forms.js';
import { SUBJECT_LENGTH_MAX } from '#appliance/business/patients/tickets/model/ticket-rules.js';
import { fieldValue, TicketRequest, type TicketForms } from '#appliance/business/patients/tickets/schemas.js';
import { dayOf } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { fillHint } from '#cluster/base/text-table.js';
import { findPhoneField } from '#cluster/base/written-phones.js';
import { findWrittenTime } from '#cluster/base/written-time.js';
import { TICKET_PRIORITIES } from '#cluster/schema/tickets.js';
import { importHints } from '#cluster/tabular/hints.js';
import type { ImportRow } from '#cluster/tabular/map-table.js';
import { runImport, type ImportCall } from '#web-admin/http/run-import.js';
import { messages } from './messages.js';

const TicketRow = Type.Object({
  ...Type.Omit(TicketRequest, ['requestKey', 'assignee', 'fields']).properties,
  subject: filled(SUBJECT_LENGTH_MAX, ticketHints.subject.en),
  receivedOn: Type.Optional(Type.String()),
  reference: Type.Optional(fieldValue),
  number: Type.Optional(fieldValue),
});
type TicketRow = Static<typeof TicketRow>;

/** A type's field is found by its name, so that several types can share a column. */
const keyOf = ({ names }: TicketForms['sources'][number]): string => `field ${names.zh}`;

/** A spreadsheet drops leading zeros, and may group thousands. */
const identityOf = (reference: string): string =>
  reference.toUpperCase().replaceAll(/^0+(?=\d+$)|(?<=^\d[\d .]*)[ .](?=\d{3}\b)/g, '');

function describeColumns(forms: TicketForms, { directory }: ServiceContext) {
  const { departments } = directory();
  const priorities = TICKET_PRIORITIES.map((id) => ({ id, names: messages[`ticketPriority.${id}`] }));
  const types = offeredTypes(forms);
  const renamed = types.flatMap(({ fields }) =>
    fields.flatMap(({ id, names }) => (id === REFERENCE ? [names.zh, names.en] : [])),
  );
  return {
    subject: {
      title: messages['ticketField.subject'],
      aliases: ['主题', '诉求标题', 'title'],
      isVerbatim: true,
    },
    description: {
      title: messages['ticketField.description'],
      aliases: ['内容', '诉求内容', '反映内容'],
      isVerbatim: true,
    },
    type: { title: messages['ticketField.type'], aliases: ['类别'], choices: types },
    department: { title: messages['ticketField.department'], aliases: ['承办科室'], choices: departments },
    owner: { title: messages['ticketField.owner'], choices: departments },
    phone: {
      title: messages['ticketField.phone'],
      aliases: ['电话', '手机', '来电号码', '联系方式'],
    },
    priority: { title: messages['ticketField.priority'], aliases: ['紧急程度'], choices: priorities },
    source: { title: messages['ticketField.source'], aliases: ['来源'], choices: offered(forms.sources) },
    cause: { title: messages['ticketField.cause'], aliases: ['原因'], choices: offered(forms.causes) },
    concerned: { title: messages['ticketField.concerned'], aliases: ['被投诉科室'], choices: departments },
    receivedOn: {
      title: messages['tickets.receivedOn'],
      aliases: ['受理时间', '日期', '创建时间', 'Created'],
    },
    reference: {
      title: BUILT_IN_FIELDS[0].names,
      aliases: [
        ...renamed,
        '外部编号',
        '受理编号',
        '诉求编号',
        '流水号',
        '编号',
        '单号',
        'Serial number',
        'Serial no.',
      ],
    },
    number: { title: messages['tickets.number'], aliases: ['工单编号'] },
  };
}

/**
 * Moves the cells of the types' own fields into `fields`. One that the row's type lacks keeps its column's key.
 * @param place Identifies a row that has no reference.
 */
function toTicket(forms: TicketForms, row: TicketRow, place: string) {
  const own = offered(forms.types.find(({ id }) => id === row.type)?.fields ?? []);
  const cells = Object.entries(row).filter(([key]) => !(key in TicketRow.properties));
  const fields = cells.map(
    ([key, value]) => [own.find((one) => keyOf(one) === key)?.id ?? key, value] as const,
  );
  const columnOf = (path: string): string => {
    const id = path.replace(/^fields\./, '');
    return own.filter((one) => one.id === id && id !== REFERENCE).map(keyOf)[0] ?? id;
  };
  const reference = row.reference ?? row.number ?? '';
  const ticketId = `import-${sha256Of(identityOf(reference) || place).slice(0, 24)}`;
  return {
    ticket: { ...row, ticketId, fields: { ...Object.fromEntries(fields), [REFERENCE]: reference } },
    columnOf,
  };
}

export async function importTickets(
  context: ServiceContext,
  actor: Actor,
  call: ImportCall,
  audit: (count: number) => void,
) {
  const { settings: forms } = await ticketForms.read(context);
  const extra = offered(forms.types)
    .flatMap(({ fields }) => offered(fields))
    .filter(({ id }) => id !== REFERENCE);
  const extraSchemas = Object.fromEntries(extra.map((field) => [keyOf(field), Type.Optional(fieldValue)]));
  const nowWallMs = context.clock.wallMs();
  const today = dayOf(nowWallMs, context.timeZone);
  // Without references, only the same upload on the same day is a repetition.
  const upload = `${today} ${sha256Of(call.body.fileBase64 ?? '')} ${String(call.body.sheet ?? 0)}`;
  const read = async (rows: readonly ImportRow<TicketRow>[]) => {
    const planned = rows.map(({ line, value }) => {
      const { ticket, ...rest } = toTicket(forms, value, `${upload} ${String(line)}`);
      const received = findWrittenTime(value.receivedOn ?? today, context.timeZone);
      const receivedWallMs =
        received?.day === today && !received.hasTime ? undefined : (received?.wallMs ?? Infinity);
      return { ...rest, line, ticket: { ...ticket, receivedWallMs } };
    });
    const known = await matchImported(
      context,
      planned.map(({ ticket }) => ticket),
    );
    return planned.map((one, at) => {
      // A comparison with a ticket that rates the user would confirm a guess of who has answered.
      const match = known[at];
      return { ...one, known: match && isRatedBy(actor, match.row) ? undefined : match };
    });
  };
  return runImport(call, {
    schema: Type.Object({ ...TicketRow.properties, ...extraSchemas }) as typeof TicketRow,
    fields: {
      ...describeColumns(forms, context),
      ...Object.fromEntries(extra.map((field) => [keyOf(field), { title: field.names, isVerbatim: true }])),
    },
    subjects: ['工单', 'ticket'],
    async plan(rows, report) {
      const lines = new Map<string, number>();
      return (await read(rows)).map(({ line, ticket, columnOf, known }) => {
        const id = known?.row.ticket_id ?? ticket.ticketId;
        const first = lines.get(id);
        if (first === undefined) lines.set(id, line);
        else report(line, 'reference', fillHint(importHints.repeatedCell, { line: first }));
        const { phone } = known?.change ?? ticket;
        if (phone !== undefined && !findPhoneField(phone)) report(line, 'phone', ticketHints.phoneNumber.en);
        if (known !== undefined) {
          if (Object.keys(known.change).length === 0) return 'unchanged';
          if (known.row.status === 'closed' || decideAccess(actor, known.row) !== 'manage')
            report(line, 'subject', ticketHints.takenReference.en);
          return { only: ['reference', 'number', ...Object.keys(known.change)] };
        }
        for (const { path, fix } of findFormProblems(forms, ticket)) report(line, columnOf(path), fix);
        if ((ticket.receivedWallMs ?? 0) > nowWallMs) report(line, 'receivedOn', ticketHints.pastDay.en);
        return 'add';
      });
    },
    warn(added) {
      const count = added.filter(({ value }) => (value.reference ?? value.number ?? '') === '').length;
      const { en, zh } = messages['tickets.noReference'];
      const fill = (text: string): string => text.replace('{count}', String(count));
      return count === 0 ? undefined : { en: fill(en), zh: fill(zh) };
    },
    async apply(rows) {
      const planned = await read(rows);
      const added = planned.flatMap(({ ticket, known }) => (known ? [] : ticket));
      await openImported(context, actor, added, audit);
      for (const { row, change } of planned.flatMap(({ known }) => known ?? [])) {
        await changeTicket(context, actor, row, { revision: row.revision, change });
        audit(1);
      }
      return { added: added.length };
    },
  });
}
