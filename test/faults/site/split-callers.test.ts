/** Callers still reach a node that is cut off from the others, and it then yields its addresses (docs/adr/0045). */
import { CallLab } from '#test/support/box/call-lab.js';
import { clock, makeTestBox, type SiteNodeId } from '#test/support/box/test-box.js';
import { spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const EMERGENCY = '01065129120';
const [WAITING, GONE] = ['13800137301', '13800137302'];
/** Long enough for the node to determine that it is the one that is cut off. */
const CUT_MS = 7000;

interface Entry {
  readonly callback?: { readonly number: string };
}

spec('the emergency callers of a node that is cut off', { deadlineMs: 120_000 }, (it) => {
  it('are called back, whether they were still waiting or had hung up', async (t) => {
    const lab = await CallLab.start(t, box);
    const readQueue = (node: SiteNodeId) => lab.request<readonly Entry[]>(node, 'queue');
    const untilCallbacks = (node: SiteNodeId, numbers: readonly string[]) =>
      waitFor(
        `node ${node} has a callback for ${numbers.join(' and ')}`,
        async () => {
          const queued = (await readQueue(node)).flatMap(({ callback }) => callback?.number ?? []);
          return numbers.every((one) => queued.some((number) => number.endsWith(one))) || notYet(queued);
        },
        { deadlineMs: 20_000 },
      );
    await lab.openCarrier({}, 'a');
    // Both nodes will claim the address, so only b may reach the carrier.
    await box.partition('a', 'trunk');
    for (const other of ['a', 'd']) await box.partition('b', other);
    await clock.sleep(CUT_MS);
    await lab.trunk.call('carrier', EMERGENCY, WAITING);
    const gone = await lab.trunk.call('carrier', EMERGENCY, GONE);
    await waitFor('both callers wait at node b', async () => (await readQueue('b')).length === 2);
    await lab.trunk.command({ do: 'hangUp', call: gone });
    await untilCallbacks('b', [GONE]);

    await box.heal();
    await waitFor(
      'node b has yielded',
      async () => (await lab.request<unknown[]>('b', 'calls')).length === 0,
    );
    await untilCallbacks('a', [WAITING, GONE]);
  });
});
