/** Decides when a message to patients needs a second person. The kind of campaign plays no part. Pure. */

export interface Reach {
  /** The patients who are known now. A reminder that follows the HIS reaches each patient for an own appointment. */
  readonly patients: number;
  /** True if a patient reads or hears words that one user has written, rather than approved wording. */
  readonly hasFreeText: boolean;
}

/** Approved wording can be sent to this many patients at once by one person. */
export const PATIENTS_ALONE_MAX = 500;

/** Free text has no allowance, because a user could send it in many small campaigns. */
export function needsSecondPerson({ patients, hasFreeText }: Reach): boolean {
  return hasFreeText || patients > PATIENTS_ALONE_MAX;
}
