/** Texts in both languages, by key. UI texts and validation hints are declared in this form (ADR 107). Pure. */

export type TextTable = Readonly<Record<string, { readonly en: string; readonly zh: string }>>;

/** The names of the `{name}` placeholders of a text. */
type Placeholders<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Placeholders<Rest>
  : never;

/**
 * Returns a hint with its values, in English. Like `hint.en` for a hint without values, this is what the API, the logs and
 * the command line show. A Chinese page translates it.
 */
export function fillHint<Text extends string>(
  hint: { readonly en: Text },
  values: Readonly<Record<Placeholders<Text>, string | number>>,
): string {
  return hint.en.replaceAll(/\{(\w+)\}/g, (_, name: Placeholders<Text>) => String(values[name]));
}
