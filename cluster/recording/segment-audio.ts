/** Turns the audio of a segment into interleaved 16-bit samples, the caller's first. */
import { decodeALaw } from '../base/tone.js';
import type { OpenedSegment } from '../openpgp/open-segment.js';

const LINEAR = Int16Array.from({ length: 256 }, (_, byte) => decodeALaw(byte));

/** @param data All of the caller's samples, then all of the callee's. */
export function decodeALawPair(data: Uint8Array): Int16Array {
  const samples = data.length / 2;
  const audio = new Int16Array(data.length);
  for (let at = 0; at < samples; at += 1) {
    audio[2 * at] = LINEAR[data[at] ?? 0] ?? 0;
    audio[2 * at + 1] = LINEAR[data[samples + at] ?? 0] ?? 0;
  }
  return audio;
}

/**
 * Loads libopus with the first Opus segment, so that a process starts and plays G.711 without it.
 * @throws RangeError if the segment does not hold the audio that its header states.
 * @throws Error if libopus cannot be loaded.
 */
export async function decodeSegment({ header, data }: OpenedSegment): Promise<Int16Array> {
  switch (header.codec) {
    case 'PCMA':
      return decodeALawPair(data);
    case 'OPUS':
      return (await import('./opus.js')).decodeOpus(data, header.samples);
    case 'TEXT':
      throw new RangeError('the segment is not audio');
  }
}
