import { FakeClock } from '#cluster/base/clock.js';
import { PersistentErrorLog } from '#cluster/base/persistent-error-log.js';
import { assert, spec } from '#test/support/spec.js';

spec('persistent error log', (it) => {
  it('reports an error once after it persists, and again after a recovery', async () => {
    const clock = new FakeClock();
    const errorLog = new PersistentErrorLog(clock, 5000);
    const results: boolean[] = [];
    const poll = async (times: number): Promise<void> => {
      for (let count = 0; count < times; count += 1) {
        results.push(errorLog.isDue());
        await clock.advance(2500);
      }
    };
    await poll(4);
    assert.is(errorLog.end(), true, 'the recovery should be logged');
    await poll(2);
    assert.is(errorLog.end(), false, 'the error was never logged');
    await poll(3);
    assert.equal(results, [false, false, true, false, false, false, false, false, true]);
  });
});
