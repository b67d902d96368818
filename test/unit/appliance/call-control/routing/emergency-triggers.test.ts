import type { CallEvent, CallState, Target } from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState } from '#appliance/call-control/calls/model/next-call-state.js';
import { Triggers } from '#appliance/call-control/routing/triggers.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';
import { AGENT, OPENED_MS, PATIENT, POSITION, RINGING, SINCE_MS, TALKING } from '../emergency/call-states.js';

const log = openLog({ name: 'test', level: 'silent' });
const ROUTINE: CallState = { ...TALKING, isEmergency: false };
const ROUTING = {
  keywords: [],
  numbers: [
    { departmentId: 'main', isEmergency: false, priority: 0, skills: [] },
    { departmentId: 'emergency', isEmergency: true, priority: 9, skills: [] },
  ],
  dtmf: [
    { id: 'help', key: '1', action: { kind: 'emergency' } },
    { id: 'later', key: '2', action: { kind: 'callback' } },
  ],
};

function open(state: CallState, { isEmergencySeat = false, isExpected = false } = {}) {
  const call = {
    state,
    apply: (event: CallEvent): void => {
      call.state = nextCallState(call.state, event, SINCE_MS).state;
    },
  };
  const triggers = new Triggers({
    routing: () => ROUTING,
    running: () => new Map([[state.callId, call]]),
    isExpected: () => isExpected,
    takesEmergencies: () => isEmergencySeat,
    cases: { report: () => undefined },
    callbacks: { canCallBack: () => true },
    observer: { onTrigger: () => 't1' },
    log,
  } as never);
  const press = (key: string, legId = PATIENT.legId): CallState => {
    triggers.onDtmf(call as never, legId, key);
    return call.state;
  };
  return { call, triggers, press };
}

spec('emergency triggers', (it) => {
  it("queue a call for the emergency department on the agent's hot key, and keep the agent in it", () => {
    const { call, triggers } = open(ROUTINE);
    assert.equal([triggers.hotKey('s1'), triggers.hotKey('s1')], ['emergencyRaised', 'emergencyRaised']);
    const { queuePosition, other } = call.state;
    assert.equal(
      [queuePosition?.departmentId, queuePosition?.trigger, queuePosition?.arrivedWallMs, other],
      ['emergency', 'hotKey', OPENED_MS, AGENT],
    );
  });

  it('mark the call of an emergency seat, and leave it there', () => {
    const { call, triggers } = open(ROUTINE, { isEmergencySeat: true });
    triggers.hotKey('s1');
    assert.equal([call.state.name, call.state.isEmergency], ['talking', true]);
  });

  it("confirm no hot key for another seat's call, or during a takeover", () => {
    assert.is(open(ROUTINE).triggers.hotKey('s2'), 'noCall');
    assert.is(open(ROUTINE, { isExpected: true }).triggers.hotKey('s1'), 'noCall');
  });

  it('neither restart the ladder nor grant an ordinary callback when an emergency caller presses a key', () => {
    for (const key of ['1', '2']) assert.equal(open(RINGING).press(key), RINGING);
  });

  it("count as the caller's own only from outside, before the first answer, and without the staff's doing", () => {
    const isCallers = (state: CallState): boolean => {
      const joining: CallState = {
        ...state,
        name: 'connecting',
        joining: { leg: AGENT, offerId: undefined },
      };
      return (
        nextCallState(joining, { kind: 'joined', legId: AGENT.legId }, SINCE_MS).state
          .hasArrivedAsEmergency === true
      );
    };
    const queued = (trigger?: string): CallState => ({ ...RINGING, queuePosition: { ...POSITION, trigger } });
    const marked = open(queued());
    marked.triggers.trigger('c', { kind: 'hotKey' });
    const automated: CallState = {
      ...RINGING,
      direction: 'outbound',
      answeredWallMs: OPENED_MS,
      automated: { id: 'o', claim: 'c' },
    };
    assert.equal([RINGING, open(queued()).press('1'), automated].map(isCallers), [true, true, true]);
    const others: Record<string, CallState> = {
      ordinary: queued(),
      marked: marked.call.state,
      typed: queued('text 胸痛'),
      transferred: { ...RINGING, answeredWallMs: OPENED_MS },
      internal: { ...RINGING, direction: 'internal' },
      passedOn: { ...automated, priority: 0 },
    };
    for (const [name, state] of Object.entries(others)) assert.not.ok(isCallers(state), name);
  });

  it('accept a key only from the caller', () => {
    const { press } = open({ ...RINGING, queuePosition: { ...POSITION, trigger: undefined } });
    assert.is(press('1', AGENT.legId).queuePosition?.trigger, undefined);
    assert.is(press('1').queuePosition?.trigger, 'key 1');
  });

  it('accept a key during a transfer to a seat, but not to an external number', () => {
    const pressDuring = (target: Target) => {
      const ringing = { 'c-2': { legId: 'c-2', target, offerId: undefined, hasRung: true } };
      return open({ ...ROUTINE, name: 'waiting', other: undefined, ringing }).press('1').queuePosition
        ?.trigger;
    };
    assert.is(pressDuring({ kind: 'seat', seatId: 's2' }), 'key 1');
    assert.is(pressDuring({ kind: 'trunk', trunkIds: ['main'], number: '120' }), undefined);
  });

  it('keep an emergency when an alert that is no longer open is dismissed', () => {
    const { call, triggers } = open(RINGING);
    assert.equal(
      [triggers.dismissAlert('c', false), triggers.dismissAlert('c', true), call.state],
      [false, false, RINGING],
    );
  });
});
