/** Routes for partners, agreements and consents, and the entry point of data sharing. */
import type { Actor } from '#appliance/business/base/model/actor.js';
import {
  addConsent,
  countersign,
  draftAgreement,
  getAgreement,
  getConsent,
  getPatient,
  keysOf,
  listAgreements,
  parsePartner,
  readPartners,
  revisePartner,
  revokeAgreement,
  savePartner,
  searchConsents,
  signedCopyOf,
  viewAgreement,
  viewPartner,
  withdrawConsent,
  type Partner,
  type SharingContext,
} from '#appliance/business/governance/sharing/index.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { stateOf } from '../../recording/recordings/model/access-request.js';
import { sharingContextOf } from './context.js';
import { PartnerListener } from './partner-listener.js';
import { findConsentRecordings } from './recordings.js';

function addPartnerRoutes(routes: RouteRegistry, context: SharingContext, listener: PartnerListener): void {
  const save = async ({ accountId }: Actor, partner: Partner): Promise<void> => {
    const { partnerId, name, isRemoved } = partner;
    const partners = await savePartner(context, partner);
    const keys = keysOf(partner);
    const detail = { name, partnerKeys: [keys.client, keys.signing, keys.openPgp].join(' ').trim() };
    context.audit(accountId, isRemoved ? 'partnerRemoved' : 'partnerSaved', partnerId, 'done', detail);
    await listener.apply(partners);
  };
  routes.add('POST /api/sharing/partners', async ({ body, session }) => {
    const partnerId = context.nextId();
    await save(session.account, await parsePartner(partnerId, body, context.clock.wallMs()));
    return { partnerId };
  });
  routes.add('PUT /api/sharing/partners/:partnerId', async ({ params, body, session }) => {
    await save(session.account, await revisePartner(context, params.partnerId, body));
    return { done: true };
  });
  routes.add('DELETE /api/sharing/partners/:partnerId', async ({ params, session }) => {
    await save(session.account, await revisePartner(context, params.partnerId));
    return { done: true };
  });
}

function addAgreementRoutes(routes: RouteRegistry, context: SharingContext): void {
  const { audit } = context;
  routes.add('POST /api/sharing/agreements', async ({ body, session }) => {
    const { agreementId, text } = await draftAgreement(context, body);
    const detail = { name: body.title, documentDigest: sha256Of(text) };
    audit(session.account.accountId, 'agreementDrafted', agreementId, 'done', detail);
    return { agreementId };
  });
  routes.add('GET /api/sharing/agreements/:agreementId/file', async ({ params, query, reply }) => {
    const agreement = await getAgreement(context, params.agreementId);
    const text =
      query.content === 'document' ? agreement.text : JSON.stringify(signedCopyOf(agreement), undefined, 2);
    return reply.type('application/octet-stream').send(Buffer.from(text));
  });
  routes.add(
    'POST /api/sharing/agreements/:agreementId/partner-signature',
    async ({ params, body, session }) => {
      const { agreementId, partner, text } = await countersign(context, params.agreementId, body.signature);
      const detail = { name: partner.name, documentDigest: sha256Of(text) };
      audit(session.account.accountId, 'agreementCountersigned', agreementId, 'done', detail);
      return { done: true };
    },
  );
  routes.add('POST /api/sharing/agreements/:agreementId/revoke', async ({ params, body, session }) => {
    await revokeAgreement(context, params.agreementId);
    audit(session.account.accountId, 'agreementRevoked', params.agreementId, 'done', { reason: body.reason });
    return { done: true };
  });
}

function addConsentRoutes(routes: RouteRegistry, parts: RouteParts, context: SharingContext): void {
  const { audit, clock } = context;
  routes.add(
    'POST /api/sharing/agreements/:agreementId/consents/search',
    async ({ params: { agreementId }, body: { identifier }, session: { account } }) => {
      const card =
        identifier === undefined ? undefined : await getPatient(context, account.accountId, identifier);
      const found = await searchConsents(context, agreementId, card);
      if (card) audit(account.accountId, 'patientLookedUp', agreementId, 'done', { patient: card.ref });
      return found;
    },
  );
  routes.add('POST /api/sharing/agreements/:agreementId/consents', async ({ params, body, session }) => {
    const { accountId } = session.account;
    const { consentId, patientRef: patient } = await addConsent(context, accountId, params.agreementId, body);
    audit(accountId, 'sharingConsented', params.agreementId, 'done', { patient, sharingConsent: consentId });
    return { consentId };
  });
  routes.add('POST /api/sharing/consents/:consentId/withdraw', async ({ params: { consentId }, session }) => {
    const { agreementId, patientRef } = await withdrawConsent(context, consentId);
    const detail = { patient: patientRef, sharingConsent: consentId };
    audit(session.account.accountId, 'sharingConsentWithdrawn', agreementId, 'done', detail);
    return { done: true };
  });
  routes.add(
    'GET /api/sharing/consents/:consentId/recordings',
    async ({ params: { consentId }, session }) => {
      const business = admit(context, 'compliance', { actor: session.account });
      const { patientRef } = await getConsent(context, consentId);
      const card = await business('patientCard', { patientRef, refresh: false });
      return (await findConsentRecordings(parts, consentId, card)).map(({ recording, requests, grantId }) => {
        const request = requests.find(({ grant }) => grant.grantId === grantId) ?? requests[0];
        return {
          callId: recording.callId,
          startedWallMs: recording.startedWallMs,
          durationMs: recording.durationMs,
          state: request === undefined ? null : stateOf(request, clock.wallMs()),
          expiresWallMs: request?.grant.expiresWallMs ?? null,
        };
      });
    },
  );
}

export function addSharingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const context = sharingContextOf(parts);
  const listener = new PartnerListener(parts);
  parts.schedule({
    name: 'partners',
    topics: ['sharing_partners'],
    run: () => listener.refresh(),
  });
  parts.live.addAlarms(() => listener.alarms);
  routes.add('GET /api/sharing', async () => {
    const partners = await readPartners(context, 'latest');
    return {
      partners: await Promise.all(partners.map((partner) => viewPartner(context, partner))),
      agreements: (await listAgreements(context)).map(viewAgreement),
    };
  });
  routes.add('GET /api/sharing/certificates', async () => ({
    server: parts.tls?.cert ?? '',
    siteCa: (await parts.credentials()).ca,
  }));
  addPartnerRoutes(routes, context, listener);
  addAgreementRoutes(routes, context);
  addConsentRoutes(routes, parts, context);
  routes.onClose(() => {
    listener.close();
  });
}
