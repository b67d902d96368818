/** Presents a playback as a 16-bit stereo WAV file that exists only as a stream, and as waveform peaks. */
import type { Playback } from './playback.js';

const RATE = 8000;
const HEADER_BYTES = 44;
const FRAME_BYTES = 4;
const BYTES_PER_MS = (RATE / 1000) * FRAME_BYTES;
/** The first read is short, so that a seek is answered quickly. */
const READ_MS = { first: 2000, later: 20_000 } as const;
const PEAKS_MAX = 1200;
const PEAK_MS_MIN = 20;
const WAVEFORM_READ_MS = 60_000;

export type Audio = Pick<Playback, 'durationMs' | 'read'>;

/** Both ends are inclusive, as in HTTP. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

export function wavBytesOf({ durationMs }: Audio): number {
  return HEADER_BYTES + durationMs * BYTES_PER_MS;
}

function headerOf(audio: Audio): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.write('RIFF', 0);
  header.writeUInt32LE(wavBytesOf(audio) - 8, 4);
  header.write('WAVEfmt ', 8);
  header.writeUInt32LE(16, 16);
  header.writeUInt16LE(1, 20);
  header.writeUInt16LE(2, 22);
  header.writeUInt32LE(RATE, 24);
  header.writeUInt32LE(RATE * FRAME_BYTES, 28);
  header.writeUInt16LE(FRAME_BYTES, 32);
  header.writeUInt16LE(16, 34);
  header.write('data', 36);
  header.writeUInt32LE(wavBytesOf(audio) - HEADER_BYTES, 40);
  return header;
}

/**
 * Interprets a Range header (RFC 9110 section 14.2).
 * @returns Undefined if the header is absent or is not a single byte range, in which case the whole file is sent.
 */
export function findRange(
  header: string | undefined,
  bytes: number,
): ByteRange | 'unsatisfiable' | undefined {
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(header ?? '') ?? [];
  if (first === '' && last === '') return undefined;
  const start = first === '' ? Math.max(0, bytes - Number(last)) : Number(first);
  const end = first === '' || last === '' ? bytes - 1 : Math.min(Number(last), bytes - 1);
  return start > end ? 'unsatisfiable' : { start, end };
}

/** Yields a range of the file. The first chunk includes audio, so that reading it reveals any failure. */
export async function* streamWav(
  audio: Audio,
  { start, end }: ByteRange = { start: 0, end: wavBytesOf(audio) - 1 },
): AsyncGenerator<Buffer> {
  for (let position = start; position <= end;) {
    const offsetMs = Math.floor(Math.max(0, position - HEADER_BYTES) / BYTES_PER_MS);
    const leftMs = Math.ceil((end + 1 - HEADER_BYTES) / BYTES_PER_MS) - offsetMs;
    const samples = await audio.read(
      offsetMs,
      Math.min(leftMs, READ_MS[position === start ? 'first' : 'later']),
    );
    const hasHeader = position < HEADER_BYTES;
    const data = Buffer.from(samples.buffer);
    const bytes = hasHeader ? Buffer.concat([headerOf(audio), data]) : data;
    const base = hasHeader ? 0 : HEADER_BYTES + offsetMs * BYTES_PER_MS;
    const chunk = bytes.subarray(position - base, end + 1 - base);
    position += chunk.length;
    yield chunk;
  }
}

/** Returns the peaks from index `first` for about a minute of audio, so that a long recording loads with progress. */
export async function readPeaks(
  audio: Audio,
  first: number,
): Promise<{ total: number; caller: number[]; callee: number[] }> {
  const peakMs = Math.max(PEAK_MS_MIN, Math.ceil(audio.durationMs / PEAKS_MAX));
  const samples = await audio.read(first * peakMs, Math.ceil(WAVEFORM_READ_MS / peakMs) * peakMs);
  const step = (peakMs * BYTES_PER_MS) / 2;
  const peaksOf = (channel: number): number[] =>
    Array.from({ length: Math.ceil(samples.length / step) }, (_, index) => {
      const end = Math.min(samples.length, (index + 1) * step);
      let peak = 0;
      for (let at = index * step + channel; at < end; at += 2)
        peak = Math.max(peak, Math.abs(samples[at] ?? 0));
      return peak >> 7;
    });
  return { total: Math.ceil(audio.durationMs / peakMs), caller: peaksOf(0), callee: peaksOf(1) };
}
