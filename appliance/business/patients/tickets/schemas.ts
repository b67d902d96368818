/** The requests and views of tickets. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { TICKET_PRIORITIES, TICKET_STATUSES, TICKET_TYPES } from '#cluster/schema/tickets.js';
import { flag, frozen, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from './model/ticket-rules.js';
import { ticketHints } from './model/hints.js';

export const type = Type.Enum([...TICKET_TYPES], { description: requestHints.listedValue.en });
const priority = Type.Enum([...TICKET_PRIORITIES], { description: requestHints.listedValue.en });
const status = Type.Enum([...TICKET_STATUSES], { description: requestHints.listedValue.en });
const department = text(64, requestHints.listedValue.en);
export const requestKey = text(64, ticketHints.requestKey.en);

const fields = {
  type,
  priority,
  department,
  /** An account ID; empty for none. */
  assignee: text(64, requestHints.listedValue.en, 0),
  subject: text(SUBJECT_LENGTH_MAX, ticketHints.subject.en, 0),
  description: text(TEXT_LENGTH_MAX, ticketHints.text.en, 0),
  phone: Type.String({ pattern: '^(\\+?\\d{3,20})?$', description: ticketHints.phoneNumber.en }),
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

export const TicketSummary = Type.Object({
  ticketId: Type.String(),
  number: Type.Integer(),
  revision: Type.Integer(),
  type,
  priority,
  status,
  department: Type.String(),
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
  kind: Type.String({ description: 'created, changed, comment, called, escalated, attached or detached' }),
  detail: Type.Array(Type.Object({ name: Type.String(), value: Type.String() })),
  text: Type.String({ description: 'A comment, or the text that a change has replaced.' }),
});
export type TicketEvent = Frozen<Static<typeof TicketEvent>>;

export const TicketView = frozen(
  Type.Object({
    ...TicketSummary.properties,
    description: Type.String(),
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

export const TicketFilter = Type.Partial(
  Type.Object({
    statuses: Type.Array(status, { maxItems: 4, description: requestHints.listedValue.en }),
    type,
    priority,
    department,
    assignee: fields.assignee,
    isOverdue: flag,
    number: Type.Integer({ minimum: 1, maximum: 999_999_999, description: ticketHints.ticketNumber.en }),
    search: text(40, ticketHints.search.en),
    order: Type.Enum(['newest', 'due'], { description: requestHints.listedValue.en }),
    offset: Type.Integer({ minimum: 0, maximum: 10_000_000, description: requestHints.listedValue.en }),
    limit: Type.Integer({ minimum: 1, maximum: 100, description: requestHints.listedValue.en }),
  }),
  strict,
);
export type TicketFilter = Static<typeof TicketFilter>;

const minutes = Type.Integer({ minimum: 1, maximum: 43_200, description: ticketHints.slaMinutes.en });
export const SlaTargets = Type.Array(
  Type.Object({ priority, responseMinutes: minutes, resolutionMinutes: minutes }, strict),
  { maxItems: 4, description: requestHints.listedValue.en },
);

export const Assignee = Type.Object({
  accountId: Type.String(),
  name: Type.String(),
  departments: Type.Array(Type.String()),
});
export type Assignee = Static<typeof Assignee>;
