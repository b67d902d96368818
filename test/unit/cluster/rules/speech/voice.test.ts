import { HEAD_BYTES } from '#cluster/rules/speech/a-law-wav.js';
import type { ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { chineseNumber } from '#cluster/rules/speech/model/spoken-numbers.js';
import { valueWords } from '#cluster/rules/speech/model/value-words.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { readChinese } from '#ops/prompts/dictionary.js';
import { pinyinOf } from '#ops/tooling/prompts/zhuyin.js';
import { assert, spec } from '#test/support/spec.js';

const CLIP_BYTES = 1000;
const CLIPS = 'wu2 wu3 wu3. jiu2 jiu3 dian3. dan1 shan4 shan4. zhong4 ke1. zu2 cu4 sui1. en:9 en:a.m.'.split(
  ' ',
);

/** A voice in which each clip repeats one byte: its position in `CLIPS`. */
const voice = new Voice(
  {
    clips: Object.fromEntries(CLIPS.map((name, at) => [name, [at * CLIP_BYTES, CLIP_BYTES]])),
    characters: { wu3: '五', jiu3: '九', dian3: '点', dan1: '单', zu2: '卒', ke1: '科', sui3: '髓' },
    surnames: { 单: 'shan4' },
  },
  Buffer.concat(CLIPS.map((_, at) => Buffer.alloc(CLIP_BYTES, at))),
);

/** Returns the clips in the audio for a value. */
function clipsOf(value: ValueSegment, language: 'zh' | 'en' = 'zh'): string {
  const audio = voice.speakValues([value], language)?.toString('latin1', HEAD_BYTES) ?? '';
  return [...audio.matchAll(/(.)\1{499,}/gs)].flatMap(([run]) => CLIPS[run.charCodeAt(0)] ?? []).join(' ');
}

async function readingOf(text: string): Promise<string> {
  const tokens = (await readChinese(text)).filter(({ source }) => source !== '');
  return tokens.map(({ syllables, pauseMs }) => (pauseMs > 0 ? '|' : syllables.join(' '))).join(' ');
}

spec('spoken values', (it) => {
  it('are worded as people say them', () => {
    const cases: readonly (readonly [ValueSegment, zh: string, en: string])[] = [
      [{ kind: 'date', date: '2027-01-22' }, '一月 二十二号，星期五', 'Friday , January 22nd'],
      [{ kind: 'date', date: '2027-02-30' }, '二零二七，零二三零', '2 0 2 7 , 0 2 3 0'],
      [{ kind: 'time', time: '14:05' }, '下午 两点零五分', '2 oh 5 p.m.'],
      [{ kind: 'time', time: '12:30' }, '中午 十二点半', '12 30 p.m.'],
      [{ kind: 'time', time: '00:00' }, '凌晨 零点', '12 a.m.'],
      [{ kind: 'number', value: 2 }, '两', '2'],
      [{ kind: 'number', value: 2015 }, '两千零一十五', '2 thousand 15'],
      [{ kind: 'digits', digits: '13800138000' }, '幺三八，零零幺三，八零零零', '1 3 8 , 0 0 1 3 , 8 0 0 0'],
    ];
    for (const [value, zh, en] of cases)
      assert.equal([valueWords(value, 'zh'), valueWords(value, 'en')], [zh, en]);
    assert.equal([10, 110, 1001, 1010].map(chineseNumber), ['十', '一百一十', '一千零一', '一千零一十']);
  });

  it('change a third tone before another, and lengthen the end of a phrase', () => {
    assert.is(clipsOf({ kind: 'text', text: '五九点，五' }), 'wu2 jiu2 dian3. wu3.');
  });

  it('use the readings of surnames and of medical words', () => {
    assert.is(clipsOf({ kind: 'name', text: '单五' }), 'shan4 wu3.');
    assert.is(clipsOf({ kind: 'text', text: '单五' }), 'dan1 wu3.');
    assert.is(clipsOf({ kind: 'text', text: '卒中科' }), 'cu4 zhong4 ke1.');
  });

  it('use another tone if one was not recorded, and English words in an English flow', () => {
    assert.is(clipsOf({ kind: 'text', text: '髓' }), 'sui1.');
    assert.is(clipsOf({ kind: 'time', time: '09:00' }, 'en'), 'en:9 en:a.m.');
  });

  it('are limited in length, and absent if nothing can be read', () => {
    assert.ok(voice.speakValues([{ kind: 'text', text: '五'.repeat(9999) }], 'zh')!.length < 70 * CLIP_BYTES);
    assert.is(voice.speakValues([{ kind: 'name', text: '🙂 ' }], 'zh'), undefined);
  });
});

spec('Chinese text', (it) => {
  it('is read with the right tones of 一 and 不', async () => {
    assert.is(
      await readingOf('按一，一位，一天，十一月，不是'),
      'an4 yi1 | yi2 wei4 | yi4 tian1 | shi2 yi1 yue4 | bu2 shi4',
    );
  });

  it('is read by words, unless a reading is given', async () => {
    assert.is(await readingOf('银行 心脏 行[xing2]长𠮷科'), 'yin2 hang2 | xin1 zang4 | xing2 zhang3  ke1');
  });

  it('can contain numbers, times and letters', async () => {
    assert.is(
      await readingOf('１２０ 2位 8:30 CT'),
      'yao1 er4 ling2 | liang3 wei4 | ba1 dian3 ban4 | xi1 ti4',
    );
  });

  it('finds its recordings, whose folders are named in Zhuyin', () => {
    const names = 'ㄕ2 ㄧ ㄧㄡ3 ㄨㄥ ㄩㄢ4 ㄐㄩㄣ ㄒㄩㄥ ㄌㄩ4 ㄉㄨㄟ4 ㄓㄨㄥ ㄋㄧㄣ2 ㄉㄜ1'.split(' ');
    assert.is(
      names.map(pinyinOf).join(' '),
      'shi2 yi1 you3 weng1 yuan4 jun1 xiong1 lv4 dui4 zhong1 nin2 de5',
    );
  });
});
