/** Compares what a recogniser has heard in the hospital's own clips with what was said. Pure. */
import { editDistance } from '#cluster/base/edit-distance.js';
import type { SpeechMeaning } from '#cluster/contracts/call-control.js';

export const CLIP_SECONDS_MAX = 12;
export const CLIP_TEXT_LENGTH_MAX = 200;

/** Counts, so that the scores of several clips can be added. */
export interface ClipScore {
  readonly characters: number;
  readonly characterErrors: number;
  readonly keywords: number;
  readonly keywordsFound: number;
  readonly falseKeywords: number;
  readonly emergencies: number;
  /** The call was escalated, or the caller was asked whether it is urgent. */
  readonly emergenciesFound: number;
  readonly falseEmergencies: number;
}

interface Sentence extends SpeechMeaning {
  readonly text: string;
}

const NUMERALS = '零一二三四五六七八九';

/** Punctuation cannot be heard, and a model may write 3 for 三. */
export function lettersOf(text: string): readonly string[] {
  const plain = text.normalize('NFKC').toLowerCase();
  return plain.replaceAll(/\d/g, (digit) => NUMERALS.charAt(Number(digit))).match(/[\p{L}\p{N}]/gu) ?? [];
}

export function scoreClip(said: Sentence, heard: Sentence): ClipScore {
  const isEmergency = said.verdict === 'emergency';
  const keywordsFound = said.keywords.filter((keyword) => heard.keywords.includes(keyword)).length;
  return {
    characters: lettersOf(said.text).length,
    characterErrors: editDistance(lettersOf(said.text), lettersOf(heard.text)),
    keywords: said.keywords.length,
    keywordsFound,
    falseKeywords: heard.keywords.length - keywordsFound,
    emergencies: Number(isEmergency),
    emergenciesFound: Number(isEmergency && heard.verdict !== 'routine'),
    falseEmergencies: Number(said.verdict === 'routine' && heard.verdict === 'emergency'),
  };
}
