import { FakeClock } from '#cluster/base/clock.js';
import type { DaemonHealth } from '#cluster/contracts/node-service.js';
import { QuorumMonitor } from '#cluster/health/quorum-monitor.js';
import { assert, spec } from '#test/support/spec.js';

spec('quorum monitor', (it) => {
  it('reports no quorum after 3 s without a store leader, until there is one again', async () => {
    const clock = new FakeClock();
    const watch = new QuorumMonitor(clock);
    const poll = (state: DaemonHealth['state']): boolean => {
      watch.observe([{ name: 'rqlited', state, detail: '' }]);
      return watch.isCutOff;
    };
    assert.is(poll('up'), false);
    assert.is(poll('down'), false);
    await clock.advance(2900);
    assert.is(poll('starting'), false);
    await clock.advance(100);
    assert.is(poll('starting'), true);
    assert.is(poll('up'), false);
  });
});
