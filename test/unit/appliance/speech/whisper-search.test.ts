import { bytesOf, HotwordBias } from '#appliance/speech/model/hotword-bias.js';
import {
  findPlausible,
  isMostlyReplies,
  isRecited,
  transcribe,
  type Decoder,
} from '#appliance/speech/model/whisper-search.js';
import { assert, spec } from '#test/support/spec.js';

const TEXTS = ['<|endoftext|>', '<start>', ',', '。', ...Array.from('眼夜骨科不要挂')];
const IDS = new Map(TEXTS.map((text, id) => [bytesOf(text), id]));

/** @param odds The probability of each whole transcript, whatever the prompt. */
function decoderOf(odds: Readonly<Record<string, number>>) {
  const runs: number[] = [];
  const logitsAfter = (ids: readonly number[]): Float32Array => {
    const written = ids.slice(ids.lastIndexOf(1) + 1).map((id) => TEXTS[id]);
    return Float32Array.from(TEXTS, (next) => {
      const fitting = Object.entries(odds).filter(([text]) =>
        (text + TEXTS[0]!).startsWith(written.join('') + next),
      );
      return Math.log(fitting.reduce((sum, [, probability]) => sum + probability, 1e-12));
    });
  };
  const decoder: Decoder<readonly number[]> = {
    tokens: TEXTS.map(bytesOf),
    start: [1, 1],
    tokensMax: 10,
    run(added, offset = 0, cache = []) {
      assert.ok(offset === 0 || added.length === 1, 'several tokens after a cache get wrong logits');
      runs.push(added.length);
      const all = [...cache.slice(0, offset), ...added];
      return Promise.resolve({ cache: all, logitsAt: (at) => logitsAfter(all.slice(0, offset + at + 1)) });
    },
  };
  return { decoder, runs };
}

async function hear(odds: Readonly<Record<string, number>>, replies: readonly string[]): Promise<string> {
  return (await transcribe(decoderOf(odds).decoder, new HotwordBias(IDS, replies), [], replies)).text;
}

spec("Whisper's search", (it) => {
  it('takes the likeliest expected reply, unless the free transcript is much likelier', async () => {
    assert.is(await hear({ 夜科: 0.8, 眼科: 0.15, 骨科: 0.12 }, ['骨科', '眼科']), '眼科');
    assert.is(await hear({ 夜科: 0.999, 眼科: 0.001 }, ['骨科', '眼科']), '夜科');
  });

  it('takes no reply that is only the beginning of the speech, or a part of a sentence', async () => {
    assert.is(await hear({ 夜科不要: 0.8, 眼科不要: 0.15 }, ['眼科']), '夜科不要');
    assert.is(await hear({ 不要眼科: 0.8, 眼科: 0.15 }, ['眼科']), '不要眼科');
  });

  it('drops a biased transcript that is very unlikely without the bias', async () => {
    const bias = Object.assign(new HotwordBias(IDS, []), { choose: () => TEXTS.indexOf('骨') });
    for (const [odds, found] of [
      [1e-3, '骨'],
      [1e-5, undefined],
    ] as const) {
      const { decoder } = decoderOf({ 夜: 1, 骨: odds });
      assert.is(
        await findPlausible(decoder, bias, await transcribe(decoder, new HotwordBias(IDS, []))),
        found,
      );
    }
  });

  it('takes a transcript for a reply if more than half of it is expected', () => {
    const texts = ['就第一个吧。', '周五上午', '中午上午', ''];
    assert.equal(
      texts.map((text) => isMostlyReplies(text, ['第一个', '周五', '上午'])),
      [true, true, false, false],
    );
  });

  it('tells a recited prompt from a reply that is repeated or has several values', () => {
    const texts = ['周六,周三,周四,周三,', '周三,周三,周三', '周三,上午。', '周三,周四,都行'];
    assert.equal(
      texts.map((text) => isRecited(text, ['周三', '周四', '周六', '上午'])),
      [true, false, false, false],
    );
  });

  it('checks a draft in one run, and decodes only from the first difference', async () => {
    const bias = new HotwordBias(IDS, []);
    const { ids } = await transcribe(decoderOf({ 要挂夜科: 1 }).decoder, bias);
    for (const [text, count] of [
      ['要挂夜科', 1],
      ['要挂眼科', 3],
    ] as const) {
      const { decoder, runs } = decoderOf({ [text]: 1 });
      assert.equal([(await transcribe(decoder, bias, ids)).text, runs.length], [text, count]);
    }
  });
});
