import { FakeClock } from '../../../../cluster/base/clock.js';
import type { DaemonHealth } from '../../../../cluster/health/daemon-probe.js';
import { MajorityWatch } from '../../../../cluster/health/quorum-monitor.js';
import { assert, spec } from '../../../support/spec.js';

spec('a node', (it) => {
  it('is cut off when its store has had no leader for 3 s, whatever it says meanwhile, until it has one', async () => {
    const clock = new FakeClock();
    const watch = new MajorityWatch(clock);
    const look = (state: DaemonHealth['state']): boolean => {
      watch.look([{ name: 'rqlited', state, detail: '' }]);
      return watch.isCutOff;
    };
    assert.is(look('up'), false);
    assert.is(look('down'), false);
    await clock.advance(2900);
    assert.is(look('starting'), false);
    await clock.advance(100);
    assert.is(look('starting'), true);
    assert.is(look('up'), false);
  });
});
