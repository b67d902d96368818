import type { CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import { EmergencyClosing } from '#appliance/call-control/emergency/emergency-closing.js';
import { FakeClock } from '#cluster/base/clock.js';
import { cases } from '#test/support/cases.js';
import { AGENT, HELD, ORDINARY, PATIENT, POSITION, REQUEUED, TALKING, TRANSFER } from './call-states.js';

interface Given {
  readonly call?: Partial<CallState>;
  readonly entries?: readonly object[];
  readonly isExpected?: boolean;
  readonly lastCallId?: string;
  readonly consultingSeatId?: string;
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

function open({ call, entries = [], isExpected = false, lastCallId, consultingSeatId }: Given) {
  const [state, clock] = [{ ...TALKING, ...call }, new FakeClock({ monotonicMs: 50_000 })];
  const effects: unknown[] = [];
  const listeners = new Map<string, (event: object) => void>();
  const closing = new EmergencyClosing({
    events: { on: (name: string, listener: () => void) => listeners.set(name, listener) },
    calls: {
      sessions: new Map<string, object>([
        ['c', { state, apply: (event: object) => effects.push(event) }],
        [
          'consultation',
          { state: { ...ORDINARY, callId: 'consultation', consultation: { seatId: consultingSeatId } } },
        ],
      ]),
    },
    telephony: { dispositions: [] },
    seats: { findLastCallId: () => lastCallId, agentOf: () => undefined },
    onAudit: () => undefined,
    triggers: { undo: (callId: string) => effects.push(`undid ${callId}`) },
    feed: {
      findEnded: (callId: string) =>
        callId === 'attempt' ? { report: { entry: { id: 'first' } } } : undefined,
      close: (_ended: object, { kind }: { kind: string }) => effects.push(kind),
    },
    acd: { state: { entries, node: 'a' } },
    callbacks: {
      reinstate: () => undefined,
      forgetDisplaced: () => undefined,
      giveUp: (callId: string) => callId !== 'waitingCaller' && effects.push(`gave up ${callId}`) > 0,
    },
    isExpected: () => isExpected,
    clock,
  } as never);
  const press = (legId: string, digit: string) => listeners.get('dtmf')?.({ call: state, legId, digit });
  return { closing, effects, clock, press };
}

const CLOSED = { kind: 'emergencyClosed', outcome: { kind: 'closed' } };
const closed = (kind: string) => ({ kind: 'emergencyClosed', outcome: { kind, by: AGENT.party } });
const said = (kind: string) => ({ ...closed(kind), kind: 'outcomeGiven' });
const BY_AGENT = [closed('nuisance')];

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
    ['do not end it with another key in between', { keys: '#5#' }, []],
    ['do nothing with another second key', { keys: '#4' }, []],
    ['do nothing without the #', { keys: '123' }, []],
    ['say "helped" with #1, once', { keys: '#12' }, [said('helped')]],
    ['say "not urgent" with #2', { keys: '#2' }, [said('notEmergency'), 'undid c']],
    ['do not end it with #3, which is a slip from #2', { keys: '#3' }, []],
    ['say "helped" with #1 after its code was keyed into the call', { keys: '*15*991##1' }, [said('helped')]],
    ['do not end it with a # too many after a code', { keys: '*15*992##' }, []],
    ['end it with ## after a code', { keys: '*15*993###' }, BY_AGENT],
    ['end it with ## after other keys', { keys: '*991##' }, BY_AGENT],
    ['do not count in a consultation, which may be with a menu', { call: { consultation: {} as never } }, []],
    [
      'end a callback that is still ringing with any outcome',
      { call: DIALLING, legId: 'c-0', keys: '#1' },
      [closed('helped')],
    ],
    ["do not count from the patient's phone", { legId: 'c-0' }, []],
    ['count during a hold', { call: HELD }, BY_AGENT],
    ['do not count from another node', { call: { other: NODE } }, []],
    ['do not end an ordinary call', { call: { isEmergency: false } }, []],
    ['do not count from a patient who waits', { call: REQUEUED, legId: 'c-0' }, []],
    ['end a callback that is still ringing', { call: DIALLING, legId: 'c-0' }, BY_AGENT],
    [
      'end a callback whose patient holds it',
      {
        call: { ...DIALLING, name: 'talking', other: { ...PATIENT, legId: 'c-1', isHolding: true } },
        legId: 'c-0',
      },
      BY_AGENT,
    ],
    [
      'do not end an ordinary callback',
      { call: { ...DIALLING, isEmergency: false, callback: {} as never }, legId: 'c-0' },
      [],
    ],
  ],
);

const QUEUED = { callId: 'entry', callback: { ofCallId: 'first' }, emergency: {}, mediaNode: 'a' };

cases(
  'an outcome in the panel',
  ({ id = 'c', endsCall = false, ...given }: Given & { id?: string; endsCall?: boolean }) => {
    const { closing, effects } = open(given);
    return [closing.close(id, endsCall), ...effects];
  },
  [
    ['confirms a conversation', {}, [true, { ...CLOSED, kind: 'outcomeGiven' }]],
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

const COLLEAGUE: Leg = { ...AGENT, party: { kind: 'seat', seatId: 's2' } };
const CONSULTING = { ...REQUEUED, transfer: { ...TRANSFER, consultationCallId: 'consultation' } };
const [DONE, REFUSED] = [['dispositionOk', ...BY_AGENT], ['noCall']];
const AFTER = { call: ORDINARY, lastCallId: 'attempt', entries: [QUEUED] };

cases(
  'a disposition code',
  ({ code = '993', ...given }: Given & { code?: string }) => {
    const { closing, effects } = open(given);
    return [closing.enterCode('s1', code), ...effects];
  },
  [
    ["applies to the seat's call", {}, DONE],
    ['is left to wrap-up if it is not the code of an outcome', { code: '1' }, [undefined]],
    ['applies to a caller who rings again', { call: REQUEUED, lastCallId: 'c' }, DONE],
    ['does not apply to a caller whom the agent has not had', { call: REQUEUED }, REFUSED],
    ["does not apply to a colleague's call", { call: { other: COLLEAGUE }, lastCallId: 'c' }, REFUSED],
    [
      "applies during the agent's consultation",
      { call: CONSULTING, lastCallId: 'c', consultingSeatId: 's1' },
      DONE,
    ],
    ["does not during a colleague's", { call: CONSULTING, lastCallId: 'c', consultingSeatId: 's2' }, REFUSED],
    ['does not apply to an ordinary call', { call: ORDINARY, lastCallId: 'c' }, REFUSED],
    [
      'does not count from the caller',
      { call: { ...REQUEUED, direction: 'internal', caller: { ...AGENT, legId: 'c-0' } }, lastCallId: 'c' },
      REFUSED,
    ],
    ['waits for an adoption', { isExpected: true }, REFUSED],
    ['closes an ended call and stops its callback', AFTER, ['dispositionOk', 'nuisance', 'gave up entry']],
    [
      'is left to the node that has the callback',
      { ...AFTER, entries: [{ ...QUEUED, mediaNode: 'b' }] },
      REFUSED,
    ],
    [
      'is too late once a colleague has reached the patient',
      {
        ...AFTER,
        call: { ...DIALLING, name: 'talking', caller: COLLEAGUE, other: { ...PATIENT, legId: 'c-2' } },
      },
      REFUSED,
    ],
  ],
);
