/** A HIS that only answers queries, with two business processes on a real store. */
import { EventEmitter, once } from 'node:events';
import { HisFeature } from '#appliance/business/patients/his/feature.js';
import { IndexWriter } from '#appliance/business/patients/patient-index/index-writer.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { phoneOf, PolledHis, PolledSite, runJob, type HisRow } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const ID_NUMBER = '11010519491231002X';
const P1 = { id: 'P1', name: '测甲', phones: '13911113001', idNumber: ID_NUMBER };

function change(rows: readonly HisRow[], values: HisRow): void {
  for (const row of rows) Object.assign(row, values);
}

spec('a polled HIS', { deadlineMs: 90_000 }, (it, before) => {
  let store: StorePort;

  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  async function open(t: TestContext, booked = 0) {
    const site = await PolledSite.open(t, store);
    const rows = site.book(booked);
    await site.poll();
    return { site, his: site.his, rows, panel: site.b.panel };
  }
  const readBaseline = () =>
    store.query(["SELECT wall_ms FROM his_cursors WHERE feed = 'baseline'"], 'weak', 5000);
  const partsOf = ({ b }: PolledSite) => b.features.find((one) => one instanceof HisFeature)!.parts;

  it('has three patients who never called reminded, and told when their clinic is cancelled', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const site = new PolledSite(await PolledHis.open(t), scene.site);
    site.book(1);
    // These rows have no number, so the patients are asked for.
    site.book(2, { patientPhones: '' });
    site.his.patients = [1, 2].map((index) => ({ id: `P${index}`, name: '测甲', phones: phoneOf(index) }));
    await site.configure({});
    await site.poll();
    await scene.until(await scene.start({}), { delivered: 3 });
    const day = site.at(1).slice(0, 10);
    assert.is((await site.b.panel('clinicSessions', { day })).isComplete, true);
    assert.is((await site.b.panel('clinicSessions', { day: site.at(4).slice(0, 10) })).isComplete, false);
    const session = { day, part: 'morning', departmentCode: 'CARD', doctor: '王医生' } as const;
    await site.b.panel('cancelClinic', {
      session,
      includesCancelled: false,
      waitMinutes: 30,
      callsAtNight: false,
      by: 'test',
    });
    for (const index of [0, 1, 2]) await scene.untilSms(phoneOf(index), /停诊/);
    assert.equal(
      [0, 1, 2].map((index) => scene.readSms(phoneOf(index)).length),
      [2, 2, 2],
    );
  });

  it('shows a booking and a discharge without a patient ID in the review list, once', async (t) => {
    const { site, his, panel } = await open(t, 1);
    site.book(1, { patientId: '', patientPhones: '13911119001' });
    const discharge = {
      id: 'V1',
      status: 'ended',
      class: 'I',
      end: site.at(0, '00:00'),
      patientPhones: '13911119002',
    };
    his.encounters = [discharge];
    await site.poll();
    const { entries } = await panel('reviews', {});
    const shown = await Promise.all(
      entries.map(async ({ id, type, problem }) => {
        const { text } = await panel('reviewContent', { id });
        return [type, problem.includes('patient ID'), /"patientPhones":"(\d+)"/.exec(text)?.[1]].join(' ');
      }),
    );
    assert.equal(shown.sort(), ['pollAppointments true 13911119001', 'pollEncounters true 13911119002']);
    for (const { id } of entries) await panel('discardReview', { id });
    await site.poll();
    assert.is((await panel('reviews', {})).count, 0);
  });

  it('is searched by ID number or patient ID, and gets no second registration', async (t) => {
    const { his, panel } = await open(t);
    const search = async (identifier: string) => {
      const { cards, isStale } = await panel('patientCards', { identifier, isSearch: true, refresh: false });
      return isStale ? 'unavailable' : cards.map(({ patient }) => patient.id).join();
    };
    const register = async (idNumber: string) =>
      (
        await panel('registerPatient', {
          callId: 'c1',
          requestKey: 'k',
          name: '测甲',
          idNumber,
          phone: '13911110002',
        })
      ).outcome;
    his.patients = [
      P1,
      { id: 'P2', phones: phoneOf(2) },
      { ...P1, id: 'P3', idNumber: '440524188001010014' },
    ];
    his.distort = (code, rows) => (code === 'findPatientsByIdNumber' ? undefined : rows);
    assert.equal([await search(ID_NUMBER), await register(ID_NUMBER)], ['unavailable', 'unavailable']);
    his.distort = (_code, rows) => rows;
    assert.equal(
      [await search(' Ｐ２'), await search('P9'), await search('440524188001010014')],
      ['P2', '', 'P3'],
    );
    assert.equal([await register(ID_NUMBER), await search(ID_NUMBER.toLowerCase())], ['exists', 'P1']);
    assert.not.ok(his.requests.includes('register'));
  });

  it('supplies changes of patients and reports, also those during an outage of days', async (t) => {
    const { site, his } = await open(t, 2);
    his.reports = [{ id: 'R1', patientId: 'P1', name: 'CT', status: 'final', time: site.at(0) }];
    await site.poll();
    assert.equal([(await site.card(1))!.reports[0]?.status, (await site.card(1))!.isStale], ['final', false]);
    his.distort = () => undefined;
    change(his.reports, { status: 'withdrawn' });
    his.patients = [{ ...P1, phones: phoneOf(9), deceased: '1', changed: site.at(1) }];
    await site.poll();
    assert.is((await site.card(1))!.isStale, true);
    for (const { clock } of [site.a, site.b]) clock.skipMs(9 * DAY_MS);
    await site.poll();
    assert.ok((await site.b.panel('status')).alarms.some(({ code }) => code === 'hisInterfaceDown'));
    his.distort = (_code, rows) => rows;
    await site.poll();
    const { patient, reports, isStale } = (await site.card(1))!;
    assert.equal(
      [patient.phones, patient.isDeceased, reports[0]?.status, isStale],
      [[phoneOf(9)], true, 'withdrawn', false],
    );
  });

  it('starts follow-up from a new or late discharge but not from a first poll, and revokes one', async (t) => {
    const site = await PolledSite.open(t, store);
    const stay = (id: string, end: string) => ({ id, end, patientId: 'P1', status: 'ended', class: '住院' });
    const stays = async () => {
      const { directory, keys } = partsOf(site);
      const items = await directory.latest.listItems(
        (await directory.latest.find(keys.patientRef('P1')))!,
        'encounter',
      );
      return items.map(({ item }) => `${item.id} ${item.status!} ${item.isLive ?? false}`).toSorted();
    };
    site.his.encounters = [stay('old', site.at(0))];
    await site.poll();
    change(site.his.encounters, { diagnoses: 'I50' });
    site.his.encounters.push(stay('late', site.at(-5)), stay('new', site.at(0, '10:06')));
    await site.poll(2);
    assert.equal(await stays(), ['late ended true', 'new ended true', 'old ended false']);
    site.his.encounters.splice(1);
    await site.poll(3);
    assert.equal(await stays(), ['late ended true', 'new ended true', 'old ended false']);
    await site.configure({ pollEncounters: { cancelsByDeleting: true } });
    const gone = site.his.encounters.push(stay('new', site.at(0, '10:06'))) - 1;
    await site.poll();
    site.his.encounters.splice(gone);
    await site.poll(3);
    assert.equal(await stays(), ['late ended true', 'new cancelled true', 'old ended false']);
  });

  it('has a deleted appointment cancelled at the second poll if it says so, but not one that has moved or begun', async (t) => {
    const { site, his, rows } = await open(t, 18);
    const [begun] = site.book(1, { start: site.at(0) });
    await site.configure({ pollAppointments: { daysAhead: 16, cancelsByDeleting: true } });
    await site.poll();
    change([rows[1]!], { start: site.at(16), doctor: '' });
    change([rows[2]!], { start: site.at(90) });
    his.appointments = his.appointments.filter((row) => row !== rows[0] && row !== begun);
    await site.poll();
    assert.is(await site.states(0), 'missing');
    await site.poll();
    assert.is(await site.states(0, 1, 2, 18), 'deleted booked booked booked');
    const [near, far] = [(await site.card(1))!.appointments[0]!, (await site.card(2))!.appointments[0]!];
    assert.equal(
      [near.startWallMs, near.doctor, far.startWallMs],
      [site.wallMsAt(16), undefined, site.wallMsAt(90)],
    );
    his.appointments.push(rows[0]!);
    await site.poll();
    assert.equal([await site.statuses(0), await readBaseline()], ['booked', []]);
  });

  it('cancels nothing with a failed, empty, partial or cut-off answer', async (t) => {
    const { site, his } = await open(t, 11);
    await site.configure({ listAppointments: null });
    const faults: readonly (readonly [string, (rows: HisRow[]) => HisRow[] | undefined])[] = [
      ['booked booked', () => undefined],
      ['missing missing', () => []],
      ['missing booked', (rows) => rows.slice(4)],
      ['missing booked', (rows) => rows.slice(-10)],
      ['missing booked', (rows) => rows.map((row, at) => (at === 0 ? { ...row, id: '' } : row))],
    ];
    for (const [states, fault] of faults) {
      his.distort = (code, rows) => (code === 'pollAppointments' ? fault(rows) : rows);
      await site.poll(3);
      assert.is(await site.states(0, 10), states);
      his.distort = (_code, rows) => rows;
      await site.poll();
      assert.is(await site.states(0, 10), 'booked booked');
    }
  });

  it("leaves a polled appointment to the poll if only the patient's own list lacks it", async (t) => {
    const { site, his, panel } = await open(t, 1);
    his.appointments = [];
    site.skip(1000);
    const card = await panel('patientCard', { patientRef: (await site.card(0))!.ref, refresh: true });
    assert.is(card.appointments[0]?.status, 'booked');
  });

  it('has each bad row counted once with its field, and costs one write when idle', async (t) => {
    const { site, his, rows, panel } = await open(t, 5);
    change([rows[0]!], { status: '7' });
    change([rows[1]!], { start: site.at(1, '上午') });
    his.appointments.push({ ...rows[2]!, status: 'cancelled' });
    change([rows[3]!], { patientName: '李娜', status: 'cancelled' });
    change([rows[4]!], { status: 'cancelled' });
    await site.poll(3);
    assert.is(await site.states(0, 1, 2, 3, 4), 'unknownStatus unreadable doubled unreadable cancelled');
    assert.equal(
      (await site.a.panel('inputCounts')).counts.map(({ name, count }) => `${name} ${count}`),
      ['id', 'start', 'status'].map((field) => `pollAppointments.${field} 1`),
    );
    assert.equal(
      (await panel('reviews')).entries.map(({ reason }) => reason),
      ['name'],
    );
    site.a.transactions = site.b.transactions = 0;
    await site.poll();
    assert.equal([site.a.transactions, site.b.transactions], [1, 0]);
    await site.configure({ pollAppointments: { statuses: { booked: 'booked', cancelled: 'cancelled, 7' } } });
    await site.poll();
    assert.equal([await site.statuses(0), (await readBaseline()).length], ['cancelled', 1]);
  });

  it("has an appointment in doubt that the patient's own list lacks, garbles or doubles", async (t) => {
    const { site, his, panel } = await open(t);
    his.patients = [P1];
    const [first] = site.book(2, { patientId: 'P1' });
    const second = { ...his.appointments[1]!, start: site.at(2) };
    const states = async (...rows: HisRow[]) => {
      his.appointments = [...rows, second];
      site.skip(1000);
      const [card] = (await panel('patientCards', { number: P1.phones, refresh: true })).cards;
      return card!.appointments.map((one) => one.doubt?.reason ?? one.isDeleted ?? one.status).join(' ');
    };
    const faults = {
      unknownStatus: [{ ...first!, status: '7' }],
      unreadable: [{ ...first!, start: '上午' }],
      doubled: [first!, { ...first!, status: 'cancelled' }],
      missing: [],
    };
    for (const [reason, rows] of Object.entries(faults))
      assert.equal([await states(first!), await states(...rows)], ['booked booked', `booked ${reason}`]);
    await site.configure({ listAppointments: { cancelsByDeleting: true } });
    assert.equal([await states(...faults.unreadable), await states()], ['booked missing', 'booked true']);
  });

  it('keeps the time at which a doubled row was first seen, however often the card is opened', async (t) => {
    const { site, his, panel } = await open(t);
    his.patients = [P1];
    const [row] = site.book(1, { patientId: 'P1' });
    his.appointments.push({ ...row!, status: 'cancelled' });
    const readDoubt = async () => {
      site.skip(60_000);
      const [card] = (await panel('patientCards', { number: P1.phones, refresh: true })).cards;
      return card!.appointments[0]!.doubt;
    };
    const first = await readDoubt();
    assert.is(first?.reason, 'doubled');
    assert.equal(await readDoubt(), first);
  });

  it("confirms a file's appointment, and does not undo a cancellation made during its answer", async (t) => {
    const { site, his } = await open(t);
    const writer = new IndexWriter({ ...site.b.admin, nodeId: 'b' }, partsOf(site).keys, () => []);
    const write = (index: number, fields: object) =>
      site.b.admin.store.write(
        writer.planAnswer([
          { kind: 'appointment', patientId: `P${index}`, appointment: { id: `A${index}`, ...fields } },
        ]),
      );
    await write(0, { isOnlyInFile: true });
    site.book(2);
    his.distort = async (_code, rows) => {
      if (rows.length > 0) await write(1, { status: 'cancelled' });
      return rows;
    };
    await site.poll();
    assert.equal(
      [(await site.card(0))!.appointments[0]!.isOnlyInFile, await site.statuses(1)],
      [undefined, 'cancelled'],
    );
  });

  it('is asked for shorter periods when an answer is too large', async (t) => {
    const { site, his } = await open(t);
    for (const [at, note] of ['<x/>'.repeat(400_000), 'x'.repeat(2 ** 24)].entries()) {
      for (const time of ['09:00', '15:00']) site.book(1, { start: site.at(1 + at, time) });
      his.distort = (_code, rows) => (rows.length > 1 ? [...rows, { note }] : rows);
      await site.poll();
      assert.is(await site.statuses(2 * at, 2 * at + 1), 'booked booked');
    }
  });

  it('gets one poll at a time while it hangs, and delays neither a lookup nor a search for slots', async (t) => {
    const { site, his } = await open(t);
    const { a, b } = site;
    const query = {
      departmentCode: 'CARD',
      fromWallMs: site.wallMsAt(1, '00:00'),
      toWallMs: site.wallMsAt(2, '00:00'),
    };
    his.patients = [P1];
    his.slots = [1, 2].map((days) => ({
      id: `S${days}`,
      start: site.at(days),
      departmentCode: 'CARD',
      placesLeft: '5',
    }));
    await site.configure({ listSlots: { intervalSeconds: 30 } });
    await runJob(a, 'his-slots');
    const events = new EventEmitter();
    const [asked, answer] = [once(events, 'asked'), once(events, 'answer')];
    his.distort = (code, rows) => {
      events.emit('asked');
      return code === 'pollAppointments' || code === 'listSlots' ? answer.then(() => rows) : rows;
    };
    his.requests.length = 0;
    site.skip(31_000);
    const polling = runJob(a, 'his-lists');
    await asked;
    const copying = runJob(a, 'his-slots');
    await runJob(b, 'his-lists');
    assert.is((await a.panel('patientCards', { number: P1.phones, refresh: true })).cards.length, 1);
    assert.equal(his.requests, ['pollAppointments', 'findPatients', 'listAppointments']);
    assert.equal(
      (await a.panel('findSlots', query)).slots.map(({ placesLeft }) => placesLeft),
      [5],
    );
    events.emit('answer');
    await Promise.all([polling, copying]);
  });
});
