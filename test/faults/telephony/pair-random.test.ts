/**
 * Searches for new failures of the node pair with random seeds. `WARDLINE_DAYS=<count>` sets the number of days.
 * `WARDLINE_DAY=<seed>` replays one day; add `WARDLINE_HARD=1` if the failure report has it.
 * Fix a day that fails here, or add its seed to the known failures in test/sim/pair.test.ts.
 */
import { describeDay, findFaultyDays, playDay } from '#test/support/sim/play-days.js';
import { assert, spec } from '#test/support/spec.js';

const { WARDLINE_DAY, WARDLINE_DAYS = '1000', WARDLINE_HARD } = process.env;

spec('a node pair under random faults, with new seeds', { deadlineMs: 900_000 }, (it) => {
  it('breaks no invariant on any day', async (t) => {
    if (WARDLINE_DAY === undefined) {
      const faulty = await findFaultyDays(t.rng, Number(WARDLINE_DAYS));
      assert.is(faulty.length, 0, faulty.join('\n\n'));
    } else {
      const isHard = WARDLINE_HARD !== undefined;
      const day = await playDay(WARDLINE_DAY, { isHard });
      assert.is(day.broken.length, 0, describeDay(WARDLINE_DAY, isHard, day));
    }
  });
});
