/** API contract for the screen pop. Every route is limited to a call or conversation that the agent is serving. */
import Type, { type Static } from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import {
  ContactView,
  NoteDraft,
  NoteView,
  RiskWarning,
} from '#appliance/business/patients/screen-pop/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { callParams, contactParams } from '../../telephony/calls/api.js';
import { ACCESS_STATES, PURPOSES } from './model/record-grants.js';
import { hints } from './messages.js';

const reference = text(64, requestHints.cardReference.en);
const patientParams = Type.Object({ ...callParams.properties, patientRef: reference }, strict);

const PatientSummary = Type.Object({
  ref: Type.String({ description: 'Opaque reference to the patient.' }),
  name: Type.String(),
  sex: nullable(Type.Enum(['female', 'male', 'other'])),
  age: nullable(Type.Integer()),
  patientId: Type.String({ description: "The hospital's patient ID, masked." }),
  idNumber: Type.String({ description: 'Masked; empty if unknown.' }),
  phones: Type.Array(Type.String({ description: 'Masked.' })),
  isDeceased: Type.Optional(Type.Literal(true)),
  deathDate: Type.Optional(Type.String({ description: 'YYYY-MM-DD, YYYY-MM or YYYY.' })),
  isVerified: Type.Boolean({
    description: 'The patient proved this identity with an SMS code, in the IVR or the chat.',
  }),
  isMatched: Type.Boolean({
    description: "The caller ID and the entered details are this patient's, which proves nothing.",
  }),
});
export type PatientSummary = Frozen<Static<typeof PatientSummary>>;

const date = Type.Optional(Type.String({ description: 'Present if the HIS gave no time of day.' }));
const report = {
  ref: Type.String(),
  title: Type.String(),
  status: Type.String({ description: 'pending, preliminary, final, corrected, withdrawn or cancelled' }),
  date,
  wallMs: Type.Number(),
};

const AccessView = Type.Object({
  state: Type.Enum([...ACCESS_STATES]),
  untilWallMs: Type.Number({ description: 'When the state reverts to none.' }),
});

const CardView = Type.Object({
  patient: PatientSummary,
  appointments: Type.Array(
    Type.Object({
      ref: Type.String(),
      startWallMs: Type.Number(),
      department: Type.String(),
      doctor: Type.String(),
      status: Type.String({ description: 'requested, booked, confirmed, cancelled, noShow or fulfilled' }),
    }),
  ),
  reports: Type.Array(Type.Object(report)),
  asOfWallMs: nullable(Type.Number({ description: 'When the HIS last confirmed this data.' })),
  access: AccessView,
});
export type CardView = Frozen<Static<typeof CardView>>;

const PopView = frozen(
  Type.Object({
    candidates: Type.Array(PatientSummary, { description: 'The patients who may be calling.' }),
    card: nullable(CardView),
    isStale: Type.Boolean({ description: 'The HIS did not answer, so the data comes from the index.' }),
    hasInterface: Type.Boolean({ description: 'False if the site has no interface to a HIS.' }),
    canSearch: Type.Boolean(),
    riskWarning: Type.Optional(RiskWarning),
  }),
);
export type PopView = Static<typeof PopView>;

export const SCREEN_POP_API = {
  'GET /api/calls/:callId/patient': {
    summary: 'Get the patient card of the call that the agent is serving, from the index',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    response: PopView,
  },
  'POST /api/calls/:callId/patient/refresh': {
    summary: 'Ask the HIS, then get the patient card',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    response: PopView,
  },
  'POST /api/calls/:callId/patient': {
    summary: 'Choose one of the candidates; the choice follows the call through a transfer',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object({ patientRef: reference }, strict),
    response: PopView,
  },
  'POST /api/calls/:callId/patient/search': {
    summary:
      'Find the caller in the index by an exact identifier and choose that patient; limited and audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    body: Type.Object({ identifier: text(40, hints.completePatientId.en) }, strict),
    response: Type.Object({ found: nullable(PopView) }),
  },
  'GET /api/contacts/:contactId/notes': {
    summary:
      "List a call's notes for the agent who is serving its caller, or who wrote them in the last hour; audited",
    access: AGENT_ROLES,
    params: contactParams,
    response: frozen(
      Type.Object({
        notes: Type.Array(NoteView),
        withheld: Type.Integer({ description: 'The number of notes that the user may not read.' }),
      }),
    ),
  },
  'GET /api/calls/:callId/contacts': {
    summary: 'List the notes of this call, and the earlier calls, chats and SMS of its patient or number',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: callParams,
    response: frozen(Type.Object({ notes: Type.Array(NoteView), earlier: Type.Array(ContactView) })),
  },
  'GET /api/note-drafts': {
    summary: 'List the open notes that the agent has typed in the last hour',
    access: AGENT_ROLES,
    priority: 'interactive',
    response: frozen(Type.Object({ drafts: Type.Array(NoteDraft) })),
  },
  'PUT /api/calls/:callId/note-drafts/:draftId': {
    summary: 'Save the note that the agent is typing, up to an hour after the call',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object(
      {
        ...callParams.properties,
        draftId: Type.String({ pattern: '^[a-f0-9-]{1,36}$', description: hints.noteKey.en }),
      },
      strict,
    ),
    body: Type.Object(
      {
        patientRef: text(64, requestHints.cardReference.en, 0),
        text: text(4000, hints.note4000.en, 0),
        isOpen: flag,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/calls/:callId/patients/:patientRef/notes': {
    summary: 'Save a call note and queue it for the HIS, up to an hour after the call; safe to repeat',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    body: Type.Object({ text: text(4000, hints.note4000.en) }, strict),
    response: NoteView,
  },
  'POST /api/calls/:callId/patients/:patientRef/access': {
    summary: "Request access to the patient's reports and medical record, or break glass",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    body: Type.Object(
      {
        purpose: Type.Enum([...PURPOSES], { description: hints.purpose.en }),
        breakGlass: Type.Optional(flag),
      },
      strict,
    ),
    response: AccessView,
  },
  'GET /api/calls/:callId/patients/:patientRef/reports/:reportRef': {
    summary: 'Open a report; requires a grant',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...patientParams.properties, reportRef: reference }, strict),
    response: Type.Object({ ...report, text: Type.String() }),
  },
  'GET /api/calls/:callId/patients/:patientRef/record': {
    summary: 'Open the medical record, which lists the prescribed medication; requires a grant',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: patientParams,
    response: Type.Object({
      medication: Type.Array(
        Type.Object({
          ref: Type.String(),
          name: Type.String(),
          instructions: Type.String(),
          status: Type.String({ description: 'active or stopped' }),
          date,
          wallMs: Type.Number(),
        }),
      ),
    }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SCREEN_POP_API> {}
}
