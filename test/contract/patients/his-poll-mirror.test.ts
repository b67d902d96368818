/** The index has what a polled HIS has stated, and says where it does not know (docs/adr/0154). */
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { phoneOf, PolledSite, runJob, type HisRow } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openMemoryStore } from '#test/support/store/test-store.js';

const BY_DAY = '<q><from>{{from:yyyy-MM-dd}}</from><to>{{to:yyyy-MM-dd}}</to></q>';
const SINCE = BY_DAY.replace('</q>', '<since>{{since:yyyy-MM-dd HH:mm}}</since></q>');

function change(rows: readonly HisRow[], values: HisRow): void {
  for (const row of rows) Object.assign(row, values);
}

async function open(t: TestContext, booked: number, changes: Parameters<PolledSite['configure']>[0] = {}) {
  const store = openMemoryStore(t);
  const site = await PolledSite.open(t, store);
  await site.configure(changes);
  const rows = site.book(booked);
  await site.poll();
  const { directory, keys } = site.b.features.find((one) => one instanceof HisFeature)!.parts;
  const itemsOf = async (patientId: string) =>
    directory.latest.listItems((await directory.latest.find(keys.patientRef(patientId)))!, 'appointment');
  /** One polling interval passes. */
  const pollSoon = async (): Promise<void> => {
    site.skip(21_000);
    await runJob(site.a, 'his-lists');
  };
  return { site, his: site.his, rows, store, itemsOf, pollSoon };
}

spec('a row that a polled list lacks', { deadlineMs: 120_000 }, (it) => {
  for (const [count, lost, changes] of [
    [63, 3, { listAppointments: null }],
    [123, 20, {}],
    [7, 1, {}],
  ] as const)
    it(`is unconfirmed until it returns: ${lost} of ${count}`, async (t) => {
      const { site, his, rows, pollSoon } = await open(t, count, changes);
      his.appointments = rows.slice(lost);
      await pollSoon();
      const { doubt } = (await site.card(0))!.appointments[0]!;
      for (let round = 1; round < 9; round += 1) await pollSoon();
      assert.is(await site.states(0, lost - 1, lost), 'missing missing booked');
      assert.equal((await site.card(0))!.appointments[0]!.doubt, doubt);
      assert.ok(Math.abs(site.a.clock.wallMs() - 8 * 21_000 - doubt!.sinceWallMs) < MINUTE_MS);
      his.appointments = rows;
      await pollSoon();
      assert.is(await site.states(0, lost - 1), 'booked booked');
    });

  it('is not taken for deleted while the list is cut off or has a row without an ID', async (t) => {
    const pollAppointments = { cancelsByDeleting: true, totalPath: '/r/total', template: BY_DAY };
    const { site, his, rows } = await open(t, 3, { pollAppointments, listAppointments: null });
    his.pageSize = 2;
    await site.poll(3);
    assert.is(await site.states(2), 'missing');
    his.pageSize = Infinity;
    change([rows[2]!], { id: '' });
    await site.poll(3);
    assert.is(await site.states(2), 'missing');
    his.appointments.pop();
    await site.poll(2);
    assert.equal([await site.states(1, 2), await site.statuses(2)], ['booked deleted', 'cancelled']);
  });

  it('is shown as unconfirmed at the desk, which does not change it', async (t) => {
    const { site, his } = await open(t, 1, { listAppointments: null });
    his.appointments = [];
    await site.poll();
    const { appointments } = await site.b.panel('deskSchedule', { patientRef: (await site.card(0))!.ref });
    assert.equal(
      appointments.map(({ status, doubt }) => [status, doubt?.reason]),
      [['unconfirmed', 'missing']],
    );
  });
});

spec('a polled appointment', { deadlineMs: 120_000 }, (it) => {
  it('stays the same one when its patient is merged into another, and back', async (t) => {
    const { site, rows, itemsOf } = await open(t, 2);
    change([rows[1]!], { patientId: 'Q1' });
    await site.poll(3);
    const [moved] = await itemsOf('Q1');
    assert.equal(
      [await itemsOf('P1'), moved?.item.id, moved?.item.status, moved?.formerPatientIds],
      [[], 'A1', 'booked', ['P1']],
    );
    change([rows[1]!], { patientId: 'P1' });
    await site.poll();
    assert.equal([await itemsOf('Q1'), await site.states(1)], [[], 'booked']);
  });

  it('is the same one if it was missing before it names another patient', async (t) => {
    const { site, his, rows, itemsOf } = await open(t, 2);
    his.appointments = [rows[0]!];
    await site.poll(3);
    his.appointments.push({ ...rows[1]!, patientId: 'Q1', start: site.at(2) });
    await site.poll();
    assert.equal([await itemsOf('P1'), (await itemsOf('Q1'))[0]?.formerPatientIds], [[], ['P1']]);
  });

  it('is the same one in another spelling of its keys', async (t) => {
    const { site, rows, itemsOf } = await open(t, 2);
    change([rows[0]!], { id: 'Ａ０', patientId: '\u200BP0' });
    change([rows[1]!], { id: '17', patientId: '42' });
    await site.poll();
    change([rows[1]!], { id: '17.0', patientId: '42.00', status: 'cancelled' });
    await site.poll(2);
    assert.equal(
      [...(await itemsOf('P0')), ...(await itemsOf('42'))].map(({ item }) => `${item.id} ${item.status}`),
      ['A0 booked', '17 cancelled'],
    );
  });

  it('is in doubt on both cards while two patients have it', async (t) => {
    const { site, his, rows } = await open(t, 1);
    his.appointments = [rows[0]!, { ...rows[0]!, patientId: 'P1', start: site.at(2) }];
    await site.poll(2);
    assert.is(await site.states(0, 1), 'doubled doubled');
    his.appointments.shift();
    await site.poll(2);
    assert.is(await site.states(0, 1), 'none booked');
  });

  it('is cancelled or moved at once, however many are', async (t) => {
    const { site, rows, pollSoon } = await open(t, 223);
    change(rows.slice(0, 101), { status: 'cancelled' });
    await pollSoon();
    assert.is(await site.states(0, 100, 101), 'cancelled cancelled booked');
    change([rows[101]!], { status: 'cancelled' });
    change(rows.slice(102), { start: site.at(2) });
    await pollSoon();
    assert.equal(
      [await site.states(101), (await site.card(222))!.appointments[0]!.startWallMs, await site.alarms()],
      ['cancelled', site.wallMsAt(2), ''],
    );
  });

  it('keeps the number that was given for it, which opens no card', async (t) => {
    const { site, his, itemsOf } = await open(t, 0, { findPatients: null });
    const holders = async (index: number) =>
      (await site.b.panel('patientCards', { number: phoneOf(index), refresh: true })).cards.length;
    site.book(1, { patientId: 'P4', patientPhones: phoneOf(4), departmentName: '精神科' });
    site.book(1, { patientId: 'P4', patientPhones: phoneOf(5), start: site.at(1, '09:30') });
    await site.poll();
    assert.is(await holders(5), 0);
    assert.equal((await itemsOf('P4')).map(({ item }) => `${item.id} ${item.phones?.join()}`).toSorted(), [
      `A0 ${phoneOf(4)}`,
      `A1 ${phoneOf(5)}`,
    ]);
    his.patients = [{ id: 'P4', name: '测甲', phones: phoneOf(4), changed: site.at(0) }];
    await site.poll();
    assert.equal([await holders(4), await holders(5)], [1, 0]);
  });

  it('is found again under a new patient after an upgrade from 1.3, which had no keys', async (t) => {
    const { site, rows, store, itemsOf } = await open(t, 2);
    await store.execute(
      [['UPDATE his_polled SET record_key = NULL'], ["UPDATE his_polls SET mapping = '1.3'"]],
      5000,
    );
    await site.poll();
    change([rows[1]!], { patientId: 'Q1' });
    await site.poll();
    assert.equal([await site.states(0), await itemsOf('P1')], ['booked', []]);
  });
});

spec('a polled list', { deadlineMs: 120_000 }, (it) => {
  it('raises an alarm if a JSON service returns 500 of its 520 records', async (t) => {
    const { site, his } = await open(t, 0);
    const rows = site.book(520);
    let size = 500;
    const { url } = await serveHttp(t, ({ url: { searchParams } }) => {
      const all = searchParams.get('day') === site.at(1).slice(0, 10) ? rows : [];
      return { body: { records: all.slice(0, size), total: all.length, size, pages: 2 } };
    });
    const { fields, statuses } = his.config.operations.find(({ name }) => name === 'pollAppointments')!;
    const operation = {
      name: 'pollAppointments',
      path: '?size=9999&day={{from:yyyy-MM-dd}}',
      itemsPath: '$.records[*]',
      totalPath: '$.total',
      fields: Object.fromEntries(Object.keys(fields).map((name) => [name, `$.${name}`])),
      statuses,
      daysAhead: 1,
    };
    const { id } = his.config;
    const config = { kind: 'http', id, name: 'HIS', url, uses: ['appointments'], operations: [operation] };
    await site.b.panel('removeInterface', { id, by: 'test' });
    await site.b.panel('putInterface', { config, by: 'test' });
    await site.poll();
    assert.equal(
      [await site.states(499, 500), await site.alarms()],
      ['booked none', `hisListIncomplete ${id}: pollAppointments is cut off`],
    );
    size = 9999;
    await site.poll();
    await site.poll();
    assert.equal([await site.states(519), await site.alarms()], ['booked', '']);
  });

  it('is read in parts if it is cut off and the request names the time of day', async (t) => {
    const { site, his } = await open(t, 0, { pollAppointments: { totalPath: '/r/total' } });
    for (const time of ['08:00', '10:00', '15:00']) site.book(2, { start: site.at(1, time) });
    his.pageSize = 3;
    await site.poll();
    assert.equal([await site.states(0, 3, 5), await site.alarms()], ['booked booked booked', '']);
  });

  it('asks only for changes if it can, and finds a deletion in the full comparison', async (t) => {
    const { site, his, rows, pollSoon } = await open(t, 5, { pollAppointments: { template: SINCE } });
    let fetched = 0;
    his.distort = (code, listed) => {
      if (code === 'pollAppointments') fetched += listed.length;
      return listed;
    };
    his.appointments = rows.slice(1);
    change([rows[1]!], { status: 'cancelled', changed: site.at(0, '10:03') });
    await pollSoon();
    assert.equal([await site.states(0, 1, 2), fetched], ['booked cancelled booked', 1]);
    await site.poll(2);
    assert.is(await site.states(0, 1, 2), 'missing cancelled booked');
  });

  it('of appointments is read while all patients are being loaded', async (t) => {
    const { site, his, rows } = await open(t, 1);
    his.patients = [{ id: 'P9', phones: phoneOf(9), changed: site.at(0) }];
    const seen: string[] = [];
    his.distort = async (code, listed) => {
      if (code !== 'pollPatients') return listed;
      seen.push(await site.states(0));
      change(rows, { status: 'cancelled' });
      // The slice ends after 5 s, and the appointments are due again after 20.
      if (seen.length === 1) {
        site.a.clock.skipMs(5001);
        site.skip(15_000);
      }
      return listed;
    };
    site.skip(10 * MINUTE_MS);
    await runJob(site.a, 'his-lists');
    assert.equal(seen, ['booked', 'cancelled']);
  });

  it('raises an alarm while it is late', async (t) => {
    const { site } = await open(t, 1);
    site.a.clock.skipMs(2 * MINUTE_MS);
    assert.is(await site.alarms(), '');
    site.a.clock.skipMs(30_000);
    assert.is(await site.alarms(), `hisListIncomplete ${site.his.config.id}: pollAppointments is late`);
    await site.poll();
    assert.is(await site.alarms(), '');
  });
});
