/** Percentiles are nearest-rank, so every figure is a measured value. */
import { figureOf, nearestRank, SampleCollector } from '#test/bench/figures.js';
import { assert, spec } from '#test/support/spec.js';

function upTo(n: number): number[] {
  return Array.from({ length: n }, (_, index) => index + 1);
}

/** Straight from the definition: the smallest sample that at least p percent of all samples do not exceed. */
function byDefinition(sorted: readonly number[], percent: number): number | undefined {
  return sorted.find(
    (value) => sorted.filter((other) => other <= value).length * 100 >= percent * sorted.length,
  );
}

spec('benchmark figures', (it) => {
  it('all equal the sample when there is only one', () => {
    assert.equal(figureOf('ms', [7]), { unit: 'ms', n: 1, min: 7, median: 7, p95: 7, p99: 7, max: 7 });
  });

  it('use the lower of two samples as the median', () => {
    assert.equal(figureOf('ms', [9, 4]), { unit: 'ms', n: 2, min: 4, median: 4, p95: 9, p99: 9, max: 9 });
  });

  it('use the 19th of twenty samples as p95 and the 20th as p99', () => {
    assert.equal(figureOf('ms', upTo(20)), {
      unit: 'ms',
      n: 20,
      min: 1,
      median: 10,
      p95: 19,
      p99: 20,
      max: 20,
    });
  });

  it('use the maximum of nineteen samples as p95', () => {
    assert.is(figureOf('ms', upTo(19)).p95, 19);
  });

  it('round the rank up for 101 samples', () => {
    const { median, p95, p99, max } = figureOf('ms', upTo(101));
    assert.equal([median, p95, p99, max], [51, 96, 100, 101]);
  });

  it('match the definition for random samples', (t) => {
    for (let round = 0; round < 200; round += 1) {
      const samples = Array.from({ length: t.rng.integer(1, 60) }, () => t.rng.integer(0, 40));
      const sorted = samples.toSorted((a, b) => a - b);
      const { median, p95, p99, min, max } = figureOf('ms', samples);
      const expected = [50, 95, 99, 100].map((percent) => byDefinition(sorted, percent));
      assert.equal([median, p95, p99, max], expected, samples.join(' '));
      assert.is(min, Math.min(...samples));
    }
  });

  it('sort samples numerically', () => {
    assert.is(figureOf('ms', [10, 9, 100]).max, 100);
  });

  it('throw for an empty list or an invalid percentile', () => {
    assert.throws(() => nearestRank([], 50), /without samples/);
    assert.throws(() => nearestRank([1], 0), RangeError);
    assert.throws(() => nearestRank([1], NaN), RangeError);
    assert.throws(() => nearestRank([1], 101), RangeError);
  });
});

spec('benchmark samples', (it) => {
  const metrics = { startMs: { unit: 'ms', help: 'a' }, rate: { unit: '1/s', help: 'b' } };

  it('are rejected for an undeclared metric or a NaN value', () => {
    const recorder = new SampleCollector(metrics);
    assert.throws(() => {
      recorder.add('stopMs', 1);
    }, /"stopMs" is not declared/);
    assert.throws(() => {
      recorder.add('rate', NaN);
    }, /a sample of "rate" is NaN/);
  });

  it('are reported by metric, and metrics without samples are listed', () => {
    const recorder = new SampleCollector(metrics);
    recorder.add('startMs', 5);
    assert.equal(Object.keys(recorder.figures()), ['startMs']);
    assert.equal(recorder.missing(), ['rate']);
  });
});
