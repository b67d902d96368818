/** Routes of the appointment desk. Patient data needs an answered contact and a confirmed identity. */
import Type from 'typebox';
import { AGENT_ROLES, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import { filled, flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import {
  callPatientsOf,
  admit,
  asUnknown,
  CallerIdentity,
  type AgentCall,
} from '#appliance/business/patients/access/index.js';
import type { ConfirmedPatient } from '#appliance/business/patients/access/model/purposes.js';
import { countBookings } from '#appliance/business/patients/appointments/index.js';
import {
  BookingCount,
  DeskView,
  FoundVisits,
  Visit,
} from '#appliance/business/patients/appointments/schemas.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { addDays, dayOf, periodOf } from '#cluster/base/calendar.js';
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { badField } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { findResidentId, isValidResidentId } from '#cluster/base/written-text.js';
import type { Referenced } from '#cluster/contracts/business.js';
import { CHANGE_OUTCOMES, type ChangeResult } from '#cluster/contracts/desk.js';
import type { Slot } from '#cluster/contracts/patient.js';
import { visitTimeOf } from '#cluster/rules/appointments/model/visit-time.js';
import { routeWith } from '#web-admin/http/route.js';
import { callParams } from '../../telephony/calls/schemas.js';
import { getAnsweredCall } from '../screen-pop/call-access.js';
import { summaryOf } from '../screen-pop/model/mask-patient.js';
import { fillInDisposition } from './disposition.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

const SEARCH_DAYS = 14;
const WEEK_DAYS = 7;

const reference = text(64, requestHints.cardReference.en);
const patientParams = Type.Object({ ...callParams.properties, patientRef: reference }, strict);
const requestKey = text(64, hints.requestKey.en);
const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: requestHints.day.en });
const clinicName = Type.Optional(text(200, hints.departmentOrDoctor.en));
const fromWallMs = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 2 ** 45, description: hints.epochTime.en }),
);

function visitOf(visit: Referenced<Slot>, showsDetails: boolean): Visit {
  const { department, doctor = '', location = '', doctorGrade }: Partial<Slot> = showsDetails ? visit : {};
  const { endWallMs, feeYuan, placesLeft, whereabouts, closed } = visit;
  return {
    ref: visit.ref,
    ...visitTimeOf(visit),
    ...(endWallMs !== undefined && { endWallMs }),
    department: department?.name ?? '',
    doctor,
    location,
    // The caller must be told where to go, even if not to whom.
    ...(whereabouts && { whereabouts }),
    ...(closed && { closed }),
    ...(doctorGrade !== undefined && { doctorGrade }),
    // Compared with the public list of sessions, these would identify a withheld clinic.
    ...(showsDetails && feeYuan !== undefined && { feeYuan }),
    ...(showsDetails && placesLeft !== undefined && { placesLeft }),
  };
}

async function viewOf(
  { commands, context, clock, settings }: Parts,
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
  const appointments = schedule.appointments.map((one) => ({
    ...visitOf(one, showsDetails),
    ...(one.isClinicCancelled === true && { isClinicCancelled: true }),
    ...(one.doubt && { doubt: one.doubt }),
  }));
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

export function setUp(parts: Parts) {
  const { context } = parts;
  const callers = new CallerIdentity(context, callPatientsOf(parts.context));
  return { callers };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/desk/clinics': route({
    summary: 'List the departments and doctors that the HIS has named in slots and appointments',
    access: AGENT_ROLES,
    priority: 'interactive',
    response: frozen(
      Type.Array(
        Type.Object({
          department: Type.Object({ code: Type.String(), name: Type.String() }),
          doctor: Type.Optional(Type.String()),
        }),
      ),
    ),
    handle: async ({ commands }) => (await commands.ask('business', 'clinics')).clinics,
  }),
  'GET /api/calls/:callId/desk': route({
    summary: "Get what the HIS supports, and the appointments of the contact's confirmed patient; audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    response: DeskView,
    async handle({ parts, callers, account, params }) {
      const call = await getAnsweredCall(parts, account, params.callId);
      return viewOf(parts, call, await callers.find(call));
    },
  }),
  'POST /api/calls/:callId/desk/identity': route({
    summary: "Check the caller's answer against the contact's candidates, and choose that patient; audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object(
      {
        answer: filled(40, hints.identityAnswer.en),
        isRelative: flag,
      },
      strict,
    ),
    response: Type.Object({ outcome: Type.Enum(['confirmed', 'mismatch', 'ambiguous']) }),
    async handle({ parts, callers, account, params, body }) {
      const call = await getAnsweredCall(parts, account, params.callId);
      return { outcome: await callers.check(call, body.answer, body.isRelative) };
    },
  }),
  'POST /api/calls/:callId/desk/registration': route({
    summary:
      "Register a first-time patient in the HIS, and make this the contact's patient; limited and audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object(
      {
        requestKey,
        name: filled(50, hisHints.nameOnCard.en),
        idNumber: filled(40, hisHints.idNumber.en),
        phone: Type.Optional(filled(40, hisHints.phoneNumber.en)),
        isRelative: flag,
      },
      strict,
    ),
    response: Type.Object({ outcome: Type.Enum(['done', 'exists', 'refused', 'unknown', 'unavailable']) }),
    async handle({ parts, callers, account, params: { callId }, body }) {
      const call = await getAnsweredCall(parts, account, callId);
      const { isRelative, phone = call.number, ...request } = body;
      if (phone === '') throw badField('phone', 'the contact has no number', hisHints.phoneNumber.en);
      // A mistyped number must not use up the limit.
      if (!isValidResidentId(findResidentId(body.idNumber) ?? ''))
        throw badField('idNumber', 'the ID number is invalid', hisHints.idNumber.en);
      return { outcome: await callers.register(call, { ...request, phone }, isRelative) };
    },
  }),
  'POST /api/calls/:callId/desk/slots': route({
    summary:
      'Ask the HIS for up to 60 free slots in the 14 days from a time, or for the timetable of a week; needs no identity check',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object(
      {
        departmentCode: clinicName,
        doctor: clinicName,
        fromWallMs,
        /** Leaves out the sessions that are under way at `fromWallMs`, which the previous page has shown. */
        isNextPage: Type.Optional(flag),
        /** The sessions of seven calendar days, for 30 doctors. Without `doctor`, each has only its first free slot. */
        isWeek: Type.Optional(flag),
        page: Type.Optional(
          Type.Integer({
            minimum: 1,
            maximum: 1000,
            description: fillHint(requestHints.numberBetween, { min: 1, max: 1000 }),
          }),
        ),
        campus: Type.Optional(text(200, requestHints.listedValue.en)),
        /** Replaces `departmentCode` with the department of an appointment that is to be moved. */
        moved: Type.Optional(
          Type.Object(
            { patientRef: reference, appointmentRef: reference },
            { ...strict, description: hints.slotOrAppointment.en },
          ),
        ),
      },
      strict,
    ),
    response: FoundVisits,
    async handle({ parts, clock, commands, callers, account, params, body }) {
      const call = await getAnsweredCall(parts, account, params.callId);
      const {
        moved,
        fromWallMs = nowOf(clock),
        isNextPage = false,
        isWeek = false,
        page = 1,
        campus,
        ...clinic
      } = body;
      const { zone } = parts.settings;
      const lastDay = addDays(dayOf(fromWallMs, zone), WEEK_DAYS - 1);
      const period = {
        fromWallMs,
        toWallMs: isWeek ? periodOf([lastDay, lastDay], zone).to : fromWallMs + SEARCH_DAYS * DAY_MS,
        ...(campus !== undefined && { campus }),
        ...(isNextPage && { firstStartWallMs: fromWallMs }),
      };
      const find = async (filter: typeof clinic, showsDetails: boolean) => {
        if (!isWeek) {
          const { slots, hasMore } = await commands.ask('business', 'findSlots', { ...filter, ...period });
          return { slots: slots.map((slot) => visitOf(slot, showsDetails)), hasMore };
        }
        const { slots, ...week } = await commands.ask('business', 'timetable', {
          ...filter,
          ...period,
          page,
        });
        const codeOf = ({ department }: Referenced<Slot>) =>
          showsDetails && department?.code !== undefined && { departmentCode: department.code };
        return {
          slots: slots.map((slot) => ({ ...visitOf(slot, showsDetails), ...codeOf(slot) })),
          hasMore: week.stoppedWallMs !== undefined,
          week,
        };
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
    },
  }),
  'POST /api/calls/:callId/desk/patients/:patientRef/changes': route({
    summary: 'Book a slot, cancel an appointment, or with both move it; audited, and safe to repeat',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    body: Type.Object(
      {
        requestKey,
        slotRef: Type.Optional(text(4096, hints.slotOrAppointment.en)),
        appointmentRef: Type.Optional(reference),
        isCampusChecked: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({
      outcome: Type.Enum([...CHANGE_OUTCOMES]),
      /** What the HIS has booked, if it has a queue number or differs from the slot. Its `ref` is empty. */
      assigned: Type.Optional(Visit),
      disposition: nullable(Type.String({ description: 'The code that the settings give this change.' })),
    }),
    async handle({ parts, context, callers, account, params, body, audit }) {
      const { callId, patientRef } = params;
      const call = await getAnsweredCall(parts, account, callId);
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
      const { outcome, assigned }: ChangeResult = await business('changeAppointment', {
        ...body,
        callId,
        patientRef,
        channel,
        author: { name: account.name, displayName: account.displayName },
      }).catch(asUnknown);
      const isDone = outcome === 'done';
      audit('appointmentChanged', callId, { ...detail, hisOutcome: outcome }, isDone ? 'done' : 'failed');
      // The caller has chosen the clinic of a new booking.
      const showsDetails = confirmed.showsDetails || change === 'book';
      return {
        outcome,
        ...(assigned && { assigned: visitOf({ ...assigned, ref: '' }, showsDetails) }),
        disposition: isDone ? await fillInDisposition(parts, call, change) : null,
      };
    },
  }),
  'DELETE /api/calls/:callId/desk/patients/:patientRef/changes/:id': route({
    summary: 'Give up a change with an unknown outcome that the HIS does not show; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...patientParams.properties, id: reference }, strict),
    async handle({ parts, context, callers, account, params }) {
      const { callId, patientRef, id } = params;
      const call = await getAnsweredCall(parts, account, callId);
      await admit(
        context,
        'dismissChange',
        await callers.get(call, patientRef),
      )('dismissChange', { patientRef, id });
    },
  }),
  'POST /api/calls/:callId/desk/patients/:patientRef/number': route({
    summary:
      "Confirm that the contact's number, which came from a loaded file, is the identified patient's; audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    async handle({ parts, context, callers, account, params }) {
      const { callId, patientRef } = params;
      const call = await getAnsweredCall(parts, account, callId);
      const confirmed = await callers.get(call, patientRef);
      // Only the number of the contact itself can be confirmed, so an agent cannot enter one.
      if (confirmed.card.isNumberUnconfirmed === true)
        await admit(
          context,
          'confirmNumber',
          confirmed,
        )('confirmNumber', { patientRef, number: call.number });
    },
  }),
  'GET /api/outcomes/bookings': route({
    summary: 'Count the bookings and moves that the HIS has confirmed, by day and channel',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: frozen(Type.Array(BookingCount)),
    handle: ({ context, query }) => countBookings(context, [query.from, query.to]),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
