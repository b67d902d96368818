/** One question of each kind, for the tests and the benchmark of automated calls. */
import type { Question } from '#cluster/schema/questionnaire.js';

const option = (zh: string, level: 'normal' | 'worrying' | 'emergency' = 'normal') => ({
  texts: { zh },
  score: level === 'normal' ? 0 : 3,
  level,
});

export const CALL_QUESTIONS = {
  wound: {
    id: 'wound',
    texts: { zh: '伤口恢复得怎么样？' },
    options: [
      option('恢复良好'),
      option('有点发痒'),
      option('比以前更红', 'worrying'),
      option('伤口裂开', 'emergency'),
    ],
  },
  medicine: {
    id: 'medicine',
    kind: 'yesNo',
    texts: { zh: '您是每天按时吃药吗？' },
  },
  pressure: {
    id: 'pressure',
    kind: 'number',
    texts: { zh: '最近一次的高压是多少？' },
    min: 60,
    max: 260,
    ranges: [{ from: 160, to: 260, score: 0, level: 'worrying' }],
  },
  care: { id: 'care', kind: 'rating', texts: { zh: '您对护士的服务满意吗？' } },
  remark: { id: 'remark', kind: 'comment', texts: { zh: '还有什么想告诉我们的吗？' } },
} as const satisfies Record<string, Question>;

/** The two questions of a blood pressure. */
export const PRESSURE_PAIR: readonly Question[] = [
  {
    ...CALL_QUESTIONS.pressure,
    id: 'systolic',
    unit: 'mmHg',
    texts: { zh: '高压是多少？', en: 'Upper reading?' },
    ranges: [{ from: 180, to: 260, score: 3, level: 'emergency' }],
  },
  { ...CALL_QUESTIONS.pressure, id: 'diastolic', unit: 'mmHg', texts: { zh: '低压是多少？' }, ranges: [] },
];
