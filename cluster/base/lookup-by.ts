/**
 * Returns a lookup of a list's items by key, in the order of the list. Each list is indexed once, at its first lookup, and must
 * not change afterwards.
 * @param keysOf An item may have any number of keys.
 */
export function lookupBy<T, Key>(
  keysOf: (item: T) => readonly Key[],
): (items: readonly T[], ...keys: readonly Key[]) => T[] {
  const indexes = new WeakMap<readonly T[], ReadonlyMap<Key, readonly { readonly at: number }[]>>();
  return (items, ...keys) => {
    const index =
      indexes.get(items) ??
      Map.groupBy(
        items.flatMap((item, at) => keysOf(item).map((key) => ({ key, at }))),
        ({ key }) => key,
      );
    indexes.set(items, index);
    const positions = new Set(keys.flatMap((key) => index.get(key) ?? []).map(({ at }) => at));
    return [...positions].sort((a, b) => a - b).map((at) => items[at] as T);
  };
}
