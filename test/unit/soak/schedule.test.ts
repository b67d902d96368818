import { planSchedule } from '#test/soak/hospital-faults/schedule.js';
import { assert, spec } from '#test/support/spec.js';

const SEEDS = Array.from({ length: 50 }, (_, index) => String(index));
const FAULT_KINDS = ['clockStep', 'crash', 'failback', 'fullDisk', 'kill', 'partition', 'pause', 'promotion'];

spec('the schedule of the fault soak', (it) => {
  it('depends on the seed alone', () => {
    for (const length of ['quick', 'full'] as const) {
      const plan = () => SEEDS.map((seed) => JSON.stringify(planSchedule(seed, length)));
      assert.equal(plan(), plan());
      assert.is(new Set(plan()).size, SEEDS.length);
    }
  });

  it('has every kind of fault once in a quick run, and three times in a full one', () => {
    for (const seed of SEEDS) {
      const kindsOf = (length: 'quick' | 'full') => planSchedule(seed, length).map(({ kind }) => kind);
      assert.equal(kindsOf('quick').toSorted(), FAULT_KINDS);
      assert.equal(
        kindsOf('full').toSorted(),
        FAULT_KINDS.flatMap((kind) => [kind, kind, kind]),
      );
    }
  });

  it('fails back after each promotion, and loses the disks in one of three', () => {
    for (const seed of SEEDS) {
      const schedule = planSchedule(seed, 'full');
      const losses = schedule.flatMap((fault, index) =>
        fault.kind === 'promotion'
          ? `disks lost: ${fault.areDisksLost}, WAN cut: ${fault.wanCutMs > 0}, then ${schedule[index + 1]?.kind}`
          : [],
      );
      assert.equal(losses.toSorted(), [
        'disks lost: false, WAN cut: true, then failback',
        'disks lost: false, WAN cut: true, then failback',
        'disks lost: true, WAN cut: false, then failback',
      ]);
    }
  });
});
