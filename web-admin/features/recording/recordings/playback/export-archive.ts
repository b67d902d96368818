/** The tar file inside an encrypted export: the audio, its gap list, its transcript and the recorders' signed manifests. */
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { Playback } from './playback.js';
import { streamWav, wavBytesOf, type Audio } from './wav-stream.js';

const BLOCK_BYTES = 512;

export interface ExportContent {
  readonly callId: string;
  readonly grant: Grant;
  readonly playback: Playback;
  readonly audio: Audio;
  readonly exportedWallMs: number;
}

/** Returns a POSIX ustar header for a file that only its owner may read. */
function headerOf(name: string, bytes: number, wallMs: number): Buffer {
  const header = Buffer.alloc(BLOCK_BYTES);
  const octal = (value: number, offset: number, digits: number): void =>
    void header.write(value.toString(8).padStart(digits, '0'), offset);
  header.write(name, 0, 99);
  octal(0o600, 100, 7);
  octal(0, 108, 7);
  octal(0, 116, 7);
  octal(bytes, 124, 11);
  octal(Math.floor(wallMs / 1000), 136, 11);
  // The checksum is computed with its own field set to spaces.
  header.write('        0', 148);
  header.write('ustar\u000000', 257);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  return header;
}

function paddingFor(bytes: number): Buffer {
  return Buffer.alloc((BLOCK_BYTES - (bytes % BLOCK_BYTES)) % BLOCK_BYTES);
}

/** Yields the same bytes each time, unless another segment turns out to be corrupt. */
export async function* streamArchive(content: ExportContent): AsyncGenerator<Buffer> {
  const { callId, grant, playback, audio, exportedWallMs } = content;
  const jsonFile = (name: string, value: object): Buffer => {
    const text = Buffer.from(`${JSON.stringify(value, undefined, 2)}\n`);
    const header = headerOf(`${callId}/${name}`, text.length, exportedWallMs);
    return Buffer.concat([header, text, paddingFor(text.length)]);
  };
  yield headerOf(`${callId}/recording.wav`, wavBytesOf(audio), exportedWallMs);
  yield* streamWav(audio);
  yield paddingFor(wavBytesOf(audio));
  // The gap list follows the audio, because reading the audio finds the corrupt segments.
  yield jsonFile('gaps.json', {
    callId,
    grantId: grant.grantId,
    caseNumber: grant.caseNumber,
    start: new Date(playback.startWallMs).toISOString(),
    durationMs: playback.durationMs,
    channels: ['caller', 'callee'],
    gaps: playback.gaps,
  });
  const transcript = await playback.readTranscript();
  if (transcript.lines.length > 0 || transcript.isIncomplete) yield jsonFile('transcript.json', transcript);
  const manifests = playback.parts.map(({ manifest, signature }) => ({ manifest, signature }));
  yield jsonFile('manifests.json', manifests);
  yield Buffer.alloc(2 * BLOCK_BYTES);
}
