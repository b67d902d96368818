/** Names a question in `follow_up_figures`. Pure. */
import { sha256Of } from '#cluster/base/sha256.js';
import { choicesOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';

/** Two versions of a question share their figures only if their values mean the same. */
export function figureKeyOf(question: Question): string {
  const meaning = [kindOf(question), question.unit, choicesOf(question).map(({ texts }) => texts.zh)];
  return `${question.id}.${sha256Of(JSON.stringify(meaning)).slice(0, 6)}`;
}
