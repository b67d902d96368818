/** Patients are told what has changed since their last message, whatever the source of the change. */
import { CampaignsFeature } from '#appliance/business/channels/campaigns/feature.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { addDays, dayOf, instantOf } from '#cluster/base/calendar.js';
import { seededRng, type Rng } from '#cluster/base/rng.js';
import { atTime, BEFORE_RESTORE } from '#cluster/store/catalogue.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { INTERFACE, PATIENT } from '#test/support/business/his-scene.js';
import { line, pid } from '#test/support/his/hl7-text.js';
import { PolledHis, runJob, type HisRow } from '#test/support/his/polled-his.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

const ZONE = 'Asia/Shanghai';
const REMINDER = { smsText: '请于{date} {time}到{location}，{doctor}医生。' };
const BOOKED = { days: 1, time: '09:00', location: '东院', doctor: '陈甲', status: 'booked' };
type Visit = typeof BOOKED;
const CANCELLED = { status: 'cancelled' };
const [FIRST, TAKEN_BACK] = ['09:00 东院', '09:00 已取消'];
const numberOf = (index: number): string => String(13_911_110_000 + index);

let store: StorePort;

async function open(t: TestContext) {
  const scene = await CampaignScene.open(t, store);
  const { a, b } = scene.site;
  scene.skipTo(15);
  const today = dayOf(scene.nowWallMs, ZONE);
  const startOf = ({ days, time }: Visit): string => `${addDays(today, days)} ${time}`;
  const his = await PolledHis.open(t);
  const rows = new Map<number, HisRow>();
  const known = new Set<number>();
  return {
    scene,
    his,
    tomorrow: addDays(today, 1),
    wallMsOf: (change: Partial<Visit>) => instantOf(`${startOf({ ...BOOKED, ...change })}:00`, ZONE),
    /** States an appointment in HL7. */
    send: (index: number, change: Partial<Visit> = {}) => {
      const visit = { ...BOOKED, ...change };
      const event = { cancelled: 'S15', deleted: 'S17' }[visit.status] ?? (known.has(index) ? 'S14' : 'S12');
      if (visit.status === 'booked') known.add(index);
      else known.delete(index);
      return scene.sendHl7(
        `SIU^${event}`,
        line('SCH', { 2: `A${index}` }),
        line('TQ1', { 7: `${startOf(visit).replaceAll(/\D/g, '')}00` }),
        pid(`P${index}`, '测^甲', { 13: numberOf(index) }),
        `AIL|1||CARD^${visit.location}`,
        `AIP|1||^${visit.doctor}`,
      );
    },
    /** States an appointment in the table that is polled. */
    put: (index: number, change: Partial<Visit> = {}): void => {
      const visit = { ...BOOKED, ...change };
      const { location, doctor, status } = visit;
      const patient = { patientId: `P${index}`, patientName: '测甲', patientPhones: numberOf(index) };
      rows.set(index, {
        ...patient,
        id: `A${index}`,
        start: startOf(visit),
        departmentCode: 'CARD',
        location,
        doctor,
        status,
        desk: '收费处',
      });
      his.appointments = [...rows.values()].filter((row) => row['status'] !== 'deleted');
    },
    /** Replaces the HL7 interface. */
    usePolling: async (fields: HisRow = {}): Promise<void> => {
      const mapped = his.config.operations.find(({ name }) => name === 'pollAppointments')!.fields;
      const config = his.configWith({ pollAppointments: { fields: { ...mapped, ...fields } } });
      await a.panel('putInterface', {
        config: { ...config, id: INTERFACE.id, uses: ['appointments'] },
        by: 'test',
      });
    },
    /** A missing row counts at its second poll. */
    poll: async (): Promise<void> => {
      for (let round = 0; round < 2; round += 1) {
        scene.skip(301_000);
        for (const node of [a, b]) await runJob(node, 'his-lists');
      }
    },
    /** Returns the gist of a patient's messages. */
    read: (index: number, number = numberOf(index)): string[] =>
      scene
        .readSms(number)
        .map((text) => text.match(/变更|\d\d:\d\d|[东西]院|收费处|已取消|成功|空腹/g)!.join(' ')),
  };
}

function makeHistory(rng: Rng, mayDelete: boolean): readonly Visit[] {
  const history = [{ ...BOOKED, days: rng.pick([1, 1, 1, 3]) }];
  while (history.length < 5) {
    const last = history.at(-1)!;
    const changes = [
      { time: rng.pick(['09:00', '10:30', '14:00']) },
      { days: 4 - last.days },
      { location: last.location === '东院' ? '西院' : '东院' },
      { doctor: last.doctor === '陈甲' ? '林乙' : '陈甲' },
      { status: mayDelete ? 'deleted' : 'cancelled' },
    ];
    history.push({
      ...last,
      ...rng.pick<Partial<Visit>>(last.status === 'booked' ? changes : [{}, { status: 'booked' }]),
    });
  }
  return history;
}

spec('telling patients what has changed', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('tells the same for any history, whether it arrives as HL7 or as polled states', async (t) => {
    const rng = seededRng('fed and polled');
    const histories = Array.from({ length: 20 }, (_, index) => makeHistory(rng, index % 5 === 0));
    assert.match(JSON.stringify(histories), 'deleted');
    const { scene, his, send, put, usePolling, poll } = await open(t);
    await scene.start(REMINDER);
    for (let step = 0; step < 5; step += 1) {
      for (const [index, history] of histories.entries()) await send(index, history[step]);
      await scene.settle();
    }
    await usePolling();
    for (let step = 0; step < 5; step += 1) {
      for (const [index, history] of histories.entries()) {
        const visit = history[step]!;
        // An S17 states the deletion. A list can only say the same with a status.
        put(100 + index, visit.status === 'deleted' ? { ...visit, ...CANCELLED } : visit);
      }
      await poll();
      await scene.settle();
    }
    assert.ok(his.requests.includes('pollAppointments'));
    const [fed = [], polled] = [0, 100].map((first) =>
      histories.map((_, index) => scene.readSms(numberOf(first + index))),
    );
    assert.ok(new Set(fed.map(String)).size > 12, 'the histories are too alike');
    assert.equal(polled, fed);
    for (const [index, texts] of fed.entries()) {
      const { status, time, location, doctor } = histories[index]!.at(-1)!;
      const final = status === 'booked' ? `${time}到${location}，${doctor}` : '已取消';
      assert.match(texts.at(-1) ?? final, final, `patient ${index} is misinformed`);
    }
  });

  it('withholds what a first poll or a changed mapping brings, and tells the changes after them', async (t) => {
    const { scene, send, put, usePolling, poll, read } = await open(t);
    const pollUntil = async (counts: Record<string, number>): Promise<void> => {
      await poll();
      await scene.settle();
      await scene.until(id, counts);
    };
    for (const index of [1, 2, 3]) await send(index);
    const id = await scene.start(REMINDER);
    await scene.settle();
    put(1, CANCELLED);
    put(2);
    put(3);
    await usePolling();
    await pollUntil({ delivered: 3, 'cancelled withheld': 1 });
    await usePolling({ location: 'desk' });
    await pollUntil({ delivered: 3, 'cancelled withheld': 3 });
    put(2, CANCELLED);
    await pollUntil({ delivered: 4, 'cancelled withheld': 2, 'cancelled appointmentChanged': 1 });
    await usePolling();
    await pollUntil({ delivered: 4, 'cancelled withheld': 1, 'cancelled appointmentChanged': 2 });
    const { entries } = await scene.site.a.panel('campaignRecipients', { id, result: 'withheld', limit: 9 });
    assert.equal(
      entries.map(({ number }) => number),
      [`+86${numberOf(1)}`],
    );
    put(3, { location: '西院' });
    await scene.site.b.panel('controlCampaign', { id, action: 'sendWithheld' });
    await pollUntil({ delivered: 6, 'cancelled appointmentChanged': 1 });
    assert.equal(
      [read(1), read(2), read(3)],
      [
        [FIRST, TAKEN_BACK],
        [FIRST, TAKEN_BACK],
        [FIRST, '变更 09:00 西院'],
      ],
    );
  });

  for (const [event, statements, pauseMs, counts] of [
    ['a restart three hours later', [], 3 * HOUR_MS, { delivered: 4 }],
    // A restore onto a new site leaves no baseline.
    ['an upgrade', ['DELETE FROM his_cursors'], 1000, { delivered: 2, 'cancelled withheld': 2 }],
    ['a restore', BEFORE_RESTORE, 1000, { delivered: 2, 'cancelled withheld': 2 }],
  ] as const)
    it(`${statements.length === 0 ? 'tells' : 'withholds'} the changes from before ${event}`, async (t) => {
      const { scene, send } = await open(t);
      const { a, b, his } = scene.site;
      for (const index of [1, 2]) await send(index);
      const id = await scene.start(REMINDER);
      await scene.until(id, { delivered: 2 });
      for (const one of [...a.features, ...b.features]) if (one instanceof CampaignsFeature) await one.stop();
      await send(1, CANCELLED);
      await send(2, { days: 9 });
      for (const statement of atTime(statements, scene.nowWallMs)) await store.execute([statement], 5000);
      // A restore pauses the campaigns.
      await scene.control(id, 'resume');
      scene.add(new BusinessNode(t, store, async () => his.createAdapter(true)));
      const untilAfter = async (ms: number, wanted: Readonly<Record<string, number>>): Promise<void> => {
        scene.skip(ms);
        await scene.until(id, wanted);
      };
      await untilAfter(pauseMs, counts);
      if (statements.length > 0) await untilAfter(19 * HOUR_MS, { delivered: 2, 'cancelled expired': 2 });
    });

  it('tells each change once after two campaigns, unless only the second names it', async (t) => {
    const { scene, send, read } = await open(t);
    await send(1);
    await scene.start({ smsText: '请于{date} {time}就诊。', offsetHours: 48 });
    await scene.settle();
    await scene.start(REMINDER);
    await scene.settle();
    for (const change of [{ time: '10:00' }, {}, { location: '西院' }, CANCELLED]) {
      await send(1, change);
      await scene.settle();
    }
    assert.equal(read(1), ['09:00', FIRST, '变更 10:00', '变更 09:00', '变更 09:00 西院', TAKEN_BACK]);
  });

  it("corrects a list that has been sent, but only at the patient's own number", async (t) => {
    const { scene, send, read, tomorrow } = await open(t);
    for (const index of [1, 2, 3, 4]) await send(index);
    const rows = [1, 2, 3, 4].map(
      (index) =>
        `${numberOf(index === 3 ? 99 : index)},测甲,${tomorrow},09:00,心脏科,陈甲,东院,空腹,P${index},A${index}`,
    );
    const id = await scene.start({ kind: 'list', smsText: `${REMINDER.smsText}{department}{note}` }, rows);
    await scene.until(id, { delivered: 4 }, 'finished');
    await send(1, CANCELLED);
    for (const index of [2, 3]) await send(index, { time: '10:00' });
    await scene.settle();
    await scene.until(id, { delivered: 6 }, 'finished');
    assert.equal([read(1)[1], read(2)[1]], [TAKEN_BACK, '变更 10:00 东院 空腹']);
  });

  it('corrects the confirmation of a booking, long before any reminder', async (t) => {
    const { scene, read, wallMsOf } = await open(t);
    const { a, his } = scene.site;
    const number = PATIENT.phones![0]!;
    his.appointments = [];
    his.slots = [5, 6].map((days) => ({ id: `S${days}`, startWallMs: wallMsOf({ days }) }));
    await scene.feed({ kind: 'patient', patient: PATIENT });
    await scene.start(REMINDER);
    await scene.site.verifyFully('call');
    const offer = await a.call('freeSlots', { callId: 'call' });
    assert.ok(offer.outcome === 'ok');
    for (const { ref } of offer.slots) await a.call('bookSlot', { callId: 'call', requestKey: ref, ref });
    const written = "SELECT 1 FROM his_outbox WHERE state = 'done'";
    await scene.untilTrue(
      'both are confirmed',
      async () => read(0, number).length === 2 && (await store.query([written], 'weak', 5000)).length === 2,
    );
    await scene.settle();
    await scene.feed(
      { kind: 'appointment', patientId: 'P1', appointment: { id: 'for-S5', status: 'cancelled' } },
      {
        kind: 'appointment',
        patientId: 'P1',
        appointment: { id: 'for-S6', startWallMs: wallMsOf({ days: 6, time: '11:00' }) },
      },
    );
    await scene.settle();
    await scene.settle();
    assert.equal(read(0, number).slice(2).toSorted(), [TAKEN_BACK, '变更 11:00']);
  });

  it('tells a new queue number and a cancellation while the session is under way', async (t) => {
    const { scene, send, wallMsOf } = await open(t);
    const session = {
      id: 'A1',
      startWallMs: wallMsOf({}),
      endWallMs: wallMsOf({ time: '12:00' }),
      isPeriod: true,
    };
    const state = (change: object) =>
      scene.feed({ kind: 'appointment', patientId: 'P1', appointment: { ...session, ...change } });
    await send(1);
    await state({ queueNumber: '18' });
    await scene.start(REMINDER);
    await scene.settle();
    scene.skipTo(10);
    for (const change of [{ queueNumber: '25' }, CANCELLED]) {
      await state(change);
      await scene.settle();
    }
    assert.match(
      scene.readSms(numberOf(1)).join('\n'),
      /^.*序号18.*\n.*变更.*序号25.*\n.*09:00-12:00.*已取消.*$/,
    );
  });

  it('has the staff check a wrong number that no answered call supports', async (t) => {
    const { scene, send } = await open(t);
    const { a } = scene.site;
    await store.execute([['DELETE FROM tickets']], 5000);
    for (const index of [1, 2]) await send(index);
    const id = await scene.start({ channels: ['agent'] });
    await scene.until(id, { waiting: 2 });
    for (const proof of [{}, { callId: 'answered' }]) {
      const { task } = await a.panel('takeCallTask', { id, agent: 'li' });
      await a.panel('finishCallTask', { id: task!.id, agent: 'li', result: 'wrongNumber', ...proof });
      assert.is((await store.query(['SELECT 1 FROM tickets'], 'weak', 5000)).length, 1);
    }
  });

  it('starts and resumes no campaign that the connections cannot serve, and shows a running one as blocked', async (t) => {
    const { scene, usePolling } = await open(t);
    const { a } = scene.site;
    const id = await scene.start(REMINDER);
    await a.panel('putInterface', { config: INTERFACE, by: 'test' });
    assert.is((await scene.read(id)).obstacle, 'noAppointments');
    await scene.control(id, 'pause');
    await assertRejects(scene.control(id, 'resume'), /kind/);
    for (const kind of ['appointment', 'followUp'] as const)
      await assertRejects(scene.start({ kind }), /kind/);
    await scene.start({ kind: 'list', smsText: '请复诊' }, [numberOf(1)]);
    await usePolling();
    await scene.control(id, 'resume');
    const draft = await scene.create(REMINDER);
    const { settings, version } = await readSmsSettings(a.admin);
    await saveSmsSettings(a.admin, { settings: { ...settings, isEnabled: false }, version, by: 'test' });
    assert.is((await scene.read(id)).obstacle, 'noSms');
    await assertRejects(scene.control(draft, 'start'), /channels/);
  });
});
