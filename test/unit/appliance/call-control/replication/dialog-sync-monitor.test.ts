import { FakeClock } from '../../../../../cluster/base/clock.js';
import { EngineWatch } from '../../../../../appliance/call-control/replication/dialog-sync-monitor.js';
import { assert, spec } from '../../../../support/spec.js';

spec('what the SIP engine says of its partner', (it) => {
  it('is whether it holds the copies of calls, and since when; nothing while the engine is away', async () => {
    const clock = new FakeClock({ wallMs: 1000 });
    let answer: () => Promise<unknown> = () => Promise.reject(new Error('no engine'));
    const watch = new EngineWatch({ ask: () => answer(), clock });
    const after = async (continuity: unknown): Promise<unknown> => {
      answer = () => Promise.resolve({ continuity });
      await watch.look();
      const { copies } = watch;
      await clock.advance(1000);
      return copies;
    };
    await watch.look();
    assert.is(watch.copies, null);
    assert.equal(await after({ state: 'paired' }), { isHeld: true, sinceWallMs: 1000 });
    assert.equal(await after({ state: 'alone' }), { isHeld: false, sinceWallMs: 2000 });
    assert.equal(await after({ state: 'away' }), { isHeld: false, sinceWallMs: 2000 });
    assert.is(await after('none'), null);
  });
});
