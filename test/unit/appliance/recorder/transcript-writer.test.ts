import { TranscriptWriter } from '#appliance/recorder/capture/transcript-writer.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import { decodeLine } from '#cluster/recording/transcript-segment.js';
import { simulateRecorder, type MemoryPart } from '#test/support/recording/simulated-recorder.js';
import { assert, spec } from '#test/support/spec.js';

spec('the transcript writer', (it) => {
  it('keeps a part open for the call and its last line, and starts another for a higher retention class', async () => {
    const clock = new FakeClock();
    const parts: MemoryPart[] = [];
    const { encryptor } = simulateRecorder('a', clock, parts);
    let isInCall = true;
    const writer = new TranscriptWriter({ encryptor, isCapturing: () => isInCall, clock });
    const say = async (text: string, retentionClass: RetentionClass, thenWaitMs: number): Promise<void> => {
      const line = { id: text, speaker: 'caller', startWallMs: 1, durationMs: 1, text, marks: [] } as const;
      writer.add({ callId: 'c', generation: 0, retentionClass, line });
      await clock.advance(thenWaitMs);
      writer.tick();
      await encryptor.settle();
    };
    await say('喂', 'outpatient', 60_000);
    await say('我想问一下住院的事', 'outpatient', 1000);
    await say('好的', 'inpatient', 1000);
    isInCall = false;
    await say('谢谢', 'inpatient', 1000);
    await say('再见', 'inpatient', 60_000);
    const stored = parts.map(({ retentionClass, endReason, segments }) => [
      retentionClass,
      endReason,
      ...segments.map(({ data }) => decodeLine(Buffer.from(data)).text),
    ]);
    assert.equal(stored, [
      ['outpatient', 'released', '喂', '我想问一下住院的事'],
      ['inpatient', 'ended', '好的', '谢谢', '再见'],
    ]);
    const sizes = parts.flatMap(({ segments }) => segments.map(({ bytes }) => bytes));
    assert.is(new Set(sizes).size, 1, 'the size does not reveal the length of a line');
  });
});
