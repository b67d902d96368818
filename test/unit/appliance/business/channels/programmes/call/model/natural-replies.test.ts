import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';
import { NATURAL_REPLIES, playReply, type NaturalReply } from '#test/support/speech/natural-replies.js';

const REPLIES: readonly NaturalReply[] = [
  ['medicine', '每天都吃', 'yes'],
  ['medicine', '一直在吃，没停过', 'yes'],
  ['medicine', '吃是吃，就是老忘', 'no'],
  ['missed', '天天都吃', 'no'],
  ['adherence', '每天都吃', '是'],
  ['adherence', '经常忘', '不是'],
  ['dizzy', '没啥大事，就是老头晕', 'yes'],
  ['dizzy', '头不疼，有点晕', 'yes'],
  ['dizzy', '头晕好了', 'no'],
  ['symptoms', '没啥大事，就是老头晕', '有时头晕或头痛'],
  ['symptoms', '没有，就是腿疼', 'unclear'],
  ['swelling', '有点肿', '有一点'],
  ['wound', '没有渗液', 'unclear'],
  ['rating', '我给五分', '5'],
  ['rating', '等了两个小时', 'unclear'],
  ['diastolic', '一百三十五八十五', '85'],
  ['systolic', '早上七点二十量的150', '150'],
  ['systolic', '没量，等一下我去量', 'wait'],
  ['glucose', '七个半', '7.5'],
  ['glucose', '七点几', 'unclear'],
  ['pain', '十分疼', 'unclear'],
  ['pain', '不疼', '0'],
];

cases<NaturalReply>(
  'a natural reply',
  ([question, words]) => playReply(question, words).reading,
  REPLIES.map((reply) => [`${reply[1]} (${reply[0]}) is ${reply[2]}`, reply, reply[2]]),
);

const NO_ANSWER = new Set(['skip', 'later', 'wait', 'repeat', 'unclear']);

spec('model-written replies', (it) => {
  for (const [name, replies] of Object.entries({
    tuning: NATURAL_REPLIES.tuning,
    'held-out': NATURAL_REPLIES.heldOut,
    blind: NATURAL_REPLIES.blind,
  }))
    it(`reads four in five of the ${name} set right, and stores none wrongly`, () => {
      const wrong = replies
        .map(([question, words, right]) => ({ words, right, ...playReply(question, words) }))
        .filter(({ reading, right }) =>
          right === 'none' ? !NO_ANSWER.has(reading) : Number(reading) !== Number(right) && reading !== right,
        );
      assert.equal(
        wrong.filter(({ isStored }) => isStored),
        [],
      );
      assert.ok(wrong.length <= replies.length / 5, JSON.stringify(wrong));
    });
});
