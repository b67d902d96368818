/** API contract for tickets. A ticket of a department outside the account's scope is reported as not found. */
import Type, { type Static } from 'typebox';
import { TICKET_PRIORITIES, TICKET_STATUSES, TICKET_TYPES } from '#firmware-config/schema/tickets.js';
import { AGENT_ROLES } from '#web-admin/auth/model/roles.js';
import {
  Done,
  flag,
  frozen,
  nullable,
  strict,
  text,
  type Endpoint,
  type Frozen,
} from '#web-admin/http/endpoint.js';
import { callParams } from '../../telephony/calls/api.js';
import { ATTACHMENT_BYTES_MAX, SIZE_FIX, TYPE_FIX } from './model/attachment-types.js';
import { SLA_EDITORS, SUBJECT_LENGTH_MAX, TEXT_LENGTH_MAX, TICKET_READERS } from './model/ticket-rules.js';

const FROM_LIST = 'Choose one of the listed values.';
/** Above the size limit, so that a slightly larger file gets an error that names the field. */
const UPLOAD_BYTES_MAX = 2 * ATTACHMENT_BYTES_MAX;

const type = Type.Enum([...TICKET_TYPES], { description: FROM_LIST });
const priority = Type.Enum([...TICKET_PRIORITIES], { description: FROM_LIST });
const status = Type.Enum([...TICKET_STATUSES], { description: FROM_LIST });
const department = text(64, FROM_LIST);
const sha256 = Type.String({
  pattern: '^[0-9a-f]{64}$',
  description: 'Enter the SHA-256 hash in hexadecimal.',
});
const requestKey = text(64, 'Send a random key, and the same key when you repeat the request.');
const ticketParams = Type.Object({ ticketId: text(100, FROM_LIST) }, strict);
const attachmentParams = Type.Object({ ...ticketParams.properties, sha256 }, strict);
const comment = text(TEXT_LENGTH_MAX, 'Enter a text of at most 4000 characters.');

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

const TicketChange = Type.Partial(
  Type.Object({
    ...fields,
    status,
    rating: Type.Integer({ minimum: 1, maximum: 5, description: 'Enter a rating from 1 to 5.' }),
  }),
  { ...strict, description: 'Send the fields that you want to change.' },
);
export type TicketChange = Static<typeof TicketChange>;

const TicketSummary = Type.Object({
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

const TicketView = frozen(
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

const TicketFilter = Type.Partial(
  Type.Object({
    statuses: Type.Array(status, { maxItems: 4, description: FROM_LIST }),
    type,
    priority,
    department,
    assignee: fields.assignee,
    isOverdue: flag,
    search: text(40, 'Enter a ticket number, a whole phone number or a patient ID.'),
    order: Type.Enum(['newest', 'due'], { description: FROM_LIST }),
    offset: Type.Integer({ minimum: 0, maximum: 10_000_000, description: FROM_LIST }),
    limit: Type.Integer({ minimum: 1, maximum: 100, description: FROM_LIST }),
  }),
  strict,
);
export type TicketFilter = Static<typeof TicketFilter>;

export const DialResult = Type.Object({
  outcome: Type.String({ description: 'done, or why nothing was dialled' }),
});

const minutes = Type.Integer({ minimum: 1, maximum: 43_200, description: 'Enter 1 to 43200 minutes.' });
const targets = Type.Array(
  Type.Object({ priority, responseMinutes: minutes, resolutionMinutes: minutes }, strict),
  { maxItems: 4, description: FROM_LIST },
);

export const TICKETS_API = {
  'POST /api/tickets/search': {
    summary: "List the tickets of the account's departments by metadata, number, phone number or patient",
    access: TICKET_READERS,
    body: TicketFilter,
    response: frozen(Type.Object({ tickets: Type.Array(TicketSummary), total: Type.Integer() })),
  },
  'POST /api/tickets': {
    summary: 'Open a ticket for any department; with a call ID, for the caller whom the agent has served',
    access: AGENT_ROLES,
    body: Type.Object(
      {
        ...Type.Partial(Type.Object(fields)).properties,
        requestKey,
        type,
        department,
        callId: Type.Optional(callParams.properties.callId),
      },
      strict,
    ),
    response: Type.Object({ ticketId: Type.String(), number: Type.Integer() }),
  },
  'GET /api/tickets/:ticketId': {
    summary: 'Get a ticket with its history; audited',
    access: TICKET_READERS,
    params: ticketParams,
    response: TicketView,
  },
  'PATCH /api/tickets/:ticketId': {
    summary: 'Change the given fields, unless the ticket has changed since this revision',
    access: AGENT_ROLES,
    params: ticketParams,
    body: Type.Object(
      {
        revision: Type.Integer({
          minimum: 1,
          description: 'Send the revision of the ticket that you have read.',
        }),
        change: TicketChange,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/tickets/:ticketId/comments': {
    summary: 'Add a comment, which never conflicts with other changes',
    access: AGENT_ROLES,
    params: ticketParams,
    body: Type.Object({ requestKey, text: comment }, strict),
    response: Done,
  },
  'POST /api/tickets/:ticketId/call': {
    summary: "Call the patient from the agent's desk phone, and note it in the history",
    access: AGENT_ROLES,
    params: ticketParams,
    response: DialResult,
  },
  'POST /api/tickets/:ticketId/number': {
    summary: "Reveal the patient's phone number; audited",
    access: TICKET_READERS,
    params: ticketParams,
    response: Type.Object({ number: Type.String() }),
  },
  'POST /api/tickets/:ticketId/attachments': {
    summary: 'Attach a file, which is encrypted and copied to the other nodes',
    access: AGENT_ROLES,
    params: ticketParams,
    body: Type.Object({ name: text(200, TYPE_FIX), base64: Type.String({ description: SIZE_FIX }) }, strict),
    bodyBytesMax: UPLOAD_BYTES_MAX,
    response: Done,
  },
  'GET /api/tickets/:ticketId/attachments/:sha256': {
    summary: 'Download an attachment; audited',
    access: TICKET_READERS,
    params: attachmentParams,
    produces: 'application/octet-stream',
    response: Type.String({ format: 'binary' }),
  },
  'DELETE /api/tickets/:ticketId/attachments/:sha256': {
    summary: 'Remove an attachment and its key',
    access: AGENT_ROLES,
    params: attachmentParams,
    response: Done,
  },
  'GET /api/calls/:callId/tickets': {
    summary: 'List the latest tickets of the caller whom the agent is serving',
    access: AGENT_ROLES,
    params: callParams,
    response: frozen(
      Type.Object({
        tickets: Type.Array(TicketSummary),
        elsewhere: Type.Integer({ description: 'The number of unclosed tickets in other departments.' }),
        department: nullable(Type.String({ description: 'The department of the call.' })),
      }),
    ),
  },
  'GET /api/ticket-settings': {
    summary: 'Get the SLA targets, and the accounts to which tickets can be assigned',
    access: TICKET_READERS,
    response: frozen(
      Type.Object({
        targets,
        assignees: Type.Array(
          Type.Object({
            accountId: Type.String(),
            name: Type.String(),
            departments: Type.Array(Type.String()),
          }),
        ),
      }),
    ),
  },
  'PUT /api/ticket-settings': {
    summary: 'Set the SLA targets of new tickets',
    access: SLA_EDITORS,
    body: Type.Object({ targets }, strict),
    response: Done,
  },
  'GET /api/peer/attachments/:sha256': {
    summary: 'Download an encrypted attachment (node to node)',
    access: 'peer',
    params: Type.Object({ sha256 }, strict),
    response: Type.Object({ base64: Type.String() }),
  },
  'POST /api/peer/attachments': {
    summary: 'Store a copy of an encrypted attachment (node to node)',
    access: 'peer',
    body: Type.Object({ base64: Type.String({ description: SIZE_FIX }) }, strict),
    bodyBytesMax: UPLOAD_BYTES_MAX,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof TICKETS_API> {}
}
