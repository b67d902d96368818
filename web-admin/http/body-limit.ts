/** Derives a route's body limit from its schema, so that a list within its stated limit is not refused for its size. Pure. */

/** For a body without lists or long texts. Validation reports every invalid field, so a large body could tie up the panel. */
export const FORM_BYTES_MAX = 32 * 1024;
/** Only a list whose every text has its greatest length is larger. */
const DERIVED_BYTES_MAX = 2 * 1024 * 1024;
/** A client may write each character as a JSON escape. */
const CHARACTER_BYTES = 6;
/** For a value whose schema states no size. */
const VALUE_BYTES = 256;

interface Schema {
  readonly maxLength?: number;
  readonly maxItems?: number;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
}

function measure({
  maxLength,
  maxItems = 1,
  items,
  properties = {},
  anyOf = [],
  allOf = [],
}: Schema): number {
  if (maxLength !== undefined) return CHARACTER_BYTES * maxLength + VALUE_BYTES;
  if (items !== undefined) return maxItems * measure(items);
  const parts = [...Object.values(properties), ...allOf].reduce((sum, part) => sum + measure(part), 0);
  return Math.max(VALUE_BYTES, parts, ...anyOf.map(measure));
}

export function deriveBodyLimit(schema: object | undefined): number {
  return Math.max(FORM_BYTES_MAX, Math.min(DERIVED_BYTES_MAX, measure(schema ?? {})));
}
