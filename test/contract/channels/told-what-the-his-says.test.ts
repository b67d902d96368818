/** From a polled HIS to the patient's phone: what is missing, doubtful, changed in bulk or changed under way. */
import { writeDate } from '#appliance/business/channels/campaigns/campaign-messages.js';
import { RecipientStore } from '#appliance/business/channels/campaigns/recipient-store.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CORRECTED, ToldScene } from '#test/support/business/told-scene.js';
import { phoneOf, type HisRow } from '#test/support/his/polled-his.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const WITHHELD = 'campaignNoticesWithheld';
const STOPPED = 'clinicSessionStopped';

let store: StorePort;

/** Tomorrow's 09:00 is reminded at once. */
async function open(t: TestContext, changes: Parameters<ToldScene['site']['configure']>[0] = {}) {
  const told = await ToldScene.open(t, store);
  const { scene, site } = told;
  await site.configure(changes);
  await told.step();
  const dateOf = (days: number): string => writeDate(site.at(days).slice(0, 10));
  return {
    told,
    scene,
    site,
    his: site.his,
    id: await told.start(),
    reminderOf: (days = 1, time = '09:00', doctor = '王医生') =>
      `您预约了${dateOf(days)} ${time}${doctor}的门诊。`,
    cancellation: `您${dateOf(1)} 09:00的门诊已取消。`,
    /** Returns how many patients have had each sequence of messages. */
    tally: (): Record<string, number> => {
      const counts: Record<string, number> = {};
      for (const number of new Set(told.messages.map(({ to }) => to))) {
        const key = told.read(number).join('');
        counts[key] = (counts[key] ?? 0) + 1;
      }
      return counts;
    },
  };
}

const set = (rows: readonly HisRow[], change: HisRow): void => {
  for (const row of rows) Object.assign(row, change);
};

spec('what patients are told of a polled HIS', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  for (const [count, total, changes] of [
    [3, 63, { listAppointments: null }],
    [20, 123, {}],
  ] as const)
    it(`is nothing when ${count} of ${total} rows are missing for three minutes`, async (t) => {
      const { told, site, his, reminderOf, tally } = await open(t, changes);
      site.book(count);
      site.book(total - count, { start: site.at(1, '16:00'), doctor: '李医生' });
      await told.settle();
      const all = his.appointments;
      his.appointments = all.slice(count);
      for (let minute = 0; minute < 3; minute += 1) await told.settle();
      assert.is(await site.statuses(0), 'unconfirmed');
      his.appointments = all;
      await told.settle();
      await told.settle(20);
      assert.equal([tally(), await told.readTickets()], [{ [reminderOf()]: count }, []]);
    });

  it('waits while a row is missing, and becomes a task if the patient has been reminded', async (t) => {
    const { told, scene, site, his, id, reminderOf } = await open(t);
    site.book(2);
    site.book(1, { start: site.at(1, '10:10') });
    await told.settle();
    const all = his.appointments;
    his.appointments = all.slice(1, 2);
    await told.settle();
    await told.settle(12);
    await scene.until(id, { sent: 2, 'waiting unconfirmed': 1 });
    assert.equal(await told.readTickets(), []);
    await told.settle(5);
    const tickets = await told.readTickets();
    assert.equal([tickets.map(({ number }) => number), told.messages.length], [[phoneOf(0)], 2]);
    assert.match(tickets[0]!.subject, 'no longer confirms');
    his.appointments = all;
    await told.settle();
    await told.settle();
    assert.equal(
      [told.read(phoneOf(0)), told.read(phoneOf(2)), await told.readTickets()],
      [[reminderOf()], [reminderOf(1, '10:10')], []],
    );
  });

  it('is nothing when a merge gives the appointment to another patient ID, and follows it afterwards', async (t) => {
    const { told, site, reminderOf, cancellation } = await open(t);
    const [merged, reassigned] = site.book(2);
    await told.settle();
    set([merged!], { patientId: 'Q0' });
    set([reassigned!], { patientId: 'Q1', patientName: '测乙', patientPhones: phoneOf(9) });
    await told.settle();
    await told.settle();
    assert.equal(
      [0, 1, 9].map((index) => told.read(phoneOf(index))),
      [[reminderOf()], [reminderOf()], [reminderOf()]],
    );
    assert.equal(
      (await told.readTickets()).map(({ number }) => number),
      [phoneOf(1)],
    );
    // The reminder is stored under the first ID, whose card has not changed for some time.
    await told.settle(5);
    set([merged!], { patientId: 'R0', start: site.at(3) });
    await told.settle();
    set([merged!], { start: site.at(1) });
    await told.settle();
    set([merged!], { status: 'cancelled' });
    await told.settle();
    set([merged!], { patientId: 'S0', status: 'booked' });
    await told.settle();
    const again = CORRECTED + reminderOf();
    assert.equal(told.read(phoneOf(0)), [
      reminderOf(),
      CORRECTED + reminderOf(3),
      again,
      cancellation,
      again,
    ]);
  });

  it('is never to come when 102 of 223 bookings are cancelled an hour before their reminders', async (t) => {
    const { told, site, reminderOf, tally } = await open(t);
    const rows = site.book(223, { start: site.at(1, '11:05') });
    await told.settle();
    set(rows.slice(0, 101), { status: 'cancelled' });
    await told.settle();
    set(rows.slice(101, 102), { status: 'cancelled' });
    await told.settle();
    await told.settle(65);
    assert.equal(tally(), { [reminderOf(1, '11:05')]: 121 });
    assert.ok(told.messages.every(({ to }) => to >= phoneOf(102)));
  });

  it('waits for a person when 102 reminded bookings change, who sends or discards the notices', async (t) => {
    const { told, scene, site, id, reminderOf, cancellation, tally } = await open(t);
    const { a } = scene.site;
    const rows = site.book(104);
    await told.settle();
    set(rows.slice(0, 99), { status: 'cancelled' });
    set(rows.slice(99, 101), { start: site.at(1, '09:30') });
    await told.settle();
    set(rows.slice(101, 102), { status: 'cancelled' });
    await told.settle();
    await scene.until(id, { sent: 104, 'cancelled withheld': 102 });
    await told.untilAlarm(WITHHELD);

    // The HIS takes one back, and a later change is told as usual.
    set(rows.slice(0, 1), { status: 'booked' });
    await told.settle(11);
    set(rows.slice(102, 103), { status: 'cancelled' });
    await told.settle();
    assert.equal(told.messages.slice(104), [{ to: phoneOf(102), text: cancellation }]);
    const request = { id, result: 'withheld', number: phoneOf(99), limit: 1 } as const;
    const [moved] = (await a.panel('campaignRecipients', request)).entries;
    assert.equal(moved?.notice, { before: '09:00', after: '09:30', withheldFor: 'mass' });
    await a.panel('controlCampaign', { id, action: 'discardWithheld', position: moved!.position });
    await assertRejects(
      a.panel('controlCampaign', { id, action: 'sendWithheld', count: 99 }),
      /more notices/,
    );
    await a.panel('controlCampaign', { id, action: 'sendWithheld', count: 100 });
    await told.settle();
    await told.settle();
    assert.equal(tally(), {
      [reminderOf()]: 3,
      [reminderOf() + cancellation]: 100,
      [reminderOf() + CORRECTED + reminderOf(1, '09:30')]: 1,
    });
    await told.untilAlarm(WITHHELD, false);
    assert.equal(await told.readTickets(), []);
  });

  it('opens no ticket for a notice that the other node stores during the comparison', async (t) => {
    const { told, site, id, reminderOf, cancellation } = await open(t);
    const rows = site.book(1);
    await told.settle();
    const { prototype } = RecipientStore;
    const filterNew = Reflect.get(prototype, 'filterNew');
    t.defer(() => void (prototype.filterNew = filterNew));
    prototype.filterNew = async function (this: RecipientStore, channels, contacts) {
      await store.execute([this.planAdd(id, channels, contacts)], 5000);
      return filterNew.call(this, channels, contacts) as Promise<typeof contacts>;
    };
    set(rows, { status: 'cancelled' });
    await told.settle();
    await told.settle();
    assert.equal([told.read(phoneOf(0)), await told.readTickets()], [[reminderOf(), cancellation], []]);
  });

  it('waits for a person if the HIS cancels by deleting rows', async (t) => {
    const { told, scene, site, his, id, reminderOf, cancellation } = await open(t, {
      pollAppointments: { cancelsByDeleting: true },
    });
    const all = site.book(5);
    await told.settle();
    his.appointments = all.slice(2);
    for (let round = 0; round < 3; round += 1) await told.settle(6);
    await scene.until(id, { sent: 5, 'cancelled withheld': 2 });
    await told.untilAlarm(WITHHELD);
    his.appointments = all.slice(1);
    await told.settle();
    await scene.site.a.panel('controlCampaign', { id, action: 'sendWithheld' });
    await told.settle();
    assert.equal(
      [0, 1].map((index) => told.read(phoneOf(index))),
      [[reminderOf(), cancellation], [reminderOf()]],
    );
  });

  it("goes to the booking's number, and to the patient's own only without one", async (t) => {
    const { told, site, his, reminderOf } = await open(t);
    const book = (time: string, patientPhones: string) =>
      site.book(1, { patientId: 'P4', start: site.at(1, time), patientPhones });
    his.patients = [{ id: 'P4', name: '测甲', phones: phoneOf(4), changed: site.at(-900) }];
    book('09:00', phoneOf(4));
    const relatives = book('09:30', phoneOf(5));
    book('09:45', '');
    await told.settle();
    set(relatives, { start: site.at(1, '09:50') });
    await told.settle();
    assert.equal(
      [told.read(phoneOf(4)).toSorted(), told.read(phoneOf(5))],
      [
        [reminderOf(), reminderOf(1, '09:45')],
        [reminderOf(1, '09:30'), CORRECTED + reminderOf(1, '09:50')],
      ],
    );
    assert.equal((await site.b.panel('patientCards', { number: phoneOf(5), refresh: false })).cards, []);
  });

  it('asks the staff to cancel a clinic that the HIS has stopped before any reminder', async (t) => {
    const { told, scene, site } = await open(t);
    const { a } = scene.site;
    const readNames = async () =>
      (await told.readQuestions()).map(({ settings }) => settings.name.slice(11)).toSorted();
    const stopped = site.book(30, { start: site.at(3) });
    const [dismissed, takenBack, single] = ['李', '张', '赵'].map((doctor) =>
      site.book(3, { start: site.at(3, '14:00'), doctor }),
    );
    await told.settle();
    set([...stopped, ...dismissed!, ...takenBack!, single![0]!], { status: 'cancelled' });
    await told.settle();
    await told.untilAlarm(STOPPED);
    assert.equal(
      [await readNames(), told.messages],
      [['上午 心内科 王医生', '下午 心内科 张', '下午 心内科 李'], []],
    );
    const questions = await told.readQuestions();
    const of = (doctor: string) => questions.find(({ settings }) => settings.stopped?.doctor === doctor)!;
    await assertRejects(scene.control(of('王医生').id, 'start'), /kind/);
    await scene.control(of('李').id, 'stop');
    const options = { includesCancelled: true, waitMinutes: 600, callsAtNight: true, by: 'test' };
    await a.panel('cancelClinic', { session: of('王医生').settings.stopped!, ...options });
    assert.equal(await readNames(), ['下午 心内科 张']);
    set(takenBack!, { status: 'booked' });
    await told.settle();
    await told.untilAlarm(STOPPED, false);
    assert.equal(
      [await readNames(), told.messages.filter(({ text }) => text.includes('停诊')).length],
      [[], 30],
    );
  });

  it('corrects a move and a cancellation that come while the reminder is with the provider', async (t) => {
    const { told, scene, site, reminderOf, cancellation } = await open(t);
    const [moved, cancelled] = [...site.book(1), ...site.book(1, { doctor: '李医生' })];
    told.setProvider('slow');
    await told.step();
    await scene.untilTrue('the provider has both', () => told.messages.length === 2);
    set([moved!], { start: site.at(2) });
    set([cancelled!], { status: 'cancelled' });
    await told.step();
    told.setProvider('up');
    await scene.untilSmsAreOut();
    await told.settle();
    assert.equal(
      [0, 1].map((index) => told.read(phoneOf(index))),
      [
        [reminderOf(), CORRECTED + reminderOf(2)],
        [reminderOf(1, '09:00', '李医生'), cancellation],
      ],
    );
  });

  it('makes no call while a row is missing, and calls again after a move during the call', async (t) => {
    const { told, scene, site, his, id: first } = await open(t);
    const { a } = scene.site;
    await scene.control(first, 'stop');
    const rows = site.book(1);
    const id = await told.start({ channels: ['call'] });
    const list = await told.start({ channels: ['agent'] });
    await told.step();
    await scene.until(id, { queued: 1 });
    const { task } = await a.panel('takeCallTask', { id: list, agent: 'li' });
    his.appointments = [];
    await told.step();
    assert.equal(await scene.claimCalls(), []);
    await assertRejects(a.panel('dialCallTask', { id: task!.id, agent: 'li' }), /must not be called/);
    await a.panel('finishCallTask', { id: task!.id, agent: 'li' });
    await scene.until(list, { waiting: 1 });
    await scene.until(id, { 'waiting unconfirmed': 1 });

    his.appointments = rows;
    await told.step();
    await scene.until(id, { queued: 1 });
    const calls = await scene.claimCalls();
    set(rows, { start: site.at(2) });
    await told.step();
    await scene.endCalls(calls, 'hungUp');
    await scene.until(id, { 'failed hungUp': 1 });
    await told.step();
    await scene.until(id, { 'failed hungUp': 1, queued: 1 });
    assert.match(
      JSON.stringify(await scene.claimCalls()),
      new RegExp(`${CORRECTED}.*${site.at(2).slice(0, 10)}`),
    );
  });

  it("uses the provider's template for a correction, and has the staff call if that fails", async (t) => {
    const { told, site, reminderOf } = await open(t);
    const rows = site.book(2);
    await told.settle();
    told.deadNumbers.add(phoneOf(1));
    set(rows, { start: site.at(1, '14:00') });
    await told.settle();
    await told.settle();
    assert.equal(told.read(phoneOf(0)), [reminderOf(), CORRECTED + reminderOf(1, '14:00')]);
    assert.equal(
      (await told.readTickets()).map(({ number }) => number),
      [phoneOf(1)],
    );
  });
});
