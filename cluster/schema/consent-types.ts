/** The codes of consent forms. Pure; the browser code imports it too. */

export const CONSENT_KINDS = ['treatment', 'remoteConsultation', 'dataSharing'] as const;
export type ConsentKind = (typeof CONSENT_KINDS)[number];

/**
 * Only `complete` is a valid consent.
 * - `sent`: waits for the patient. It is reported as `expired` once its link has expired.
 * - `signed`: waits for the clinician's countersignature.
 * - `pending`: waits for the hospital's signature and the time stamp.
 */
export const CONSENT_STATES = [
  'sent',
  'expired',
  'signed',
  'pending',
  'complete',
  'declined',
  'cancelled',
  'withdrawn',
] as const;
export type ConsentState = (typeof CONSENT_STATES)[number];

export const CONSENT_EVENTS = [
  'sent',
  'resent',
  'signed',
  'declined',
  'countersigned',
  'cancelled',
  'withdrawn',
] as const;
export type ConsentEventKind = (typeof CONSENT_EVENTS)[number];

/** The states in which each event is possible. */
export const STATES_BEFORE: Readonly<Record<Exclude<ConsentEventKind, 'sent'>, readonly ConsentState[]>> = {
  resent: ['sent', 'expired', 'signed', 'pending', 'complete', 'withdrawn'],
  signed: ['sent'],
  declined: ['sent'],
  countersigned: ['signed'],
  cancelled: ['sent', 'expired', 'signed'],
  withdrawn: ['signed', 'pending', 'complete'],
};

/** A consent that was countersigned has a PDF, and its withdrawal has another. */
export const DOCUMENT_KINDS = ['consent', 'withdrawal'] as const;
export type DocumentKind = (typeof DOCUMENT_KINDS)[number];

/** Who has signed for the patient. */
export const SIGNER_RELATIONS = ['self', 'guardian', 'relative'] as const;
export type SignerRelation = (typeof SIGNER_RELATIONS)[number];

/** The coordinate space of a drawn signature. */
export const SIGNATURE_PAD = { width: 600, height: 240 } as const;

export const SIGNING_PROVIDERS = ['demo', 'pkcs11', 'remote'] as const;
export const SIGNING_SECRETS = ['pin', 'password', 'timeStampPassword'] as const;

/** `altered` includes anything that was appended after the signature. */
export const VERIFICATION_RESULTS = [
  'valid',
  'unsigned',
  'altered',
  'noTimeStamp',
  'badTimeStamp',
  'untrusted',
] as const;

export const VERIFIED_BYTES_MAX = 2 * 1024 * 1024;
