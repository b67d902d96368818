/** The hospital benchmark keeps its load steady and hides no failure. */
import { FakeClock } from '#cluster/base/clock.js';
import { CPU_METRICS, divideCpu } from '#test/bench/hospital/cpu.js';
import { CONCURRENT_CALLS, FAILED_MS, planCalls, RAMP_MS } from '#test/bench/hospital/plan.js';
import { Samples } from '#test/bench/hospital/samples.js';
import { assert, spec } from '#test/support/spec.js';

spec('the hospital benchmark', (it) => {
  it('plans 1,000 calls an hour, with 55 at agents and two or three in the notice', () => {
    assert.is(planCalls(3_600_000).length - CONCURRENT_CALLS, 1000);
    for (const measuredMs of [15_000, 90_000, 900_000]) {
      const plan = planCalls(measuredMs);
      for (let atMs = RAMP_MS; atMs <= RAMP_MS + measuredMs; atMs += 1000) {
        const { length } = plan.filter(
          ({ startMs, durationMs }) => startMs <= atMs && atMs < startMs + durationMs,
        );
        assert.ok(length >= 55 && length <= 58, `${length} calls at ${atMs} ms`);
      }
    }
  });

  it('has every CPU figure although a service restarts', () => {
    const admin = (pid: string, cpuMs: number) => new Map([[pid, { parts: ['admin', 'site'], cpuMs }]]);
    const figures = divideCpu([admin('7', 9000), admin('7', 9200), admin('8', 100)], 1000, 2);
    assert.equal([...figures.keys()], Object.keys(CPU_METRICS));
    const names = ['adminCorePercent', 'restCorePercent', 'endedProcesses'];
    assert.equal(
      names.map((name) => figures.get(name)),
      [30, 170, 1],
    );
  });

  it('reports operations that fail, hang or end after the measurement', async () => {
    const clock = new FakeClock({ wallMs: 0 });
    const samples = new Samples(clock);
    void samples.time('apiMs', 'warm-up', clock.sleep(5));
    samples.start();
    void samples.time('apiMs', 'refused', Promise.reject(new Error('503')));
    void samples.time('apiMs', 'hung', new Promise(() => undefined));
    void samples.time('apiMs', 'late', clock.sleep(700));
    const finished = samples.finish();
    await clock.advance(FAILED_MS);
    assert.equal(
      (await finished).map(({ ms, problem }) => [ms, problem]),
      [
        [FAILED_MS, 'Error: 503'],
        [FAILED_MS, 'timed out'],
        [700, undefined],
      ],
    );
  });
});
