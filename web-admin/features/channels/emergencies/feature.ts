import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { closeGroup } from '#appliance/business/channels/emergencies/index.js';
import { Closing, EmergencyList, GroupClosing } from '#appliance/business/channels/emergencies/schemas.js';
import { readPresentedNumber, ticketErrors } from '#appliance/business/patients/tickets/index.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { waitAtMost } from '#cluster/base/clock.js';
import { defineFeature, type PartsOf } from '#web-admin/feature.js';
import { routeWith } from '#web-admin/http/route.js';
import { DialResult } from '../../patients/tickets/schemas.js';
import { dialPatient } from '../../patients/screen-pop/call-access.js';
import { emergencyErrors } from './errors.js';
import { messages } from './messages.js';
import { OpenEmergencies } from './open-emergencies.js';
import { StaffList } from './staff-list.js';

const NEEDS = ['commands', 'context', 'identity', 'live', 'peers', 'schedule', 'settings'] as const;
type Parts = PartsOf<typeof NEEDS>;

function setUp(parts: Parts): { open: OpenEmergencies; staffList: StaffList } {
  const open = new OpenEmergencies(parts);
  parts.schedule({
    name: 'open-emergencies',
    topics: ['emergencies'],
    pauseMs: 2000,
    run: () => open.refresh(),
  });
  parts.live.addAlarms(() => open.listAlarms());
  parts.live.countEmergenciesWith((snapshot) => open.countUnattended(snapshot));
  return { open, staffList: new StaffList(parts, open) };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();
const params = Type.Object({ id: Type.String({ minLength: 1, maxLength: 200 }) });

const routes = {
  'GET /api/emergencies': route({
    summary: "List the open emergencies of the account's departments, and the latest closed ones",
    access: AGENT_ROLES,
    priority: 'interactive',
    query: Type.Object({
      page: Type.Optional(
        Type.Integer({ minimum: 0, maximum: 100_000, description: requestHints.listedValue.en }),
      ),
    }),
    response: EmergencyList,
    handle: ({ staffList, account, query }) => staffList.list(account, query.page ?? 0),
  }),
  'POST /api/emergencies/:id/take': route({
    summary: 'Become the owner of an emergency, which silences its alarm for 15 minutes; audited',
    access: AGENT_ROLES,
    priority: 'essential',
    params,
    async handle({ staffList, account, params: { id }, audit }) {
      await staffList.take(account, id);
      audit('emergencyTaken', id);
    },
  }),
  'POST /api/emergencies/:id/call': route({
    summary: "Call the patient from the agent's desk phone",
    access: AGENT_ROLES,
    priority: 'essential',
    params,
    response: DialResult,
    async handle({ parts, staffList, account, session, params: { id } }) {
      const [{ number, contactId }] = await staffList.get(account, [id]);
      if (number === '') throw ticketErrors.TICKET_NO_NUMBER();
      // The list also works while the store does not respond, and so must this call.
      const { context } = parts;
      const presented = await waitAtMost(context.clock, 500, readPresentedNumber(context, contactId, number));
      return dialPatient(parts, session, presented ?? number, { returns: contactId ?? id });
    },
  }),
  'POST /api/emergencies/close': route({
    summary:
      'Close emergencies with an outcome and cancel their callbacks; `endsCall` hangs up one nuisance call; audited',
    access: AGENT_ROLES,
    priority: 'essential',
    body: Closing,
    async handle({ staffList, account, body, audit }) {
      for (const id of await staffList.close(account, body))
        audit('emergencyClosed', id, { emergencyOutcome: body.outcome });
    },
  }),
  'POST /api/emergencies/close-group': route({
    summary: 'Close the grouped entries of a flood with one outcome; audited',
    access: SUPERVISOR_ROLES,
    priority: 'interactive',
    body: GroupClosing,
    async handle({ context, open, account, body, audit }) {
      await closeGroup(context, account, body, open.listLiveIds());
      audit('emergencyGroupClosed', body.department, { emergencyOutcome: body.outcome });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

export const emergencies = defineFeature(NEEDS, { routes, setUp, messages, errors: [emergencyErrors] });
