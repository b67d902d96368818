/** Splits a line of a transcript into plain and highlighted pieces. Pure. */
import type { TranscriptLine } from '#cluster/contracts/transcript.js';

type Kind = TranscriptLine['marks'][number]['kind'];

export interface Piece {
  readonly start: number;
  readonly text: string;
  readonly kind: Kind | undefined;
}

/** Where marks overlap, the first of these wins. */
const PRECEDENCE: readonly Kind[] = ['emergency', 'negated', 'intent'];

export function splitMarks({ text, marks }: Pick<TranscriptLine, 'text' | 'marks'>): readonly Piece[] {
  const kindAt = (offset: number): Kind | undefined =>
    PRECEDENCE.find((kind) =>
      marks.some((mark) => mark.kind === kind && mark.start <= offset && offset < mark.end),
    );
  const starts = [...new Set([0, ...marks.flatMap(({ start, end }) => [start, end])])]
    .filter((start) => start === 0 || (start < text.length && kindAt(start) !== kindAt(start - 1)))
    .sort((a, b) => a - b);
  return starts.map((start, index) => ({
    start,
    text: text.slice(start, starts[index + 1]),
    kind: kindAt(start),
  }));
}
