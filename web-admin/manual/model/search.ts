/** Searches the manual, for its own search box and for Ctrl-K. It compares characters, so Chinese needs no dictionary. Pure. */
import { lowerText } from '#cluster/base/plain-text.js';

/** An entry of search-<language>.json, which eleventy.config.mjs writes. */
export interface ManualSection {
  /** Relative to the manual's root, with the anchor. */
  readonly path: string;
  readonly guide: string;
  readonly heading: string;
  readonly text: string;
}

/** Returns the sections that match the typed words, best first. Their `text` is cut to an excerpt. */
export type ManualSearch = (typed: string, countMax: number) => readonly ManualSection[];

const QUESTION_WORDS =
  /请问|怎么[办样]?|怎样|如何|[为是]?什么|在哪里?|[吗呢了?,。、]|\bhow (?:to|do i|can i)\b/g;
const WORDS = /\p{Script=Han}+|[^\s\p{Script=Han}]+/gu;
/** The share of the typed characters that a section must contain. A question also has words that its answer lacks. */
const COVERAGE_MIN = 0.5;
const EXCERPT = { before: 20, length: 120 };

/** Chinese has no spaces, so a phrase is also sought as its overlapping pairs of characters. */
function pairsOf(word: string): readonly string[] {
  if (!/\p{Script=Han}/u.test(word)) return [];
  return Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2));
}

/** Returns the share of the word that the text contains, from 0 to 1. */
function coverageOf(text: string, word: string): number {
  if (text.includes(word)) return 1;
  const covered = pairsOf(word).flatMap((pair, at) => (text.includes(pair) ? [at, at + 1] : []));
  return new Set(covered).size / word.length;
}

function scoreOf({ guide, heading, text }: ManualSection, word: string): number {
  const mentions = Math.min(text.split(word).length - 1, 5);
  const inHeading = coverageOf(heading, word) * (8 + 4 * Math.min(1, word.length / heading.length));
  return 12 * coverageOf(text, word) + inHeading + 3 * coverageOf(guide, word) + 2 * Math.sqrt(mentions);
}

function excerptOf(text: string, words: readonly string[]): string {
  const lower = text.toLowerCase();
  const found = [...words, ...words.flatMap(pairsOf)].find((word) => lower.includes(word)) ?? '';
  const from = Math.max(0, lower.indexOf(found) - EXCERPT.before);
  const to = from + EXCERPT.length;
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}

export function createManualSearch(sections: readonly ManualSection[]): ManualSearch {
  const entries = sections.map((section) => {
    const guide = lowerText(section.guide);
    const heading = lowerText(section.heading);
    const text = `${guide} ${heading} ${lowerText(section.text)}`;
    return { section, normalised: { ...section, guide, heading, text } };
  });
  return (typed, countMax) => {
    const words: readonly string[] = lowerText(typed).replace(QUESTION_WORDS, ' ').match(WORDS) ?? [];
    const average = (valueOf: (word: string) => number): number =>
      words.reduce((total, word) => total + (valueOf(word) * word.length) / words.join('').length, 0);
    return entries
      .filter(({ normalised }) => average((word) => coverageOf(normalised.text, word)) >= COVERAGE_MIN)
      .map(({ section, normalised }) => ({
        section,
        score: average((word) => scoreOf(normalised, word)),
      }))
      .sort((a, b) => b.score - a.score)
      .slice(0, countMax)
      .map(({ section }) => ({ ...section, text: excerptOf(section.text, words) }));
  };
}
