/** Routes of the appointment desk. */
import {
  CallerIdentity,
  countBookings,
  type ConfirmedPatient,
} from '#appliance/business/patients/desk/index.js';
import type { DeskView, Visit } from '#appliance/business/patients/desk/schemas.js';
import {
  notServed,
  screenPopErrors,
  SEARCHES_MAX,
  SearchLimit,
  type AgentCall,
} from '#appliance/business/patients/screen-pop/index.js';
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { badField } from '#cluster/base/request-errors.js';
import { findResidentId, isValidResidentId } from '#cluster/base/written-text.js';
import type { Referenced } from '#cluster/contracts/business.js';
import type { Slot } from '#cluster/contracts/patient.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { callPatientsOf, getAnsweredCall } from '../screen-pop/call-access.js';
import { summaryOf } from '../screen-pop/model/mask-patient.js';
import { fillInDisposition } from './disposition.js';

const SEARCH_DAYS = 14;

function visitOf(visit: Referenced<Slot>, showsDetails: boolean): Visit {
  const { department, doctor = '', location = '' }: Partial<Slot> = showsDetails ? visit : {};
  return {
    ref: visit.ref,
    startWallMs: visit.startWallMs,
    department: department?.name ?? '',
    doctor,
    location,
  };
}

/** The business process may have sent the request before it failed. */
function asUnknown(error: unknown): { readonly outcome: 'unknown' } {
  if (isOperatingError(error) && error.retryable) return { outcome: 'unknown' };
  throw error;
}

async function viewOf(
  { commands, identity, clock, settings }: RouteParts,
  call: AgentCall,
  confirmed: ConfirmedPatient | undefined,
): Promise<DeskView> {
  const abilities = await commands.ask('business', 'deskAbilities');
  const canRegister = abilities.canRegister && call.isFromPatient;
  if (confirmed === undefined) return { ...abilities, canRegister, patient: null };
  const { card, ...confirmation } = confirmed;
  const schedule = await commands.ask('business', 'deskSchedule', { patientRef: card.ref });
  identity.audit(call.account.accountId, 'appointmentsViewed', call.callId, 'done', { patient: card.ref });
  const appointments = schedule.appointments.map((one) => visitOf(one, confirmation.showsDetails));
  const { ref, name, age } = summaryOf(card, dayOf(clock.wallMs(), settings.zone));
  return {
    ...abilities,
    canRegister,
    patient: { ...confirmation, ...schedule, ref, name, age, appointments },
  };
}

function addIdentityRoutes(routes: RouteRegistry, parts: RouteParts, callers: CallerIdentity): void {
  const { commands, identity, clock } = parts;
  // The outcome shows whether an ID number is a patient's, so registrations are limited like searches.
  const registrations = new SearchLimit();
  routes.add('POST /api/calls/:callId/desk/identity', async ({ params, body, session }) => {
    const call = await getAnsweredCall(parts, session.account, params.callId);
    return { outcome: await callers.check(call, body.answer, body.isRelative) };
  });
  routes.add('POST /api/calls/:callId/desk/registration', async ({ params: { callId }, body, session }) => {
    const { account } = session;
    const call = await getAnsweredCall(parts, account, callId);
    if (!call.isFromPatient) throw notServed(parts.context, account, callId);
    const { isRelative, phone = call.number, ...request } = body;
    if (phone === '')
      throw badField(
        'phone',
        'the contact has no number',
        'Enter a mobile number, or a number with its area code.',
      );
    // A mistyped number must not use up the limit.
    if (!isValidResidentId(findResidentId(body.idNumber) ?? ''))
      throw badField('idNumber', 'the ID number is invalid', 'Read the 18 characters back to the caller.');
    if (!registrations.take(call, clock.monotonicMs())) {
      identity.audit(account.accountId, 'patientRegistered', callId, 'refused', { why: 'searchLimit' });
      throw screenPopErrors.PATIENT_SEARCH_LIMIT(SEARCHES_MAX);
    }
    const result = await commands
      .ask('business', 'registerPatient', { ...request, phone, callId })
      .catch(asUnknown);
    if (result.outcome === 'done') {
      identity.audit(account.accountId, 'patientRegistered', callId, 'done', { patient: result.patientRef });
      await callers.record(call, { ref: result.patientRef, method: 'registration' }, isRelative);
    } else
      identity.audit(account.accountId, 'patientRegistered', callId, 'failed', {
        hisOutcome: result.outcome,
      });
    return { outcome: result.outcome };
  });
}

function addChangeRoutes(routes: RouteRegistry, parts: RouteParts, callers: CallerIdentity): void {
  const { commands, identity } = parts;
  routes.add(
    'POST /api/calls/:callId/desk/patients/:patientRef/changes',
    async ({ params, body, session }) => {
      const { accountId } = session.account;
      const { callId, patientRef } = params;
      const call = await getAnsweredCall(parts, session.account, callId);
      if (body.slotRef === undefined && body.appointmentRef === undefined)
        throw badField('slotRef', 'there is nothing to change', 'Choose a slot or an appointment.');
      const { method, isRelative } = await callers.get(call, patientRef);
      const change =
        body.slotRef === undefined ? 'cancel' : body.appointmentRef === undefined ? 'book' : 'move';
      const detail = { patient: patientRef, appointmentChange: change };
      // Audited first, because this node may fail while the HIS carries the change out.
      identity.audit(accountId, 'appointmentChangeRequested', callId, 'done', {
        ...detail,
        identityMethod: method,
        deskCaller: isRelative ? 'relative' : 'patient',
      });
      const channel = call.conversation?.channel ?? 'call';
      const { outcome } = await commands
        .ask('business', 'changeAppointment', { ...body, callId, patientRef, channel })
        .catch(asUnknown);
      const isDone = outcome === 'done';
      identity.audit(accountId, 'appointmentChanged', callId, isDone ? 'done' : 'failed', {
        ...detail,
        hisOutcome: outcome,
      });
      return { outcome, disposition: isDone ? await fillInDisposition(parts, call, change) : null };
    },
  );
  routes.add(
    'DELETE /api/calls/:callId/desk/patients/:patientRef/changes/:id',
    async ({ params, session }) => {
      const { callId, patientRef, id } = params;
      const call = await getAnsweredCall(parts, session.account, callId);
      await callers.get(call, patientRef);
      await commands.ask('business', 'dismissChange', { patientRef, id });
      identity.audit(session.account.accountId, 'appointmentChangeDismissed', callId, 'done', {
        patient: patientRef,
      });
      return { done: true };
    },
  );
}

export function addDeskRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, context, clock } = parts;
  const callers = new CallerIdentity(context, callPatientsOf(parts));
  routes.add('GET /api/desk/clinics', async () => (await commands.ask('business', 'clinics')).clinics);
  routes.add('GET /api/calls/:callId/desk', async ({ params, session }) => {
    const call = await getAnsweredCall(parts, session.account, params.callId);
    return viewOf(parts, call, await callers.find(call));
  });
  routes.add('POST /api/calls/:callId/desk/slots', async ({ params, body, session }) => {
    const call = await getAnsweredCall(parts, session.account, params.callId);
    const { moved, fromWallMs = nowOf(clock), ...clinic } = body;
    const period = { fromWallMs, toWallMs: fromWallMs + SEARCH_DAYS * DAY_MS };
    const find = async (filter: typeof clinic, showsDetails: boolean) => {
      const { slots, hasMore } = await commands.ask('business', 'findSlots', { ...filter, ...period });
      return { slots: slots.map((slot) => visitOf(slot, showsDetails)), hasMore };
    };
    if (moved === undefined) return find(clinic, true);
    const { card, showsDetails } = await callers.get(call, moved.patientRef);
    const appointment = card.appointments.find(({ ref }) => ref === moved.appointmentRef);
    if (appointment === undefined) return { slots: [], hasMore: false };
    // A caller who cannot be told the doctor keeps the same one.
    const doctor = showsDetails ? clinic.doctor : appointment.doctor;
    const departmentCode = appointment.department?.code;
    // The slots of the whole hospital reveal nothing, and their times alone would lead to any department.
    const isUnfiltered = departmentCode === undefined && doctor === undefined;
    return find(
      { ...(departmentCode !== undefined && { departmentCode }), ...(doctor !== undefined && { doctor }) },
      showsDetails || isUnfiltered,
    );
  });
  routes.add('GET /api/outcomes/bookings', ({ query }) => countBookings(context, [query.from, query.to]));
  addIdentityRoutes(routes, parts, callers);
  addChangeRoutes(routes, parts, callers);
}
