/** Counts the entries of a log. Pure. */

export function countBy<T>(items: readonly T[], keyOf: (item: T) => string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const key of items.map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

export function findRepeated(keys: readonly string[]): readonly string[] {
  return [...countBy(keys, String)].flatMap(([key, count]) => (count > 1 ? key : []));
}
