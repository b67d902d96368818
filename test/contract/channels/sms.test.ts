/** SMS on a test store, with two nodes and an SMS centre that fails in every way. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import {
  countMessages,
  getMessageText,
  listMessages,
  readSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import smpp from 'smpp';
import type { StorePort } from '#cluster/store/store-port.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { DEMO_SMS_LOGIN } from '#ops/tooling/lab/sms/sms-centre-contract.js';
import { HOUR_MS, LONG_TEXT, SmsScene } from '#test/support/business/sms-scene.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const NUMBER = '13800138000';
const MINUTE_MS = 60_000;
const numbers = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => String(13_911_110_500 + index));

let store: StorePort;

async function open(t: TestContext, more: Partial<SmsSettings> = {}) {
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());
  const gateway = {
    kind: 'smpp',
    host: HOST,
    port: await centre.listen(HOST, 0),
    ...DEMO_SMS_LOGIN,
  } as const;
  const scene = await SmsScene.open(t, store, gateway, more);
  for (const node of [scene.a, scene.b])
    await waitFor('the node is bound', async () => (await node.panel('status')).sms?.health === 'up');
  return { centre, scene, gateway };
}

spec('SMS', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('sends and receives a long text, reports receipts, and stores nothing in clear', async (t) => {
    const { centre, scene } = await open(t);
    await scene.queue([NUMBER, '13900000404'], LONG_TEXT);
    await centre.smsReply({ from: `86${NUMBER}`, text: LONG_TEXT });
    await scene.until({ delivered: 1, failed: 1, received: 1 });
    assert.equal(centre.smsReceived().find(({ to }) => to === NUMBER)?.text, LONG_TEXT);
    assert.equal(await scene.readReplies(), [`+86${NUMBER} ${LONG_TEXT}`]);
    assert.is((await listMessages(scene.b.admin, { number: '13900000404' }))[0]?.problem, 'UNDELIV');
    for (const table of [
      'sms_messages',
      'sms_submissions',
      'sms_parts',
      "config_versions WHERE kind = 'sms'",
    ])
      assert.not.match(
        JSON.stringify(await store.query([`SELECT * FROM ${table}`], 'weak', 5000)),
        /13800138000|复诊|"demo"/,
      );
  });

  it('sends a message once for each key, and refuses a bad one with the field', async (t) => {
    const { centre, scene } = await open(t, { signature: '示范医院' });
    const values = ['date', 'time', 'department'].map((name) => ({ name, value: `{time}${name}` }));
    const message = { key: 'k', number: NUMBER, templateId: 'appointment', values };
    const queue = (change: object) =>
      scene.b.panel('queueSms', {
        purpose: 'notice',
        validMs: HOUR_MS,
        messages: [{ ...message, ...change }],
      });
    await Promise.all([queue({}), queue({})]);
    await scene.until({ delivered: 1 });
    await queue({});
    await assertRejects(queue({ number: '65129000' }), /"number"/);
    await assertRejects(queue({ values: [] }), /"values.date"/);
    await assertRejects(queue({ templateId: 'none' }), /"templateId"/);
    await scene.until({ delivered: 1 });
    assert.match(
      centre
        .smsReceived()
        .map(({ text }) => text)
        .join(),
      /^【示范医院】您预约了\{time\}date [^,]*$/,
    );
  });

  it('honours TD, also for waiting messages, but still sends a one-time code', async (t) => {
    const { centre, scene } = await open(t);
    await centre.setSmsMode({ mode: 'throttled' });
    await scene.queue([NUMBER]);
    await centre.smsReply({ from: NUMBER, text: ' ｔd。' });
    await scene.until({ optedOut: 1, received: 1 });
    await centre.setSmsMode({ mode: 'up' });
    await scene.queue([NUMBER]);
    await scene.queue([NUMBER], '验证码 123456', 'code');
    await scene.until({ optedOut: 2, received: 1, delivered: 1 });
    const [code] = await listMessages(scene.a.admin, { state: 'delivered' });
    assert.is(await getMessageText(scene.a.admin, code!.id), '验证码 ******');
    await centre.smsReply({ from: NUMBER, text: 'DY' });
    await scene.until({ optedOut: 2, received: 2, delivered: 1 });
    await scene.queue([NUMBER]);
    await scene.until({ optedOut: 2, received: 2, delivered: 2 });
  });

  it('keeps to the daily limit of a number, and to the rate of the site with both nodes sending', async (t) => {
    const { scene } = await open(t, { perNumberPerDay: 2, perSecond: 10 });
    await scene.queue([NUMBER, NUMBER, NUMBER, ...numbers(28)], '请按时复诊', 'notice');
    await scene.until({ delivered: 30, limited: 1 });
    const sql = `SELECT MAX((SELECT COUNT(*) FROM sms_messages o WHERE o.claimed_wall_ms - m.claimed_wall_ms BETWEEN 0 AND 999)) AS most
      FROM sms_messages m WHERE attempts > 0`;
    assert.equal(await store.query([sql], 'weak', 5000), [{ most: 10 }]);
  });

  it('keeps a backlog while the centre is down, sends urgent messages first, and lets old ones expire', async (t) => {
    const { centre, scene } = await open(t, { perSecond: 1 });
    await centre.setSmsMode({ mode: 'down' });
    await waitFor('the failure is noticed', () =>
      scene.tick().then(async () => (await scene.a.panel('status')).sms?.health === 'down'),
    );
    await scene.queue([NUMBER], 'old');
    scene.skip(HOUR_MS);
    await scene.queue([NUMBER], 'reminder');
    await scene.queue([NUMBER], 'code', 'code');
    await scene.until({ expired: 1, waiting: 2 });
    await scene.tick();
    assert.is((await scene.b.panel('status')).sms?.waiting, 2);
    await centre.setSmsMode({ mode: 'up' });
    await scene.until({ expired: 1, delivered: 2 });
    assert.equal(
      centre.smsReceived().map(({ text }) => text),
      ['code', 'reminder'],
    );
  });

  it('never repeats a message whose response was lost', async (t) => {
    const { centre, scene } = await open(t);
    await centre.setSmsMode({ mode: 'hung' });
    await scene.queue([NUMBER]);
    await waitFor('the centre has it', () => centre.smsReceived().length === 1);
    await centre.setSmsMode({ mode: 'down' });
    await centre.setSmsMode({ mode: 'up' });
    scene.skip(10 * MINUTE_MS);
    await scene.queue(numbers(1));
    await scene.until({ unknown: 1, delivered: 1 });
    assert.is(centre.smsReceived().length, 2);
  });

  it('contacts nobody twice when a node fails in the middle of 500 messages', async (t) => {
    const { centre, scene } = await open(t);
    await scene.queue(numbers(500));
    await waitFor('sending has begun', () => centre.smsReceived().length > 60, { intervalMs: 1 });
    scene.a.storeState = 'lost';
    await scene.a.business.stop();
    const readCounts = () => scene.b.tick().then(() => countMessages(scene.b.admin, 0));
    const slow = { deadlineMs: 30_000, intervalMs: 200 };
    await waitFor('node B has sent the rest', async () => ((await readCounts()).delivered ?? 0) >= 450, slow);
    scene.skip(3 * MINUTE_MS);
    const {
      delivered = 0,
      unknown = 0,
      sent = 0,
    } = await waitFor(
      'every claim has ended',
      async () => readCounts().then((counts) => (counts.sending ?? counts.waiting) === undefined && counts),
      slow,
    );
    assert.ok(
      delivered + unknown + sent === 500 && unknown <= 50,
      JSON.stringify({ delivered, unknown, sent }),
    );
    const recipients = centre.smsReceived().map(({ to }) => to);
    assert.is(new Set(recipients).size, recipients.length);
    assert.ok(recipients.length >= 500 - unknown);
  });

  it('sends an alert without a store leader and from a DR node on standby, but no queued message', async (t) => {
    const { centre, scene } = await open(t);
    for (const node of [scene.a, scene.b]) node.isServing = false;
    await scene.tick();
    await scene.queue([NUMBER]);
    scene.b.storeState = 'replicaOnly';
    const values = [{ name: 'text', value: '主站点故障' }];
    assert.is(
      (await scene.b.panel('sendSmsNow', { purpose: 'alert', number: NUMBER, values })).state,
      'sent',
    );
    await scene.until({ waiting: 1 });
    assert.equal(centre.smsReceived(), [{ to: NUMBER, text: '主站点故障' }]);
  });

  it('explains a wrong password and a server that does not speak SMPP, and never moves the secret', async (t) => {
    const { scene, gateway } = await open(t);
    const test = async () =>
      (
        await scene.a.panel('sendSmsNow', {
          purpose: 'test',
          number: NUMBER,
          values: [{ name: 'text', value: 'x' }],
        })
      ).problem;
    await scene.configure({ gateway: { ...gateway, secret: 'wrong' } });
    assert.is(await test(), 'the login was refused: ESME_RINVPASWD');
    const server = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .resume()
        .end('HTTP/1.1 400 Bad Request\r\n\r\n'),
    );
    t.defer(() => void server.close());
    await once(server.listen(0, HOST), 'listening');
    const moved = {
      kind: 'smpp',
      host: HOST,
      port: (server.address() as AddressInfo).port,
      account: 'x',
    } as const;
    await assertRejects(scene.configure({ gateway: moved }), /gateway.secret/);
    await scene.configure({ gateway: { ...moved, secret: 'x' } });
    assert.match((await test()) ?? '', 'the response is not SMPP');
    assert.is((await readSmsSettings(scene.a.admin)).settings.gateway.secret, undefined);
  });

  it("gets the receipts that the lab's SMS centre has sent to a node without power", async (t) => {
    const { centre, scene, gateway } = await open(t);
    const dead = connect(gateway.port, HOST).on('error', () => undefined);
    t.defer(() => void dead.destroy());
    const bind = new smpp.PDU('bind_transceiver', {
      system_id: gateway.account,
      password: gateway.secret,
      sequence_number: 1,
    });
    dead.write((bind as unknown as { toBuffer(): Buffer }).toBuffer());
    await once(dead, 'data');
    await Promise.all([once(dead, 'data'), scene.queue(numbers(60))]);
    await scene.until({ delivered: 60 });
    assert.is(centre.smsReceived().length, 60);
  });
});
