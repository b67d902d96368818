/** The built-in prompts that tell a caller the emergency key. A replacement must do so too. */

const KEYS: ReadonlyMap<string, '1' | '*'> = new Map([
  ['emergencyKey', '1'],
  ['emergencyAccept', '1'],
  ['ivrKeys', '1'],
  ['ivrIsUrgent', '1'],
  ['ivrUrgencyKeys', '1'],
  ['voicemail', '1'],
  ['surveyIntro', '1'],
  ['ivrEmergencyStar', '*'],
]);

/** The time that a caller gets to press the key before Wardline hangs up. */
export const LAST_KEY_WAIT_MS = 3000;

/** An emergency that is not negated, and the first key that is named after it, unless other advice comes first. */
const KEY_AFTER =
  /(?<!非|不是|non-?|not an )(?:急[症诊救]|[紧危]急|emergenc|urgent)(?:(?![拨打勿不]|dial|not).)*?(?:按|press)\s*(?:数字|the )?([a-z]+|[\d一二幺零]+|.)/giu;
const KEY_BEFORE = /press (\S+) (?:for|in|if (?:this|it) is) (?:an )?emergenc/giu;
const WORDS = { '1': ['1', '一', '幺', 'one'], '*': ['*', '星', 'star'] };

/** Returns the emergency key that a built-in prompt announces. */
export function findAnnouncedKey(promptId: string): '1' | '*' | undefined {
  return KEYS.get(promptId);
}

/** Whether a text may replace a prompt: it names the same key for an emergency, or the prompt names none. */
export function keepsEmergencyKey(promptId: string, text: string): boolean {
  const key = KEYS.get(promptId);
  const plain = text
    .normalize('NFKC')
    .replaceAll(/\[\w+\]|["“”「」]/g, '')
    .replaceAll(/\s+/g, ' ');
  const named = [...plain.matchAll(KEY_AFTER), ...plain.matchAll(KEY_BEFORE)];
  return key === undefined || named.some(([, word = '']) => WORDS[key].includes(word.toLowerCase()));
}
