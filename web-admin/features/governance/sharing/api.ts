/** API contract for partners, data-sharing agreements and consents. The partner API is in partner-api.ts. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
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
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { REQUEST_STATES } from '../../recording/recordings/model/access-request.js';
import { CONSENT_MANAGERS, SHARING_APPROVERS, SHARING_MANAGERS, SHARING_READERS } from './model/roles.js';

const Recording = Type.Object({
  callId: Type.String(),
  startedWallMs: Type.Number(),
  durationMs: Type.Number(),
  state: nullable(Type.Enum(REQUEST_STATES)),
  expiresWallMs: nullable(Type.Number()),
});

export type SharedRecordingView = Frozen<Static<typeof Recording>>;

const reason = text(500, requestHints.reason500.en);
const partnerId = Type.Object({ partnerId: id });
const agreementId = Type.Object({ agreementId: id });
const consentId = Type.Object({ consentId: id });

export const SHARING_API = {
  'GET /api/sharing': {
    summary: 'List the partners and the data-sharing agreements',
    access: SHARING_READERS,
    response: frozen(
      Type.Object({ partners: Type.Array(PartnerView), agreements: Type.Array(AgreementView) }),
    ),
  },
  'GET /api/sharing/certificates': {
    summary:
      "Get the certificates with which a partner verifies the partner API and the hospital's signatures",
    access: SHARING_READERS,
    response: Type.Object({ server: Type.String(), siteCa: Type.String() }),
  },
  'POST /api/sharing/partners': {
    summary: 'Add a partner',
    access: SHARING_MANAGERS,
    bodyBytesMax: 4 * KEY_LENGTH_MAX,
    body: PartnerInput,
    response: Type.Object({ partnerId: Type.String() }),
  },
  'PUT /api/sharing/partners/:partnerId': {
    summary: 'Change a partner; while it has an agreement, the keys must stay the same',
    access: SHARING_MANAGERS,
    params: partnerId,
    bodyBytesMax: 4 * KEY_LENGTH_MAX,
    body: PartnerInput,
    response: Done,
  },
  'DELETE /api/sharing/partners/:partnerId': {
    summary: 'Remove a partner whose agreements have ended',
    access: SHARING_MANAGERS,
    params: partnerId,
    response: Done,
  },
  'POST /api/sharing/agreements': {
    summary: 'Draft an agreement; the hospital signs it through an approval of the kind sharingAgreement',
    access: SHARING_MANAGERS,
    body: AgreementInput,
    response: Type.Object({ agreementId: Type.String() }),
  },
  'GET /api/sharing/agreements/:agreementId/file': {
    summary: 'Download the file that the partner signs, or a copy with both signatures',
    access: SHARING_READERS,
    params: agreementId,
    query: Type.Object({ content: Type.Enum(['document', 'signedCopy'], CHOICE) }, strict),
    response: Type.String(),
    produces: 'application/octet-stream',
  },
  'POST /api/sharing/agreements/:agreementId/partner-signature': {
    summary: "Add the partner's signature, as base64",
    access: SHARING_MANAGERS,
    params: agreementId,
    body: Type.Object({ signature: text(1400, sharingHints.signature.en) }, strict),
    response: Done,
  },
  'POST /api/sharing/agreements/:agreementId/revoke': {
    summary: 'Revoke an agreement at once and for good',
    access: SHARING_APPROVERS,
    params: agreementId,
    body: Type.Object({ reason }, strict),
    response: Done,
  },
  'POST /api/sharing/agreements/:agreementId/consents/search': {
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
  },
  'POST /api/sharing/agreements/:agreementId/consents': {
    summary: "Record a patient's consent",
    access: CONSENT_MANAGERS,
    params: agreementId,
    body: ConsentInput,
    response: Type.Object({ consentId: Type.String() }),
  },
  'POST /api/sharing/consents/:consentId/withdraw': {
    summary: 'Record that the patient has withdrawn a consent',
    access: CONSENT_MANAGERS,
    params: consentId,
    response: Done,
  },
  'GET /api/sharing/consents/:consentId/recordings': {
    summary:
      'List the recordings of the patient; one is shared by an export grant with the case number "sharing <consent ID>"',
    access: SHARING_MANAGERS,
    params: consentId,
    response: frozen(Type.Array(Recording)),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SHARING_API> {}
}
