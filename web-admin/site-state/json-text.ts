/**
 * Caches the JSON of objects that are sent to many clients, for as long as the object is alive. An object that is passed
 * to these functions must not be mutated afterwards.
 */
const written = new WeakMap<object, string>();
/** Keyed by the new list, and then by the previous one. */
const compacted = new WeakMap<object, WeakMap<object, string>>();

/** Returns the JSON of `value`, serialising it only once. */
export function jsonTextOf(value: object): string {
  const known = written.get(value);
  if (known !== undefined) return known;
  const text = JSON.stringify(value);
  written.set(value, text);
  return text;
}

/** Returns `before` if it has the same JSON, so that what was derived from it stays valid. */
export function reuseIfEqual<T extends object>(value: T, before: T): T {
  return jsonTextOf(value) === jsonTextOf(before) ? before : value;
}

/** Returns the JSON of a list in which each row that `before` has too is replaced by its index there. */
export function compactTextOf(rows: readonly object[], before: readonly object[]): string {
  const texts = compacted.get(rows) ?? new WeakMap<object, string>();
  const known = texts.get(before);
  if (known !== undefined) return known;
  const indexes = new Map(before.map((row, index) => [jsonTextOf(row), index]));
  const text = `[${rows.map((row) => indexes.get(jsonTextOf(row)) ?? jsonTextOf(row)).join(',')}]`;
  compacted.set(rows, texts.set(before, text));
  return text;
}
