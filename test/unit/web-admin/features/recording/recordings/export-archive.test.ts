import { execFileSync } from 'node:child_process';
import { buffer } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import {
  streamArchive,
  type ExportContent,
} from '#web-admin/features/recording/recordings/playback/export-archive.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

function archiveOf(durationMs: number, onRead?: (offsetMs: number) => void): AsyncGenerator<Buffer> {
  const read = async (offsetMs: number, lengthMs: number): Promise<Int16Array> => {
    onRead?.(offsetMs);
    return new Int16Array(16 * lengthMs);
  };
  const playback = { startWallMs: 0, parts: [], readTranscript: async () => ({ lines: [] }) };
  const content = { callId: 'c1', grant: {}, playback, audio: { durationMs, read }, exportedWallMs: 0 };
  return streamArchive(content as unknown as ExportContent);
}

spec('the archive of an exported recording', (it) => {
  it('is reproducible and readable by GNU tar', async () => {
    const input = await buffer(archiveOf(30_000));
    assert.ok(input.equals(await buffer(archiveOf(30_000))));
    assert.is(
      String(execFileSync('tar', ['-t'], { input })),
      'c1/recording.wav\nc1/gaps.json\nc1/manifests.json\n',
    );
  });

  it('fails with the error of the audio', async () => {
    for (const fromMs of [0, 1]) {
      const archive = archiveOf(60_000, (offsetMs) => {
        if (offsetMs >= fromMs) throw new Error('grant revoked');
      });
      await assertRejects(buffer(archive), /grant revoked/);
    }
  });

  it('stops reading audio when the download stalls or is abandoned', async () => {
    let reads = 0;
    const archive = archiveOf(3_600_000, () => (reads += 1));
    await archive.next();
    await setImmediate();
    await archive.return(undefined);
    await setImmediate();
    assert.ok(reads <= 3, String(reads));
  });
});
