/** String functions for the compiler, with which table-rows.ts and result-rows.ts read SQL. Types only. */

/** Returns the parts as a union. */
export type Split<
  Text,
  Separator extends string,
  Parts = never,
> = Text extends `${infer Part}${Separator}${infer Rest}`
  ? Split<Rest, Separator, Parts | Part>
  : Parts | Text;

export type Trim<Text> = Text extends ` ${infer Rest}` | `\n${infer Rest}` | `${infer Rest} `
  ? Trim<Rest>
  : Text;

export type Before<Text, End extends string> = Text extends `${infer Start}${End}${string}` ? Start : Text;

/** Replaces each line break with a space. */
export type OneLine<Text> = Text extends `${infer Line}\n${infer Rest}` ? OneLine<`${Line} ${Rest}`> : Text;

/** Empties all parentheses, which hides subqueries and the commas between arguments: `f(a, g(b)), c` becomes `f(), c`. */
export type TopLevel<Text, Done extends string = ''> = Text extends `${infer Start}(${infer Rest}`
  ? TopLevel<AfterClosing<Rest>, `${Done}${Start}()`>
  : `${Done}${Text & string}`;

/** Skips to the end of a parenthesis that is already open. */
type AfterClosing<Text> = Text extends `${infer Inside})${infer Rest}`
  ? Inside extends `${string}(${infer Nested}`
    ? AfterClosing<AfterClosing<`${Nested})${Rest}`>>
    : Rest
  : Text;
