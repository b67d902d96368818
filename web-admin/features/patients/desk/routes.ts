/** Routes of the appointment desk. */
import {
  admit,
  asUnknown,
  CallerIdentity,
  type AgentCall,
} from '#appliance/business/patients/access/index.js';
import type { ConfirmedPatient } from '#appliance/business/patients/access/model/purposes.js';
import { countBookings } from '#appliance/business/patients/desk/index.js';
import type { DeskView, Visit } from '#appliance/business/patients/desk/schemas.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { findResidentId, isValidResidentId } from '#cluster/base/written-text.js';
import type { Referenced } from '#cluster/contracts/business.js';
import type { Slot } from '#cluster/contracts/patient.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { callPatientsOf, getAnsweredCall } from '../screen-pop/call-access.js';
import { summaryOf } from '../screen-pop/model/mask-patient.js';
import { fillInDisposition } from './disposition.js';
import { hints } from './messages.js';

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

async function viewOf(
  { commands, context, clock, settings }: RouteParts,
  call: AgentCall,
  confirmed: ConfirmedPatient | undefined,
): Promise<DeskView> {
  const abilities = await commands.ask('business', 'deskAbilities');
  const canRegister = abilities.canRegister && call.isFromPatient;
  if (confirmed === undefined) return { ...abilities, canRegister, patient: null };
  const { card, method, isRelative, showsDetails } = confirmed;
  const schedule = await admit(
    context,
    'viewAppointments',
    confirmed,
  )('deskSchedule', { patientRef: card.ref });
  const appointments = schedule.appointments.map((one) => visitOf(one, showsDetails));
  const { ref, name, age } = summaryOf(card, dayOf(clock.wallMs(), settings.zone));
  return {
    ...abilities,
    canRegister,
    patient: {
      ...schedule,
      ref,
      name,
      age,
      method,
      isRelative,
      showsDetails,
      appointments,
      ...(card.isNumberUnconfirmed && { isNumberUnconfirmed: true }),
    },
  };
}

function addIdentityRoutes(routes: RouteRegistry, parts: RouteParts, callers: CallerIdentity): void {
  routes.add('POST /api/calls/:callId/desk/identity', async ({ params, body, session }) => {
    const call = await getAnsweredCall(parts, session.account, params.callId);
    return { outcome: await callers.check(call, body.answer, body.isRelative) };
  });
  routes.add('POST /api/calls/:callId/desk/registration', async ({ params: { callId }, body, session }) => {
    const { account } = session;
    const call = await getAnsweredCall(parts, account, callId);
    const { isRelative, phone = call.number, ...request } = body;
    if (phone === '') throw badField('phone', 'the contact has no number', hisHints.phoneNumber.en);
    // A mistyped number must not use up the limit.
    if (!isValidResidentId(findResidentId(body.idNumber) ?? ''))
      throw badField('idNumber', 'the ID number is invalid', hisHints.idNumber.en);
    return { outcome: await callers.register(call, { ...request, phone }, isRelative) };
  });
  routes.add('POST /api/calls/:callId/desk/patients/:patientRef/number', async ({ params, session }) => {
    const { callId, patientRef } = params;
    const call = await getAnsweredCall(parts, session.account, callId);
    const confirmed = await callers.get(call, patientRef);
    // Only the number of the contact itself can be confirmed, so an agent cannot enter one.
    if (confirmed.card.isNumberUnconfirmed === true)
      await admit(
        parts.context,
        'confirmNumber',
        confirmed,
      )('confirmNumber', { patientRef, number: call.number });
    return { done: true };
  });
}

function addChangeRoutes(routes: RouteRegistry, parts: RouteParts, callers: CallerIdentity): void {
  const { context, identity } = parts;
  routes.add(
    'POST /api/calls/:callId/desk/patients/:patientRef/changes',
    async ({ params, body, session }) => {
      const { accountId } = session.account;
      const { callId, patientRef } = params;
      const call = await getAnsweredCall(parts, session.account, callId);
      if (body.slotRef === undefined && body.appointmentRef === undefined)
        throw badField('slotRef', 'there is nothing to change', hints.slotOrAppointment.en);
      const confirmed = await callers.get(call, patientRef);
      const change =
        body.slotRef === undefined ? 'cancel' : body.appointmentRef === undefined ? 'book' : 'move';
      const detail = { patient: patientRef, appointmentChange: change };
      const business = admit(context, 'changeAppointment', confirmed, {
        detail: {
          ...detail,
          identityMethod: confirmed.method,
          deskCaller: confirmed.isRelative ? 'relative' : 'patient',
        },
      });
      const channel = call.conversation?.channel ?? 'call';
      const { outcome } = await business('changeAppointment', { ...body, callId, patientRef, channel }).catch(
        asUnknown,
      );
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
      await admit(
        context,
        'dismissChange',
        await callers.get(call, patientRef),
      )('dismissChange', { patientRef, id });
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
