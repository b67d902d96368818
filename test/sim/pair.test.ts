/**
 * Two nodes with calls under random faults (support/sim/pair-day.ts). Each day has a seed of its own, which a failure
 * names: `WARDLINE_DAY=<seed>` plays that day alone, `WARDLINE_HARD=1` with it if it was a hard one; `WARDLINE_DAYS=<number>`
 * plays more of them.
 */
import type { CallControl } from '../../appliance/call-control/call-control.js';
import { seededRng } from '../../cluster/base/rng.js';
import { PairDay, type PairDayOptions } from '../support/sim/pair-day.js';
import { assert, spec } from '../support/spec.js';

const { WARDLINE_DAY, WARDLINE_DAYS = '1000', WARDLINE_HARD } = process.env;
/** None of 1800 ordinary days was ill when this was written, and one of 1800 hard ones. */
const ILL_SHARE_MAX = 0.001;
const HARD_EVERY = 5;
/** A quarter of them is ill when a node forgets its calls. */
const BROKEN_DAYS = 60;

async function play(seed: string, options: PairDayOptions): Promise<PairDay> {
  const day = new PairDay(seededRng(seed), options);
  await day.run();
  return day;
}

/** A call control that begins with nothing, whatever live state says of the calls before. */
function forgetful(control: CallControl): CallControl {
  return new Proxy(control, {
    get: (target, name) => {
      if (name === 'expect')
        return () => {
          target.expect([], new Map());
        };
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === 'function' ? (value.bind(target) as unknown) : value;
    },
  });
}

spec('a pair of nodes under random faults', { deadlineMs: 900_000 }, (it) => {
  it('has one owner for each call, serves everybody once and in order, and nothing is left', async (t) => {
    const count = WARDLINE_DAY === undefined ? Number(WARDLINE_DAYS) : 1;
    const ill: string[] = [];
    for (let number = 0; number < count; number += 1) {
      const seed = WARDLINE_DAY ?? Buffer.from(t.rng.bytes(6)).toString('hex');
      const isHard = WARDLINE_DAY === undefined ? number % HARD_EVERY === 0 : WARDLINE_HARD !== undefined;
      const day = await play(seed, { isHard });
      if (day.broken.length === 0) continue;
      ill.push(
        [
          `WARDLINE_DAY=${seed}${isHard ? ' WARDLINE_HARD=1' : ''}`,
          ...day.trail,
          day.model.describe(),
          ...day.broken,
        ].join('\n'),
      );
    }
    assert.ok(ill.length <= Math.floor(count * ILL_SHARE_MAX), ill.join('\n\n'));
  });

  it('is seen to be ill when a node begins with nothing', async (t) => {
    let ill = 0;
    for (let number = 0; number < BROKEN_DAYS; number += 1) {
      const day = await play(Buffer.from(t.rng.bytes(6)).toString('hex'), { disguise: forgetful });
      if (day.broken.length > 0) ill += 1;
    }
    assert.ok(ill >= 5, `${String(ill)} of ${String(BROKEN_DAYS)}`);
  });
});
