/**
 * Has a speech recogniser transcribe the Mandarin voice, and espeak-ng for comparison. The figures are in
 * docs/adr/0064-joined-mandarin-speech.md.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import type { ValueSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { valueWords } from '#cluster/rules/speech/model/value-words.js';
import { Voice } from '#cluster/rules/speech/voice.js';
import { readChinese } from '#ops/prompts/dictionary.js';
import { errorRateOf, transcribe } from '#test/support/interop/whisper.js';
import { BUILT_IN_PROMPTS } from '#test/support/panel/open-prompt-store.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const SENTENCES = [
  '查询预约请按二，用药咨询请按三，人工服务请按零。您的预约已经取消。如果不想继续等待，我们会按您的排队顺序给您回电。',
  '您输入的信息与登记的信息不一致。自助服务暂时无法使用。该科室现在不在服务时间，请在工作时间再来电。预计还要等待约十五分钟。',
];

const appointment = (date: string, time: string, department: string, doctor: string): ValueSegment[] => [
  { kind: 'date', date },
  { kind: 'time', time },
  { kind: 'text', text: department },
  { kind: 'name', text: doctor },
];
const VALUES = [
  [
    ...appointment('2027-01-05', '08:15', '神经内科', '王建国'),
    ...appointment('2027-10-24', '16:00', '眼科', '李明'),
  ],
  [
    ...appointment('2027-04-11', '10:30', '骨科', '张伟'),
    ...appointment('2027-09-30', '19:20', '口腔科', '陈晓红'),
  ],
];

spec('the Mandarin voice', { deadlineMs: 600_000 }, (it) => {
  it('is recognised much better than espeak-ng', async (t) => {
    const folder = makeFolder(t);
    const voice = await Voice.load(BUILT_IN_PROMPTS);
    const clips: { file: string; text: string }[] = [];
    const add = (name: string, text: string, wav: Buffer | undefined): void => {
      const [joined, espeak] = [`${folder}/joined-${name}.wav`, `${folder}/espeak-${name}.wav`];
      writeFileSync(joined, wav ?? '');
      execFileSync('espeak-ng', ['-v', 'cmn-latn-pinyin', '-s', '150', '-w', espeak, text]);
      clips.push({ file: joined, text }, { file: espeak, text });
    };
    for (const [at, text] of SENTENCES.entries())
      add(`sentences-${String(at)}`, text, voice.speak(await readChinese(text)));
    for (const [at, values] of VALUES.entries())
      add(
        `values-${String(at)}`,
        values.map((value) => valueWords(value, 'zh')).join('，'),
        voice.speakValues(values, 'zh'),
      );

    const scores = transcribe(clips);
    const errorRate = (name: string): number => errorRateOf(scores, name, 'syllableErrors');
    for (const kind of ['sentences', 'values']) {
      const [joined, espeak] = [errorRate(`joined-${kind}`), errorRate(`espeak-${kind}`)];
      assert.ok(
        joined < 0.15 && joined < espeak / 2,
        `${kind}: ${String(joined)}, espeak-ng ${String(espeak)}`,
      );
    }
  });
});
