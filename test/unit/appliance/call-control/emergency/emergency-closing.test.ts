import type { CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import { EmergencyClosing } from '#appliance/call-control/emergency/emergency-closing.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';
import { AGENT, HELD, PATIENT, POSITION, REQUEUED, TALKING } from './call-states.js';

interface Given {
  readonly call?: Partial<CallState>;
  readonly entries?: readonly object[];
  readonly isExpected?: boolean;
}

/** An agent has placed a callback, and the patient's phone is ringing. */
const DIALLING = {
  name: 'waiting',
  direction: 'outbound',
  caller: { ...AGENT, legId: 'c-0' },
  other: undefined,
  callback: { entryId: 'entry', ofCallId: 'first', queuePosition: POSITION },
} as Partial<CallState>;
const NODE: Leg = { ...AGENT, party: { kind: 'trunk', trunkId: 'node:b', number: '' } };

function open({ call, entries = [], isExpected = false }: Given) {
  const [state, clock] = [{ ...TALKING, ...call }, new FakeClock({ monotonicMs: 50_000 })];
  const effects: unknown[] = [];
  const listeners = new Map<string, (event: object) => void>();
  const closing = new EmergencyClosing({
    events: { on: (name: string, listener: () => void) => listeners.set(name, listener) },
    calls: { sessions: new Map([['c', { state, apply: (event: object) => effects.push(event) }]]) },
    acd: { state: { entries } },
    callbacks: {
      giveUp: (callId: string) => callId !== 'waitingCaller' && effects.push(`gave up ${callId}`) > 0,
    },
    isExpected: () => isExpected,
    clock,
  } as never);
  const press = (legId: string, digit: string) => listeners.get('dtmf')?.({ call: state, legId, digit });
  return { closing, effects, clock, press };
}

const CLOSED = { kind: 'emergencyClosed' };
const BY_AGENT = [{ ...CLOSED, by: AGENT.party }];

cases(
  'keys in an emergency call',
  async ({
    keys = '##',
    legId = 'c-1',
    pauseMs = 0,
    ...given
  }: Given & { keys?: string; legId?: string; pauseMs?: number }) => {
    const { effects, clock, press } = open(given);
    for (const key of keys) {
      press(legId, key);
      await clock.advance(pauseMs);
    }
    return effects;
  },
  [
    ['end it with ## within 3 s', { pauseMs: 3000 }, BY_AGENT],
    ['do not end it more slowly', { pauseMs: 3001 }, []],
    ['do not end it with one #', { keys: '#' }, []],
    ['do not end it with another key in between', { keys: '#1#' }, []],
    ['do not end it with another second key', { keys: '#1' }, []],
    ["do not count from the patient's phone", { legId: 'c-0' }, []],
    ['do not count during a hold', { call: HELD }, []],
    ['do not count from another node', { call: { other: NODE } }, []],
    ['do not end an ordinary call', { call: { isEmergency: false } }, []],
    ['do not count from a patient who waits', { call: REQUEUED, legId: 'c-0' }, []],
    ['end a callback that is still ringing', { call: DIALLING, legId: 'c-0' }, BY_AGENT],
    [
      'do not end a callback whose patient is on hold',
      {
        call: { ...DIALLING, name: 'talking', other: { ...PATIENT, legId: 'c-1', isHolding: true } },
        legId: 'c-0',
      },
      [],
    ],
    [
      'do not end an ordinary callback',
      { call: { ...DIALLING, isEmergency: false, callback: {} as never }, legId: 'c-0' },
      [],
    ],
  ],
);

const QUEUED = { callId: 'entry', callback: { ofCallId: 'first' }, emergency: {} };

cases(
  'an outcome in the panel',
  ({ id = 'c', endsCall = false, ...given }: Given & { id?: string; endsCall?: boolean }) => {
    const { closing, effects } = open(given);
    return [closing.close(id, endsCall), ...effects];
  },
  [
    ['confirms a conversation', {}, [true, { kind: 'conversationConfirmed', legId: 'c-1' }]],
    ['hangs up only on request', { endsCall: true }, [true, CLOSED]],
    ['leaves a patient who waits', { call: REQUEUED }, [false]],
    ['leaves a patient on hold', { call: HELD }, [false]],
    ['hangs up a waiting nuisance call', { call: REQUEUED, endsCall: true }, [true, CLOSED]],
    ['leaves another call', { id: 'd', endsCall: true }, [false]],
    ['leaves an ordinary call', { call: { isEmergency: false }, endsCall: true }, [false]],
    ['leaves a call that has ended', { call: { name: 'ended' }, endsCall: true }, [false]],
    ['leaves a call that is being adopted', { isExpected: true, endsCall: true }, [false]],
    ['ends the ringing callback of the call', { call: DIALLING, id: 'first' }, [true, CLOSED]],
    ['ends the ringing callback of the queue entry', { call: DIALLING, id: 'entry' }, [true, CLOSED]],
    ['cancels the waiting callback of the call', { entries: [QUEUED], id: 'first' }, [true, 'gave up entry']],
    ['cancels the named callback', { entries: [QUEUED], id: 'entry' }, [true, 'gave up entry']],
    ["leaves another call's callback", { entries: [QUEUED], id: 'd' }, [false]],
    ['leaves an ordinary callback', { entries: [{ ...QUEUED, emergency: undefined }], id: 'first' }, [false]],
    [
      'leaves a queue entry that is no callback',
      { entries: [{ callId: 'waitingCaller', emergency: {} }], id: 'waitingCaller' },
      [false],
    ],
  ],
);
