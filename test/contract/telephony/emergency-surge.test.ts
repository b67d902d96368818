/**
 * Simulates how soon emergency calls are answered under heavy overload, and the effect of one reserved seat: 27 seats,
 * a mean handling time of 180 s and 2 % emergencies. The expected shares were computed by an independent program before
 * the product was built, and the ACD must reproduce them. `npm run bench -- surge` runs the same scenario in a lab
 * site.
 */
import { seededRng } from '#cluster/base/rng.js';
import { assert, spec } from '#test/support/spec.js';
import { SurgeModel, type SurgeRules } from '#test/support/surge-model.js';

/** The queue is never empty in a surge, so more than ten waiting callers would only make the test slower. */
const HOSPITAL = { seats: 27, handlingMs: 180_000, emergencyShare: 0.02, waitingMax: 10 } as const;
/** Emergency calls discarded at the start of each case, while the queue fills. */
const UNCOUNTED = 60;
const COUNTED = 540;
/**
 * The tolerance is two percentage points plus four standard deviations of sampling error. With three, one run in a few
 * hundred would fail by chance. Measured over 45 seeds: the deviation matches that of independent samples, and the mean
 * is off by 1.9 points.
 */
function toleranceOf(share: number): number {
  return 0.02 + 4 * Math.sqrt((share * (1 - share)) / COUNTED);
}

interface Case extends Pick<SurgeRules, 'nodes' | 'erlang' | 'reserve'> {
  readonly within10s: number;
}

const ONE = ['a'] as const;
const CASES: readonly Case[] = [
  { nodes: ONE, erlang: 22.5, reserve: 0, within10s: 0.94 },
  { nodes: ONE, erlang: 22.5, reserve: 1, within10s: 0.999 },
  { nodes: ONE, erlang: 67.5, reserve: 0, within10s: 0.772 },
  { nodes: ONE, erlang: 67.5, reserve: 1, within10s: 0.996 },
  { nodes: ONE, erlang: 67.5, reserve: 2, within10s: 1 },
  // One reserved seat is shared by both nodes.
  { nodes: ['a', 'b'], erlang: 67.5, reserve: 1, within10s: 0.996 },
];

spec('emergency calls in a surge', { deadlineMs: 120_000 }, (it) => {
  for (const { within10s, ...rules } of CASES) {
    const { nodes, erlang, reserve } = rules;
    const where = `${String(erlang)} E, ${String(reserve)} reserved at ${nodes.join(' and ')}`;
    it(`${where}: ${String(within10s * 100)} % within 10 s`, async (t) => {
      const waitsMs = await new SurgeModel({ ...HOSPITAL, ...rules }, seededRng(t.seed)).run(
        UNCOUNTED + COUNTED,
      );
      const counted = waitsMs.slice(UNCOUNTED);
      const share = counted.filter((ms) => ms <= 10_000).length / counted.length;
      process.stdout.write(`  ${(share * 100).toFixed(1)} % `);
      assert.ok(Math.abs(share - within10s) <= toleranceOf(within10s), `${(share * 100).toFixed(1)} %`);
    });
  }

  it('rings for 95 % within 10 s, and in their order, when one call in ten is an emergency', async (t) => {
    const rules = { ...HOSPITAL, nodes: ['a', 'b'], erlang: 67.5, reserve: 1, emergencyShare: 0.1 } as const;
    const model = new SurgeModel(rules, seededRng(t.seed));
    const waitsMs = (await model.run(2000)).slice(UNCOUNTED);
    const share = waitsMs.filter((ms) => ms <= 10_000).length / waitsMs.length;
    process.stdout.write(`  ${(share * 100).toFixed(1)} % `);
    assert.is(model.overtakings, 0);
    assert.ok(share >= 0.95, `${(share * 100).toFixed(1)} %`);
  });
});
