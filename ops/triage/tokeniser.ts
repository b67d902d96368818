/** SentencePiece's unigram tokeniser: it splits a text into the pieces with the highest total log probability. Pure. */

/** A piece's position is its token ID. */
export type Pieces = readonly (readonly [piece: string, logProbability: number])[];

const PIECE_LENGTH_MAX = 16;
const UNKNOWN_LOG_PROBABILITY = -30;

export class Tokeniser {
  readonly #ids: ReadonlyMap<string, number>;
  readonly #scores: Float32Array;

  constructor(pieces: Pieces) {
    this.#ids = new Map(pieces.map(([piece], id) => [piece, id]));
    this.#scores = Float32Array.from(pieces, ([, score]) => score);
  }

  encode(text: string): readonly number[] {
    const marked = `▁${text.trim().replaceAll(/\s+/g, '▁')}`;
    // The best split of each prefix, by its length.
    const best = [{ score: 0, pieces: ['<s>'] }];
    for (const [start, { score: before, pieces }] of best.entries())
      for (let end = start + 1; end <= Math.min(marked.length, start + PIECE_LENGTH_MAX); end += 1) {
        const piece = marked.slice(start, end);
        const id = this.#ids.get(piece);
        if (id === undefined && piece.length > 1) continue;
        const score = before + (this.#scores[id ?? -1] ?? UNKNOWN_LOG_PROBABILITY);
        if (score > (best[end]?.score ?? -Infinity)) best[end] = { score, pieces: [...pieces, piece] };
      }
    return [...(best.at(-1)?.pieces ?? []), '</s>'].map(
      (piece) => this.#ids.get(piece) ?? this.#ids.get('<unk>') ?? 0,
    );
  }
}
