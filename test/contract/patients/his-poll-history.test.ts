/** What a poll must make up for: the patients from before it began, and what another site has polled. */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { resetStore } from '#test/support/business/business-node.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { phoneOf, PolledHis, PolledSite } from '#test/support/his/polled-his.js';
import { assert, spec } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openMemoryStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const SLOW = { deadlineMs: 60_000 };

spec('the older patients of a polled HIS', { deadlineMs: 120_000 }, (it) => {
  it('are read once, by either node, and get a broadcast', async (t) => {
    const scene = await CampaignScene.open(t, openMemoryStore(t));
    const site = new PolledSite(await PolledHis.open(t), scene.site);
    const { his } = site;
    his.patients = [-2, -4, -5, -6].map((days, at) => ({
      id: `P${at}`,
      name: '测甲',
      phones: phoneOf(at),
      idNumber: '11010519491231002X',
      changed: site.at(days),
    }));
    site.book(1);
    await site.configure({ pollPatients: { daysBack: 5 } });
    his.distort = (_code, rows) => (rows[0]?.['id'] === 'P1' ? undefined : rows);
    await site.poll(2, [site.a]);
    assert.equal([await site.statuses(0), await site.card(2)], ['booked', undefined]);

    const read: unknown[] = [];
    his.distort = (code, rows) => {
      if (code === 'pollPatients') read.push(...rows.map((row) => row['id']));
      return rows;
    };
    await site.poll(4, [site.b]);
    assert.equal(read, ['P1', 'P2']);
    const id = await scene.start({
      kind: 'broadcast',
      regions: ['1101'],
      smsText: '高温预警。退订回TD',
      callText: '高温预警。',
      asksAnswer: false,
    });
    await scene.until(id, { delivered: 3 });
  });

  it('wait for a person if they would change many cards', async (t) => {
    const site = await PolledSite.open(t, openMemoryStore(t));
    const phones = '13800000000';
    const rows = site.book(101);
    await site.poll();
    site.his.patients = [
      ...rows.map((row) => ({ id: row['patientId']!, phones, changed: site.at(-33) })),
      { id: 'P200', phones, changed: site.at(-34) },
    ];
    await site.configure({ pollPatients: { daysBack: 34 } });
    await waitFor('the change is held', () => site.poll().then(() => site.held()), SLOW);
    await site.poll();
    assert.equal([await site.held(), await site.card(200)], ['101 changed', undefined]);
    await site.decide('apply');
    await site.poll(2);
    for (const index of [0, 200]) assert.equal((await site.card(index))?.patient.phones, [phones]);
  });
});

spec('polling across a promotion', { deadlineMs: 120_000 }, (it) => {
  it('ends with what the HIS has, whatever only the lost site had seen', async (t) => {
    const [outdated, current] = [openMemoryStore(t), openMemoryStore(t)];
    await resetStore(outdated);
    const site = await PolledSite.open(t, current, outdated);
    const { his, a: primary, b: dr } = site;
    const [cancelled, reopened, movedBack] = site.book(6);
    await site.poll(1, [dr]);
    await copyTables(current, outdated, /^(his_(patients|items|poll|cursors)|config_)/);

    cancelled!['status'] = reopened!['status'] = 'cancelled';
    movedBack!['start'] = site.at(2);
    site.book(2);
    await site.poll(1, [primary]);
    await copyTables(outdated, current, /^his_poll_lease/);
    reopened!['status'] = 'booked';
    movedBack!['start'] = site.at(1);
    his.appointments.pop();
    await site.poll(1, [dr]);
    assert.is(await site.statuses(0, 1, 6, 7), 'cancelled booked booked none');

    await salvageRecords({ outdated, current }, Date.now());
    await dr.features.find((one) => one instanceof HisFeature)!.parts.conflicts.joinAll();
    await site.poll(2, [dr]);
    assert.equal(
      [
        await site.statuses(0, 1, 6, 7),
        (await site.card(2))?.appointments[0]?.startWallMs,
        await site.held(),
      ],
      ['cancelled booked booked cancelled', site.wallMsAt(1), ''],
    );
  });
});
