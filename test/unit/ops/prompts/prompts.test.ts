import { holdMusic, RATE } from '#ops/tooling/prompts/melody.js';
import {
  chineseNumber,
  SPOKEN_MINUTES,
  SPOKEN_POSITIONS,
} from '#cluster/rules/speech/model/spoken-numbers.js';
import { allPrompts } from '#cluster/rules/speech/model/prompt-catalogue.js';
import { readWav, WAV_RATE, wavLengthMs, writeWav } from '#ops/prompts/wav.js';
import { writePcmWav } from '#test/support/pcm-wav.js';
import { assert, spec } from '#test/support/spec.js';

spec('prompts', (it) => {
  it('exist in both languages for every queue position and waiting time', () => {
    const prompts = allPrompts();
    for (const [id, { zh, en }] of Object.entries(prompts)) {
      assert.match(zh, /[\u4e00-\u9fff]/, id);
      assert.ok(en.length > 0, id);
    }
    assert.ok(`number-${String(SPOKEN_POSITIONS)}` in prompts);
    for (const minutes of SPOKEN_MINUTES) assert.ok(`wait-${String(minutes)}` in prompts);
  });

  it('use spoken Chinese numerals', () => {
    assert.equal([1, 10, 11, 20, 35, 99].map(chineseNumber), [
      '一',
      '十',
      '十一',
      '二十',
      '三十五',
      '九十九',
    ]);
  });

  it('include music on hold that loops without a click', () => {
    const samples = holdMusic();
    assert.ok(samples.length > 10 * RATE);
    assert.ok(Math.abs(samples[0] ?? 0) < 300 && Math.abs(samples.at(-1) ?? 0) < 300, 'no click');
    assert.ok(
      samples.some((value) => Math.abs(value) > 5000),
      'the music is audible',
    );
  });

  it('can be voice recordings in a format that rtpengine can play', () => {
    const tone = Int16Array.from({ length: WAV_RATE }, (_, at) => Math.round(8000 * Math.sin(at / 5)));
    const good = writePcmWav(tone);
    const played = writeWav(readWav(good));
    assert.is(wavLengthMs(played.length), 1000);
    const heard = readWav(played);
    assert.ok(
      heard.every((value, at) => Math.abs(value - (tone[at] ?? 0)) <= 256),
      'the audio is preserved',
    );
    assert.equal(writeWav(heard), played, 'a downloaded and re-uploaded file is unchanged');
    const change = (at: number, value: number): Buffer => {
      const file = Buffer.from(good);
      file.writeUInt16LE(value, at);
      return file;
    };
    const wrong: readonly (readonly [file: Buffer, output: RegExp])[] = [
      [Buffer.from('ID3 an mp3'), /not a WAV file/],
      [change(22, 2), /2 channels/],
      [change(24, 44_100), /sample rate is 44100 Hz/],
      [change(34, 8), /8-bit samples/],
      [writePcmWav(new Int16Array(0)), /lasts 0\.0 s/],
      [writePcmWav(new Int16Array(WAV_RATE * 121)), /lasts 121\.0 s/],
      [writePcmWav(new Int16Array(WAV_RATE).fill(300)), /it is silent/],
      [good.subarray(0, 30), /not a WAV file/],
    ];
    for (const [file, output] of wrong) assert.throws(() => readWav(file), output);
  });
});
