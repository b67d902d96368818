import { isDay } from '#cluster/base/calendar.js';

/**
 * Splits what an agent has typed, such as `xnk 0312`, into the words that name a clinic and a day. The day is the next one
 * with that month and day, and may also be written `3-12`, `3/12` or `3.12`. Pure.
 */
export function parseSearch(typed: string, today: string): { readonly words: string; readonly day?: string } {
  const words = typed.normalize('NFKC').trim().split(/\s+/);
  const year = Number(today.slice(0, 4));
  for (const word of words) {
    const [, month = '', date = ''] = /^(\d\d)(\d\d)$/.exec(word) ?? /^(\d\d?)[-/.](\d\d?)$/.exec(word) ?? [];
    const day = [year, year + 1]
      .map((one) => `${String(one)}-${month.padStart(2, '0')}-${date.padStart(2, '0')}`)
      .find((one) => isDay(one) && one >= today);
    if (day !== undefined) return { words: words.filter((one) => one !== word).join(' '), day };
  }
  return { words: words.join(' ') };
}
