/** Which rule fits a number. Pure: both are in normal form (cluster/base/telephone-number.ts). */
import { matchesNumber } from '../../../../cluster/base/telephone-number.js';

/** The rule that says most about the number: the whole number, then the longest beginning; the first of equal ones. */
export function findNumberRule<T extends { readonly number: string }>(
  rules: readonly T[],
  number: string,
): T | undefined {
  let best: T | undefined;
  for (const rule of rules) {
    if (!matchesNumber(rule.number, number)) continue;
    if (best === undefined || specificity(rule.number) > specificity(best.number)) best = rule;
  }
  return best;
}

function specificity(pattern: string): number {
  return pattern.endsWith('*') ? pattern.length - 1 : Infinity;
}
