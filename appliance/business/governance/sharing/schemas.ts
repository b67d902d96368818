/** The requests and views of partners, agreements and consents. */
import Type, { type Static } from 'typebox';
import { nullable, strict, text, type Frozen } from '../../base/schemas.js';
import { FIXES, IDENTIFIER_FIX } from './model/fixes.js';
import { AGREEMENT_STATES, CONSENT_METHODS, DATA_KINDS, PURPOSES } from './model/terms.js';

export const Identifier = text(64, IDENTIFIER_FIX);

export const KEY_LENGTH_MAX = 20_000;
export const CHOICE = { description: 'Choose one of the listed values.' };
const SOME = { minItems: 1, uniqueItems: true, description: 'Choose at least one.' };
export const id = text(64, 'Use an ID from the list.');
const name = Type.String({
  pattern: '\\S',
  maxLength: 100,
  description: 'Enter a name of at most 100 characters.',
});
const day = Type.String({ pattern: '^2\\d{3}-\\d\\d-\\d\\d$', description: FIXES.day });

const PARTNER = {
  name,
  certificate: text(KEY_LENGTH_MAX, FIXES.certificate),
  signingKey: text(KEY_LENGTH_MAX, FIXES.signingKey),
  openPgpKey: text(KEY_LENGTH_MAX, FIXES.openPgpKey, 0),
};
export const PartnerInput = Type.Object(PARTNER, strict);

const TERMS = {
  data: Type.Array(Type.Enum(DATA_KINDS, CHOICE), SOME),
  purposes: Type.Array(Type.Enum(PURPOSES, CHOICE), SOME),
  firstDay: day,
  lastDay: day,
  consentMethods: Type.Array(Type.Enum(CONSENT_METHODS, CHOICE), SOME),
  condition: text(200, 'Enter a Cedar expression of at most 200 characters, or leave it empty.', 0),
};

export const PartnerView = Type.Object({
  partnerId: Type.String(),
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
    reference: text(200, 'Say where the evidence is kept, in at most 200 characters.'),
    formId: Type.Optional(text(64, FIXES.form)),
  },
  strict,
);
export type ConsentInput = Frozen<Static<typeof ConsentInput>>;

export interface SharingFact {
  readonly partnerName: string;
  readonly isValid: boolean;
  readonly witnessedWallMs: number;
}
