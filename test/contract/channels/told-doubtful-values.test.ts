/** Values of a HIS that must not reach a patient as they are: another booking's number, garbled text and unreadable lists. */
import type { StorePort } from '#cluster/store/store-port.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { ToldScene } from '#test/support/business/told-scene.js';
import { phoneOf, PolledSite } from '#test/support/his/polled-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

let store: StorePort;

async function openFeed(t: TestContext) {
  const scene = await CampaignScene.open(t, store);
  scene.skipTo(10);
  const pid = (number: string): string => `PID|||P4||测甲||||||||${number}`;
  return {
    scene,
    register: (number: string) => scene.sendHl7('ADT^A08', pid(number)),
    book: (time: string, number: string, clinic = '心内科') =>
      scene.sendHl7(
        'SIU^S12',
        `SCH||A${time}${'|'.repeat(23)}Booked`,
        `TQ1|||||||${scene.hl7Time(1, time)}`,
        pid(number),
        `AIL|1||CARD^^^^^^^^${clinic}`,
      ),
    /** Returns the texts that each number has received. */
    async remind(smsText: string, ...numbers: readonly string[]) {
      await scene.start({ smsText });
      await scene.settle();
      return numbers.map((one) => scene.readSms(one).map((text) => text.replace('【示范医院】', '')));
    },
  };
}

spec('doubtful values of a HIS', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("keep each SIU's number on its booking while the patient has no own record", async (t) => {
    const feed = await openFeed(t);
    await feed.book('0900', phoneOf(4));
    await feed.book('0930', phoneOf(5));
    assert.equal(await feed.remind('{time}', phoneOf(4), phoneOf(5)), [['09:00'], ['09:30']]);
  });

  it("yield to the patient's own record, also if that comes after the SIU", async (t) => {
    const feed = await openFeed(t);
    await feed.book('0900', phoneOf(5));
    await feed.register(phoneOf(4));
    assert.equal(await feed.remind('{time}', phoneOf(4), phoneOf(5)), [['09:00'], []]);
  });

  it("do not send a booking without a number to a report's number, if the HIS can be asked", async (t) => {
    const told = await ToldScene.open(t, store);
    const { site } = told;
    await site.configure({});
    site.his.patients = [{ id: 'P0', name: '测甲', phones: phoneOf(0), changed: site.at(-900) }];
    const owner = { patientId: 'P0', patientName: '测甲', patientPhones: phoneOf(5) };
    site.his.reports = [{ ...owner, id: 'R1', status: 'final', name: '血常规', time: site.at(0) }];
    await told.step();
    assert.equal((await site.card(0))?.reports.length, 1);
    assert.is((await site.card(0))?.patient.phones, undefined);
    await told.start();
    site.book(1, { patientPhones: '' });
    await told.settle();
    assert.equal(
      told.messages.map(({ to }) => to),
      [phoneOf(0)],
    );
  });

  it('are left out of a reminder if a feed has garbled them', async (t) => {
    const { scene, ...feed } = await openFeed(t);
    const patient = { id: 'P4', name: '测甲', phones: [phoneOf(4)] };
    const startWallMs = scene.nowWallMs + 23 * 3_600_000;
    const appointment = { id: 'A', startWallMs, status: 'booked', doctor: 'ÕÔÒ½Éú', location: '??' } as const;
    await scene.feed({ kind: 'patient', patient }, { kind: 'appointment', patientId: 'P4', appointment });
    assert.equal(await feed.remind('{name}请就诊，医生{doctor}，地点{location}。', phoneOf(4)), [
      ['测甲请就诊。'],
    ]);
  });

  it('stay off the card if a web service has garbled them', async (t) => {
    const site = await PolledSite.open(t, store);
    site.book(1, { doctor: 'ÕÔÒ½Éú', location: '锟斤拷锟斤拷' });
    await site.poll();
    const { status, doctor, location } = (await site.card(0))!.appointments[0]!;
    assert.equal([status, doctor, location], ['booked', undefined, undefined]);
  });

  it('show a supervisor the whole period when only its end has changed', async (t) => {
    const told = await ToldScene.open(t, store);
    const { site } = told;
    await site.configure({});
    await told.step();
    const id = await told.start();
    const [row] = site.book(1, { start: site.at(1, '08:30-09:00') });
    await told.settle();
    row!['start'] = site.at(1, '08:30-09:30');
    await told.settle();
    const { entries } = await site.a.panel('campaignRecipients', { id, limit: 5 });
    assert.equal(
      entries.flatMap(({ notice }) => notice ?? []),
      [{ before: '08:30-09:00', after: '08:30-09:30', withheldFor: null }],
    );
  });

  it("put the appointments in doubt if no row of the patient's own list is readable", async (t) => {
    const site = await PolledSite.open(t, store);
    await site.configure({ pollAppointments: null });
    site.his.patients = [{ id: 'P0', name: '测甲', phones: phoneOf(0), changed: site.at(-900) }];
    const [row] = site.book(1);
    const ask = async () => {
      site.skip(120_000);
      const [card] = (await site.b.panel('patientCards', { number: phoneOf(0), refresh: true })).cards;
      return card?.appointments.map(({ status, doubt }) => doubt?.reason ?? status);
    };
    await ask();
    assert.equal(await ask(), ['booked']);
    site.his.distort = (code, rows) => (code === 'listAppointments' ? undefined : rows);
    assert.equal(await ask(), ['booked']);
    site.his.distort = (_code, rows) => rows;
    row!['start'] = '待定';
    assert.equal(await ask(), ['unreadable']);
    row!['start'] = site.at(2);
    assert.equal(await ask(), ['booked']);
  });
});
