/**
 * Routes for tickets. Audit entries name a ticket by its number and never contain its text. A ticket of a department
 * outside the account's scope is reported as not found.
 */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import {
  addComment,
  changeTicket,
  getTicket,
  listAssignees,
  listCallerTickets,
  listContactTickets,
  noteCall,
  openTicket,
  readSlaTargets,
  readPresentedNumber,
  revealNumbers,
  revealPhone,
  saveSlaTargets,
  searchTickets,
  takeStep,
  TicketAlarms,
  ticketErrors,
  ticketForms,
  viewTicket,
} from '#appliance/business/patients/tickets/index.js';
import { ticketHints } from '#appliance/business/patients/tickets/model/hints.js';
import {
  SLA_EDITORS,
  TEXT_LENGTH_MAX,
  TICKET_READERS,
  TICKET_USERS,
  TICKET_WORKERS,
} from '#appliance/business/patients/tickets/model/ticket-rules.js';
import {
  Assignee,
  FoundTickets,
  requestKey,
  SlaTargets,
  TicketChange,
  TicketFilter,
  TicketForms,
  TicketRequest,
  TicketStep,
  TicketSummary,
  TicketView,
} from '#appliance/business/patients/tickets/schemas.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { routeWith } from '#web-admin/http/route.js';
import { TICKET_NOTICE } from '../../platform/alerts/model/alerts.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { callParams, contactParams } from '../../telephony/calls/schemas.js';
import { getCallToNote, getServedCall } from '../screen-pop/call-access.js';
import { attachmentRoutes, setUpAttachments } from './attachment-routes.js';
import type { Parts } from './feature.js';
import { handleVoicemail } from './handle-voicemail.js';
import { hints } from './messages.js';
import { sheetRoutes } from './sheet-routes.js';
import { DialResult, ticketParams } from './schemas.js';

const AUDITED_RESULTS_MAX = 10;
const STEP_ACTIONS = {
  dispatch: 'ticketDispatched',
  reply: 'ticketReplied',
  return: 'ticketReturned',
} as const;

const comment = text(TEXT_LENGTH_MAX, ticketHints.text.en);

const revision = Type.Integer({ minimum: 1, description: hints.revision.en });

function listNotified({ alerts }: Parts): readonly string[] {
  return alerts.channels.all.flatMap(({ isEnabled, department }) => (isEnabled ? (department ?? []) : []));
}

export function setUp(parts: Parts) {
  const { alerts, context, schedule, live } = parts;
  const alarms = new TicketAlarms(context);
  schedule({
    name: 'ticket-alarms',
    topics: ['tickets'],
    run: () => alarms.refresh(),
  });
  live.addAlarms(() => alarms.alarms);
  alerts.addNotices(TICKET_NOTICE, () => {
    const notified = listNotified(parts);
    return alarms.arrivals.filter(({ department }) => notified.includes(department));
  });
  return setUpAttachments(parts);
}

const route = routeWith<Parts>();

export const routes = {
  'POST /api/tickets/search': route({
    summary:
      "List the tickets of the account's departments by metadata, number, phone number, patient or text",
    access: TICKET_USERS,
    body: TicketFilter,
    response: FoundTickets,
    async handle({ context, account, body, audit }) {
      const found = await searchTickets(context, account, body);
      // The searched text is patient data, so only the result is audited.
      const numbers = found.tickets.slice(0, AUDITED_RESULTS_MAX).map(({ number }) => number);
      if (body.search !== undefined) audit('ticketsSearched', numbers.join(', '));
      return found;
    },
  }),
  'POST /api/tickets': route({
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
    async handle({ parts, context, account, body, audit }) {
      const call = body.callId === undefined ? undefined : await getCallToNote(parts, account, body.callId);
      const ticket = await openTicket(context, account, body, call);
      audit('ticketOpened', ticket.number, { ticketDepartment: body.department });
      return ticket;
    },
  }),
  'GET /api/tickets/:ticketId': route({
    summary: 'Get a ticket with its history; audited',
    access: TICKET_USERS,
    params: ticketParams,
    response: TicketView,
    async handle({ context, account, params, audit }) {
      const ticket = await getTicket(context, account, params.ticketId, 'read');
      audit(
        'ticketViewed',
        ticket.number,
        ticket.patient_ref === null ? {} : { patient: ticket.patient_ref },
      );
      return viewTicket(context, account, ticket);
    },
  }),
  'PATCH /api/tickets/:ticketId': route({
    summary:
      "Change the given fields, unless the ticket has changed since this revision; closing it before a department's reply needs a reason",
    access: TICKET_WORKERS,
    params: ticketParams,
    body: Type.Object({ revision, change: TicketChange, reason: Type.Optional(comment) }, strict),
    async handle({ parts, context, account, params, body, audit }) {
      const ticket = await getTicket(context, account, params.ticketId, 'handle');
      const changed = await changeTicket(context, account, ticket, body);
      if (changed.length > 0) audit('ticketChanged', ticket.number, { ticketFields: changed.join(', ') });
      const { status } = body.change;
      if (ticket.channel === 'voicemail' && (status === 'resolved' || status === 'closed'))
        await handleVoicemail(parts, account, ticket.contact_id ?? '');
    },
  }),
  'POST /api/tickets/:ticketId/steps': route({
    summary: "Send a ticket to a department, or give that department's reply, or return it",
    access: TICKET_WORKERS,
    params: ticketParams,
    body: Type.Object({ revision, ...TicketStep.properties }, strict),
    async handle({ context, account, params, body, audit }) {
      const ticket = await getTicket(context, account, params.ticketId, 'handle');
      await takeStep(context, account, ticket, body);
      const { step, department = ticket.department } = body;
      audit(STEP_ACTIONS[step], ticket.number, { ticketDepartment: department });
    },
  }),
  'POST /api/tickets/:ticketId/comments': route({
    summary: 'Add a comment, which never conflicts with other changes',
    access: TICKET_WORKERS,
    params: ticketParams,
    body: Type.Object({ requestKey, text: comment }, strict),
    async handle({ context, account, params, body, audit }) {
      const ticket = await getTicket(context, account, params.ticketId, 'handle');
      await addComment(context, account, ticket, body);
      audit('ticketCommented', ticket.number);
    },
  }),
  'POST /api/tickets/:ticketId/call': route({
    summary: "Call the patient from the agent's desk phone, and note it in the history",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: ticketParams,
    response: DialResult,
    async handle({ parts, context, account, session, params }) {
      const ticket = await getTicket(context, account, params.ticketId, 'manage');
      const number = revealPhone(context, ticket);
      if (number === '') throw ticketErrors.TICKET_NO_NUMBER();
      const to = { number: await readPresentedNumber(context, ticket.contact_id, number) };
      const recordAs = ticket.owner ?? ticket.department;
      const { outcome } = await controlOwnPhone(parts, session, { action: 'dial', to, recordAs });
      if (outcome === 'done') await noteCall(context, account, ticket);
      return { outcome };
    },
  }),
  'POST /api/tickets/:ticketId/number': route({
    summary: "Reveal the patient's phone number; audited",
    access: TICKET_USERS,
    params: ticketParams,
    response: Type.Object({
      number: Type.String(),
      note: Type.String({ description: 'The extension and other numbers.' }),
    }),
    async handle({ context, account, params, audit }) {
      const ticket = await getTicket(context, account, params.ticketId, 'read');
      audit('ticketNumberRevealed', ticket.number);
      return revealNumbers(context, ticket);
    },
  }),
  'GET /api/contacts/:contactId/tickets': route({
    summary: 'List the tickets that were opened for a call or a conversation',
    access: TICKET_READERS,
    params: contactParams,
    response: frozen(Type.Object({ tickets: Type.Array(TicketSummary) })),
    handle: async ({ context, account, params }) => ({
      tickets: await listContactTickets(context, account, params.contactId),
    }),
  }),
  'GET /api/calls/:callId/tickets': route({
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
    async handle({ parts, live, context, records, account, params: { callId } }) {
      const call = await getServedCall(parts, account, callId);
      const liveCall = live.siteSnapshot().calls.find((one) => one.callId === callId);
      return {
        ...(await listCallerTickets(context, account, call)),
        department:
          call.conversation?.department ??
          liveCall?.departmentId ??
          (await records.findCall(callId))?.call.department ??
          null,
      };
    },
  }),
  'GET /api/ticket-settings': route({
    summary: 'Get the SLA targets, and the accounts to which tickets can be assigned',
    access: TICKET_USERS,
    response: frozen(
      Type.Object({
        targets: SlaTargets,
        revision: Type.String(),
        assignees: Type.Array(Assignee),
        notified: Type.Array(Type.String(), { description: 'The departments that have an alert channel.' }),
      }),
    ),
    async handle({ parts, context, account }) {
      const targets = await readSlaTargets(context);
      return {
        targets,
        revision: revisionOf(targets),
        assignees: listAssignees(context, account),
        notified: listNotified(parts),
      };
    },
  }),
  'PUT /api/ticket-settings': route({
    summary: 'Set the SLA targets of new tickets',
    access: SLA_EDITORS,
    body: Type.Object({ targets: SlaTargets }, strict),
    revision: ({ context }) => readSlaTargets(context).then(revisionOf),
    async handle({ context, body: { targets }, audit }) {
      await saveSlaTargets(context, targets);
      const saved = targets.map((one) =>
        [one.priority, one.responseMinutes, one.resolutionMinutes].join(' '),
      );
      audit('ticketTargetsSaved', saved.join(', '));
    },
  }),
  'GET /api/ticket-forms': route({
    summary: 'Get the types of tickets with their fields, and the sources, causes and office of complaints',
    access: TICKET_USERS,
    priority: 'interactive',
    response: editedSettings(TicketForms),
    async handle({ context }) {
      const { settings, version } = await ticketForms.read(context);
      return { ...settings, version };
    },
  }),
  'PUT /api/ticket-forms': route({
    summary: 'Set the types, sources, causes and complaints office; an entry that is left out is retired',
    access: SLA_EDITORS,
    body: editedSettings(TicketForms),
    response: SavedVersion,
    async handle({ context, account, body: { version, ...settings }, audit }) {
      const saved = await ticketForms.save(context, { settings, version, by: account.name });
      audit('ticketFormsSaved', saved);
      return { version: saved };
    },
  }),
  ...sheetRoutes,
  ...attachmentRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
