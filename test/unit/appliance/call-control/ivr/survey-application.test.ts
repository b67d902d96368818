/** The keypad survey in the composed call control, on virtual time. */
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { FakeClock } from '#cluster/base/clock.js';
import { createClient } from '#cluster/base/contract.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { FakeCallNode } from '#test/support/fakes/fake-call-node.js';
import { assert, spec } from '#test/support/spec.js';

const SURVEY = {
  questionnaireId: 'standard',
  questions: [
    { id: 'overall', kind: 'rating', promptId: 'surveyOverall' },
    { id: 'resolved', kind: 'yesNo', promptId: 'surveyResolved' },
  ],
};

function openNode(id: 'a' | 'b' = 'a', clock = new FakeClock()) {
  const node = new FakeCallNode(id, clock);
  node.business = createClient((name) =>
    name === 'planCallSurvey'
      ? Promise.resolve({ survey: SURVEY })
      : Promise.reject(new Error('not supported')),
  );
  const wait = (ms = 500): Promise<void> => clock.advance(ms);
  const call = (): CallState => node.control.calls.states[0]!;
  const hangUp = (legId = call().other!.legId, isLost = false): Promise<void> => {
    node.played.length = 0;
    node.control.sip.onLeg({
      kind: 'ended',
      legId,
      by: isLost ? 'network' : 'party',
      cause: 'hung up',
      isLost,
    });
    return wait();
  };
  return {
    node,
    clock,
    wait,
    call,
    hangUp,
    talk: async () => {
      node.register('8005');
      const login = { kind: 'login', agentId: '1005', pin: examplePin('1005') } as const;
      await node.control.phones.command('seat-8005', login);
      node.calls('13800138000', '+861065129000');
      await wait();
      node.answers(Object.keys(call().ringing)[0]!);
      await wait();
    },
    press: (key: string) => (
      node.control.sip.onLeg({ kind: 'key', legId: call().caller.legId, key }),
      wait()
    ),
    heard: () => node.played.filter((name) => name !== 'stop'),
    exits: () => node.steps.filter((step) => step.includes('surveyExit')),
  };
}

spec('the keypad survey', (it) => {
  it('leaves the agent in the report as the party that hung up', async () => {
    const { node, talk, hangUp, call } = openNode();
    await talk();
    await hangUp();
    await hangUp(call().caller.legId);
    assert.is([...node.reports.values()][0]?.endedBy?.seat, 'seat-8005');
  });

  it('frees the agent, asks each question, and continues after a takeover', async () => {
    const first = openNode();
    await first.talk();
    await first.hangUp();
    await first.wait(3000);
    assert.equal(first.heard(), ['surveyIntro', 'surveyOverall', 'surveyRatingKeys']);
    assert.is(first.node.control.seats.isBusy('seat-8005'), false);
    await first.press('0');
    const state = JSON.parse(JSON.stringify(first.call())) as CallState;
    first.node.control.recovery.handOff('a', Promise.resolve());
    const { node, wait, press, heard, exits } = openNode('b', first.clock);
    node.control.recovery.expect([state], new Map());
    node.control.recovery.resumeExpected(new Set([state.caller.legId]), true);
    await wait();
    await press('2');
    await wait(2000);
    assert.equal(heard(), ['surveyResolved', 'surveyThanks']);
    assert.equal(exits(), ['a1 surveyExit reception standard overall=1&resolved=1 interrupted']);
    assert.is(node.records.get('a1'), 'completed');
  });

  it('repeats a question once, and then ends the call', async () => {
    const { node, talk, hangUp, press, wait, heard } = openNode();
    await talk();
    await hangUp();
    await press('8');
    await wait(15_000);
    assert.equal(heard(), ['ivrInvalid', 'surveyOverall', 'surveyRatingKeys', 'surveyThanks']);
    assert.is(node.records.get('a1'), 'completed');
  });

  it('gives way to the emergency keys, and calls back a caller who then hangs up', async () => {
    for (const key of ['1', '*']) {
      const { node, talk, hangUp, press, call } = openNode();
      await talk();
      await hangUp();
      await press(key);
      assert.equal([call().queuePosition?.trigger, call().application], [`key ${key}`, undefined]);
      await hangUp(call().caller.legId);
      assert.is(node.callbackRecords.at(-1)?.trigger, `key ${key}`);
    }
  });

  it('keeps the answers of a caller who is cut off, and does not call back', async () => {
    const { node, talk, hangUp, press, call, exits } = openNode();
    await talk();
    await hangUp();
    await press('4');
    await hangUp(call().caller.legId, true);
    assert.equal(
      [exits(), node.callbackRecords],
      [['a1 surveyExit reception standard overall=4 callerHungUp'], []],
    );
  });

  it('does not follow an emergency, an open alert or a hold, and needs the business process', async () => {
    const events = [
      { kind: 'emergencyRaised', trigger: 'hotKey' },
      { kind: 'keywordAlerted', alert: { ruleId: 'r', phrase: '胸痛', triggerId: 't' } },
      { kind: 'holdRequested', legId: 'a1-1', isHold: true },
      undefined,
    ] as const;
    for (const event of events) {
      const { node, talk, hangUp, exits } = openNode();
      if (event === undefined) node.business = () => new Promise(() => undefined);
      await talk();
      if (event !== undefined) node.control.calls.sessions.get('a1')!.apply(event);
      node.control.emergencyClosing.close('a1', false);
      await hangUp();
      assert.equal([node.records.get('a1'), exits()], ['completed', []]);
    }
  });
});
