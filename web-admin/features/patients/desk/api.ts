/** API contract for the appointment desk. Patient data needs an answered contact and a confirmed identity. */
import Type from 'typebox';
import { AGENT_ROLES, OUTCOME_READERS } from '#appliance/business/base/model/roles.js';
import { filled, flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { BookingCount, DeskView, Visit } from '#appliance/business/patients/desk/schemas.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { CHANGE_OUTCOMES } from '#cluster/contracts/desk.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { callParams } from '../../telephony/calls/api.js';
import { hints } from './messages.js';

const reference = text(64, requestHints.cardReference.en);
const patientParams = Type.Object({ ...callParams.properties, patientRef: reference }, strict);
const requestKey = text(64, hints.requestKey.en);
const day = Type.String({ pattern: '^\\d{4}-\\d\\d-\\d\\d$', description: requestHints.day.en });
const clinicName = Type.Optional(text(200, hints.departmentOrDoctor.en));
const fromWallMs = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 2 ** 45, description: hints.epochTime.en }),
);

export const DESK_API = {
  'GET /api/desk/clinics': {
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
  },
  'GET /api/calls/:callId/desk': {
    summary: "Get what the HIS supports, and the appointments of the contact's confirmed patient; audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    response: DeskView,
  },
  'POST /api/calls/:callId/desk/identity': {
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
  },
  'POST /api/calls/:callId/desk/registration': {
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
  },
  'POST /api/calls/:callId/desk/slots': {
    summary: 'Ask the HIS for up to 60 free slots in the 14 days from a time',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object(
      {
        departmentCode: clinicName,
        doctor: clinicName,
        fromWallMs,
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
    response: frozen(Type.Object({ slots: Type.Array(Visit), hasMore: Type.Boolean() })),
  },
  'POST /api/calls/:callId/desk/patients/:patientRef/changes': {
    summary: 'Book a slot, cancel an appointment, or with both move it; audited, and safe to repeat',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    body: Type.Object(
      {
        requestKey,
        slotRef: Type.Optional(text(4096, hints.slotOrAppointment.en)),
        appointmentRef: Type.Optional(reference),
      },
      strict,
    ),
    response: Type.Object({
      outcome: Type.Enum([...CHANGE_OUTCOMES]),
      disposition: nullable(Type.String({ description: 'The code that the settings give this change.' })),
    }),
  },
  'DELETE /api/calls/:callId/desk/patients/:patientRef/changes/:id': {
    summary: 'Give up a change with an unknown outcome that the HIS does not show; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...patientParams.properties, id: reference }, strict),
    response: Done,
  },
  'POST /api/calls/:callId/desk/patients/:patientRef/number': {
    summary:
      "Confirm that the contact's number, which came from a loaded file, is the identified patient's; audited",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    response: Done,
  },
  'GET /api/outcomes/bookings': {
    summary: 'Count the bookings and moves that the HIS has confirmed, by day and channel',
    access: OUTCOME_READERS,
    query: Type.Object({ from: day, to: day }, strict),
    response: frozen(Type.Array(BookingCount)),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof DESK_API> {}
}
