/** Clinic cancellations, with two nodes on a test store. The test plays the patients, call control and an agent. */
import { noticeOutcomeOf } from '#appliance/business/channels/campaigns/model/notice-outcome.js';
import { readSmsSettings, saveSmsSettings, setOptOut } from '#appliance/business/channels/sms/index.js';
import type { HisEvent } from '#appliance/business/patients/connectors/his-adapter.js';
import { dayOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { Appointment } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { Store } from '#cluster/store/store.js';
import type { AgentResult } from '#cluster/schema/campaign-states.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const DEPARTMENT = { code: 'PSY', name: '精神科' };
const DOCTOR = '陈明';
const numberOf = (index: number): string => String(13_911_110_000 + index);
const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

let store: StorePort;

/** It is 10:00, or another hour, on the day before the session. Patient `n` is due `n` minutes after 09:00. */
async function open(t: TestContext, hour = 10) {
  const scene = await CampaignScene.open(t, store);
  await store.execute([['DELETE FROM tickets']], 5000);
  scene.skipTo(hour);
  const nineWallMs = Math.floor(scene.nowWallMs / HOUR_MS + 33 - hour) * HOUR_MS;
  const visit = (index: number, more: Partial<Appointment> = {}): HisEvent & { kind: 'appointment' } => {
    const usual = {
      id: `A${index}`,
      startWallMs: nineWallMs + index * MINUTE_MS,
      department: DEPARTMENT,
      doctor: DOCTOR,
    };
    return {
      kind: 'appointment',
      patientId: `P${index}`,
      appointment: { ...usual, status: 'booked', ...more },
    };
  };
  const patient = (index: number, phones = [numberOf(index)]): HisEvent => ({
    kind: 'patient',
    patient: { id: `P${index}`, name: `患者${index}`, phones },
  });
  const session = {
    day: dayOf(nineWallMs, 'Asia/Shanghai'),
    part: 'morning',
    departmentCode: 'PSY',
    doctor: DOCTOR,
  } as const;
  const options = { session, includesCancelled: true, waitMinutes: 30, callsAtNight: false, by: 'test' };
  const list = async (id: string) =>
    (await scene.site.b.panel('campaignRecipients', { id, limit: 200 })).entries;
  return { scene, nineWallMs, visit, patient, session, options, list };
}

spec('a clinic cancellation', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('leaves each of 60 patients in one final state, despite a lost node, and stops their reminders', async (t) => {
    const { scene, nineWallMs, visit, patient, session, options, list } = await open(t);
    const { a, b, his } = scene.site;
    const phones: Record<number, string[]> = { 0: [], 1: ['01065123456'], 4: [numberOf(3)] };
    await scene.feed(...range(0, 58).flatMap((index) => [patient(index, phones[index]), visit(index)]));
    await scene.feed(
      { kind: 'patient', patient: { id: 'P5', isDeceased: true } },
      visit(8, { id: 'later', startWallMs: nineWallMs + 500 * HOUR_MS }),
      ...[70, 71, 72].map((index) => patient(index)),
      visit(70, { doctor: '林华' }),
      visit(71, { startWallMs: nineWallMs + 5 * HOUR_MS }),
      visit(72, { department: { code: 'CARD', name: '心内科' } }),
    );
    await setOptOut(a.admin, { number: numberOf(2), isOptedOut: true, by: 'test' });
    his.slots = [2, 6, 24].map((hours) => ({
      id: `S${hours}`,
      startWallMs: nineWallMs + hours * HOUR_MS,
      department: DEPARTMENT,
      doctor: DOCTOR,
    }));
    const reminders = await scene.start({ offsetHours: 16, smsText: '提醒：{date} {time}' });

    const { patients, smsText } = await b.panel('previewClinicCancellation', { session });
    assert.equal(
      [patients.length, ...patients.slice(0, 6).map(({ firstStep }) => firstStep)],
      [59, 'noNumber', 'call', 'agent', 'sms', 'sms', 'deceased'],
    );
    assert.match(smsText ?? '', /可改约：\d+月\d+日 15:00、\d+月\d+日 09:00。/);
    const started = await Promise.allSettled([a, b].map((node) => node.panel('cancelClinic', options)));
    const [id = '', ...twice] = started.flatMap((one) => (one.status === 'fulfilled' ? one.value.id : []));
    assert.equal(twice, []);
    await scene.until(id, {
      'waiting unacknowledged': 55,
      queued: 1,
      'waiting doNotContact': 1,
      'failed noNumber': 1,
      'cancelled deceased': 1,
    });

    // 6 is moved, 7 is rebooked, 8 is only cancelled by the hospital, and 59 books the session late.
    await scene.feed(
      visit(6, { startWallMs: nineWallMs + 72 * HOUR_MS }),
      visit(7, { status: 'cancelled' }),
      visit(7, { id: 'new', startWallMs: nineWallMs + 72 * HOUR_MS }),
      visit(8, { status: 'cancelled' }),
      patient(59),
      visit(59),
    );
    const replies = ['1', '收到', '好的，谢谢', 'ＯＫ'];
    for (const index of [3, ...range(10, 29)])
      await scene.centre.smsReply({ from: numberOf(index), text: replies[index % 4]! });
    await scene.reply(numberOf(30), '2');
    await scene.untilSms(numberOf(30), /改约申请/);
    scene.skip(2 * MINUTE_MS);
    await scene.untilSms(numberOf(59), /停诊/);
    await scene.untilTrue('all SMS are out', async () =>
      (await list(id)).every(({ channel, state }) => channel !== 'sms' || state !== 'queued'),
    );

    // Node A is lost with the landline's call in progress. Its outcome is never reported.
    assert.is((await scene.claimCalls()).length, 1);
    a.storeState = 'lost';
    scene.skip(31 * MINUTE_MS);
    const endings = new Map<number, '1' | '2' | 'hungUp'>([
      ...range(31, 45).map((index) => [index, '1'] as const),
      [46, '2'],
      [47, 'hungUp'],
    ]);
    const results = new Map<number, AgentResult>([
      [9, 'wrongNumber'],
      ...range(55, 58).map((index) => [index, 'noAnswer'] as const),
    ]);
    const spoken: unknown[] = [];
    await scene.untilTrue('no patient is pending', async () => {
      const calls = await scene.claimCalls();
      spoken.push(...calls.map(({ number, speech }) => [number, speech]));
      if (calls.length > 0)
        await scene.endCalls(
          calls,
          ...calls.map(({ number }) => endings.get(Number(number.slice(-2))) ?? 'noAnswer'),
        );
      const take = async () => (await b.panel('takeCallTask', { id, agent: 'li' })).task;
      for (let task = await take(); task !== null; task = await take()) {
        const result = results.get(Number(task.name.slice(2))) ?? 'reached';
        await b.panel('dialCallTask', { id: task.id, agent: 'li' });
        await b.panel('finishCallTask', { id: task.id, agent: 'li', result, callId: task.id });
      }
      const pending = (await list(id)).filter((one) => noticeOutcomeOf(one) === 'pending');
      if (pending.every(({ channel, dueWallMs }) => channel === 'agent' && dueWallMs > scene.nowWallMs))
        scene.skip(31 * MINUTE_MS);
      return pending.length === 0;
    });

    const entries = await list(id);
    const indexesOf = (outcome: string): number[] =>
      entries
        .filter((one) => noticeOutcomeOf(one) === outcome)
        .map(({ name }) => Number(name.slice(2)))
        .toSorted((x, y) => x - y);
    assert.equal(indexesOf('unreachable'), [0, 9, 55, 56, 57, 58]);
    assert.equal(indexesOf('notNeeded'), [5, 6, 7]);
    assert.equal(indexesOf('acknowledged'), [1, 2, 3, 4, 8, ...range(10, 54), 59]);
    assert.is(entries.length, 60);
    assert.is((await store.query(['SELECT 1 FROM tickets'], 'weak', 5000)).length, 2);
    assert.not.match(JSON.stringify(spoken), new RegExp(`${numberOf(2)}|${numberOf(10)}`));
    assert.equal([...scene.readSms(numberOf(2)), ...scene.readSms(numberOf(5))], []);

    scene.skipTo(23);
    for (const index of [70, 71, 72]) await scene.untilSms(numberOf(index), /提醒/);
    await scene.untilTrue('no reminder is left', async () =>
      (await list(reminders)).every(({ state }) => !['waiting', 'queued'].includes(state)),
    );
    const texts = scene.centre.smsReceived();
    assert.is(texts.filter(({ text }) => text.includes('提醒')).length, 3);
    assert.not.match(JSON.stringify([texts, spoken]), /精神|陈明|患者/);
    assert.is(his.count('cancel'), 0);
    scene.skipTo(13);
    await scene.untilTrue('it has finished', async () => (await scene.read(id)).state === 'finished');
  });

  it('texts at night and despite the contact limit, calls in the morning, and lists the rest when time is up', async (t) => {
    const { scene, visit, patient, options, list } = await open(t, 22);
    const { a } = scene.site;
    await scene.feed(...[0, 1].flatMap((index) => [patient(index), visit(index)]));
    const limit = JSON.stringify({ perDay: 1, perWeek: 1 });
    await new ProvenSettings(new Store(store, a.clock).configVersions, dataKey).change(
      'contact-limit',
      () => limit,
      'test',
    );
    await scene.until(await scene.start({ asksAnswer: true }), { delivered: 2 });
    const { id } = await a.panel('cancelClinic', options);
    await scene.until(id, { 'waiting unacknowledged': 2 });

    // This answers the reminder, so the patient has not understood the notice.
    await scene.reply(numberOf(0), '我会准时到');
    assert.is((await store.query(['SELECT 1 FROM conversations'], 'weak', 5000)).length, 1);
    scene.skip(HOUR_MS);
    assert.equal(await scene.claimCalls(), []);
    scene.skipTo(7);
    await scene.until(id, { queued: 2 });
    await a.panel('acknowledgeNotice', { id, position: (await list(id))[0]!.position, by: 'li' });
    assert.is((await scene.claimCalls()).length, 1);
    scene.skipTo(13);
    await scene.until(id, { 'delivered reached': 1, 'failed expired': 1 }, 'finished');
    await assertRejects(a.panel('cancelClinic', options), /not a coming day/);
  });

  it('notifies a patient once, although the HIS merges the record and repeats the appointment', async (t) => {
    const { scene, visit, patient, options, list } = await open(t);
    await scene.feed(patient(0), visit(0), patient(1, [numberOf(0)]));
    const { id } = await scene.site.a.panel('cancelClinic', options);
    await scene.untilSms(numberOf(0), /停诊/);
    await scene.feed({ kind: 'merge', patientId: 'P1', mergedId: 'P0' });
    // Another patient's appointment may have the same ID.
    await scene.feed({ ...visit(0), patientId: 'P1' }, patient(2), visit(2, { id: 'A0' }));
    scene.skip(2 * MINUTE_MS);
    await scene.untilSms(numberOf(2), /停诊/);
    assert.equal([(await list(id)).length, scene.readSms(numberOf(0)).length], [2, 1]);
  });

  it('does not send away a patient who has already been given another doctor at the same time', async (t) => {
    const { scene, nineWallMs, visit, patient, options } = await open(t);
    await scene.feed(
      ...[0, 1].flatMap((index) => [patient(index), visit(index, { status: 'cancelled' })]),
      visit(0, { id: 'substitute', doctor: '林华' }),
      visit(1, { id: 'unrelated', doctor: '林华', startWallMs: nineWallMs + 6 * HOUR_MS }),
    );
    const { id } = await scene.site.a.panel('cancelClinic', options);
    await scene.untilSms(numberOf(1), /停诊/);
    assert.equal(scene.readSms(numberOf(0)), []);
    await scene.until(id, { 'waiting unacknowledged': 1, 'cancelled appointmentChanged': 1 });
  });

  it('withholds the slots that the HIS still offers and marks the appointments, until it is withdrawn', async (t) => {
    const { scene, nineWallMs, visit, patient, options } = await open(t);
    const { a, b, his } = scene.site;
    await scene.feed(patient(0), visit(0));
    const slot = { startWallMs: nineWallMs + HOUR_MS, department: DEPARTMENT, doctor: DOCTOR };
    his.appointments = [{ ...slot, id: 'A0', startWallMs: nineWallMs, status: 'booked' }];
    his.slots = [
      { ...slot, id: 'cancelled' },
      { ...slot, id: 'sameName', doctorId: 'D1' },
      { ...slot, id: 'colleague', doctor: '林华' },
      { ...slot, id: 'afternoon', startWallMs: nineWallMs + 6 * HOUR_MS },
    ];
    const find = async () =>
      (await b.panel('findSlots', { fromWallMs: 0, toWallMs: nineWallMs + 9 * HOUR_MS })).slots;
    const findHours = async () =>
      (await find()).map((one) => [one.doctor, (one.startWallMs - nineWallMs) / HOUR_MS + 9].join(' '));
    const patientRef = (await b.panel('patientCards', { number: numberOf(0), refresh: false })).cards[0]!.ref;
    const isMarked = async () =>
      (await b.panel('deskSchedule', { patientRef })).appointments[0]!.isClinicCancelled === true;
    const slotRef = (await find())[0]!.ref;
    const booking = { callId: 'c1', channel: 'call', requestKey: 'k', patientRef, slotRef } as const;

    const { id } = await a.panel('cancelClinic', options);
    await scene.untilTrue('the appointment is marked', isMarked);
    assert.equal(await findHours(), ['林华 10', '陈明 15']);
    assert.equal([(await b.panel('changeAppointment', booking)).outcome, his.count('book')], ['outdated', 0]);
    const { storeState } = b;
    b.storeState = 'lost';
    assert.equal(await findHours(), ['林华 10', '陈明 15']);
    b.storeState = storeState;

    await scene.control(id, 'stop');
    await scene.untilTrue('the mark is gone', async () => !(await isMarked()));
    assert.is((await find()).length, 4);
  });

  it('calls at once if SMS is disabled and the HIS is down, and lets reminders go out again when it is withdrawn', async (t) => {
    const { scene, visit, patient, options } = await open(t);
    const { a } = scene.site;
    await scene.feed(patient(0), visit(0));
    const { settings, version } = await readSmsSettings(a.admin);
    await saveSmsSettings(a.admin, { settings: { ...settings, isEnabled: false }, version, by: 'test' });
    await scene.tick();
    scene.site.his.mode = 'down';
    const { id } = await a.panel('cancelClinic', options);
    await scene.until(id, { queued: 1 });
    assert.is((await scene.read(id)).counts[0]?.channel, 'call');
    const row = `${numberOf(9)},张三,${options.session.day},09:30,精神科,${DOCTOR}`;
    await scene.until(await scene.start({ kind: 'list', channels: ['call'] }, [row]), {
      'cancelled appointmentChanged': 1,
    });
    await scene.control(id, 'stop');
    await scene.until(id, { 'cancelled stopped': 1 });
    await scene.until(await scene.start({ channels: ['call'] }), { queued: 1 });
  });
});
