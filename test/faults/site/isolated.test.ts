/** A switch blocks all traffic to and from one node for a while, although its port stays up (docs/adr/0045). */
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { clock, isEverythingInSync, makeTestBox } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';
/** Long enough for the node to determine that it is the one that is cut off. */
const CUT_MS = 7000;
/** Longer than a silent partner is assumed to be alive. */
const STALL_MS = 700;
/** Long enough for a node to discard the calls that it has released. */
const AFTER_HEAL_MS = 12_000;

spec('a temporarily partitioned node', { deadlineMs: 90_000 }, (it, before) => {
  let calls: LastingCalls;

  async function holdersOf(homeNodeId: string): Promise<readonly string[]> {
    const output = await Promise.all([box.ownership('a'), box.ownership('b')]);
    return output.flatMap((all) =>
      all.filter((one) => one.homeNodeId === homeNodeId).map(({ holder }) => holder),
    );
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
  });

  it('leaves its calls with the partner and takes none of the calls started in the meantime', async () => {
    const others = box.plan.spaces.map(({ id }) => id).filter((id) => id !== 'a' && id !== 'b');
    // Cut the link to the partner last, so that no host sees b announce the address of a.
    for (const other of [...others, 'a']) await box.partition('b', other);
    await clock.sleep(CUT_MS);
    await calls.assertIntact();
    await calls.talk('a', '8011');
    await calls.talk('b', '8012', COMPLAINTS);
    // A brief stall of the node that kept serving must not make the other node win.
    await box.freezeService('a', 'node', STALL_MS);
    await box.heal();
    await clock.sleep(AFTER_HEAL_MS);
    assert.equal(
      [await holdersOf('a'), await holdersOf('b')],
      [
        ['a', 'a'],
        ['a', 'a'],
      ],
    );
    await calls.assertIntact();
  });

  it('gets its address and all of its calls back by failback', async () => {
    await box.failBackAll();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.assertIntact();
  });
});
