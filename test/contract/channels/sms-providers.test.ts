/** Each provider's sending, receipts and replies, through the real routes and two business processes. */
import { createHash } from 'node:crypto';
import {
  addCallbackToken,
  listMessages,
  readSmsSettings,
  readTest,
  saveSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import { dayOf } from '#cluster/base/calendar.js';
import type { SmsGatewaySettings, SmsSettings } from '#cluster/schema/sms.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CLOUD_ACCOUNT, CLOUD_TEMPLATES } from '#ops/tooling/lab/sms/cloud-account.js';
import { CloudSmsProvider } from '#ops/tooling/lab/sms/cloud-sms-provider.js';
import type { BusinessNode } from '#test/support/business/business-node.js';
import { CampaignScene } from '#test/support/business/campaign-scene.js';
import { CMPP_LOGIN, CmppCentre } from '#test/support/business/cmpp-centre.js';
import { HOUR_MS, LONG_TEXT, SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const [NUMBER, UNREACHABLE] = ['13800138000', '13800130404'];
const PAIN = '胸口疼得厉害';
const GBK_PAIN = Buffer.from('d0d8cdb4', 'hex');
const REMINDER = { smsText: '您预约了{date} {time}的门诊，请提前15分钟到院。退订回TD', asksAnswer: true };
/** The example in China Mobile's interface document. */
const MAS = {
  kind: 'mas',
  enterpriseName: '政企分公司测试',
  account: 'demo0',
  secret: '123qwe',
  signCode: 'DWItALe3A',
} as const;

interface Dialect {
  readonly gateway: SmsGatewaySettings;
  readonly accept: (id: string) => object;
  readonly receipt: (id: string, number: string, isDelivered: boolean) => object;
  /** @param serial Tells two replies with the same text apart. */
  readonly reply: (serial: number) => string;
  readonly acknowledgement: object;
}

const DIALECTS: readonly Dialect[] = [
  {
    gateway: CLOUD_ACCOUNT,
    accept: (id) => ({ Code: 'OK', BizId: `${id}^0` }),
    receipt: (id, number, success) => [
      { phone_number: number, biz_id: `${id}^0`, success, err_code: success ? 'DELIVERED' : 'MK:0001' },
    ],
    reply: (serial) =>
      `[null,{"phone_number":"${NUMBER}","content":"${PAIN}","sequence_id":${serial}234567890123456789}]`,
    acknowledgement: { code: 0, msg: '接收成功' },
  },
  {
    gateway: { kind: 'tencent', account: 'a', secret: 's', appId: '1400', region: 'ap-guangzhou' },
    accept: (id) => ({ Response: { SendStatusSet: [{ Code: 'Ok', SerialNo: `2028:${id}` }] } }),
    receipt: (id, mobile, isDelivered) => [
      {
        nationcode: '86',
        mobile,
        sid: `2028:${id}`,
        report_status: isDelivered ? 'SUCCESS' : 'FAIL',
        errmsg: isDelivered ? 'DELIVRD' : 'MK:0001',
      },
    ],
    reply: (time) => JSON.stringify({ nationcode: '86', mobile: NUMBER, text: PAIN, time }),
    acknowledgement: { result: 0, errmsg: 'OK' },
  },
  {
    gateway: MAS,
    accept: (msgGroup) => ({ rspcod: 'success', msgGroup, success: true }),
    receipt: (msgGroup, mobile, isDelivered) => ({
      mobile,
      msgGroup,
      reportStatus: 'CM:0000',
      errorCode: isDelivered ? 'DELIVRD' : 'MK:0001',
    }),
    reply: (serial) =>
      JSON.stringify({ mobile: NUMBER, smsContent: PAIN, sendTime: `2027-01-01 10:00:0${serial}` }),
    acknowledgement: { success: true },
  },
  {
    gateway: { kind: 'http', body: 'id={id}&to={number}&text={text}' },
    accept: () => ({}),
    receipt: (id, _number, isDelivered) => ({ id, status: isDelivered ? 1 : 'MK:0001' }),
    reply: (serial) => `id=${serial}&from=${NUMBER}&text=${encodeURIComponent(PAIN)}`,
    acknowledgement: { done: true },
  },
];

let store: StorePort;
let panel: OpenedPanel;
let panelUrl: string;
/** The node whose panel gets the callbacks. */
let node: BusinessNode;

async function openPanelOf(t: TestContext, chosen: BusinessNode): Promise<void> {
  node = chosen;
  const opened = await panelWith('sms')({
    database: store,
    serve: async (_service, method, params) => await chosen.business.panelMethods[method]?.(params),
  });
  [panel, panelUrl] = [opened, await opened.server.listen({ host: HOST, port: 0 })];
  t.defer(() => opened.server.close());
}

function post(token: string, payload: string | object, remoteAddress = HOST) {
  return panel.server.inject({
    method: 'POST',
    url: `/api/sms/callback?token=${token}`,
    payload,
    remoteAddress,
  });
}

const sendTest = ({ a }: SmsScene, values: Record<string, string> = { text: 'x' }, templateId?: string) =>
  a.panel('sendSmsNow', { purpose: 'test', ...draftSms(NUMBER, values, templateId) });

async function openCampaigns(t: TestContext) {
  const scene = await CampaignScene.open(t, store);
  await openPanelOf(t, scene.site.b);
  scene.skipTo(14);
  const configure = async (change: Partial<SmsSettings>): Promise<void> => {
    const { settings, version } = await readSmsSettings(node.admin);
    await saveSmsSettings(node.admin, { settings: { ...settings, ...change }, version, by: 'test' });
    await scene.site.a.panel('reloadSettings');
    await scene.tick();
  };
  const cloud = new CloudSmsProvider(node.clock);
  t.defer(() => cloud.close());
  const gateway = {
    ...CLOUD_ACCOUNT,
    url: `http://${HOST}:${await cloud.listen(HOST, 0)}`,
    callbackSources: [HOST],
  };
  const makeToken = async (): Promise<string> => {
    const token = await addCallbackToken(node.admin, 'test');
    cloud.callbackUrls = [`${panelUrl}/api/sms/callback?token=${token}`];
    await scene.site.a.panel('reloadSettings');
    return token;
  };
  return {
    scene,
    cloud,
    configure,
    makeToken,
    useCloud: () => configure({ gateway, templates: CLOUD_TEMPLATES }),
  };
}

spec('SMS providers', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 60_000 }, async (t) => {
    store = await openTestStore(t);
  });

  for (const { gateway, accept, receipt, reply, acknowledgement } of DIALECTS)
    it(`counts the receipts of ${gateway.kind}, and stores each authenticated reply once`, async (t) => {
      const ids = new Map<string, string>();
      const { url } = await serveHttp(t, ({ body }) => {
        const id = new URLSearchParams(String(body)).get('id') ?? `010110000000000123456${ids.size}`;
        ids.set(ids.size === 0 ? NUMBER : UNREACHABLE, id);
        return { body: accept(id) };
      });
      const templates = [{ id: 'visit', name: 'visit', text: '请按时复诊', providerId: '1' }];
      const scene = await SmsScene.open(
        t,
        store,
        { ...gateway, url, callbackSources: [HOST] },
        { signature: '示范医院', templates },
      );
      await openPanelOf(t, scene.b);
      const token = await addCallbackToken(node.admin, 'test');
      const test = await sendTest(scene, {}, 'visit');
      await scene.queue([UNREACHABLE]);
      await scene.until({ sent: 2 });
      assert.equal(await readTest(node.admin, test.id), { state: 'sent', problem: null, reply: null });

      const refused = [
        await post('wrong', reply(3)),
        await post(token, reply(3), '10.30.0.9'),
        await post(token, '<html>'),
        await post(token, reply(3).padEnd(600_000)),
      ];
      assert.equal(
        refused.map(({ statusCode }) => statusCode),
        [404, 403, 400, 400],
      );
      for (const [number, id] of ids)
        assert.equal((await post(token, receipt(id, number, number === NUMBER))).json(), acknowledgement);
      for (const serial of [1, 1, 2])
        assert.equal((await post(token, reply(serial))).json(), acknowledgement);
      assert.equal(await scene.readReplies(), [`+86${NUMBER} ${PAIN}`, `+86${NUMBER} ${PAIN}`]);
      await waitFor('both receipts count', async () => {
        const [failed] = await listMessages(node.admin, { number: UNREACHABLE });
        await scene.tick();
        return failed?.problem === 'MK:0001' && (await readTest(node.admin, test.id)).state === 'delivered';
      });
      assert.is(
        (await readTest(node.admin, test.id)).reply?.text,
        null,
        "an operator reads a patient's words",
      );
    });

  it('signs for 云MAS as its document does, with and without a template, and waits after a wrong password', async (t) => {
    let rspcod = 'success';
    const { url, received } = await serveHttp(t, () => ({ body: { rspcod, msgGroup: '1' } }));
    const templates = [
      { id: 'visit', name: 'visit', text: '{date} {time}复诊', providerId: 'T1' },
      { id: 'fixed', name: 'fixed', text: '请复诊', providerId: 'T2' },
    ];
    const scene = await SmsScene.open(t, store, { ...MAS, url }, { signature: '示范医院', templates });
    await sendTest(scene, { text: '移动改变生活。' });
    await scene.configure({ gateway: { ...MAS, url: `${url}/sms/submit`, extension: '06' } });
    await sendTest(scene, { time: '9点', date: '明天' }, 'visit');
    await sendTest(scene, {}, 'fixed');
    const common = { ecName: '政企分公司测试', apId: 'demo0', mobiles: NUMBER, sign: 'DWItALe3A' };
    const templated = (templateId: string, params: string) => {
      const mac = createHash('md5')
        .update(`政企分公司测试demo0123qwe${templateId}${NUMBER}${params}DWItALe3A06`)
        .digest('hex');
      return ['/sms/tmpsubmit', { ...common, templateId, params, addSerial: '06', mac }];
    };
    assert.equal(
      received.map((one): unknown => [
        one.url.pathname,
        JSON.parse(String(Buffer.from(String(one.body), 'base64'))),
      ]),
      [
        [
          '/sms/norsubmit',
          { ...common, content: '移动改变生活。', addSerial: '', mac: '7997ddb079db2155b517b21b2a812370' },
        ],
        templated('T1', '["明天","9点"]'),
        templated('T2', '[""]'),
      ],
    );
    rspcod = 'IllegalMac';
    await scene.queue([NUMBER]);
    await waitFor('it waits', async () => {
      await scene.tick();
      return (await listMessages(scene.a.admin, { state: 'waiting' }))[0]?.problem === rspcod;
    });
  });

  it('reads a callback in GBK, and ends the tokens of a replaced provider', async (t) => {
    const common = { url: `http://${HOST}:9`, callbackSources: [HOST] };
    const scene = await SmsScene.open(t, store, { ...MAS, ...common }, { signature: '示范医院' });
    await openPanelOf(t, scene.a);
    const token = await addCallbackToken(node.admin, 'test');
    await post(
      token,
      Buffer.concat([Buffer.from(`{"mobile":"${NUMBER}","smsContent":"`), GBK_PAIN, Buffer.from('"}')]),
    );
    assert.equal(await scene.readReplies(), [`+86${NUMBER} 胸痛`]);
    await scene.configure({ gateway: { ...CLOUD_ACCOUNT, ...common } });
    assert.is((await post(token, [])).statusCode, 404);
    assert.equal((await readSmsSettings(node.admin)).abilities, []);
  });

  for (const version of [2, 3] as const)
    it(`sends and receives over CMPP ${version}, and explains a refusal`, async (t) => {
      const centre = new CmppCentre(version);
      const gateway = {
        kind: `cmpp${version}`,
        host: HOST,
        port: await centre.listen(t),
        ...CMPP_LOGIN,
      } as const;
      const scene = await SmsScene.open(t, store, gateway);
      await scene.queue([NUMBER, UNREACHABLE], LONG_TEXT);
      await scene.until({ delivered: 1, failed: 1 });
      assert.is(centre.parts.flatMap(([to, text]) => (to === NUMBER ? text : [])).join(''), LONG_TEXT);

      centre.submitResult = 13;
      assert.is((await sendTest(scene)).problem, 'CMPP result 13');
      centre.send(5, Buffer.alloc(30));
      for (const id of [7, 7]) centre.deliver(`86${NUMBER}`, GBK_PAIN, { id, format: 15 });
      for (const [position, text] of [
        [2, '空腹吗'],
        [1, '需要'],
      ] as const)
        centre.deliver(
          NUMBER,
          Buffer.concat([Buffer.of(5, 0, 3, 9, 2, position), Buffer.from(text, 'utf16le').swap16()]),
          { udhi: 1 },
        );
      centre.send(8, Buffer.alloc(0));
      await waitFor('every request is answered', () => centre.results.length === centre.parts.length + 6);
      assert.equal(centre.results.filter(Boolean), [1]);
      assert.equal((await scene.readReplies()).toSorted(), [`+86${NUMBER} 胸痛`, `+86${NUMBER} 需要空腹吗`]);

      await scene.configure({ gateway: { ...gateway, secret: 'wrong' } });
      assert.is((await sendTest(scene)).problem, 'the login was refused: wrong password');
      await scene.configure({ gateway: { ...gateway, kind: version === 2 ? 'cmpp3' : 'cmpp2' } });
      assert.match((await sendTest(scene)).problem ?? '', 'does not speak CMPP');
      await assertRejects(
        scene.configure({ gateway: { ...gateway, account: '1234567' } }),
        /gateway.account/,
      );
    });

  it('reminds, confirms, triages and cancels through a strict cloud provider, once replies can arrive', async (t) => {
    const { scene, cloud, useCloud, makeToken } = await openCampaigns(t);
    const startWallMs = scene.nowWallMs + 19 * HOUR_MS;
    const untilSent = (number: string, part: string) =>
      scene.untilTrue(part, () =>
        cloud.smsReceived().some(({ to, text }) => to === number && text.includes(part)),
      );
    await useCloud();
    for (const index of [1, 404, 3001]) await scene.book(index, startWallMs);
    await assertRejects(scene.start(REMINDER), /asksAnswer/);
    await assertRejects(scene.start({ templateId: 'reminder' }), /templateId/);
    const token = await makeToken();
    await assertRejects(scene.start({ smsText: '未经审核的内容' }), /templateId/);
    const id = await scene.start(REMINDER);
    await scene.until(id, { delivered: 2, 'failed undelivered': 1 });

    await post(token, [{ phone_number: '13911113001', content: PAIN }]);
    await untilSent('13911113001', '请立即拨打120。');
    const emergencies = 'SELECT 1 FROM conversations WHERE emergency_wall_ms IS NOT NULL';
    assert.is((await store.query([emergencies], 'weak', 5000)).length, 1);
    await cloud.smsReply({ from: '13911110001', text: '1' });
    await untilSent('13911110001', '请按时就诊');
    const written = "SELECT 1 FROM his_outbox WHERE state = 'done'";
    await scene.untilTrue(
      'the HIS knows',
      async () => (await store.query([written], 'weak', 5000)).length > 0,
    );
    scene.skip(5000);
    await scene.book(1, startWallMs, 'cancelled');
    await scene.catchUp();
    await untilSent('13911110001', '09:00的门诊已取消');
  });

  it('starts no campaign without a template for corrections, and has the staff tell the changes of a running one', async (t) => {
    const { scene, cloud, configure, useCloud, makeToken } = await openCampaigns(t);
    const startWallMs = scene.nowWallMs + 19 * HOUR_MS;
    const untilTickets = (count: number) =>
      scene.untilTrue(`there are ${count} tickets`, async () => {
        await scene.catchUp();
        return (await store.query(['SELECT 1 FROM tickets'], 'weak', 5000)).length === count;
      });
    await store.execute([['DELETE FROM tickets']], 5000);
    await useCloud();
    await makeToken();
    await scene.book(1, startWallMs);
    const [id, draft] = [await scene.start(REMINDER), await scene.create(REMINDER)];
    await scene.until(id, { delivered: 1 });
    // Release 1.3 has started campaigns with these templates.
    await configure({ templates: CLOUD_TEMPLATES.filter(({ id }) => id === 'reminder') });
    await assertRejects(scene.create(REMINDER), /templateId/);
    await assertRejects(scene.control(draft, 'start'), /templateId/);
    assert.is((await scene.read(id)).obstacle, 'noCorrection');
    await scene.control(id, 'pause');
    await scene.control(id, 'resume');
    await scene.book(2, startWallMs);
    await scene.book(1, startWallMs + HOUR_MS);
    await scene.catchUp();
    await scene.until(id, { delivered: 2, 'failed invalidMessage': 1 });
    await untilTickets(1);
    await scene.book(2, startWallMs, 'cancelled');
    await scene.catchUp();
    await scene.until(id, { delivered: 2, 'failed invalidMessage': 2 });
    await untilTickets(2);
    assert.is(cloud.smsReceived().length, 2);
  });

  it('holds a running campaign whose template asks for a reply, with an alarm, until replies can arrive', async (t) => {
    const { scene, cloud, configure, useCloud, makeToken } = await openCampaigns(t);
    const hasAlarm = async () =>
      (await node.panel('status')).alarms.some(({ code }) => code === 'campaignSmsBlocked');
    await configure({ templates: CLOUD_TEMPLATES });
    const id = await scene.start({ templateId: 'reminder' });
    await useCloud();
    await scene.book(1, scene.nowWallMs + 19 * HOUR_MS);
    await scene.catchUp();
    await scene.untilTrue('there is an alarm', hasAlarm);
    await scene.until(id, { waiting: 1 });
    assert.equal(cloud.smsReceived(), []);
    assert.is((await scene.read(id)).obstacle, 'noReplies');
    await makeToken();
    await scene.until(id, { delivered: 1 });
    await scene.untilTrue('the alarm has ended', async () => !(await hasAlarm()));
  });

  it('asks for no reply in a reminder, a clinic cancellation or a notice if the account receives none', async (t) => {
    const { scene, configure } = await openCampaigns(t);
    const startWallMs = scene.nowWallMs + 19 * HOUR_MS;
    await scene.start(REMINDER);
    await configure({ gateway: { ...(await readSmsSettings(node.admin)).settings.gateway, isOneWay: true } });
    await scene.book(1, startWallMs);
    await scene.feed({ kind: 'appointment', patientId: 'P1', appointment: { id: 'A1', doctor: '陈甲' } });
    await scene.catchUp();
    await scene.untilSms('13911110001', /到院。退订请致电医院$/);
    const session = {
      day: dayOf(startWallMs, 'Asia/Shanghai'),
      part: 'morning',
      departmentCode: 'CARD',
      doctor: '陈甲',
    } as const;
    await node.panel('cancelClinic', {
      session,
      includesCancelled: true,
      waitMinutes: 600,
      callsAtNight: true,
      by: 'test',
    });
    await scene.untilSms('13911110001', /停诊.*需要改约请致电医院。$/);

    const messages = [{ key: 'k', ...draftSms(NUMBER, { text: '参加请回复Y' }) }];
    const notice = { purpose: 'notice', validMs: HOUR_MS, messages } as const;
    await assertRejects(
      node.panel('queueSms', { ...notice, author: { accountId: 'a', isApiClient: false } }),
      /templateId/,
    );
    await node.panel('queueSms', notice);
    await scene.untilTrue(
      'it is held back',
      async () => (await listMessages(node.admin, { state: 'waiting' }))[0]?.problem === 'noReplies',
    );
    assert.not.match(JSON.stringify(scene.centre.smsReceived()), '回复');
  });
});
