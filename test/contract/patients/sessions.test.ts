/** Half-day sessions (号源) at the desk, in the assistant and in the IVR, through the mapped connector. It is 10:00. */
import { getMessageText, listMessages } from '#appliance/business/channels/sms/index.js';
import { CHANGE_TEMPLATE } from '#appliance/business/channels/sms/model/abilities.js';
import { writeLine } from '#appliance/business/patients/assistant/model/lines.js';
import { localTimeOf } from '#appliance/call-control/routing/local-time.js';
import { SelfService } from '#appliance/call-control/ivr/self-service.js';
import { addDays, dayOf, instantOf } from '#cluster/base/calendar.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { AssistantContract, AssistantReply } from '#cluster/contracts/assistant.js';
import { wordVisitTime, type VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import type { HisOperation } from '#cluster/rules/flows/model/flow-types.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { clientOf, skipCode } from '#test/support/business/business-node.js';
import { openDeskNodes, serveDeskCall } from '#test/support/business/desk-scene.js';
import { warmUpAssistant } from '#test/support/business/warm-up.js';
import { createContext } from '#test/support/business/web-adapters.js';
import { ORTHOPAEDICS, SessionHis, sessionOn } from '#test/support/his/session-his.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { eventually } from '#test/support/wait.js';

const ZONE = 'Asia/Shanghai';
const TODAY = addDays(dayOf(Date.now(), ZONE), 1);
const TOMORROW = addDays(TODAY, 1);
const NOW = instantOf(`${TODAY} 10:00:00`, ZONE);
const DATE = `${String(Number(TOMORROW.slice(5, 7)))}月${String(Number(TOMORROW.slice(8)))}日`;
const PHONE = '13911110001';
const ASSIGNED = '10:30-11:00（就诊序号18）';

const timeOf = (visit: VisitTime): string => wordVisitTime(visit, ZONE).text.replace(/^.* /, '');
const smsOf = (time: string, change = '预约成功'): string =>
  `您${DATE} ${time}的门诊${change}。如非本人操作，请致电医院。`;
const listed = (changes: Parameters<typeof sessionOn>[1]) =>
  sessionOn(TOMORROW, { id: 'A1', patient: 'P1', status: 1, ...changes });

let store: StorePort;

async function open(t: TestContext) {
  const his = new SessionHis();
  his.sessions = [sessionOn(TOMORROW)];
  const config = await his.listen(t);
  const nodes = await openDeskNodes(t, store, config);
  const { a } = nodes;
  nodes.skip(NOW - Date.now());
  const findSlots = async (more = {}) =>
    (await a.panel('findSlots', { fromWallMs: NOW, toWallMs: 2 * NOW, ...more })).slots;
  const refOf = async (number: string) =>
    (await a.panel('patientCards', { number, refresh: true })).cards[0]!.ref;
  const readSchedule = async (number = PHONE) => a.panel('deskSchedule', { patientRef: await refOf(number) });
  return {
    his,
    config,
    nodes,
    findSlots,
    readSchedule,
    readTimes: async (number = PHONE) => (await readSchedule(number)).appointments.map(timeOf),
    book: async (more = {}, number = PHONE, node = a) =>
      node.panel('changeAppointment', {
        callId: number,
        requestKey: 'first',
        channel: 'call',
        patientRef: await refOf(number),
        slotRef: (await findSlots())[0]?.ref ?? 'none',
        ...more,
      }),
    readSms: async (number = PHONE) =>
      Promise.all((await listMessages(a.admin, { number })).map(({ id }) => getMessageText(a.admin, id))),
    verify: async (callId: string) => {
      const number = `+86${PHONE}`;
      await a.call('verifyIdentity', {
        callId,
        requestKey: callId,
        number,
        callerNumber: number,
        proof: 'birthDate',
        digits: '19800517',
      });
      await skipCode(store, callId);
    },
  };
}

spec('sessions', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    warmUpAssistant();
    store = await openTestStore(t);
  });

  it('shows the fee at the desk, and tells the assigned time and number until the cancellation', async (t) => {
    const { nodes, readSms } = await open(t);
    const { agent } = await serveDeskCall(t, store, nodes.a, 'c1', PHONE, NOW);
    await agent.identify('19800517');
    const slot = (await agent.slots())[0]!;
    assert.equal(
      [timeOf(slot), slot.feeYuan, slot.placesLeft, slot.doctorGrade],
      ['08:00-12:00', 37, 20, '主任医师'],
    );
    assert.is(await agent.change(await agent.patient(), slot), 'done');
    const patient = await agent.patient();
    const { card } = await agent.request<{ card: { appointments: VisitTime[] } }>('patient/refresh', {});
    assert.equal([...patient.appointments, ...card.appointments].map(timeOf), [ASSIGNED, ASSIGNED]);
    const { changes } = await nodes.b.panel('contactChanges', { callId: 'c1' });
    assert.is(timeOf(changes[0]!.visit), '10:30');
    await agent.change(patient, undefined, patient.appointments[0]);
    assert.equal(await readSms(), [smsOf(ASSIGNED, '已取消'), smsOf(ASSIGNED)]);
  });

  for (const [answer, time] of [
    [{ queueNumber: 'A007' }, '08:00-12:00（就诊序号A007）'],
    [{ period: '12:10', queueNumber: '加3号' }, '12:10（就诊序号加3）'],
    [{ period: '上午8:00～8:30', queueNumber: 0 }, '08:00-08:30'],
  ] as const)
    it(`tells ${time}, also at the other node`, async (t) => {
      const { his, nodes, book, readSms, readTimes } = await open(t);
      his.answer = answer;
      const [first, repeated] = [await book(), await book({}, PHONE, nodes.b)];
      assert.equal(repeated, first);
      assert.equal(
        [timeOf(first.assigned!), await readTimes(), await readSms()],
        [time, [time], [smsOf(time)]],
      );
    });

  it('books several patients into one session, and each only once', async (t) => {
    const { his, book, readSms, readTimes } = await open(t);
    await book();
    his.answer = { period: '10:30-11:00', queueNumber: 19 };
    await book({}, '13911110002');
    assert.is((await book({ requestKey: 'again' })).outcome, 'duplicate');
    assert.equal(
      [await readTimes(), await readSms('13911110002')],
      [[ASSIGNED], [smsOf('10:30-11:00（就诊序号19）')]],
    );
  });

  it('drops the fee, the assigned time and the number once the HIS has changed the appointment', async (t) => {
    const { his, book, readTimes, readSchedule } = await open(t);
    await book();
    const readFee = async () => (await readSchedule()).appointments[0]?.feeYuan;
    assert.is(await readFee(), 37);
    his.appointments = [listed({ doctor: '王建华' })];
    assert.is(await readFee(), undefined);
    for (const [changes, time] of [
      [{ period: '09:00' }, '09:00'],
      [{ period: '13:30-17:00' }, '13:30-17:00'],
      [{ queueNumber: 3 }, '08:00-12:00（就诊序号3）'],
    ] as const) {
      his.appointments = [listed(changes)];
      assert.equal(await readTimes(), [time]);
    }
  });

  it('books a session that is under way until 30 minutes before its end', async (t) => {
    const { his, nodes, book, findSlots, readTimes, verify } = await open(t);
    his.sessions = ['08:00-12:00', '08:00-10:20', '09:45'].map((period) =>
      sessionOn(TODAY, { id: period, period }),
    );
    his.answer = {};
    const slots = await findSlots();
    assert.equal([slots.map(timeOf), await findSlots({ firstStartWallMs: NOW })], [['08:00-12:00'], []]);
    assert.equal(await book(), { outcome: 'done' });
    nodes.skip(91 * MINUTE_MS);
    assert.is((await book({ slotRef: slots[0]!.ref }, '13911110002')).outcome, 'outdated');
    await verify('c1');
    const next = await nodes.b.call('nextAppointments', { callId: 'c1' });
    assert.equal(
      [await readTimes(), next.outcome === 'ok' && next.appointments.length],
      [['08:00-12:00'], 1],
    );
    nodes.skip(30 * MINUTE_MS);
    assert.equal(await readTimes(), []);
  });

  for (const period of ['10:30-11:00', '12:10'])
    it(`completes an unanswered move that the HIS later lists at ${period}`, async (t) => {
      const { his, book, readSchedule, readSms } = await open(t);
      his.answer = 'lost';
      his.appointments = [listed({ start: addDays(TOMORROW, -1) }), listed({ id: 'A2', period: '15:00' })];
      const move = { appointmentRef: (await readSchedule()).appointments[0]!.ref };
      assert.is((await book(move)).outcome, 'unknown');
      // Neither the earlier appointment with that doctor nor a new one in another clinic is the result.
      his.appointments = [...his.appointments, listed({ id: 'A3', ...ORTHOPAEDICS })];
      assert.equal(
        [(await readSchedule()).openChanges.map(({ kind }) => kind), await readSms()],
        [['move'], []],
      );
      his.appointments = [...his.appointments, listed({ id: 'A4', period, queueNumber: 18 })];
      await readSchedule();
      await eventually('the old appointment is cancelled', () => his.appointments[0]?.['status'] === 2);
      const time = `${period}（就诊序号18）`;
      assert.equal(
        [timeOf((await book(move)).assigned!), await readSms()],
        [time, [smsOf(time, '改约成功')]],
      );
    });

  it('reads back the fee and a clash in the assistant, and then says what was assigned', async (t) => {
    const { his, nodes, verify, readSchedule, findSlots } = await open(t);
    his.appointments = [listed({ ...ORTHOPAEDICS, period: '09:00' })];
    his.answer = { period: '10:30-11:00', queueNumber: 18, feeYuan: 18.5 };
    // The assistant does not wait long for the names of the clinics.
    await Promise.all([readSchedule(), findSlots(), nodes.a.panel('clinics')]);
    await verify('c1');
    const call = clientOf<AssistantContract>(nodes.a.business.callMethods);
    let reply: AssistantReply | undefined;
    const say = async (text: string): Promise<string> => {
      reply = await call('assistantTurn', {
        callId: 'c1',
        language: 'zh',
        input: { kind: 'text', text },
        ...(reply && { state: reply.state }),
      });
      return reply.lines.map((line) => writeLine(line, 'zh')).join('');
    };
    assert.match(
      await say('我要挂明天上午心内科的号'),
      /08:00-12:00 心内科 陈明 主任医师。挂号费37元。.*另一个预约/,
    );
    assert.match(await say('确认'), /预约成功.*10:30-11:00.*就诊序号：18。挂号费18.5元。(?!.*另一个预约)/s);
    assert.match(await say('查询我的预约'), /09:00.*10:30-11:00.*就诊序号：18/s);
  });

  it("replaces a flow's slot variables with what was assigned", async (t) => {
    const { nodes, verify } = await open(t);
    await verify('c1');
    const service = new SelfService(nodes.a.call, createContext().log);
    const ask = async (operation: HisOperation, variables = {}) => {
      const step = { id: operation, kind: 'his', operation, exits: {} } as const;
      return (
        (await service.ask('c1', PHONE, { kind: 'step', visit: operation, step, variables })).variables ?? {}
      );
    };
    // Call control uses the time zone of its process.
    const local = (...times: readonly string[]): string =>
      times
        .map((time) =>
          new Date(localTimeOf(instantOf(`${TOMORROW} ${time}:00`, ZONE)).minutes * MINUTE_MS)
            .toISOString()
            .slice(11, 16),
        )
        .join('-');
    const slot = await ask('firstSlot');
    assert.equal([slot['slot.time'], slot['slot.fee']], [local('08:00', '12:00'), '37']);
    const after = { ...(await ask('bookSlot', slot)), ...(await ask('firstAppointment')) };
    for (const name of ['slot', 'appointment'])
      assert.equal([after[`${name}.time`], after[`${name}.queueNumber`]], [local('10:30', '11:00'), '18']);
  });

  it('includes a whole-day session in the cancellation of an afternoon, by the assigned time if there is one', async (t) => {
    const { his, nodes, book, readSchedule } = await open(t);
    his.sessions = [sessionOn(TOMORROW, { period: '07:30-17:00' })];
    await book();
    await readSchedule();
    his.answer = {};
    await book({}, '13911110002');
    const [session] = (await nodes.a.panel('clinicSessions', { day: TOMORROW })).sessions;
    assert.equal([session?.morning, session?.afternoon], [2, 1]);
    const { patients, smsText } = await nodes.a.panel('previewClinicCancellation', {
      session: { day: TOMORROW, part: 'afternoon', departmentCode: 'CARD', doctor: '陈明' },
    });
    assert.equal(
      patients.map(({ name }) => name),
      ['测乙'],
    );
    assert.match(smsText ?? '', `${DATE} 07:30-17:00门诊停诊`);
  });

  it("shows a sample's SMS in the site's template, with a masked number, and sends none", async (t) => {
    const { his, nodes, config, readSms } = await open(t);
    his.appointments = [
      listed({ period: '08:00-08:30', queueNumber: 18 }),
      listed({ status: 2 }),
      listed({ period: '稍后' }),
    ];
    const sample = async (index: number) => {
      const request = { config, index, input: 'P1' };
      const tried = await nodes.a.panel('sampleInterface', request);
      const { approval: approved } = tried;
      const { records } =
        approved === undefined ? tried : await nodes.a.panel('sampleInterface', { ...request, approved });
      return records.map(({ sms }) => sms);
    };
    assert.equal(await sample(2), [smsOf('08:00-08:30（就诊序号##）'), undefined, undefined]);
    assert.equal(await sample(1), [smsOf('08:00-12:00')]);
    await nodes.configure({
      signature: '医院',
      templates: [{ id: CHANGE_TEMPLATE, name: '变更', text: '{date} {time}{change}。' }],
    });
    assert.equal(
      [(await sample(2))[0], await readSms()],
      [`【医院】${DATE} 08:00-08:30预约成功（就诊序号##）。`, []],
    );
  });
});
