/** API contract for tickets. A ticket of a department outside the account's scope is reported as not found. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import {
  Assignee,
  requestKey,
  SlaTargets,
  TicketChange,
  TicketFilter,
  TicketRequest,
  TicketSummary,
  TicketView,
} from '#appliance/business/patients/tickets/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { callParams, contactParams } from '../../telephony/calls/api.js';
import { ATTACHMENT_BYTES_MAX } from '#appliance/business/patients/tickets/model/attachment-types.js';
import { ticketHints } from '#appliance/business/patients/tickets/model/hints.js';
import {
  SLA_EDITORS,
  TEXT_LENGTH_MAX,
  TICKET_READERS,
} from '#appliance/business/patients/tickets/model/ticket-rules.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

/** Above the size limit, so that a slightly larger file gets an error that names the field. */
const UPLOAD_BYTES_MAX = 2 * ATTACHMENT_BYTES_MAX;

const sha256 = Type.String({
  pattern: '^[0-9a-f]{64}$',
  description: requestHints.sha256.en,
});
const ticketParams = Type.Object({ ticketId: text(100, requestHints.listedValue.en) }, strict);
const attachmentParams = Type.Object({ ...ticketParams.properties, sha256 }, strict);
const comment = text(TEXT_LENGTH_MAX, ticketHints.text.en);

export const DialResult = Type.Object({
  outcome: Type.String({ description: 'done, or why nothing was dialled' }),
});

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
    priority: 'interactive',
    body: Type.Object(
      {
        ...TicketRequest.properties,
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
          description: hints.revision.en,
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
    priority: 'interactive',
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
    body: Type.Object(
      {
        name: text(200, ticketHints.attachmentType.en),
        base64: Type.String({ description: ticketHints.attachmentSize.en }),
      },
      strict,
    ),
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
  'GET /api/contacts/:contactId/tickets': {
    summary: 'List the tickets that were opened for a call or a conversation',
    access: TICKET_READERS,
    params: contactParams,
    response: frozen(Type.Object({ tickets: Type.Array(TicketSummary) })),
  },
  'GET /api/calls/:callId/tickets': {
    summary: 'List the latest tickets of the caller whom the agent is serving',
    access: AGENT_ROLES,
    priority: 'interactive',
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
    response: frozen(Type.Object({ targets: SlaTargets, assignees: Type.Array(Assignee) })),
  },
  'PUT /api/ticket-settings': {
    summary: 'Set the SLA targets of new tickets',
    access: SLA_EDITORS,
    body: Type.Object({ targets: SlaTargets }, strict),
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
    body: Type.Object({ base64: Type.String({ description: ticketHints.attachmentSize.en }) }, strict),
    bodyBytesMax: UPLOAD_BYTES_MAX,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof TICKETS_API> {}
}
