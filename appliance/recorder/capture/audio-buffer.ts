/** Collects the audio of one call and cuts it into segments. Pure. A position counts samples since the Unix epoch. */
import { decodeALaw, encodeALaw } from '#cluster/base/tone.js';
import {
  RECORDED_PARTIES,
  type GapReason,
  type RecordedCall,
  type RecordedParty,
} from '#cluster/contracts/recorder.js';
import { ALAW_SILENCE, SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';

const SEGMENT_MS = 2000;
/** If neither party sends for longer than this, the recording has a gap. A shorter hole is filled with silence. */
const HOLE_MS_MAX = 200;

export type Channel = RecordedCall['streams'][number]['channel'];

const CHANNEL_ORDER: Readonly<Record<Channel, number>> = { caller: 0, callee: 1, guests: 2 };

export interface Chunk {
  readonly channel: Channel;
  /** How often the call had been paused when the audio arrived. */
  readonly pauses: number;
  readonly position: number;
  readonly samples: Uint8Array;
}

export interface PlainSegment {
  readonly startWallMs: number;
  readonly durationMs: number;
  readonly gapBefore?: GapReason;
  readonly lacks?: RecordedParty;
  /** The caller's samples and then the callee's, or a line of a transcript. */
  readonly data: Buffer;
  /** True once the compressor has replaced the samples by an Ogg Opus file. */
  readonly isOpus?: true;
}

function startMsOf({ position }: Chunk): number {
  return Math.floor(position / SAMPLES_PER_MS);
}

export function endMsOf({ position, samples }: Chunk): number {
  return Math.ceil((position + samples.length) / SAMPLES_PER_MS);
}

function render(chunks: readonly Chunk[], startMs: number, endMs: number): Buffer {
  const length = (endMs - startMs) * SAMPLES_PER_MS;
  const hasGuests = chunks.some(({ channel }) => channel === 'guests');
  const audio = Buffer.alloc((hasGuests ? 3 : 2) * length, ALAW_SILENCE);
  for (const { channel, position, samples } of chunks) {
    const offset = position - startMs * SAMPLES_PER_MS;
    if (offset >= length) continue;
    const inside = samples.subarray(Math.max(0, -offset), length - offset);
    audio.set(inside, CHANNEL_ORDER[channel] * length + Math.max(0, offset));
  }
  if (!hasGuests) return audio;
  for (let at = length; at < 2 * length; at += 1) {
    const guests = audio.readUInt8(at + length);
    if (guests !== ALAW_SILENCE) audio[at] = encodeALaw(decodeALaw(audio.readUInt8(at)) + decodeALaw(guests));
  }
  return Buffer.from(audio.subarray(0, 2 * length));
}

export class AudioBuffer {
  #chunks: Chunk[] = [];
  #firstMs = Infinity;
  /** Everything earlier has been cut or discarded. */
  #cursorMs = -Infinity;
  /** The number of pauses that preceded the audio before the cursor. */
  #pauses: number;

  constructor(pauses = 0) {
    this.#pauses = pauses;
  }

  get isEmpty(): boolean {
    return this.#chunks.length === 0;
  }

  /** Chunks may be added in any order. Audio for a time that has been cut already is ignored. */
  add(chunk: Chunk): void {
    if (endMsOf(chunk) <= this.#cursorMs) return;
    this.#chunks.push(chunk);
    this.#firstMs = Math.min(this.#firstMs, startMsOf(chunk));
  }

  discardBefore(wallMs: number): void {
    if (wallMs <= this.#cursorMs) return;
    const chunks = this.#chunks;
    this.#chunks = [];
    this.#firstMs = Infinity;
    this.#cursorMs = wallMs;
    for (const chunk of chunks) {
      if (endMsOf(chunk) <= wallMs) this.#pauses = Math.max(this.#pauses, chunk.pauses);
      this.add(chunk);
    }
  }

  /**
   * Removes and returns the segments that are complete.
   * @param untilMs No more audio is expected for earlier times. Infinity empties the buffer.
   */
  cut(untilMs: number): PlainSegment[] {
    const segments: PlainSegment[] = [];
    while (!this.isEmpty && Math.max(this.#firstMs, this.#cursorMs) + SEGMENT_MS <= untilMs)
      segments.push(this.#cutSegment());
    return segments;
  }

  #cutSegment(): PlainSegment {
    const chunks = this.#chunks.sort((left, right) => left.position - right.position);
    const pauses = chunks[0]?.pauses ?? 0;
    const isResumed = pauses > this.#pauses;
    const isContinued = this.#firstMs - this.#cursorMs <= (isResumed ? 0 : HOLE_MS_MAX);
    const startWallMs = isContinued ? this.#cursorMs : this.#firstMs;
    let endMs = Math.max(startWallMs, this.#firstMs);
    for (const chunk of chunks) {
      if (startMsOf(chunk) > endMs + (chunk.pauses === pauses ? HOLE_MS_MAX : 0)) break;
      endMs = Math.max(endMs, endMsOf(chunk));
    }
    endMs = Math.min(endMs, startWallMs + SEGMENT_MS);
    const inside = chunks.filter((chunk) => startMsOf(chunk) < endMs);
    const lacks = RECORDED_PARTIES.find((party) => inside.every(({ channel }) => channel !== party));
    const segment = {
      startWallMs,
      durationMs: endMs - startWallMs,
      data: render(chunks, startWallMs, endMs),
      ...(lacks && { lacks }),
    };
    const isFirst = this.#cursorMs === -Infinity;
    this.discardBefore(endMs);
    this.#pauses = Math.max(this.#pauses, pauses);
    if (isResumed) return { ...segment, gapBefore: 'paused' };
    return isContinued || isFirst ? segment : { ...segment, gapBefore: 'noAudio' };
  }
}
