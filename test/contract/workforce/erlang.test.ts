/**
 * Compares the Erlang formulas with simulations. Erlang C is compared with the real ACD on virtual time, without reserve,
 * wrap-up, ring time or abandonment. The seeds are fixed, because a failure must not be sampling error.
 */
import { seededRng } from '#cluster/base/rng.js';
import { predict } from '#appliance/business/workforce/staffing/model/erlang.js';
import { assert, spec } from '#test/support/spec.js';
import { drawExponential, SurgeModel } from '#test/support/surge-model.js';

const HANDLE_SECONDS = 180;
const CALLS = 60_000;
const CASES = [
  { nodes: ['a'], erlang: 7.5, seats: 11, seconds: 20 },
  { nodes: ['a'], erlang: 7.5, seats: 10, seconds: 20 },
  { nodes: ['a'], erlang: 22.5, seats: 29, seconds: 15 },
  { nodes: ['a', 'b'], erlang: 7.5, seats: 11, seconds: 20 },
] as const;

function compare(simulated: number, predicted: number, tolerance: number): void {
  const text = `${(100 * simulated).toFixed(1)}% simulated, ${(100 * predicted).toFixed(1)}% predicted`;
  process.stdout.write(`  ${text} `);
  assert.ok(Math.abs(simulated - predicted) <= tolerance, text);
}

spec('Erlang formulas and simulations', { deadlineMs: 120_000 }, (it) => {
  for (const { seconds, ...rules } of CASES) {
    const { nodes, erlang, seats } = rules;
    it(`Erlang C is within 3 points of the ACD: ${String(erlang)} E, ${String(seats)} seats at ${nodes.join(' and ')}`, async () => {
      const plain = {
        handlingMs: HANDLE_SECONDS * 1000,
        emergencyShare: 0,
        waitingMax: Infinity,
        reserve: 0,
      };
      const waitsMs = await new SurgeModel({ ...rules, ...plain }, seededRng('erlang')).runOrdinary(CALLS);
      const { serviceLevel } = predict({ erlangs: erlang, handleSeconds: HANDLE_SECONDS }, seats, seconds);
      compare(waitsMs.filter((ms) => ms <= seconds * 1000).length / CALLS, serviceLevel, 0.03);
    });
  }

  for (const agents of [5, 8, 11])
    it(`Erlang A is within 1 point of a queue with impatient callers: 7.5 E, ${String(agents)} agents`, () => {
      const [calls, patienceSeconds, rng] = [500_000, 90, seededRng('erlang')];
      const freeAt = new Array<number>(agents).fill(0);
      let [now, inTime, abandoned] = [0, 0, 0];
      for (let call = 0; call < calls; call += 1) {
        now += drawExponential(rng, HANDLE_SECONDS / 7.5);
        const first = Math.min(...freeAt);
        const wait = Math.max(0, first - now);
        if (wait > drawExponential(rng, patienceSeconds)) abandoned += 1;
        else {
          freeAt[freeAt.indexOf(first)] = now + wait + drawExponential(rng, HANDLE_SECONDS);
          if (wait <= 20) inTime += 1;
        }
      }
      const predicted = predict({ erlangs: 7.5, handleSeconds: HANDLE_SECONDS, patienceSeconds }, agents, 20);
      compare(inTime / calls, predicted.serviceLevel, 0.01);
      compare(abandoned / calls, predicted.abandonment, 0.01);
    });
});
