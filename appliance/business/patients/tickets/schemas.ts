/** The requests and views of tickets. */
import Type, { type Static, type TSchema } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { TICKET_PRIORITIES, TICKET_STATUSES } from '#cluster/schema/tickets.js';
import { filled, flag, frozen, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from './model/ticket-rules.js';
import { ticketHints } from './model/hints.js';

const type = text(40, requestHints.listedValue.en);
const priority = Type.Enum([...TICKET_PRIORITIES], { description: requestHints.listedValue.en });
const status = Type.Enum([...TICKET_STATUSES], { description: requestHints.listedValue.en });
const department = text(64, requestHints.listedValue.en);
export const requestKey = text(64, ticketHints.requestKey.en);

/** An ID from a list, or empty for none. */
const optionalId = text(64, requestHints.listedValue.en, 0);
export const fieldValue = text(200, requestHints.text200.en, 0);

const entryId = Type.String({ pattern: '^[A-Za-z0-9-]{1,40}$', description: ticketHints.entryId.en });
const entryName = filled(40, ticketHints.entryName.en);
const entry = {
  id: entryId,
  names: Type.Object({ zh: entryName, en: entryName }, strict),
  /** It is no longer offered, and only names what older tickets have. */
  isRetired: Type.Optional(flag),
};
const listOf = <T extends TSchema>(item: T) =>
  Type.Array(item, { maxItems: 50, description: ticketHints.entries.en });

const TypeField = Type.Object(
  {
    ...entry,
    isRequired: Type.Optional(flag),
    /** Without any, the field is free text. */
    choices: Type.Optional(listOf(entryName)),
  },
  strict,
);

export const TicketForms = Type.Object({
  types: listOf(
    Type.Object(
      {
        ...entry,
        /** The form also asks for the source, the cause and the department concerned. */
        isComplaint: Type.Optional(flag),
        fields: listOf(TypeField),
      },
      strict,
    ),
  ),
  sources: listOf(Type.Object(entry, strict)),
  causes: listOf(Type.Object(entry, strict)),
  /** The complaints office, or empty for none. An edit without it keeps the saved one. See `officeOf`. */
  office: Type.Optional(optionalId),
});
export type TicketForms = Static<typeof TicketForms>;

const fields = {
  type,
  priority,
  department,
  /** An account ID. */
  assignee: optionalId,
  /** The department that follows the ticket while another has it, and calls the patient back. For a complaint it is the complaints office. */
  owner: optionalId,
  source: optionalId,
  cause: optionalId,
  /** The department that a complaint is about. */
  concerned: optionalId,
  /** The values of the type's fields by their IDs. A change leaves the others as they are. */
  fields: Type.Record(Type.String(), fieldValue, { maxProperties: 50, description: ticketHints.entries.en }),
  subject: text(SUBJECT_LENGTH_MAX, ticketHints.subject.en, 0),
  description: text(TEXT_LENGTH_MAX, ticketHints.text.en, 0),
  phone: text(100, ticketHints.phoneNumber.en, 0),
};

export const TicketRequest = Type.Object({
  ...Type.Partial(Type.Object(fields)).properties,
  requestKey,
  type,
  department,
});
export type TicketRequest = Static<typeof TicketRequest>;

export const TicketChange = Type.Partial(
  Type.Object({
    ...fields,
    status,
    rating: Type.Integer({ minimum: 1, maximum: 5, description: ticketHints.rating.en }),
  }),
  { ...strict, description: ticketHints.changedFields.en },
);
export type TicketChange = Static<typeof TicketChange>;

export const TicketStep = Type.Object({
  step: Type.Enum(['dispatch', 'reply', 'return'], { description: requestHints.listedValue.en }),
  /** Only a dispatch may be without it. */
  text: fields.description,
  /** Only for a dispatch. */
  department: Type.Optional(department),
  assignee: Type.Optional(fields.assignee),
});
export type TicketStep = Static<typeof TicketStep>;

export const TicketSummary = Type.Object({
  ticketId: Type.String(),
  number: Type.Integer(),
  revision: Type.Integer(),
  type,
  priority,
  status,
  department: Type.String(),
  owner: Type.String(),
  assignee: Type.String(),
  assigneeName: Type.String(),
  subject: Type.String(),
  phone: Type.String({ description: "Masked according to the account's roles." }),
  createdWallMs: Type.Number(),
  responseDueWallMs: Type.Number(),
  resolutionDueWallMs: Type.Number(),
  isEscalated: Type.Boolean(),
  rating: nullable(Type.Integer()),
});
export type TicketSummary = Frozen<Static<typeof TicketSummary>>;

const TicketEvent = Type.Object({
  eventId: Type.String(),
  wallMs: Type.Number(),
  actorName: Type.String({ description: 'Empty for the system.' }),
  kind: Type.String({
    description:
      'created, changed, comment, dispatch, reply, return, recall, called, escalated, attached or detached',
  }),
  detail: Type.Array(Type.Object({ name: Type.String(), value: Type.String() })),
  text: Type.String({
    description: 'A comment, the text of a step, or the text that a change has replaced.',
  }),
});
export type TicketEvent = Frozen<Static<typeof TicketEvent>>;

export const TicketView = frozen(
  Type.Object({
    ...TicketSummary.properties,
    description: Type.String(),
    source: Type.String(),
    cause: Type.String(),
    concerned: Type.String(),
    settler: Type.String({
      description: '`supervisor` for a complaint on a site without a complaints office, and otherwise empty.',
    }),
    fields: Type.Record(Type.String(), Type.String()),
    channel: Type.String({ description: 'call, chat, sms, voicemail or manual' }),
    contactId: nullable(Type.String()),
    patientName: nullable(Type.String()),
    respondedWallMs: nullable(Type.Number()),
    resolvedWallMs: nullable(Type.Number()),
    events: Type.Array(TicketEvent),
    attachments: Type.Array(
      Type.Object({ sha256: Type.String(), name: Type.String(), bytes: Type.Integer() }),
    ),
  }),
);
export type TicketView = Static<typeof TicketView>;

const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: requestHints.day.en });

/** A place in the tickets, newest first. */
export const TicketCursor = Type.Object(
  {
    wallMs: Type.Integer({ description: requestHints.unixTime.en }),
    ticketId: text(200, requestHints.listedValue.en, 0),
  },
  { ...strict, description: requestHints.listedValue.en },
);
export type TicketCursor = Static<typeof TicketCursor>;

export const TicketFilter = Type.Partial(
  Type.Object({
    statuses: Type.Array(status, { maxItems: 4, description: requestHints.listedValue.en }),
    type,
    priority,
    department,
    assignee: fields.assignee,
    source: optionalId,
    cause: optionalId,
    concerned: optionalId,
    /** The first and the last day of creation. */
    first: day,
    last: day,
    isOverdue: flag,
    number: Type.Integer({ minimum: 1, maximum: 999_999_999, description: ticketHints.ticketNumber.en }),
    search: text(40, ticketHints.search.en),
    /** Also finds the tickets whose text has every word of `search`. See `textSearch` in the response. */
    searchesText: flag,
    /** Continues a text search. */
    after: TicketCursor,
    order: Type.Enum(['newest', 'due'], { description: requestHints.listedValue.en }),
    offset: Type.Integer({ minimum: 0, maximum: 10_000_000, description: requestHints.listedValue.en }),
    limit: Type.Integer({ minimum: 1, maximum: 100, description: requestHints.listedValue.en }),
  }),
  strict,
);
export type TicketFilter = Static<typeof TicketFilter>;

export const FoundTickets = frozen(
  Type.Object({
    tickets: Type.Array(TicketSummary),
    total: Type.Integer(),
    textSearch: Type.Optional(
      Type.Object({
        searched: Type.Integer({ description: 'The number of tickets whose text was read.' }),
        unreadable: Type.Integer({ description: 'How many of them could not be decrypted.' }),
        remaining: Type.Integer({ description: 'The number of older tickets that were not searched.' }),
        next: Type.Optional(TicketCursor),
      }),
    ),
  }),
);
export type FoundTickets = Static<typeof FoundTickets>;

export const TOTAL_GROUPS = ['type', 'source', 'cause', 'concerned', 'department', 'month'] as const;

export const TicketTotal = Type.Object({
  group: Type.Enum(TOTAL_GROUPS),
  value: Type.String({ description: 'An ID or a month. Empty for the tickets that have none.' }),
  count: Type.Integer(),
  resolved: Type.Integer({ description: 'Resolved or closed.' }),
  late: Type.Integer({
    description:
      'Has missed a resolution deadline. By department, it counts for the department that had it then.',
  }),
  rating: nullable(Type.Number({ description: 'The mean of the ratings.' })),
});
export type TicketTotal = Static<typeof TicketTotal>;

const minutes = Type.Integer({ minimum: 1, maximum: 43_200, description: ticketHints.slaMinutes.en });
export const SlaTargets = Type.Array(
  Type.Object({ priority, responseMinutes: minutes, resolutionMinutes: minutes }, strict),
  { maxItems: 4, description: requestHints.listedValue.en },
);

export const Assignee = Type.Object({
  accountId: Type.String(),
  name: Type.String(),
  departments: Type.Array(Type.String()),
  isHandler: Type.Boolean(),
});
export type Assignee = Static<typeof Assignee>;
