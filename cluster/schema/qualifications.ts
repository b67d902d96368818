/** The codes and limits of licences and training. The codes are stored, so never rename one. The browser imports this. */

export const LICENCE_SCOPES = ['physician', 'nurse', 'pharmacist', 'technician'] as const;
export type LicenceScope = (typeof LICENCE_SCOPES)[number];

/** A `replaced` licence has been superseded by a later upload of the same scope, or its agent has been deleted. */
export const LICENCE_STATES = ['pending', 'verified', 'rejected', 'revoked', 'replaced'] as const;
export type LicenceState = (typeof LICENCE_STATES)[number];

/** Why an agent does not meet a queue's requirements. */
export const GAP_REASONS = [
  'licenceMissing',
  'licencePending',
  'licenceRejected',
  'licenceExpired',
  'licenceRevoked',
  'licenceScope',
  'recheckOverdue',
  'courseMissing',
  'courseExpired',
] as const;
export type GapReason = (typeof GAP_REASONS)[number];

export const REGISTRY_RESULTS = ['valid', 'revoked', 'notFound', 'expiryDiffers', 'failed'] as const;
export type RegistryResult = (typeof REGISTRY_RESULTS)[number];

/** Days before the expiry of a licence at which a notice is sent, in ascending order. */
export const NOTICE_DAYS = [7, 30, 60] as const;

export const OVERRIDE_HOURS_MAX = 72;
export const QUIZ_ATTEMPTS_PER_DAY = 3;
