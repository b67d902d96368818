/** The requests and views of partners, agreements and consents. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { AGREEMENT_STATES, CONSENT_METHODS, DATA_KINDS, PURPOSES } from './model/terms.js';
import { sharingHints } from './model/hints.js';

export const Identifier = text(64, sharingHints.patientIdentifier.en);

export const KEY_LENGTH_MAX = 20_000;
export const CHOICE = { description: requestHints.listedValue.en };
const SOME = { minItems: 1, uniqueItems: true, description: sharingHints.atLeastOne.en };
export const id = text(64, requestHints.idFromList.en);
const name = Type.String({
  pattern: '\\S',
  maxLength: 100,
  description: sharingHints.name100.en,
});
const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: requestHints.day.en });

const PARTNER = {
  name,
  certificate: text(KEY_LENGTH_MAX, sharingHints.certificate.en),
  signingKey: text(KEY_LENGTH_MAX, sharingHints.signingKey.en),
  openPgpKey: text(KEY_LENGTH_MAX, sharingHints.openPgpKey.en, 0),
};
export const PartnerInput = Type.Object(PARTNER, strict);

const TERMS = {
  data: Type.Array(Type.Enum(DATA_KINDS, CHOICE), SOME),
  purposes: Type.Array(Type.Enum(PURPOSES, CHOICE), SOME),
  firstDay: day,
  lastDay: day,
  consentMethods: Type.Array(Type.Enum(CONSENT_METHODS, CHOICE), SOME),
  condition: text(200, sharingHints.cedarExpression.en, 0),
};

export const PartnerView = Type.Object({
  partnerId: Type.String(),
  revision: Type.String(),
  ...PARTNER,
  keys: Type.Object({ client: Type.String(), signing: Type.String(), openPgp: Type.String() }),
  certificateExpiresWallMs: Type.Number(),
  witnessed: Type.Array(Type.Object({ logId: Type.String(), size: Type.Integer(), wallMs: Type.Number() }), {
    description: "The partner's latest co-signature of each audit log.",
  }),
});

export const AgreementView = Type.Object({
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

export const ConsentView = Type.Object({
  consentId: Type.String(),
  patient: Type.String({ description: 'The masked name and patient ID.' }),
  method: Type.Enum(CONSENT_METHODS),
  reference: Type.String(),
  formId: nullable(Type.String()),
  recordedByName: Type.String(),
  givenWallMs: Type.Number(),
  withdrawnWallMs: nullable(Type.Number()),
});

export type PartnerInput = Readonly<Static<typeof PartnerInput>>;
export type PartnerView = Frozen<Static<typeof PartnerView>>;
export type AgreementView = Frozen<Static<typeof AgreementView>>;
export type ConsentView = Frozen<Static<typeof ConsentView>>;

export const AgreementInput = Type.Object({ partnerId: id, title: name, ...TERMS }, strict);
export type AgreementInput = Frozen<Static<typeof AgreementInput>>;

export const ConsentInput = Type.Object(
  {
    identifier: Identifier,
    method: Type.Enum(CONSENT_METHODS, CHOICE),
    reference: text(200, sharingHints.evidence.en),
    formId: Type.Optional(text(64, sharingHints.signedForm.en)),
  },
  strict,
);
export type ConsentInput = Frozen<Static<typeof ConsentInput>>;

export interface SharingFact {
  readonly partnerName: string;
  readonly isValid: boolean;
  readonly witnessedWallMs: number;
}
