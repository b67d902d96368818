import { effectOf, findValue, progressOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { assert, spec } from '#test/support/spec.js';

const texts = { zh: '题' };
const PRESSURE: Question = {
  id: 'pressure',
  kind: 'number',
  texts,
  min: 60,
  max: 260,
  unit: 'mmHg',
  ranges: [
    { from: 160, to: 219.9, score: 2, level: 'worrying' },
    { from: 220, to: 260, score: 3, level: 'emergency' },
    { from: 100, to: 139, score: 0, level: 'normal', next: 'remark' },
  ],
};
const RATING: Question = {
  id: 'rating',
  kind: 'rating',
  texts,
  ranges: [{ from: 1, to: 2, score: 0, level: 'worrying' }],
};
/** These two are as release 1.3 stores them in a plan. */
const CHOICE: Question = {
  id: 'choice',
  texts,
  options: [0, 1].map((score) => ({ texts: { zh: `选项${String(score)}` }, score, level: 'normal' })),
};
const REMARK: Question = { id: 'remark', texts, options: [] };
const YES_NO: Question = { id: 'resolved', kind: 'yesNo', texts };

spec('a questionnaire', { deadlineMs: 10_000 }, (it) => {
  it('accepts only the values that answer a question', () => {
    for (const [question, given, value] of [
      [PRESSURE, '60', '60'],
      [PRESSURE, ' ２６０ ', '260'],
      [PRESSURE, '0120.5', '120.5'],
      ...['59.9', '261', '120.55', '1e2', '120/80', ''].map((one) => [PRESSURE, one, undefined] as const),
      [RATING, '5', '5'],
      [RATING, '0', undefined],
      [YES_NO, '0', '0'],
      [YES_NO, '2', undefined],
      [CHOICE, '2', '2'],
      [CHOICE, '3', undefined],
      [CHOICE, '', undefined],
      [REMARK, ' a\u0000\u200Bb ', 'a b'],
    ] as const)
      assert.is(findValue(question, given), value, `${question.id} ${given}`);
  });

  it('flags both ends of a range, and no skipped question', () => {
    for (const [question, value, level] of [
      [PRESSURE, '159.9', 'normal'],
      [PRESSURE, '160', 'worrying'],
      [PRESSURE, '219.9', 'worrying'],
      [PRESSURE, '220', 'emergency'],
      [{ ...PRESSURE, ranges: [{ from: 0, to: 90, score: 0, level: 'worrying' }] }, '', 'normal'],
      [RATING, '2', 'worrying'],
      [RATING, '3', 'normal'],
    ] as const)
      assert.is(effectOf(question, value).level, level, `${question.id} ${value}`);
  });

  it('follows the branches, adds up the scores, and ends with an emergency', () => {
    const questionnaire = { questions: [PRESSURE, CHOICE, REMARK], worryingScore: 1 };
    for (const [values, expected] of [
      [[], ['pressure', 0, 'normal']],
      [['120'], ['remark', 0, 'normal', '120 mmHg']],
      [[''], ['choice', 0, 'normal']],
      [
        ['150', '2'],
        ['remark', 1, 'worrying', '150 mmHg', '选项1'],
      ],
      [['230'], [undefined, 3, 'emergency', '230 mmHg']],
      // The second answer was given before a corrected limit made the first an emergency.
      [
        ['230', '1'],
        [undefined, 3, 'emergency', '230 mmHg', '选项0'],
      ],
    ] as const) {
      const answers = values.map((value) => ({ questionId: '', value }));
      const { next, score, level, lines } = progressOf(questionnaire, answers);
      assert.equal([next?.id, score, level, ...lines.map(({ answer }) => answer)], [...expected]);
    }
  });
});
