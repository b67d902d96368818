/** The part of `written-text.ts` that needs no dictionary, and that the browser loads too. Pure. */

/** Replaces full-width characters and typographic dashes, and removes invisible characters and surplus spaces. */
export function plainText(written: string): string {
  return written
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[\p{Pd}−]/gu, '-')
    .replaceAll(/[^\S\n]+/g, ' ')
    .trim();
}

/** Returns plain text in lower case. A search in the browser applies it to the term and to the searched text. */
export function lowerText(written: string): string {
  return plainText(written).toLowerCase();
}
