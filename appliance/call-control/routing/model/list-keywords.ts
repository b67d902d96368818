/** The phrases for which the recogniser listens a second time. Pure. */
import { EMERGENCY_PHRASES } from '#cluster/rules/triage/model/default-phrases.js';
import type { KeywordRule } from './routing-types.js';

/** 腹痛 is here so that it does not become 胸痛. */
const SYMPTOMS = ['胸痛', '昏迷', '抽搐', '呼吸困难', '腹痛'];
const PHRASES_MAX = 200;
const RECOMMENDED = new Set(EMERGENCY_PHRASES.keywords);

/**
 * Returns the Chinese phrases that act without the caller being asked. The hospital's own come before the recommended ones,
 * because only the first few are in Whisper's prompt.
 */
export function listKeywords(rules: readonly KeywordRule[]): readonly string[] {
  const emergencies = rules.filter(({ action }) => action.kind === 'emergency');
  const phrases = [...emergencies, ...rules.filter(({ isOnlyWhenAsked }) => isOnlyWhenAsked !== true)]
    .flatMap(({ keywords }) => keywords)
    .filter((phrase) => /^\p{Script=Han}+$/u.test(phrase))
    .sort((a, b) => Number(RECOMMENDED.has(a)) - Number(RECOMMENDED.has(b)));
  const kept = [...new Set(phrases)].slice(0, PHRASES_MAX);
  // Triage takes 疼 for 痛, so the phrases list only one of them.
  return [...new Set([...SYMPTOMS, ...kept, ...kept.map((phrase) => phrase.replace('痛', '疼'))])];
}
