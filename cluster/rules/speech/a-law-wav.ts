/** Builds WAV files in the format that rtpengine opens fastest: A-law, mono, 8 kHz (docs/adr/0043). Pure. */

export const WAV_RATE = 8000;
export const A_LAW_FORMAT = 6;
export const HEAD_BYTES = 58;

/** @param samples A-law samples. */
export function aLawWav(samples: Uint8Array): Buffer {
  const file = Buffer.alloc(HEAD_BYTES + samples.length);
  file.write('RIFF', 0);
  file.writeUInt32LE(file.length - 8, 4);
  file.write('WAVEfmt ', 8);
  file.writeUInt32LE(18, 16);
  file.writeUInt16LE(A_LAW_FORMAT, 20);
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
  file.set(samples, HEAD_BYTES);
  return file;
}
