import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { compareShares, configureSite, planArrivals, planLoad } from '#test/bench/scale/plan.js';
import { assert, spec } from '#test/support/spec.js';

spec('the load of the scale benchmark', (it) => {
  it('has the same calls for each agent at both sizes', () => {
    const perAgent = (agents: number): number => planArrivals(planLoad(agents), 240_000).length / agents;
    assert.ok(Math.abs(perAgent(300) / perAgent(65) - 1) < 0.01);
  });

  it("compares the two nodes' calls per agent in appointments", () => {
    const configs = configureSite(planLoad(300), 'pair');
    const seats = configs.telephony.seats.filter(({ departments }) => departments.includes('appointments'));
    const all = seats.map(({ extension }) => extension);
    const ofA = seats.flatMap(({ extension, dispatchNode }) => (dispatchNode === 'a' ? extension : []));
    assert.equal(
      [all, [...all, ...ofA], ofA, [...all, '8300']].map((rung) => compareShares(configs, rung)),
      [0, 50, 100, 0],
    );
  });

  it('is a valid site, with a queue at reception and lines for all callers', () => {
    for (const [agents, waiting] of [
      [65, 16],
      [300, 75],
    ] as const) {
      const load = planLoad(agents);
      const { routing, telephony } = configureSite(load);
      const { seats, trunks } = parseTelephony(telephony, { routing, site: parseSite(labSite('single')) });
      const reception = seats.filter(({ departments }) => departments.includes('reception'));
      assert.is(load.receptionCalls - reception.length, waiting);
      assert.ok(trunks.every(({ callsMax }) => callsMax > agents + waiting));
    }
  });
});
