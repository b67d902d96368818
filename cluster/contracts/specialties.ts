/** Specialty guidance, which the business process serves to call control and the panel (docs/administrator/assistant.md). */
import { method } from '../base/contract.js';
import { array, string } from '../base/params.js';
import type { HisDepartment } from './patient.js';

/** A specialty that the hospital has. It has a clinic, a queue or both. */
export interface Offer {
  readonly code: string;
  readonly names: { readonly zh: string; readonly en: string };
  /** Where the patient can book. */
  readonly clinics: readonly HisDepartment[];
  /** The department whose queue takes the specialty's calls and chats. */
  readonly departmentId?: string;
}

/** What an agent is told about a patient's words. */
export interface Suggestion {
  /** At most three, best first. */
  readonly offers: readonly Offer[];
  /** False if no clinician has approved the table, so that the clinics were matched by their names. */
  readonly isApproved: boolean;
  /** The first day that the patient has asked for, as `YYYY-MM-DD`. */
  readonly day?: string;
}

export interface SortedRequest {
  /** The keyword rule that takes the request. */
  readonly ruleId?: string;
  /** The codes of the specialties that the words point to, best first. */
  readonly specialties?: readonly string[];
  /** The queue of the first, if the request belongs there. */
  readonly departmentId?: string;
}

export const SPECIALTIES_CONTRACT = {
  /**
   * @param text The patient's last sentences, one on each line.
   * @param codes The specialties that are already known. If there are any, the text gives only the day.
   */
  suggestSpecialties: method({ text: string, codes: array(string) }).returns<Suggestion>(),
};

export const SORT_REQUEST_CONTRACT = {
  /** @param text One sentence of a caller. */
  sortRequest: method({ text: string }).returns<SortedRequest>(),
};

type SpecialtiesContract = typeof SPECIALTIES_CONTRACT;
export type SortRequestContract = typeof SORT_REQUEST_CONTRACT;

declare module './business.js' {
  interface PanelMethods extends SpecialtiesContract {}
}
