/** The tar file inside an encrypted export: the audio, its gap list, its transcript and the recorders' signed manifests. */
import { pipeline } from 'node:stream/promises';
import { pack, type Pack } from 'tar-stream';
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { Playback } from './playback.js';
import { streamWav, wavBytesOf, type Audio } from './wav-stream.js';

export interface ExportContent {
  readonly callId: string;
  readonly grant: Grant;
  readonly playback: Playback;
  readonly audio: Audio;
  readonly exportedWallMs: number;
}

async function addFiles(archive: Pack, content: ExportContent): Promise<void> {
  const { callId, grant, playback, audio, exportedWallMs } = content;
  const add = (name: string, size: number, chunks: Iterable<Buffer> | AsyncIterable<Buffer>): Promise<void> =>
    pipeline(
      chunks,
      archive.entry({ name: `${callId}/${name}`, size, mode: 0o600, mtime: new Date(exportedWallMs) }),
    );
  const addJson = (name: string, value: object): Promise<void> => {
    const text = Buffer.from(`${JSON.stringify(value, undefined, 2)}\n`);
    return add(name, text.length, [text]);
  };
  await add('recording.wav', wavBytesOf(audio), streamWav(audio));
  // The gap list follows the audio, because reading the audio finds the corrupt segments.
  await addJson('gaps.json', {
    callId,
    grantId: grant.grantId,
    caseNumber: grant.caseNumber,
    start: new Date(playback.startWallMs).toISOString(),
    durationMs: playback.durationMs,
    channels: ['caller', 'callee'],
    storedAs: playback.codecs,
    gaps: playback.gaps,
    missingParties: playback.missingParties,
  });
  const transcript = await playback.readTranscript();
  if (transcript.lines.length > 0 || transcript.isIncomplete) await addJson('transcript.json', transcript);
  const manifests = playback.parts.map(({ manifest, signature }) => ({ manifest, signature }));
  await addJson('manifests.json', manifests);
  archive.finalize();
}

/** Yields the same bytes each time, unless another segment turns out to be corrupt. */
export async function* streamArchive(content: ExportContent): AsyncGenerator<Buffer> {
  const archive = pack();
  addFiles(archive, content).catch((error: unknown) => {
    archive.destroy(error as Error);
  });
  yield* archive as AsyncIterable<Buffer>;
}
