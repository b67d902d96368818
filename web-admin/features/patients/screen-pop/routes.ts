/** Routes of the screen pop: the patient card, the search for an unknown caller, contacts and notes. */
import { maySearch, type AgentCall, type CallPatients } from '#appliance/business/patients/access/index.js';
import {
  findContacts,
  listCallNotes,
  listDrafts,
  saveDraft,
  saveNote,
} from '#appliance/business/patients/screen-pop/index.js';
import { dayOf } from '#cluster/base/calendar.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { getHistory } from '../../telephony/calls/routes.js';
import type { CardView, PatientSummary, PopView } from './api.js';
import {
  callPatientsOf,
  findCurrentCall,
  getAnsweredCall,
  getCallToNote,
  getServedCall,
} from './call-access.js';
import { summaryOf } from './model/mask-patient.js';
import { accessOf, addRecordRoutes } from './record-routes.js';

function cardViewOf(card: PatientCard, patient: PatientSummary, access: CardView['access']): CardView {
  return {
    patient,
    appointments: card.appointments.map(({ ref, startWallMs, department, doctor = '', status }) => ({
      ref,
      startWallMs,
      department: department?.name ?? '',
      doctor,
      status,
    })),
    reports: card.reports,
    asOfWallMs: card.asOfWallMs,
    access,
  };
}

function addNoteDraftRoutes(routes: RouteRegistry, parts: RouteParts, patients: CallPatients): void {
  const { context, identity } = parts;
  routes.add('GET /api/note-drafts', async ({ session }) => ({
    drafts: await listDrafts(context, session.account),
  }));
  routes.add('PUT /api/calls/:callId/note-drafts/:draftId', async ({ params, body, session }) => {
    const call = await getCallToNote(parts, session.account, params.callId);
    const isStarted = await saveDraft(context, patients, call, { ...body, draftId: params.draftId });
    const detail = body.patientRef === '' ? {} : { patient: body.patientRef };
    if (isStarted) identity.audit(session.account.accountId, 'callNoteStarted', call.callId, 'done', detail);
    return { done: true };
  });
}

export function addScreenPopRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, commands, clock, settings } = parts;
  const patients = callPatientsOf(parts);
  const { findCallerWarning } = parts.features.find((one) => one.findCallerWarning !== undefined) ?? {};
  const isEmergencyCall = (callId: string): boolean =>
    parts.live.siteSnapshot().calls.some((one) => one.callId === callId && one.emergency !== null);
  parts.overload.emergencySources.add(isEmergencyCall);
  const view = async (call: AgentCall, refresh = false): Promise<PopView> => {
    const { account, callId } = call;
    // A warning must not make the agent doubt an emergency.
    const isEmergency = isEmergencyCall(callId);
    const [{ cards, selected, isStale }, riskWarning] = await Promise.all([
      patients.show(call, refresh),
      call.isFromPatient && !isEmergency ? findCallerWarning?.(parts, call.number) : undefined,
    ]);
    const hasInterface = cards.length > 0 || (await commands.ask('business', 'status')).interfaces.length > 0;
    const summarise = (card: PatientCard): PatientSummary =>
      summaryOf(card, dayOf(clock.wallMs(), settings.zone));
    return {
      candidates: cards.map(summarise),
      card:
        selected === undefined
          ? null
          : cardViewOf(selected, summarise(selected), accessOf(parts, account, selected.ref)),
      isStale,
      hasInterface,
      canSearch: hasInterface && maySearch(call),
      ...(riskWarning && { riskWarning }),
    };
  };
  routes.add('GET /api/calls/:callId/patient', async ({ params, session }) =>
    view(await getServedCall(parts, session.account, params.callId)),
  );
  routes.add('POST /api/calls/:callId/patient/refresh', async ({ params, session }) =>
    view(await getServedCall(parts, session.account, params.callId), true),
  );
  routes.add('POST /api/calls/:callId/patient', async ({ params, body, session }) => {
    const call = await getServedCall(parts, session.account, params.callId);
    patients.choose(call.callId, (await patients.get(call, body.patientRef)).card.ref);
    return view(call);
  });
  routes.add(
    'POST /api/calls/:callId/patient/search',
    async ({ params: { callId }, body, session: { account } }) => {
      const call = await getAnsweredCall(parts, account, callId);
      return { found: (await patients.search(call, body.identifier.trim())) ? await view(call) : null };
    },
  );
  routes.add('GET /api/contacts/:contactId/notes', async ({ params: { contactId }, session }) => {
    const { account } = session;
    await getHistory(parts, session, contactId);
    const call = await findCurrentCall(parts, account);
    const served = call && (await findContacts(parts.context, call, await patients.find(call)));
    const inWorkspace = served === undefined ? [] : [served, ...served.earlier].flatMap(({ notes }) => notes);
    const found = await listCallNotes(parts.context, account, contactId, inWorkspace);
    if (found.notes.length > 0) identity.audit(account.accountId, 'callNotesViewed', contactId, 'done', {});
    return found;
  });
  routes.add('GET /api/calls/:callId/contacts', async ({ params: { callId }, session: { account } }) => {
    const call = await getServedCall(parts, account, callId);
    const candidates = await patients.find(call);
    const { selected } = candidates;
    const contacts = await findContacts(parts.context, call, candidates);
    if ([contacts, ...contacts.earlier].some(({ notes }) => notes.length > 0))
      identity.audit(
        account.accountId,
        'callNotesViewed',
        callId,
        'done',
        selected === undefined ? {} : { patient: selected.ref },
      );
    return contacts;
  });
  routes.add(
    'POST /api/calls/:callId/patients/:patientRef/notes',
    async ({ params, body, session, request }) => {
      const served = await patients.get(
        await getCallToNote(parts, session.account, params.callId),
        params.patientRef,
      );
      return saveNote(parts.context, served, { text: body.text, panelUrl: `https://${request.host}` });
    },
  );
  addNoteDraftRoutes(routes, parts, patients);
  addRecordRoutes(routes, parts, patients);
}
