/** Plays one natural reply to one question of a programme's call, and says how the call has read it. */
import { readFileSync } from 'node:fs';
import type { World } from '#appliance/business/channels/programmes/call/model/dialogue-types.js';
import { advance } from '#appliance/business/channels/programmes/call/model/dialogue.js';
import { answerText, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { projectRoot } from '../project-files.js';
import { readings } from '../readings.js';

const number = (zh: string, min: number, max: number, unit = ''): Question => ({
  id: 'asked',
  kind: 'number',
  texts: { zh },
  min,
  max,
  unit,
});
const plain = (kind: 'yesNo' | 'rating', zh: string): Question => ({ id: 'asked', kind, texts: { zh } });
const choice = (zh: string, ...labels: readonly string[]): Question => ({
  id: 'asked',
  texts: { zh },
  options: labels.map((label) => ({ texts: { zh: label }, score: 0, level: 'normal' })),
});

export const REPLY_QUESTIONS = {
  systolic: number('您今天的收缩压（高压）是多少？', 50, 300, 'mmHg'),
  diastolic: number('您今天的舒张压（低压）是多少？', 30, 200, 'mmHg'),
  glucose: number('您今天的空腹血糖是多少？', 1, 35, 'mmol/L'),
  weight: number('您现在的体重是多少公斤？', 25, 200, 'kg'),
  temperature: number('您今天的体温是多少？', 34, 43, '℃'),
  pain: number('0分是不疼，10分是最疼，您现在的疼痛是几分？', 0, 10),
  medicine: plain('yesNo', '您每天按医嘱服药吗？'),
  missed: plain('yesNo', '您最近一周漏服过药吗？'),
  dizzy: plain('yesNo', '您最近有头晕或头痛吗？'),
  redness: plain('yesNo', '伤口有没有红肿或者流脓？'),
  rating: plain('rating', '请为这次就诊打分，1分到5分。'),
  wound: choice('您的伤口现在怎么样？', '干燥', '有渗液', '红肿'),
  visit: choice('下次复诊您想用哪种方式？', '到院门诊', '视频问诊', '电话随访'),
  adherence: choice('您每天按医嘱服药吗？', '是', '不是'),
  swelling: choice('脚踝或小腿肿吗？', '不肿', '有一点', '很明显'),
  symptoms: choice('您最近有没有不舒服？', '没有', '有时头晕或头痛', '现在胸痛、说话不清或半身无力'),
} as const;

export type NaturalReply = readonly [question: keyof typeof REPLY_QUESTIONS, words: string, right: string];

export const NATURAL_REPLIES = JSON.parse(
  readFileSync(`${projectRoot}/test/support/speech/follow-up-replies.json`, 'utf8'),
) as Readonly<Record<'tuning' | 'heldOut' | 'blind', readonly NaturalReply[]>>;

export interface Reading {
  /** The value, or one of `skip`, `later`, `stop`, `wait`, `repeat` and `unclear`, or another ending of the call. */
  readonly reading: string;
  /** The value is stored without a read-back. */
  readonly isStored: boolean;
}

function nameOf(question: Question, value: string): string {
  if (value === '') return 'skip';
  if (kindOf(question) === 'yesNo') return value === '1' ? 'yes' : 'no';
  return kindOf(question) === 'choice' ? answerText(question, value, 'zh') : value;
}

export function playReply(asked: NaturalReply[0], text: string): Reading {
  const question = REPLY_QUESTIONS[asked];
  const world: World = {
    step: { kind: 'question', question, maySkip: kindOf(question) === 'number' },
    programme: { kind: 'clinical', patientName: '王建国' },
    hospital: { name: '市第一医院', number: '01065129000' },
    canListen: true,
    isLineNeeded: false,
    year: 2027,
    readings,
  };
  const open = { stage: 'question', questionId: question.id, misses: 0, turns: 0 } as const;
  const move = advance(open, { kind: 'words', text }, world);
  if (move.kind !== 'say')
    return { reading: move.kind === 'answer' ? nameOf(question, move.value) : move.kind, isStored: true };
  const { unconfirmed, misses } = move.dialogue;
  const wish = unconfirmed?.kind === 'wish' && unconfirmed.wish.replace(/doNotCall|declined/, 'stop');
  const repair = misses > 0 ? 'unclear' : move.turn.speech.length > 0 ? 'wait' : 'repeat';
  const reading =
    unconfirmed?.kind === 'answer'
      ? nameOf(question, unconfirmed.value)
      : wish || (move.ending?.outcome ?? repair);
  return { reading, isStored: false };
}
