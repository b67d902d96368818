import { FakeClock } from '../../../../cluster/base/clock.js';
import { LastingTrouble } from '../../../../cluster/base/persistent-error-log.js';
import { assert, spec } from '../../../support/spec.js';

spec('trouble that lasts', (it) => {
  it('is told once, when it has lasted, and anew after it was over', async () => {
    const clock = new FakeClock();
    const trouble = new LastingTrouble(clock, 5000);
    const told: boolean[] = [];
    const lookFor = async (times: number): Promise<void> => {
      for (let count = 0; count < times; count += 1) {
        told.push(trouble.isDue());
        await clock.advance(2500);
      }
    };
    await lookFor(4);
    assert.is(trouble.end(), true, 'its end is worth a line');
    await lookFor(2);
    assert.is(trouble.end(), false, 'nobody knows of it');
    await lookFor(3);
    assert.equal(told, [false, false, true, false, false, false, false, false, true]);
  });
});
