/** The plaintext of a segment of a transcript part: one line as UTF-8 JSON. */
import type { TranscriptLine } from '../contracts/transcript.js';

/** Lines are padded with spaces, because the manifest shows the size of every segment. */
const BLOCK_BYTES = 512;

export function encodeLine(line: TranscriptLine): Buffer {
  const json = JSON.stringify(line);
  const padded = Buffer.alloc(Math.ceil(Buffer.byteLength(json) / BLOCK_BYTES) * BLOCK_BYTES, ' ');
  padded.write(json);
  return padded;
}

/** @param data An authenticated segment's plaintext. */
export function decodeLine(data: Buffer): TranscriptLine {
  return JSON.parse(data.toString()) as TranscriptLine;
}
