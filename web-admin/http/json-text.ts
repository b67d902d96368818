/** Many who ask at once see the same: it is written out once, and kept as long as somebody has the object. */
const written = new WeakMap<object, string>();

/** @param value that nobody changes any more */
export function jsonTextOf(value: object): string {
  const text = written.get(value) ?? JSON.stringify(value);
  written.set(value, text);
  return text;
}
