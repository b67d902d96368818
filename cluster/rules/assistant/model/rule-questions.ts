/**
 * Many questions about the hospital's rules read like requests: 退号有什么规定 is no cancellation. An article that accounts for
 * all of such a sentence is better evidence than its verbs.
 */
import { isWordedAsQuestion } from '../../knowledge/model/find-answer.js';
import { readNotice } from './read-visit.js';
import type { Intent, Understanding } from './understanding.js';

/** Higher than for quoting, because the sentence has another reading. */
const CONFIDENCE_MIN = 0.7;
/** An article never stands between a patient and an agent or a pharmacist. */
const MISTAKEN: readonly Intent[] = [
  'book',
  'move',
  'cancel',
  'appointments',
  'report',
  'guide',
  'complaint',
];

/** Returns whether the articles should be searched for a text that was understood as something else. */
export function mayAskAboutRules(
  text: string,
  { intent, alsoIntent, answer, choice, wish, guidance, asksDays, doctors }: Understanding,
): boolean {
  // The free slots answer 周六能看牙吗 better than the opening hours do.
  if (intent === 'book' && wish?.wanted[0]?.from !== undefined && guidance.matches.length > 0) return false;
  if (intent === 'book' && (asksDays ?? doctors) !== undefined) return false;
  if (intent === 'appointments' && readNotice(text) === 'forgot') return false;
  const isReply = answer !== undefined || choice !== undefined;
  return MISTAKEN.includes(intent) && alsoIntent === undefined && !isReply && isWordedAsQuestion(text);
}

/** Returns a question in place of the first reading, if the search has found an article that fits well enough. */
export function preferArticle(
  understanding: Understanding,
  found: { readonly quoted?: object | undefined; readonly confidence: number } | undefined,
): Understanding {
  const isSure = found?.quoted !== undefined && found.confidence >= CONFIDENCE_MIN;
  return isSure ? { intent: 'question', guidance: understanding.guidance } : understanding;
}
