/** Routes for one consent form: its state, its content, the countersignature and the downloads. */
import type { FastifyReply } from 'fastify';
import {
  buildEvidence,
  consentErrors,
  getConsent,
  readSignedPdf,
  staffOf,
} from '#appliance/business/patients/consents/index.js';
import { maskName } from '#cluster/base/masks.js';
import type { ConsentSummary } from '#cluster/contracts/consents.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Session } from '#web-admin/auth/identity.js';
import { findCookie } from '#web-admin/http/access.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { clientOf, relyingPartyOf, respondWithStep } from '../../platform/login/routes.js';
import type { ConsentRow } from './api.js';

const AUDIT_ACTIONS = {
  resent: 'consentResent',
  countersigned: 'consentCountersigned',
  cancelled: 'consentCancelled',
  withdrawn: 'consentWithdrawn',
} as const;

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
  { commands, identity }: RouteParts,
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

export function addFormRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity, audit, settings } = parts;

  routes.add('GET /api/consents/:id', async ({ params, session }) => {
    const { consent, documents } = await getConsent(context, session.account, params.id, 'follow');
    const events = consent.events.map(({ kind, wallMs, staff }) => ({
      kind,
      wallMs,
      by: staff?.name ?? null,
    }));
    return { ...rowOf(consent), events, documents };
  });

  routes.add('GET /api/consents/:id/content', async ({ params, session }) => {
    const { id, patientRef, patientName, patient, texts, details, signature, events } = (
      await getConsent(context, session.account, params.id, 'read')
    ).consent;
    identity.audit(session.account.accountId, 'consentViewed', id, 'done', { patient: patientRef });
    const reason = events.findLast((event) => event.reason !== undefined)?.reason ?? '';
    return { patientName, patientId: patient.id, texts, details, signature, reason };
  });

  routes.add('POST /api/consents/:id/resend', async ({ params: { id }, session }) => {
    await getConsent(context, session.account, id, 'follow');
    return changeConsent(parts, session.account, { id, kind: 'resent' });
  });

  for (const [path, kind] of [
    ['cancel', 'cancelled'],
    ['withdraw', 'withdrawn'],
  ] as const)
    routes.add(`POST /api/consents/:id/${path}`, async ({ params: { id }, body: { reason }, session }) => {
      await getConsent(context, session.account, id, 'follow');
      return changeConsent(parts, session.account, { id, kind, reason });
    });

  routes.add('POST /api/consents/:id/passkey-options', async ({ params, session, request, reply }) =>
    respondWithStep(
      reply,
      await identity.passkeyLoginOptions(sessionFor(session, params.id), relyingPartyOf(request)),
    ),
  );

  routes.add(
    'POST /api/consents/:id/countersign',
    async ({ params: { id }, body: { code = '', passkey }, session, request }) => {
      const { account } = session;
      const { consent } = await getConsent(context, session.account, id, 'countersign');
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
      identity.audit(account.accountId, 'consentCountersigned', id, 'refused', { factor });
      throw consentErrors.CONSENT_WRONG_FACTOR();
    },
  );

  routes.add('GET /api/consents/:id/documents/:kind', async ({ params, session, reply }) => {
    const { id, patientRef } = (await getConsent(context, session.account, params.id, 'read')).consent;
    const { pdf } = await readSignedPdf(context, params);
    identity.audit(session.account.accountId, 'consentDownloaded', id, 'done', { patient: patientRef });
    return sendFile(reply, 'application/pdf', `${params.kind}-${id}.pdf`, Buffer.from(pdf, 'base64'));
  });

  routes.add('GET /api/consents/:id/evidence', async ({ params, session, reply }) => {
    const { consent, documents } = await getConsent(context, session.account, params.id, 'read');
    const bundle = await buildEvidence(context, { siteId: settings.siteId, audit }, consent, documents);
    identity.audit(session.account.accountId, 'consentEvidenceExported', consent.id, 'done', {
      patient: consent.patientRef,
    });
    return sendFile(reply, 'application/zip', `evidence-${consent.id}.zip`, bundle);
  });
}
