/**
 * Stalls and fails the components of address ownership one by one, with real daemons. Each address must always be answered by
 * exactly one node (continuity rules 1, 2, 4, 9).
 */
import type { Box } from '#ops/tooling/lab/box.js';
import {
  clock,
  findHolders,
  isEverythingInSync,
  makeTestBox,
  SERVICE_ADDRESSES,
  SITE_NODES,
} from '#test/support/box/test-box.js';
import { countArpResponders } from '#test/support/box/arp-responders.js';
import { PingMonitor } from '#test/support/box/ping-watch.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box, warnings } = makeTestBox();
const FREEZES_MS = [50, 150, 400, 2000];
const AFTER_THAW_MS = 200;

/** Returns, for each address, its state on a, its state on b and its generation. */
async function ownershipOf(target: Box): Promise<Record<string, string>> {
  const [atA = [], atB = []] = await Promise.all(SITE_NODES.map((id) => target.ownership(id)));
  return Object.fromEntries(
    atA.map((entry) => {
      const other = atB.find(({ homeNodeId }) => homeNodeId === entry.homeNodeId);
      return [entry.homeNodeId, `${entry.state} ${other?.state ?? '?'} ${String(entry.generation)}`];
    }),
  );
}

async function assertOneAnswererEach(what: string): Promise<void> {
  for (const address of Object.values(SERVICE_ADDRESSES)) {
    assert.is(await countArpResponders(box, address), 1, `${what}: ${address}`);
  }
}

async function waitUntilSettled(pattern = /^(Settled Other|Other Settled) /): Promise<void> {
  await waitFor(
    'each address has one settled owner',
    async () => {
      const states = Object.values(await ownershipOf(box));
      return states.every((text) => pattern.test(text)) || notYet(states);
    },
    { deadlineMs: 20_000 },
  );
}

/** Moves every address back to its home node and waits until the site has settled. */
async function waitForFailback(): Promise<void> {
  // After a stall, takeovers are damped until the failback.
  await waitUntilSettled(/^(Settled (Other|Damping)|(Other|Damping) Settled) /);
  await box.failBackAll();
  await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 20_000 });
  await waitUntilSettled();
}

/** Returns the generation and holder of each address as seen by both partners. */
async function ownersOf(): Promise<string[]> {
  const known = await Promise.all(['a', 'b'].map((id) => box.ownership(id)));
  return known
    .flat()
    .map(({ homeNodeId, generation, holder }) => `${homeNodeId} ${String(generation)} ${holder}`)
    .toSorted();
}

async function assertOneOwnerEach(what: string): Promise<void> {
  await clock.sleep(AFTER_THAW_MS);
  const holders = await findHolders(box);
  for (const [index, address] of Object.values(SERVICE_ADDRESSES).entries()) {
    assert.is(holders[index]?.length, 1, `${what}: ${address} is held by "${holders[index] ?? ''}"`);
  }
  await assertOneAnswererEach(what);
}

const STALLS: readonly (readonly [string, (target: Box, forMs: number) => Promise<void>])[] = [
  ['keepalived alone', (target, forMs) => target.freezeService('a', 'keepalived', forMs)],
  ['the whole node', (target, forMs) => target.freeze('a', forMs)],
];

spec('address ownership under component failures', { deadlineMs: 60_000 }, (it, before) => {
  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
  });

  // These come first, because for five minutes after a stall a crash leaves its node damped until the failback.
  for (const service of ['keepalived', 'node', 'redis-own', 'redis-partner']) {
    it(`settles with one owner per address after ${service} crashes on a`, async () => {
      await box.killService('a', service);
      await waitFor('the service has restarted', async () => {
        const { services } = await box.status('a');
        const seen = services.find(({ name }) => name === service);
        return (seen?.state === 'Up' && seen.restarts > 0) || notYet(seen);
      });
      await waitUntilSettled();
      await assertOneAnswererEach(`${service} has crashed`);
      assert.is(warnings.length, 1, warnings.join(' / '));
      assert.match(
        warnings.splice(0)[0] ?? '',
        new RegExp(`^node a: ${service} ended and is being restarted`),
      );
      await waitForFailback();
    });
  }

  for (const [what, freeze] of STALLS) {
    for (const forMs of FREEZES_MS) {
      it(`has one owner per address 200 ms after stalling ${what} for ${String(forMs)} ms`, async () => {
        await box.failBackAll();
        const before = await ownersOf();
        await freeze(box, forMs);
        await assertOneOwnerEach(`${what} for ${String(forMs)} ms`);
        // A stall shorter than two missed VRRP advertisements must change nothing.
        if (forMs === 50) assert.equal(await ownersOf(), before);
      });
    }
  }

  it('crashes no service during the stalls', () => {
    assert.equal(warnings, []);
  });

  it('moves no address and reports the lost heartbeat path when only VRRP advertisements are lost', async () => {
    await waitForFailback();
    const before = await ownershipOf(box);
    await box.partition('a', 'b', { only: 'vrrp' });
    await waitFor('each node yields the address that its partner holds', async () => {
      const seen = await ownershipOf(box);
      const isSo =
        seen['a']?.startsWith('Settled Yielding') === true && seen['b']?.startsWith('Yielding Settled');
      return isSo === true || notYet(seen);
    });
    await clock.sleep(2000);
    assert.equal(await findHolders(box), ['a', 'b']);
    await assertOneAnswererEach('VRRP advertisements are lost');
    const { summary } = await box.nodeStatus('a');
    assert.match(summary, /heartbeat path lost: the partner holds 10\.77\.0\.12/);
    await box.heal();
    await waitForFailback();
    assert.equal(await ownershipOf(box), before, 'no generation was raised');
    await assertOneAnswererEach('after the partition heals');
  });

  it('loses no ping during a manual move and failback', async (t) => {
    const ping = new PingMonitor(box, SERVICE_ADDRESSES.a);
    t.defer(() => ping.stop());
    await waitFor('the address answers', () => ping.replies > 5);
    await box.move('a', 'a');
    await waitUntilMoved('b');
    await box.move('a', 'b');
    await waitUntilMoved('a');
    const { replies } = ping;
    await waitFor('the address still answers', () => ping.replies > replies + 5);
    const report = await ping.stop();
    assert.ok(report.repliesMs.length > 20, String(report.repliesMs.length));
    assert.is(report.lost, 0, `of ${String(report.repliesMs.length)}`);
  });

  // This comes last, because after repeated stalls a failback does not end the damping.
  it('moves an address at most once when VRRP is lost between overloaded nodes', async () => {
    await waitForFailback();
    const generations = async (): Promise<readonly number[]> =>
      Object.values(await ownershipOf(box)).map((text) => Number(text.split(' ').at(-1)));
    const before = await generations();
    await box.partition('a', 'b', { only: 'vrrp' });
    for (let times = 0; times < 16; times += 1) {
      await box.freezeService(times % 2 === 0 ? 'b' : 'a', 'node', 120);
      await clock.sleep(250);
    }
    const moves = (await generations()).map((generation, index) => generation - (before[index] ?? 0));
    assert.ok(Math.max(...moves) <= 1, `generations raised: ${moves.join(', ')}`);
    await assertOneAnswererEach('VRRP advertisements are lost and the node services stall repeatedly');
    await box.heal();
    await waitUntilSettled(/^(Settled (Other|Damping)|(Other|Damping) Settled) /);
    await box.failBackAll();
    await waitFor('both addresses are home', async () => (await findHolders(box)).join() === 'a,b');
  });
});

async function waitUntilMoved(to: string): Promise<void> {
  const settled = to === 'a' ? 'Settled Other' : 'Other Settled';
  await waitFor(`${to} is the settled owner`, async () => {
    const seen = (await ownershipOf(box))['a'];
    return seen?.startsWith(settled) === true || notYet(seen);
  });
}
