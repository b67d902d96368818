/** The full-site drill under calls, with a trunk that registers. */
import type { Report } from '#ops/report/report.js';
import type { Operation } from '#ops/runner/plan.js';
import { DrSite, failuresOf, findingOf, SLOW, type DrPanel } from '#test/support/box/dr-site.js';
import { SEAT_HZ } from '#test/support/box/hearing.js';
import { clock, SERVICE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const hasEnded = ({ endedWallMs }: Operation): boolean => endedWallMs !== undefined;
const isAt = (id: string) => (operation: Operation) =>
  hasEnded(operation) || operation.steps.some((step) => step.id === id && step.state === 'running');

spec('the full-site drill', { deadlineMs: 200_000 }, (it, before) => {
  let site: DrSite;
  let drPanel: DrPanel;

  /** Places one call after another while `work` runs, and asserts that an agent answered each. */
  async function underCalls(work: () => Promise<void>): Promise<void> {
    const done = new AbortController();
    const lost: string[] = [];
    const calling = (async () => {
      while (!done.signal.aborted) {
        await site
          .talk()
          .catch((error: unknown) => lost.push(`${new Date().toISOString()} ${String(error)}`));
        // A pause for the agent's wrap-up.
        await clock.sleep(300);
      }
    })();
    await work().finally(() => {
      done.abort();
      return calling;
    });
    assert.equal(lost, []);
  }

  async function assertPrimarySiteServes(): Promise<void> {
    assert.is((await site.box.requestCallControl('d', 'drStatus')).isServing, false);
    for (const id of SITE_NODES) assert.is((await site.box.nodeStatus(id)).isolatedSinceWallMs, null);
    assert.is((await site.endReasons('a')).length, 1);
    assert.equal(
      await site.query('SELECT COUNT(*) FROM queue_entries', 'a'),
      [[0]],
      'no caller is called back',
    );
  }

  before(async (t) => {
    site = await DrSite.create({ isRegistering: true, extensions: ['8005', '8006'] });
    t.defer(() => site.stop());
    await site.start();
    drPanel = await site.openPanel();
    await waitFor(
      'the trunk is registered',
      async () => (await site.box.requestCallControl('a', 'drStatus')).registeredTrunkIds.length > 0,
      SLOW,
    );
  });

  it('is announced, loses no call, survives a kill of its runner and leaves a report', async () => {
    const panel = await site.openPanel(SERVICE_ADDRESSES.a);
    await assertRejects(panel.call('drills/fullSite', {}), /DRILL_NEEDS_APPROVAL/);
    const long = await site.connect();
    await underCalls(async () => {
      await (
        await panel.request('fullSite')
      )();
      await waitFor(
        'the primary site shows the announcement',
        async () => (await site.run('a', 'status')).includes('A full-site drill is running'),
        { ...SLOW, intervalMs: 4000 },
      );
      await drPanel.until('the DR site serves', isAt('serveAtDrSite'));
      await site.box.killService('d', 'admin');
      await drPanel.until('the service is back', isAt('finishDrCalls'));
    });
    await site.lab.hears(site.lab.trunk, 'carrier', long.id, SEAT_HZ);
    await site.lab.trunk.command({ do: 'hangUp', call: long.id });
    const drill = await drPanel.until('the drill has ended', hasEnded);
    assert.equal([drill.state, failuresOf(drill), drill.participants.length], ['passed', [], 2]);
    assert.ok(Number(findingOf(drill, 'drillCalls')) > 10);
    assert.not.equal(await site.query("SELECT COUNT(*) FROM calls WHERE node = 'd' AND talked_ms > 0"), [
      [0],
    ]);
    const path = `operations/${drill.operationId}/report.json`;
    const { rtoMs, rpoMs, sections } = await waitFor(
      'the report is ready',
      () => panel.call<Report>(path),
      SLOW,
    );
    assert.equal([typeof rtoMs, typeof rpoMs], ['number', 'number']);
    assert.ok(sections.some(({ id, stepIds }) => id === 'return' && stepIds.includes('handBack')));
    await assertPrimarySiteServes();
  });

  it('fails back when it is aborted after the fence', async () => {
    await underCalls(async () => {
      const running = site.operate('full-site-drill');
      const { operationId } = await drPanel.until('the store is being recovered', (operation) =>
        operation.steps.some(
          ({ id, state }) => !hasEnded(operation) && id === 'fenceSite' && state === 'done',
        ),
      );
      await drPanel.call(`operations/${operationId}/abort`, {});
      const { state, steps } = await running;
      assert.equal([state, steps.find(({ id }) => id === 'fenceSite')?.state], ['aborted', 'undone']);
    });
    await assertPrimarySiteServes();
  });
});
