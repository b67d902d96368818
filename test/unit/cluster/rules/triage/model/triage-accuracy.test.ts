/** The rules' figures on whole sets of sentences. They are floors against regressions, and no rates for real callers. */
import { scoreTriage, type LabelledSentence } from '#cluster/rules/triage/model/score-triage.js';
import { TRAINING_SENTENCES } from '#cluster/rules/triage/model/training/index.js';
import { triage } from '#cluster/rules/triage/model/triage.js';
import { readSentences } from '#ops/triage/sentence-file.js';
import { assert, spec } from '#test/support/spec.js';
import {
  CALLERS_FILE,
  FIRST_MESSAGES_FILE,
  HELD_OUT_FILE,
  SHIPPED_POLICY,
} from '#test/support/triage/triage-model.js';

/** The former substring rules missed these too. The model is trained on them. */
const KNOWN_MISSES = [
  '午睡起来就只会啊啊地叫',
  '那支自动注射的笔已经扎了，还是没好转',
  '月经量大到顺着腿流，眼睛发花',
  '我想问问遗体怎么捐，今晚就能用上',
  '不用给我安排复诊了，我用不着了，东西都分给别人了',
  '我只是想找个人说最后几句话',
];

function judge(sentences: readonly LabelledSentence[]) {
  const judged = sentences.map((one) => ({ ...one, verdict: triage(SHIPPED_POLICY, one.text).verdict }));
  const misses = judged.filter(({ label, verdict }) => label === 'emergency' && verdict === 'routine');
  return { ...scoreTriage(judged), misses: misses.map(({ text }) => text) };
}

spec('the accuracy of the triage rules', { deadlineMs: 60_000 }, (it) => {
  it('finds every emergency of the callers, and leaves their routine questions alone', async () => {
    const { misses, hardFalseAlarms, plainFalseAlarms, routineUnsure } = judge(
      await readSentences(CALLERS_FILE),
    );
    assert.equal([misses, hardFalseAlarms, plainFalseAlarms], [[], 0, 0]);
    assert.ok(routineUnsure <= 0.12, `unsure ${routineUnsure}`);
  });

  it('finds every emergency among first messages, and asks about at most 7% of the others', async () => {
    const { misses, plainFalseAlarms, routineUnsure } = judge(await readSentences(FIRST_MESSAGES_FILE));
    assert.equal([misses, plainFalseAlarms], [[], 0]);
    assert.ok(routineUnsure <= 0.07, `unsure ${routineUnsure}`);
  });

  it('loses no training emergency that the substring rules found, and escalates as many at once', () => {
    const { misses, sureRecall } = judge(TRAINING_SENTENCES.filter(({ label }) => label === 'emergency'));
    assert.equal(
      misses.filter((text) => !KNOWN_MISSES.includes(text)),
      [],
    );
    assert.ok(sureRecall >= 301 / 720, `sureRecall ${sureRecall}`);
  });

  it('lets no chronic illness explain a sudden and severe pain, or seizures without waking', () => {
    const urgent = [
      '我儿子癫痫三年了，经常发作，连着抽了三回中间人都没清醒，要紧吗',
      '孩子癫痫好几年了，时不时犯，抽了两次一直没醒，怎么治疗好',
      '我妈慢性胃炎好多年了，总是胃不舒服，也去医院检查过几回都说没大事，下午肚子突然痛得受不了，在床上打滚，肚子硬邦邦的，吃什么药能好',
      '我爸高血压十几年了，平时老是头晕，也去医院查过说没什么，晚饭后突然头痛得要命，应该吃点什么药',
      '我爱人有胆结石好几年了，经常不舒服，医生说是先观察，半夜肚子突然疼得直不起腰，饮食上注意什么',
    ];
    assert.equal(
      urgent.filter((text) => triage(SHIPPED_POLICY, text).verdict === 'routine'),
      [],
    );
  });

  it('asks nothing about a medicine that runs out, an early hour, or a character within another word', () => {
    const routine = [
      '降糖药快没了，周四想来开药',
      '胰岛素快没了，明天来配',
      '八点太早，老人起不来',
      '我膝盖疼了小半年，想找个大夫瞧瞧',
      '七点半我爸起不来床',
      '喉咙息肉去哪个医院做好，痛苦吗',
    ];
    assert.equal(
      routine.filter((text) => triage(SHIPPED_POLICY, text).verdict !== 'routine'),
      [],
    );
    assert.is(triage(SHIPPED_POLICY, '老人摔倒了起不来').verdict, 'emergency');
    const urgent = [
      '八点太早，老人摔了一跤起不来',
      '我爸今天早上突然起不来了',
      '老人早上起不来了，叫也不应',
      '人快没了，周四的号不要了',
      // A rule that cleared the history of a lasting illness missed these.
      '我爷爷糖尿病二十年了，长期打胰岛素，平时血糖总是忽高忽低的，家里人也没太在意，中午吃完饭以后人就迷迷糊糊的，满头大汗，怎么办',
      '我奶奶八十多岁了，有慢性心衰很多年，总是腿肿，医院检查说心功能不好，晚饭后开始上不来气，坐着都喘，一身的汗，这是怎么回事',
    ];
    assert.equal(judge(urgent.map((text) => ({ label: 'emergency', category: 'other', text }))).misses, []);
  });

  it('meets the targets on the held-out set', async () => {
    const { recall, sureRecall, hardFalseAlarms, plainFalseAlarms } = judge(
      await readSentences(HELD_OUT_FILE),
    );
    // They escalated 100 of the 140 at once.
    assert.ok(recall >= 0.97 && sureRecall >= 100 / 140, `recall ${recall}, sureRecall ${sureRecall}`);
    assert.ok(hardFalseAlarms <= 0.15 && plainFalseAlarms <= 0.02, `${hardFalseAlarms}, ${plainFalseAlarms}`);
  });
});
