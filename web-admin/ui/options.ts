/** Options for selects, radio groups and segmented controls. */
import type { Language, Texts } from './i18n.tsx';
import type { TextKey } from './messages.ts';

interface Option<Value> {
  readonly value: Value;
  readonly label: string;
}

/** The codes that have a text `<family>.<code>`. */
type CodeOf<Family extends string, Key = TextKey> = Key extends `${Family}.${infer Code}` ? Code : never;

/** Labels each code with the text `<family>.<code>`. A code without a text does not compile. */
export function codeOptions<Family extends string, const Code extends CodeOf<Family>>(
  t: Texts,
  family: Family,
  codes: readonly Code[],
): Option<Code>[] {
  return codes.map((value) => ({ value, label: t([family, value].join('.') as TextKey) }));
}

/** For departments, flows and anything else that has a name in each language. */
export function namedOptions(
  items: readonly { readonly id: string; readonly names: Readonly<Record<Language, string>> }[],
  language: Language,
): Option<string>[] {
  return items.map(({ id, names }) => ({ value: id, label: names[language] }));
}
