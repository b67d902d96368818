import type { CallEvent, CallState, Target } from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState } from '#appliance/call-control/calls/model/next-call-state.js';
import { tieTarget } from '#appliance/call-control/calls/model/tie-trunk.js';
import { assert, spec } from '#test/support/spec.js';
import { POSITION, RINGING, SINCE_MS, TRANSFER, TRANSFERRED } from '../../emergency/call-states.js';

const BUSY: CallEvent = { kind: 'legFailed', legId: 'c-7', status: 486 };
const external = (...trunkIds: string[]): Target => ({ kind: 'trunk', trunkIds, number: '120' });

function whileRinging(call: CallState, target: Target, event: CallEvent) {
  const ringing = { 'c-7': { legId: 'c-7', target, offerId: undefined, hasRung: true } };
  const { state, effects } = nextCallState({ ...call, ringing }, event, SINCE_MS + 3000);
  return {
    position: state.queuePosition,
    targets: Object.values(state.ringing).map((leg) => leg.target),
    hasExternalFailed: effects.some(({ kind }) => kind === 'externalFailed'),
  };
}

spec('a waiting emergency', (it) => {
  it('tries the external number on every trunk, even after a busy response, and stays queued', () => {
    assert.equal(whileRinging(RINGING, external('main', 'backup'), BUSY), {
      position: POSITION,
      targets: [external('backup')],
      hasExternalFailed: false,
    });
    assert.equal(whileRinging(RINGING, external('backup'), BUSY), {
      position: POSITION,
      targets: [],
      hasExternalFailed: true,
    });
  });

  it("does not take another node's refusal for a failure of the external number", () => {
    assert.is(whileRinging(RINGING, tieTarget('d'), BUSY).hasExternalFailed, false);
  });

  it('joins the ladder after a failed transfer, instead of recalling one seat', () => {
    const call = { ...TRANSFERRED, transfer: { ...TRANSFER, recallSeatId: 's1' } };
    const { position, targets } = whileRinging(call, { kind: 'seat', seatId: 's2' }, BUSY);
    assert.equal([position?.trigger, position?.urgentSinceWallMs, targets], ['transferFailed', SINCE_MS, []]);
  });

  it('stops ringing the external number when it is undone', () => {
    const { position, targets } = whileRinging(RINGING, external('main'), { kind: 'emergencyUndone' });
    assert.equal([position?.departmentId, position?.trigger, targets], ['fever', undefined, []]);
  });
});
