/** Routes for tickets. Audit entries name a ticket by its number and never contain its text. */
import type { Actor } from '#appliance/business/base/model/actor.js';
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
  revealPhone,
  saveSlaTargets,
  searchTickets,
  TicketAlarms,
  ticketErrors,
  viewTicket,
} from '#appliance/business/patients/tickets/index.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { getCallToNote, getServedCall } from '../screen-pop/call-access.js';
import { handleVoicemail } from './handle-voicemail.js';
import { addAttachmentRoutes } from './attachment-routes.js';

const AUDITED_RESULTS_MAX = 10;

function addListRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, live, records } = parts;
  routes.add('POST /api/tickets/search', async ({ body, session: { account } }) => {
    const found = await searchTickets(context, account, body);
    // The searched text is patient data, so only the result is audited.
    const numbers = found.tickets.slice(0, AUDITED_RESULTS_MAX).map(({ number }) => number);
    if (body.search !== undefined)
      identity.audit(account.accountId, 'ticketsSearched', numbers.join(', '), 'done', {});
    return found;
  });
  routes.add('GET /api/contacts/:contactId/tickets', async ({ params, session }) => ({
    tickets: await listContactTickets(context, session.account, params.contactId),
  }));
  routes.add('GET /api/calls/:callId/tickets', async ({ params: { callId }, session: { account } }) => {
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
  });
}

export function addTicketRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, live, schedule } = parts;
  const alarms = new TicketAlarms(context);
  schedule({
    name: 'ticket-alarms',
    topics: ['tickets'],
    run: () => alarms.refresh(),
  });
  live.addAlarms(() => alarms.alarms);

  const audit = (actor: Actor, action: string, { number }: { number: number }, detail = {}): void => {
    identity.audit(actor.accountId, action, String(number), 'done', detail);
  };
  routes.add('POST /api/tickets', async ({ body, session: { account } }) => {
    const call = body.callId === undefined ? undefined : await getCallToNote(parts, account, body.callId);
    const ticket = await openTicket(context, account, body, call);
    audit(account, 'ticketOpened', ticket, { ticketDepartment: body.department });
    return ticket;
  });
  routes.add('GET /api/tickets/:ticketId', async ({ params, session: { account } }) => {
    const ticket = await getTicket(context, account, params.ticketId);
    audit(
      account,
      'ticketViewed',
      ticket,
      ticket.patient_ref === null ? {} : { patient: ticket.patient_ref },
    );
    return viewTicket(context, account, ticket);
  });
  routes.add('PATCH /api/tickets/:ticketId', async ({ params, body, session: { account } }) => {
    const ticket = await getTicket(context, account, params.ticketId);
    const changed = await changeTicket(context, account, ticket, body);
    if (changed.length > 0) audit(account, 'ticketChanged', ticket, { ticketFields: changed.join(', ') });
    const { status } = body.change;
    if (ticket.channel === 'voicemail' && (status === 'resolved' || status === 'closed'))
      await handleVoicemail(parts, account, ticket.contact_id ?? '');
    return { done: true };
  });
  routes.add('POST /api/tickets/:ticketId/comments', async ({ params, body, session: { account } }) => {
    const ticket = await getTicket(context, account, params.ticketId);
    await addComment(context, account, ticket, body);
    audit(account, 'ticketCommented', ticket);
    return { done: true };
  });
  routes.add('POST /api/tickets/:ticketId/call', async ({ params, session }) => {
    const ticket = await getTicket(context, session.account, params.ticketId);
    const number = revealPhone(context, ticket);
    if (number === '') throw ticketErrors.TICKET_NO_NUMBER();
    const { outcome } = await controlOwnPhone(parts, session, { action: 'dial', to: { number } });
    if (outcome === 'done') await noteCall(context, session.account, ticket);
    return { outcome };
  });
  routes.add('POST /api/tickets/:ticketId/number', async ({ params, session: { account } }) => {
    const ticket = await getTicket(context, account, params.ticketId);
    audit(account, 'ticketNumberRevealed', ticket);
    return { number: revealPhone(context, ticket) };
  });
  routes.add('GET /api/ticket-settings', async () => ({
    targets: await readSlaTargets(context),
    assignees: listAssignees(context),
  }));
  routes.add('PUT /api/ticket-settings', async ({ body: { targets }, session: { account } }) => {
    await saveSlaTargets(context, targets);
    const saved = targets.map((one) => [one.priority, one.responseMinutes, one.resolutionMinutes].join(' '));
    identity.audit(account.accountId, 'ticketTargetsSaved', saved.join(', '), 'done', {});
    return { done: true };
  });
  addListRoutes(routes, parts);
  addAttachmentRoutes(routes, parts);
}
