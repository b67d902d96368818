import {
  addSample,
  SAMPLES_MAX,
  type FlowSample,
} from '../../../../../web-admin/site-state/model/flow-samples.js';
import { assert, spec } from '../../../../support/spec.js';

const at = (atMs: number): FlowSample => ({ atMs, calls: 3, waiting: 1 });

spec('call chart samples', (it) => {
  it('leave a gap for a period without data', () => {
    const samples = [at(0), at(2000), at(4500), at(60_000)].reduce(addSample, []);
    assert.equal(
      samples.map(({ atMs, calls }) => [atMs, Number.isNaN(calls)]),
      [
        [0, false],
        [2000, false],
        [4500, false],
        [6500, true],
        [60_000, false],
      ],
    );
  });

  it('cover the last 15 minutes', () => {
    const samples = Array.from({ length: SAMPLES_MAX + 9 }, (_, index) => at(index * 2000)).reduce(
      addSample,
      [],
    );
    assert.equal([samples.length, samples[0]?.atMs], [SAMPLES_MAX, 18_000]);
  });
});
