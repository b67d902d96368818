/** Automated calls, the surge plan and the report link, with two nodes' business processes on one test store. */
import { jwtDecrypt } from 'jose';
import { DialerFeature } from '#appliance/business/channels/dialer/feature.js';
import { readOutboundResults } from '#appliance/business/channels/dialer/outbound-calls.js';
import { readSmsSettings, saveSmsSettings } from '#appliance/business/channels/sms/index.js';
import { readSurgePlan, readSurgeStatus, saveSurgePlan } from '#appliance/business/channels/surge/index.js';
import { createClient, type Client } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import type { DialerContract } from '#cluster/contracts/dialer.js';
import type { LoadContract } from '#cluster/contracts/surge.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { Store } from '#cluster/store/store.js';
import type { SurgePlan } from '#cluster/schema/surge.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import type { BusinessNode } from '#test/support/business/business-node.js';
import { withSettings } from '#test/support/business/data-context.js';
import { HisScene, PATIENT } from '#test/support/business/his-scene.js';
import { connector } from '#test/support/loopback-connector.js';
import { CLOUD_ACCOUNT } from '#ops/tooling/lab/sms/cloud-account.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { waitFor } from '#test/support/wait.js';

const MINUTE_MS = 60_000;
const ALL = { lines: 4, bulkLines: 4 };
const PORTAL = { url: 'https://reports.example/open?t={token}', key: 'ab'.repeat(32) };
const AGENTS: SurgePlan['agents'] = [
  { name: '周敏', number: '13700000001', way: 'sms' },
  { name: '吴强', number: '01088880002', way: 'call' },
];

let store: StorePort;

function callControlOf({ business }: BusinessNode): Client<DialerContract & LoadContract> {
  return createClient((name, params) => Promise.resolve(business.callMethods[name]?.(params)));
}

/** A third process, which queues calls as a campaign does. */
function openDialer({ clock }: BusinessNode): DialerFeature {
  const log = openLog({ name: 'test', level: 'silent' });
  const context = { nodeId: 'c', timeZone: 'UTC', dataKey, connector, clock, log, isServing: () => true };
  return new DialerFeature(withSettings({ ...context, store: new Store(store, clock) }), () =>
    Promise.resolve(new Map()),
  );
}

function requestOf(keys: readonly string[], purpose: 'broadcast' | 'surge' = 'broadcast', text = '停诊通知') {
  const speech = [{ kind: 'text', text } as const];
  return {
    purpose,
    validMs: 10 * MINUTE_MS,
    calls: keys.map((key) => ({ key, number: '13700000001', speech, keys: '' })),
  };
}

async function tick({ a, b }: HisScene, skipMs = 0): Promise<void> {
  for (const { clock } of [a, b]) clock.shiftMs += skipMs;
  await Promise.all([a.tick(), b.tick()]);
}

async function enableSms(t: TestContext, scene: HisScene, more: object = {}): Promise<DemoSmsCentre> {
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const gateway = {
    kind: 'smpp',
    host: '127.0.0.1',
    port: await centre.listen('127.0.0.1', 0),
    ...DEMO_SMS_LOGIN,
  } as const;
  const { settings, version } = await readSmsSettings(scene.a.admin);
  await saveSmsSettings(scene.a.admin, {
    settings: { ...settings, isEnabled: true, gateway, ...more },
    version,
    by: 'test',
  });
  await tick(scene);
  return centre;
}

async function savePlan(scene: HisScene, change: Partial<SurgePlan>): Promise<void> {
  const { settings: plan, version } = await readSurgePlan(scene.a.admin);
  await saveSurgePlan(scene.a.admin, { settings: { ...plan, ...change }, version, by: 'test' });
  await tick(scene);
}

/** Reports a load to both nodes every 10 s of their time. @returns Whether both apply the measures afterwards. */
async function offer(
  scene: HisScene,
  seconds: number,
  waiting: number,
  waitSeconds: number,
  trunkPercent = 0,
) {
  const report = (node: BusinessNode) =>
    callControlOf(node)('reportLoad', { queues: [{ waiting, waitSeconds }], trunkPercent });
  for (let passed = 0; passed <= seconds; passed += 10) {
    for (const node of [scene.a, scene.b]) {
      node.clock.skipMs(10_000);
      await report(node);
    }
    await tick(scene);
  }
  await tick(scene);
  const [a, b] = [await report(scene.a), await report(scene.b)];
  assert.equal(a, b);
  return a.measures !== null;
}

spec('the queue of automated calls', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('hands each key out once, to one node, and never again after that node has died', async (t) => {
    const scene = await HisScene.open(t, store);
    const dialer = openDialer(scene.a);
    const request = requestOf(Array.from({ length: 30 }, (_, index) => String(index)));
    const ids = await dialer.queue(request);
    await tick(scene);
    const drain = async (node: BusinessNode) => {
      const claimed = [];
      for (let hasMore = true; hasMore;) {
        const answer = await callControlOf(node)('claimOutboundCalls', ALL);
        claimed.push(...answer.calls);
        ({ hasMore } = answer);
      }
      return claimed;
    };
    const [ofA, ofB] = await Promise.all([drain(scene.a), drain(scene.b)]);
    assert.equal([...ofA, ...ofB].map(({ id }) => id).toSorted(), ids.toSorted());
    const results = ofB.map(({ id, claim }) => ({ id, claim, outcome: 'answered' as const }));
    await callControlOf(scene.b)('reportOutboundCalls', { results });
    scene.a.storeState = 'lost';
    await dialer.queue(request);
    await tick(scene, 6 * MINUTE_MS);
    assert.equal(await drain(scene.b), []);
    const states = await readOutboundResults(scene.b.admin, ids);
    assert.equal(
      [ofA, ofB].map((calls) => [...new Set(calls.map(({ id }) => states.get(id)?.state))]),
      [['unknown'], ['answered']],
    );
    assert.not.match(
      JSON.stringify(await store.query(['SELECT * FROM outbound_calls'], 'weak', 5000)),
      /13700000001|停诊/,
    );
  });

  it('puts surge notices first, ignores a repeated give-back, and places no expired or cancelled call', async (t) => {
    const scene = await HisScene.open(t, store);
    const [dialer, ask] = [openDialer(scene.a), callControlOf(scene.b)];
    const bulk = await dialer.queue(requestOf(['expires', 'cancelled']));
    const [notice] = await dialer.queue(requestOf(['notice'], 'surge'));
    await assertRejects(() => dialer.queue(requestOf(['long'], 'surge', '长'.repeat(301))), /speech/);
    const claim = async () => {
      await tick(scene);
      return (await ask('claimOutboundCalls', { lines: 4, bulkLines: 0 })).calls;
    };
    scene.b.isServing = false;
    assert.equal(await claim(), []);
    scene.b.isServing = true;
    const results = (await claim()).map(({ id, claim: token }) => ({
      id,
      claim: token,
      outcome: 'notPlaced' as const,
    }));
    for (const wanted of [[notice], []]) {
      await ask('reportOutboundCalls', { results });
      assert.equal(
        (await claim()).map(({ id }) => id),
        wanted,
      );
    }
    await dialer.cancel(bulk.slice(1));
    await tick(scene, 11 * MINUTE_MS);
    const states = await readOutboundResults(scene.b.admin, bulk);
    assert.equal(
      bulk.map((id) => states.get(id)?.state),
      ['expired', 'cancelled'],
    );
  });

  it('starts one surge for a lasting load, notifies each agent once, and ends only when the load is low', async (t) => {
    const scene = await HisScene.open(t, store);
    const centre = await enableSms(t, scene);
    await savePlan(scene, { isAutomatic: true, startAfterSeconds: 30, endAfterSeconds: 30, agents: AGENTS });
    assert.not.ok(await offer(scene, 10, 9, 400), 'a short peak');
    assert.not.ok(await offer(scene, 40, 2, 400), 'few callers');
    assert.ok(await offer(scene, 30, 9, 400));
    assert.ok((await scene.b.panel('status')).alarms.some(({ code }) => code === 'surgeRunning'));
    const { calls } = await callControlOf(scene.b)('claimOutboundCalls', ALL);
    assert.equal(
      calls.map(({ number }) => number),
      ['01088880002'],
    );
    const results = calls.map(({ id, claim }) => ({
      id,
      claim,
      outcome: 'answered' as const,
      pressedKey: '1',
    }));
    await callControlOf(scene.b)('reportOutboundCalls', { results });
    await waitFor('the SMS has arrived', async () => (await tick(scene), centre.smsReceived().length > 0));
    assert.ok(await offer(scene, 40, 9, 120), 'below the threshold, but not low');
    scene.a.storeState = 'lost';
    scene.a.isServing = false;
    assert.not.ok(await offer(scene, 30, 0, 0));
    await waitFor(
      'the all-clear has arrived',
      async () => (await tick(scene), centre.smsReceived().length > 1),
    );
    const { surges, agents } = await readSurgeStatus(scene.b.admin);
    assert.equal(
      surges.map(({ cause, waitSeconds, endedBy }) => [cause, waitSeconds, endedBy]),
      [['wait', 400, null]],
    );
    assert.equal([agents[1]?.isComing, centre.smsReceived().length], [true, 2]);
  });

  it('calls the agents whose SMS the cloud provider has not approved', async (t) => {
    const scene = await HisScene.open(t, store);
    const { settings, version } = await readSmsSettings(scene.a.admin);
    const gateway = { ...CLOUD_ACCOUNT, url: (await serveHttp(t, () => ({}))).url };
    const cloud = { ...settings, isEnabled: true, gateway, signature: '示范医院' };
    await saveSmsSettings(scene.a.admin, { settings: cloud, version, by: 'test' });
    await savePlan(scene, { agents: AGENTS });
    await scene.b.panel('startSurge', { minutes: 1, by: 'Li' });
    assert.ok(await offer(scene, 20, 0, 0));
    assert.is((await callControlOf(scene.a)('claimOutboundCalls', ALL)).calls.length, 2);
  });

  it('runs by hand for the chosen time, calls agents while SMS is disabled, and pauses after a manual end', async (t) => {
    const scene = await HisScene.open(t, store);
    await assertRejects(
      () => savePlan(scene, { agents: [{ ...AGENTS[1]!, way: 'sms' }] }),
      /agents\[0\]\.number/,
    );
    await savePlan(scene, { isAutomatic: true, startAfterSeconds: 10, endAfterSeconds: 10, agents: AGENTS });
    const { settings: plan } = await readSurgePlan(scene.b.admin);
    await assertRejects(
      () => saveSurgePlan(scene.b.admin, { settings: plan, version: 0, by: 'late' }),
      /another user/,
    );
    await scene.b.panel('startSurge', { minutes: 1, by: 'Li' });
    assert.ok(await offer(scene, 20, 0, 0));
    assert.is((await callControlOf(scene.a)('claimOutboundCalls', ALL)).calls.length, 2);
    assert.not.ok(await offer(scene, 30, 0, 0));
    assert.ok(await offer(scene, 10, 0, 0, 90));
    await scene.a.panel('endSurge', { by: 'Li' });
    assert.not.ok(await offer(scene, 30, 0, 0, 90));
    await tick(scene, 30 * MINUTE_MS);
    assert.ok(await offer(scene, 10, 0, 0, 90));
    const { surges } = await readSurgeStatus(scene.a.admin);
    assert.equal(
      surges.map(({ cause }) => cause),
      ['trunks', 'trunks', 'manual'],
    );
  });

  it('sends a verified caller one expiring report link, only to the registered mobile number', async (t) => {
    const scene = await HisScene.open(t, store);
    const send = async (callId: string, requestKey = callId, node = scene.a) =>
      (await node.call('sendReportLink', { callId, requestKey, callerNumber: '+8613911112222' })).outcome;
    await scene.verify('call');
    assert.is(await send('call'), 'refused');
    const centre = await enableSms(t, scene, { reportPortal: PORTAL, perNumberPerDay: 1 });
    assert.equal(
      [
        await send('other'),
        await send('call'),
        await send('call', 'call', scene.b),
        await send('call', 'again'),
      ],
      ['notVerified', 'done', 'done', 'refused'],
    );
    await waitFor('the SMS has arrived', async () => (await tick(scene), centre.smsReceived().length > 0));
    const [{ to, text } = { to: '', text: '' }, ...others] = centre.smsReceived();
    assert.equal([to, others], ['13800138000', []]);
    const [token, key] = [text.split('?t=')[1] ?? '', Buffer.from(PORTAL.key, 'hex')];
    assert.is((await jwtDecrypt(token, key)).payload.sub, PATIENT.id);
    await assertRejects(
      () => jwtDecrypt(token, key, { currentDate: new Date(Date.now() + 31 * MINUTE_MS) }),
      /exp/,
    );
    const { settings, version } = await readSmsSettings(scene.a.admin);
    assert.equal(settings.reportPortal, { url: PORTAL.url });
    const moved = { ...settings, reportPortal: { url: 'https://other.example/{token}' } };
    await assertRejects(
      () => saveSmsSettings(scene.a.admin, { settings: moved, version, by: 'test' }),
      /reportPortal\.key/,
    );
  });
});
