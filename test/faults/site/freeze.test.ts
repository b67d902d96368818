/**
 * Stalls and resumes a node or its keepalived. Each address must end up with exactly one owner (continuity rules 1 and
 * 2).
 */
import type { Box } from '#ops/lab/box.js';
import { clock, findHolders, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { countArpResponders } from '#test/support/box/arp-responders.js';
import { assert, spec } from '#test/support/spec.js';

const { box, warnings } = makeTestBox();
const FREEZES_MS = [50, 150, 400, 2000];
const AFTER_THAW_MS = 200;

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
    assert.is(await countArpResponders(box, address), 1, `${what}: ${address}`);
  }
}

const KINDS: readonly (readonly [string, (target: Box, forMs: number) => Promise<void>])[] = [
  ['keepalived alone', (target, forMs) => target.freezeService('a', 'keepalived', forMs)],
  ['the whole node', (target, forMs) => target.freeze('a', forMs)],
];

spec('address ownership after a stall', { deadlineMs: 60_000 }, (it, before) => {
  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
  });

  for (const [what, freeze] of KINDS) {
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

  it('crashes no service', () => {
    assert.equal(warnings, []);
  });
});
