/** Reminders and broadcasts on a test store, with two business processes that both work on every campaign. */
import { readCampaigns } from '#appliance/business/channels/campaigns/index.js';
import { countMessages, listOptOuts, setOptOut } from '#appliance/business/channels/sms/index.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { atTime, BEFORE_RESTORE } from '#cluster/store/catalogue.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CampaignScene, HOUR_MS, REMINDER } from '#test/support/business/campaign-scene.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';
import { setCalendar } from '#test/support/business/set-calendar.js';
import { dayOf } from '#cluster/base/calendar.js';

const MINUTE_MS = 60_000;
const NOTICE = { kind: 'list', smsText: '请按时复诊', callText: '请按时复诊' } as const;
const numbers = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => String(13_922_221_000 + index));
const receivedBy = ({ centre }: CampaignScene): string[] => centre.smsReceived().map(({ to }) => to);

const hasCode = (code: string) => (error: unknown) => isOperatingError(error, code);

let store: StorePort;

spec('campaigns', { deadlineMs: 90_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('remind once when it is time, and follow cancelled, moved and restored appointments', async (t) => {
    const scene = await CampaignScene.open(t, store);
    scene.skipTo(10);
    const soon = scene.nowWallMs + 23 * HOUR_MS;
    const later = soon + 3 * HOUR_MS;
    await scene.book(1, soon);
    for (const index of [2, 3, 4]) await scene.book(index, later);
    await scene.book(5, soon, 'booked', { phones: [] });
    await scene.book(6, soon, 'cancelled');
    const id = await scene.start({});
    await scene.until(id, { delivered: 1, waiting: 3, 'failed noNumber': 1 });
    assert.match(
      scene.centre.smsReceived()[0]?.text ?? '',
      /^【示范医院】王珅，您预约了\d+月\d+日 09:00的心内科门诊。$/,
    );

    await scene.book(2, later, 'cancelled');
    await scene.book(3, later + HOUR_MS / 2);
    await scene.book(4, later, 'cancelled');
    scene.skip(2 * MINUTE_MS);
    await scene.until(id, {
      delivered: 1,
      waiting: 1,
      'failed noNumber': 1,
      'cancelled appointmentChanged': 3,
    });
    await scene.book(4, later);
    scene.skip(3 * HOUR_MS);
    await scene.until(
      id,
      { delivered: 3, 'failed noNumber': 1, 'cancelled appointmentChanged': 2 },
      'running',
    );
    assert.equal(receivedBy(scene).toSorted(), ['13911110001', '13911110003', '13911110004']);
    const rows = await store.query(['SELECT * FROM campaign_recipients'], 'weak', 5000);
    assert.not.match(JSON.stringify(rows), /1391111|王珅|心内科|"A1"/);
  });

  it('withdraw a reminder that waits for the gateway, also after a merge of the patient', async (t) => {
    const scene = await CampaignScene.open(t, store);
    await scene.centre.setSmsMode({ mode: 'down' });
    const startWallMs = scene.nowWallMs + 5 * HOUR_MS;
    await scene.book(1, startWallMs);
    await scene.book(2, startWallMs + 20 * HOUR_MS);
    const id = await scene.start({});
    await scene.until(id, { queued: 1, waiting: 1 });
    await scene.book(1, startWallMs, 'cancelled');
    await scene.feed(
      { kind: 'merge', patientId: 'P9', mergedId: 'P2' },
      { kind: 'patient', patient: { id: 'P9', phones: ['13911110002'] } },
    );
    scene.skip(1000);
    await scene.feed({
      kind: 'appointment',
      patientId: 'P9',
      appointment: { id: 'A2', status: 'cancelled' },
    });
    scene.skip(2 * HOUR_MS);
    await scene.until(id, { 'cancelled appointmentChanged': 2 });
    assert.equal(await countMessages(scene.site.a.admin, 0), { cancelled: 1 });
  });

  it('follow up on visits, but not on missed ones or those of other departments', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const visit = scene.nowWallMs - 25 * HOUR_MS;
    await scene.book(1, visit, 'fulfilled');
    await scene.book(2, visit, 'noShow');
    await scene.book(3, visit - 48 * HOUR_MS, 'fulfilled');
    const other = await scene.start({ kind: 'followUp', hisDepartments: ['骨科'] });
    await scene.until(await scene.start({ kind: 'followUp', hisDepartments: ['CARD'] }), { delivered: 1 });
    await scene.until(other, {});
    assert.equal(receivedBy(scene), ['13911110001']);
  });

  it('call, write the keys to the HIS once, and retry only after the interval and outside quiet hours', async (t) => {
    const scene = await CampaignScene.open(t, store);
    scene.skipTo(20);
    for (const index of [1, 2, 3, 4]) await scene.book(index, scene.nowWallMs + 20 * HOUR_MS);
    const id = await scene.start({
      channels: ['call'],
      asksAnswer: true,
      quietFrom: '20:30',
      quietUntil: '08:00',
    });
    await scene.until(id, { queued: 4 });
    const calls = await scene.claimCalls();
    assert.equal(calls[0]?.keys, '12');
    assert.equal(calls[0]?.speech[2], { kind: 'time', time: '16:00' });
    assert.match(JSON.stringify(calls[0]?.speech), '确认请按1，取消请按2');
    await scene.endCalls(calls, '1', '2', 'busy', 'hungUp');
    const ended = { 'delivered confirmed': 1, 'delivered declined': 1, 'failed hungUp': 1 };
    await scene.until(id, { ...ended, 'waiting busy': 1 });
    const countWritten = async (): Promise<number> => {
      await scene.tick();
      const { entries } = await scene.site.a.panel('campaignRecipients', { id, limit: 10 });
      return entries.filter(({ writeState }) => writeState === 'done').length;
    };
    await waitFor('both answers are written', async () => (await countWritten()) === 2);
    assert.equal([scene.site.his.count('confirm'), scene.site.his.count('cancel A2')], [1, 1]);

    scene.skip(2 * HOUR_MS);
    await scene.tick();
    // Longer than a round, in which a call would be queued.
    await scene.site.a.clock.sleep(1500);
    assert.equal(await scene.claimCalls(), []);
    scene.skipTo(8);
    await scene.until(id, { ...ended, queued: 1 });
    await scene.endCalls(await scene.claimCalls(), 'noAnswer');
    await scene.until(id, { ...ended, 'failed noAnswer': 1 });
  });

  it('wait for the end of a holiday if they are asked to', async (t) => {
    const scene = await CampaignScene.open(t, store);
    scene.skipTo(10);
    const today = dayOf(scene.nowWallMs, 'Asia/Shanghai');
    await setCalendar(store, { kind: 'holiday', first: today, last: today });
    const paused = await scene.start({ ...NOTICE, pausesOnHolidays: true }, numbers(2));
    await scene.until(await scene.start(NOTICE, numbers(3).slice(2)), { delivered: 1 }, 'finished');
    assert.is(receivedBy(scene).length, 1);
    scene.skipTo(8);
    await scene.until(paused, { delivered: 2 }, 'finished');
  });

  it('hold back what is still queued when quiet hours begin, and send it afterwards', async (t) => {
    const scene = await CampaignScene.open(t, store);
    await scene.centre.setSmsMode({ mode: 'throttled' });
    scene.skipTo(20);
    const id = await scene.start({ ...NOTICE, quietFrom: '21:00', quietUntil: '08:00' }, numbers(3));
    await scene.until(id, { queued: 3 });
    scene.skipTo(21);
    await scene.until(id, { waiting: 3 });
    await scene.centre.setSmsMode({ mode: 'up' });
    assert.equal(receivedBy(scene), []);
    scene.skipTo(8);
    await scene.until(id, { delivered: 3 }, 'finished');
  });

  it("cancel for a list's number only if it is the patient's, and notify the patient", async (t) => {
    const scene = await CampaignScene.open(t, store);
    scene.skipTo(10);
    const tomorrow = new Date(scene.nowWallMs + 24 * HOUR_MS).toISOString().slice(0, 10);
    for (const index of [1, 2]) await scene.book(index, Date.parse(`${tomorrow}T09:30+08:00`));
    const id = await scene.start({ ...NOTICE, channels: ['call'], asksAnswer: true }, [
      `13911110001,王珅,${tomorrow},09:30,心内科,,,,P1,A1`,
      `13922220000,王珅,${tomorrow},09:30,心内科,,,,P2,A2`,
    ]);
    await scene.until(id, { queued: 2 });
    await scene.endCalls(await scene.claimCalls(), '2', '2');
    await scene.until(id, { 'delivered declined': 1, 'delivered declinedUnwritten': 1 });
    await waitFor('the notice arrives', async () => (await scene.tick(), receivedBy(scene).length > 0));
    assert.equal([receivedBy(scene), scene.site.his.count('cancel')], [['13911110001'], 1]);
    assert.match(scene.centre.smsReceived()[0]?.text ?? '', /您\d+月\d+日 09:30的门诊已取消/);
  });

  it('report every bad line of a list, and create nothing', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const good = '13800138000,张三,2099/3/5,9:30,心内科';
    const lines = [
      good,
      '120,张三,2099-02-30,25:00,心内科',
      '01065123456,,2001-01-01,09:30,骨科,,,,P1',
      good,
    ];
    const error: unknown = await scene.create({ kind: 'list' }, lines).catch((thrown: unknown) => thrown);
    assert.ok(isOperatingError(error, 'CAMPAIGN_BAD_CSV'), String(error));
    assert.equal(
      (error.details['problems'] as { path: string }[]).map(({ path }) => path),
      ['3:number', '3:time', '3:date', '4:name', '4:appointmentId', '4:number', '4:date', '5:number'],
    );
    assert.equal(await readCampaigns(scene.site.a.admin), []);
    await assertRejects(scene.create({ smsText: '{ward}' }), hasCode('CAMPAIGN_INVALID'));
  });

  it('count all 1,200 patients of a call list as waiting', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const id = await scene.start(
      { ...NOTICE, channels: ['agent'], departmentId: 'reception' },
      numbers(1200),
    );
    const { lists } = await scene.site.b.panel('callLists', { agent: 'li', departments: ['reception'] });
    assert.equal(
      lists.filter((list) => list.id === id).map(({ due }) => due),
      [1200],
    );
  });

  it('give each patient of a list to one agent, and show an answer that the HIS cannot take', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const { a, b } = scene.site;
    await setOptOut(a.admin, { number: '01065123456', isOptedOut: true, by: 'test' });
    const settings = { ...NOTICE, channels: ['agent'], asksAnswer: true, departmentId: 'reception' } as const;
    const id = await scene.start(settings, ['01065123456', ...numbers(4)]);
    const { lists } = await a.panel('callLists', { agent: 'x', departments: ['pharmacy'] });
    assert.equal(
      lists.filter(({ kind }) => kind === 'callList'),
      [],
    );
    const agents = ['li', 'wu', 'ma', 'he'];
    const tasks = await Promise.all(
      agents.map(async (agent, index) => ({
        agent,
        id: (await (index % 2 === 0 ? a : b).panel('takeCallTask', { id, agent })).task?.id ?? '',
      })),
    );
    assert.is(new Set(tasks.map((task) => task.id)).size, 4);
    const [li, wu, ma] = tasks as [(typeof tasks)[0], (typeof tasks)[0], (typeof tasks)[0]];
    await assertRejects(a.panel('dialCallTask', { ...li, agent: 'wu' }), hasCode('CAMPAIGN_TASK_WITHDRAWN'));
    await a.panel('finishCallTask', { ...li, result: 'declined' });
    await a.panel('finishCallTask', { ...wu, result: 'doNotContact', callId: 'answered' });
    assert.match((await a.panel('dialCallTask', ma)).number, /^\+861392222/);
    scene.skip(HOUR_MS);
    const ended = {
      'cancelled doNotContact': 1,
      'delivered declinedUnwritten': 1,
      'delivered doNotContact': 1,
      'unknown noOutcome': 1,
    };
    await scene.until(id, { ...ended, waiting: 1 });
    assert.is((await listOptOuts(a.admin)).length, 2);
    scene.skip(24 * HOUR_MS);
    await scene.until(id, { ...ended, 'failed expired': 1 }, 'finished');
    scene.skip(181 * 24 * HOUR_MS);
    await waitFor('the campaign is deleted', async () => {
      await scene.tick();
      return (await readCampaigns(a.admin)).length === 0;
    });
  });

  it("select the patients of a broadcast although the node's replica is behind", async (t) => {
    const scene = await CampaignScene.open(t, {
      execute: (...request) => store.execute(...request),
      query: async (statement, level, deadlineMs) =>
        level === 'none' && statement[0].includes('is_match')
          ? []
          : store.query(statement, level, deadlineMs),
    });
    await scene.feed({
      kind: 'patient',
      patient: { id: 'P1', regionCode: '110105', phones: ['13911110001'] },
    });
    const id = await scene.create({ ...NOTICE, kind: 'broadcast', regions: ['11'] });
    assert.is((await scene.read(id)).selection?.matched, 1);
  });

  it('reach the other patients although one record of the index is damaged', async (t) => {
    const scene = await CampaignScene.open(t, store);
    scene.skipTo(10);
    const book = (index: number) =>
      scene.book(index, scene.nowWallMs + 20 * HOUR_MS, 'booked', { regionCode: '110105' });
    await book(1);
    await store.execute([[`UPDATE his_patients SET fields = '{"id":"\\"P1\\""}'`]], 5000);
    await book(2);
    await scene.until(await scene.start({}), { delivered: 1 });
    const id = await scene.create({ ...NOTICE, kind: 'broadcast', regions: ['11'] });
    assert.is((await scene.read(id)).selection?.matched, 1);
  });

  it('select a broadcast by region and filters, and start it only with an approval', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const old = { birthDate: '1950-01-01', regionCode: '110105' };
    const patients = [
      { ...old, phones: ['13911110001'] },
      { ...old, phones: ['13911110001'] },
      { ...old, phones: ['13911110404'] },
      { ...old, phones: ['01065123456'] },
      { ...old, phones: ['13911110005'] },
      { ...old, phones: ['120'] },
      { birthDate: '1950-01-01', idNumber: '110105195001011234', phones: ['13911110007'] },
      { ...old, regionCode: '310101', idNumber: '110105195001011235', phones: ['13911110008'] },
      { ...old, birthDate: '2010-01-01', phones: ['13911110009'] },
      { birthDate: '1950-01-01', phones: ['13911110010'] },
    ];
    await scene.feed(
      ...patients.map(
        (one, index) => ({ kind: 'patient', patient: { ...one, id: `P${String(index)}` } }) as const,
      ),
    );
    await scene.centre.smsReply({ from: '13911110005', text: 'TD' });
    await waitFor('the reply is stored', async () => (await listOptOuts(scene.site.a.admin)).length === 1);
    const settings = { ...NOTICE, kind: 'broadcast', regions: ['1101'], ageMin: 60 } as const;
    const id = await scene.create(settings);
    const { selection, doNotContact, smsPreview } = await scene.read(id);
    assert.equal(
      [selection?.matched, selection?.withoutNumber, selection?.withoutRegion, doNotContact, smsPreview],
      [7, 1, 1, 1, '【示范医院】请按时复诊'],
    );
    const { a } = scene.site;
    await assertRejects(
      a.panel('controlCampaign', { id, action: 'start' }),
      hasCode('CAMPAIGN_NOT_APPROVED'),
    );
    await assertRejects(
      a.panel('controlCampaign', { id, action: 'resume' }),
      hasCode('CAMPAIGN_WRONG_STATE'),
    );
    await assertRejects(a.panel('editCampaign', { id, settings: REMINDER }), hasCode('CAMPAIGN_INVALID'));
    await scene.control(id, 'start');
    const counts = {
      delivered: 2,
      'failed undelivered': 1,
      'failed notMobile': 1,
      'cancelled doNotContact': 1,
    };
    await scene.until(id, counts, 'finished');
    await scene.book(0, scene.nowWallMs, 'fulfilled', { phones: ['13911110001'] });
    await scene.until(await scene.create({ ...settings, seenWithinDays: 30 }), { waiting: 1 });
  });

  it('pause, resume and stop without sending anything twice, and count what was sent', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const total = 4000;
    const id = await scene.start(NOTICE, numbers(total));
    const countOf = async (...states: string[]): Promise<number> => {
      await scene.tick();
      return (await scene.read(id)).counts.reduce(
        (sum, one) => sum + (states.includes(one.state) ? one.count : 0),
        0,
      );
    };
    const wait = { deadlineMs: 40_000, intervalMs: 200 };
    for (const action of ['pause', 'stop'] as const) {
      const sent = receivedBy(scene).length;
      await waitFor('more is sent', () => receivedBy(scene).length > sent + 200, { ...wait, intervalMs: 10 });
      await scene.control(id, action);
      const atCommand = receivedBy(scene).length;
      await waitFor('nothing is under way', async () => (await countOf('queued', 'sent')) === 0, wait);
      assert.ok(receivedBy(scene).length <= atCommand + 100, 'only the batches under way are completed');
      if (action === 'pause') await scene.control(id, 'resume');
    }
    const received = receivedBy(scene);
    assert.is(new Set(received).size, received.length);
    await scene.until(
      id,
      { delivered: received.length, 'cancelled stopped': total - received.length },
      'stopped',
    );
  });

  it('do nothing at a site that is not serving, and send nothing again after a restore', async (t) => {
    const scene = await CampaignScene.open(t, store);
    const id = await scene.create(NOTICE, numbers(2));
    const nodes = [scene.site.a, scene.site.b];
    for (const node of nodes) node.isServing = false;
    await scene.control(id, 'start');
    const transactions = nodes.map((node) => node.transactions);
    await scene.until(id, { waiting: 2 }, 'running');
    await scene.site.a.clock.sleep(500);
    assert.equal(
      nodes.map((node) => node.transactions),
      transactions,
    );
    await store.execute(atTime(BEFORE_RESTORE, scene.nowWallMs), 5000);
    for (const node of nodes) node.isServing = true;
    await scene.until(id, { 'unknown noOutcome': 2 }, 'stopped');
    assert.equal(receivedBy(scene), []);
  });
});
