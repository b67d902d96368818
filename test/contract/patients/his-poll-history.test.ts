/** What a poll must make up for: the patients from before it began, and what another site has polled. */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { resetStore } from '#test/support/business/business-node.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { phoneOf, PolledHis, PolledSite } from '#test/support/his/polled-his.js';
import { assert, spec } from '#test/support/spec.js';
import { copyTables } from '#test/support/store/copy-tables.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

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
      [await site.statuses(0, 1, 6, 7), (await site.card(2))?.appointments[0]?.startWallMs],
      ['cancelled booked booked unconfirmed', site.wallMsAt(1)],
    );
  });
});
