/** Reminders and clinic cancellations under corrections, on two business processes and a test store. */
import { writeDate } from '#appliance/business/channels/campaigns/campaign-messages.js';
import { dayOf } from '#cluster/base/calendar.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { line, pid } from '#test/support/his/hl7-text.js';
import { reorderWithRepeats } from '#test/support/his/reorder.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const TEXT = '{name}请于{time}到{location}，{doctor}医生。';
const REMINDER = { smsText: TEXT, callText: TEXT };
const BOOKED = {
  days: 1,
  time: '1400',
  place: 'CARD^东院302',
  doctor: 'D1^陈^甲',
  status: 'Booked',
  name: '测^甲',
  phone: 0,
  death: 'N',
  idSuffix: '',
};
type Booking = typeof BOOKED;
type Step = readonly [type: string, booking: Booking];
const MOVED = { place: 'CARD^西院105', doctor: 'D2^林^乙' };
const FIRST = '测甲请于14:00到东院302，陈甲医生。';
const SECOND = '测甲请于14:00到西院105，林乙医生。';
const CORRECTED = '预约信息有变更，请以本次通知为准：';
const numberOf = (index: number): string => String(13_911_110_000 + index);

let store: StorePort;

async function open(t: TestContext, hour = 10) {
  const scene = await CampaignScene.open(t, store);
  await store.execute([['DELETE FROM tickets']], 5000);
  scene.skipTo(hour);
  const dates = [0, 1, 2, 3, 4, 5, 6].map((days) => scene.hl7Time(days, '').slice(0, 8));
  const write = (index: number, [type, booking]: Step): string => {
    const { days, time, place, doctor, status, name, phone, death, idSuffix } = booking;
    const patient = pid(`P${index}${idSuffix}`, name, {
      7: '19500517',
      13: numberOf(index + phone),
      30: death,
    });
    if (type === 'ADT^A40') return scene.writeHl7(type, patient, `MRG|P${index}`);
    if (type.startsWith('ADT')) return scene.writeHl7(type, patient);
    const timing = line('TQ1', { 7: `${dates[days]!}${time}00` });
    const booked = line('SCH', { 2: `A${index}`, 25: status });
    return scene.writeHl7(type, booked, timing, patient, `AIL|1||${place}`, `AIP|1||${doctor}`);
  };
  const send = (index: number, type: string, changes: Partial<Booking> = {}) =>
    scene.deliverHl7(write(index, [type, { ...BOOKED, ...changes }]));
  const read = (index: number): string[] =>
    scene.readSms(numberOf(index)).map((text) => text.replace(/【.*】/, ''));
  return { scene, write, send, read, settle: () => scene.settle() };
}

/** Returns the random history of an appointment and its patient. */
function makeHistory(rng: Rng): readonly Step[] {
  let booking = { ...BOOKED, place: rng.pick([BOOKED.place, BOOKED.place, 'NEUR^南院8']) };
  const steps: Step[] = [['SIU^S12', booking]];
  while (steps.length < 5) {
    const isBooked = booking.status === 'Booked';
    const [type, change] = rng.pick<[string, Partial<Booking>]>([
      ['SIU^S14', { place: rng.pick([BOOKED.place, MOVED.place, 'NEUR^南院8']) }],
      ['SIU^S14', { place: MOVED.place }],
      ['SIU^S14', { doctor: booking.doctor === MOVED.doctor ? BOOKED.doctor : MOVED.doctor }],
      ['SIU^S13', { time: rng.pick(['1400', '1430']), days: rng.pick([1, 1, 1, 3]), status: 'Booked' }],
      isBooked ? ['SIU^S15', { status: 'Cancelled' }] : ['SIU^S12', { status: 'Booked' }],
      ['ADT^A08', { phone: 500 - booking.phone }],
      ['ADT^A08', { name: '测^丙' }],
      ['ADT^A08', { death: booking.death === 'N' && rng.fraction() < 0.5 ? 'Y' : 'N' }],
      ['ADT^A40', { idSuffix: 'M' }],
    ]);
    booking = { ...booking, ...change };
    steps.push([type, booking]);
  }
  return steps;
}

spec('reminders and notices under corrections', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('names the corrected place and doctor, and corrects a reminder that has gone out', async (t) => {
    const { scene, send, read, settle } = await open(t);
    for (const index of [1, 2, 3]) await send(index, 'SIU^S12');
    await scene.until(await scene.start(REMINDER), { waiting: 3 });
    await send(1, 'SIU^S14', MOVED);
    scene.skip(4 * HOUR_MS);
    await settle();
    assert.equal(read(1), [SECOND]);

    await send(2, 'SIU^S14', MOVED);
    await send(3, 'ADT^A08', { name: '测^丙' });
    await settle();
    await send(2, 'SIU^S14');
    await settle();
    assert.equal([1, 2, 3].map(read), [[SECOND], [FIRST, CORRECTED + SECOND, CORRECTED + FIRST], [FIRST]]);
  });

  it('writes a whole sentence for an appointment without a room or a doctor', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    await send(1, 'SIU^S12', { time: '0900', place: 'CARD', doctor: '' });
    await scene.start({ smsText: '请于{date} {time}到{location}，{doctor}医生。' });
    await settle();
    assert.match(read(1).join(), /^请于\d+月\d+日 09:00到本院。$/);
  });

  it('tells a reminded patient once that the HIS has cancelled, and again if that is taken back', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    const cancel = (index: number) => send(index, 'SIU^S15', { status: 'Cancelled' });
    const kindsOf = (index: number) =>
      read(index)
        .map((text) => /14:00门诊已取消|预约已取消|变更|按时就诊|请于/.exec(text)?.[0])
        .join(' ');
    for (const index of [1, 2, 3, 4]) await send(index, 'SIU^S12');
    await send(5, 'SIU^S12', { days: 3 });
    const id = await scene.start({ ...REMINDER, asksAnswer: true });
    await settle();
    await scene.reply(numberOf(1), '1');
    await scene.reply(numberOf(2), '2');
    await scene.reply(numberOf(3), 'TD');
    await scene.untilSms(numberOf(1), /请按时就诊/);
    await scene.untilSms(numberOf(2), /已取消/);
    await settle();
    // Patient 4 gets another appointment at the same time, of which the message would make the patient doubt.
    const startWallMs = Date.parse(`${dayOf(scene.nowWallMs + DAY_MS, 'Asia/Shanghai')}T14:00+08:00`);
    await scene.feed({
      kind: 'appointment',
      patientId: 'P4',
      appointment: { id: 'B4', startWallMs, status: 'booked', phones: [numberOf(4)] },
    });
    for (const index of [1, 2, 3, 4, 5]) await cancel(index);
    await settle();
    await cancel(1);
    await settle();
    assert.equal([1, 2, 3, 4, 5].map(kindsOf), [
      '请于 按时就诊 14:00门诊已取消',
      '请于 预约已取消',
      '请于',
      '请于 请于',
      '',
    ]);
    assert.not.ok(
      (await scene.read(id)).counts.some(({ result, count }) => result === 'confirmed' && count > 0),
    );
    await send(1, 'SIU^S12');
    await settle();
    await cancel(1);
    await settle();
    assert.is(kindsOf(1), '请于 按时就诊 14:00门诊已取消 变更 14:00门诊已取消');
  });

  it('sends one cancellation after two campaigns, and calls a patient who was reminded by a call', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    await send(1, 'SIU^S12');
    await send(2, 'SIU^S12', { place: 'NEUR^南院8' });
    for (const offsetHours of [24, 48])
      await scene.start({ ...REMINDER, offsetHours, hisDepartments: ['CARD'] });
    const id = await scene.start({
      ...REMINDER,
      channels: ['call'],
      asksAnswer: true,
      hisDepartments: ['NEUR'],
    });
    await scene.until(id, { queued: 1 });
    await scene.endCalls(await scene.claimCalls(), 'hungUp');
    await settle();
    await send(1, 'SIU^S17', { status: 'Deleted' });
    await send(2, 'SIU^S14', { place: 'NEUR^南院8', status: 'Cancelled' });
    await settle();
    assert.equal(
      read(1).map((text) => text.includes('已取消')),
      [false, false, true],
    );
    await scene.until(id, { 'failed hungUp': 1, queued: 1 });
    const [call] = await scene.claimCalls();
    assert.match(JSON.stringify(call), /^(?!.*请按1).*门诊已取消/);
    assert.is(call?.keys, '');
  });

  it('passes on no link and no phone number that the index has in place of a location', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    const places = [
      '东院302 https://pay.example/x',
      '东院302ｗｗｗ．ｐａｙ．ｔｏｐ',
      '东院302 138-0013-8000',
    ];
    for (const [index, place] of places.entries())
      await send(index + 1, 'SIU^S12', { place: `CARD^${place}` });
    await scene.start(REMINDER);
    await settle();
    for (const index of [1, 2, 3]) assert.match(read(index).join(), /东院(?!.*(pay|ｐａｙ|0013))/);
  });

  it('tells a reminded patient of a move to a later day at once, and reminds again before it', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    await send(1, 'SIU^S12');
    await scene.start(REMINDER);
    await settle();
    await send(1, 'SIU^S13', { days: 6, time: '0900' });
    await settle();
    const moved = FIRST.replace('14:00', '09:00');
    // The campaign's text has no date.
    const corrected = `预约时间变更为${writeDate(dayOf(scene.nowWallMs + 6 * DAY_MS, 'Asia/Shanghai'))}09:00，请以本次通知为准：${moved}`;
    assert.equal(read(1), [FIRST, corrected]);
    scene.skip(5 * DAY_MS);
    await settle();
    assert.equal(read(1), [FIRST, corrected, moved]);
  });

  it('takes the place and the doctor of a listed appointment from the feed', async (t) => {
    const { scene, send, read, settle } = await open(t);
    await send(1, 'SIU^S12');
    const day = dayOf(scene.nowWallMs + DAY_MS, 'Asia/Shanghai');
    await scene.start({ ...REMINDER, kind: 'list' }, [
      `${numberOf(1)},测甲,${day},14:00,,陈甲,东院302,,P1,A1`,
    ]);
    await send(1, 'SIU^S14', MOVED);
    scene.skip(4 * HOUR_MS);
    await settle();
    assert.equal(read(1), [SECOND]);
  });

  it('sends a correction in the quiet hours only if the patient would set off before they end', async (t) => {
    const { scene, send, read, settle } = await open(t, 15);
    await send(1, 'SIU^S12', { time: '0830' });
    await send(2, 'SIU^S12');
    const id = await scene.start({ ...REMINDER, quietFrom: '21:00', quietUntil: '08:00' });
    await settle();
    scene.skipTo(22);
    await send(1, 'SIU^S14', { ...MOVED, time: '0830' });
    await send(2, 'SIU^S14', MOVED);
    await scene.catchUp();
    await scene.until(id, { delivered: 3, waiting: 1 });
    assert.match(read(1)[1] ?? '', '08:30到西院105');
    // The HIS takes back the change before the patient has heard of it.
    await send(2, 'SIU^S14');
    scene.skipTo(8);
    await settle();
    assert.equal(read(2), [FIRST]);
  });

  it('speaks the current place in a call that was already queued, and shows it to an agent', async (t) => {
    const { scene, send } = await open(t, 15);
    await send(1, 'SIU^S12');
    await scene.until(await scene.start({ ...REMINDER, channels: ['call'] }), { queued: 1 });
    const id = await scene.start({ ...REMINDER, channels: ['agent'] });
    await scene.until(id, { waiting: 1 });
    await scene.site.a.panel('takeCallTask', { id, agent: 'li' });
    await send(1, 'SIU^S14', MOVED);
    assert.equal((await scene.dialer('claimOutboundCalls', { lines: 9, bulkLines: 9 })).calls, []);
    assert.is((await scene.site.b.panel('callLists', { agent: 'li' })).task?.script, SECOND);
    await scene.untilTrue('the call names the new place', async () =>
      JSON.stringify(await scene.claimCalls()).includes('西院105'),
    );
  });

  it('gives any history of an appointment, in any order, the reminders of its final state alone', async (t) => {
    const { scene, write, read, settle } = await open(t);
    const rng = seededRng('corrected appointments');
    const cases = Array.from({ length: 24 }, () => makeHistory(rng));
    const feeds = cases.flatMap((steps, at) => {
      const [, final] = steps.at(-1)!;
      const writeAll = (index: number): string[] => steps.map((step) => write(index, step));
      const [registration, ...rest] = [write(200 + at, ['ADT^A04', BOOKED]), ...writeAll(200 + at)];
      // The index refuses a booking under another name, and a HIS announces a merge before it uses the new ID.
      const needsOrder = final.idSuffix !== '' || final.name !== BOOKED.name;
      return [
        [write(at, [final.status === 'Booked' ? 'SIU^S12' : 'SIU^S15', final])],
        writeAll(100 + at),
        [registration, ...(needsOrder ? rest : reorderWithRepeats(rest, rng))],
      ];
    });
    await scene.start({ ...REMINDER, hisDepartments: ['CARD'] });
    for (let step = 0; feeds.some(({ length }) => step < length); step += 1) {
      await Promise.all(feeds.flatMap((own) => own[step] ?? []).map((one) => scene.deliverHl7(one)));
      // The later corrections find the reminders in the outbox.
      if (step === 2) {
        await scene.centre.setSmsMode({ mode: 'down' });
        scene.skip(5 * HOUR_MS);
      }
      if (step < 4) await scene.catchUp();
    }
    await scene.centre.setSmsMode({ mode: 'up' });
    await settle();
    // The reminder for a new time is planned only once the one for the old time is known not to have gone out.
    await settle();
    const [final = [], inOrder, reordered] = [0, 100, 200].map((first) =>
      cases.map((_, at) => [read(first + at), read(first + at + 500)]),
    );
    assert.ok(new Set(final.map(String)).size > 6, 'the cases are too alike');
    assert.equal({ inOrder, reordered }, { inOrder: final, reordered: final });
  });

  it('notifies a corrected number, and has the staff call a patient who was told in error', async (t) => {
    const { scene, send, read, settle } = await open(t);
    for (const index of [1, 2, 3]) await send(index, 'SIU^S12');
    await send(4, 'SIU^S12', MOVED);
    const day = dayOf(scene.nowWallMs + DAY_MS, 'Asia/Shanghai');
    const { sessions } = await scene.site.a.panel('clinicSessions', { day });
    const session = { ...sessions.find(({ doctor }) => doctor === '陈甲')!, day, part: 'afternoon' } as const;
    const options = { session, includesCancelled: true, waitMinutes: 600, callsAtNight: true, by: 'test' };
    await scene.site.a.panel('cancelClinic', options);
    await settle();
    await send(1, 'ADT^A08', { phone: 500 });
    await send(2, 'SIU^S14', MOVED);
    await send(4, 'SIU^S14');
    await settle();
    assert.equal(
      [1, 501, 2, 3, 4].map((index) => read(index).length),
      [1, 1, 1, 1, 1],
    );
    const tickets = await store.query(['SELECT 1 FROM tickets'], 'weak', 5000);
    assert.is(tickets.length, 1);
    // A reply from the former number cannot acknowledge for the patient.
    await scene.reply(numberOf(1), '1');
    const acknowledged = "SELECT 1 FROM campaign_recipients WHERE result = 'acknowledged'";
    assert.equal(await store.query([acknowledged], 'weak', 5000), []);
  });

  it('notifies only the patient of the cancelled doctor when PV1 and AIG name the doctors', async (t) => {
    const { scene, read, settle } = await open(t);
    const { a } = scene.site;
    const send = (index: number, type: string, ...staff: readonly string[]) => {
      const patient = pid(`P${index}`, '测^甲', { 13: numberOf(index) });
      const timing = line('TQ1', { 7: scene.hl7Time(1, '1400') });
      return scene.deliverHl7(
        scene.writeHl7(type, `SCH||A${index}`, timing, patient, ...staff, 'AIL|1||CARD'),
      );
    };
    await send(1, 'SIU^S12', 'PV1|||||||D1^陈^甲', 'AIG|1||D1^陈甲');
    await send(2, 'SIU^S12', 'PV1|||||||D2^林^乙', 'AIG|1||D2^林乙');
    // The first doctor's ID must not stay with a successor who has none.
    await send(3, 'SIU^S12', 'AIP|1||D1^陈^甲');
    await send(3, 'SIU^S14', 'AIP|1|D|D1^陈^甲', 'AIP|2|A|^王^丙');
    const day = dayOf(scene.nowWallMs + DAY_MS, 'Asia/Shanghai');
    const { sessions } = await a.panel('clinicSessions', { day });
    assert.equal(sessions.map((one) => `${one.doctor} ${one.doctorId}`).toSorted(), [
      '林乙 D2',
      '王丙 ',
      '陈甲 D1',
    ]);
    const session = { day, part: 'afternoon', departmentCode: 'CARD', doctor: '陈甲' } as const;
    await a.panel('cancelClinic', {
      session,
      includesCancelled: true,
      waitMinutes: 600,
      callsAtNight: true,
      by: 'test',
    });
    await settle();
    assert.equal(
      [1, 2, 3].map((index) => read(index).length),
      [1, 0, 0],
    );
  });

  it('tells doctors apart by their IDs, and has the user choose where the doctor is unknown', async (t) => {
    const { scene, read, settle } = await open(t);
    const { a } = scene.site;
    const startWallMs = scene.nowWallMs + DAY_MS;
    const book = (index: number, doctor: Pick<Appointment, 'doctor' | 'doctorId'> = {}) =>
      scene.feed(
        { kind: 'patient', patient: { id: `P${index}`, name: String(index), phones: [numberOf(index)] } },
        {
          kind: 'appointment',
          patientId: `P${index}`,
          // Some systems number the appointments of each doctor from 1.
          appointment: { id: 'A1', startWallMs, department: { code: 'CARD', name: '心内科' }, ...doctor },
        },
      );
    await book(1, { doctor: '陈甲', doctorId: 'D1' });
    await book(2, { doctor: '陈甲', doctorId: 'D2' });
    await book(3, { doctor: '陈甲' });
    for (const index of [4, 5, 6]) await book(index);
    const day = dayOf(startWallMs, 'Asia/Shanghai');
    assert.equal(
      (await a.panel('clinicSessions', { day })).sessions.map((one) => [
        one.doctor,
        one.doctorId,
        one.morning,
      ]),
      [
        ['', '', 3],
        ['陈甲', '', 1],
        ['陈甲', 'D1', 1],
        ['陈甲', 'D2', 1],
      ],
    );
    const unknown = { day, part: 'morning', departmentCode: 'CARD', doctor: '' } as const;
    const named = { ...unknown, doctor: '陈甲', doctorId: 'D1' };
    const listChoices = async (session: typeof unknown | typeof named) => {
      const { patients } = await a.panel('previewClinicCancellation', { session });
      return Object.fromEntries(patients.map(({ name, choice }) => [name, choice]));
    };
    const options = { includesCancelled: true, waitMinutes: 600, callsAtNight: true, by: 'test' };
    await assertRejects(a.panel('cancelClinic', { ...options, session: unknown }), /doctor is unknown/);
    await assertRejects(a.panel('cancelClinic', { ...options, session: named, chosen: ['x'] }), /chosen/);

    await assertRejects(
      a.panel('cancelClinic', { ...options, session: { ...unknown, doctor: '陈甲' } }),
      /several doctors/,
    );

    const choices = await listChoices(named);
    assert.equal([Object.keys(choices), choices['1']], [['1', '3', '4', '5', '6'], null]);
    await a.panel('cancelClinic', { ...options, session: named, chosen: [choices['3']!] });
    await a.panel('cancelClinic', { ...options, session: unknown, chosen: [choices['4']!] });
    await book(7);
    assert.equal(Object.keys(await listChoices(unknown)), ['5', '6', '7']);
    await a.panel('cancelClinic', { ...options, session: unknown, chosen: [choices['5']!] });
    await scene.start({ smsText: '提醒' });
    await settle();
    assert.equal(
      [1, 2, 3, 4, 5, 6, 7].map((index) =>
        read(index)
          .map((text) => /停诊|提醒/.exec(text)?.[0])
          .join(),
      ),
      ['停诊', '提醒', '停诊', '停诊', '停诊', '提醒', '提醒'],
    );
  });
});
