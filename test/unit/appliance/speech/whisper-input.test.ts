import { bytesOf, HotwordBias } from '#appliance/speech/model/hotword-bias.js';
import { logMel } from '#appliance/speech/model/log-mel.js';
import { assert, spec } from '#test/support/spec.js';

const TEXTS = ['李', '小', '晓', '梅', '骨', '科', '骨科', ',', '。'];
const biasOf = (hotwords: readonly string[]): HotwordBias =>
  new HotwordBias(new Map(TEXTS.map((text, id) => [bytesOf(text), id])), hotwords);

spec("Whisper's input", (it) => {
  it('has a tone in its mel band, and silence 80 dB below it', () => {
    const tone = Float32Array.from({ length: 1600 }, (_, n) => Math.sin((2 * Math.PI * 1000 * n) / 16_000));
    const mel = logMel(tone, 80, 10);
    const frame = mel.filter((_, at) => at % 20 === 5);
    assert.is(frame.indexOf(Math.max(...frame)), 26);
    assert.is((Math.max(...mel) - mel[19]!).toFixed(3), '2.000');
  });

  it('has the first hotwords in a prompt of limited length, without those that it cannot spell', () => {
    const { prompt } = biasOf(['骨科', '李堃', '李晓梅', ...Array<string>(500).fill('小李')]);
    assert.equal(
      prompt.slice(-6).map((id) => TEXTS[id]),
      ['李', '晓', '梅', ',', '骨科', '。'],
    );
    assert.ok(prompt.length <= 110);
  });

  it('continues a hotword where the model is in doubt, but not where it is sure', () => {
    const choose = (written: string, lead: number) => {
      const logits = Float32Array.from(TEXTS, (text) => (text === '小' ? lead : 0));
      return TEXTS[biasOf(['李晓梅']).choose(logits, bytesOf(written))];
    };
    assert.equal([choose('找李', 3), choose('找李', 6), choose('找', 3)], ['晓', '小', '小']);
  });
});
