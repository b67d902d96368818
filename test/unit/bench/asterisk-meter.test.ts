import { findCpuRatio, isQuiet } from '#test/bench/asterisk/meter.js';
import { assert, spec } from '#test/support/spec.js';

spec('the comparison with Asterisk', (it) => {
  it('takes neither a falling load nor busy recorders for an idle site', () => {
    const [idle, backlog] = [
      { calls: 0.2, recorder: 0.01 },
      { calls: 0.2, recorder: 0.46 },
    ];
    assert.equal(
      [isQuiet(idle, idle), isQuiet(backlog, backlog), isQuiet({ calls: 0.5 }, idle)],
      [true, false, false],
    );
  });

  it("does not subtract one program's idle load from the others", () => {
    const cpuMs = [
      { calls: 60, admin: 5, elapsed: 100 },
      { asterisk: 20, elapsed: 100 },
    ] as const;
    assert.is(findCpuRatio(cpuMs, [{ calls: 0.2, admin: 0.25 }, {}]), 2);
  });

  it('gives no ratio if the idle load explains the CPU time of the calls', () => {
    const cpuMs = [
      { calls: 60, elapsed: 100 },
      { asterisk: 20, elapsed: 100 },
    ] as const;
    const ratios = [0.2, 0.59, 0.9].map((calls) => findCpuRatio(cpuMs, [{ calls }, {}]));
    assert.equal(ratios, [2, undefined, undefined]);
  });
});
