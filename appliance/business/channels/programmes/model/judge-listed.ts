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
  readonly isInHospital: boolean;
  readonly hasNumber: boolean;
  readonly isSampled: boolean;
  /** The patient has a running enrolment in this programme. */
  readonly isEnrolled: boolean;
  /** The end that a new enrolment would have at once. */
  readonly endReason: EndReason | null;
}

/** Another department's patient is `unknown` too, so that a list cannot be used to find out who is a patient. */
export function judgeListed(name: string, facts: ListedFacts | undefined): ListVerdict {
  if (facts?.name === undefined || foldKeyword(facts.name) !== foldKeyword(name) || !facts.isInScope)
    return 'unknown';
  if (facts.isDeceased) return 'deceased';
  const { endReason } = facts;
  if (
    endReason === 'declined' ||
    endReason === 'optedOut' ||
    endReason === 'reportedDead' ||
    endReason === 'wrongNumber'
  )
    return endReason;
  if (facts.isEnrolled) return 'enrolled';
  if (facts.isInHospital) return 'inHospital';
  if (endReason === 'superseded') return endReason;
  if (!facts.isSampled) return 'notSampled';
  return facts.hasNumber ? 'add' : 'noNumber';
}
