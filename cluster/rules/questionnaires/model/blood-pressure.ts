/**
 * Recognises the two questions of a blood pressure by their wording, so that no editor has to link them. They are the one
 * pair of answers that depend on each other: patients say both at once, and the upper must be the greater. Pure.
 */
import type { Question } from '../../../schema/questionnaire.js';
import { kindOf } from './questionnaire.js';

export type PressurePart = 'upper' | 'lower';

const UPPER = /[高上]压|收缩压|systolic/i;
const LOWER = /[低下]压|舒张压|diastolic/i;

/** Returns undefined if the words name neither part, or both. */
export function findNamedPart(words: string): PressurePart | undefined {
  const isUpper = UPPER.test(words);
  if (isUpper === LOWER.test(words)) return undefined;
  return isUpper ? 'upper' : 'lower';
}

export function findPressurePart(question: Question): PressurePart | undefined {
  return kindOf(question) === 'number' ? findNamedPart(question.texts.zh) : undefined;
}

export interface AskedValue {
  readonly question: Question;
  readonly value: string;
}

/** Whether two consecutive answers are a blood pressure that cannot be true. Either of them may be the slip. */
export function isImpossiblePressure(...pair: readonly [AskedValue, AskedValue]): boolean {
  const [upper, lower] = (['upper', 'lower'] as const).map((part) =>
    pair.find(({ question, value }) => value !== '' && findPressurePart(question) === part),
  );
  return upper !== undefined && lower !== undefined && Number(upper.value) <= Number(lower.value);
}
