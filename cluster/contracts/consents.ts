/** The methods of the business process for consent forms (docs/developer/consents.md). */
import {
  CONSENT_KINDS,
  type ConsentEventKind,
  type ConsentKind,
  type ConsentState,
  type DocumentKind,
  type SignerRelation,
  type VERIFICATION_RESULTS,
} from '../schema/consent-types.js';
import type { ConsentSettings, ConsentText } from '../schema/consents.js';
import { method } from '../base/contract.js';
import { integer, object, oneOf, optional, string, text } from '../base/params.js';
import type { Patient } from './patient.js';

export interface Staff {
  readonly accountId: string;
  readonly name: string;
}

export interface ConsentEvent {
  readonly kind: ConsentEventKind;
  readonly wallMs: number;
  /** Absent if the patient acted. */
  readonly staff?: Staff;
  /** The second factor of a countersignature. */
  readonly factor?: string;
  readonly reason?: string;
  /** The patient's browser, which entered the one-time code for `phone` at `verifiedWallMs`. */
  readonly browser?: {
    readonly phone: string;
    readonly address: string;
    readonly userAgent: string;
    readonly verifiedWallMs: number;
  };
}

export interface PatientSignature {
  /** The language in which the signer read the form. */
  readonly language: 'zh' | 'en';
  readonly relation: SignerRelation;
  /** Empty if the patient has only drawn. */
  readonly name: string;
  /** An SVG path within `SIGNATURE_PAD`. Empty if the signer has only typed. */
  readonly drawing: string;
}

export interface ConsentSummary {
  readonly id: string;
  readonly state: ConsentState;
  readonly patientRef: string;
  readonly callId: string | null;
  readonly createdWallMs: number;
  readonly expiresWallMs: number;
  readonly titles: ConsentText['titles'];
  readonly patientName: string;
  readonly sender: Staff;
  readonly clinician: Staff;
  /** The patient was told that the form has no legal force. */
  readonly isDemo: boolean;
}

/** Nothing is masked. It has its own copy of the template, which later edits do not change. */
export interface Consent extends ConsentSummary {
  readonly kind: ConsentKind;
  readonly templateId: string;
  readonly templateVersion: number;
  readonly hospital: ConsentSettings['hospital'];
  readonly texts: ConsentText['texts'];
  /** What the sender has added for this patient. */
  readonly details: string;
  readonly patient: Pick<Patient, 'id' | 'name' | 'birthDate'>;
  readonly phone: string;
  readonly signature: PatientSignature | null;
  readonly events: readonly ConsentEvent[];
}

/** The names are the common names of the certificates, and are empty if they were not reached. */
export interface PdfVerification {
  readonly result: (typeof VERIFICATION_RESULTS)[number];
  readonly signer: string;
  readonly issuer: string;
  readonly timeStampAuthority: string;
  readonly timeStampWallMs: number | null;
  /** The demo CA is involved, so the signature has no legal force. */
  readonly isDemo: boolean;
}

/** The binary values are in base64. */
export interface SignedPdf {
  readonly pdf: string;
  /** Made when the document was signed. */
  readonly verification: PdfVerification;
  /** The value that the time stamp covers. */
  readonly signatureValue: string;
  readonly timeStampToken: string;
  /** The root certificates of the signer and of the time-stamp service, in PEM. */
  readonly roots: string;
}

const id = text(64);
const staff = object({ accountId: text(200), name: text(200) });
const bilingual = object({ zh: text(), en: text() });

/** For the panel, which checks roles and second factors. Methods that write may throw CONSENT_NOT_SERVING. */
export const CONSENTS_CONTRACT = {
  /** Signs, time-stamps and verifies a test page. @throws CONSENT_NOT_SET_UP, CONSENT_BUSY */
  testConsentSigning: method({}).returns<{ readonly problem: string | null }>(),

  /**
   * Sends the signing link to a registered mobile number of the patient. `callerNumber` is preferred if it is one.
   * @throws CONSENT_NOT_SET_UP, CONSENT_DECEASED, CONSENT_NO_MOBILE, HIS_NOT_FOUND, SMS_DISABLED, SMS_INVALID
   */
  sendConsent: method({
    template: object({
      id,
      version: integer(1),
      kind: oneOf(...CONSENT_KINDS),
      titles: bilingual,
      texts: bilingual,
    }),
    details: string,
    patientRef: id,
    callId: optional(id),
    callerNumber: optional(string),
    sender: staff,
    clinician: staff,
  }).returns<ConsentSummary>(),
  /** @throws CONSENT_NOT_FOUND, CONSENT_WRONG_STATE; for `resent`, also like `sendConsent`. */
  changeConsent: method({
    id,
    kind: oneOf('resent', 'countersigned', 'cancelled', 'withdrawn'),
    staff,
    factor: optional(text(20)),
    reason: optional(text(1000)),
  }).returns<ConsentSummary>(),
  /**
   * @param pdf In base64.
   * @returns `issued` if the file is identical to one of this site's documents.
   * @throws CONSENT_BUSY
   */
  verifyConsentPdf: method({ pdf: string }).returns<{
    readonly verification: PdfVerification;
    readonly issued: {
      readonly id: string;
      readonly kind: DocumentKind;
      readonly state: ConsentState;
    } | null;
  }>(),
};

export type ConsentsContract = typeof CONSENTS_CONTRACT;

/** For the public listener. */
export const CONSENT_PAGE_CONTRACT = {
  /**
   * Serves `/c/<token>`.
   * @param body A URL-encoded form; absent for GET.
   * @returns A page with the CSP source of its script, or a PDF in base64.
   */
  consentPage: method({
    token: text(100),
    body: optional(string),
    language: string,
    address: string,
    userAgent: string,
  }).returns<
    | { readonly status: number; readonly html: string; readonly scriptSource: string }
    | { readonly pdf: string }
  >(),
};

export type ConsentPageContract = typeof CONSENT_PAGE_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends ConsentsContract {}
}
