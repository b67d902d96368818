import { FakeClock } from '#cluster/base/clock.js';
import { assert, spec } from '#test/support/spec.js';
import { NodePoller } from '#web-admin/site-state/node-poller.js';

/** Starts a poller whose polls take 100 ms and whose pauses take 1 s. */
function startPoller() {
  const clock = new FakeClock();
  const zeroMs = clock.monotonicMs();
  const startsMs: number[] = [];
  const poll = (): Promise<void> => {
    startsMs.push(clock.monotonicMs() - zeroMs);
    return clock.sleep(100);
  };
  const poller = new NodePoller({ poll, pauseMs: () => 1000, clock });
  poller.start();
  return { clock, poller, startsMs };
}

spec('the poller of a node', (it) => {
  it('repeats a poll once if the node changes during it, and never runs two at a time', async () => {
    const { clock, poller, startsMs } = startPoller();
    poller.pollNow();
    poller.pollNow();
    await clock.advance(1250);
    assert.equal(startsMs, [0, 100, 1200]);
  });

  it('replaces the pending poll when its pause is ended, and adds none during a poll', async () => {
    const { clock, poller, startsMs } = startPoller();
    await clock.advance(500);
    poller.endPause();
    poller.endPause();
    await clock.advance(1150);
    poller.stop();
    await clock.advance(5000);
    assert.equal(startsMs, [0, 500, 1600]);
  });
});
