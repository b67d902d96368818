/** API contract for the review list, and for the counts of what the interfaces have received. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { Done, IdParams, type Endpoint } from '#web-admin/http/endpoint.js';
import { FULL_MESSAGE_READERS, INTERFACE_VIEWERS, MASKED_MESSAGE_READERS } from './model/roles.js';
import { hints } from './messages.js';

const Entry = Type.Object({
  id: Type.String(),
  interfaceId: Type.String(),
  wallMs: Type.Number(),
  type: Type.String(),
  reason: Type.Enum([
    'ambiguous',
    'authority',
    'name',
    'sex',
    'birthDate',
    'idNumber',
    'unapplied',
    'invalid',
    'unsupported',
  ]),
  problem: Type.String(),
  canReplay: Type.Boolean(),
});

const Count = Type.Object({
  interfaceId: Type.String(),
  kind: Type.Enum([
    'authority',
    'phone',
    'idNumber',
    'birthDate',
    'sex',
    'death',
    'attachment',
    'longText',
    'noOrder',
    'doctor',
    'entry',
    'reference',
  ]),
  name: Type.String({
    description:
      'For an authority: PID-3.4^PID-3.5, or a FHIR identifier system. For an entry: the unusable field. For a reference: its type.',
  }),
  count: Type.Integer(),
  lastWallMs: Type.Number(),
});

const maybe = Type.Optional(Type.String());
const Identity = Type.Optional(
  Type.Object({
    id: Type.String(),
    authority: maybe,
    name: maybe,
    sex: Type.Optional(Type.Enum(['female', 'male', 'other'])),
    birthDate: maybe,
    idNumber: maybe,
  }),
);
const reason = Type.String({
  pattern: '\\S',
  maxLength: 200,
  description: hints.reasonWithoutPatient.en,
});

export const HIS_REVIEW_API = {
  'GET /api/his/input-counts': {
    summary: 'Count the assigning authorities and the unusable values of the last 30 days',
    access: INTERFACE_VIEWERS,
    response: frozen(Type.Array(Count)),
  },
  'GET /api/his/reviews': {
    summary: 'List up to 200 messages that were put on no card, without patient data',
    access: INTERFACE_VIEWERS,
    response: frozen(Type.Object({ entries: Type.Array(Entry), count: Type.Integer() })),
  },
  'POST /api/his/reviews/:id/reveal': {
    summary: 'Open a held message and the patient that it contradicts; audited with the reason',
    access: FULL_MESSAGE_READERS,
    params: IdParams,
    body: Type.Object({ reason }, strict),
    response: Type.Object({ text: Type.String(), stated: Identity, stored: Identity }),
  },
  'POST /api/his/reviews/:id/resolve': {
    summary: 'Decide which patient a held message is about, and store it',
    access: FULL_MESSAGE_READERS,
    params: IdParams,
    body: Type.Object(
      {
        action: Type.Enum(['confirm', 'assign', 'replace'], { description: hints.decision.en }),
        patientId: Type.Optional(text(200, hisHints.rightPatient.en)),
        reason,
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/his/reviews/:id/replay': {
    summary: 'Process a held message again, with the current settings and all checks',
    access: MASKED_MESSAGE_READERS,
    params: IdParams,
    response: Done,
  },
  'DELETE /api/his/reviews/:id': {
    summary: 'Discard a held message',
    access: MASKED_MESSAGE_READERS,
    params: IdParams,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;
