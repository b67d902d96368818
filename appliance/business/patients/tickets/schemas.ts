/** The requests and views of tickets. */
import Type, { type Static } from 'typebox';
import { TICKET_PRIORITIES, TICKET_STATUSES, TICKET_TYPES } from '#cluster/schema/tickets.js';
import { flag, frozen, nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX } from './model/ticket-rules.js';

export const FROM_LIST = 'Choose one of the listed values.';

export const type = Type.Enum([...TICKET_TYPES], { description: FROM_LIST });
const priority = Type.Enum([...TICKET_PRIORITIES], { description: FROM_LIST });
const status = Type.Enum([...TICKET_STATUSES], { description: FROM_LIST });
const department = text(64, FROM_LIST);
export const requestKey = text(64, 'Send a random key, and the same key when you repeat the request.');

const fields = {
  type,
  priority,
  department,
  /** An account ID; empty for none. */
  assignee: text(64, FROM_LIST, 0),
  subject: text(SUBJECT_LENGTH_MAX, 'Enter a subject of at most 200 characters.', 0),
  description: text(TEXT_LENGTH_MAX, 'Enter a text of at most 4000 characters.', 0),
  phone: Type.String({ pattern: '^(\\+?\\d{3,20})?$', description: 'Enter a phone number without spaces.' }),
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
    rating: Type.Integer({ minimum: 1, maximum: 5, description: 'Enter a rating from 1 to 5.' }),
  }),
  { ...strict, description: 'Send the fields that you want to change.' },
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
    statuses: Type.Array(status, { maxItems: 4, description: FROM_LIST }),
    type,
    priority,
    department,
    assignee: fields.assignee,
    isOverdue: flag,
    number: Type.Integer({ minimum: 1, maximum: 999_999_999, description: 'Enter a ticket number.' }),
    search: text(40, 'Enter a ticket number, a whole phone number or a patient ID.'),
    order: Type.Enum(['newest', 'due'], { description: FROM_LIST }),
    offset: Type.Integer({ minimum: 0, maximum: 10_000_000, description: FROM_LIST }),
    limit: Type.Integer({ minimum: 1, maximum: 100, description: FROM_LIST }),
  }),
  strict,
);
export type TicketFilter = Static<typeof TicketFilter>;

const minutes = Type.Integer({ minimum: 1, maximum: 43_200, description: 'Enter 1 to 43200 minutes.' });
export const SlaTargets = Type.Array(
  Type.Object({ priority, responseMinutes: minutes, resolutionMinutes: minutes }, strict),
  { maxItems: 4, description: FROM_LIST },
);

export const Assignee = Type.Object({
  accountId: Type.String(),
  name: Type.String(),
  departments: Type.Array(Type.String()),
});
export type Assignee = Static<typeof Assignee>;
