/**
 * Routes for partners, agreements and consents, and the entry point of data sharing. The partner API is in
 * partner-api.ts.
 */
import Type from 'typebox';
import type { Actor } from '#appliance/business/base/model/actor.js';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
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
} from '#appliance/business/governance/sharing/index.js';
import { sharingHints } from '#appliance/business/governance/sharing/model/hints.js';
import {
  AgreementInput,
  AgreementView,
  CHOICE,
  ConsentInput,
  ConsentView,
  id,
  Identifier,
  KEY_LENGTH_MAX,
  PartnerInput,
  PartnerView,
} from '#appliance/business/governance/sharing/schemas.js';
import { admit } from '#appliance/business/patients/access/index.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf, sha256Of } from '#cluster/base/sha256.js';
import { routeWith } from '#web-admin/http/route.js';
import { stateOf } from '../../recording/recordings/model/access-request.js';
import { sharingContextOf } from './context.js';
import type { Parts } from './feature.js';
import { CONSENT_MANAGERS, SHARING_APPROVERS, SHARING_MANAGERS, SHARING_READERS } from './model/roles.js';
import { PartnerListener } from './partner-listener.js';
import { findConsentRecordings } from './recordings.js';
import { Recording } from './schemas.js';

const reason = text(500, requestHints.reason500.en);
const partnerId = Type.Object({ partnerId: id });
const agreementId = Type.Object({ agreementId: id });
const consentId = Type.Object({ consentId: id });

export function setUp(parts: Parts) {
  const { schedule, live, onClose } = parts;
  const sharing = sharingContextOf(parts);
  const listener = new PartnerListener(parts);
  schedule({
    name: 'partners',
    topics: ['sharing_partners'],
    run: () => listener.refresh(),
  });
  live.addAlarms(() => listener.alarms);
  const applyPartner = async ({ accountId }: Actor, partner: Partner): Promise<void> => {
    const { partnerId, name, isRemoved } = partner;
    const partners = await savePartner(sharing, partner);
    const keys = keysOf(partner);
    const detail = { name, partnerKeys: [keys.client, keys.signing, keys.openPgp].join(' ').trim() };
    sharing.audit(accountId, isRemoved ? 'partnerRemoved' : 'partnerSaved', partnerId, 'done', detail);
    await listener.apply(partners);
  };
  onClose(() => {
    listener.close();
  });
  return { sharing, applyPartner };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/sharing': route({
    summary: 'List the partners and the data-sharing agreements',
    access: SHARING_READERS,
    response: frozen(
      Type.Object({ partners: Type.Array(PartnerView), agreements: Type.Array(AgreementView) }),
    ),
    async handle({ sharing }) {
      const partners = await readPartners(sharing, 'latest');
      return {
        partners: await Promise.all(partners.map((partner) => viewPartner(sharing, partner))),
        agreements: (await listAgreements(sharing)).map(viewAgreement),
      };
    },
  }),
  'GET /api/sharing/certificates': route({
    summary:
      "Get the certificates with which a partner verifies the partner API and the hospital's signatures",
    access: SHARING_READERS,
    response: Type.Object({ server: Type.String(), siteCa: Type.String() }),
    handle: async ({ tls, credentials }) => ({ server: tls?.cert ?? '', siteCa: (await credentials()).ca }),
  }),
  'POST /api/sharing/partners': route({
    summary: 'Add a partner',
    access: SHARING_MANAGERS,
    bodyBytesMax: 4 * KEY_LENGTH_MAX,
    body: PartnerInput,
    response: Type.Object({ partnerId: Type.String() }),
    async handle({ sharing, applyPartner, account, body }) {
      const partnerId = sharing.nextId();
      await applyPartner(account, await parsePartner(partnerId, body, sharing.clock.wallMs()));
      return { partnerId };
    },
  }),
  'PUT /api/sharing/partners/:partnerId': route({
    summary: 'Change a partner; while it has an agreement, the keys must stay the same',
    access: SHARING_MANAGERS,
    params: partnerId,
    bodyBytesMax: 4 * KEY_LENGTH_MAX,
    body: PartnerInput,
    revision: async ({ sharing, params }) =>
      revisionOf(
        (await readPartners(sharing, 'latest')).find(({ partnerId }) => partnerId === params.partnerId),
      ),
    async handle({ applyPartner, sharing, account, params, body }) {
      await applyPartner(account, await revisePartner(sharing, params.partnerId, body));
    },
  }),
  'DELETE /api/sharing/partners/:partnerId': route({
    summary: 'Remove a partner whose agreements have ended',
    access: SHARING_MANAGERS,
    params: partnerId,
    async handle({ applyPartner, sharing, account, params }) {
      await applyPartner(account, await revisePartner(sharing, params.partnerId));
    },
  }),
  'POST /api/sharing/agreements': route({
    summary: 'Draft an agreement; the hospital signs it through an approval of the kind sharingAgreement',
    access: SHARING_MANAGERS,
    body: AgreementInput,
    response: Type.Object({ agreementId: Type.String() }),
    async handle({ sharing, body, audit }) {
      const { agreementId, text } = await draftAgreement(sharing, body);
      const detail = { name: body.title, documentDigest: sha256Of(text) };
      audit('agreementDrafted', agreementId, detail);
      return { agreementId };
    },
  }),
  'GET /api/sharing/agreements/:agreementId/file': route({
    summary: 'Download the file that the partner signs, or a copy with both signatures',
    access: SHARING_READERS,
    params: agreementId,
    query: Type.Object({ content: Type.Enum(['document', 'signedCopy'], CHOICE) }, strict),
    response: Type.String(),
    produces: 'application/octet-stream',
    async handle({ sharing, params, query, reply }) {
      const agreement = await getAgreement(sharing, params.agreementId);
      const text =
        query.content === 'document' ? agreement.text : JSON.stringify(signedCopyOf(agreement), undefined, 2);
      return reply.type('application/octet-stream').send(Buffer.from(text));
    },
  }),
  'POST /api/sharing/agreements/:agreementId/partner-signature': route({
    summary: "Add the partner's signature, as base64",
    access: SHARING_MANAGERS,
    params: agreementId,
    body: Type.Object({ signature: text(1400, sharingHints.signature.en) }, strict),
    async handle({ sharing, params, body, audit }) {
      const { agreementId, partner, text } = await countersign(sharing, params.agreementId, body.signature);
      const detail = { name: partner.name, documentDigest: sha256Of(text) };
      audit('agreementCountersigned', agreementId, detail);
    },
  }),
  'POST /api/sharing/agreements/:agreementId/revoke': route({
    summary: 'Revoke an agreement at once and for good',
    access: SHARING_APPROVERS,
    params: agreementId,
    body: Type.Object({ reason }, strict),
    async handle({ sharing, params, body, audit }) {
      await revokeAgreement(sharing, params.agreementId);
      audit('agreementRevoked', params.agreementId, { reason: body.reason });
    },
  }),
  'POST /api/sharing/agreements/:agreementId/consents/search': route({
    summary: 'List the 200 consents that changed last, or those of one patient',
    access: CONSENT_MANAGERS,
    params: agreementId,
    body: Type.Object({ identifier: Type.Optional(Identifier) }, strict),
    response: frozen(
      Type.Object({
        patient: nullable(Type.String()),
        forms: Type.Array(Type.Object({ formId: Type.String(), wallMs: Type.Number() }), {
          description: "The patient's electronically signed forms for data sharing.",
        }),
        consents: Type.Array(ConsentView),
      }),
    ),
    async handle({ sharing, account, params: { agreementId }, body: { identifier }, audit }) {
      const card =
        identifier === undefined ? undefined : await getPatient(sharing, account.accountId, identifier);
      const found = await searchConsents(sharing, agreementId, card);
      if (card) audit('patientLookedUp', agreementId, { patient: card.ref });
      return found;
    },
  }),
  'POST /api/sharing/agreements/:agreementId/consents': route({
    summary: "Record a patient's consent",
    access: CONSENT_MANAGERS,
    params: agreementId,
    body: ConsentInput,
    response: Type.Object({ consentId: Type.String() }),
    async handle({ sharing, account, params, body, audit }) {
      const { accountId } = account;
      const { consentId, patientRef: patient } = await addConsent(
        sharing,
        accountId,
        params.agreementId,
        body,
      );
      audit('sharingConsented', params.agreementId, { patient, sharingConsent: consentId });
      return { consentId };
    },
  }),
  'POST /api/sharing/consents/:consentId/withdraw': route({
    summary: 'Record that the patient has withdrawn a consent',
    access: CONSENT_MANAGERS,
    params: consentId,
    async handle({ sharing, params: { consentId }, audit }) {
      const { agreementId, patientRef } = await withdrawConsent(sharing, consentId);
      const detail = { patient: patientRef, sharingConsent: consentId };
      audit('sharingConsentWithdrawn', agreementId, detail);
    },
  }),
  'GET /api/sharing/consents/:consentId/recordings': route({
    summary:
      'List the recordings of the patient; one is shared by an export grant with the case number "sharing <consent ID>"',
    access: SHARING_MANAGERS,
    params: consentId,
    response: frozen(Type.Array(Recording)),
    async handle({ parts, sharing, account, params: { consentId } }) {
      const business = admit(sharing, 'compliance', { actor: account });
      const { patientRef } = await getConsent(sharing, consentId);
      const card = await business('patientCard', { patientRef, refresh: false });
      return (await findConsentRecordings(parts, consentId, card)).map(({ recording, requests, grantId }) => {
        const request = requests.find(({ grant }) => grant.grantId === grantId) ?? requests[0];
        return {
          callId: recording.callId,
          startedWallMs: recording.startedWallMs,
          durationMs: recording.durationMs,
          state: request === undefined ? null : stateOf(request, sharing.clock.wallMs()),
          expiresWallMs: request?.grant.expiresWallMs ?? null,
        };
      });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
