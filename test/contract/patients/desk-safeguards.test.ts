/** What the appointment desk withholds from a caller, and the moves that must not cost the patient the old appointment. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { Slot } from '#cluster/contracts/patient.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { serveDeskCall } from '#test/support/business/desk-scene.js';
import { APPOINTMENT, HisScene, INTERFACE, PATIENT } from '#test/support/business/his-scene.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const OWN_NUMBER = PATIENT.phones![0]!;
const BIRTH_DATE = '19800517';
const EARLIER_SLOT: Slot = {
  id: 'S1',
  startWallMs: APPOINTMENT.startWallMs - 20 * HOUR_MS,
  department: APPOINTMENT.department!,
};
const OTHER_DEPARTMENT = { code: 'ORTH', name: '骨科' };

spec('safeguards of the appointment desk', { deadlineMs: 60_000 }, (it, before) => {
  let store: StorePort;
  before(async (t) => {
    store = await openTestStore(t);
  });

  async function open(t: TestContext, slot = EARLIER_SLOT) {
    const scene = await HisScene.open(t, store);
    const { a, his } = scene;
    await a.panel('putInterface', { config: { ...INTERFACE, deadlineMs: 10_000 }, by: 'test' });
    his.slots = [slot];
    const { cards } = await a.panel('patientCards', { number: OWN_NUMBER, refresh: true });
    const { slots } = await a.panel('findSlots', { fromWallMs: 0, toWallMs: Date.now() + 9 * DAY_MS });
    const { ref: patientRef, appointments } = cards[0]!;
    const booking = { callId: 'c1', channel: 'call', patientRef, slotRef: slots[0]!.ref } as const;
    const request = { ...booking, requestKey: 'move', appointmentRef: appointments[0]!.ref };
    return {
      scene,
      a,
      his,
      patientRef,
      book: async (node = a, requestKey = 'book') =>
        (await node.panel('changeAppointment', { ...booking, requestKey })).outcome,
      move: async (node = a) => (await node.panel('changeAppointment', request)).outcome,
      readSchedule: () => a.panel('deskSchedule', { patientRef }),
    };
  }

  const listCancellations = () =>
    store.query(["SELECT state FROM his_outbox WHERE kind = 'cancel'"], 'weak', 5000);

  it('tells a caller from an unregistered number only times, whatever that caller knows', async (t) => {
    const { a } = await open(t);
    const { agent: searcher } = await serveDeskCall(t, store, a, 'c1', '13700000001');
    await searcher.request('patient/search', { identifier: PATIENT.idNumber });
    // The date of birth is a part of the ID number, so it proves nothing more.
    assert.is(await searcher.identify(BIRTH_DATE), 'confirmed');
    const { agent: owner } = await serveDeskCall(t, store, a, 'c2', OWN_NUMBER);
    assert.is(await owner.identify(BIRTH_DATE), 'confirmed');
    const told = [await searcher.patient(), await owner.patient()];
    assert.equal(
      told.map(({ appointments }) => appointments[0]?.department),
      ['', '心内科'],
    );
  });

  it('treats a caller who has entered the SMS code as a family member once the agent says so', async (t) => {
    const { a, scene } = await open(t);
    await scene.verifyFully('c1');
    const { agent } = await serveDeskCall(t, store, a, 'c1', OWN_NUMBER);
    const verified = await agent.patient();
    assert.equal([verified.method, verified.showsDetails], ['smsCode', true]);
    assert.is(await agent.identify(BIRTH_DATE, true), 'confirmed');
    const { isRelative, appointments } = await agent.patient();
    assert.equal([isRelative, appointments[0]?.department], [true, '']);
  });

  it('names the department of each slot if the appointment to move has none to keep', async (t) => {
    const { a, his } = await open(t, { ...EARLIER_SLOT, department: OTHER_DEPARTMENT });
    his.appointments = [{ id: 'A2', startWallMs: APPOINTMENT.startWallMs, status: 'booked' }];
    const { agent } = await serveDeskCall(t, store, a, 'c1', OWN_NUMBER);
    assert.is(await agent.identify(BIRTH_DATE, true), 'confirmed');
    const { ref: patientRef, appointments } = await agent.patient();
    const listed = appointments.find(({ doubt }) => doubt === undefined)!;
    const [slot] = await agent.slots({ moved: { patientRef, appointmentRef: listed.ref } });
    assert.is(slot?.department, '骨科');
  });

  it('does not cancel the appointment with which the HIS has answered the booking of a move', async (t) => {
    const { his, move } = await open(t);
    const node = new BusinessNode(t, store, async () => ({
      ...his.createAdapter(false),
      book: async (_patient, slot) => ({ ...slot, id: APPOINTMENT.id, status: 'booked' }),
    }));
    await node.tick();
    assert.equal([await move(node), await listCancellations()], ['unknown', []]);
  });

  it('keeps the old appointment if an unknown move is found only after its slot has begun', async (t) => {
    const { a, his, move, readSchedule } = await open(t);
    his.mode = 'garbage';
    assert.is(await move(), 'unknown');
    a.clock.skipMs(5 * HOUR_MS);
    his.mode = 'up';
    his.appointments = [APPOINTMENT, { ...EARLIER_SLOT, id: 'A9', status: 'booked' }];
    const { openChanges } = await readSchedule();
    assert.equal(await listCancellations(), []);
    assert.equal(
      openChanges.map(({ kind, canDismiss }) => [kind, canDismiss]),
      [['move', true]],
    );
  });

  it('cancels nothing when the request of a move that was given up is repeated', async (t) => {
    const { a, his, patientRef, book, move, readSchedule } = await open(t);
    his.mode = 'garbage';
    assert.is(await move(), 'unknown');
    his.mode = 'up';
    a.clock.skipMs(2 * MINUTE_MS);
    await a.panel('dismissChange', { patientRef, id: (await readSchedule()).openChanges[0]!.id });
    assert.is(await book(), 'done');
    assert.equal([await move(), await listCancellations()], ['unknown', []]);
  });

  for (const slower of ['book', 'move'] as const)
    it(`refuses to ${slower} if a booking of the slot ends between the check and the claim`, async (t) => {
      const desk = await open(t);
      const { a, his, book } = desk;
      const overtaken: StorePort = {
        query: (...request) => store.query(...request),
        execute: async (statements, deadlineMs) => {
          if (statements.some(([sql]) => sql.startsWith('INSERT INTO his_outbox'))) await book(a, 'faster');
          await store.execute(statements, deadlineMs);
        },
      };
      const node = new BusinessNode(t, overtaken, async () => his.createAdapter(false));
      await node.tick();
      assert.equal(
        [await desk[slower](node), his.appointments.length, await listCancellations()],
        ['refused', 2, []],
      );
    });

  it('does not let the IVR book a slot that the patient has already', async (t) => {
    const { scene, a, his, book } = await open(t);
    assert.is(await book(), 'done');
    await scene.verifyFully('c2');
    const free = await a.call('freeSlots', { callId: 'c2' });
    const ref = free.outcome === 'ok' ? free.slots[0]!.ref : '';
    const { outcome } = await a.call('bookSlot', { callId: 'c2', requestKey: 'again', ref });
    assert.equal([outcome, his.appointments.length], ['refused', 2]);
  });
});
