/** What becomes of an SMS that the provider refuses, or reports as not delivered. */
import {
  addCallbackToken,
  listMessages,
  readSmsSettings,
  saveSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import { setOptOut } from '#appliance/business/channels/sms/opt-outs.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CLOUD_ACCOUNT } from '#ops/tooling/lab/sms/cloud-account.js';
import type { BusinessNode } from '#test/support/business/business-node.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { CMPP_LOGIN, CmppCentre } from '#test/support/business/cmpp-centre.js';
import { HOUR_MS, SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const NUMBER = '13911113001';
const TEXT = '请按时复诊';
const WORDING = {
  signature: '示范医院',
  templates: [
    { id: 'visit', name: 'visit', text: TEXT, providerId: '1' },
    {
      id: 'corrected',
      name: 'corrected',
      text: `预约信息有变更，请以本次通知为准：${TEXT}`,
      providerId: '2',
    },
    {
      id: 'moved',
      name: 'moved',
      text: `预约时间变更为{date}{time}，请以本次通知为准：${TEXT}`,
      providerId: '3',
    },
  ],
};
const tencent = (Code: string) => ({ Response: { SendStatusSet: [{ Code, SerialNo: 'g' }] } });
const REFUSALS: readonly (readonly [SmsGatewaySettings, refusal: object, success: object])[] = [
  [CLOUD_ACCOUNT, { body: { Code: 'isv.BUSINESS_LIMIT_CONTROL' } }, { Code: 'OK' }],
  [
    { kind: 'tencent', account: 'a', secret: 's', appId: '1400', region: 'ap-guangzhou' },
    { body: tencent('FailedOperation.TemplateIncorrectOrUnapproved') },
    tencent('Ok'),
  ],
  [
    { kind: 'mas', enterpriseName: '医院', account: 'a', secret: 's', signCode: 'c' },
    { body: { rspcod: 'InvalidIP' } },
    { rspcod: 'success' },
  ],
  [{ kind: 'http', body: 'to={number}&text={text}' }, { status: 402 }, {}],
  [{ kind: 'http', body: 'to={number}&text={text}', successText: 'fine' }, { body: '余额不足' }, { fine: 1 }],
];

let store: StorePort;

const listAlarms = async (node: BusinessNode): Promise<readonly string[]> =>
  (await node.panel('status')).alarms.flatMap(({ code, detail }) =>
    code.startsWith('sms') ? `${code} ${detail}` : [],
  );

async function untilTried(scene: SmsScene, attempts: number): Promise<void> {
  await waitFor(`attempt ${attempts} has ended`, async () => {
    await scene.tick();
    const [message] = await listMessages(scene.a.admin);
    return message?.attempts === attempts && message.state !== 'sending';
  });
}

/** A reminder campaign that sends through Aliyun, at 14:00. */
async function openReminders(t: TestContext, patients: number, code = 'OK') {
  const scene = await CampaignScene.open(t, store);
  const { a, b } = scene.site;
  const provider = { code, requests: 0, accepted: [] as string[] };
  const { url } = await serveHttp(t, (request) => {
    provider.requests += 1;
    if (provider.code !== 'OK') return { body: { Code: provider.code } };
    const serial = provider.accepted.push(request.url.searchParams.get('PhoneNumbers') ?? '');
    return { body: { Code: 'OK', BizId: `${serial}^0` } };
  });
  scene.skipTo(14);
  const { settings, version } = await readSmsSettings(a.admin);
  const gateway = { ...CLOUD_ACCOUNT, url, callbackSources: [HOST] };
  await saveSmsSettings(a.admin, { settings: { ...settings, ...WORDING, gateway }, version, by: 'test' });
  const token = await addCallbackToken(a.admin, 'test');
  await Promise.all([a.panel('reloadSettings'), b.panel('reloadSettings')]);
  const startWallMs = scene.nowWallMs + 23 * HOUR_MS;
  for (let index = 1; index <= patients; index += 1) await scene.book(index, startWallMs);
  const id = await scene.start({ templateId: 'visit', quietFrom: '21:00', quietUntil: '08:00' });
  const report = (serial: number, status: string) => {
    const body = JSON.stringify([{ biz_id: `${serial}^0`, success: status === 'OK', err_code: status }]);
    return b.panel('smsCallback', { token, source: HOST, body });
  };
  /** Lets time pass, and waits until each message that is then due has had its attempt. */
  const pass = async (ms: number): Promise<void> => {
    scene.skip(ms);
    const busy =
      "SELECT 1 FROM sms_messages WHERE state = 'sending' OR (state = 'waiting' AND due_wall_ms <= ?)";
    await scene.untilTrue(
      'the due messages are tried',
      async () => (await store.query([busy, scene.nowWallMs], 'weak', 5000)).length === 0,
    );
    await scene.tick();
  };
  return { scene, provider, id, startWallMs, report, pass };
}

async function openHttp(t: TestContext, names: Partial<SmsGatewaySettings>, respond = (): string => '') {
  const { url, received } = await serveHttp(t, () => ({ body: respond() }));
  const gateway = { kind: 'http', url: `${url}/?id={id}&to={number}&text={text}`, ...names } as const;
  const scene = await SmsScene.open(t, store, { ...gateway, callbackSources: [HOST] });
  const token = await addCallbackToken(scene.a.admin, 'test');
  const { server } = await panelWith('sms')({
    database: store,
    serve: async (_service, method, params) => await scene.a.business.panelMethods[method]?.(params),
  });
  t.defer(() => server.close());
  const call = async (query: string): Promise<number> =>
    (await server.inject({ url: `/api/sms/callback?token=${token}&${query}`, remoteAddress: HOST }))
      .statusCode;
  return { scene, call, listIds: () => received.map((one) => one.url.searchParams.get('id')) };
}

spec('an SMS that does not arrive', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('raises an alarm while Aliyun refuses the sender name for 40 minutes, and is then sent once', async (t) => {
    const code = 'isv.SMS_SIGNATURE_ILLEGAL';
    const { scene, provider, id, pass } = await openReminders(t, 20, code);
    await scene.untilTrue('all are refused', () => provider.requests >= 20);
    for (let minutes = 0; minutes < 40; minutes += 2.5) await pass(2.5 * MINUTE_MS);
    assert.equal(await listAlarms(scene.site.b), [`smsNotArriving 20/20: ${code}`]);
    const { health, problem } = (await scene.site.b.panel('status')).sms!;
    assert.equal([health, problem, (await scene.read(id)).smsProblem], ['degraded', code, code]);
    assert.ok(provider.requests <= 20 * 13, `${provider.requests} requests flood the provider`);

    provider.code = 'OK';
    await pass(5 * MINUTE_MS);
    await scene.until(id, { sent: 20 });
    await pass(6 * MINUTE_MS);
    assert.equal([provider.accepted.length, new Set(provider.accepted).size], [20, 20]);
    assert.equal([await listAlarms(scene.site.b), (await scene.read(id)).smsProblem], [[], null]);
  });

  it('raises the alarm for a few refusals, however many messages have arrived before them', async (t) => {
    const { scene, provider, id, startWallMs, report, pass } = await openReminders(t, 15);
    await scene.until(id, { sent: 15 });
    for (let serial = 1; serial <= 15; serial += 1) await report(serial, 'OK');
    provider.code = 'isv.SMS_TEMPLATE_ILLEGAL';
    for (let index = 16; index <= 20; index += 1) await scene.book(index, startWallMs);
    await scene.catchUp();
    await scene.until(id, { delivered: 15, queued: 5 });
    await pass(0);
    await pass(3 * MINUTE_MS);
    assert.equal(await listAlarms(scene.site.b), ['smsNotArriving 5/20: isv.SMS_TEMPLATE_ILLEGAL']);
    assert.is((await scene.site.b.panel('status')).sms!.health, 'degraded');
  });

  for (const kind of ['refusal', 'receipt'] as const)
    it(`is checked again after a ${kind}: for a cancellation, an opt-out and the quiet hours`, async (t) => {
      const isRefusal = kind === 'refusal';
      const { scene, provider, id, startWallMs, report, pass } = await openReminders(
        t,
        3,
        isRefusal ? 'isv.SMS_TEMPLATE_ILLEGAL' : 'OK',
      );
      await scene.until(id, isRefusal ? { queued: 3 } : { sent: 3 });
      await pass(0);
      if (!isRefusal) {
        for (const serial of [1, 2, 3]) await report(serial, 'CONTENT_KEYWORD');
        await scene.until(id, { 'waiting undelivered': 3 });
      }
      const before = provider.accepted.length;
      await scene.book(1, startWallMs, 'cancelled');
      await setOptOut(scene.site.a.admin, { number: '13911110002', isOptedOut: true, by: 'test' });
      scene.skipTo(22);
      provider.code = 'OK';
      await scene.catchUp();
      await pass(10 * MINUTE_MS);
      assert.is(provider.accepted.length, before);
      scene.skipTo(8);
      await scene.untilTrue('the retry goes out', () => provider.accepted.length > before);
      await scene.settle();
      assert.equal(provider.accepted.slice(before), ['13911110003']);
    });

  it('fails for good for a reason about its number, and raises the alarm if many do', async (t) => {
    const { scene, provider, id, report, pass } = await openReminders(t, 6);
    await scene.until(id, { sent: 6 });
    for (const serial of [1, 2, 3, 4, 5, 6]) await report(serial, serial === 6 ? 'OK' : 'MOBILE_IN_BLACK');
    await scene.until(id, { 'failed undelivered': 5, delivered: 1 });
    await pass(HOUR_MS);
    assert.is(provider.accepted.length, 6);
    assert.equal(await listAlarms(scene.site.a), ['smsNotArriving 5/6: MOBILE_IN_BLACK']);
  });

  for (const [gateway, refusal, success] of REFUSALS)
    it(`is sent by ${gateway.kind} after ${JSON.stringify(refusal)}`, async (t) => {
      let reply = refusal;
      const { url } = await serveHttp(t, () => reply);
      const scene = await SmsScene.open(t, store, { ...gateway, url }, WORDING);
      await scene.queue([NUMBER]);
      await untilTried(scene, 1);
      reply = { body: success };
      scene.skip(5 * MINUTE_MS);
      await scene.until({ sent: 1 });
    });

  it('is retried over CMPP until it expires, unless the gateway refuses its number', async (t) => {
    const centre = new CmppCentre(3);
    const gateway = { kind: 'cmpp3', host: HOST, port: await centre.listen(t), ...CMPP_LOGIN } as const;
    const scene = await SmsScene.open(t, store, gateway);
    centre.submitResult = 10;
    await scene.queue([NUMBER]);
    await untilTried(scene, 1);
    scene.skip(MINUTE_MS);
    await untilTried(scene, 2);
    scene.skip(HOUR_MS);
    centre.submitResult = 13;
    await scene.queue([NUMBER]);
    await scene.until({ expired: 1, failed: 1 });
  });

  it('is resent once for one failure, however often the receipt is repeated', async (t) => {
    const { scene, call, listIds } = await openHttp(t, {});
    await scene.queue([NUMBER]);
    await scene.until({ sent: 1 });
    await call(`id=${listIds()[0]}&status=16`);
    await scene.until({ waiting: 1 });
    scene.skip(5 * MINUTE_MS);
    await scene.until({ sent: 1 });
    await call(`id=${listIds()[0]}&status=16`);
    await call(`id=${listIds()[1]}&status=1`);
    await scene.until({ delivered: 1 });
    assert.is(listIds().length, 2);
  });

  it("is reported, like a reply, under the HTTP gateway's own names", async (t) => {
    const names = {
      responseIdName: 'msgid',
      replyFromName: 'mobile',
      replyTextName: 'msg',
      receiptIdName: 'sid',
      receiptStatusName: 'stat',
      deliveredStatus: '0',
      failedStatus: '1, 2',
    };
    let serial = 0;
    const { scene, call } = await openHttp(
      t,
      names,
      () => `{"data":{"msgid":2701051000000000000${++serial}}}`,
    );
    assert.is(await call('mobile=13911113001&msg=2'), 200);
    assert.equal(await scene.readReplies(), ['+8613911113001 2']);
    await scene.queue([NUMBER, '13911113002']);
    await scene.until({ sent: 2, received: 1 });
    assert.is(await call('sid=27010510000000000001&stat=3'), 400);
    await call('sid=27010510000000000001&stat=0');
    await call('sid=27010510000000000002&stat=1');
    await scene.until({ delivered: 1, waiting: 1, received: 1 });
  });
});
