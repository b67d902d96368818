/** What a phone must let an agent dial, and what it sends at once (docs/adr/0179). Pure. */
import type { PhoneProfile } from '#cluster/contracts/call-control-devices.js';

export interface DialPlan {
  /** The codes and numbers that nothing can follow, which the phone sends without waiting. */
  readonly complete: readonly string[];
  /** The forms of every other code. `N` stands for one or more digits, as in `*N*N`. */
  readonly codeForms: readonly string[];
  /** False if a code starts with `#`, which the phone must then treat as an ordinary key. */
  readonly isHashSend: boolean;
}

/** How long a phone waits for another digit before it sends what it has. */
export const DIGIT_TIMEOUT_SECONDS = 4;
const CODES_WITHOUT_ARGUMENTS = ['emergency', 'logout', 'ready', 'record', 'pauseRecording'] as const;
/** Enough for those codes and China's 13 patterns. Some Yealink models hold only 20 rules. */
const RULE_COUNT = 18;

/**
 * Numbers the complete strings from 1, for a vendor that keeps one rule per setting. The unused rules are listed too, as
 * undefined, because they must replace those of an earlier file.
 */
export function numberRules({ complete }: DialPlan): readonly (readonly [number, string | undefined])[] {
  return Array.from({ length: RULE_COUNT }, (_, index) => [index + 1, complete[index]]);
}

export function planDialling({ featureCodes: codes, completeNumbers }: PhoneProfile): DialPlan {
  const all = Object.values(codes);
  const firstKeys = [...new Set(all.map((code) => code.charAt(0)))];
  // An extension may follow the pickup code directly, as in *88005.
  const isComplete = (code: string): boolean =>
    !code.startsWith(codes.pickup) && all.every((other) => other === code || !other.startsWith(code));
  return {
    complete: [...CODES_WITHOUT_ARGUMENTS.map((kind) => codes[kind]).filter(isComplete), ...completeNumbers],
    codeForms: firstKeys.flatMap((key) => [`${key}N`, `${key}N*N`, `${key}N*N*N`]),
    isHashSend: !firstKeys.includes('#'),
  };
}
