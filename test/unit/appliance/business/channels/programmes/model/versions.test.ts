import {
  continueSeries,
  judgeAnswer,
  seriesOf,
  withCurrentLimits,
} from '#appliance/business/channels/programmes/model/versions.js';
import { effectOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { AnswerLevel } from '#cluster/schema/questionnaire-codes.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { cases } from '#test/support/cases.js';

const option = (zh: string, level: AnswerLevel = 'normal') => ({ texts: { zh }, score: 0, level });
const TAKES: Question = { id: 'q', texts: { zh: '按时服药吗？' }, options: [option('是'), option('否')] };
const TYPO: Question = { ...TAKES, texts: { zh: '按时服要吗？' } };
const pressure = (from: number, changes: Partial<Question> = {}): Question => ({
  id: 'q',
  kind: 'number',
  texts: { zh: '高压？' },
  min: 50,
  max: 300,
  unit: 'mmHg',
  ranges: [{ from, to: 300, score: 0, level: 'emergency' }],
  ...changes,
});
const rating = (to: number, zh = '满意吗？'): Question => ({
  id: 'q',
  kind: 'rating',
  texts: { zh },
  ranges: [{ from: 1, to, score: 0, level: 'worrying' }],
});

cases<readonly [edited: Question, corrections: string[]]>(
  'whether an edit continues the series of a question, also in the version after it',
  ([edited, corrections]) => {
    const [first, draft] = [{ questions: [TYPO] }, { questions: [edited] }];
    const second = { ...draft, ...continueSeries(first, draft, corrections) };
    const third = { ...draft, ...continueSeries(second, draft, []) };
    return [seriesOf(third, edited) === seriesOf(first, TYPO), second.corrections];
  },
  [
    [
      'a changed flag does',
      [{ ...TYPO, options: [option('是'), option('否', 'worrying')] }, ['q']],
      [true, []],
    ],
    ['a new text does not', [TAKES, []], [false, []]],
    ['a new English text does not', [{ ...TYPO, texts: { ...TYPO.texts, en: 'Missed?' } }, []], [false, []]],
    ['swapped options do not', [{ ...TYPO, options: [option('否'), option('是')] }, []], [false, []]],
    ['a spelling correction does', [TAKES, ['q']], [true, ['q']]],
    [
      'a further option is no correction',
      [{ ...TAKES, options: ['是', '否', '有时'].map((zh) => option(zh)) }, ['q']],
      [false, []],
    ],
    ['another kind is no correction', [{ id: 'q', kind: 'yesNo', texts: TAKES.texts }, ['q']], [false, []]],
    ['another unit is no correction', [{ ...TAKES, unit: '次' }, ['q']], [false, []]],
  ],
);

const BRANCHING = pressure(0, { ranges: [{ from: 50, to: 139.9, score: 0, level: 'normal', next: 'end' }] });
const FLAGGED = [option('是', 'worrying'), option('否')];

cases<readonly [asked: Question, inForce: Question, value: string]>(
  'the level and the branch of an answer to a started questionnaire',
  ([asked, inForce, value]) => {
    const { questions } = withCurrentLimits({ questions: [asked] }, { questions: [inForce] });
    const { level, next = '' } = effectOf(questions[0]!, value);
    return `${level} ${next}`.trim();
  },
  [
    ['a lowered limit applies', [pressure(280), pressure(180), '180'], 'emergency'],
    ['a value just below it is normal', [pressure(280), pressure(180), '179.9'], 'normal'],
    ['the top of the range counts', [pressure(280), pressure(180), '300'], 'emergency'],
    ['a raised limit applies', [pressure(180), pressure(280), '220'], 'normal'],
    [
      'a reworded number has the new limit',
      [pressure(280), pressure(180, { texts: { zh: '收缩压？' } }), '220'],
      'emergency',
    ],
    [
      'a limit in another unit does not apply',
      [pressure(280), pressure(24, { unit: 'kPa' }), '120'],
      'normal',
    ],
    [
      'a removed question keeps its limit',
      [pressure(180), pressure(280, { id: 'other' }), '220'],
      'emergency',
    ],
    ['the branch stays that of the asked version', [BRANCHING, pressure(180), '139.9'], 'normal end'],
    ['the new version adds no branch', [pressure(180), BRANCHING, '120'], 'normal'],
    ['a new flag of a rating applies', [rating(1), rating(3), '3'], 'worrying'],
    ['the flag of a reworded rating does not apply', [rating(1), rating(3, '等得久吗？'), '3'], 'normal'],
    ['a new flag of an option applies', [TAKES, { ...TAKES, options: FLAGGED }, '1'], 'worrying'],
    [
      'a flag follows its option to another place',
      [TAKES, { ...TAKES, options: FLAGGED.toReversed() }, '1'],
      'worrying',
    ],
    [
      'the flag of an opposite question does not apply',
      [TAKES, { id: 'q', texts: { zh: '漏服过吗？' }, options: FLAGGED }, '1'],
      'normal',
    ],
  ],
);

cases<readonly [id: string, worryingScore: number | undefined]>(
  'the worrying total of a started questionnaire, whose own is 3',
  ([id, worryingScore]) =>
    withCurrentLimits(
      { questions: [TAKES], worryingScore: 3 },
      { questions: [{ ...TAKES, id }], ...(worryingScore && { worryingScore }) },
    ).worryingScore,
  [
    ['is raised for the same questions', ['q', 5], 5],
    ['is removed for the same questions', ['q', undefined], undefined],
    ['is not raised for other questions', ['other', 5], 3],
    ['is lowered for other questions', ['other', 2], 2],
  ],
);

cases<readonly [Question, AnswerLevel]>(
  'an earlier answer of 220 that is judged again',
  ([question, level]) =>
    judgeAnswer({ questions: [question] }, { questionId: 'q', value: '220', level }).level,
  [
    ['becomes an emergency under a lower limit', [pressure(180), 'normal'], 'emergency'],
    ['stays an emergency that has been raised', [pressure(280), 'emergency'], 'emergency'],
    ['loses a flag that has been removed', [pressure(280), 'worrying'], 'normal'],
    ["keeps triage's verdict if it is a remark", [{ id: 'q', texts: TAKES.texts }, 'worrying'], 'worrying'],
  ],
);
