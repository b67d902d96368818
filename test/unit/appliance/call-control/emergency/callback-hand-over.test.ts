import { CallbackHandOver } from '#appliance/call-control/emergency/callback-hand-over.js';
import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';

const NUMBER = '13911110001';
const REQUEST = {
  callId: 'c-1',
  mediaNode: 'd',
  callback: { number: NUMBER },
  emergency: {},
  arrivedWallMs: 0,
};

spec('an emergency callback on a node that is out of service', (it) => {
  it('stays queued until another node has taken it, and goes to only one', async (t) => {
    const clock = new FakeClock();
    const state = { node: 'd', entries: {} };
    const events: string[] = [];
    let isTaken = false;
    const handOver = new CallbackHandOver({
      isOutOfService: () => true,
      acd: { state: state as never },
      callbacks: {
        onOver: (number) => {
          events.push(`removed ${number}`);
          state.entries = {};
        },
      },
      ties: {
        poll: () => new Map(['a', 'b'].map((nodeId) => [nodeId, {} as never])),
        offerCallback: async (nodeId) => {
          events.push(`offered to ${nodeId}`);
          return isTaken;
        },
      },
      clock,
    });
    handOver.start();
    t.defer(() => handOver.stop());

    state.entries = { [REQUEST.callId]: REQUEST };
    await clock.advance(1000);
    assert.equal(events.splice(0), ['offered to a', 'offered to b']);

    isTaken = true;
    await clock.advance(5000);
    assert.equal(events, ['offered to a', `removed ${NUMBER}`]);
  });
});
