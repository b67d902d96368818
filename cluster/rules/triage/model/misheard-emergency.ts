/**
 * Finds the emergency phrase that a recogniser may have garbled: 孩子在充处 for 孩子在抽搐. The match is far looser than that of
 * match-phrases.ts, so it is tried only on the end of a short report about a person, and may cause no more than a question. Pure.
 */
import type { IntentRule } from './classify.js';
import { listSounds } from './match-phrases.js';
import { readTokens, type Token } from './read-tokens.js';
import { OTHER_ZH } from './signs/alarm.js';
import type { TriagePolicy } from './triage-types.js';

const CHARACTERS_MAX = 12;
/** The syllable after 我 may be a misheard 爸 or 妈. */
const PERSON = new RegExp(`^.{0,2}?(?:${OTHER_ZH}|我.|有人)`);
/** Room for 在 or 突然 between the person and the phrase. */
const GAP_MAX = 2;
const PARTICLES = /[了啦啊呀哦的]*\p{P}*$/u;
/** A caller who speaks of a visit or asks a question has been heard well enough. */
const ERRAND =
  /[挂约科午吗么呢?？]|预|医[生院保]|大夫|门诊|报告|检查|[今明后]天|(?:周|星期|礼拜)[一二三四五六日天]/;
/** A phrase of this many syllables is unlikely by chance, so it needs no person, and two syllables may differ. */
const LONG_PHRASE = 4;

/** For each syllable, the sounds that it may have. */
type Phrase = { readonly text: string; readonly sounds: readonly (readonly string[])[] };

const phrasesByRules = new WeakMap<readonly IntentRule[], readonly Phrase[]>();

function listPhrases({ rules, readings }: TriagePolicy): readonly Phrase[] {
  const phrases =
    phrasesByRules.get(rules) ??
    rules
      .flatMap(({ action, keywords }) => (action.kind === 'emergency' ? keywords : []))
      .filter((text) => /^\p{Script=Han}{2,}$/u.test(text))
      .map((text) => ({ text, sounds: readTokens(text, readings).map((one) => listSounds(one, readings)) }));
  phrasesByRules.set(rules, phrases);
  return phrases;
}

/** Returns 0 for the same sound, 1 for the same initial or the same final, and otherwise infinity. */
function compare({ sound }: Token, wanted: readonly string[]): number {
  const split = (one: string): readonly string[] => /^~([^aeiouv]?)(.*)$/.exec(one)?.slice(1) ?? [one, one];
  const [initial, final] = split(sound);
  if (wanted.includes(sound)) return 0;
  return wanted.map(split).some((other) => other[0] === initial || other[1] === final) ? 1 : Infinity;
}

/** Returns the text with the closest phrase in place of the words that resemble it. */
export function respellAsEmergency(policy: TriagePolicy, text: string): string | undefined {
  const heard = readTokens(text, policy.readings).filter(({ kind }) => kind !== 'punctuation');
  const isExcepted = policy.rules.some(({ exceptions = [] }) => exceptions.some((one) => text.includes(one)));
  if (heard.length > CHARACTERS_MAX || ERRAND.test(text) || isExcepted) return undefined;
  const personEnd = PERSON.exec(text)?.[0].length ?? Infinity;
  const lastWordEnd = text.search(PARTICLES);
  const matches = listPhrases(policy).flatMap(({ text: phrase, sounds }) =>
    heard.slice(sounds.length - 1).flatMap(({ end }, from) => {
      const own = heard.slice(from, from + sounds.length);
      const start = own[0]?.start ?? 0;
      const distance = own.reduce((sum, one, at) => sum + compare(one, sounds[at] ?? []), 0);
      const gap = start - personEnd;
      const isNear =
        sounds.length >= LONG_PHRASE ? distance <= 2 : distance <= 1 && gap >= 0 && gap <= GAP_MAX;
      const respelt = text.slice(0, start) + phrase + text.slice(end);
      return isNear && end >= lastWordEnd ? { respelt, share: distance / sounds.length } : [];
    }),
  );
  return matches.sort((a, b) => a.share - b.share)[0]?.respelt;
}
