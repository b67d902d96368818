/** Routes for the review list. Only a role that may read a message can say which patient it is about. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { hisHints } from '#appliance/business/patients/his/model/hints.js';
import { badField } from '#cluster/base/request-errors.js';
import { plainText } from '#cluster/base/written-text.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { IdParams } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { FULL_MESSAGE_READERS, INTERFACE_VIEWERS, MASKED_MESSAGE_READERS } from './model/roles.js';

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
    'fileChange',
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
    'field',
    'doctor',
    'entry',
    'reference',
    'key',
    'owner',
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

const route = routeWith<Parts>();

export const reviewRoutes = {
  'GET /api/his/input-counts': route({
    summary: 'Count the assigning authorities and the unusable values of the last 30 days',
    access: INTERFACE_VIEWERS,
    response: frozen(Type.Array(Count)),
    handle: async ({ commands }) => (await commands.ask('business', 'inputCounts')).counts,
  }),
  'GET /api/his/reviews': route({
    summary: 'List up to 200 messages that were put on no card, without patient data',
    access: INTERFACE_VIEWERS,
    response: frozen(
      Type.Object({
        entries: Type.Array(Entry),
        count: Type.Integer(),
      }),
    ),
    handle: ({ commands }) => commands.ask('business', 'reviews'),
  }),
  'POST /api/his/reviews/:id/reveal': route({
    summary: 'Open a held message and the patient that it contradicts; audited with the reason',
    access: FULL_MESSAGE_READERS,
    params: IdParams,
    body: Type.Object({ reason }, strict),
    response: Type.Object({ text: Type.String(), stated: Identity, stored: Identity }),
    async handle({ context, account, params, body, audit }) {
      const content = await admit(context, 'maintainIndex', { actor: account })('reviewContent', params);
      audit('hisMessageRevealed', params.id, { reason: body.reason });
      return content;
    },
  }),
  'POST /api/his/reviews/:id/resolve': route({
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
    async handle({ parts, context, account, params: { id }, body, audit }) {
      const { action, reason } = body;
      const patientId = plainText(body.patientId ?? '');
      if (action === 'assign' && patientId === '')
        throw badField('patientId', 'is missing', hisHints.rightPatient.en);
      const business = admit(context, 'maintainIndex', { actor: account });
      const { patientRefs } = await withWeakeningApproval(parts, account, (approved) =>
        business('resolveReview', { id, action, approved, ...(action === 'assign' && { patientId }) }),
      );
      const audited = {
        confirm: 'hisReviewConfirmed',
        assign: 'hisReviewAssigned',
        replace: 'hisReviewReplaced',
      } as const;
      for (const patient of patientRefs) audit(audited[action], id, { patient, reason });
    },
  }),
  'POST /api/his/reviews/:id/replay': route({
    summary: 'Process a held message again, with the current settings and all checks',
    access: MASKED_MESSAGE_READERS,
    params: IdParams,
    async handle({ context, account, params: { id }, audit }) {
      await admit(context, 'maintainIndex', { actor: account })('resolveReview', { id, action: 'replay' });
      audit('hisReviewReplayed', id);
    },
  }),
  'DELETE /api/his/reviews/:id': route({
    summary: 'Discard a held message',
    access: MASKED_MESSAGE_READERS,
    params: IdParams,
    async handle({ commands, params, audit }) {
      await commands.ask('business', 'discardReview', params);
      audit('hisReviewDiscarded', params.id);
    },
  }),
};
