import { AbandonedEmergencies } from '#appliance/call-control/callbacks/abandoned-emergencies.js';
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { RejectedEmergencies } from '#appliance/call-control/inbound/rejected-emergencies.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';
import { ORDINARY, RINGING, TALKING, TRANSFERRED } from './call-states.js';

const log = openLog({ name: 'test', level: 'silent' });

spec('an emergency that Wardline ends', (it) => {
  function open() {
    const clock = new FakeClock({ monotonicMs: 9_000_000 });
    const callbacks: [CallState, boolean][] = [];
    const rejected = new RejectedEmergencies({
      clock,
      log,
      callbackCalls: { onEmergencyRejected: (...request) => void callbacks.push(request) },
    });
    return { clock, callbacks, rejected };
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
    const { rejected, callbacks } = open();
    for (const call of [ORDINARY, TALKING, { ...RINGING, callback: {} as never }])
      rejected.onEnded(call, 'mediaFailed');
    rejected.onEnded(RINGING, 'abandoned');
    assert.equal([callbacks, rejected.alarms], [[], []]);
  });

  it('raises an alarm for an hour, which names the last five calls', async () => {
    const { rejected, clock } = open();
    for (const callId of 'abcdef') rejected.onEnded({ ...RINGING, callId }, 'refused');
    await clock.advance(3_599_999);
    assert.equal(rejected.alarms, [{ code: 'emergencyRejected', detail: 'b, c, d, e, f' }]);
    await clock.advance(1);
    assert.equal(rejected.alarms, []);
  });
});

spec('the alarm for abandoned emergencies', (it) => {
  it('needs five inbound ones within five minutes', async () => {
    const clock = new FakeClock({ monotonicMs: 9_000_000 });
    const abandoned = new AbandonedEmergencies(clock);
    for (let count = 0; count < 4; count += 1) abandoned.onEnded(RINGING, 'abandoned');
    await clock.advance(299_999);
    abandoned.onEnded(RINGING, 'completed');
    abandoned.onEnded(ORDINARY, 'abandoned');
    abandoned.onEnded({ ...RINGING, direction: 'outbound' }, 'abandoned');
    assert.equal(abandoned.alarms, []);
    abandoned.onEnded(RINGING, 'abandoned');
    assert.equal(abandoned.alarms, [{ code: 'emergencyAbandonBurst', detail: '5' }]);
    await clock.advance(1);
    assert.equal(abandoned.alarms, []);
  });
});
