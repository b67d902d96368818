/**
 * WAV files as the relay plays them: A-law, one channel, 8 kHz. Pure.
 *
 * Not 16 bit PCM, which nearly everybody writes: FFmpeg looks through such a file for sound of other kinds that might be
 * disguised in it, and each time that somebody began to hear one cost 2 to 14 ms of the processor in place of 0.3 (measured,
 * libavformat 59). A telephone line has no more than A-law anyway.
 */
import { decodeALaw, encodeALaw } from '../../cluster/base/tone.js';
import { opsErrors } from '../errors.js';

export const WAV_RATE = 8000;
const SECONDS_MAX = 120;
const [PCM, A_LAW] = [1, 6];
/** Of what `writeWav` writes. */
const HEAD_BYTES = 58;

export function writeWav(samples: Int16Array): Buffer {
  const file = Buffer.alloc(HEAD_BYTES + samples.length);
  file.write('RIFF', 0);
  file.writeUInt32LE(file.length - 8, 4);
  file.write('WAVEfmt ', 8);
  file.writeUInt32LE(18, 16);
  file.writeUInt16LE(A_LAW, 20);
  file.writeUInt16LE(1, 22);
  file.writeUInt32LE(WAV_RATE, 24);
  file.writeUInt32LE(WAV_RATE, 28);
  file.writeUInt16LE(1, 32);
  file.writeUInt16LE(8, 34);
  file.write('fact', 38);
  file.writeUInt32LE(4, 42);
  file.writeUInt32LE(samples.length, 46);
  file.write('data', 50);
  file.writeUInt32LE(samples.length, 54);
  samples.forEach((value, index) => file.writeUInt8(encodeALaw(value), HEAD_BYTES + index));
  return file;
}

/** @param bytes of a file of `writeWav` */
export function wavLengthMs(bytes: number): number {
  return Math.max(0, Math.round(((bytes - HEAD_BYTES) * 1000) / WAV_RATE));
}

function refuse(problem: string, fix: string): Error {
  return opsErrors.PROMPT_BAD_WAV({ problem, fix });
}

const CONVERT = 'Convert it, for instance with: sox in.wav -r 8000 -c 1 -b 16 out.wav';

/** Nothing above a hundredth of the loudest. */
function isSilent(samples: Int16Array): boolean {
  return samples.every((value) => Math.abs(value) <= 328);
}

function samplesOf(data: Buffer, coding: number): Int16Array {
  if (coding === A_LAW) return Int16Array.from(data, decodeALaw);
  return Int16Array.from({ length: data.length >> 1 }, (_, index) => data.readInt16LE(index * 2));
}

/** @returns what says how it is coded, and the samples */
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

/** @returns PCM or A-law */
function codingOf(format: Buffer): number {
  const [coding, channels, bits] = [format.readUInt16LE(0), format.readUInt16LE(2), format.readUInt16LE(14)];
  const rate = format.readUInt32LE(4);
  if (!(coding === PCM && bits === 16) && !(coding === A_LAW && bits === 8))
    throw refuse(`it has ${String(bits)}-bit samples in format ${String(coding)}`, CONVERT);
  if (channels !== 1) throw refuse(`it has ${String(channels)} channels`, CONVERT);
  if (rate !== WAV_RATE) throw refuse(`its sample rate is ${String(rate)} Hz`, CONVERT);
  return coding;
}

/**
 * @param file of 16 bit PCM or A-law
 * @throws PROMPT_BAD_WAV for what callers would hear nothing of, or only noise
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
