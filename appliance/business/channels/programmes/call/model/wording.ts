/** What a programme's automated call says, in Mandarin. Before the questions, nothing names the visit or the programme. Pure. */
import { prompt, say, type CallQuestion } from '#cluster/rules/callees/model/call-turn.js';
import { answerText, effectOf, kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { SpeechSegment } from '#cluster/rules/speech/model/speech-segment.js';
import { chineseNumber } from '#cluster/rules/speech/model/spoken-numbers.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Dialogue, Outcome, Unconfirmed, Wish, World } from './dialogue-types.js';
import { keyedChoices, listExpected } from './read-spoken-answer.js';

type Speech = readonly SpeechSegment[];

export const KEYS = { person: '0', wrongNumber: '3', declined: '9' } as const;

const WAIT_MS = 8000;
/** For fetching the patient or a notebook. */
export const LONG_WAIT_MS = 30_000;
/** One more than the longest number has, so that the end key always follows it. */
const NUMBER_DIGITS = 6;

const CLOSINGS: Readonly<Record<Outcome | 'done' | 'worrying', string>> = {
  done: '问题问完了，感谢您的配合。',
  worrying: '问题问完了。工作人员会尽快与您联系。如感到不适，请立即就医。',
  later: '好的，我们改时间再联系您。',
  noAnswer: '我们改时间再联系。',
  relative: '好的，我们另行联系本人。',
  needsPerson: '抱歉，这次先到这里。如有需要，请致电医院。',
  unconfirmedFlag: '工作人员会尽快与您联系。如感到不适，请立即就医。',
  doubt: '好的，我们会请工作人员与您联系。',
  died: '请节哀。非常抱歉打扰了您。',
  wrongNumber: '抱歉打扰了，我们会更正。',
  doNotCall: '好的，已为您登记。',
  declined: '好的，已为您登记。',
};

/** For the nurse who gets the ticket. */
export const NOTES: Readonly<Record<Wish | 'person' | 'emergency' | 'pressure', string>> = {
  died: '接听人似乎说患者已去世，未经确认。The callee seems to say that the patient has died. Not confirmed.',
  wrongNumber:
    '接听人似乎说打错了，未经确认。The callee seems to say that the number is wrong. Not confirmed.',
  doNotCall: '接听人似乎要求不再来电，未经确认。The callee seems to ask for no more calls. Not confirmed.',
  declined: '接听人似乎不愿参加，未经确认。The callee seems to decline. Not confirmed.',
  person: '接听人要求人工联系。The callee asks for a person.',
  pressure:
    '两次报出的低压都不低于高压，未予记录。The lower reading was twice not below the upper, and is not recorded.',
  emergency: '通话已转至急症坐席，问卷未完成。The call went to the emergency seats before the last question.',
};

export function closing(outcome: keyof typeof CLOSINGS): Speech {
  return [say(CLOSINGS[outcome]), prompt('dialerGoodbye')];
}

export function introduction({ hospital, programme, canListen }: World): Speech {
  const purpose = programme.kind === 'clinical' ? '健康随访' : '服务满意度调查';
  return [
    say(
      `您好，这里是${hospital.name || '医院'}的${purpose}。这是自动语音电话，不涉及任何费用。如需核实，请拨打`,
    ),
    { kind: 'digits', digits: hospital.number },
    prompt('ivrEmergencyStar'),
    ...(canListen ? [say('您可以直接说，也可以按键。')] : []),
  ];
}

function patientIn({ programme }: World): SpeechSegment {
  return programme.kind === 'clinical'
    ? { kind: 'name', text: programme.patientName }
    : say('我们要联系的人');
}

export function readBack(unconfirmed: Unconfirmed, world: World): Speech {
  if (unconfirmed.kind === 'answer')
    return world.step.kind === 'question'
      ? [prompt('ivrYouSaid'), say(`${answerText(world.step.question, unconfirmed.value, 'zh')}。`)]
      : [];
  const wishes: Readonly<Record<Wish, Speech>> = {
    died: [say('非常抱歉，请允许我们确认一下。您是说，'), patientIn(world), say('已经离世。')],
    wrongNumber: [say('您是说，这不是'), patientIn(world), say('的号码。')],
    doNotCall: [say('您希望医院不再向这个号码发送提醒和随访。')],
    declined: [say('您希望不再接到这类电话。')],
  };
  return wishes[unconfirmed.wish];
}

function askQuestion(question: Question, isKeyed: boolean): CallQuestion {
  const [kind, text] = [kindOf(question), say(question.texts.zh)];
  if (kind === 'comment')
    return { speech: [text, say('请直接说。如果没有，请按一。')], waitMs: WAIT_MS, digits: 1 };
  if (kind === 'number') {
    const how = `${isKeyed ? '请' : '请说出数字，或者'}输入数字，按井号键结束。不清楚，请直接按井号键。`;
    return { speech: [text, say(how)], waitMs: WAIT_MS, digits: NUMBER_DIGITS };
  }
  const choices = keyedChoices(question);
  return {
    speech: [text, ...choices.map(({ texts }, at) => say(`${texts.zh}，请按${chineseNumber(at + 1)}。`))],
    waitMs: WAIT_MS,
    digits: 1,
    expected: listExpected(question),
    emergencyKeys: choices.flatMap(({ level }, at) => (level === 'emergency' ? at + 1 : [])).join(''),
  };
}

/** Returns the question that is open in this state. */
export function questionOf(
  { stage, unconfirmed, misses, hasRelative }: Dialogue,
  world: World,
): CallQuestion {
  const { step, canListen } = world;
  const isKeyed = !canListen || misses > 0;
  const plain = (...speech: Speech): CallQuestion => ({ speech, waitMs: WAIT_MS, digits: 1 });
  if (unconfirmed !== undefined) {
    const isAlarming =
      unconfirmed.kind === 'answer' &&
      step.kind === 'question' &&
      effectOf(step.question, unconfirmed.value).level === 'emergency';
    const words = isKeyed ? '对吗？对请按一，不对请按二。' : '对吗？对，请说没错，或者按一。不对请按二。';
    return { ...plain(say(words)), isAlarming, emergencyKeys: isAlarming ? '1' : '' };
  }
  if (stage === 'convenient')
    return plain(
      say('请问现在方便回答几个问题吗？方便请按一，稍后再打请按二，打错了请按三，不再接听这类电话请按九。'),
    );
  if (stage === 'who') {
    const keys = say('本人吗？是请按一，不是请按二，打错了请按三。');
    return {
      ...plain(say('请问您是'), patientIn(world), keys),
      ...(hasRelative && { waitMs: LONG_WAIT_MS }),
    };
  }
  if (stage === 'question' && step.kind === 'question') return askQuestion(step.question, isKeyed);
  return { ...plain(prompt('ivrEnterBirthDate'), ...(isKeyed ? [] : [prompt('ivrOrSayIt')])), digits: 8 };
}
