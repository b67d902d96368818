/** Routes for partners and agreements, and the entry point of data sharing. */
import { X509Certificate } from 'node:crypto';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { isSignedBy } from '#ops/witness/partner-signature.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import {
  draftDocument,
  findAgreementsOf,
  getAgreement,
  getOpenAgreement,
  listAgreements,
  addAgreement,
  changeAgreement,
  signedCopyOf,
  type Agreement,
} from './agreements.js';
import { FIXES, type AgreementView, type PartnerView } from './api.js';
import { addConsentRoutes } from './consent-routes.js';
import { ensureDemoSharing } from './demo-sharing.js';
import { sharingErrors } from './errors.js';
import { hasEnded, policyTextOf } from './model/terms.js';
import { PartnerListener } from './partner-listener.js';
import { findWitnessed, keysOf, parsePartner, partnerRowOf, readPartners, type Partner } from './partners.js';

async function viewPartner(parts: RouteParts, partner: Partner): Promise<PartnerView> {
  const { partnerId, name, certificate, signingKey, openPgpKey } = partner;
  return {
    partnerId,
    name,
    certificate,
    signingKey,
    openPgpKey,
    keys: keysOf(partner),
    certificateExpiresWallMs: Date.parse(new X509Certificate(certificate).validTo),
    witnessed: await findWitnessed(parts, partner),
  };
}

function viewAgreement(agreement: Agreement): AgreementView {
  const { agreementId, partner, text, document, state, partnerSignature, hospitalSignature } = agreement;
  return {
    agreementId,
    title: document.title,
    partnerId: partner.partnerId,
    partnerName: document.partner.name,
    state,
    terms: document.terms,
    policy: policyTextOf(document.policies),
    documentSha256: sha256Of(text),
    isSignedByPartner: partnerSignature !== null,
    signedByHospital: hospitalSignature?.statement ?? null,
  };
}

/** @throws PANEL_NOT_FOUND */
async function getPartner(parts: RouteParts, id: string): Promise<Partner> {
  const partner = (await readPartners(parts)).find(({ partnerId }) => partnerId === id);
  if (partner === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'partner', id });
  return partner;
}

function addPartnerRoutes(routes: RouteRegistry, parts: RouteParts, listener: PartnerListener): void {
  const { identity, clock } = parts;
  const checkUnused = async (partnerId: string): Promise<void> => {
    if ((await findAgreementsOf(parts, partnerId)).some(({ state }) => !hasEnded(state)))
      throw sharingErrors.SHARING_PARTNER_IN_USE();
  };
  const save = async (partner: Partner, accountId: string): Promise<void> => {
    const { partnerId, name, isRemoved } = partner;
    const keys = keysOf(partner);
    const others = (await readPartners(parts)).filter((other) => other.partnerId !== partnerId);
    if (!isRemoved && others.some((other) => keysOf(other).client === keys.client))
      throw badField('certificate', 'another partner has its key', FIXES.ownCertificate);
    await parts.seals.put('sharing_partners', partnerRowOf(parts, partner));
    const detail = { name, partnerKeys: [keys.client, keys.signing, keys.openPgp].join(' ').trim() };
    identity.audit(accountId, isRemoved ? 'partnerRemoved' : 'partnerSaved', partnerId, 'done', detail);
    await listener.apply([...others, partner]);
  };
  routes.add('POST /api/sharing/partners', async ({ body, session }) => {
    const partnerId = identity.options.nextId();
    await save(await parsePartner(partnerId, body, clock.wallMs()), session.account.accountId);
    return { partnerId };
  });
  routes.add('PUT /api/sharing/partners/:partnerId', async ({ params: { partnerId }, body, session }) => {
    const before = await getPartner(parts, partnerId);
    const partner = await parsePartner(partnerId, body, clock.wallMs());
    // Otherwise one person could redirect the data that two have approved.
    if (JSON.stringify(keysOf(partner)) !== JSON.stringify(keysOf(before))) await checkUnused(partnerId);
    await save(partner, session.account.accountId);
    return { done: true };
  });
  routes.add('DELETE /api/sharing/partners/:partnerId', async ({ params: { partnerId }, session }) => {
    const partner = await getPartner(parts, partnerId);
    await checkUnused(partnerId);
    await save({ ...partner, isRemoved: true }, session.account.accountId);
    return { done: true };
  });
}

function addAgreementRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, clock } = parts;
  routes.add('POST /api/sharing/agreements', async ({ body, session: { account } }) => {
    const { partnerId, title, ...terms } = body;
    const agreementId = identity.options.nextId();
    const partner = await getPartner(parts, partnerId);
    const trimmed = { ...terms, condition: terms.condition.trim() };
    const text = await draftDocument(parts, { agreementId, title }, partner, trimmed);
    await addAgreement(parts, agreementId, partnerId, text);
    const detail = { name: title, documentDigest: sha256Of(text) };
    identity.audit(account.accountId, 'agreementDrafted', agreementId, 'done', detail);
    return { agreementId };
  });
  routes.add('GET /api/sharing/agreements/:agreementId/file', async ({ params, query, reply }) => {
    const agreement = await getAgreement(parts, params.agreementId);
    const text =
      query.content === 'document' ? agreement.text : JSON.stringify(signedCopyOf(agreement), undefined, 2);
    return reply.type('application/octet-stream').send(Buffer.from(text));
  });
  routes.add(
    'POST /api/sharing/agreements/:agreementId/partner-signature',
    async ({ params: { agreementId }, body: { signature }, session: { account } }) => {
      const { partner, text } = await getOpenAgreement(parts, agreementId);
      if (!isSignedBy(partner.signingKey, text, signature))
        throw badField('signature', 'it does not match the agreement', FIXES.signature);
      await changeAgreement(parts, agreementId, 'partner_signature', signature);
      const detail = { name: partner.name, documentDigest: sha256Of(text) };
      identity.audit(account.accountId, 'agreementCountersigned', agreementId, 'done', detail);
      return { done: true };
    },
  );
  routes.add(
    'POST /api/sharing/agreements/:agreementId/revoke',
    async ({ params: { agreementId }, body, session }) => {
      await getAgreement(parts, agreementId);
      await changeAgreement(parts, agreementId, 'revoked_wall_ms', Math.floor(clock.wallMs()));
      identity.audit(session.account.accountId, 'agreementRevoked', agreementId, 'done', {
        reason: body.reason,
      });
      return { done: true };
    },
  );
}

export function addSharingRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { tls } = parts;
  const listener = new PartnerListener(parts, tls);
  parts.schedule({
    name: 'partners',
    topics: ['sharing_partners'],
    run: () => listener.refresh(),
  });
  parts.live.addAlarms(() => listener.alarms);
  routes.add('GET /api/sharing', async () => {
    await ensureDemoSharing(parts);
    const partners = await readPartners(parts, 'latest');
    return {
      partners: await Promise.all(partners.map((partner) => viewPartner(parts, partner))),
      agreements: (await listAgreements(parts)).map(viewAgreement),
    };
  });
  routes.add('GET /api/sharing/certificates', async () => ({
    server: tls?.cert ?? '',
    siteCa: (await parts.credentials()).ca,
  }));
  addPartnerRoutes(routes, parts, listener);
  addAgreementRoutes(routes, parts);
  addConsentRoutes(routes, parts);
  routes.onClose(() => {
    listener.close();
  });
}
