/** Decides when a message to patients needs a second person. Pure. */

export interface Reach {
  /** True if a file, rather than the HIS, says who is contacted and about what (docs/adr/0149). */
  readonly isFromFile: boolean;
  /** True if a patient reads or hears words that one user has written, rather than approved wording. */
  readonly hasFreeText: boolean;
}

/** There is no allowance for a few patients, because a user could start many small campaigns. */
export function needsSecondPerson({ isFromFile, hasFreeText }: Reach): boolean {
  return isFromFile || hasFreeText;
}
