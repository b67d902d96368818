/** API contract for partners, data-sharing agreements and consents. The partner API is in partner-api.ts. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { REQUEST_STATES } from '../../recording/recordings/model/access-request.js';
import { CONSENT_MANAGERS, SHARING_APPROVERS, SHARING_MANAGERS, SHARING_READERS } from './model/roles.js';
import { AGREEMENT_STATES, CONSENT_METHODS, DATA_KINDS, PURPOSES } from './model/terms.js';

export const IDENTIFIER_FIX = 'Enter the exact patient ID or ID number of a patient in the patient index.';
export const Identifier = text(64, IDENTIFIER_FIX);

export const FIXES = {
  certificate:
    'Paste a current X.509 certificate in PEM format, with a P-256, P-384 or RSA key of at least 2048 bits.',
  signingKey: 'Paste a P-256, P-384 or RSA public key of at least 2048 bits, in PEM format.',
  openPgpKey: 'Paste a current OpenPGP public key that can encrypt, or leave it empty.',
  privateKey: 'Ask the partner for the public key, and tell them that their private key has been disclosed.',
  ownCertificate: 'Use a certificate whose key no other partner has.',
  day: 'Enter a date as YYYY-MM-DD.',
  lastDay: 'Choose a last day that is neither in the past nor before the first day.',
  needsOpenPgp: "Add the partner's OpenPGP key first, or leave out recordings.",
  policy: 'Correct the Cedar condition: *',
  signature: "Upload the signature that the partner's signing key made over the unchanged agreement file.",
  method: 'Choose a form of consent that the agreement accepts.',
  consented: 'Withdraw the existing consent first if you want to replace it.',
  form: 'Choose a form that this patient has signed and not withdrawn.',
} as const;

const KEY_LENGTH_MAX = 20_000;
const CHOICE = { description: 'Choose one of the listed values.' };
const SOME = { minItems: 1, uniqueItems: true, description: 'Choose at least one.' };
const id = text(64, 'Use an ID from the list.');
const name = Type.String({
  pattern: '\\S',
  maxLength: 100,
  description: 'Enter a name of at most 100 characters.',
});
const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: FIXES.day });
const reason = text(500, 'Enter a reason of at most 500 characters.');

const PARTNER = {
  name,
  certificate: text(KEY_LENGTH_MAX, FIXES.certificate),
  signingKey: text(KEY_LENGTH_MAX, FIXES.signingKey),
  openPgpKey: text(KEY_LENGTH_MAX, FIXES.openPgpKey, 0),
};
const PartnerBody = Type.Object(PARTNER, strict);

const TERMS = {
  data: Type.Array(Type.Enum(DATA_KINDS, CHOICE), SOME),
  purposes: Type.Array(Type.Enum(PURPOSES, CHOICE), SOME),
  firstDay: day,
  lastDay: day,
  consentMethods: Type.Array(Type.Enum(CONSENT_METHODS, CHOICE), SOME),
  condition: text(200, 'Enter a Cedar expression of at most 200 characters, or leave it empty.', 0),
};

const Partner = Type.Object({
  partnerId: Type.String(),
  ...PARTNER,
  keys: Type.Object({ client: Type.String(), signing: Type.String(), openPgp: Type.String() }),
  certificateExpiresWallMs: Type.Number(),
  witnessed: Type.Array(Type.Object({ logId: Type.String(), size: Type.Integer(), wallMs: Type.Number() }), {
    description: "The partner's latest co-signature of each audit log.",
  }),
});

const Agreement = Type.Object({
  agreementId: Type.String(),
  title: Type.String(),
  partnerId: Type.String(),
  partnerName: Type.String(),
  state: Type.Enum(AGREEMENT_STATES),
  terms: Type.Object(TERMS),
  policy: Type.String(),
  documentSha256: Type.String(),
  isSignedByPartner: Type.Boolean(),
  signedByHospital: nullable(
    Type.Object({ requestedBy: Type.String(), approvedBy: Type.String(), wallMs: Type.Number() }),
  ),
});

const Consent = Type.Object({
  consentId: Type.String(),
  patient: Type.String({ description: 'The masked name and patient ID.' }),
  method: Type.Enum(CONSENT_METHODS),
  reference: Type.String(),
  formId: nullable(Type.String()),
  recordedByName: Type.String(),
  givenWallMs: Type.Number(),
  withdrawnWallMs: nullable(Type.Number()),
});

const Recording = Type.Object({
  callId: Type.String(),
  startedWallMs: Type.Number(),
  durationMs: Type.Number(),
  state: nullable(Type.Enum(REQUEST_STATES)),
  expiresWallMs: nullable(Type.Number()),
});

export type PartnerInput = Readonly<Static<typeof PartnerBody>>;
export type PartnerView = Frozen<Static<typeof Partner>>;
export type AgreementView = Frozen<Static<typeof Agreement>>;
export type ConsentView = Frozen<Static<typeof Consent>>;
export type SharedRecordingView = Frozen<Static<typeof Recording>>;

const partnerId = Type.Object({ partnerId: id });
const agreementId = Type.Object({ agreementId: id });
const consentId = Type.Object({ consentId: id });

export interface SharingFact {
  readonly partnerName: string;
  readonly isValid: boolean;
  readonly witnessedWallMs: number;
}

export const SHARING_API = {
  'GET /api/sharing': {
    summary: 'List the partners and the data-sharing agreements',
    access: SHARING_READERS,
    response: frozen(Type.Object({ partners: Type.Array(Partner), agreements: Type.Array(Agreement) })),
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
    body: PartnerBody,
    response: Type.Object({ partnerId: Type.String() }),
  },
  'PUT /api/sharing/partners/:partnerId': {
    summary: 'Change a partner; while it has an agreement, the keys must stay the same',
    access: SHARING_MANAGERS,
    params: partnerId,
    bodyBytesMax: 4 * KEY_LENGTH_MAX,
    body: PartnerBody,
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
    body: Type.Object({ partnerId: id, title: name, ...TERMS }, strict),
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
    body: Type.Object({ signature: text(1400, FIXES.signature) }, strict),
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
        consents: Type.Array(Consent),
      }),
    ),
  },
  'POST /api/sharing/agreements/:agreementId/consents': {
    summary: "Record a patient's consent",
    access: CONSENT_MANAGERS,
    params: agreementId,
    body: Type.Object(
      {
        identifier: Identifier,
        method: Type.Enum(CONSENT_METHODS, CHOICE),
        reference: text(200, 'Say where the evidence is kept, in at most 200 characters.'),
        formId: Type.Optional(text(64, FIXES.form)),
      },
      strict,
    ),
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
