/**
 * Reads and writes WAV files for playback by rtpengine: A-law, mono, 8 kHz. Pure.
 *
 * The more common 16-bit PCM is avoided because FFmpeg probes such a file for other formats embedded in it. That cost 2
 * to 14 ms of CPU at the start of each playback instead of 0.3 (measured, libavformat 59). A telephone line carries
 * only A-law quality anyway.
 */
import { decodeALaw, encodeALaw } from '#cluster/base/tone.js';
import { A_LAW_FORMAT, aLawWav, HEAD_BYTES, WAV_RATE } from '#cluster/rules/speech/a-law-wav.js';
import { opsErrors } from '../errors.js';

export { WAV_RATE };
const SECONDS_MAX = 120;
const PCM = 1;

export function writeWav(samples: Int16Array): Buffer {
  return aLawWav(new Uint8Array(samples.map(encodeALaw)));
}

/**
 * Returns the duration of a file produced by `writeWav`.
 * @param bytes The file size.
 */
export function wavLengthMs(bytes: number): number {
  return Math.max(0, Math.round(((bytes - HEAD_BYTES) * 1000) / WAV_RATE));
}

function refuse(problem: string, fix: string): Error {
  return opsErrors.PROMPT_BAD_WAV({ problem, fix });
}

const CONVERT = 'Convert it, for instance with: sox in.wav -r 8000 -c 1 -b 16 out.wav';

/** Whether no sample exceeds 1% of full scale. */
function isSilent(samples: Int16Array): boolean {
  return samples.every((value) => Math.abs(value) <= 328);
}

function samplesOf(data: Buffer, coding: number): Int16Array {
  if (coding === A_LAW_FORMAT) return Int16Array.from(data, decodeALaw);
  return Int16Array.from({ length: data.length >> 1 }, (_, index) => data.readInt16LE(index * 2));
}

/** Returns the contents of the format and data chunks. */
function readChunks(file: Buffer): { readonly format: Buffer | undefined; readonly data: Buffer } {
  let format: Buffer | undefined;
  let data = file.subarray(0, 0);
  for (let at = 12; at + 8 <= file.length;) {
    const name = file.toString('latin1', at, at + 4);
    const length = file.readUInt32LE(at + 4);
    const content = file.subarray(at + 8, at + 8 + length);
    if (name === 'fmt ') format = content;
    if (name === 'data') data = content;
    at += 8 + length + (length % 2);
  }
  return { format, data };
}

function isWav(file: Buffer): boolean {
  return (
    file.length >= 44 && file.toString('latin1', 0, 4) === 'RIFF' && file.toString('latin1', 8, 12) === 'WAVE'
  );
}

/** Validates the format chunk and returns its format tag: PCM or A-law. */
function codingOf(format: Buffer): number {
  const [coding, channels, bits] = [format.readUInt16LE(0), format.readUInt16LE(2), format.readUInt16LE(14)];
  const rate = format.readUInt32LE(4);
  if (!(coding === PCM && bits === 16) && !(coding === A_LAW_FORMAT && bits === 8))
    throw refuse(`it has ${String(bits)}-bit samples in format ${String(coding)}`, CONVERT);
  if (channels !== 1) throw refuse(`it has ${String(channels)} channels`, CONVERT);
  if (rate !== WAV_RATE) throw refuse(`its sample rate is ${String(rate)} Hz`, CONVERT);
  return coding;
}

/**
 * Decodes a WAV file to samples.
 * @param file 16-bit PCM or A-law; mono, 8 kHz.
 * @throws PROMPT_BAD_WAV if the file has another format, or is empty, too long or silent.
 */
export function readWav(file: Buffer): Int16Array {
  if (!isWav(file)) throw refuse('it is not a WAV file', CONVERT);
  const { format, data } = readChunks(file);
  if (format === undefined || format.length < 16) throw refuse('it has no format chunk', CONVERT);
  const samples = samplesOf(data, codingOf(format));
  const seconds = samples.length / WAV_RATE;
  if (seconds === 0 || seconds > SECONDS_MAX)
    throw refuse(
      `it lasts ${seconds.toFixed(1)} s`,
      `Use a non-empty recording of at most ${String(SECONDS_MAX)} s.`,
    );
  if (isSilent(samples))
    throw refuse('it is silent', 'Check the microphone or the audio track, and record it again.');
  return samples;
}
