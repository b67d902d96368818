/**
 * Converts any audio that the browser can decode to telephone format: 8 kHz, mono, 16 bit, at the level of the built-in
 * prompts. Converting in the browser means that no node has to decode untrusted audio formats.
 */

const RATE = 8000;
const SECONDS_MAX = 120;
/** Target peak level: half of full scale (-6 dB), as ops/tooling/prompts uses for the built-in prompts. */
const PEAK = 0.5;
const SILENT_PEAK = 0.01;
const HEAD_BYTES = 44;

export type SoundProblem = 'unreadable' | 'tooLong' | 'silent';

export class SoundError extends Error {
  override readonly name = 'SoundError';
  readonly problem: SoundProblem;

  constructor(problem: SoundProblem) {
    super(problem);
    this.problem = problem;
  }
}

function mix(sound: AudioBuffer): Float32Array {
  const mixed = new Float32Array(sound.length);
  for (let channel = 0; channel < sound.numberOfChannels; channel += 1)
    sound.getChannelData(channel).forEach((value, at) => {
      mixed[at] = (mixed[at] ?? 0) + value / sound.numberOfChannels;
    });
  return mixed;
}

function toWav(samples: Float32Array, gain: number): Uint8Array {
  const bytes = samples.length * 2;
  const view = new DataView(new ArrayBuffer(HEAD_BYTES + bytes));
  const write = (at: number, text: string): void => {
    for (let index = 0; index < text.length; index += 1) view.setUint8(at + index, text.charCodeAt(index));
  };
  write(0, 'RIFF');
  view.setUint32(4, HEAD_BYTES - 8 + bytes, true);
  write(8, 'WAVEfmt ');
  view.setUint32(16, 16, true);
  view.setUint16(20, 1, true);
  view.setUint16(22, 1, true);
  view.setUint32(24, RATE, true);
  view.setUint32(28, RATE * 2, true);
  view.setUint16(32, 2, true);
  view.setUint16(34, 16, true);
  write(36, 'data');
  view.setUint32(40, bytes, true);
  samples.forEach((value, at) => {
    view.setInt16(HEAD_BYTES + at * 2, Math.round(value * gain * 32_767), true);
  });
  return new Uint8Array(view.buffer);
}

/**
 * Converts an audio file to a WAV file in telephone format.
 * @throws SoundError if it is unreadable, too long or silent.
 */
export async function toTelephoneSound(file: Blob, secondsMax = SECONDS_MAX): Promise<Uint8Array> {
  let sound: AudioBuffer;
  try {
    // Decoding resamples to the context's sample rate.
    sound = await new OfflineAudioContext(1, 1, RATE).decodeAudioData(await file.arrayBuffer());
  } catch {
    throw new SoundError('unreadable');
  }
  if (sound.duration > secondsMax) throw new SoundError('tooLong');
  const samples = mix(sound);
  const peak = samples.reduce((most, value) => Math.max(most, Math.abs(value)), 0);
  if (peak < SILENT_PEAK) throw new SoundError('silent');
  return toWav(samples, PEAK / peak);
}
