/** Automatic promotion in the two-two-one layout, and the way back (continuity rule 24). */
import type { CarrierRegistration } from '#ops/softphone/carrier-registrar.js';
import { DrSite, failuresOf, findingOf, SLOW } from '#test/support/box/dr-site.js';
import { clock, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const DR_NODES = ['d', 'e'];
const REMOTE_NODES = [...DR_NODES, 'w'];

spec('the two-two-one layout', { deadlineMs: 240_000 }, (it, before) => {
  let site: DrSite;

  const untilAll = (
    ids: readonly string[],
    what: string,
    fits: (id: string) => Promise<boolean>,
  ): Promise<unknown> => waitFor(what, async () => (await Promise.all(ids.map(fits))).every(Boolean), SLOW);
  const isServing = async (id: string): Promise<boolean> =>
    (await site.box.requestCallControl(id, 'drStatus')).isServing;
  const isRegistered = async (id: string): Promise<boolean> =>
    (await site.box.requestCallControl(id, 'drStatus')).registeredTrunkIds.length > 0;

  async function countPrimaryRegistrations(): Promise<number> {
    const all = (await site.lab.trunk.command({
      do: 'registrations',
      agent: 'carrier',
    })) as readonly CarrierRegistration[];
    return all.filter(({ from }) => from.address.startsWith('10.77.')).length;
  }

  async function failBack(): Promise<void> {
    await untilAll(
      SITE_NODES,
      'the primary site is fenced',
      async (id) => (await site.box.nodeStatus(id)).isFenced,
    );
    await site.registerPhones();
    await site.talk();
    assert.equal(failuresOf(await site.operate('failback')), []);
    await untilAll(DR_NODES, 'the DR site is on standby', async (id) => !(await isServing(id)));
    await site.talk();
  }

  before(async (t) => {
    site = await DrSite.create({ layout: 'two-two-one', isRegistering: true });
    t.defer(() => site.stop());
    await site.start();
    await untilAll(SITE_NODES, 'the trunk is registered', isRegistered);
    await site.talk();
    await site.endReasons('d');
  });

  it('stops registering at a site without a majority 10 s before the other site serves', async () => {
    const { box } = site;
    for (const own of SITE_NODES) for (const other of REMOTE_NODES) await box.partition(own, other);
    const isolatedWallMs = await Promise.all(
      SITE_NODES.map((id) =>
        waitFor(`${id} is isolated`, async () => (await box.nodeStatus(id)).isolatedSinceWallMs, SLOW),
      ),
    );
    const registrations = await countPrimaryRegistrations();
    // The isolated site still takes the calls that reach it.
    await site.talk();
    await waitFor('the DR site serves', () => isServing('d'), {
      deadlineMs: SLOW.deadlineMs,
      intervalMs: 100,
    });
    const marginMs = Math.round(clock.wallMs() - Math.max(...isolatedWallMs));
    process.stdout.write(`${JSON.stringify({ marginMs })}\n`);
    assert.ok(marginMs >= 10_000, `${String(marginMs)} ms`);
    await untilAll(DR_NODES, 'the DR site has registered', isRegistered);
    assert.is(await countPrimaryRegistrations(), registrations);
    await box.heal();
    await (
      await site.openPanel()
    ).until('the report is complete', ({ endedWallMs }) => endedWallMs !== undefined);
    await failBack();
    assert.is((await site.endReasons('a')).length, 1);
  });

  it('answers calls at the DR site after a power cut with no operator, and reports it', async () => {
    const cutWallMs = clock.wallMs();
    await site.cutPower();
    const panel = await site.openPanel();
    await untilAll(DR_NODES, 'the DR site has registered', isRegistered);
    const promotion = await panel.until(
      'the promotion is reported',
      ({ kind, startedWallMs, endedWallMs }) =>
        kind === 'automaticPromotion' && startedWallMs > cutWallMs && endedWallMs !== undefined,
    );
    process.stdout.write(`${JSON.stringify({ rtoMs: findingOf(promotion, 'rtoMs') })}\n`);
    assert.equal([failuresOf(promotion), findingOf(promotion, 'rpoMs')], [[], 0]);
    await site.talk();
    await Promise.all(SITE_NODES.map((id) => site.box.powerOn(id)));
    await failBack();
    assert.is((await site.endReasons('a')).length, 1);
  });
});
