/**
 * Freezes each node for 50 to 400 ms every few seconds, under calls and with the default settings. That lasts ten
 * minutes, or WARDLINE_STALL_SECONDS. From 150 s on, the automatic failback happens during the stalls.
 */
import process from 'node:process';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { startStalls } from '#test/support/box/stalls.js';
import { clock, findHolders, makeTestBox, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { WARDLINE_STALL_SECONDS = '600' } = process.env;
const STALL_MS = Number(WARDLINE_STALL_SECONDS) * 1000;
const HOME_MS = 10 * 60_000;
const { box } = makeTestBox({ isAllDay: true });

async function readHolders(node: string): Promise<readonly string[]> {
  const known = await box.ownership(node);
  return SITE_NODES.map((id) => known.find(({ homeNodeId }) => homeNodeId === id)?.holder ?? '');
}

spec('a pair that stalls every few seconds', { deadlineMs: STALL_MS + HOME_MS + 60_000 }, (it, before) => {
  let calls: LastingCalls;

  before({ deadlineMs: 90_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.hold('a', '8011');
  });

  it('loses no call, moves its addresses at most twice, and has both at home again by itself', async (t) => {
    const moves: string[] = [];
    let holders: readonly string[] = SITE_NODES;
    const noteMoves = async (): Promise<void> => {
      const now = await readHolders('a');
      for (const [index, id] of SITE_NODES.entries())
        if (now[index] !== holders[index]) moves.push(`${id} to ${now[index] ?? ''}`);
      holders = now;
    };
    const endStalls = startStalls(box, t.rng, 400);
    t.defer(endStalls);
    for (const endMs = clock.monotonicMs() + STALL_MS; clock.monotonicMs() < endMs;) {
      await noteMoves();
      await clock.sleep(100);
    }
    await endStalls();
    const stalls = await Promise.all(SITE_NODES.map(async (id) => (await box.nodeStatus(id)).stalls));
    await waitFor(
      'both addresses are at home',
      async () => {
        await noteMoves();
        return holders.join() === 'a,b' || notYet(moves);
      },
      { deadlineMs: HOME_MS, intervalMs: 200 },
    );
    process.stdout.write(`moves: ${moves.join(', ')}; stalls: ${JSON.stringify(stalls)}\n`);
    assert.ok(moves.length <= 2, moves.join(', '));
    assert.ok(stalls.every((report) => report?.cause !== undefined && report.patienceMs > 0));
    await calls.assertIntact();
  });

  it('takes over from a power cut during the stalls, with all calls', async (t) => {
    t.defer(startStalls(box, t.rng, 400));
    await clock.sleep(10_000);
    await box.kill('a');
    await waitFor(
      'node b holds both addresses',
      async () => {
        const holders = await findHolders(box);
        return holders.join() === 'b,b' || notYet(holders);
      },
      { deadlineMs: 20_000 },
    );
    await calls.assertIntact();
  });
});
