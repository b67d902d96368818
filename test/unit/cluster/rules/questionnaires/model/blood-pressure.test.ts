import { isImpossiblePressure, type AskedValue } from '#cluster/rules/questionnaires/model/blood-pressure.js';
import { cases } from '#test/support/cases.js';

function answerOf(written: string): AskedValue {
  const [zh = '', value = ''] = written.split('=');
  return { question: { id: 'asked', kind: 'number', texts: { zh } }, value };
}

cases<readonly [string, string]>(
  'a blood pressure',
  ([first, second]) => isImpossiblePressure(answerOf(first), answerOf(second)),
  [
    ['is possible if the upper reading is greater', ['高压=99', '低压=98'], false],
    ['compares numbers, not texts', ['高压=120', '低压=80'], false],
    ['is impossible if the upper reading is smaller', ['高压=92', '低压=98'], true],
    ['is impossible if both are equal', ['收缩压=98', '舒张压=98'], true],
    ['may be asked for in the other order', ['舒张压=98', '收缩压=92'], true],
    ['is not judged after a skip', ['高压=', '低压=98'], false],
    ['is not compared with another measure', ['高血压几年了=9', '低压=98'], false],
    ['is not judged if a question names both parts', ['高压和低压之差=40', '低压=98'], false],
  ],
);
