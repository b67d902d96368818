/**
 * Withholds the CPU from both nodes again and again, as an overloaded host does, with the production timers.
 * That lasts ten minutes, or WARDLINE_STARVE_SECONDS. Only the lab's processes are stopped, so the machine stays idle.
 */
import process from 'node:process';
import type { Rng } from '#cluster/base/rng.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { sumGenerations } from '#test/support/box/stalls.js';
import {
  clock,
  findHolders,
  makeTestBox,
  partnerOf,
  SITE_NODES,
  type SiteNodeId,
} from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { WARDLINE_STARVE_SECONDS = '600' } = process.env;
const STARVE_MS = Number(WARDLINE_STARVE_SECONDS) * 1000;
const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';

/** Lets a node run only in short slices for about three seconds, as a CPU quota does. */
async function throttle(node: SiteNodeId, rng: Rng): Promise<void> {
  for (let slice = 0; slice < 15; slice += 1) {
    await box.freeze(node, rng.integer(60, 200));
    await clock.sleep(rng.integer(40, 100));
  }
}

/** Stalls a node for more than a third of the time. Most of the stalls are long enough for a takeover. */
async function starve(node: SiteNodeId, rng: Rng): Promise<void> {
  for (const endMs = clock.monotonicMs() + STARVE_MS; clock.monotonicMs() < endMs;) {
    await clock.sleep(rng.integer(100, 1500));
    if (rng.integer(0, 9) === 0) await throttle(node, rng);
    else await box.freeze(node, rng.integer(50, rng.pick([200, 600, 2000])));
  }
}

spec('a pair on an overloaded host', { deadlineMs: STARVE_MS + 60_000 }, (it, before) => {
  let calls: LastingCalls;

  before({ deadlineMs: 90_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.talk('b', '8012', COMPLAINTS, { isSecure: true });
    await calls.hold('a', '8011');
  });

  it('has at most two takeovers, loses no call and reports the stalls', async (t) => {
    const before = await sumGenerations(box);
    await Promise.all(SITE_NODES.map((node) => starve(node, t.rng)));
    const takeovers = (await sumGenerations(box)) - before;
    const stalls = await Promise.all(SITE_NODES.map(async (id) => (await box.nodeStatus(id)).stalls));
    process.stdout.write(`takeovers: ${String(takeovers)}, stalls: ${JSON.stringify(stalls)}\n`);
    assert.ok(takeovers <= 2, `${String(takeovers)} takeovers`);
    await calls.assertIntact();
    assert.ok(stalls.every((report) => (report?.count ?? 0) > 0));
  });

  it('still takes over from a power cut, with all calls', async () => {
    const [holder] = await findHolders(box);
    assert.ok(holder === 'a' || holder === 'b');
    const survivor = partnerOf(holder);
    await box.kill(holder);
    const startMs = clock.monotonicMs();
    await waitFor(
      'the partner holds both addresses',
      async () => {
        const holders = await findHolders(box);
        return holders.every((one) => one === survivor) || notYet(holders);
      },
      { deadlineMs: 20_000 },
    );
    process.stdout.write(`takeoverMs: ${(clock.monotonicMs() - startMs).toFixed(0)}\n`);
    await calls.assertIntact();
  });
});
