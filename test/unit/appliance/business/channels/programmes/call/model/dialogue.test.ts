import type { Dialogue, World } from '#appliance/business/channels/programmes/call/model/dialogue-types.js';
import { advance } from '#appliance/business/channels/programmes/call/model/dialogue.js';
import { proceed } from '#appliance/business/channels/programmes/call/model/moves.js';
import { CALLEE_INPUTS, type CalleeInput, type CallTurn } from '#cluster/rules/callees/model/call-turn.js';
import { progressOf, type Answer } from '#cluster/rules/questionnaires/model/questionnaire.js';
import { cases } from '#test/support/cases.js';
import { readings } from '#test/support/readings.js';
import { assert, spec } from '#test/support/spec.js';
import { CALL_QUESTIONS } from '#test/support/speech/call-questions.js';

interface Given {
  /** Digits are keys, a text in brackets is said before the question, and `hungUp:words` ends the call. */
  readonly replies: string;
  readonly from?: keyof typeof CALL_QUESTIONS;
  readonly isSatisfaction?: boolean;
  readonly world?: Partial<World>;
}

function inputOf(reply: string): CalleeInput {
  const [name, text = ''] = reply.split(':');
  const kind = CALLEE_INPUTS.find((one) => one === name);
  if (kind !== undefined) return { kind, text };
  if (/^\d+$/.test(reply)) return { kind: 'keys', text: reply };
  return { kind: 'words', text: reply.replaceAll(/[()]/g, ''), isEarly: reply.startsWith('(') };
}

/** Plays a call against a store in memory. With `from`, the callee has passed the opening by keys. */
function play({ replies, from, isSatisfaction = false, world: changes }: Given) {
  const all = Object.values(CALL_QUESTIONS);
  const questions = all.slice(all.findIndex(({ id }) => id === (from ?? 'wound')));
  const [answers, facts, turns]: [Answer[], string[], CallTurn[]] = [[], [], []];
  let isVerified = isSatisfaction;
  const worldNow = (): World => {
    const { next, level } = progressOf({ questions }, answers);
    const maySkip = isSatisfaction || next?.kind === 'number';
    const open = next ? ({ kind: 'question', question: next, maySkip } as const) : undefined;
    return {
      step: isVerified ? (open ?? { kind: level === 'normal' ? 'done' : level }) : { kind: 'identify' },
      programme: isSatisfaction ? { kind: 'satisfaction' } : { kind: 'clinical', patientName: '王建国' },
      hospital: { name: '市第一医院', number: '01065129000' },
      canListen: true,
      isLineNeeded: false,
      year: 2027,
      readings,
      ...changes,
    };
  };
  let dialogue: Dialogue | undefined;
  const opening = from === undefined ? '' : isSatisfaction ? '1' : '1 1 19650308';
  for (const reply of `resume ${opening} ${replies}`.split(' ').filter(Boolean)) {
    let move = advance(dialogue, inputOf(reply), worldNow());
    while (move.kind !== 'say') {
      if (move.kind === 'verify') isVerified = move.digits === '19650308';
      else {
        answers.push(move);
        facts.push(`${move.questionId}=${move.value}`);
      }
      move = proceed(move.dialogue, worldNow());
    }
    ({ dialogue } = move);
    turns.push(move.turn);
    if (move.ending) facts.push(move.ending.outcome);
  }
  const { stage, questionId, unconfirmed } = dialogue!;
  const heard = unconfirmed && `?${unconfirmed.kind === 'wish' ? unconfirmed.wish : unconfirmed.value}`;
  const place = turns.at(-1)?.isEmergency ? 'emergency' : stage === 'over' ? '' : `@${questionId ?? stage}`;
  return { summary: [...facts, place, heard].filter(Boolean).join(' '), turns, isVerified };
}

const summaryOf = (given: Given): string => play(given).summary;

cases<Given>('the opening of a call', summaryOf, [
  ['leads to the questions by voice', { replies: '(喂) 方便 是我 一九六五年三月八号' }, '@wound'],
  ['allows misheard syllables', { replies: '方便你数吧 是了是我' }, '@birthDate'],
  ['takes no question for a yes', { replies: '你说什么' }, '@convenient'],
  ['takes no denial for the patient', { replies: '1 不是我 不是我' }, 'relative'],
  ['takes a date in two parts', { replies: '你说吧 本人 一九六五年 三月八号' }, '@wound'],
  ['verifies no satisfaction call', { replies: '可以', isSatisfaction: true }, '@wound'],
  ['asks again after a wrong date', { replies: '1 1 19650309' }, '@birthDate'],
  ['gives up after three', { replies: '1 1 19650309 19650310 19650311' }, 'needsPerson'],
  [
    'gives up when the contact is locked',
    { replies: '', world: { step: { kind: 'locked' } } },
    'needsPerson',
  ],
  ['calls later by key', { replies: '2' }, 'later'],
  ['calls later by voice', { replies: '我在开车' }, 'later'],
  ['takes no yes before the question', { replies: '(好的)' }, '@convenient'],
  ['takes silence for no answer', { replies: 'silence silence silence' }, 'noAnswer'],
  ['takes a mailbox for no answer', { replies: '(请在提示音后留言)' }, 'noAnswer'],
  ['takes an assistant for no answer', { replies: '好的 好的，我会转告机主' }, 'noAnswer'],
  [
    'takes no yes of an unknown machine',
    { replies: '(您好请问您是哪里找他有什么事情可以跟我讲) 好的', isSatisfaction: true },
    '@convenient',
  ],
  ['but a key', { replies: '(您好请问您是哪里找他有什么事情可以跟我讲) 1', isSatisfaction: true }, '@wound'],
  ['does not count a question as a miss', { replies: '你是谁 再说一遍 等一下 喂' }, '@convenient'],
  ['ends a circle', { replies: '喂 '.repeat(10) }, 'noAnswer'],
  ['waits for a relative to fetch the patient', { replies: '1 我是他女儿 好的' }, '@who'],
  ['continues with the patient', { replies: '1 2 是我' }, '@birthDate'],
  ['ends if the relative stays', { replies: '1 不是 2' }, 'relative'],
  ['ends if the patient is out', { replies: '他不在' }, 'relative'],
  ["takes no relative's date", { replies: '1 1 我是他儿子，一九六五年三月八号' }, '@who'],
  ['asks a relative no satisfaction question', { replies: '我是他女儿', isSatisfaction: true }, 'relative'],
  ['asks a relative no further question', { from: 'wound', replies: '我是他女儿' }, 'relative'],
  ['passes on a request for a person', { replies: '转人工' }, 'doubt'],
]);

cases<Given>('a callee who cannot talk', summaryOf, [
  ['names a time', { replies: '过半个小时再打吧' }, 'later'],
  ['names a place', { replies: '我在地铁上呢' }, 'later'],
]);

cases<Given>('a reply with a number', summaryOf, [
  ['is read back after a skip', { from: 'pressure', replies: '早上没测，刚才量的一百九' }, '@pressure ?190'],
  ['is read back before a postponement', { from: 'pressure', replies: '一百九，我在开车' }, '@pressure ?190'],
  [
    'is no skip if the number is impossible',
    { from: 'pressure', replies: '早上没测，刚才三百九' },
    '@pressure',
  ],
  ['is corrected in words', { from: 'pressure', replies: '一百五 不对，是一百一 对' }, 'pressure=110 @care'],
  ['is confirmed by its repetition', { from: 'pressure', replies: '一百五 一百五' }, 'pressure=150 @care'],
  [
    'is confirmed with a remark',
    { from: 'pressure', replies: '一百五 对，平时才一百二' },
    'pressure=150 @care',
  ],
  ['keeps an opt-out', { from: 'pressure', replies: '一百五，别再打了 对' }, 'pressure=150 doubt'],
  ['keeps it after a hang-up', { from: 'pressure', replies: '一百五，别再打了 hungUp' }, 'doubt'],
  ['is no answer after a death', { from: 'pressure', replies: '他去世了，走前一百九' }, '@pressure ?died'],
]);

cases<Given>('what ends all contact', summaryOf, [
  ['is a death before an opt-out', { replies: '我爸已经没了，别打了' }, '@convenient ?died'],
  ['is a death in everyday words', { replies: '老太太上个礼拜没的' }, '@convenient ?died'],
  ['is read back', { replies: '(他已经去世了)' }, '@convenient ?died'],
  ['counts after a yes', { replies: '他去世了 是的' }, 'died'],
  ['counts after a yes that repeats it', { replies: '他去世了 对，去世了' }, 'died'],
  ['does not count after one syllable', { replies: '他去世了 对' }, '@convenient ?died'],
  ['does not count after an early yes', { replies: '他去世了 (是的)' }, '@convenient ?died'],
  ["is not another person's death", { replies: '我老伴去世了 我老伴去世了' }, 'doubt'],
  ['is dropped after a no', { replies: '1 他去世了 不是' }, '@who'],
  ['goes to a person if it may be a death', { replies: '他已经走了' }, 'doubt'],
  ['goes to a person after silence', { replies: '打错了 silence silence silence' }, 'doubt'],
  ['goes to a person after a hang-up', { replies: '别再打了 hungUp' }, 'doubt'],
  ['goes to a person if it is the last word', { replies: 'hungUp:他去世了' }, 'doubt'],
  ['is a wrong number by keys', { replies: '3 1' }, 'wrongNumber'],
  ['is an opt-out that is repeated', { replies: '别再打了 不要再打了' }, 'doNotCall'],
  ['is a refusal by keys', { from: 'wound', replies: '9 1' }, 'declined'],
  ['is a refusal in words', { replies: '不用了 没错' }, 'declined'],
  ['is stored once', { replies: '3 1 hungUp' }, 'wrongNumber'],
]);

cases<Given>('a call that a fault has ended', summaryOf, [
  ['goes to a person', { replies: 'brokenOff:1' }, 'needsPerson'],
  ['stores no answer', { from: 'wound', replies: 'brokenOff:1' }, 'needsPerson'],
  ['gives a nurse a flagged key', { from: 'wound', replies: 'brokenOff:3' }, 'unconfirmedFlag'],
  ['and flagged words', { from: 'wound', replies: 'brokenOff:更红了' }, 'unconfirmedFlag'],
  ['and a flag that was being read back', { from: 'wound', replies: '3 brokenOff:1' }, 'unconfirmedFlag'],
  ['takes no yes or no for an option', { from: 'wound', replies: '第二个 brokenOff:3' }, 'needsPerson'],
  ['keeps a report of a death', { replies: 'brokenOff:他去世了' }, 'doubt'],
  ['changes no stored ending', { replies: '3 1 brokenOff' }, 'wrongNumber'],
]);

cases<Given>('the questions', summaryOf, [
  ['store a sure answer at once', { from: 'wound', replies: '恢复良好' }, 'wound=1 @medicine'],
  ['read a doubtful one back', { from: 'wound', replies: '第二个' }, '@wound ?2'],
  ['store it after a yes', { from: 'wound', replies: '第二个 对' }, 'wound=2 @medicine'],
  ['ask again after a no', { from: 'wound', replies: '第二个 不对 1' }, 'wound=1 @medicine'],
  ['take a repeated label for a yes', { from: 'care', replies: '不太满意 不满意' }, 'care=2 @remark'],
  ['take another label for a no', { from: 'care', replies: '很满意 很不满意' }, '@care'],
  ['read a flagged answer back', { from: 'wound', replies: '比以前更红' }, '@wound ?3'],
  ['also a keyed one', { from: 'wound', replies: '3 1' }, 'wound=3 @medicine'],
  ['give it to a nurse after a hang-up', { from: 'wound', replies: '3 hungUp' }, 'unconfirmedFlag'],
  ['also as the last word', { from: 'wound', replies: 'hungUp:更红了' }, 'unconfirmedFlag'],
  ['and after three misses', { from: 'wound', replies: '3 甲 乙 丙' }, 'unconfirmedFlag'],
  ['and if the callee postpones', { from: 'wound', replies: '3 晚点再打' }, 'unconfirmedFlag'],
  ['drop an unconfirmed answer without a flag', { from: 'wound', replies: '第二个 hungUp' }, ''],
  ['escalate a keyed emergency at once', { from: 'wound', replies: '4' }, 'wound=4 emergency'],
  ['escalate a spoken one after a yes', { from: 'wound', replies: '伤口裂开 是的' }, 'wound=4 emergency'],
  ['and after silence', { from: 'wound', replies: '伤口裂开 silence' }, 'unconfirmedFlag emergency'],
  [
    'and after two unclear replies',
    { from: 'wound', replies: '伤口裂开 甲 乙' },
    'unconfirmedFlag emergency',
  ],
  [
    'and if the callee asks for a person',
    { from: 'wound', replies: '伤口裂开 0' },
    'unconfirmedFlag emergency',
  ],
  ['but not after a no', { from: 'wound', replies: '伤口裂开 不对' }, '@wound'],
  ['tell a nurse of an emergency transfer', { from: 'wound', replies: 'emergency:胸痛' }, 'doubt'],
  ['take no answer before the question', { from: 'wound', replies: '(恢复良好)' }, '@wound'],
  ['lead to a person after three misses', { from: 'wound', replies: '甲 7 乙' }, 'needsPerson'],
  ['do not end on an answer that sounds like a refusal', { from: 'wound', replies: '走路不方便' }, '@wound'],
  ['take a wrong number for no no', { from: 'medicine', replies: '不是，打错了' }, '@medicine ?wrongNumber'],
  ['skip a number that is not known', { from: 'pressure', replies: '没量' }, 'pressure= @care'],
  ['skip no clinical choice', { from: 'wound', replies: '不知道' }, '@wound'],
  [
    'join the parts of a comment',
    { from: 'remark', replies: '饭太凉 晚上很吵 silence' },
    'remark=饭太凉 晚上很吵',
  ],
  [
    'keep a comment after a hang-up',
    { from: 'remark', replies: '饭太凉 hungUp:晚上很吵' },
    'remark=饭太凉 晚上很吵',
  ],
  [
    'skip a comment without speech',
    { from: 'care', replies: '5', world: { canListen: false } },
    'care=5 remark=',
  ],
  ['free a line that callers need', { replies: '1 1 19650308', world: { isLineNeeded: true } }, 'later'],
]);

spec("a programme's call", (it) => {
  const wordsOf = (given: Given): string => JSON.stringify(play(given).turns);

  it('begins with the hospital, the purpose, that it is automatic, the number and the emergency key', () => {
    assert.match(wordsOf({ replies: '' }), /市第一医院的健康随访.*自动.*01065129000.*ivrEmergencyStar.*方便/);
  });

  it('names no patient in a satisfaction call', () => {
    assert.not.match(wordsOf({ replies: '他去世了 2 3 2 1 1', isSatisfaction: true }), /王建国|随访/);
  });

  it('offers only keys without speech recognition', () => {
    assert.not.match(
      wordsOf({ from: 'wound', replies: '3 1 1', world: { canListen: false } }),
      /请说|直接说|OrSayIt/,
    );
  });

  it('asks no clinical question before the verification, and ends, whatever the callee says', (t) => {
    const replies =
      '1 2 3 9 0 是的 不是 喂 (好的) 本人 我是他女儿 恢复良好 打错了 19650309 一九六五年 resume silence'.split(
        ' ',
      );
    for (let trial = 0; trial < 300; trial += 1) {
      const script = Array.from({ length: 60 }, () => replies[Math.floor(t.rng.fraction() * replies.length)]);
      const { turns, summary } = play({ replies: script.join(' ') });
      assert.not.match(JSON.stringify(turns), '伤口', script.join(' '));
      assert.not.match(summary, /[@=]/, script.join(' '));
    }
  });
});
