/** A failed node returns with an empty disk, as after a repair, while its partner has connected and queued calls. */
import type { Settings } from '#cluster/schema/settings.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { isEverythingInSync, makeTestBox, SITE_NODES, type SiteNodeId } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const BREAKS = [
  { code: '77', names: { zh: '培训', en: 'Training' } },
  { code: '78', names: { zh: '会议', en: 'Meeting' } },
] as const;
const COMPLAINTS = '01065129315';
/** An agent that is removed during the test. */
const LEAVER = '1010';

interface Status {
  readonly version: number;
  readonly sha256: string;
  readonly refused: unknown;
}

interface Directory {
  readonly agents: readonly { readonly id: string }[];
  readonly reasons: readonly { readonly code: string }[];
}

spec('a node that returns with an empty disk', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let calls: LastingCalls;

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    calls = await LastingCalls.open(lab, box);
  });

  async function allowBreak(reason: (typeof BREAKS)[number]): Promise<void> {
    const { config } = await lab.request<{ config: Settings }>('b', 'settings');
    const notReadyReasons = [...config.notReadyReasons, reason];
    const request = { config: { ...config, notReadyReasons }, by: 'li' };
    const { version } = await lab.request<Status>('b', 'proposeSettings', request);
    await lab.request('b', 'activateSettings', { version, by: 'li' });
  }

  /** Returns the routing, settings and directory that are active on the node. */
  async function configOf(node: SiteNodeId): Promise<unknown> {
    const versions = await Promise.all(
      ['routing', 'settings'].map(async (kind) => {
        const { version, sha256, refused } = await lab.request<Status>(node, kind);
        return { version, sha256, refused };
      }),
    );
    return [...versions, await lab.request(node, 'directory')];
  }

  it('starts with calls on both nodes and modified settings', async () => {
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.hold('a', '8011');
    await calls.fillQueue();
    await allowBreak(BREAKS[0]);
    await calls.assertIntact();
  });

  it('fails and misses further configuration changes', async () => {
    await box.kill('a');
    await calls.assertIntact();
    await waitFor('the store has a leader again', () => lab.query('SELECT 1', 'b'), { deadlineMs: 15_000 });
    await allowBreak(BREAKS[1]);
    await lab.request('b', 'changeStaff', { change: { kind: 'removeAgent', id: LEAVER }, by: 'li' });
  });

  it('rejoins the store and regains its live-state replica and address without affecting any call', async () => {
    await box.replaceDisk('a');
    await box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.assertIntact();
    const applied = (await box.inspect('b')).raft?.appliedIndex ?? NaN;
    await waitFor('node a has caught up with the store', async () => {
      const { raft } = await box.inspect('a');
      return (raft !== undefined && raft.appliedIndex >= applied) || notYet(raft);
    });
  });

  it('uses the current configuration rather than its initial one', async () => {
    const wanted = await configOf('b');
    await waitFor('node a has the same configuration as its partner', async () => {
      const found = await configOf('a');
      return JSON.stringify(found) === JSON.stringify(wanted) || notYet(found);
    });
    const { agents, reasons } = await lab.request<Directory>('a', 'directory');
    assert.ok(agents.every(({ id }) => id !== LEAVER));
    assert.equal(
      reasons.slice(-BREAKS.length).map(({ code }) => code),
      BREAKS.map(({ code }) => code),
    );
  });

  it('accepts new calls alongside its partner', async () => {
    await calls.talk('a', '8012', COMPLAINTS, { isSecure: true });
    for (const extension of ['8007', '8008']) await calls.serveNext(extension);
    await calls.fillQueue();
    await calls.assertIntact();
  });

  it('takes over all calls when its partner fails', async () => {
    await box.kill('b');
    await calls.assertIntact();
    await box.powerOn('b');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.assertIntact();
  });

  it('leaves one closed CDR per call', async () => {
    await calls.end();
    for (const node of SITE_NODES)
      await waitFor(`${node} has no CDR backlog`, async () => {
        const { records } = await lab.request<{ records: { backlog: { entries: number } } }>(node, 'status');
        return records.backlog.entries === 0 || notYet(records);
      });
  });
});
