/** The business process on every node of a lab site, with the demo HIS. */
import type { PatientCard } from '#cluster/contracts/business.js';
import { LabHis } from '#ops/tooling/lab/his/lab-his.js';
import { clock, makeTestBox, RELAXED_TIMERS } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 40_000, intervalMs: 500 };

spec('the business process', { deadlineMs: 90_000 }, (it, before) => {
  const { box } = makeTestBox({ site: RELAXED_TIMERS });
  const his = new LabHis(box, clock);

  const findCard = async (nodeId: string): Promise<PatientCard | undefined> =>
    (await box.requestBusiness(nodeId, 'patientCards', { number: '+8613800138000', refresh: false }))
      .cards[0];
  const waitForHealth = (nodeId: string, health: string): Promise<unknown> =>
    waitFor(
      `the interface is ${health} on node ${nodeId}`,
      async () => {
        const status = await box.requestBusiness(nodeId, 'status').catch(() => undefined);
        return status?.interfaces[0]?.health === health || notYet(status);
      },
      SLOW,
    );

  before({ deadlineMs: 150_000 }, async (t) => {
    t.defer(() => box.stop());
    t.defer(() => his.stop());
    await box.start();
    await his.start();
    await his.ask('feed', { patients: 3 });
  });

  it('shows a fed patient on every node, and keeps the DR node on standby', async () => {
    for (const nodeId of ['a', 'b', 'd'])
      await waitFor(
        `node ${nodeId} has the patient`,
        async () => (await findCard(nodeId))?.patient.name === '王珅',
        SLOW,
      );
    await waitForHealth('b', 'up');
    await waitForHealth('d', 'standby');
    const { tests } = await box.requestBusiness('d', 'testInterfaces');
    assert.equal(
      tests.map(({ id }) => id),
      ['demo-his'],
    );
  });

  it('is restarted after a crash, and then listens again', async () => {
    await box.killService('b', 'business');
    await waitForHealth('b', 'up');
  });

  it('receives the feed and delivers a waiting note once after a node has failed', async () => {
    await his.ask('setMode', { mode: 'down' });
    const patientRef = (await findCard('a'))?.ref ?? '';
    const note = { callId: 'call', callWallMs: 1, writtenWallMs: 2, author: 'li.na', text: '已告知' };
    await box.requestBusiness('a', 'writeCallNote', { requestKey: 'note', patientRef, note });
    const stateIs = (wanted: string): Promise<unknown> =>
      waitFor(
        `the note is ${wanted} after an attempt`,
        async () => {
          const [entry] = (await box.requestBusiness('b', 'outbox', { callId: 'call' })).entries;
          return (entry?.state === wanted && entry.attempts > 0) || notYet(entry);
        },
        SLOW,
      );
    await stateIs('waiting');
    await box.kill('a');
    await his.ask('setMode', { mode: 'up' });
    await stateIs('done');
    assert.is((await his.ask('received')).filter(({ type }) => type === 'MDM^T02').length, 1);
    await his.ask('register', { from: 100, count: 20, connections: 2 });
    await his.untilIndexed();
    const { cards } = await box.requestBusiness('b', 'patientCards', {
      identifier: 'P0000110',
      refresh: true,
    });
    assert.is(cards.length, 1);
  });

  it('receives the feed and writes to the HIS at the promoted DR site', { deadlineMs: 180_000 }, async () => {
    await box.kill('b');
    const promotion = { promotionId: 'test', isOverride: false };
    await waitFor('the promotion is accepted', () => box.requestNode('d', 'promote', promotion), SLOW);
    await waitFor(
      'the store is ready',
      async () => (await box.requestNode('d', 'drStatus')).own.isStoreReady,
      SLOW,
    );
    await box.requestNode('d', 'advanceDr', { phase: 'serving' });
    await waitForHealth('d', 'up');
    await his.ask('register', { from: 200, count: 1, connections: 1 });
    await his.untilIndexed();
    const { cards } = await box.requestBusiness('d', 'patientCards', {
      identifier: 'P0000200',
      refresh: true,
    });
    const note = { callId: 'at-dr', callWallMs: 1, writtenWallMs: 2, author: 'li.na', text: '已告知' };
    await box.requestBusiness('d', 'writeCallNote', {
      requestKey: 'at-dr',
      patientRef: cards[0]?.ref ?? '',
      note,
    });
    const countNotes = async (): Promise<number> =>
      (await his.ask('received')).filter(({ type }) => type === 'MDM^T02').length;
    await waitFor('the HIS has the second note', async () => (await countNotes()) === 2, SLOW);
  });
});
