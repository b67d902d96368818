import {
  listExpected,
  readKeyedAnswer,
  readSpokenAnswer,
  type HeardAnswer,
} from '#appliance/business/channels/programmes/call/model/read-spoken-answer.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { cases } from '#test/support/cases.js';
import { readings } from '#test/support/readings.js';
import { CALL_QUESTIONS } from '#test/support/speech/call-questions.js';

const { wound, medicine, pressure, care } = CALL_QUESTIONS;
const temperature: Question = { ...pressure, min: 34, max: 43 };
const written = (heard: HeardAnswer | undefined): string =>
  heard ? `${heard.value} ${heard.certainty}` : 'none';

cases<readonly [Question, string, string?]>(
  'a spoken answer',
  ([question, text, asExpected]) =>
    written(readSpokenAnswer(question, { text, ...(asExpected && { asExpected }) }, readings)),
  [
    ['is sure if it is the label', [wound, '嗯，恢复良好。'], '1 sure'],
    ['may sound like it', [wound, '回复两号'], '1 doubtful'],
    ['may contain it', [wound, '就是伤口有点发痒啊医生'], '2 doubtful'],
    ['may be a part of it', [wound, '更红了'], '3 doubtful'],
    ['may be its position', [wound, '第二个'], '2 doubtful'],
    ['may be its key', [wound, '按三'], '3 doubtful'],
    ['is none if it is negated', [wound, '没有伤口裂开'], 'none'],
    [
      'may begin a negative label',
      [{ ...wound, options: [{ ...wound.options[0], texts: { zh: '没有发红' } }] }, '没有'],
      '1 doubtful',
    ],
    ['is none if it is about something else', [wound, '今天天气不错'], 'none'],
    ['is doubtful if only the bias has it', [care, '买鱼', '满意'], '4 doubtful'],
    ['is doubtful if the bias disagrees', [care, '满意', '不满意'], '4 doubtful'],
    ['is sure if the bias agrees', [care, '不满意', '不满意。'], '2 sure'],
    ['keeps the degree of a rating', [care, '很不满意'], '1 sure'],
    ['may use other words for a rating', [care, '很满意'], '5 doubtful'],
    ['may use mild ones', [care, '不太满意'], '2 doubtful'],
    ['may give its points', [care, '三分'], '3 doubtful'],
    ['is none if it asks back', [care, '满意吗？'], 'none'],
    ['is a sure yes in two syllables', [medicine, '是的'], '1 sure'],
    ['is a doubtful one in one', [medicine, '是'], '1 doubtful'],
    ['is a doubtful one in other words', [medicine, '没问题'], '1 doubtful'],
    ['is a doubtful one with more words', [medicine, '对每天都吃'], '1 doubtful'],
    ['is a doubtful no with a hedge', [medicine, '应该不会'], '0 doubtful'],
    ['is a sure no', [medicine, '不是'], '0 sure'],
    ['is a doubtful no with a verb', [medicine, '没吃'], '0 doubtful'],
    ['is no no if the callee does not know', [medicine, '不记得了'], 'none'],
    ['is never sure of a number', [pressure, '135'], '135 doubtful'],
    ['reads numerals', [pressure, '高压一百三十五'], '135 doubtful'],
    ['reads a short hundred', [pressure, '一百三'], '130 doubtful'],
    ['reads a zero', [pressure, '一百零五'], '105 doubtful'],
    ['reads a decimal', [temperature, '三十七度一'], '37.1 doubtful'],
    ['takes its part of a blood pressure', [pressure, '135，85'], '135 doubtful'],
    ['takes an estimate that is close', [pressure, '一百三十多'], '130 doubtful'],
    ['takes the top of an alarming range', [pressure, '一百七八'], '180 doubtful'],
    ['takes no other range', [pressure, '一百二三'], 'none'],
    ['takes no estimate', [pressure, '一百多'], 'none'],
    ['takes no impossible number', [pressure, '三十五'], 'none'],
  ],
);

cases<readonly [Question, string]>('a keyed answer', (given) => written(readKeyedAnswer(...given)), [
  ['is a position', [wound, '4'], '4 sure'],
  ['is none beyond the last', [wound, '5'], 'none'],
  ['is a yes on 1', [medicine, '1'], '1 sure'],
  ['is a no on 2', [medicine, '2'], '0 sure'],
  ['is a number', [pressure, '135'], '135 sure'],
  ['may have a decimal', [temperature, '375'], '37.5 doubtful'],
  ['is none if it is empty', [pressure, ''], 'none'],
]);

cases<Question>('the expected replies', listExpected, [
  ['are the labels', care, ['很不满意', '不满意', '一般', '满意', '非常满意']],
  ['are none at a yes or no', medicine, []],
  ['include no yes', { ...wound, options: [{ ...wound.options[0], texts: { zh: '没问题' } }] }, []],
]);
