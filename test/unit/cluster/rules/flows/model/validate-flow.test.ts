import type { Flow, FlowStep } from '#cluster/rules/flows/model/flow-types.js';
import { validateFlow } from '#cluster/rules/flows/model/validate-flow.js';
import { checkFlowsChange } from '#firmware-config/changes/check-flows.js';
import {
  AGENT,
  CANCELLATION_FLOW,
  collect,
  flowOf,
  HANG_UP,
  his,
  identify,
  menu,
  play,
  prompt,
} from '#test/support/flow-builder.js';
import { assert, spec } from '#test/support/spec.js';

function problemsOf(flow: Flow): string[] {
  const references = {
    hasPrompt: (id: string) => id !== 'gone',
    hasDepartment: (id: string) => id !== 'gone',
  };
  return validateFlow(flow, references).map(({ code, stepId, exit, value }) =>
    [code, stepId, exit, value].filter((part) => part !== undefined).join(' '),
  );
}

const find = his('find', 'firstAppointment', { found: 'agent', none: 'agent' });
const sayDate = play('say', 'agent', { kind: 'date', variable: 'appointment.date' });

const CASES: Readonly<Record<string, readonly [steps: readonly FlowStep[], ...problems: string[]]>> = {
  'accepts a loop that needs a key press': [[menu('main', { 2: 'info' }), play('info', 'main'), AGENT]],
  'finds an unconnected exit': [[menu('main', { 2: 'nowhere' }), AGENT], 'deadEnd main 2'],
  'finds a loop of announcements': [
    [play('a', 'b'), play('b', 'a')],
    'endlessLoop a next',
    'endlessLoop b next',
  ],
  'finds a menu that repeats forever for a silent caller': [
    [menu('main', { 2: 'agent' }, 'main'), AGENT],
    'endlessLoop main noInput',
  ],
  'finds unlimited identity attempts': [[identify('id', 'agent', 'id'), AGENT], 'endlessLoop id failed'],
  'finds a missing prompt': [[play('a', 'agent', prompt('gone')), AGENT], 'missingPrompt a gone'],
  'finds a missing department': [
    [{ ...AGENT, departmentId: 'gone' } as FlowStep],
    'unknownDepartment agent gone',
  ],
  'reserves 1 and 0 in menus': [
    [menu('main', { 0: 'agent', 1: 'agent' }), AGENT],
    'reservedKey main 0',
    'reservedKey main 1',
  ],
  'finds one path around the identity check': [
    [menu('main', { 2: 'id', 3: 'find' }), identify('id', 'find'), find, AGENT],
    'identityRequired find',
  ],
  'does not count a failed identity check': [
    [identify('id', 'agent', 'find'), find, AGENT],
    'identityRequired find',
  ],
  'finds a value that is spoken although the lookup found nothing': [
    [identify('id', 'find'), his('find', 'firstAppointment', { found: 'say', none: 'say' }), sayDate, AGENT],
    'unsetVariable say appointment.date',
  ],
  "forgets a patient's data at the next identity check": [
    [
      identify('id', 'find'),
      his('find', 'firstAppointment', { found: 'again', none: 'agent' }),
      identify('again', 'say'),
      sayDate,
      AGENT,
    ],
    'unsetVariable say appointment.date',
  ],
  'finds a HIS failure that ends the call without an agent': [
    [identify('id', 'find'), { ...find, exits: { ...find.exits, unavailable: 'bye' } }, HANG_UP, AGENT],
    'noAgent find unavailable',
  ],
  'finds an unreachable step': [[AGENT, collect('code', 'agent')], 'unreachable code'],
  'finds a duplicate ID': [[AGENT, { ...AGENT }], 'duplicateStep agent'],
  'finds a flow without steps': [[], 'noStart'],
};

spec('flow validation', (it) => {
  for (const [title, [steps, ...problems]] of Object.entries(CASES))
    it(title, () => {
      assert.equal(problemsOf(flowOf(...steps)), problems);
    });

  it('seals a valid config, and names the field of an invalid one', () => {
    const check = (flow: object): string => checkFlowsChange({ version: 1, flows: [flow] });
    assert.match(check(CANCELLATION_FLOW), '"seal"');
    const withSteps = (...steps: readonly object[]): object => ({ ...flowOf(AGENT), steps });
    assert.throws(() => check(withSteps({ ...AGENT, priority: 99 })), /flows\[0\]\.steps\[0\]\.priority/);
    assert.throws(
      () => check(flowOf(play('a', 'gone'))),
      /flows\[0\]\.steps\[0\]\.exits\.next: the exit leads/,
    );
    assert.match(check(withSteps({ id: 'agent', kind: 'queue' })), '"priority": 0');
  });
});
