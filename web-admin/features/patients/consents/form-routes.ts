/** Routes for one consent form: its state, its content, the countersignature and the downloads. */
import type { FastifyReply } from 'fastify';
import Type from 'typebox';
import { frozen, nullable, opaqueObject, strict } from '#appliance/business/base/schemas.js';
import {
  buildEvidence,
  consentErrors,
  getConsent,
  readSignedPdf,
  staffOf,
} from '#appliance/business/patients/consents/index.js';
import { CONSENT_OFFICERS, CONSENT_USERS } from '#appliance/business/patients/consents/model/roles.js';
import { maskName } from '#cluster/base/masks.js';
import type { ConsentSummary } from '#cluster/contracts/consents.js';
import { SIGNER_RELATIONS } from '#cluster/schema/consent-types.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Session } from '#web-admin/auth/identity.js';
import { findCookie } from '#web-admin/http/access.js';
import { routeWith } from '#web-admin/http/route.js';
import { clientOf, relyingPartyOf, respondWithStep } from '../../platform/login/routes.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { Bilingual, ById, DocumentKind, key, Reason, Status, Summary, type ConsentRow } from './schemas.js';

const AUDIT_ACTIONS = {
  resent: 'consentResent',
  countersigned: 'consentCountersigned',
  cancelled: 'consentCancelled',
  withdrawn: 'consentWithdrawn',
} as const;

const CONTENT_READERS = [...CONSENT_OFFICERS, 'clinician'] as const;

const Content = Type.Object({
  patientName: Type.String(),
  patientId: Type.String(),
  texts: Bilingual,
  details: Type.String(),
  signature: nullable(
    Type.Object({
      language: Type.Enum(['zh', 'en']),
      relation: Type.Enum(SIGNER_RELATIONS),
      name: Type.String(),
      drawing: Type.String({ description: 'An SVG path.' }),
    }),
  ),
  reason: Type.String({ description: 'Why it was declined, cancelled or withdrawn.' }),
});

/** The response schema leaves out the other fields. */
export const rowOf = (consent: ConsentSummary): ConsentRow => ({
  ...consent,
  patientName: maskName(consent.patientName),
});

/** A passkey's challenge is valid only together with this ID, so its response cannot countersign another form. */
function sessionFor({ account, claims }: Session, id: string): Session {
  return { account, claims: { ...claims, sessionId: `${claims.sessionId} ${id}` } };
}

function sendFile(reply: FastifyReply, type: string, name: string, content: Buffer): FastifyReply {
  return reply.type(type).header('content-disposition', `attachment; filename="${name}"`).send(content);
}

export async function changeConsent(
  { commands, identity }: Parts,
  account: AccountRecord,
  change: {
    readonly id: string;
    readonly kind: keyof typeof AUDIT_ACTIONS;
    readonly reason?: string;
    readonly factor?: string;
  },
): Promise<ConsentRow> {
  const { id, kind, factor } = change;
  const changed = await commands.ask('business', 'changeConsent', { ...change, staff: staffOf(account) });
  const detail = { patient: changed.patientRef, ...(factor !== undefined && { factor }) };
  identity.audit(account.accountId, AUDIT_ACTIONS[kind], id, 'done', detail);
  return rowOf(changed);
}

const route = routeWith<Parts>();

export const formRoutes = {
  'GET /api/consents/:id': route({
    summary: 'Get the state and history of a form',
    access: CONSENT_USERS,
    params: ById,
    response: frozen(Status),
    async handle({ context, account, params }) {
      const { consent, documents } = await getConsent(context, account, params.id, 'follow');
      const events = consent.events.map(({ kind, wallMs, staff }) => ({
        kind,
        wallMs,
        by: staff?.name ?? null,
      }));
      return { ...rowOf(consent), events, documents };
    },
  }),
  'GET /api/consents/:id/content': route({
    summary: "Get the text of a form and the patient's signature; audited",
    access: CONTENT_READERS,
    params: ById,
    response: frozen(Content),
    async handle({ context, account, params, audit }) {
      const { id, patientRef, patientName, patient, texts, details, signature, events } = (
        await getConsent(context, account, params.id, 'read')
      ).consent;
      audit('consentViewed', id, { patient: patientRef });
      const reason = events.findLast((event) => event.reason !== undefined)?.reason ?? '';
      return { patientName, patientId: patient.id, texts, details, signature, reason };
    },
  }),
  'POST /api/consents/:id/resend': route({
    summary: 'Replace the signing link or, after the signature, the receipt link',
    access: CONSENT_USERS,
    params: ById,
    response: frozen(Summary),
    async handle({ parts, context, account, params: { id } }) {
      await getConsent(context, account, id, 'follow');
      return changeConsent(parts, account, { id, kind: 'resent' });
    },
  }),
  'POST /api/consents/:id/cancel': route({
    summary: 'Cancel a form that has not been countersigned',
    access: CONSENT_USERS,
    params: ById,
    body: Reason,
    response: frozen(Summary),
    async handle({ parts, context, account, params: { id }, body: { reason } }) {
      await getConsent(context, account, id, 'follow');
      return changeConsent(parts, account, { id, kind: 'cancelled', reason });
    },
  }),
  'POST /api/consents/:id/withdraw': route({
    summary: 'Record that the patient withdraws the consent',
    access: CONSENT_USERS,
    params: ById,
    body: Reason,
    response: frozen(Summary),
    async handle({ parts, context, account, params: { id }, body: { reason } }) {
      await getConsent(context, account, id, 'follow');
      return changeConsent(parts, account, { id, kind: 'withdrawn', reason });
    },
  }),
  'POST /api/consents/:id/passkey-options': route({
    summary: 'Get the WebAuthn options for countersigning this form with a passkey',
    access: ['clinician'],
    params: ById,
    response: opaqueObject<object>(),
    handle: async ({ identity, session, params, request, reply }) =>
      respondWithStep(
        reply,
        await identity.passkeyLoginOptions(sessionFor(session, params.id), relyingPartyOf(request)),
      ),
  }),
  'POST /api/consents/:id/countersign': route({
    summary: 'Countersign a form with a fresh authenticator code or a passkey',
    access: ['clinician'],
    params: ById,
    body: Type.Object(
      {
        code: Type.Optional(Type.String({ pattern: '^\\d{6}$', description: hints.authenticatorDigits.en })),
        passkey: Type.Optional(
          Type.Unsafe<object>({ type: 'object', description: hints.passkeyResponse.en }),
        ),
      },
      strict,
    ),
    response: frozen(Summary),
    async handle({
      parts,
      context,
      identity,
      account,
      session,
      params: { id },
      body: { code = '', passkey },
      request,
      audit,
    }) {
      const { consent } = await getConsent(context, account, id, 'countersign');
      const hasNoFactor = account.totpKey === undefined && account.passkeys.length === 0;
      if (hasNoFactor && identity.options.hasDemoLogin === true && consent.isDemo)
        return changeConsent(parts, account, { id, kind: 'countersigned', factor: 'demo' });
      const proof = passkey === undefined ? code : { response: passkey, step: findCookie(request, 'step') };
      const factor = passkey === undefined ? 'totp' : 'passkey';
      if (
        await identity.confirmSecondFactor(
          sessionFor(session, id),
          proof,
          relyingPartyOf(request),
          clientOf(identity, request, account),
        )
      )
        return changeConsent(parts, account, { id, kind: 'countersigned', factor });
      audit('consentCountersigned', id, { factor }, 'refused');
      throw consentErrors.CONSENT_WRONG_FACTOR();
    },
  }),
  'GET /api/consents/:id/documents/:kind': route({
    summary: 'Download the signed PDF of a form or of its withdrawal; audited',
    access: CONTENT_READERS,
    params: Type.Object({ id: key, kind: DocumentKind }),
    produces: 'application/pdf',
    response: Type.String(),
    async handle({ context, account, params, reply, audit }) {
      const { id, patientRef } = (await getConsent(context, account, params.id, 'read')).consent;
      const { pdf } = await readSignedPdf(context, params);
      audit('consentDownloaded', id, { patient: patientRef });
      return sendFile(reply, 'application/pdf', `${params.kind}-${id}.pdf`, Buffer.from(pdf, 'base64'));
    },
  }),
  'GET /api/consents/:id/evidence': route({
    summary: 'Download the evidence bundle of a form; audited',
    access: CONTENT_READERS,
    params: ById,
    produces: 'application/zip',
    response: Type.String(),
    async handle({ context, settings, auditLog, account, params, reply, audit }) {
      const { consent, documents } = await getConsent(context, account, params.id, 'read');
      const bundle = await buildEvidence(
        context,
        { siteId: settings.siteId, audit: auditLog },
        consent,
        documents,
      );
      audit('consentEvidenceExported', consent.id, { patient: consent.patientRef });
      return sendFile(reply, 'application/zip', `evidence-${consent.id}.zip`, bundle);
    },
  }),
};
