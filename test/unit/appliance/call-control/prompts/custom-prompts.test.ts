import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PromptResolver } from '#appliance/call-control/prompts/prompt-resolver.js';
import { CustomPrompts } from '#appliance/call-control/prompts/custom-prompts.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { AUDIO_BYTES_MAX } from '#appliance/call-control/ports/media-port.js';
import { aLawWav, HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import { assert, spec } from '#test/support/spec.js';
import { removeAtEnd } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

spec('spoken values', (it) => {
  it('are split into files that fit into a datagram, without losing a sample', () => {
    const samples = Buffer.from(Array.from({ length: 130_001 }, (_, index) => index % 251));
    const resolver = new PromptResolver(
      '/prompts',
      () => ['zh'],
      undefined,
      () => aLawWav(samples),
    );
    const files = resolver.say([{ kind: 'text', text: '五' }], 'zh') as readonly Uint8Array[];
    assert.ok(files.every(({ length }) => length <= AUDIO_BYTES_MAX));
    assert.ok(Buffer.concat(files.map((file) => file.subarray(HEAD_BYTES))).equals(samples));
  });
});

spec('custom prompts', (it) => {
  it('replace the built-in ones from the next poll, and a truncated index changes nothing', async (t) => {
    const recordings = await mkdtemp(join(tmpdir(), 'recordings-'));
    removeAtEnd(t, recordings);
    const recordingsIndex = join(recordings, 'index.json');
    const clock = new FakeClock();
    const log = openLog({ name: 'test', destination: { write: () => true } });
    const recorded = await CustomPrompts.start({
      files: { recordings, recordingsIndex, naturalIndex: join(recordings, 'natural.json') },
      clock,
      log,
    });
    const prompts = new PromptResolver(
      '/built-in',
      () => ['zh', 'en'],
      (prompt) => recorded.find(prompt),
    );
    t.defer(() => {
      recorded.stop();
    });
    assert.equal(prompts.spoken('greeting'), ['/built-in/zh-CN/greeting.wav', '/built-in/en/greeting.wav']);
    const isPlayed = async (file: string): Promise<void> => {
      await waitFor('the recording is played', async () => {
        await clock.advance(1000);
        const [first] = prompts.spoken('greeting');
        return first === file || notYet(String(first));
      });
    };
    await writeFile(recordingsIndex, '{"zh-CN/greeting":"abc"}');
    await isPlayed(`${recordings}/abc.wav`);
    await writeFile(recordingsIndex, '{"zh-CN/gre');
    await clock.advance(1000);
    await isPlayed(`${recordings}/abc.wav`);
    assert.is(prompts.spoken('greeting')[1], '/built-in/en/greeting.wav');
    await rm(recordingsIndex);
    await isPlayed('/built-in/zh-CN/greeting.wav');
  });
});
