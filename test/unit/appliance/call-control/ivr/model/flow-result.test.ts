import { decideFlowResult } from '#appliance/call-control/ivr/model/flow-result.js';
import type { Flow } from '#cluster/rules/flows/model/flow-types.js';
import { HOSPITAL_FLOW } from '#cluster/rules/flows/model/hospital-flow.js';
import { nextFlowState, startFlow } from '#cluster/rules/flows/model/run-flow.js';
import type { FlowEvent } from '#cluster/rules/flows/model/run-types.js';
import { AGENT, flowOf, HANG_UP, his, identify, menu, play } from '#test/support/flow-builder.js';
import { assert, spec } from '#test/support/spec.js';

const no = (): boolean => false;
const CONTEXT = { isOpen: no, canCallBack: no, canListen: no, isExtension: no };

const HEARD: FlowEvent = { kind: 'finished' };
const keys = (pressed: string): FlowEvent[] => pressed.split('').map((key) => ({ kind: 'key', key }));
const answer = (exit: string): FlowEvent => ({ kind: 'answered', exit });
const IDENTIFIED = [...keys('2#19870615'), answer('verified')];
const GOODBYE = { dialogue: '', speech: [], hasOutcome: false, choices: [], next: { kind: 'end' } } as const;

const NIGHT = flowOf(
  { id: 'hours', kind: 'hours', exits: { open: 'agent', closed: 'night' } },
  play('night', 'bye'),
  HANG_UP,
  AGENT,
);
const LANGUAGES = flowOf(
  menu('language', { 2: 'welcome' }),
  play('welcome', 'main'),
  menu('main', {}),
  AGENT,
);
const SLOTS = flowOf(
  menu('main', { 2: 'who' }),
  identify('who', 'find'),
  his('find', 'firstSlot', { none: 'bye' }),
  HANG_UP,
);

function resultOf(flow: Flow, events: readonly FlowEvent[]): string {
  let transition = startFlow(flow, { caller: '13800138000' }, CONTEXT);
  let result = decideFlowResult(flow, 'none', undefined, { kind: 'resumed' }, transition);
  for (const event of events) {
    const before = transition.state;
    transition = nextFlowState(flow, before, event, CONTEXT);
    assert.is(transition.fault, undefined);
    result = decideFlowResult(flow, result, before, event, transition);
  }
  return result;
}

const CASES: readonly (readonly [string, string, Flow, readonly FlowEvent[]])[] = [
  ['none', 'the welcome, silence and a wrong key', HOSPITAL_FLOW, [HEARD, HEARD, ...keys('8')]],
  ['chosen', 'a part of the chosen announcement', HOSPITAL_FLOW, keys('4')],
  ['served', 'the whole of it', HOSPITAL_FLOW, [...keys('4'), HEARD]],
  ['chosen', 'an announcement that introduces a menu', LANGUAGES, [...keys('2'), HEARD]],
  ['chosen', 'the identity check alone', HOSPITAL_FLOW, IDENTIFIED],
  ['served', 'a lookup', HOSPITAL_FLOW, [...IDENTIFIED, ...keys('4'), answer('none')]],
  ['none', 'a failed lookup', HOSPITAL_FLOW, [...IDENTIFIED, ...keys('4'), answer('unavailable'), HEARD]],
  ['none', 'a search for a slot', SLOTS, [...IDENTIFIED, answer('none'), HEARD]],
  [
    'none',
    "the assistant's goodbye alone",
    HOSPITAL_FLOW,
    [...IDENTIFIED, ...keys('3'), { kind: 'reply', reply: GOODBYE }, HEARD, HEARD],
  ],
  [
    'served',
    "the assistant's answer",
    HOSPITAL_FLOW,
    [...IDENTIFIED, ...keys('3'), { kind: 'reply', reply: { ...GOODBYE, isServed: true } }],
  ],
  ['closed', 'a night announcement', NIGHT, [HEARD, HEARD]],
  ['served', 'a line that only makes an announcement', flowOf(HANG_UP), [HEARD]],
];

spec('the result of a flow', (it) => {
  for (const [result, after, flow, events] of CASES)
    it(`is ${result} after ${after}`, () => {
      assert.is(resultOf(flow, events), result);
    });
});
