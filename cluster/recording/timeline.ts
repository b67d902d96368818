/** Stitches the audio parts of a recording into one timeline. Pure. */
import type { GapReason, PartManifest, RecordedParty, SegmentEntry } from '../contracts/recorder.js';

/** A stretch of audio that comes from one segment. */
export interface Span {
  readonly partId: string;
  readonly seq: number;
  readonly startWallMs: number;
  readonly durationMs: number;
  /** Where the span starts within its segment. Not 0 if another part supplies the segment's beginning. */
  readonly offsetMs: number;
}

export interface Gap {
  readonly startWallMs: number;
  readonly durationMs: number;
  readonly reason: GapReason;
}

/** Spans and gaps are sorted, and together they cover the timeline exactly once. Both times are 0 without audio. */
export interface Timeline {
  readonly startWallMs: number;
  readonly endWallMs: number;
  readonly spans: readonly Span[];
  readonly gaps: readonly Gap[];
}

/** A stretch in which only the other party was recorded. */
interface MissingParty {
  readonly party: RecordedParty;
  readonly startWallMs: number;
  durationMs: number;
}

/** A phone with silence suppression sends nothing while its user listens, so a shorter stretch is ordinary. */
const MISSING_PARTY_MS_MIN = 10_000;

interface Piece {
  readonly part: PartManifest;
  readonly segment: SegmentEntry;
  readonly fromMs: number;
  readonly toMs: number;
}

function byPrecedence(left: PartManifest, right: PartManifest): number {
  return (
    right.generation - left.generation ||
    Number(left.isMirrored ?? false) - Number(right.isMirrored ?? false) ||
    Number(left.partId > right.partId) - Number(left.partId < right.partId) ||
    right.segments.length - left.segments.length
  );
}

/** Returns the stretches of a part that the sorted pieces in `taken` do not cover. */
function findUncovered(part: PartManifest, taken: readonly Piece[]): Piece[] {
  const pieces: Piece[] = [];
  let index = 0;
  let fromMs = -Infinity;
  for (const segment of part.segments.toSorted((left, right) => left.startWallMs - right.startWallMs)) {
    const endMs = segment.startWallMs + segment.durationMs;
    fromMs = Math.max(fromMs, segment.startWallMs);
    while (fromMs < endMs) {
      const next = taken[index];
      if (next !== undefined && next.fromMs <= fromMs) {
        fromMs = Math.max(fromMs, next.toMs);
        index += 1;
      } else {
        const toMs = Math.min(endMs, next?.fromMs ?? Infinity);
        pieces.push({ part, segment, fromMs, toMs });
        fromMs = toMs;
      }
    }
  }
  return pieces;
}

function choosePieces(parts: readonly PartManifest[]): readonly Piece[] {
  let pieces: Piece[] = [];
  for (const part of parts.filter(({ isTranscript }) => isTranscript !== true).toSorted(byPrecedence))
    pieces = [...pieces, ...findUncovered(part, pieces)].sort((left, right) => left.fromMs - right.fromMs);
  return pieces;
}

function decideReason(before: Piece, after: Piece): GapReason {
  const { gapBefore } = after.segment;
  if (gapBefore !== undefined && gapBefore !== 'noAudio') return gapBefore;
  if (before.part.generation !== after.part.generation) return 'failover';
  return before.part === after.part ? 'noAudio' : 'interrupted';
}

/**
 * Where parts overlap, the higher generation wins, and then a recorder's own audio wins over a mirrored tail. The
 * result does not depend on the order of the parts, and the same part may be given more than once.
 */
export function stitchParts(parts: readonly PartManifest[]): Timeline {
  const pieces = choosePieces(parts);
  const gaps = pieces.flatMap((after, index): Gap[] => {
    const before = pieces[index - 1];
    if (before === undefined || before.toMs === after.fromMs) return [];
    const reason = decideReason(before, after);
    return [{ startWallMs: before.toMs, durationMs: after.fromMs - before.toMs, reason }];
  });
  const spans = pieces.map(({ part, segment, fromMs, toMs }) => ({
    partId: part.partId,
    seq: segment.seq,
    startWallMs: fromMs,
    durationMs: toMs - fromMs,
    offsetMs: fromMs - segment.startWallMs,
  }));
  return { startWallMs: pieces[0]?.fromMs ?? 0, endWallMs: pieces.at(-1)?.toMs ?? 0, spans, gaps };
}

/** Returns the long stretches of a conversation that lack a party, or the whole of it if that party is never heard. */
export function findMissingParties(parts: readonly PartManifest[]): readonly MissingParty[] {
  // A voicemail message has only one party.
  const pieces = choosePieces(parts).filter(({ part }) => part.mailbox === undefined);
  const stretches: MissingParty[] = [];
  for (const [index, { segment, fromMs, toMs }] of pieces.entries()) {
    if (segment.lacks === undefined) continue;
    const open = pieces[index - 1]?.segment.lacks === segment.lacks ? stretches.at(-1) : undefined;
    if (open === undefined)
      stretches.push({ party: segment.lacks, startWallMs: fromMs, durationMs: toMs - fromMs });
    else open.durationMs = toMs - open.startWallMs;
  }
  return stretches.filter(
    ({ party, durationMs }) =>
      durationMs >= MISSING_PARTY_MS_MIN || pieces.every(({ segment }) => segment.lacks === party),
  );
}

/** Returns the length of a recording's audio, including the shorter stretches in which neither party sent any. */
export function coveredMsOf(
  parts: readonly PartManifest[],
  silenceMsMax: number,
  fromGeneration: number,
): number {
  const { spans, gaps } = stitchParts(parts.filter(({ generation }) => generation >= fromGeneration));
  const silences = gaps.filter(({ reason, durationMs }) => reason === 'noAudio' && durationMs < silenceMsMax);
  return [...spans, ...silences].reduce((sum, { durationMs }) => sum + durationMs, 0);
}
