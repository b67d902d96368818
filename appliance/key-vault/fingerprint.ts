/** Fingerprints that people compare by eye or type at the console. */
import { sha256Of } from '#cluster/base/sha256.js';

/** Returns 96 bits of a text's SHA-256, as six groups of four hexadecimal digits. */
export function formatFingerprint(text: string): string {
  return sha256Of(text)
    .slice(0, 24)
    .toUpperCase()
    .replace(/(.{4})(?=.)/g, '$1-');
}

/** Ignores case and separators. */
export function isSameFingerprint(one: string, other: string): boolean {
  const digits = (text: string): string => text.replace(/[\s:-]/g, '').toUpperCase();
  return digits(one) === digits(other);
}
