/** Matches a number against rules. Pure; both must be normalised (cluster/base/telephone-number.ts). */
import { matchesNumber } from '#cluster/base/telephone-number.js';

/** Returns the most specific rule: an exact match, otherwise the longest prefix. The first of equal rules wins. */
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
