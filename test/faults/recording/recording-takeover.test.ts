/** Kills a recorder, and then its node, during 30 recorded calls. The recordings are played through the partner's panel. */
import { withBenchBox } from '#test/support/box/bench-box.js';
import { SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { RECORDED_CALLS, RecordedCalls, recordedHospital } from '#test/support/recording/recorded-calls.js';
import { assert, spec } from '#test/support/spec.js';

/** Looser than the benchmark's target, but less than a failure loses without the mirror. */
const STITCHED_LOSS_MS_MAX = 1000;
const CRASH_LOSS_MS_MAX = 3000;
const PACKET_LOSS_MS_MAX = 100;

spec('recordings of a failing node', { deadlineMs: 280_000 }, (it) => {
  it('leaves one playable recording of each call, with both parties and both gaps', async () => {
    await withBenchBox(
      recordedHospital(),
      async (box, phones, trunk) => {
        const calls = new RecordedCalls(box, phones, trunk);
        await calls.open();
        const outcomes = await calls.failAndPlay(await RecordingClient.open(box, SERVICE_ADDRESSES.b));
        assert.is(outcomes.length, RECORDED_CALLS);
        for (const outcome of outcomes) {
          const { gaps, crashLossMs, stitchedLossMs, finalLossMs } = outcome;
          const seen = JSON.stringify(outcome);
          const reasons = gaps.map(({ reason }) => reason).filter((reason) => reason !== 'noAudio');
          assert.equal(reasons, ['interrupted', 'failover'], seen);
          assert.ok(crashLossMs <= CRASH_LOSS_MS_MAX, seen);
          assert.ok(stitchedLossMs <= STITCHED_LOSS_MS_MAX, seen);
          assert.ok(finalLossMs <= PACKET_LOSS_MS_MAX, seen);
        }
      },
      { hasDemoLogin: true },
    );
  });
});
