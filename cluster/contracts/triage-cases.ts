/** How call control reports the errors of triage to the business process, for a clinician's review. */
import { method, type Done } from '../base/contract.js';
import { array, oneOf, string, text } from '../base/params.js';

/** A `miss` is an emergency that a person escalated without a hint. */
export const TRIAGE_CASE_KINDS = ['miss', 'falseAlarm'] as const;
export type TriageCaseKind = (typeof TRIAGE_CASE_KINDS)[number];

/** A case holds the patient's last sentences only. */
export const CASE_SENTENCES_MAX = 5;

export const TRIAGE_CASES_CONTRACT = {
  /** Safe to repeat: a call has at most one case of each kind. */
  addTriageCase: method({
    contactId: text(64),
    kind: oneOf(...TRIAGE_CASE_KINDS),
    department: string,
    sentences: array(string),
  }).returns<Done>(),
};

export type TriageCasesContract = typeof TRIAGE_CASES_CONTRACT;
