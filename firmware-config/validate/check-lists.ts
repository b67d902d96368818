/** Checks shared by several configs: duplicates in a list, and reference cycles. Pure. */
import type { Problem } from '#cluster/schema/problems.js';

/**
 * Reports duplicate values of a field in a list.
 * @param list Path of the list, such as `trunks`.
 * @param values The field's values in list order. Undefined values are never duplicates.
 */
export function checkDuplicates(
  list: string,
  field: string,
  values: readonly (string | undefined)[],
  fix: string,
): Problem[] {
  const first = new Map<string, number>();
  return values.flatMap((value, index) => {
    if (value === undefined) return [];
    const before = first.get(value);
    first.set(value, before ?? index);
    if (before === undefined) return [];
    const problem = `"${value}" is already used by ${list}[${String(before)}]`;
    return [{ path: `${list}[${String(index)}].${field}`, problem, fix }];
  });
}

/**
 * Returns whether `start` is part of a cycle.
 * @param next Maps each item to the item that it refers to.
 */
export function isInCycle(start: string, next: ReadonlyMap<string, string | undefined>): boolean {
  const seen = new Set<string>();
  let at = next.get(start);
  while (at !== undefined && at !== start && !seen.has(at)) {
    seen.add(at);
    at = next.get(at);
  }
  return at === start;
}
