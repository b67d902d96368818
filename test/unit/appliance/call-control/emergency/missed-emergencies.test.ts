import { CallbackCalls } from '#appliance/call-control/callbacks/callback-calls.js';
import type { CallEvent, CallState } from '#appliance/call-control/calls/model/call-types.js';
import { RejectedEmergencies } from '#appliance/call-control/inbound/rejected-emergencies.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';
import { ORDINARY, POSITION, RINGING, TALKING, TRANSFERRED } from './call-states.js';

const log = openLog({ name: 'test', level: 'silent' });

spec('an emergency that Wardline ends', (it) => {
  function open() {
    const listed: CallState[] = [];
    const callbacks: [CallState, boolean][] = [];
    const rejected = new RejectedEmergencies({
      onRejected: (call) => void listed.push(call),
      log,
      callbackCalls: { onEmergencyRejected: (...request) => void callbacks.push(request) },
    });
    return { listed, callbacks, rejected };
  }

  it('is called back if it was unanswered or left alone', () => {
    for (const reason of ['refused', 'busy', 'noAnswer', 'mediaFailed', 'internalError'] as const) {
      const { rejected, callbacks } = open();
      rejected.onEnded(RINGING, reason, true);
      rejected.onEnded(TRANSFERRED, reason);
      assert.equal(callbacks, [
        [RINGING, true],
        [TRANSFERRED, false],
      ]);
    }
  });

  it('is not confused with an ordinary call, a conversation, a failed callback or a hang-up', () => {
    const { rejected, callbacks, listed } = open();
    for (const call of [ORDINARY, TALKING, { ...RINGING, callback: {} as never }])
      rejected.onEnded(call, 'mediaFailed');
    rejected.onEnded(RINGING, 'abandoned');
    assert.equal([callbacks, listed], [[], []]);
  });
});

spec('an emergency caller who has gone', (it) => {
  /** @param onTheLine A call from the same number. */
  function open(onTheLine?: CallState) {
    const done: string[] = [];
    const session = { state: onTheLine, apply: ({ kind }: CallEvent) => done.push(kind) };
    const calls = new CallbackCalls({
      calls: {
        find: (fits: (call: CallState) => boolean) => (onTheLine && fits(onTheLine) ? session : undefined),
      },
      copies: { isAttached: () => false },
      callbacks: {
        isForCaller: () => true,
        requestForLostCall: (_call: CallState, reason = 'lost') => done.push(reason),
        requestForRejectedCall: () => done.push('rejected'),
      },
    } as never);
    return { calls, done };
  }

  for (const [situation, call, ended, expected] of [
    ['is called back after hanging up unanswered', RINGING, {}, ['abandoned']],
    ['is called back without the cap after being left alone', TRANSFERRED, {}, ['lost']],
    ['is called back after being cut off', TALKING, { isLost: true }, ['lost']],
    ['is not called back after a conversation', TALKING, {}, []],
    ['is left to the node that has offered the call', { ...RINGING, handedOverBy: 'b' }, {}, []],
    ["is left to the SIP engine's fallback", RINGING, { isElsewhere: true }, []],
  ] as const)
    it(situation, () => {
      const { calls, done } = open();
      calls.onCallerGone(call, ended as never);
      assert.equal(done, expected);
    });

  it('gets the emergency on a new call instead of a callback', () => {
    const again = { ...RINGING, callId: 'again', queuePosition: { ...POSITION, trigger: undefined } };
    for (const [onTheLine, expected] of [
      [RINGING, ['abandoned', 'rejected']],
      [again, ['emergencyRaised']],
    ] as const) {
      const { calls, done } = open(onTheLine);
      calls.onMissedCall(RINGING);
      calls.onEmergencyRejected(RINGING, false);
      assert.equal(done, expected);
    }
  });
});
