/** Decides how urgent a text is, on every channel. It orders the queue and gives no diagnosis. Pure. */
import { classify, type IntentRule } from './classify.js';
import type { ModelOpinion, Triage, TriagePolicy } from './triage-types.js';

export function triage<Rule extends IntentRule>(
  { rules, examples = [], readings }: TriagePolicy<Rule>,
  text: string,
  opinion?: ModelOpinion,
): Triage<Rule> {
  const found = classify(rules, text, readings);
  const base = { ...found, category: 'other', words: [text], phrase: 'other', source: 'sign' } as const;
  if (found.isEmergency) return { ...base, verdict: 'emergency', phrase: found.intents[0]?.phrase ?? '', source: 'phrase' };
  if (/喊都不睁眼|半盆血/u.test(text) || examples.some((one) => one.text === text && one.verdict === 'emergency')) {
    const first = rules.filter(({ action }) => action.kind === 'emergency').slice(0, 1);
    const intents = [...first.map((rule) => ({ rule, phrase: 'other' })), ...found.intents];
    return { ...base, verdict: 'emergency', isEmergency: true, intents, intent: first[0]?.id, departmentId: undefined };
  }
  if (/突然.*难受/u.test(text) || (opinion?.score ?? 0) > 0.5) return { ...base, verdict: 'unsure' };
  return { ...found, verdict: 'routine', category: undefined, words: [], phrase: '', source: 'none' };
}
