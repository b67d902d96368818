/** Replies to reminders, with two nodes on a test store, a fake HIS and an SMS centre. */
import { readAttendance } from '#appliance/business/channels/attendance/index.js';
import { dayOf } from '#cluster/base/calendar.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const numberOf = (index: number): string => String(13_911_110_000 + index);
const DEPARTMENT = { code: 'ONCO', name: '肿瘤科' };

let store: StorePort;

const count = async (from: string): Promise<number> =>
  (await store.query([`SELECT 1 FROM ${from}`], 'weak', 5000)).length;

/** Reminds patient `P<n>` of appointment `A<n>`, from 08:00 tomorrow on. Each argument is the index of a phone. */
async function remind(t: TestContext, ...phones: readonly number[]) {
  const scene = await CampaignScene.open(t, store);
  await store.execute([['DELETE FROM tickets']], 5000);
  scene.skipTo(14);
  const startWallMs = scene.nowWallMs + 18 * HOUR_MS;
  const set = (index: number, status: Appointment['status']) => {
    const appointment = {
      id: `A${index}`,
      startWallMs: startWallMs + index * HOUR_MS,
      status,
      department: DEPARTMENT,
    };
    return { kind: 'appointment', patientId: `P${index}`, appointment } as const;
  };
  for (const [index, phone] of phones.entries())
    await scene.feed(
      {
        kind: 'patient',
        patient: { id: `P${index}`, name: `王${'甲乙丙丁戊己'[index]}`, phones: [numberOf(phone)] },
      },
      set(index, 'booked'),
    );
  const id = await scene.start({ asksAnswer: true, smsText: '您预约了{date} {time}的门诊。退订回TD' });
  await scene.until(id, { delivered: phones.length });
  return { scene, id, set, his: scene.site.his };
}

spec('replies to reminders', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("reminds at a booking's own number, which can cancel that booking", async (t) => {
    const { scene, id, set } = await remind(t, 0);
    const { appointment, ...event } = set(0, 'booked');
    await scene.feed({ ...event, appointment: { ...appointment, phones: [numberOf(7)] } });
    await scene.settle();
    await scene.reply(numberOf(7), '2');
    await scene.untilSms(numberOf(7), /预约已取消/);
    await scene.until(id, { delivered: 1, 'delivered declined': 1 });
  });

  it('confirms and cancels once with both nodes working, and passes every other reply to an agent', async (t) => {
    const { scene, id, his } = await remind(t, 0, 1, 2, 3, 4, 5);
    assert.match(scene.readSms(numberOf(0))[0] ?? '', /门诊。确认请回复1，取消请回复2。退订回TD$/);
    const replies = ['１。', 'Please cancel, thanks', '不取消', '取消预约，我爸胸痛，喘不上气', 'TD', '3'];
    for (const [index, text] of replies.entries()) await scene.reply(numberOf(index), text);
    await scene.untilSms(numberOf(0), /已收到您的确认（\d+月\d+日 08:00）/);
    await scene.untilSms(numberOf(1), /Your appointment \(\d+ [A-Z][a-z]+ 09:00\) is cancelled/);
    await scene.untilSms(numberOf(3), /120/);
    await scene.until(id, { delivered: 4, 'delivered confirmed': 1, 'delivered declined': 1 });
    assert.equal(
      [await count('conversations'), await count('conversations WHERE emergency_wall_ms')],
      [3, 1],
    );
    assert.is(await count('sms_opt_outs'), 1);

    // The first is already confirmed, the second is cancelled, and the third is in a conversation with an agent.
    await scene.reply(numberOf(0), '1');
    await scene.reply(numberOf(1), 'cancel');
    await scene.reply(numberOf(2), '2');
    assert.equal(his.received.filter((one) => /^c/.test(one)).toSorted(), ['cancel A1', 'confirm A0']);
    assert.equal([await count('conversations'), await count('reminder_answers')], [4, 2]);
    assert.is(scene.readSms(numberOf(1)).length, 2);
  });

  it('asks a family which appointment, and reveals neither a name nor a department', async (t) => {
    const { scene, his } = await remind(t, 0, 0);
    await scene.reply(numberOf(0), '取消');
    await scene.untilSms(numberOf(0), /哪个预约.*A \d+月\d+日 08:00；B \d+月\d+日 09:00$/);
    assert.is(his.count('cancel'), 0);
    await scene.reply(numberOf(0), 'ａ');
    await scene.untilSms(numberOf(0), /已取消（\d+月\d+日 08:00）/);

    // A repeated request must not hit the relative's appointment, which is now the only open one.
    await scene.reply(numberOf(0), '2');
    await scene.untilSms(numberOf(0), /哪个预约.*：B \d+月\d+日 09:00$/);
    scene.skip(2 * HOUR_MS);
    await scene.untilTrue(
      'the unanswered question becomes a ticket',
      async () => (await count('tickets')) === 1,
    );
    await scene.reply(numberOf(0), 'A');
    assert.is(await count('conversations'), 1);
    assert.equal(
      his.received.filter((one) => one.startsWith('cancel')),
      ['cancel A0'],
    );
    assert.not.match(scene.readSms(numberOf(0)).join(), /肿瘤|王/);
  });

  it('does not take the answer to a survey, or a request that is taken back at once, as a cancellation', async (t) => {
    const { scene, his } = await remind(t, 0, 1);
    const survey = { key: 'survey', number: numberOf(0), values: [{ name: 'text', value: '请评价' }] };
    await scene.site.a.panel('queueSms', { purpose: 'survey', validMs: HOUR_MS, messages: [survey] });
    await scene.untilSms(numberOf(0), /请评价/);
    await scene.reply(numberOf(0), '2');
    for (const node of [scene.site.a, scene.site.b]) node.isServing = false;
    for (const text of ['取消', '发错了，不取消']) await scene.centre.smsReply({ from: numberOf(1), text });
    // A request is acted on at once, so only a retraction that is already stored can stop it.
    const unread = "sms_messages WHERE state = 'received' AND claim IS NULL";
    await scene.untilTrue('both are stored', async () => (await count(unread)) === 2);
    for (const node of [scene.site.a, scene.site.b]) node.isServing = true;
    await scene.untilTrue('agents have both', async () => (await count('conversations')) === 2);
    assert.equal([await count('reminder_answers'), his.count('cancel')], [0, 0]);
  });

  it('asks before it cancels if a later SMS may have been about another appointment', async (t) => {
    const { scene, his } = await remind(t, 0);
    const values = [{ name: 'text', value: '您3月15日 09:30的门诊已预约。' }];
    const messages = [{ key: 'booked', number: numberOf(0), values }];
    await scene.site.a.panel('queueSms', { purpose: 'reply', validMs: HOUR_MS, messages });
    await scene.untilSms(numberOf(0), /已预约/);
    await scene.reply(numberOf(0), '帮我取消这个预约');
    await scene.untilSms(numberOf(0), /取消（|哪个预约/);
    assert.is(his.count('cancel'), 0);
    await scene.reply(numberOf(0), 'A');
    await scene.untilSms(numberOf(0), /已取消（\d+月\d+日 08:00）/);
  });

  it('passes a 2 to an agent if the reminder that it answers is not known', async (t) => {
    const { scene } = await remind(t, 0, 1);
    // As on a promoted DR site that the reminder had not reached.
    await store.execute([['DELETE FROM sms_messages']], 5000);
    await scene.reply(numberOf(0), '2，谢谢');
    await scene.reply(numberOf(1), '1');
    assert.is(await count('conversations'), 1);
  });

  it('passes a reply to an agent, and still answers an emergency, if its reminder cannot be read', async (t) => {
    const { scene, his } = await remind(t, 0);
    await store.execute([["UPDATE campaign_recipients SET sealed = 'enc:damaged'"]], 5000);
    await scene.centre.smsReply({ from: numberOf(0), text: '2' });
    await scene.reply(numberOf(9), '我爸胸痛，喘不上气');
    await scene.untilSms(numberOf(9), /120/);
    assert.equal([await count('conversations'), his.count('cancel')], [2, 0]);
  });

  it('says that a cancellation is open while the HIS is down, and done after a node is lost', async (t) => {
    const { scene, his } = await remind(t, 0);
    his.mode = 'down';
    await scene.reply(numberOf(0), '1');
    await scene.untilSms(numberOf(0), /已收到您的确认/);
    await scene.untilTrue(
      'the confirmation waits',
      async () => (await count("his_outbox WHERE state = 'waiting' AND attempts")) === 1,
    );
    await scene.reply(numberOf(0), '2');
    await scene.untilTrue(
      'the cancellation waits',
      async () => (await count("his_outbox WHERE kind = 'cancel' AND state = 'waiting' AND attempts")) === 1,
    );
    scene.skip(61_000);
    await scene.untilSms(numberOf(0), /尚未取消成功/);
    assert.not.match(scene.readSms(numberOf(0)).join(), '预约已取消');
    await scene.untilTrue(
      'no write is under way',
      async () => (await count("his_outbox WHERE state = 'sending'")) === 0,
    );
    scene.site.a.storeState = 'lost';
    his.mode = 'up';
    scene.skip(600_000);
    await scene.untilSms(numberOf(0), /】预约已取消/);
    assert.equal(
      his.received.filter((one) => /^c/.test(one)),
      ['cancel A0'],
    );
  });

  it('tells the patient and opens a ticket if the HIS refuses or does not answer', async (t) => {
    const { scene, his } = await remind(t, 0, 1);
    for (const [index, mode] of (['refusing', 'hung'] as const).entries()) {
      his.mode = mode;
      await scene.reply(numberOf(index), '2');
      await scene.untilSms(numberOf(index), /未能确认预约已取消/);
    }
    assert.equal([await count('tickets'), his.count('cancel A0'), his.count('cancel A1')], [2, 1, 1]);
  });

  it('counts the no-shows with and without a reminder', async (t) => {
    const { scene, id, set } = await remind(t, 0, 1, 2);
    await scene.control(id, 'stop');
    await scene.feed(
      set(0, 'noShow'),
      set(1, 'fulfilled'),
      set(2, 'cancelled'),
      set(3, 'noShow'),
      set(4, 'noShow'),
      set(5, 'booked'),
    );
    const day = dayOf(set(0, 'booked').appointment.startWallMs, 'Asia/Shanghai');
    scene.skip(38 * HOUR_MS);
    await scene.tick();
    assert.equal(await readAttendance({ store: new Store(store, scene.site.a.clock) }, [day, day]), [
      { day, isReminded: false, appointments: 3, noShows: 2 },
      { day, isReminded: true, appointments: 2, noShows: 1 },
    ]);
  });
});
