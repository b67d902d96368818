/** Summarises the hits of spoken emergency keywords. Pure. */
import type { KeywordQuality } from '../schemas.js';

export interface KeywordHit {
  /** `YYYY-MM-DD` in the hospital's time zone. */
  readonly day: string;
  readonly phrase: string;
  readonly place: string;
  readonly isFalseAlarm: boolean;
  readonly isTooLate: boolean;
  /** Null unless the call became an emergency and was then answered. */
  readonly answerMs: number | null;
}

const PLACES = ['ivr', 'queue', 'conversation'];

function figuresOf(hits: readonly KeywordHit[]): KeywordQuality['total'] {
  const times = hits.flatMap(({ answerMs }) => answerMs ?? []).sort((a, b) => a - b);
  const percentile = (share: number): number | null => times[Math.ceil(share * times.length) - 1] ?? null;
  return {
    hits: hits.length,
    falseAlarms: hits.filter(({ isFalseAlarm }) => isFalseAlarm).length,
    tooLate: hits.filter(({ isTooLate }) => isTooLate).length,
    answered: times.length,
    answerMedianMs: percentile(0.5),
    answerP95Ms: percentile(0.95),
  };
}

/** @param days The days to report, oldest first. */
export function summariseHits(
  hits: readonly KeywordHit[],
  days: readonly string[],
): Omit<KeywordQuality, 'routed'> {
  const where = (field: 'day' | 'phrase' | 'place', value: string): KeywordQuality['total'] =>
    figuresOf(hits.filter((hit) => hit[field] === value));
  return {
    total: figuresOf(hits),
    days: days.map((day) => ({ day, ...where('day', day) })),
    places: PLACES.map((place) => ({ place, ...where('place', place) })),
    phrases: [...new Set(hits.map(({ phrase }) => phrase))]
      .map((phrase) => ({ phrase, ...where('phrase', phrase) }))
      .sort((a, b) => b.hits - a.hits),
  };
}
