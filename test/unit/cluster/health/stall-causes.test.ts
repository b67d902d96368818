import { FakeClock } from '#cluster/base/clock.js';
import { readDelayCounters, StallCauses, type DelayCounters } from '#cluster/health/stall-causes.js';
import { cases } from '#test/support/cases.js';
import { assert, spec } from '#test/support/spec.js';

const NONE: DelayCounters = { stolenMs: [0, 0], memoryWaitMs: 0, cpuWaitMs: 0 };

cases<Partial<DelayCounters>>(
  'the cause of a stall of 300 ms',
  (counted) => {
    const causes = new StallCauses(new FakeClock());
    causes.observe(0, NONE);
    causes.observe(300, { ...NONE, ...counted });
    return causes.findCause();
  },
  [
    ['is stolen time if one CPU has lost half of it', { stolenMs: [0, 150], cpuWaitMs: 300 }, 'stolenCpu'],
    ['is not a little stolen time on each CPU', { stolenMs: [100, 100], cpuWaitMs: 300 }, 'busyCpu'],
    ['is memory rather than the wait for a CPU', { memoryWaitMs: 200, cpuWaitMs: 200 }, 'memory'],
    ['is a pause if the kernel has counted too little', { cpuWaitMs: 149 }, 'paused'],
  ],
);

spec('stall causes', (it) => {
  it('names the cause of most of the recent stalled time, and ignores delays without a stall', async () => {
    const clock = new FakeClock();
    const causes = new StallCauses(clock);
    const stolen = { ...NONE, stolenMs: [900, 0] };
    causes.observe(0, NONE);
    causes.observe(0, stolen);
    assert.is(causes.findCause(), undefined);
    causes.observe(500, stolen);
    causes.observe(700, { ...stolen, cpuWaitMs: 200 });
    assert.is(causes.findCause(), 'paused');
    await clock.advance(5 * 60_000);
    causes.observe(900, { ...stolen, cpuWaitMs: 400 });
    assert.is(causes.findCause(), 'busyCpu');
  });

  it("reads the kernel's counters in milliseconds, and 0 for those that it lacks", () => {
    const files: Record<string, string> = {
      '/proc/stat':
        'cpu  9 9 9 9 9 9 9 99 0 0\ncpu0 1 2 3 4 5 6 7 80 0 0\ncpu1 1 2 3 4 5 6 7 19 0 0\nintr 5\n',
      '/proc/pressure/memory':
        'some avg10=0.00 avg60=0.00 avg300=0.00 total=45000\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=1000\n',
      '/proc/self/schedstat': '154840 7000000 2\n',
    };
    assert.equal(
      readDelayCounters((path) => files[path] ?? ''),
      { stolenMs: [800, 190], memoryWaitMs: 45, cpuWaitMs: 7 },
    );
    assert.equal(
      readDelayCounters(() => ''),
      { ...NONE, stolenMs: [] },
    );
    assert.ok(readDelayCounters().stolenMs.length > 0);
  });
});
