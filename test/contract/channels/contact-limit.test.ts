/** The limit of contacts with one patient, with two nodes on a test store. */
import {
  admitContacts,
  readContactLimit,
  saveContactLimit,
} from '#appliance/business/channels/contact-limit/contact-limit.js';
import { listMessages, readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { openLog } from '#cluster/base/log.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import { resetStore } from '#test/support/business/business-node.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { withSettings } from '#test/support/business/data-context.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { notYet, waitFor } from '#test/support/wait.js';

const NUMBER = '+8613911110001';

let store: StorePort;

async function open(t: TestContext, perDay: number, perWeek = 20) {
  const scene = await CampaignScene.open(t, store);
  const { clock } = scene.site.a;
  const log = openLog({ name: 'test', level: 'silent' });
  const context = withSettings({
    store: new Store(store, clock),
    dataKey,
    timeZone: 'Asia/Shanghai',
    clock,
    log,
  });
  if (perDay > 0) await saveContactLimit(context, { settings: { perDay, perWeek }, version: 0, by: 'test' });
  return { scene, context };
}

function queueSurvey(node: CampaignScene['site']['a'], key: string) {
  const message = { key, number: NUMBER, values: [{ name: 'text', value: key }], contact: { key } };
  return node.panel('queueSms', { purpose: 'survey', validMs: 3 * DAY_MS, messages: [message] });
}

function readOutcomes(scene: CampaignScene): Promise<readonly string[]> {
  const probe = async () => {
    await scene.tick();
    const entries = await listMessages(scene.site.a.admin);
    if (entries.some(({ state }) => ['waiting', 'sending', 'sent'].includes(state))) return notYet(entries);
    return entries.map(({ problem, state }) => problem ?? state).toSorted();
  };
  return waitFor('every message has ended', probe, { intervalMs: 100 });
}

spec('the contact limit', { deadlineMs: 40_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('admits exactly the limit from concurrent requests, for a day and for a week', async (t) => {
    const { scene, context } = await open(t, 3, 4);
    const admit = (...keys: string[]) =>
      admitContacts(
        context,
        keys.map((key) => ({ key, number: NUMBER, patientRef: 'mother' })),
      );
    const held = await Promise.all(['a', 'b', 'c', 'd'].map((key) => admit(`${key}1`, `${key}2`)));
    assert.is(held.flatMap((some) => [...some.keys()]).length, 5);
    scene.skip(DAY_MS);
    const [[key, freeWallMs] = ['', 0], ...others] = await admit('e', 'f');
    assert.equal([key, Math.round((freeWallMs - scene.nowWallMs) / DAY_MS), others], ['f', 6, []]);
    assert.is((await admit('e')).size, 0, 'a repeated contact counts once');
  });

  it('counts relatives apart, a patient across numbers, and an unknown patient by number', async (t) => {
    const { context } = await open(t, 1);
    const held = await admitContacts(context, [
      { key: 'mother', number: NUMBER, patientRef: 'mother' },
      { key: 'child', number: NUMBER, patientRef: 'child' },
      { key: 'mother at work', number: '+861065123456', patientRef: 'mother' },
      { key: 'anyone at home', number: NUMBER },
      { key: 'stranger', number: '+8613911110002' },
    ]);
    assert.equal([...held.keys()].toSorted(), ['anyone at home', 'mother at work']);
  });

  it('is checked when a message is sent, after both nodes have queued some during an outage', async (t) => {
    const { scene } = await open(t, 2);
    await scene.centre.setSmsMode({ mode: 'down' });
    await queueSurvey(scene.site.a, 'yesterday');
    scene.skip(DAY_MS + HOUR_MS);
    await Promise.all(
      [scene.site.a, scene.site.b].flatMap((node, at) => [1, 2].map((n) => queueSurvey(node, `${at} ${n}`))),
    );
    await scene.centre.setSmsMode({ mode: 'up' });
    scene.skip(60_000);
    const skipped = ['contactLimit', 'contactLimit', 'contactLimit'];
    assert.equal(await readOutcomes(scene), [...skipped, 'delivered', 'delivered']);
    assert.is(scene.centre.smsReceived().length, 2);
  });

  it('defers a reminder after a survey, skips one that cannot wait, and counts all channels once', async (t) => {
    const { scene } = await open(t, 1);
    await queueSurvey(scene.site.b, 'survey');
    await readOutcomes(scene);
    await scene.book(1, scene.nowWallMs + 30 * HOUR_MS);
    const late = await scene.start({ offsetHours: 48, channels: ['sms', 'call'] });
    const soon = await scene.start({ kind: 'list', smsText: '请复诊', validHours: 2 }, [NUMBER]);
    await scene.until(late, { 'waiting contactLimit': 2 });
    await scene.until(soon, { 'cancelled contactLimit': 1 });
    scene.skip(DAY_MS);
    await scene.until(late, { delivered: 1, queued: 1 });
    assert.is((await scene.claimCalls()).length, 1);
  });

  it('counts a follow-up plan, a survey and a campaign together', async (t) => {
    await resetStore(store);
    const plans = await ProgrammeScene.open(t, store);
    const scene = plans.nodes;
    const patient = { id: 'P1', name: '王珅', birth: '19500517', number: NUMBER.slice(3) };
    const manager = await plans.user('dutyManager');
    const remind = () => scene.start({ kind: 'list', smsText: '请复诊', validHours: 2 }, [NUMBER]);
    await manager('contact-limit', { perDay: 3, perWeek: 3, version: 0 });
    await plans.approve({ channels: ['link'], days: [0, 1] });
    await plans.sendAdt('A03', patient);
    await plans.untilToken(patient);
    await queueSurvey(scene.site.b, 'survey');
    await readOutcomes(scene);
    await scene.until(await remind(), { delivered: 1 });

    await scene.until(await remind(), { 'cancelled contactLimit': 1 });
    await queueSurvey(scene.site.a, 'second survey');
    assert.equal(await readOutcomes(scene), ['contactLimit', 'delivered', 'delivered', 'delivered']);
    scene.skip(DAY_MS + HOUR_MS);
    const held = "SELECT 1 FROM follow_up_contacts WHERE problem = 'contactLimit'";
    await plans.until('the plan waits', async () => (await store.query([held], 'weak', 5000))[0]);
    assert.is(scene.centre.smsReceived().length, 3);
  });

  it('holds back an ordinary broadcast, but not an urgent one', async (t) => {
    const { scene } = await open(t, 1);
    await scene.book(1, 0, 'booked', { regionCode: '110105' });
    await queueSurvey(scene.site.a, 'survey');
    await readOutcomes(scene);
    const broadcast = {
      kind: 'broadcast',
      smsText: '通知',
      callText: '通知',
      regions: ['11'],
      validHours: 2,
    } as const;
    await scene.until(await scene.start({ ...broadcast, isUrgent: false }), { 'cancelled contactLimit': 1 });
    await scene.until(await scene.start({ ...broadcast, isUrgent: true }), { delivered: 1 });
  });

  it('starts from a lower SMS limit of an upgraded site, and refuses a week below a day', async (t) => {
    const { scene, context } = await open(t, 0);
    assert.equal(await readContactLimit(context), { perDay: 5, perWeek: 20, version: 0 });
    const { settings, version } = await readSmsSettings(scene.site.a.admin);
    await saveSmsSettings(scene.site.a.admin, {
      settings: { ...settings, perNumberPerDay: 2 },
      version,
      by: 'test',
    });
    assert.equal(await readContactLimit(context), { perDay: 2, perWeek: 20, version: 0 });
    await assertRejects(
      saveContactLimit(context, { settings: { perDay: 3, perWeek: 2 }, version: 0, by: 'test' }),
      /below the daily limit/,
    );
  });
});
