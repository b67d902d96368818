/** What the intent classifier sees of a text, both in training and in use: its characters, sounds and concepts. */
import { readTokens, type Readings } from '../../triage/model/read-tokens.js';
import { CONCEPTS, DEPARTMENT } from './concepts.js';
import { findTimes, resolveTime } from './find-times.js';
import { anyWord, pattern, replaceSpans } from './patterns.js';
import { findDoctors } from './read-doctors.js';
import type { Features } from './softmax.js';

/** The examples name no date, so any day serves. */
const TRAINING_DAY = '2027-01-04';
const CONCEPTS_TYPICAL = 5;
/** The value of each kind of feature, chosen by cross-validation. Characters and sounds are also scaled by their number. */
const SCALE = { gram: 2, sound: 1.2, concept: 0.5, conceptPair: 0.15 };

/** A request that the patient only mentions to turn it down. 不约了 and 不用挂了 are cancellations and stay. */
export const DISCLAIMED = new RegExp(
  pattern(
    '(?<![是要用想])(?:不是|不用|不要|不想|不需要|没有?说|别|先不|不)[要想来]?(?:[帮给]我)?(?:取消(?:预约)?|退号|退掉|退(?![烧热费款钱])|投诉|转?人工|改期|改约|改时间|(?:挂号|预约)(?![了能可也就直]))[了的]?',
    `${anyWord('(?:dont|do not|not)(?: want| need| trying| calling)?(?: to)? (?:cancel|complain|reschedule)(?:l?ing)?')}(?: it)?`,
  ),
  'g',
);
const OPENING =
  /^(?:[嗯呃啊哦哎喂额,]|[你您]好|那个(?![号药预])|就是|请问一?下?|我?想?问一?下|\b(?:hi|hello|um|uh)\b ?)+(?=.{2})/;

/** Replaces each value with a mark for its kind, so that one example stands for all days, doctors and departments. */
function mask(text: string, readings: Readings): string {
  const said = text.replaceAll(/[@&#]/g, ' ').replaceAll(DISCLAIMED, ',').replace(OPENING, '');
  const named = replaceSpans(said, findDoctors(said, [], readings), '&');
  const coming = findTimes(named, TRAINING_DAY).filter(
    ({ parts }) => (resolveTime(parts, TRAINING_DAY).to ?? TRAINING_DAY) >= TRAINING_DAY,
  );
  return replaceSpans(named, coming, '@').replaceAll(DEPARTMENT, '#');
}

const pairsIn = (units: readonly string[]): readonly string[] =>
  ['^', ...units].map((unit, at) => `${unit} ${units[at] ?? '$'}`);

function scaled(names: readonly string[], scale: number): Features {
  const unique = [...new Set(names)];
  return unique.map((name) => [name, scale / Math.sqrt(unique.length + 4)]);
}

/** @param text A result of `respell`. */
export function featuresOf(text: string, readings: Readings): Features {
  const masked = mask(text, readings);
  // Five letters are a crude stem. Punctuation is left out, because recognisers may not write it.
  const units = (masked.match(/\p{Script=Han}|[a-z]+|\d+|[@&#]/gu) ?? []).map((unit) => unit.slice(0, 5));
  const sounds = readTokens(masked, readings).flatMap(({ kind, sound }) =>
    kind === 'ideograph' ? sound : [],
  );
  const concepts = Object.entries(CONCEPTS).flatMap(([name, words]) => (words.test(masked) ? name : []));
  // A long story touches many concepts by chance.
  const share = Math.min(1, CONCEPTS_TYPICAL / concepts.length);
  return [
    ['bias', 0.3],
    ...scaled([...units, ...pairsIn(units)], SCALE.gram),
    ...scaled(sounds.length === 0 ? [] : pairsIn(sounds), SCALE.sound),
    ...concepts.map((name) => [`=${name}`, SCALE.concept * Math.sqrt(share)] as const),
    ...concepts.flatMap((name, at) =>
      concepts.slice(at + 1).map((other) => [`=${name}+${other}`, SCALE.conceptPair * share] as const),
    ),
  ];
}
