/** Self-service and the outbox on a test store, with two nodes and a HIS that fails in every way. */
import type { OutboxEntry } from '#cluster/contracts/business.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { skipCode } from '#test/support/business/business-node.js';
import {
  APPOINTMENT,
  DAY_MS,
  HisScene,
  INTERFACE,
  NUMBER,
  PATIENT,
} from '#test/support/business/his-scene.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

let store: StorePort;

/** Ticks both nodes until the writes of a call have these states. */
async function waitForStates(
  scene: HisScene,
  callId: string,
  ...states: OutboxEntry['state'][]
): Promise<readonly OutboxEntry[]> {
  await waitFor(`the writes are ${states.join(', ')}`, async () => {
    await Promise.all([scene.a.tick(), scene.b.tick()]);
    return (
      (await scene.b.panel('outbox', { callId })).entries.map(({ state }) => state).join() === states.join()
    );
  });
  return (await scene.b.panel('outbox', { callId })).entries;
}

async function alarmsOf({ b }: HisScene): Promise<readonly string[]> {
  await b.tick();
  return (await b.panel('status')).alarms.map(({ code }) => code);
}

async function writeNote(scene: HisScene, text: string): Promise<OutboxEntry> {
  const patientRef = (await scene.cards())[0]?.ref ?? '';
  const note = { callId: text, callWallMs: 1, writtenWallMs: 2, author: 'li.na', text };
  return scene.a.panel('writeCallNote', { requestKey: text, patientRef, note });
}

spec('self-service', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('reveals and changes nothing before the identity check of the same call', async (t) => {
    const scene = await HisScene.open(t, store);
    const request = { ...(await scene.reachAppointment('verified')), callId: 'other' };
    for (const method of [
      'nextAppointments',
      'reportStatus',
      'cancelAppointment',
      'confirmAppointment',
      'bookSlot',
    ] as const)
      assert.equal(await scene.a.call(method, request), { outcome: 'notVerified' });
    scene.his.patients = [PATIENT, { id: 'P2', birthDate: '2010-01-01', phones: ['13800138000'] }];
    assert.is((await scene.verify('other', '20100101')).outcome, 'matched');
    await skipCode(store, 'other');
    assert.equal(await scene.a.call('cancelAppointment', request), { outcome: 'refused' });
    assert.is(scene.his.count('cancel'), 0);
  });

  it('accepts ID digits, refuses to choose between twins, and notices that a number was removed', async (t) => {
    const scene = await HisScene.open(t, store);
    scene.his.patients = [PATIENT, { ...PATIENT, id: 'twin', idNumber: '110101198005171258' }];
    assert.is((await scene.verify('one')).outcome, 'ambiguous');
    assert.is((await scene.verify('one', '517123')).outcome, 'matched');
    const { cards } = await scene.b.panel('patientCards', { number: NUMBER, callId: 'one', refresh: false });
    assert.equal(
      cards.map((card) => [card.patient.id, card.isMatched]),
      [
        ['P1', true],
        ['twin', false],
      ],
    );
    scene.his.patients = [];
    assert.equal(await scene.verify('two', '517123'), { outcome: 'mismatch', attemptsLeft: 2 });
  });

  it('limits the attempts of a call, and of a number across parallel calls and nodes', async (t) => {
    const scene = await HisScene.open(t, store);
    const claim = {
      callId: 'first',
      requestKey: 'same',
      number: NUMBER,
      callerNumber: NUMBER,
      proof: 'birthDate',
      digits: '19000101',
    } as const;
    for (const node of [scene.a, scene.b])
      assert.equal(await node.call('verifyIdentity', claim), { outcome: 'mismatch', attemptsLeft: 2 });
    assert.equal(await scene.a.call('verifyIdentity', { ...claim, digits: '19000102' }), {
      outcome: 'mismatch',
      attemptsLeft: 1,
    });
    assert.is((await scene.verify('first', '19000103')).outcome, 'locked');
    assert.is((await scene.verify('first')).outcome, 'locked');
    await Promise.all(
      ['1', '2', '3', '4', '5', '6'].map((id) =>
        scene.verify(id, '19000104', id < '4' ? scene.a : scene.b, '13800138000'),
      ),
    );
    assert.equal(await store.query(['SELECT COUNT(*) AS count FROM his_identity_checks'], 'weak', 5000), [
      { count: 6 },
    ]);
    assert.is((await scene.verify('later')).outcome, 'locked');
    scene.a.clock.shiftMs = DAY_MS + 1000;
    assert.is((await scene.verify('tomorrow')).outcome, 'matched');
  });

  it('does not claim that there is no report or patient if no interface supplies them', async (t) => {
    const scene = await HisScene.open(t, store);
    const request = await scene.reachAppointment('call');
    assert.equal(await scene.a.call('reportStatus', request), { outcome: 'unavailable' });
    await scene.a.panel('putInterface', { config: { ...INTERFACE, uses: ['slots'] }, by: 'test' });
    assert.equal(await scene.verify('other'), { outcome: 'unavailable' });
  });

  it('sends one cancellation when both nodes are asked at once', async (t) => {
    const scene = await HisScene.open(t, store);
    const request = await scene.reachAppointment('call');
    const results = await Promise.all([
      scene.a.call('cancelAppointment', request),
      scene.b.call('cancelAppointment', request),
      scene.b.call('cancelAppointment', { ...request, requestKey: 'another step' }),
    ]);
    assert.equal(
      results.map(({ outcome }) => outcome),
      ['done', 'done', 'done'],
    );
    assert.is(scene.his.count('cancel'), 1);
    assert.is((await scene.cards())[0]?.appointments[0]?.status, 'cancelled');
  });

  it('keeps a cancellation when a list that the HIS made before it is stored after it', async (t) => {
    const scene = await HisScene.open(t, store);
    await scene.a.panel('putInterface', { config: { ...INTERFACE, deadlineMs: 4000 }, by: 'test' });
    await scene.b.tick();
    const request = await scene.reachAppointment('call');
    scene.his.beforeAnswer = async (name) => {
      if (name === 'appointments') await scene.a.call('cancelAppointment', request);
    };
    await scene.b.call('nextAppointments', { callId: 'call' });
    assert.is((await scene.cards())[0]?.appointments[0]?.status, 'cancelled');

    scene.his.beforeAnswer = () => undefined;
    scene.his.appointments = [APPOINTMENT];
    await scene.b.call('nextAppointments', { callId: 'call' });
    assert.is((await scene.cards())[0]?.appointments[0]?.status, 'booked', 'a later list still counts');
  });

  it('learns from the HIS that the cancellation of a node that died took effect', async (t) => {
    const scene = await HisScene.open(t, store);
    const request = await scene.reachAppointment('call');
    scene.his.beforeAnswer = (name) => {
      if (name.startsWith('cancel')) scene.a.storeState = 'lost';
    };
    await scene.a.call('cancelAppointment', { ...request, deadlineMs: 1500 });
    assert.equal(
      (await scene.b.panel('outbox')).entries.map(({ state }) => state),
      ['sending'],
    );
    assert.equal(await scene.b.call('cancelAppointment', request), { outcome: 'done' });
    assert.is(scene.his.count('cancel'), 1);
    assert.equal((await scene.b.panel('outbox')).entries, []);
    scene.a.storeState = 'up';
  });

  it('makes a dead letter of a write whose node died, and sends it again only on replay', async (t) => {
    const scene = await HisScene.open(t, store);
    const request = await scene.reachAppointment('call');
    scene.his.beforeAnswer = (name) => {
      if (!name.startsWith('cancel')) return;
      scene.his.appointments = [APPOINTMENT];
      scene.a.storeState = 'lost';
    };
    await scene.a.call('cancelAppointment', { ...request, deadlineMs: 1500 });
    scene.his.beforeAnswer = () => undefined;
    scene.b.clock.shiftMs = 60_000;
    const [{ id } = { id: '' }] = await waitForStates(scene, 'call', 'unknown');
    for (const requestKey of [request.requestKey, 'second try'])
      assert.equal(await scene.b.call('cancelAppointment', { ...request, requestKey }), {
        outcome: 'unknown',
      });
    assert.is(scene.his.count('cancel'), 1);
    assert.equal(await alarmsOf(scene), ['hisDeadLetters']);
    await scene.b.panel('replay', { id });
    await waitForStates(scene, 'call', 'done');
    assert.is(scene.his.count('cancel'), 2);
    await assertRejects(scene.b.panel('replay', { id }), /not found/);
    scene.a.storeState = 'up';
  });

  it('holds a flow’s booking step to the same limits as the assistant', async (t) => {
    const scene = await HisScene.open(t, store);
    const dayAt = (day: number) => ({ id: `S${String(day)}`, startWallMs: Date.now() + day * DAY_MS });
    scene.his.appointments = [1, 2, 3, 4, 5].map((day) => ({ ...dayAt(day), status: 'booked' }));
    scene.his.slots = [dayAt(6)];
    await scene.verifyFully('call');
    const offer = await scene.a.call('freeSlots', { callId: 'call' });
    const ref = offer.outcome === 'ok' ? (offer.slots[0]?.ref ?? '') : '';
    const book = async (requestKey: string): Promise<string> =>
      (await scene.a.call('bookSlot', { callId: 'call', requestKey, ref })).outcome;
    assert.equal([await book('sixth'), scene.his.count('book')], ['refused', 0]);
  });

  it('reports a booking as done only when the HIS has confirmed it', async (t) => {
    const scene = await HisScene.open(t, store);
    scene.his.slots = [{ id: 'S1', startWallMs: Date.now() + 2 * DAY_MS }];
    await scene.verifyFully('call');
    const offer = await scene.a.call('freeSlots', { callId: 'call' });
    const ref = offer.outcome === 'ok' ? (offer.slots[0]?.ref ?? '') : '';
    const book = async (requestKey: string): Promise<string> =>
      (await scene.b.call('bookSlot', { callId: 'call', requestKey, ref })).outcome;
    for (const [mode, outcome] of [
      ['refusing', 'refused'],
      ['down', 'unavailable'],
    ] as const) {
      scene.his.mode = mode;
      assert.is(await book(mode), outcome);
    }
    scene.his.mode = 'up';
    scene.his.beforeAnswer = (request) =>
      request.startsWith('book') ? new Promise(() => undefined) : undefined;
    assert.is(await book('hung'), 'unknown');
    scene.his.beforeAnswer = () => undefined;
    assert.equal(
      [await book('refusing'), await book('down'), await book('hung')],
      ['refused', 'unavailable', 'done'],
    );
    assert.is(scene.his.count('book'), 2);
  });

  for (const mode of ['hung', 'down', 'garbage'] as const)
    it(`opens the breaker when the HIS is ${mode}, marks cached data, and recovers`, async (t) => {
      const scene = await HisScene.open(t, store);
      const request = await scene.reachAppointment('call');
      scene.his.mode = mode;
      for (let failures = 0; failures < 3; failures += 1) {
        const result = await scene.a.call('nextAppointments', request);
        assert.ok(result.outcome === 'ok' && result.isStale && result.asOfWallMs !== null);
      }
      assert.equal(await scene.a.call('cancelAppointment', request), { outcome: 'unavailable' });
      assert.is(scene.his.count('cancel'), 0);
      const status = await scene.a.panel('status');
      assert.equal([status.interfaces[0]?.health, status.alarms[0]?.code], ['down', 'hisInterfaceDown']);
      assert.not.match(JSON.stringify(status), /王珅/);
      assert.is((await scene.verify('stranger', '19800517', scene.a, '13900000000')).outcome, 'unavailable');
      scene.his.mode = 'up';
      await waitFor('a probe closes the breaker', async () => {
        await scene.a.tick();
        return (await scene.a.panel('status')).interfaces[0]?.health === 'up';
      });
      assert.equal(await scene.a.call('confirmAppointment', { ...request, requestKey: 'new' }), {
        outcome: 'done',
      });
    });

  it('holds call notes while the HIS is down, and then sends each once', async (t) => {
    const scene = await HisScene.open(t, store);
    await scene.verifyFully('call');
    scene.his.mode = 'down';
    const texts = ['one', 'two', 'three', 'one'];
    for (const text of texts) await writeNote(scene, text);
    scene.b.clock.shiftMs = 16 * 60_000;
    assert.ok((await alarmsOf(scene)).includes('hisBacklog'));
    scene.his.mode = 'up';
    scene.a.clock.shiftMs = 40 * 60_000;
    scene.b.clock.shiftMs = 40 * 60_000;
    for (const text of texts) await waitForStates(scene, text, 'done');
    assert.is(scene.his.count('note'), 3);
  });

  it('keeps a refused call note as a dead letter until it is discarded', async (t) => {
    const scene = await HisScene.open(t, store);
    await scene.verifyFully('call');
    scene.his.mode = 'refusing';
    const { id } = await writeNote(scene, 'note');
    await waitForStates(scene, 'note', 'dead');
    await scene.b.panel('discard', { id });
    assert.equal(await alarmsOf(scene), []);
    assert.is(scene.his.count('note'), 1);
  });

  it('sends only configured HTTP requests, a POST once, and only the verified patient ID', async (t) => {
    const scene = await HisScene.open(t, store);
    const requests = [
      { id: 'hours', needsIdentity: false },
      { id: 'refill', method: 'POST' },
    ];
    await scene.a.panel('putInterface', {
      config: { kind: 'http', id: 'web', name: 'Web', url: 'https://web.example', requests },
      by: 'test',
    });
    const send = (requestId: string) =>
      scene.a.call('httpRequest', {
        callId: 'call',
        requestKey: requestId,
        interfaceId: 'web',
        requestId,
        values: [{ name: 'patientId', value: 'P9' }],
      });
    assert.equal(await send('hours'), { outcome: 'ok', values: {} });
    assert.equal(await send('other'), { outcome: 'unavailable' });
    assert.equal(await send('refill'), { outcome: 'notVerified' });
    await scene.verifyFully('call');
    for (let repeats = 0; repeats < 2; repeats += 1)
      assert.equal(await send('refill'), { outcome: 'ok', values: { patientId: 'P1' } });
    assert.is(scene.his.count('http refill'), 1);
  });
});
