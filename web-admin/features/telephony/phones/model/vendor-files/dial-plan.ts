/**
 * What a phone must let an agent dial, independent of the vendor's syntax. A phone never decides that a number is complete,
 * because 8005 may begin a local number and 120 a ward's extension (docs/adr/0179). Pure.
 */
import type { PhoneProfile } from '#cluster/contracts/call-control-devices.js';

export interface DialPlan {
  /** The codes that nothing can follow, which the phone sends without waiting. */
  readonly completeCodes: readonly string[];
  /** The forms of every other code. `N` stands for one or more digits, as in `*N*N`. */
  readonly codeForms: readonly string[];
  /** False if a code starts with `#`, which the phone must then treat as an ordinary key. */
  readonly isHashSend: boolean;
}

/** How long a phone waits for another digit before it sends what it has. */
export const DIGIT_TIMEOUT_SECONDS = 4;
export const CODES_WITHOUT_ARGUMENTS = ['emergency', 'logout', 'ready', 'record', 'pauseRecording'] as const;

export function planDialling(codes: PhoneProfile['featureCodes']): DialPlan {
  const all = Object.values(codes);
  const firstKeys = [...new Set(all.map((code) => code.charAt(0)))];
  // An extension may follow the pickup code directly, as in *88005.
  const isComplete = (code: string): boolean =>
    !code.startsWith(codes.pickup) && all.every((other) => other === code || !other.startsWith(code));
  return {
    completeCodes: CODES_WITHOUT_ARGUMENTS.map((kind) => codes[kind]).filter(isComplete),
    codeForms: firstKeys.flatMap((key) => [`${key}N`, `${key}N*N`, `${key}N*N*N`]),
    isHashSend: !firstKeys.includes('#'),
  };
}
