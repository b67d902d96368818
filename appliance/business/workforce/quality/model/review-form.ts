/** The quality review form and its score. Pure. */
import type { Role } from '#cluster/schema/roles.js';

/** Agents see only their own reviews. */
export const REVIEW_READERS = ['supervisor', 'dutyManager', 'agent'] as const satisfies readonly Role[];

export const RATINGS = ['met', 'partly', 'missed', 'notApplicable'] as const;
export type Rating = (typeof RATINGS)[number];

export interface Criterion {
  readonly names: { readonly zh: string; readonly en: string };
  readonly weight: number;
  /** Missing this criterion makes the whole score 0. */
  readonly isCritical: boolean;
}

export interface ReviewForm {
  /** The lowest passing score, from 1 to 100. */
  readonly passMark: number;
  readonly criteria: readonly Criterion[];
}

function criterion(zh: string, en: string, weight: number, isCritical = false): Criterion {
  return { names: { zh, en }, weight, isCritical };
}

export const DEFAULT_FORM: ReviewForm = {
  passMark: 80,
  criteria: [
    criterion('规范问候并报出科室', 'Greets the caller and names the department', 10),
    criterion('告知患者信息前核实身份', 'Verifies identity before giving patient data', 15, true),
    criterion('识别急症并及时升级', 'Recognises and escalates an emergency', 15, true),
    criterion('耐心倾听，准确理解诉求', 'Listens and understands the request', 15),
    criterion('答复准确、完整', 'Gives correct and complete information', 25),
    criterion('语气礼貌，有同理心', 'Is courteous and empathetic', 10),
    criterion('确认后续安排并礼貌结束', 'Confirms the next step and closes politely', 10),
  ],
};

const CREDIT = { met: 1, partly: 0.5, missed: 0 } as const;

/**
 * Returns the share of the applicable weight that was earned, from 0 to 100.
 * @param ratings One for each criterion, in the order of the form.
 * @returns Undefined if a rating is missing or no criterion applies.
 */
export function scoreOf(
  { criteria }: ReviewForm,
  ratings: readonly (Rating | undefined)[],
): number | undefined {
  let [earned, possible, hasCriticalMiss] = [0, 0, false];
  for (const [at, { weight, isCritical }] of criteria.entries()) {
    const rating = ratings[at];
    if (rating === undefined) return undefined;
    if (rating === 'notApplicable') continue;
    earned += weight * CREDIT[rating];
    possible += weight;
    hasCriticalMiss ||= isCritical && rating === 'missed';
  }
  if (possible === 0) return undefined;
  return hasCriticalMiss ? 0 : Math.round((100 * earned) / possible);
}
