/** A sentence for a generated page of the manual, in both of its languages. */
export interface ManualText {
  readonly en: string;
  readonly zh: string;
}
