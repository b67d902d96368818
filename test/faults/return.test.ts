/** A node that has died comes back with an empty disk, as after a repair, while calls talk and wait at its partner. */
import type { Settings } from '../../firmware-config/schema/settings.js';
import { CallLab } from '../support/box/call-lab.js';
import { LastingCalls } from '../support/box/lasting-calls.js';
import { isEverythingInSync, makeTestBox, SITE_NODES, type SiteNodeId } from '../support/box/test-box.js';
import { assert, spec } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const BREAKS = [
  { code: '77', names: { zh: '培训', en: 'Training' } },
  { code: '78', names: { zh: '会议', en: 'Meeting' } },
] as const;
const COMPLAINTS = '01065129315';
/** A call-taker who leaves. */
const LEAVER = '1010';

interface Status {
  readonly version: number;
  readonly sha256: string;
  readonly refused: unknown;
}

interface Directory {
  readonly callTakers: readonly { readonly id: string }[];
  readonly reasons: readonly { readonly code: string }[];
}

spec('a node that comes back with an empty disk', { deadlineMs: 120_000 }, (it, before) => {
  let lab: CallLab;
  let calls: LastingCalls;

  before({ deadlineMs: 60_000 }, async (t) => {
    lab = await CallLab.start(t, box);
    calls = await LastingCalls.open(lab, box);
  });

  async function allowBreak(reason: (typeof BREAKS)[number]): Promise<void> {
    const { document } = await lab.ask<{ document: Settings }>('b', 'settings');
    const notReadyReasons = [...document.notReadyReasons, reason];
    const order = { document: { ...document, notReadyReasons }, by: 'li' };
    const { version } = await lab.ask<Status>('b', 'proposeSettings', order);
    await lab.ask('b', 'activateSettings', { version, by: 'li' });
  }

  /** By what the node goes. */
  async function bookOf(node: SiteNodeId): Promise<unknown> {
    const versions = await Promise.all(
      ['routing', 'settings'].map(async (kind) => {
        const { version, sha256, refused } = await lab.ask<Status>(node, kind);
        return { version, sha256, refused };
      }),
    );
    return [...versions, await lab.ask(node, 'directory')];
  }

  it('has calls at both nodes, and settings that people have changed', async () => {
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.hold('a', '8011');
    await calls.fillQueue();
    await allowBreak(BREAKS[0]);
    await calls.goOn();
  });

  it('dies, and is not there when people change more', async () => {
    await box.kill('a');
    await calls.goOn();
    await waitFor('the store has a leader again', () => lab.query('SELECT 1', 'b'), { deadlineMs: 15_000 });
    await allowBreak(BREAKS[1]);
    await lab.ask('b', 'changePeople', { change: { kind: 'removeCallTaker', id: LEAVER }, by: 'li' });
  });

  it('joins the store, gets its copy of live state and its address, and no call hears of it', async () => {
    await box.replaceDisk('a');
    await box.powerOn('a');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.goOn();
    const applied = (await box.inspect('b')).raft?.appliedIndex ?? NaN;
    await waitFor('it has the whole store', async () => {
      const { raft } = await box.inspect('a');
      return (raft !== undefined && raft.appliedIndex >= applied) || notYet(raft);
    });
  });

  it('goes by what people have accepted, and not by its set-up', async () => {
    const wanted = await bookOf('b');
    await waitFor('it goes by the same as its partner', async () => {
      const found = await bookOf('a');
      return JSON.stringify(found) === JSON.stringify(wanted) || notYet(found);
    });
    const { callTakers, reasons } = await lab.ask<Directory>('a', 'directory');
    assert.ok(callTakers.every(({ id }) => id !== LEAVER));
    assert.equal(
      reasons.slice(-BREAKS.length).map(({ code }) => code),
      BREAKS.map(({ code }) => code),
    );
  });

  it('takes new calls, as its partner does', async () => {
    await calls.talk('a', '8012', COMPLAINTS, { isSecure: true });
    for (const extension of ['8007', '8008']) await calls.serveNext(extension);
    await calls.fillQueue();
    await calls.goOn();
  });

  it('has all calls of its partner when that dies', async () => {
    await box.kill('b');
    await calls.goOn();
    await box.powerOn('b');
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    await calls.goOn();
  });

  it('and each call has one record, closed', async () => {
    await calls.end();
    for (const node of SITE_NODES)
      await waitFor(`${node} has written all down`, async () => {
        const { records } = await lab.ask<{ records: { backlog: { entries: number } } }>(node, 'status');
        return records.backlog.entries === 0 || notYet(records);
      });
  });
});
