/** The appointment desk, from the panel's routes to the demo HIS, which carries out a repeated request twice. */
import type { ContactBooking } from '#appliance/business/channels/contacts/schemas.js';
import { getMessageText, listMessages } from '#appliance/business/channels/sms/index.js';
import type { DeskView, Visit } from '#appliance/business/patients/appointments/schemas.js';
import { FakeClock } from '#cluster/base/clock.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { withCheckCharacter } from '#cluster/base/written-text.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import {
  addDeskInterface,
  DeskAgent,
  forwardDeskRequests,
  openDeskNodes,
  serveDeskCall,
  startDemoHis,
} from '#test/support/business/desk-scene.js';
import { APPOINTMENT, HisScene, INTERFACE, PATIENT } from '#test/support/business/his-scene.js';
import { openInboxScene } from '#test/support/panel/inbox-scene.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { eventually, notYet } from '#test/support/wait.js';

const [FIRST, SECOND, MOTHER, SON] = [demoPatient(1), demoPatient(2), demoPatient(6), demoPatient(7)];
const CARDIOLOGY = { departmentCode: 'CARD' };
const timesOf = (visits: readonly Visit[]): readonly number[] => visits.map(({ startWallMs }) => startWallMs);

spec('appointment desk', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  async function open(t: TestContext, settings: object = {}) {
    const demo = await startDemoHis(t);
    const nodes = await openDeskNodes(t, store, { ...demo.config, ...settings });
    const serve = async (callId: string, caller = FIRST, node = nodes.a) => {
      const served = await serveDeskCall(t, store, node, callId, caller.phones[0]!);
      assert.is(await served.agent.identify(caller.birthDate), 'confirmed');
      return { ...served, patient: await served.agent.patient() };
    };
    const readSms = async (): Promise<readonly string[]> => {
      const entries = await listMessages(nodes.b.admin);
      return Promise.all(entries.map(async ({ id }) => await getMessageText(nodes.b.admin, id)));
    };
    return { ...demo, nodes, serve, readSms };
  }

  it('shows the week before the identity check, and books only after it', async (t) => {
    const { nodes, changes, his } = await open(t);
    const { agent } = await serveDeskCall(t, store, nodes.a, 'c1', FIRST.phones[0]!);
    const sessionOf = ({ doctor, startWallMs }: Visit): string =>
      `${doctor} ${String(Math.floor((startWallMs + 8 * HOUR_MS) / (12 * HOUR_MS)))}`;
    const week = await agent.slots({ isWeek: true });
    const [first] = week as [Visit];
    const all = await agent.slots({
      isWeek: true,
      departmentCode: first.departmentCode,
      doctor: first.doctor,
    });
    const firsts = all.filter((slot, at) => at === 0 || sessionOf(all[at - 1]!) !== sessionOf(slot));
    assert.ok(firsts.length > 1 && firsts.length < all.length);
    assert.equal(timesOf(week.filter(({ doctor }) => doctor === first.doctor)), timesOf(firsts));
    assert.ok(week.every(({ startWallMs }) => startWallMs < Date.now() + 7 * DAY_MS));

    // Every answered call shows this week, so the HIS is not asked for each.
    const asked = his.received().length;
    assert.equal(timesOf(await agent.slots({ isWeek: true })), timesOf(week));
    assert.is(his.received().length, asked);

    await agent.request('patient/refresh', {});
    const { card } = await agent.request<{ card: { patient: { ref: string } } }>('patient');
    const moved = { patientRef: card.patient.ref, appointmentRef: 'any' };
    assert.is(await agent.change(card.patient, first), 'DESK_NOT_CONFIRMED');
    assert.is(await agent.request('desk/slots', { isWeek: true, moved }), 'DESK_NOT_CONFIRMED');
    assert.is((await agent.request<DeskView>('desk')).patient, null);
    assert.equal(changes(), []);
    await agent.identify(FIRST.birthDate);
    assert.is(await agent.change(card.patient, first), 'done');
    const after = await agent.slots({ isWeek: true });
    assert.not.ok(after.some((one) => one.doctor === first.doctor && one.startWallMs === first.startWallMs));
  });

  it('books, moves and cancels once each, with an SMS, a disposition, a count and an audit entry', async (t) => {
    const { serve, changes, readSms } = await open(t);
    const { agent, patient, panel } = await serve('c1');
    const [first, second] = await agent.slots({ ...CARDIOLOGY, doctor: '陈明' });
    assert.equal(await agent.slots({ ...CARDIOLOGY, doctor: '林华' }), []);
    for (const key of ['same', 'same']) assert.is(await agent.change(patient, first, undefined, key), 'done');
    assert.is(await agent.change(patient, first), 'duplicate');
    const find = async (slot: Visit | undefined) =>
      (await agent.untilSettled()).appointments.find(({ startWallMs }) => startWallMs === slot?.startWallMs);
    assert.is(await agent.change(patient, second, await find(first)), 'done');
    assert.is(await find(first), undefined);
    assert.is(await agent.change(patient, undefined, await find(second)), 'done');
    assert.equal((await agent.patient()).appointments, patient.appointments);

    assert.equal(
      changes(),
      ['S01', 'S01', 'S04', 'S04'].map((event) => `SRM^${event} ${FIRST.id}`),
    );
    const notices = (await readSms()).map((text) => /预约成功|改约成功|已取消/.exec(text)?.[0]);
    assert.equal(notices.toSorted(), ['已取消', '改约成功', '预约成功']);
    const noted = panel.commands.filter(({ method }) => method === 'commandSeat');
    assert.equal(noted.map(({ params }) => params['numbers']).flat(), ['2', '2', '2', '1']);
    const requested = panel.store.entries.find(({ action }) => action === 'appointmentChangeRequested');
    assert.equal(requested?.detail, {
      patient: patient.ref,
      appointmentChange: 'book',
      identityMethod: 'birthDate',
      deskCaller: 'patient',
    });
    const headers = panel.headers(await panel.logIn(['supervisor']));
    const counts = await panel.server.inject({
      url: '/api/outcomes/bookings?from=2020-01-01&to=2099-01-01',
      headers,
    });
    assert.match(counts.body, /^\[\{"day":"[\d-]+","channel":"call","booked":1,"moved":1\}\]$/);

    panel.records.push({
      callId: 'c1',
      department: 'reception',
      caller: '',
      dialled: '',
      divertedFrom: null,
    } as never);
    const shownTo = async (role: string) => {
      const response = await panel.server.inject({
        url: '/api/contacts/c1/bookings',
        headers: panel.headers(await panel.logIn([role], ['reception'])),
      });
      return response.json<{ bookings: ContactBooking[] }>().bookings;
    };
    assert.equal(
      (await shownTo('agent')).map(({ visit }) => visit),
      [null, null, null, null],
    );
    assert.equal(
      (await shownTo('supervisor')).map(({ kind, state, visit }) => [
        kind,
        state,
        visit?.startWallMs,
        visit?.doctor,
      ]),
      [
        ['book', 'done', first?.startWallMs, '陈明'],
        ['move', 'done', second?.startWallMs, '陈明'],
        ['cancel', 'done', first?.startWallMs, '陈明'],
        ['cancel', 'done', second?.startWallMs, '陈明'],
      ],
    );
    const views = panel.store.entries.filter(({ action }) => action === 'contactBookingsViewed');
    assert.equal(
      views.map(({ detail }) => detail),
      [{ patient: patient.ref }],
    );
  });

  it('books in a chat, only for the agent who has it, and counts the booking for that channel', async (t) => {
    const { config, changes } = await startDemoHis(t);
    const panel = await openPanel({ database: store, clock: new FakeClock({ wallMs: Date.now() }) });
    t.defer(() => panel.server.close());
    await panel.server.ready();
    const { nodes, queueChat, dispatch } = await openInboxScene(t, store, panel);
    await addDeskInterface(nodes, config);
    forwardDeskRequests(panel, nodes.a);
    const logIn = async () => new DeskAgent(panel, await panel.logIn(['agent'], ['reception']), 'chat-1');
    const [agent, colleague] = [await logIn(), await logIn()];
    await queueChat('chat-1', '我想预约', { phone: FIRST.phones[0]! });
    await dispatch(['1001']);

    assert.is(await agent.identify(FIRST.birthDate), 'confirmed');
    const [patient, [slot]] = [await agent.patient(), await agent.slots(CARDIOLOGY)];
    assert.is(await colleague.change(patient, slot), 'PATIENT_NOT_SERVED');
    assert.is(await agent.change(patient, slot), 'done');
    assert.equal(changes(), [`SRM^S01 ${FIRST.id}`]);
    assert.equal(await store.query(['SELECT channel FROM bookings'], 'weak', 5000), [{ channel: 'chat' }]);
  });

  it('gives a slot that two agents take at once to one, and alternatives to the other', async (t) => {
    const { serve, nodes } = await open(t);
    const desks = [await serve('c1'), await serve('c2', SECOND, nodes.b)];
    const offers = await Promise.all(desks.map(async ({ agent }) => (await agent.slots(CARDIOLOGY))[0]!));
    const outcomes = await Promise.all(
      desks.map(({ agent, patient }, at) => agent.change(patient, offers[at], patient.appointments[0])),
    );
    assert.equal(outcomes.toSorted(), ['done', 'refused']);
    const { agent, patient } = desks[outcomes.indexOf('refused')]!;
    assert.equal(
      (await agent.untilSettled()).appointments,
      patient.appointments,
      'a refused move changes nothing',
    );
    const [alternative] = await agent.slots(CARDIOLOGY);
    assert.ok(alternative!.startWallMs > offers[0]!.startWallMs);
    assert.is(await agent.change(patient, alternative), 'done');
  });

  it('shows a move that the HIS answers too late as unknown, books nothing else, and completes it', async (t) => {
    const { serve, his, changes, nodes, readSms } = await open(t, { deadlineMs: 1500 });
    const { agent, patient } = await serve('c1');
    const [old, other] = patient.appointments;
    const [slot, next] = await agent.slots(CARDIOLOGY);
    await his.setMode({ mode: 'slow' });
    assert.is(await agent.change(patient, slot, old), 'unknown');
    await his.setMode({ mode: 'down' });
    const { openChanges, appointments } = await agent.patient();
    assert.equal(
      openChanges.map(({ kind, state }) => `${kind} ${state}`),
      ['move unknown'],
    );
    assert.equal(appointments, patient.appointments);
    await his.setMode({ mode: 'up' });
    assert.equal(
      [await agent.change(patient, next), await agent.change(patient, undefined, old)],
      ['blocked', 'blocked'],
    );

    // No agent looks again: the partner's job finds the booking in the HIS, even after a long outage.
    nodes.skip(90 * MINUTE_MS);
    await eventually('the old appointment is cancelled', async () => {
      await nodes.b.tick();
      return changes().length === 2 || notYet(changes());
    });
    assert.equal(timesOf((await agent.untilSettled()).appointments), timesOf([slot!, other!]));
    assert.equal(changes(), [`SRM^S01 ${FIRST.id}`, `SRM^S04 ${FIRST.id}`]);
    assert.is((await readSms()).length, 1);
  });

  it('completes a move on the partner if the node fails after it has sent the booking', async (t) => {
    const { serve, his, changes, nodes } = await open(t);
    const { agent, patient, wallMs } = await serve('c1');
    const [old, other] = patient.appointments;
    const [slot, next] = await agent.slots(CARDIOLOGY);
    const { agent: resumed } = await serveDeskCall(t, store, nodes.b, 'c1', FIRST.phones[0]!, wallMs);
    await his.setMode({ mode: 'slow' });
    const lost = agent.change(patient, slot, old);
    await eventually('the HIS has the request', () => changes().length === 1 || notYet(changes()));
    nodes.a.storeState = 'lost';
    await his.setMode({ mode: 'up' });
    assert.equal(
      (await resumed.patient()).openChanges.map(({ kind }) => kind),
      ['move'],
    );
    assert.is(await resumed.change(patient, next, old), 'blocked');
    await lost;
    nodes.skip(MINUTE_MS);
    await nodes.b.tick();
    assert.equal(timesOf((await resumed.untilSettled()).appointments), timesOf([slot!, other!]));
    assert.equal(changes(), [`SRM^S01 ${FIRST.id}`, `SRM^S04 ${FIRST.id}`]);
  });

  it('keeps the old appointment if the HIS never carries a move out, which can be given up after a minute', async (t) => {
    const { serve, his, changes, nodes } = await open(t, { deadlineMs: 1500 });
    const { agent, patient } = await serve('c1');
    const [slot] = await agent.slots(CARDIOLOGY);
    await his.setMode({ mode: 'hung' });
    assert.is(await agent.change(patient, slot, patient.appointments[0]), 'unknown');
    await his.setMode({ mode: 'up' });
    const [change] = (await agent.patient()).openChanges;
    const dismiss = () => agent.request(`desk/patients/${patient.ref}/changes/${change!.id}`, {}, 'DELETE');
    assert.is(await dismiss(), 'HIS_NOT_FOUND');
    nodes.skip(2 * MINUTE_MS);
    await his.setMode({ mode: 'down' });
    assert.is(await dismiss(), 'HIS_NOT_FOUND', 'only an answer of the HIS shows that nothing was booked');
    await his.setMode({ mode: 'up' });
    assert.equal(await dismiss(), { done: true });
    assert.equal((await agent.patient()).appointments, patient.appointments);
    assert.equal(changes(), [`SRM^S01 ${FIRST.id}`]);
    assert.is(await agent.change(patient, slot), 'done');
  });

  it('does not take the old appointment for the new one when a move keeps the time', async (t) => {
    const { a, his, cards } = await openFake(t);
    his.slots = [
      { id: 'S1', startWallMs: APPOINTMENT.startWallMs, department: APPOINTMENT.department!, doctor: '林华' },
    ];
    const { slots } = await a.panel('findSlots', { fromWallMs: 0, toWallMs: Date.now() + 9 * DAY_MS });
    const { ref: patientRef, appointments } = cards[0]!;
    const move = { callId: 'c1', requestKey: 'k', channel: 'chat', patientRef } as const;
    his.mode = 'garbage';
    const { outcome } = await a.panel('changeAppointment', {
      ...move,
      slotRef: slots[0]!.ref,
      appointmentRef: appointments[0]!.ref,
    });
    his.mode = 'up';
    const { openChanges } = await a.panel('deskSchedule', { patientRef });
    assert.equal([outcome, openChanges.map(({ kind }) => kind)], ['unknown', ['move']]);
  });

  it('reconciles a booking although only the appointment names the department', async (t) => {
    const { a, his, cards } = await openFake(t);
    const startWallMs = APPOINTMENT.startWallMs + DAY_MS;
    his.slots = [{ id: 'S1', startWallMs }];
    const { slots } = await a.panel('findSlots', { fromWallMs: 0, toWallMs: Date.now() + 9 * DAY_MS });
    const patientRef = cards[0]!.ref;
    const booking = { callId: 'c1', channel: 'call', patientRef, slotRef: slots[0]!.ref } as const;
    his.mode = 'garbage';
    assert.equal(await a.panel('changeAppointment', { ...booking, requestKey: 'k1' }), {
      outcome: 'unknown',
    });
    his.mode = 'up';
    his.appointments = [APPOINTMENT, { ...APPOINTMENT, id: 'A9', startWallMs }];
    assert.equal((await a.panel('deskSchedule', { patientRef })).openChanges, []);
    assert.equal(await a.panel('changeAppointment', { ...booking, requestKey: 'k2' }), {
      outcome: 'duplicate',
    });
  });

  it('does not show a moved appointment whose cancellation overtakes the query', async (t) => {
    const { a, his, cards } = await openFake(t);
    const startWallMs = APPOINTMENT.startWallMs + DAY_MS;
    his.slots = [{ id: 'S1', startWallMs }];
    const { slots } = await a.panel('findSlots', { fromWallMs: 0, toWallMs: Date.now() + 9 * DAY_MS });
    const { ref: patientRef, appointments } = cards[0]!;
    const asked = his.count('appointments');
    const isCancelled = async () =>
      (await store.query(["SELECT 1 FROM his_outbox WHERE kind = 'cancel' AND state = 'done'"], 'weak', 5000))
        .length;
    his.beforeAnswer = async (request) => {
      if (request.startsWith('cancel')) {
        // The cancellation takes effect only after the query has been read.
        const cancelled = his.appointments;
        his.appointments = [APPOINTMENT, ...cancelled.slice(1)];
        await eventually('the desk asks', () => his.count('appointments') > asked);
        his.appointments = cancelled;
      } else if (request === 'appointments') await eventually('the cancellation is recorded', isCancelled);
    };
    const refs = { patientRef, slotRef: slots[0]!.ref, appointmentRef: appointments[0]!.ref };
    await a.panel('changeAppointment', { callId: 'c1', requestKey: 'k', channel: 'call', ...refs });
    await eventually('the HIS has the cancellation', () => his.count('cancel'));
    const schedule = await a.panel('deskSchedule', { patientRef });
    assert.equal(
      [schedule.appointments.map(({ startWallMs: ms }) => ms), schedule.openChanges],
      [[startWallMs], []],
    );
  });

  async function openFake(t: TestContext) {
    const { a, his } = await HisScene.open(t, store);
    await a.panel('putInterface', { config: { ...INTERFACE, deadlineMs: 10_000 }, by: 'test' });
    return { a, his, ...(await a.panel('patientCards', { number: PATIENT.phones![0]!, refresh: true })) };
  }

  it('offers only what the interface supports, and pages through a large schedule for one doctor', async (t) => {
    await HisScene.open(t, store);
    const startWallMs = Date.now() + DAY_MS;
    const slots = Array.from({ length: 450 }, (_, at) => ({
      id: String(at),
      startWallMs: startWallMs + Math.floor(at / 30) * MINUTE_MS,
      doctor: `D${String(at % 30)}`,
    }));
    const node = new BusinessNode(t, store, async () => ({
      listSlots: async ({ fromWallMs }) => slots.filter((one) => one.startWallMs >= fromWallMs).slice(0, 100),
      cancel: async () => undefined,
    }));
    await node.panel('putInterface', { config: INTERFACE, by: 'test' });
    assert.equal(await node.panel('deskAbilities'), { canBook: false, canCancel: true, canRegister: false });
    const found = await node.panel('findSlots', {
      doctor: 'D29',
      fromWallMs: 0,
      toWallMs: startWallMs + DAY_MS,
    });
    assert.equal([found.slots.length, found.hasMore], [15, false]);
  });

  it('tells a caller on a family phone only times, and books for the member whose birthday was given', async (t) => {
    const { nodes, changes, readSms } = await open(t);
    const { agent, panel } = await serveDeskCall(t, store, nodes.a, 'c1', MOTHER.phones[0]!);
    assert.is(await agent.identify('19010101'), 'mismatch');
    assert.is((await agent.request<DeskView>('desk')).patient, null);
    assert.is(await agent.identify(MOTHER.idNumber.slice(-6)), 'confirmed');
    const mother = await agent.patient();
    assert.is(await agent.identify(SON.birthDate, true), 'confirmed');
    const son = await agent.patient();
    assert.equal([mother.method, son.name, son.isRelative], ['idNumber', SON.family + SON.given, true]);
    const slots = await agent.slots({
      moved: { patientRef: son.ref, appointmentRef: son.appointments[0]!.ref },
    });

    assert.is(await agent.change(mother, slots[0]), 'DESK_NOT_CONFIRMED', 'the page still shows the mother');
    assert.is(await agent.change(son, undefined, mother.appointments[0]), 'outdated');
    assert.is(await agent.change(son, slots[0], son.appointments[0]), 'done');
    const moved = await agent.untilSettled();
    assert.equal(changes(), [`SRM^S01 ${SON.id}`, `SRM^S04 ${SON.id}`]);
    const told = JSON.stringify([mother, son, slots, moved, await readSms(), panel.store.entries]);
    assert.match(told, '改约成功');
    assert.not.match(told, /心内科|内分泌科|骨科|陈明|林华|周平|门诊楼|CARD|ENDO|ORTH/);
  });

  it('shows and changes nothing without an answered call and a confirmed identity, and limits guesses', async (t) => {
    const { nodes, serve, changes } = await open(t);
    const { agent, patient, panel, showCall } = await serve('c1');
    const [slot] = await agent.slots();
    const colleague = new DeskAgent(panel, await panel.logIn(['agent'], ['reception']), 'c1');
    const tryAll = async (one: DeskAgent) => [
      await one.request('desk'),
      await one.change(patient, slot),
      await one.request('desk/identity', { answer: FIRST.birthDate, isRelative: false }),
    ];
    const refused = Array.from({ length: 3 }, () => 'PATIENT_NOT_SERVED');
    assert.equal(await tryAll(colleague), refused);
    assert.is(
      await agent.change(patient, { ref: JSON.stringify({ id: 'X', startWallMs: 2 ** 44 }) }),
      'outdated',
    );
    for (const phase of ['ringing', 'ended'] as const) {
      await showCall('c1', FIRST.phones[0]!, phase);
      assert.equal(await tryAll(agent), refused);
    }
    assert.is(panel.store.entries.filter(({ action }) => action === 'patientDenied').length, 9);
    assert.ok(panel.store.entries.some(({ action }) => action === 'appointmentsViewed'));

    const { agent: guesser } = await serveDeskCall(t, store, nodes.b, 'c2', SECOND.phones[0]!);
    assert.is(await guesser.identify(FIRST.birthDate), 'mismatch');
    assert.is(await guesser.change(patient, slot), 'DESK_NOT_CONFIRMED');
    for (const answer of [SECOND.id, '1980', 'X', SECOND.birthDate.slice(2)])
      assert.is(await guesser.identify(answer), 'mismatch');
    assert.is(await guesser.identify(SECOND.birthDate), 'DESK_ATTEMPTS_USED');
    assert.equal(changes(), []);
  });

  it('registers a first-time patient once, books for that patient, and opens no existing record', async (t) => {
    const { nodes, changes, serve } = await open(t);
    await serve('c0');
    const { agent } = await serveDeskCall(t, store, nodes.a, 'c1', '13700000001');
    const idNumber = withCheckCharacter('99000019900307123');
    const register = (requestKey: string, fields: object = {}) =>
      agent.request('desk/registration', {
        requestKey,
        name: '欧阳珅',
        idNumber,
        isRelative: false,
        ...fields,
      });
    assert.is(await register('k1', { idNumber: FIRST.idNumber, name: FIRST.family + FIRST.given }), 'exists');
    assert.is((await agent.request<DeskView>('desk')).patient, null);
    assert.is(await register('k2', { idNumber: idNumber.replace('123', '124') }), 'PANEL_BAD_REQUEST');
    assert.equal([await register('k3'), await register('k4')], ['done', 'done']);
    assert.is(await register('k5'), 'PATIENT_SEARCH_LIMIT');
    const patient = await agent.patient();
    assert.equal([patient.name, patient.method, patient.appointments], ['欧阳珅', 'registration', []]);
    assert.is(await agent.change(patient, (await agent.slots())[0]), 'done');
    assert.equal(changes(), [`ADT^A28 ${idNumber}`, 'SRM^S01 N9000001']);

    // Otherwise a caller who has used up the identity checks could open the record this way.
    const { agent: later } = await serveDeskCall(t, store, nodes.b, 'c2', '13700000001');
    const known = { name: FIRST.family + FIRST.given, idNumber: FIRST.idNumber, phone: FIRST.phones[0] };
    for (const fields of [known, { name: '欧阳珅', idNumber }])
      assert.is(
        await later.request('desk/registration', { ...fields, requestKey: 'k', isRelative: false }),
        'exists',
      );
    assert.is((await later.request<DeskView>('desk')).patient, null);
  });
});
