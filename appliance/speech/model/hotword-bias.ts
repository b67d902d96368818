/**
 * Makes Whisper favour hotwords in two ways. Its prompt has the stronger effect, but each word in it costs time, so only the first
 * hotwords go there. All of them get a bonus during decoding. A token may be part of a character, so tokens and transcripts are UTF-8
 * bytes in Latin-1 strings. Pure.
 */

/** About 25 words. */
const PROMPT_TOKENS_MAX = 110;
/** Added to a token's logit. Hundreds of characters begin some hotword, so the first character is weak evidence. */
const BONUS = { first: 1.5, further: 4.5 };
const CHARACTER_BYTES = 3;

export const bytesOf = (text: string): string => Buffer.from(text).toString('latin1');

export function indexOfMax(scores: Float32Array): number {
  return scores.indexOf(scores.reduce((best, score) => Math.max(best, score)));
}

export class HotwordBias {
  /** Token IDs. The most important word comes last, next to the transcript. */
  readonly prompt: number[] = [];
  readonly #ids: ReadonlyMap<string, number>;
  /** The IDs of the tokens that continue each beginning of a hotword. */
  readonly #continuations = new Map<string, Set<number>>();

  /**
   * @param ids The ID of each token.
   * @param hotwords The most important first.
   */
  constructor(ids: ReadonlyMap<string, number>, hotwords: readonly string[], promptedMax = Infinity) {
    this.#ids = ids;
    for (const word of hotwords.slice(0, promptedMax)) {
      const spelt = this.#spell(bytesOf(word + (this.prompt.length === 0 ? '。' : ','))) ?? [];
      if (this.prompt.length + spelt.length > PROMPT_TOKENS_MAX) break;
      this.prompt.unshift(...spelt);
    }
    for (const word of hotwords.map(bytesOf))
      for (let from = 0; from < word.length; from += 1) {
        const next = this.#continuations.get(word.slice(0, from)) ?? new Set();
        this.#continuations.set(word.slice(0, from), next);
        for (const { id } of this.#listFirstTokens(word.slice(from))) next.add(id);
      }
  }

  /** Returns the IDs of the tokens that continue this beginning of a hotword. */
  listNext(begun: string): Iterable<number> {
    return this.#continuations.get(begun) ?? [];
  }

  /** Returns the ID of the token that follows `written`. Only the longest beginning counts, so 胸口 does not lead to 口腔科. */
  choose(logits: Float32Array, written: string): number {
    const scores = logits.slice();
    let begun = written;
    while (begun !== '' && !this.#continuations.has(begun)) begun = begun.slice(1);
    for (const id of this.listNext(begun))
      scores[id] = (logits[id] ?? 0) + (begun.length < CHARACTER_BYTES ? BONUS.first : BONUS.further);
    return indexOfMax(scores);
  }

  /** Shortest first. */
  #listFirstTokens(bytes: string): readonly { readonly id: number; readonly rest: string }[] {
    return Array.from(bytes).flatMap((_, at) => {
      const id = this.#ids.get(bytes.slice(0, at + 1));
      return id === undefined ? [] : { id, rest: bytes.slice(at + 1) };
    });
  }

  /** Returns undefined if the tokens cannot spell a character. */
  #spell(bytes: string): readonly number[] | undefined {
    if (bytes === '') return [];
    const longest = this.#listFirstTokens(bytes).at(-1);
    return longest && this.#spell(longest.rest)?.toSpliced(0, 0, longest.id);
  }
}
