/** The templates of programmes. No clinician has reviewed them, and they are not medical advice. Pure. */
import type { AnswerLevel } from '#cluster/schema/questionnaire-codes.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Plan } from '../schemas.js';

function option(
  zh: string,
  en: string,
  score = 0,
  level: AnswerLevel = 'normal',
): NonNullable<Question['options']>[number] {
  return { texts: { zh, en }, score, level };
}

const OTHER_COMPLAINTS: Question = {
  id: 'other',
  texts: { zh: '您还有其他不舒服吗？', en: 'Is anything else troubling you?' },
  options: [],
};

const HEART_FAILURE: Plan = {
  name: '心力衰竭出院随访 Heart failure',
  department: '',
  trigger: 'discharge',
  hisDepartments: [],
  diagnoses: ['I50'],
  days: [3, 14, 30],
  validDays: 3,
  channels: ['link', 'call', 'agent'],
  worryingScore: 3,
  questions: [
    {
      id: 'breath',
      texts: { zh: '您现在有气短吗？', en: 'Are you short of breath?' },
      options: [
        option('没有', 'No'),
        option('活动时有', 'When I am active', 1),
        option('比出院时加重', 'More than at discharge', 2, 'worrying'),
        option('休息时也喘，或有胸痛', 'Even at rest, or I have chest pain', 3, 'emergency'),
      ],
    },
    {
      id: 'weight',
      texts: { zh: '最近三天体重增加了吗？', en: 'Have you gained weight in the last three days?' },
      options: [
        option('没有', 'No'),
        option('不到两公斤，或没有称', 'Less than 2 kg, or I have not weighed myself', 1),
        option('两公斤以上', '2 kg or more', 2, 'worrying'),
      ],
    },
    {
      id: 'swelling',
      texts: { zh: '脚踝或小腿肿吗？', en: 'Are your ankles or legs swollen?' },
      options: [option('不肿', 'No'), option('有一点', 'A little', 1), option('很明显', 'Clearly', 2)],
    },
    {
      id: 'medicine',
      texts: { zh: '您每天按医嘱服药吗？', en: 'Do you take your medicines every day as prescribed?' },
      options: [{ ...option('是', 'Yes'), next: 'other' }, option('不是', 'No', 1)],
    },
    {
      id: 'reason',
      texts: { zh: '没有按时服药的原因是什么？', en: 'Why not?' },
      options: [
        option('有时忘记', 'I sometimes forget'),
        option('药吃完了', 'I have run out', 0, 'worrying'),
        option('服药后不舒服', 'They make me feel unwell', 0, 'worrying'),
      ],
    },
    OTHER_COMPLAINTS,
  ],
};

const JOINT_REPLACEMENT: Plan = {
  name: '关节置换术后随访 Joint replacement',
  department: '',
  trigger: 'discharge',
  hisDepartments: [],
  diagnoses: ['M16', 'M17'],
  days: [2, 7, 30],
  validDays: 3,
  channels: ['link', 'call', 'agent'],
  worryingScore: 3,
  questions: [
    {
      id: 'chest',
      texts: {
        zh: '您有突然的胸痛或呼吸困难吗？',
        en: 'Do you have sudden chest pain or trouble breathing?',
      },
      options: [option('没有', 'No'), option('有', 'Yes', 3, 'emergency')],
    },
    {
      id: 'wound',
      texts: { zh: '伤口情况怎么样？', en: 'How is the wound?' },
      options: [
        { ...option('干燥，不红', 'Dry, and not red'), next: 'calf' },
        option('有点红', 'A little red', 1),
        option('红肿或有渗液', 'Red and swollen, or leaking', 2, 'worrying'),
      ],
    },
    {
      id: 'fever',
      texts: { zh: '体温超过三十八度吗？', en: 'Is your temperature above 38 °C?' },
      options: [option('没有', 'No'), option('超过', 'Yes', 2, 'worrying')],
    },
    {
      id: 'calf',
      texts: { zh: '小腿有新出现的肿痛吗？', en: 'Is your calf newly swollen or painful?' },
      options: [option('没有', 'No'), option('有', 'Yes', 2, 'worrying')],
    },
    {
      id: 'pain',
      texts: { zh: '疼痛控制得怎么样？', en: 'How well is your pain controlled?' },
      options: [
        option('很好', 'Well'),
        option('还能忍受', 'Bearable', 1),
        option('影响睡眠', 'It keeps me awake', 3),
      ],
    },
    OTHER_COMPLAINTS,
  ],
};

function rating(id: string, zh: string, en: string): Question {
  return { id, kind: 'rating', texts: { zh, en }, ranges: [{ from: 1, to: 2, score: 0, level: 'worrying' }] };
}

/** A relative may read or hear these questions, so none of them mentions a visit or a stay. */
const OUTPATIENT: Plan = {
  name: '门诊满意度 Outpatient satisfaction',
  purpose: 'satisfaction',
  department: '',
  trigger: 'visit',
  hisDepartments: [],
  diagnoses: [],
  percent: 20,
  restDays: 30,
  days: [1],
  validDays: 3,
  channels: ['link', 'call'],
  questions: [
    rating('overall', '您对我院的服务总体满意吗？', 'How would you rate our hospital overall?'),
    rating(
      'doctor',
      '您对医生的沟通和解释满意吗？',
      'How would you rate the way our doctors explain things?',
    ),
    rating('waiting', '您对等候时间满意吗？', 'How would you rate our waiting times?'),
    rating('place', '您对医院的环境和指引满意吗？', 'How would you rate our premises and signs?'),
    { id: 'remark', kind: 'comment', texts: { zh: '您有什么建议？', en: 'What could we do better?' } },
  ],
};

const INPATIENT: Plan = {
  ...OUTPATIENT,
  name: '住院满意度 Inpatient satisfaction',
  trigger: 'discharge',
  percent: 100,
  days: [2],
  validDays: 5,
  questions: OUTPATIENT.questions.with(
    2,
    rating('nursing', '您对护士的服务满意吗？', 'How would you rate the service of our nurses?'),
  ),
};

function pressure(
  id: string,
  texts: Question['texts'],
  [min, max]: readonly [number, number],
  ...ranges: readonly (readonly [from: number, to: number, level: AnswerLevel])[]
): Question {
  const flags = ranges.map(([from, to, level]) => ({ from, to, score: 0, level }));
  return { id, kind: 'number', texts, min, max, unit: 'mmHg', ranges: flags };
}

const HYPERTENSION: Plan = {
  name: '高血压季度随访 Hypertension',
  purpose: 'clinical',
  department: '',
  trigger: 'list',
  hisDepartments: [],
  diagnoses: [],
  days: [0],
  everyDays: 90,
  validDays: 7,
  channels: ['link', 'call', 'agent'],
  reportsUnreached: true,
  questions: [
    {
      id: 'symptoms',
      texts: { zh: '您最近有没有不舒服？', en: 'Have you felt unwell recently?' },
      options: [
        option('没有', 'No'),
        option('有时头晕或头痛', 'Sometimes dizzy, or a headache', 1, 'worrying'),
        option(
          '现在胸痛、说话不清或半身无力',
          'Chest pain, slurred speech or a weak side now',
          3,
          'emergency',
        ),
      ],
    },
    pressure(
      'systolic',
      { zh: '最近一次测的高压是多少？', en: 'What was your last upper reading?' },
      [50, 300],
      [50, 89.9, 'worrying'],
      [160, 179.9, 'worrying'],
      [180, 300, 'emergency'],
    ),
    pressure(
      'diastolic',
      { zh: '低压是多少？', en: 'And the lower reading?' },
      [30, 200],
      [100, 119.9, 'worrying'],
      [120, 200, 'emergency'],
    ),
    ...HEART_FAILURE.questions.slice(3),
  ],
};

/** In the order in which they are offered. */
export const EXAMPLE_PLANS: ReadonlyMap<string, Plan> = new Map([
  ['example-outpatient', OUTPATIENT],
  ['example-inpatient', INPATIENT],
  ['example-hypertension', HYPERTENSION],
  ['example-heart-failure', HEART_FAILURE],
  ['example-joint-replacement', JOINT_REPLACEMENT],
]);
