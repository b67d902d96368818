import type {
  DialogueState,
  Step,
  Utterance,
  World,
} from '#appliance/business/patients/assistant/model/dialogue-types.js';
import { choicesOf, openDialogue } from '#appliance/business/patients/assistant/model/dialogue.js';
import { line } from '#appliance/business/patients/assistant/model/lines.js';
import {
  limitReturns,
  mayTakeBiased,
  settleSpokenTurn,
  withoutDoubtfulYes,
  type SpokenTurn,
} from '#appliance/business/patients/assistant/model/spoken-turn.js';
import type { Template } from '#cluster/rules/speech/model/assistant-templates.js';
import { cases } from '#test/support/cases.js';

const WORLD: World = {
  today: '2027-01-04',
  clinics: Array.from('甲乙丙丁戊己庚辛壬', (name) => ({ department: { code: name, name } })),
  services: ['book', 'move', 'cancel', 'appointments', 'report'],
  isKeysOnly: false,
};
const QUESTIONS: Partial<Record<Step, Template>> = {
  confirm: 'askConfirm',
  department: 'askDepartment',
  agent: 'toAgent',
  end: 'goodbye',
};

interface Given extends Partial<Pick<SpokenTurn, 'understanding' | 'isEarly'>> {
  readonly from: Step;
  /** By default the same question. */
  readonly to?: Step;
  readonly said?: readonly Template[];
  readonly repeats?: number;
  readonly before?: Partial<DialogueState>;
  readonly after?: Partial<DialogueState>;
}

function turnOf({
  from,
  to,
  said = [],
  repeats = 0,
  understanding = {},
  isEarly = false,
  ...given
}: Given): SpokenTurn {
  const questionOf = (step: Step, number: number) => ({
    number,
    step,
    lines: [line(QUESTIONS[step] ?? 'askSlot')],
    options: step === 'department' ? [] : ([{ kind: 'confirm' }, { kind: 'decline' }] as const),
    offset: 0,
  });
  const before = { ...openDialogue('id', WORLD), question: questionOf(from, 5), ...given.before };
  const question = to === undefined ? { ...before.question, repeats } : questionOf(to, 6);
  const after = {
    ...before,
    failures: 0,
    question,
    said: [...said.map((one) => line(one)), ...question.lines],
    ...given.after,
  };
  return { before, after, understanding, isEarly };
}

const FAILED = { said: ['needsClearAnswer', 'ifUrgent'], after: { failures: 1 } } as const;

cases<Given>(
  'a spoken turn',
  (given) => {
    const { state, keyLines } = settleSpokenTurn(turnOf(given), WORLD);
    const lines = (keyLines ?? state.said).map(({ template }) => template);
    const keys = keyLines && `${String(choicesOf(state, WORLD).length)} keys`;
    return [...lines, keys, `${String(state.misses)}/${String(state.failures)}`].filter(Boolean).join(' ');
  },
  [
    ['an answer ends the misses', { from: 'slot', to: 'confirm', before: { misses: 2 } }, 'askConfirm 0/0'],
    [
      'a miss at a read-back asks only for the key',
      { from: 'confirm', ...FAILED },
      'needsClearAnswer 2 keys 1/0',
    ],
    [
      'an interrupted read-back is given again',
      { from: 'confirm', ...FAILED, isEarly: true },
      'needsClearAnswer askConfirm 1/0',
    ],
    [
      'a new read-back is given in full',
      { from: 'confirm', to: 'confirm', ...FAILED },
      'needsClearAnswer askConfirm 1/0',
    ],
    [
      'a silence before the miss still counts',
      { from: 'confirm', ...FAILED, before: { misses: 1, failures: 1 } },
      'needsClearAnswer 2 keys 2/1',
    ],
    [
      'the third miss leads to an agent',
      { from: 'confirm', ...FAILED, before: { misses: 2 } },
      'needsClearAnswer toAgent 3/0',
    ],
    [
      'two requests need no apology',
      { from: 'request', to: 'whichFirst', after: { failures: 1 } },
      'askSlot 2 keys 1/0',
    ],
    ['a repeated question is a miss', { from: 'slot', to: 'slot' }, 'notUnderstood askSlot 3 keys 1/0'],
    ['but not the same read-back', { from: 'confirm', to: 'confirm' }, 'askConfirm 0/0'],
    [
      'a remark at a read-back leads to the key',
      { from: 'confirm', repeats: 1, said: ['noted'] },
      'noted 2 keys 1/0',
    ],
    ['a bare repeat is a miss', { from: 'slot', repeats: 1 }, 'notUnderstood askSlot 3 keys 1/0'],
    [
      'so is one with an apology',
      { from: 'slot', repeats: 1, said: ['chooseOne'] },
      'chooseOne askSlot 3 keys 1/0',
    ],
    [
      'a repeat after an answer is none',
      { from: 'slot', repeats: 1, said: ['chooseOne', 'fee'] },
      'chooseOne fee askSlot 0/0',
    ],
    [
      'nor is one after a greeting',
      { from: 'slot', repeats: 1, understanding: { control: 'greeting' } },
      'askSlot 0/0',
    ],
    ['nor is the next page', { from: 'slot' }, 'askSlot 0/0'],
    [
      'a goodbye at the opening leads to the menu',
      { from: 'request', to: 'end' },
      'notUnderstood askRequest 5 keys 1/0',
    ],
    ['a goodbye at the end stands', { from: 'anythingElse', to: 'end' }, 'goodbye 0/0'],
    ['a request for an agent stands', { from: 'request', to: 'agent' }, 'toAgent 0/0'],
    [
      'an unknown department leads to the menu',
      { from: 'request', to: 'agent', said: ['noDepartment'], after: { unanswered: 'specialty' } },
      'noDepartment askRequest 5 keys 1/0',
    ],
    [
      'titles for no question give way to the menu',
      { from: 'request', to: 'article', after: { failures: 1, unanswered: 'request' } },
      'notUnderstood askRequest 5 keys 1/0',
    ],
    [
      'titles for a question stay',
      { from: 'request', to: 'article', said: ['noAnswer'], after: { failures: 1, unanswered: 'question' } },
      'noAnswer askSlot 2 keys 1/0',
    ],
    [
      'a missed department lists seven clinics',
      { from: 'department', repeats: 1 },
      'notUnderstood askDepartment 8 keys 1/0',
    ],
    [
      'the outcome of a write is always told',
      {
        from: 'confirm',
        to: 'slot',
        said: ['booked'],
        after: { failures: 1, changes: [{ slot: undefined, appointment: undefined, isConfirmed: true }] },
      },
      'booked askSlot 0/1',
    ],
    [
      'a dialogue that has ended stays so',
      { from: 'agent', after: { unanswered: 'specialty' } },
      'toAgent 0/0',
    ],
  ],
);

cases<Given>('the reading that favours the expected replies', (given) => mayTakeBiased(turnOf(given)), [
  ['may answer the question', { from: 'slot', to: 'confirm' }, true],
  ['is no yes', { from: 'slot', to: 'confirm', understanding: { answer: 'yes' } }, false],
  ['agrees to nothing', { from: 'slot', to: 'confirm', understanding: { agrees: 'partly' } }, false],
  ['leads to no agent', { from: 'request', to: 'agent' }, false],
  ['leads to no goodbye', { from: 'anythingElse', to: 'end' }, false],
  ['gives way to the plain text after a miss', { from: 'slot', repeats: 1 }, false],
]);

cases<Partial<Utterance>>(
  'a recognised yes',
  (given) => {
    const input = {
      kind: 'utterance',
      text: '是的',
      isClearYes: true,
      isEarly: false,
      ...given,
    } as Utterance;
    return (withoutDoubtfulYes(input) as Utterance).isClearYes;
  },
  [
    ['confirms with two syllables', {}, true],
    ['but not with one', { text: '是' }, false],
    ['an early one only gets the read-back again, so it stays', { text: '是', isEarly: true }, true],
  ],
);

const AGAIN = { from: 'day', to: 'slot', before: { asked: ['slot'], returns: 3 } } as const;

cases<Given & { readonly isSpoken?: boolean; readonly offset?: number }>(
  'a turn of a call',
  ({ isSpoken = true, offset = 0, ...given }) => {
    const { before, after } = turnOf(given);
    const settled = { state: { ...after, question: { ...after.question, offset } } };
    const { state, keyLines } = limitReturns(before, settled, isSpoken);
    const lines = state.said.map(({ template }) => template);
    return [...lines, keyLines && 'keys', state.asked?.join(), state.returns].filter(Boolean).join(' ');
  },
  [
    ['a new step is no return', { from: 'day', to: 'slot' }, 'askSlot day'],
    ['the same question is one', { from: 'slot' }, 'askSlot slot 1'],
    ['so is its next page', { from: 'slot', offset: 3 }, 'askSlot slot 1'],
    ['unless a key has turned it', { from: 'slot', offset: 3, isSpoken: false }, 'askSlot slot'],
    [
      'the third return leaves the choice open',
      { ...AGAIN, before: { asked: ['slot'], returns: 2 } },
      'askSlot slot,day 3',
    ],
    ['the fourth asks for keys', AGAIN, 'askSlot keys slot,day 4'],
    ['but not after a key', { ...AGAIN, isSpoken: false }, 'askSlot slot,day 4'],
    ['nor after an answer', { ...AGAIN, after: { isServed: true } }, 'askSlot slot,day 4'],
    ['nor after a read-back', { ...AGAIN, from: 'confirm' }, 'askSlot slot,confirm 4'],
    ['nor without choices', { from: 'department', before: { returns: 3 } }, 'askDepartment department 4'],
    [
      'nor in place of a read-back',
      { from: 'slot', to: 'confirm', before: { asked: ['confirm'], returns: 3 } },
      'askConfirm confirm,slot 4',
    ],
    ['the tenth is the last', { from: 'slot', before: { returns: 9 } }, 'askSlot keys slot 10'],
    [
      'an agent takes the next',
      { from: 'slot', said: ['fee'], before: { returns: 10 } },
      'fee toAgent slot 11',
    ],
    ['a goodbye stands', { from: 'end', before: { returns: 10 } }, 'goodbye 10'],
    [
      'a write starts afresh',
      {
        from: 'slot',
        before: { asked: ['slot'], returns: 10 },
        after: { changes: [{ slot: undefined, appointment: undefined, isConfirmed: true }] },
      },
      'askSlot',
    ],
  ],
);
