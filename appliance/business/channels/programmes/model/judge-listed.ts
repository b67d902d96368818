/** Decides whether a row of a list names a patient whom its programme may enrol. Pure. */
import { foldKeyword } from '#cluster/base/written-text.js';
import type { ListVerdict } from '#cluster/contracts/programmes.js';
import type { EndReason } from './codes.js';

/** What is known of the patient who has the row's ID. */
export interface ListedFacts {
  readonly name: string | undefined;
  /** The patient attends a clinic of the programme's department. */
  readonly isInScope: boolean;
  readonly isDeceased: boolean;
  readonly hasNumber: boolean;
  readonly isSampled: boolean;
  /** The patient's enrolments in this programme. */
  readonly earlier: readonly { readonly endReason: EndReason | null; readonly isCurrent: number }[];
}

/** Another department's patient is `unknown` too, so that a list cannot be used to find out who is a patient. */
export function judgeListed(name: string, facts: ListedFacts | undefined): ListVerdict {
  if (facts?.name === undefined || foldKeyword(facts.name) !== foldKeyword(name) || !facts.isInScope)
    return 'unknown';
  if (facts.isDeceased) return 'deceased';
  if (facts.earlier.some(({ endReason }) => endReason === 'declined')) return 'declined';
  if (facts.earlier.some(({ isCurrent }) => isCurrent === 1) || !facts.isSampled) return 'unchanged';
  return facts.hasNumber ? 'add' : 'noNumber';
}
