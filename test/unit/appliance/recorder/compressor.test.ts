import { readFileSync } from 'node:fs';
import { getPriority } from 'node:os';
import process from 'node:process';
import { setImmediate } from 'node:timers/promises';
import { Compressor, type StartEncoder } from '#appliance/recorder/capture/compressor.js';
import { startOpusProcess } from '#appliance/recorder/capture/opus-process.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { toneFrame } from '#cluster/base/tone.js';
import type { RetentionClass } from '#cluster/contracts/recorder.js';
import { encodeOpus, type OpusMode } from '#cluster/recording/opus.js';
import { decodeALawPair } from '#cluster/recording/segment-audio.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

/** A compressor whose encoder answers only when told to. A segment is a letter, and its Opus is the capital. */
function openStage(retentionClass: RetentionClass = 'outpatient') {
  const clock = new FakeClock();
  const given: string[] = [];
  const modes: OpusMode[] = [];
  const stored: string[] = [];
  const encoders: Parameters<StartEncoder>[0][] = [];
  const compressor = new Compressor({
    startEncoder: (handlers) => {
      encoders.push(handlers);
      return (data, mode) => {
        given.push(data.toString());
        modes.push(mode);
      };
    },
    clock,
    log: openLog({ name: 'recorder', level: 'silent' }),
  });
  compressor.useCodecs({ emergency: 'opus', outpatient: 'opus', inpatient: 'g711' });
  const part = compressor.wrap(
    {
      add: (segments) =>
        stored.push(...segments.map(({ data, isOpus }) => `${isOpus ? '+' : ''}${data.toString()}`)),
      close: (reason) => stored.push(reason),
      storedAtMs: () => undefined,
    },
    retentionClass,
    ({ data }) => data.toString() !== 'urgent',
  );
  return {
    clock,
    compressor,
    part,
    given,
    modes,
    stored,
    encoders,
    add: (...texts: string[]) => {
      part.add(texts.map((text) => ({ startWallMs: 0, durationMs: 2000, data: Buffer.from(text) })));
    },
    answer: () => encoders.at(-1)?.onEncoded(Buffer.from(given.shift()!.toUpperCase())),
  };
}

spec('the compressor', (it) => {
  it('keeps the order of Opus and G.711 segments, and closes the part after the last', () => {
    const { add, answer, part, stored } = openStage();
    add('a', 'urgent', 'b');
    part.close('ended');
    assert.equal(stored, []);
    answer();
    answer();
    assert.equal(stored, ['+A', 'urgent', '+B', 'ended']);
  });

  it('passes a class that has chosen G.711 on at once, without an encoder', () => {
    const { add, stored, encoders, compressor } = openStage('inpatient');
    add('a');
    assert.equal([stored, encoders, compressor.status], [['a'], [], { opusMs: 0, fallbackMs: 0 }]);
  });

  it('stores G.711 while the encoder gets no CPU, and Opus again once it has caught up', async () => {
    const { add, answer, clock, given, stored, compressor } = openStage();
    add('a');
    await clock.advance(400);
    add('b');
    assert.equal([given, stored], [['a'], []]);
    await clock.advance(600);
    add('c');
    assert.equal(stored, ['a', 'b', 'c']);
    answer();
    add('d');
    answer();
    await clock.advance(5000);
    assert.equal(stored, ['a', 'b', 'c', '+D']);
    assert.equal([compressor.status, compressor.alarms], [{ opusMs: 2000, fallbackMs: 6000 }, []]);
  });

  it('keeps 100 calls in Opus on a machine that is too slow for the compact mode, and returns to it', async () => {
    const { add, answer, clock, modes, compressor } = openStage();
    const costMs = { compact: 28, fast: 16 };
    let workedMs = 0;
    const record = async (intervalMs: number): Promise<void> => {
      for (let atMs = 0; atMs < 12_000; atMs += intervalMs) {
        add('a');
        await clock.advance(intervalMs);
        workedMs += intervalMs;
        while (modes[0] !== undefined && workedMs >= costMs[modes[0]]) {
          workedMs -= costMs[modes.shift()!];
          answer();
        }
        if (modes.length === 0) workedMs = 0;
      }
    };
    await record(20);
    await record(200);
    add('a');
    assert.equal([compressor.status.fallbackMs, modes], [0, ['compact']]);
  });

  it('uses the fast mode for most of a burst, as after a takeover', () => {
    const { add, modes } = openStage();
    add(...Array<string>(100).fill('a'));
    assert.equal([modes[0], modes[50], modes[99]], ['compact', 'fast', 'fast']);
  });

  it('stores G.711 with an alarm after the encoder has failed, and starts another after a minute', async () => {
    const { add, answer, clock, given, stored, encoders, compressor } = openStage();
    add('a', 'b');
    given.length = 0;
    encoders[0]?.onFailed(new Error('no libopus'));
    add('c');
    assert.equal([stored, encoders.length], [['a', 'b', 'c'], 1]);
    assert.equal(compressor.alarms, [{ code: 'recordingOpusFailed', detail: 'no libopus' }]);
    await clock.advance(60_000);
    add('d');
    answer();
    assert.equal([stored.at(-1), compressor.alarms], ['+D', []]);
  });

  it('gives up the waiting segments in G.711 when the recorder stops', () => {
    const { add, answer, part, stored, compressor } = openStage();
    add('a', 'b');
    part.close('interrupted');
    compressor.flush();
    answer();
    assert.equal(stored, ['a', 'b', 'interrupted']);
  });
});

spec("the encoder's process", { deadlineMs: 60_000 }, (it) => {
  it('answers in order at the lowest priority, and reports its crash once', async () => {
    const answers: (Buffer | Error)[] = [];
    const encode = startOpusProcess({
      onEncoded: (file) => answers.push(file),
      onFailed: (error) => answers.push(error),
    });
    const segments = [400, 800].map((hz) => toneFrame(hz, 'PCMA'));
    const modes = ['compact', 'fast'] as const;
    for (const [index, mode] of modes.entries()) encode(segments[index]!, mode);
    await waitFor('the encoder has answered', () => answers.length === 2, { deadlineMs: 50_000 });
    assert.equal(
      answers,
      segments.map((data, index) => encodeOpus(decodeALawPair(data), modes[index])),
    );
    const [pid = NaN] = readFileSync(`/proc/self/task/${String(process.pid)}/children`, 'utf8')
      .split(' ')
      .filter(
        (child) => child !== '' && readFileSync(`/proc/${child}/cmdline`, 'utf8').includes('opus-worker'),
      )
      .map(Number);
    assert.is(getPriority(pid), 19);
    process.kill(pid, 'SIGSEGV');
    await waitFor('the crash is reported', () => answers.length > 2);
    encode(segments[0]!, 'compact');
    await setImmediate();
    assert.equal(
      answers.slice(2).map((answer) => answer instanceof Error && answer.message.includes('SIGSEGV')),
      [true],
    );
  });
});
