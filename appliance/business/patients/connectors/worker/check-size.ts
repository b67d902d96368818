/** Bounds what a worker hands to the main thread, which copies, encrypts and indexes it. Pure. */
import { TooLargeError } from '../his-adapter.js';

export interface SizeLimit {
  /** Every text, number, object and list counts as one. */
  readonly values: number;
  readonly characters: number;
}

/** A message, or the answer about one patient. */
export const SMALL: SizeLimit = { values: 30_000, characters: 4_000_000 };
/** Slots, of which no more than a copy is made. */
export const SLOTS: SizeLimit = { values: 200_000, characters: 4_000_000 };
/** The rows of a poll, each of which is one text. They are taken a few at a time. */
export const ROWS: SizeLimit = { values: 100_000, characters: 12_000_000 };
/** The index compares the entries of a list, such as the results of one report, with each other. */
const INNER_LIST_MAX = 1000;

/** @throws TooLargeError */
export function checkSize<Result>(result: Result, limit: SizeLimit): Result {
  let { values, characters } = limit;
  const visit = (value: unknown): void => {
    values -= 1;
    if (typeof value === 'string') characters -= value.length;
    const isLong = value !== result && Array.isArray(value) && value.length > INNER_LIST_MAX;
    if (values < 0 || characters < 0 || isLong)
      throw new TooLargeError('unknown', 'the response has too many records or values');
    if (typeof value === 'object' && value !== null) for (const member of Object.values(value)) visit(member);
  };
  visit(result);
  return result;
}
