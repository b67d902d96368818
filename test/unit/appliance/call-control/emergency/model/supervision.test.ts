/** The times are those of ADR 89, and of "Emergency calls" in docs/administrator/call-handling.md. */
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import { nextSupervision, type Surroundings } from '#appliance/call-control/emergency/model/supervision.js';
import { assert, spec } from '#test/support/spec.js';
import {
  ALONE,
  CONSULTING,
  HELD,
  OPENED_MS,
  POSITION,
  REQUEUED,
  RINGING,
  SINCE_MS,
  TALKING,
  TRANSFERRED,
} from '../call-states.js';

const AROUND: Surroundings = {
  departmentId: 'emergency',
  emergencyExternalAfterMs: 22_000,
  isOnLadder: true,
  isRinging: true,
};
const MUCH_LATER_MS = SINCE_MS + 3_600_000;

function assertUnchanged(call: CallState, nowWallMs: number, around = AROUND): void {
  const { supervision, events } = nextSupervision(call, around, nowWallMs);
  assert.is(supervision, call.supervision);
  assert.equal(events, []);
}

/** Returns the step at a time, after checking that nothing happens a millisecond earlier. */
function firstStepAt(call: CallState, dueWallMs: number, around = AROUND) {
  assertUnchanged(call, dueWallMs - 1, around);
  return nextSupervision(call, around, dueWallMs);
}

spec('the supervision of an emergency', (it) => {
  it('ends with the call, and when the emergency is undone', () => {
    for (const change of [{ name: 'ended' }, { isEmergency: false }] as const)
      assert.equal(nextSupervision({ ...TRANSFERRED, ...change }, AROUND, MUCH_LATER_MS), {
        supervision: undefined,
        events: [],
      });
  });

  it('starts its clock when the call becomes an emergency, not at the start of the call', () => {
    assert.equal(nextSupervision({ ...REQUEUED, supervision: undefined }, AROUND, SINCE_MS), {
      supervision: ALONE,
      events: [],
    });
  });

  it('restarts its clock and clears the alert when the attendance changes', () => {
    const supervision = { ...ALONE, alert: 'unanswered', adviceDueWallMs: SINCE_MS } as const;
    assert.equal(nextSupervision({ ...HELD, supervision }, AROUND, MUCH_LATER_MS), {
      supervision: { ...ALONE, attendance: 'held', sinceWallMs: MUCH_LATER_MS },
      events: [],
    });
  });

  it('alerts about an unheard seat while its colleagues ring, until it leaves or the caller is advised', () => {
    const unheard = { ...REQUEUED, other: TALKING.other, unheardLegId: 'c-1', silentLegId: 'c-1' };
    const alertOf = (change: Partial<CallState>) =>
      nextSupervision({ ...unheard, ...change }, AROUND, SINCE_MS).supervision?.alert;
    const advised = { ...ALONE, alert: 'unanswered', adviceDueWallMs: MUCH_LATER_MS } as const;
    assert.equal(
      [alertOf({}), alertOf({ other: undefined }), alertOf({ supervision: advised })],
      ['noAudio', undefined, 'unanswered'],
    );
  });

  it('alerts once, 60 s after the start of a hold or a consultation, however old the call is', () => {
    for (const call of [HELD, CONSULTING]) {
      const held = { ...ALONE, attendance: 'held' } as const;
      const step = firstStepAt({ ...call, supervision: held }, SINCE_MS + 60_000);
      assert.equal(step, { supervision: { ...held, alert: 'held' }, events: [] });
      assertUnchanged({ ...call, supervision: step.supervision }, MUCH_LATER_MS);
    }
  });

  it('lets a transfer ring alone for 15 s from the transfer, however old the call is', () => {
    for (const queuePosition of [undefined, { ...POSITION, trigger: undefined }])
      assert.equal(firstStepAt({ ...TRANSFERRED, queuePosition }, SINCE_MS + 15_000), {
        supervision: ALONE,
        events: [{ kind: 'transferOverdue' }],
      });
  });

  it('does not disturb a conversation, or a caller who is being connected', () => {
    assertUnchanged({ ...TALKING, supervision: { ...ALONE, attendance: 'talking' } }, MUCH_LATER_MS);
    assertUnchanged({ ...REQUEUED, name: 'connecting' }, MUCH_LATER_MS);
  });
});

spec('the advice to an unanswered emergency caller', (it) => {
  const advice = (adviceDueWallMs: number, before = ALONE) => ({
    supervision: { ...before, alert: 'unanswered', adviceDueWallMs },
    events: [{ kind: 'adviceDue' }],
  });

  it('comes 15 s after the external number is due, with an alert, and then every 30 s', () => {
    const first = firstStepAt(REQUEUED, SINCE_MS + 37_000);
    assert.equal(first, advice(SINCE_MS + 67_000));
    assert.equal(
      firstStepAt({ ...REQUEUED, supervision: first.supervision }, SINCE_MS + 67_000),
      advice(SINCE_MS + 97_000),
    );
  });

  it('comes after 10 s if nothing rings', () => {
    assert.equal(
      firstStepAt(REQUEUED, SINCE_MS + 10_000, { ...AROUND, isRinging: false }),
      advice(SINCE_MS + 40_000),
    );
  });

  it('counts from the later of being left alone and the start of the ladder', () => {
    const urgentSince = (urgentSinceWallMs: number) => ({
      ...REQUEUED,
      queuePosition: { ...POSITION, urgentSinceWallMs },
    });
    assert.equal(firstStepAt(urgentSince(SINCE_MS + 4000), SINCE_MS + 41_000), advice(SINCE_MS + 71_000));
    assert.equal(firstStepAt(urgentSince(SINCE_MS - 4000), SINCE_MS + 37_000), advice(SINCE_MS + 67_000));
  });

  it('ends the ringback 45 s after the INVITE at the latest, and is played a second later', () => {
    const supervision = { ...ALONE, sinceWallMs: OPENED_MS + 20_000 };
    assert.equal(
      firstStepAt({ ...RINGING, supervision }, OPENED_MS + 45_000),
      advice(OPENED_MS + 46_000, supervision),
    );
  });

  it('waits until the ACD has the call', () => {
    assertUnchanged(REQUEUED, MUCH_LATER_MS, { ...AROUND, isOnLadder: false });
  });

  it('is left to the node that has offered the call, until a person has answered here', () => {
    assertUnchanged({ ...RINGING, supervision: ALONE, handedOverBy: 'b' }, MUCH_LATER_MS);
    assert.equal(
      firstStepAt({ ...REQUEUED, handedOverBy: 'b' }, SINCE_MS + 37_000),
      advice(SINCE_MS + 67_000),
    );
  });
});
