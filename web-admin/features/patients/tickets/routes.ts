/** Routes for tickets. Audit entries name a ticket by its number and never contain its text. */
import { badField } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import { planOpenTicket } from '#cluster/tickets/open-ticket.js';
import { loadSla, readSlaTargets } from '#cluster/tickets/sla.js';
import { callerScopeOf, isInScope } from '#web-admin/auth/model/roles.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { getCallToNote, getServedCall, type AgentCall } from '../screen-pop/call-access.js';
import { CallPatients } from '../screen-pop/call-patients.js';
import { handleVoicemail } from '../voicemail/handle-voicemail.js';
import type { TicketView } from './api.js';
import { addAttachmentRoutes, readAttachments } from './attachment-routes.js';
import { changeTicket, checkAssignee, checkDepartment, mayBeAssigned } from './change-ticket.js';
import { addDemoTickets } from './demo-tickets.js';
import { ticketErrors } from './errors.js';
import { normalisePhone, ofCaller, searchTickets } from './search-tickets.js';
import { TicketAlarms } from './ticket-alarms.js';
import { getTicket, planEvent, readEvents, readTickets, summaryOf, type TicketRow } from './ticket-store.js';

const CALLER_TICKETS_MAX = 10;

/** Derives an ID from a client's key. No account can produce the ID of another account's request. */
function idOf({ accountId }: AccountRecord, requestKey: string): string {
  return sha256Of(`${accountId} ${requestKey}`).slice(0, 24);
}

/** Tickets work without the business process, which knows the patients. */
async function findPatient(parts: RouteParts, call: AgentCall): Promise<PatientCard | undefined> {
  const found = await new CallPatients(parts).find(call).catch(() => undefined);
  return found?.selected;
}

async function openTicket(
  parts: RouteParts,
  account: AccountRecord,
  body: Body<'POST /api/tickets'>,
): Promise<{ readonly ticketId: string; readonly number: number }> {
  const { dataKey, identity, settings, clock } = parts;
  const { type, department, callId, assignee = '', phone = '', subject = '', description = '' } = body;
  checkDepartment(parts, department);
  checkAssignee(parts, assignee, department);
  const call = callId === undefined ? undefined : await getCallToNote(parts, account, callId);
  const patient = call && (await findPatient(parts, call));
  const findDueTimes = await loadSla((statement) => parts.store.readLatest(statement), settings.zone);
  // The content is part of the ID, so that text which was edited before a retry is not dropped as a duplicate.
  const ticketId = idOf(account, JSON.stringify(body));
  const open = planOpenTicket(dataKey, findDueTimes, {
    ticketId,
    type,
    priority: body.priority ?? 'normal',
    department,
    assignee: assignee === '' ? undefined : assignee,
    channel: call === undefined ? 'manual' : (call.conversation?.channel ?? 'call'),
    contactId: callId,
    patientRef: patient?.ref,
    phone: normalisePhone(parts, phone === '' ? (call?.number ?? '') : phone),
    subject,
    description,
    createdBy: account.accountId,
    createdWallMs: clock.wallMs(),
  });
  await parts.store.write([open]);
  const [row] = await parts.store.read(['SELECT number FROM tickets WHERE ticket_id = ?', ticketId]);
  const number = Number(row?.['number'] ?? 0);
  identity.audit(account.accountId, 'ticketOpened', String(number), 'done', { ticketDepartment: department });
  return { ticketId, number };
}

async function viewOf(parts: RouteParts, account: AccountRecord, row: TicketRow): Promise<TicketView> {
  const { patient_ref: patientRef } = row;
  const [events, attachments, card] = await Promise.all([
    readEvents(parts, row),
    readAttachments(parts, row.ticket_id),
    patientRef === null
      ? undefined
      : parts.commands.ask('business', 'patientCard', { patientRef, refresh: false }).catch(() => undefined),
  ]);
  return {
    ...summaryOf(parts, account, row),
    description: showNumber(parts.dataKey, 'tickets.description', row.description),
    channel: row.channel,
    contactId: row.contact_id,
    patientName: card?.patient.name ?? null,
    respondedWallMs: row.responded_wall_ms,
    resolvedWallMs: row.resolved_wall_ms,
    events,
    attachments: attachments.map(({ sha256, name, bytes }) => ({ sha256, name, bytes })),
  };
}

function addListRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live, records } = parts;
  let hasSamples = !identity.options.hasDemoLogin;
  const addSamples = async (): Promise<void> => {
    if (!hasSamples)
      hasSamples = await addDemoTickets(parts).then(
        () => true,
        () => false,
      );
  };
  routes.add('POST /api/tickets/search', async ({ body, session: { account } }) => {
    await addSamples();
    const { rows, total } = await searchTickets(parts, account, body);
    // The searched text is patient data, so only the result is audited.
    if (body.search !== undefined)
      identity.audit(
        account.accountId,
        'ticketsSearched',
        rows
          .slice(0, CALLER_TICKETS_MAX)
          .map(({ number }) => number)
          .join(', '),
        'done',
        {},
      );
    return { tickets: rows.map((row) => summaryOf(parts, account, row)), total };
  });
  routes.add('GET /api/calls/:callId/tickets', async ({ params: { callId }, session: { account } }) => {
    const call = await getServedCall(parts, account, callId);
    await addSamples();
    const patient = await findPatient(parts, call);
    const [condition, ...values] = ofCaller(parts, patient === undefined ? [] : [patient], call.number);
    const sql = `SELECT * FROM tickets WHERE contact_id = ? OR ${condition} ORDER BY number DESC LIMIT 200`;
    const rows = await readTickets(parts, [sql, callId, ...values]);
    const scope = callerScopeOf(account);
    const own = rows.filter(({ department }) => isInScope(scope, department));
    const liveCall = live.siteSnapshot().calls.find((one) => one.callId === callId);
    return {
      tickets: own.slice(0, CALLER_TICKETS_MAX).map((row) => summaryOf(parts, account, row)),
      elsewhere: rows.filter((row) => !own.includes(row) && row.status !== 'closed').length,
      department:
        call.conversation?.department ??
        liveCall?.departmentId ??
        (await records.findCall(callId))?.call.department ??
        null,
    };
  });
}

function addSettingsRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, live } = parts;
  routes.add('GET /api/ticket-settings', async () => ({
    targets: await readSlaTargets((statement) => parts.store.readLatest(statement)),
    assignees: identity.options.cache.accounts.flatMap((account) => {
      const departments = live.directory.departments.flatMap(({ id }) =>
        mayBeAssigned(account, id) ? id : [],
      );
      return departments.length === 0
        ? []
        : { accountId: account.accountId, name: account.displayName, departments };
    }),
  }));
  routes.add('PUT /api/ticket-settings', async ({ body: { targets }, session: { account } }) => {
    const index = targets.findIndex((one) => one.resolutionMinutes < one.responseMinutes);
    if (index >= 0) {
      const fix = 'Allow at least as much time for the resolution as for the response.';
      throw badField(`targets.${String(index)}.resolutionMinutes`, 'it is less than the response time', fix);
    }
    const rows = targets.map((one) => [one.priority, one.responseMinutes, one.resolutionMinutes] as const);
    if (rows.length > 0)
      await parts.store.write(
        rows.map((row): Statement => ['REPLACE INTO ticket_targets VALUES (?, ?, ?)', ...row]),
      );
    identity.audit(
      account.accountId,
      'ticketTargetsSaved',
      rows.map((row) => row.join(' ')).join(', '),
      'done',
      {},
    );
    return { done: true };
  });
}

export function addTicketRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, dataKey, live, schedule } = parts;
  const alarms = new TicketAlarms(parts);
  schedule({
    name: 'ticket-alarms',
    topics: ['tickets'],
    run: () => alarms.refresh(),
  });
  live.addAlarms(() => alarms.alarms);

  routes.add('POST /api/tickets', ({ body, session }) => openTicket(parts, session.account, body));
  routes.add('GET /api/tickets/:ticketId', async ({ params, session: { account } }) => {
    const ticket = await getTicket(parts, account, params.ticketId);
    const detail = ticket.patient_ref === null ? {} : { patient: ticket.patient_ref };
    identity.audit(account.accountId, 'ticketViewed', String(ticket.number), 'done', detail);
    return viewOf(parts, account, ticket);
  });
  routes.add('PATCH /api/tickets/:ticketId', async ({ params, body, session: { account } }) => {
    const ticket = await getTicket(parts, account, params.ticketId);
    const changed = await changeTicket(parts, account.accountId, ticket, body);
    if (changed.length > 0)
      identity.audit(account.accountId, 'ticketChanged', String(ticket.number), 'done', {
        ticketFields: changed.join(', '),
      });
    const { status } = body.change;
    if (ticket.channel === 'voicemail' && (status === 'resolved' || status === 'closed'))
      await handleVoicemail(parts, account.accountId, ticket.contact_id ?? '');
    return { done: true };
  });
  routes.add('POST /api/tickets/:ticketId/comments', async ({ params, body, session: { account } }) => {
    const ticket = await getTicket(parts, account, params.ticketId);
    const { accountId: actor } = account;
    const eventId = idOf(account, JSON.stringify(body));
    await parts.store.write([
      planEvent(parts, ticket.ticket_id, { eventId, actor, kind: 'comment', text: body.text }),
    ]);
    identity.audit(actor, 'ticketCommented', String(ticket.number), 'done', {});
    return { done: true };
  });
  routes.add('POST /api/tickets/:ticketId/call', async ({ params: { ticketId }, session }) => {
    const ticket = await getTicket(parts, session.account, ticketId);
    const number = dataKey.decrypt('tickets.phone', ticket.phone);
    if (number === '') throw ticketErrors.TICKET_NO_NUMBER();
    const { outcome } = await controlOwnPhone(parts, session, { action: 'dial', to: { number } });
    const event = {
      eventId: identity.options.nextId(),
      actor: session.account.accountId,
      kind: 'called',
    } as const;
    // The phone is ringing already, so a failure to note it must not look like a failure to dial.
    if (outcome === 'done')
      await parts.store.write([planEvent(parts, ticketId, event)]).catch((error: unknown) => {
        parts.log.warn({ err: error }, "cannot add a follow-up call to a ticket's history");
      });
    return { outcome };
  });
  routes.add('POST /api/tickets/:ticketId/number', async ({ params, session: { account } }) => {
    const ticket = await getTicket(parts, account, params.ticketId);
    identity.audit(account.accountId, 'ticketNumberRevealed', String(ticket.number), 'done', {});
    return { number: dataKey.decrypt('tickets.phone', ticket.phone) };
  });
  addListRoutes(routes, parts);
  addSettingsRoutes(routes, parts);
  addAttachmentRoutes(routes, parts);
}
