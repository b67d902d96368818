/**
 * Runs the node failover drill ten times in a row under calls, or WARDLINE_DRILLS times. The first starts with both
 * addresses on one node, and from the second on both nodes stall for up to 200 ms every few seconds.
 */
import process from 'node:process';
import { runCommand } from '#cluster/base/run-command.js';
import type { Operation } from '#ops/runner/plan.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { startStalls } from '#test/support/box/stalls.js';
import { clock, makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';

const { WARDLINE_DRILLS = '10' } = process.env;
const DRILL_MS = 240_000;
const { box } = makeTestBox({ isAllDay: true });

async function runDrill(node: string): Promise<Operation> {
  const command = [...(await box.wardlineCommand(node)), 'drill', 'node-failover', '--node', node, '--json'];
  // The output of a failed drill says why it failed.
  const output = await runCommand(['sh', '-c', '"$@" 2>&1 || true', 'sh', ...command], {
    clock,
    deadlineMs: DRILL_MS,
  });
  assert.match(output, /^\{/, output);
  return JSON.parse(output) as Operation;
}

spec('a series of node failover drills', { deadlineMs: DRILL_MS + 30_000 }, (it, before) => {
  let calls: LastingCalls;

  before({ deadlineMs: 90_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.hold('a', '8011');
  });

  for (let number = 1; number <= Number(WARDLINE_DRILLS); number += 1)
    it(`drill ${String(number)} passes and keeps every call`, async (t) => {
      if (number === 1) await box.move('b', 'b');
      else t.defer(startStalls(box, t.rng, 200));
      const { state, steps } = await runDrill(number % 2 === 1 ? 'a' : 'b');
      assert.is(state, 'passed', JSON.stringify(steps));
      if (number === 1) assert.equal(steps[0]?.findings, { addressesFailedBack: 1 });
      await calls.assertIntact();
    });
});
