/** Splits what an agent has typed, such as `东院区 xnk 明天`, into a campus, a day and the words that name a clinic. Pure. */
import { isDay } from '#cluster/base/calendar.js';
import { plainText } from '#cluster/base/plain-text.js';
import { findTimes, resolveTime } from '#cluster/rules/assistant/model/find-times.js';

export interface TypedSearch {
  readonly words: string;
  readonly day: string | undefined;
  readonly campus: string | undefined;
}

/** Reads a day as the assistant does, or as `0312`, `3-12`, `3/12` or `3.12`, which is the next one with that month and day. */
function findDay(word: string, today: string): string | undefined {
  const [, month = '', date = ''] = /^(\d\d)(\d\d)$/.exec(word) ?? /^(\d\d?)[-/.](\d\d?)$/.exec(word) ?? [];
  const year = Number(today.slice(0, 4));
  // Only a whole word is a day, because a doctor may be called 周一鸣.
  const said = findTimes(word.toLowerCase(), today).find(({ start, end }) => end - start === word.length);
  return [year, year + 1]
    .map((one) => `${String(one)}-${month.padStart(2, '0')}-${date.padStart(2, '0')}`)
    .concat((said && resolveTime(said.parts, today).from) ?? [])
    .find((one) => isDay(one) && one >= today);
}

/** @param campuses The site's names. They are empty until the first search has been answered. */
export function parseSearch(typed: string, today: string, campuses: readonly string[]): TypedSearch {
  // An input method puts no space between pinyin initials and Chinese words.
  const words = plainText(typed).split(/[ ,、]+|(?<=[a-z]{2})(?=\p{sc=Han})|(?<=\p{sc=Han})(?=[a-z]{2})/u);
  const dayWord = words.find((word) => findDay(word, today) !== undefined);
  const listNamed = (word: string) => campuses.filter((name) => name === word || name === `${word}区`);
  const campusWord = words.find((word) =>
    campuses.length === 0 ? word.endsWith('院区') : listNamed(word).length > 0,
  );
  return {
    words: words.filter((word) => word !== dayWord && word !== campusWord).join(' '),
    day: dayWord && findDay(dayWord, today),
    campus: campusWord && listNamed(campusWord)[0],
  };
}
