/** Adds the functions that the pages and their libraries use, and that Chrome 109 lacks. It must be the first import. */

function addMissing(target: object, methods: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(methods))
    if (!(name in target)) Object.defineProperty(target, name, { value, writable: true, configurable: true });
}

addMissing(Array.prototype, {
  toSorted(this: unknown[], compare?: (a: unknown, b: unknown) => number) {
    return [...this].sort(compare);
  },
  toReversed(this: unknown[]) {
    return [...this].reverse();
  },
  toSpliced(this: unknown[], ...change: [start: number, count: number, ...items: unknown[]]) {
    const copy = [...this];
    copy.splice(...change);
    return copy;
  },
  with(this: unknown[], index: number, value: unknown) {
    if (index >= this.length || index < -this.length) throw new RangeError(`Invalid index: ${String(index)}`);
    return this.toSpliced(index, 1, value);
  },
});

// The models that the pages share with the server call it.
addMissing(Map, {
  groupBy<T, Key>(items: Iterable<T>, keyOf: (item: T, index: number) => Key) {
    const groups = new Map<Key, T[]>();
    for (const [index, item] of [...items].entries()) {
      const key = keyOf(item, index);
      const group = groups.get(key) ?? [];
      group.push(item);
      groups.set(key, group);
    }
    return groups;
  },
});

// TypeBox calls it when a page checks its input against a schema.
addMissing(URL, {
  canParse(url: string, base?: string) {
    try {
      return new URL(url, base).href !== '';
    } catch {
      return false;
    }
  },
});
