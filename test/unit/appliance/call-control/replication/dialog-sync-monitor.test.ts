import { FakeClock } from '#cluster/base/clock.js';
import type { EngineStatus } from '#cluster/contracts/sip-engine.js';
import { DialogSyncMonitor } from '#appliance/call-control/replication/dialog-sync-monitor.js';
import { assert, spec } from '#test/support/spec.js';

spec('dialog sync monitor', (it) => {
  it('reports whether and since when the partner holds the dialogs, and null while the engine is unavailable', async () => {
    const clock = new FakeClock({ wallMs: 1000 });
    let answer: () => Promise<Pick<EngineStatus, 'continuity'>> = () =>
      Promise.reject(new Error('no engine'));
    const watch = new DialogSyncMonitor({ ask: () => answer(), clock });
    const after = async (continuity: EngineStatus['continuity']): Promise<unknown> => {
      answer = () => Promise.resolve({ continuity });
      await watch.poll();
      const { replicas } = watch;
      await clock.advance(1000);
      return replicas;
    };
    await watch.poll();
    assert.is(watch.replicas, null);
    assert.equal(await after({ state: 'paired' }), { isHeld: true, sinceWallMs: 1000 });
    assert.equal(await after({ state: 'alone' }), { isHeld: false, sinceWallMs: 2000 });
    assert.equal(await after({ state: 'unavailable' }), { isHeld: false, sinceWallMs: 2000 });
    assert.is(await after('none'), null);
  });
});
