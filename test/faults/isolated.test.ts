/** A switch lets nothing pass between one node and all others for a while, and its port stays up (docs/adr/0045). */
import { CallLab } from '../support/box/call-lab.js';
import { LastingCalls } from '../support/box/lasting-calls.js';
import { clock, isEverythingInSync, makeTestBox } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const COMPLAINTS = '01065129315';
/** By then the node knows that it is the one that was cut off. */
const CUT_MS = 7000;
/** Longer than a partner is believed to be alive without a word. */
const STALL_MS = 700;
/** What a node has let go is gone by then. */
const AFTER_HEAL_MS = 12_000;

spec('a node that nobody reaches for a while', { deadlineMs: 90_000 }, (it, before) => {
  let calls: LastingCalls;

  async function holdersOf(home: string): Promise<readonly string[]> {
    const said = await Promise.all([box.ownership('a'), box.ownership('b')]);
    return said.flatMap((all) => all.filter((one) => one.home === home).map(({ holder }) => holder));
  }

  before({ deadlineMs: 60_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
  });

  it('leaves its calls to the partner, and takes none of those that have begun there since', async () => {
    const others = box.plan.spaces.map(({ id }) => id).filter((id) => id !== 'a' && id !== 'b');
    // The partner last: nobody shall hear b when it takes the address of a.
    for (const other of [...others, 'a']) await box.partition('b', other);
    await clock.sleep(CUT_MS);
    await calls.goOn();
    await calls.talk('a', '8011');
    await calls.talk('b', '8012', COMPLAINTS);
    // A busy second of the node that has gone on is no reason to believe the other.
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
    await calls.goOn();
  });

  it('gets its address back by plan, with all of them', async () => {
    await box.returnHome();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.goOn();
  });
});
