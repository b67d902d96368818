/**
 * Texts in both languages, by key. UI texts and validation hints are declared in this form (ADR 73). Pure.
 *
 * A hint must fit where only a string does: in a schema's `description`, and in the `fix` that another process or an older
 * release passes on. So its key and values follow its sentence: `Enter 1 to 5. [hint:request.range?min=1&max=5]`. The API sends
 * the two parts as separate fields, and the command line prints only the sentence.
 */

export type TextTable = Readonly<Record<string, { readonly en: string; readonly zh: string }>>;

/** What a page needs to word a hint in its own language. */
export interface HintReference {
  readonly key: string;
  readonly values: Readonly<Record<string, string>>;
}

/** The advice for an invalid value. */
export interface Fix {
  readonly fix: string;
  readonly hint?: HintReference;
}

type Hints<Table extends TextTable> = {
  readonly [Name in keyof Table]: {
    readonly key: string;
    /** The English sentence, followed by the key. */
    readonly en: Table[Name]['en'];
    readonly zh: string;
  };
};

/** The names of the `{name}` placeholders of a text. */
type Placeholders<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Placeholders<Rest>
  : never;

const REFERENCE = / \[hint:([\w.]+)(?:\?([\w%&=+*.-]*))?\]/g;

/**
 * Declares a table of validation hints. The key of each is `scope.name`.
 * @__NO_SIDE_EFFECTS__
 */
export function defineHints<const Table extends TextTable>(scope: string, table: Table): Hints<Table> {
  const hints = Object.entries(table).map(([name, { en, zh }]) => {
    const key = `${scope}.${name}`;
    return [name, { key, en: `${en} [hint:${key}]`, zh }] as const;
  });
  return Object.fromEntries(hints) as Hints<Table>;
}

/** Returns what `hint.en` is for a hint without values. */
export function fillHint<Text extends string>(
  { key, en }: { readonly key: string; readonly en: Text },
  values: Readonly<Record<Placeholders<Text>, string | number>>,
): string {
  const query = new URLSearchParams();
  const sentence = withoutHintKeys(en).replaceAll(/\{(\w+)\}/g, (_, name: Placeholders<Text>) => {
    query.set(name, String(values[name]));
    return String(values[name]);
  });
  return `${sentence} [hint:${key}?${query.toString()}]`;
}

/** Leaves only the English sentences of the hints in a text. */
export function withoutHintKeys(text: string): string {
  return text.replaceAll(REFERENCE, '');
}

/** Moves the key and the values from a problem's `fix` to its `hint`. A problem without a key is returned as it is. */
export function splitHint<Problem extends Fix>(problem: Problem): Problem & Fix {
  // An earlier match would come from a value that a user typed.
  const [, key, query] = [...problem.fix.matchAll(REFERENCE)].at(-1) ?? [];
  if (key === undefined) return problem;
  const values = Object.fromEntries(new URLSearchParams(query));
  return { ...problem, fix: withoutHintKeys(problem.fix), hint: { key, values } };
}
