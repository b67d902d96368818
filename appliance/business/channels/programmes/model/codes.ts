/** The codes of programmes. They are stored, so never rename one. Pure. */

/** `list`: staff enrol the patients, from a file or one by one. */
export const PATIENT_TRIGGERS = ['discharge', 'visit', 'list'] as const;

/** `contact`: a survey after a call or chat, which enrols no patient. */
export const PLAN_TRIGGERS = [...PATIENT_TRIGGERS, 'contact'] as const;

/** Only `clinical` questions need a clinician's approval and a verified patient, and are written to the HIS. */
export const PLAN_PURPOSES = ['clinical', 'satisfaction'] as const;

/** In the order in which release 1.3 tries them. `call` is an automatic call. */
export const PROGRAMME_CHANNELS = ['link', 'call', 'agent'] as const;
export type ProgrammeChannel = (typeof PROGRAMME_CHANNELS)[number];

/** `partial` has some answers and `missed` has none. `cancelled`: the plan ended first. `duplicate`: another programme has the answers. */
export const CONTACT_STATES = [
  'scheduled',
  'open',
  'answered',
  'partial',
  'missed',
  'cancelled',
  'duplicate',
] as const;
export type ContactState = (typeof CONTACT_STATES)[number];

/** Why the patient has not been reached, or why the answers are not in the HIS. */
export const CONTACT_PROBLEMS = [
  'noNumber',
  'notMobile',
  'noSms',
  'cannotVerify',
  'contactLimit',
  'noAnswer',
  'wrongNumber',
  'noInterface',
  'otherPerson',
  'restored',
  'later',
  'relative',
  'needsPerson',
  'doubt',
  'askedElsewhere',
  'hisSilent',
  'held',
] as const;
export type ContactProblem = (typeof CONTACT_PROBLEMS)[number];

/** The ends that a person has decided. The others follow the HIS and the do-not-contact list, and are undone with their cause. */
export const FINAL_REASONS = ['declined', 'stopped'] as const;

/**
 * - `withdrawn`: the HIS has cancelled the discharge or the visit, moved it to another day, or corrected it so that
 *   it is no longer one of the plan's.
 * - `superseded`: the plan has started again for the patient, a merged record is in it already, or another satisfaction
 *   programme asks the patient.
 * - `optedOut`: the number is on the do-not-contact list. `declined`: the patient has refused this plan.
 * - `reportedDead`, `wrongNumber`: a callee has said so. It holds until staff withdraw it, or the HIS has another number.
 */
export const END_REASONS = [
  'deceased',
  'readmitted',
  'withdrawn',
  'superseded',
  'optedOut',
  'reportedDead',
  'wrongNumber',
  ...FINAL_REASONS,
] as const;
export type EndReason = (typeof END_REASONS)[number];

export function isFinal(reason: EndReason | null): boolean {
  return FINAL_REASONS.some((one) => one === reason);
}
