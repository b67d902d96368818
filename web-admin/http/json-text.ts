/** Caches the JSON of objects that are sent to many clients, for as long as the object is alive. */
const written = new WeakMap<object, string>();

/**
 * Returns the JSON of `value`, serialising it only once.
 * @param value Must not be mutated afterwards.
 */
export function jsonTextOf(value: object): string {
  const text = written.get(value) ?? JSON.stringify(value);
  written.set(value, text);
  return text;
}
