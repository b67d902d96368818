/** Two business processes fetch replies and receipts from the cloud providers. */
import { addCallbackToken, readSmsSettings, readTest } from '#appliance/business/channels/sms/index.js';
import { draftSms } from '#appliance/business/channels/sms/model/sms-draft.js';
import type { SmsGatewaySettings } from '#cluster/schema/sms.js';
import type { StorePort } from '#cluster/store/store-port.js';
import {
  CLOUD_ACCOUNT,
  CLOUD_QUEUES,
  CLOUD_SIGNATURE,
  CLOUD_TEMPLATES,
} from '#ops/tooling/lab/sms/cloud-account.js';
import { CloudSmsProvider } from '#ops/tooling/lab/sms/cloud-sms-provider.js';
import { RealClock } from '#cluster/base/clock.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { notYet, waitFor } from '#test/support/wait.js';

const HOST = '127.0.0.1';
const NUMBER = '13800138000';
const PAIN = '我爸胸痛昏迷了';
const WAIT = { deadlineMs: 30_000, intervalMs: 100 };
const TEXTS = { signature: CLOUD_SIGNATURE, templates: CLOUD_TEMPLATES };

let store: StorePort;

const untilReplies = (scene: SmsScene, count: number) =>
  waitFor(
    `${count} replies are stored`,
    async () => {
      const replies = await scene.readReplies();
      return replies.length >= count ? replies : notYet(replies);
    },
    WAIT,
  );

async function assertDelivered(scene: SmsScene): Promise<void> {
  const { id } = await scene.a.panel('sendSmsNow', { purpose: 'test', ...draftSms(NUMBER, {}, 'flu') });
  await waitFor(
    'the receipt counts',
    async () => (await readTest(scene.b.admin, id)).state === 'delivered',
    WAIT,
  );
}

/** Makes the next three attempts to store a reply fail, on whichever node. */
function failReplies({ a, b }: SmsScene): void {
  let failures = 0;
  a.beforeWrite = b.beforeWrite = (statements) =>
    statements.some(([sql]) => sql.includes("'received'")) && (failures += 1) <= 3
      ? Promise.reject(new Error('the store fails'))
      : undefined;
}

async function openAliyun(t: TestContext, more: Partial<SmsGatewaySettings>) {
  const cloud = new CloudSmsProvider(new RealClock());
  t.defer(() => cloud.close());
  const gateway = { ...CLOUD_ACCOUNT, url: `http://${HOST}:${await cloud.listen(HOST, 0)}`, ...more };
  return { cloud, gateway, scene: await SmsScene.open(t, store, gateway, TEXTS) };
}

/** The entries are those of the examples in Tencent Cloud's command-line tool. Each is given out once. */
async function openTencent(t: TestContext) {
  const phone = { CountryCode: '86', SubscriberNumber: NUMBER, PhoneNumber: `+86${NUMBER}` };
  const queues: Record<string, object[]> = { PullSmsReplyStatus: [], PullSmsSendStatus: [] };
  const provider = { dropsResponse: false };
  const { url, received } = await serveHttp(t, ({ headers }, response) => {
    const action = String(headers['x-tc-action']);
    if (action === 'SendSms') {
      queues['PullSmsSendStatus']!.push({
        ...phone,
        Description: 'DELIVRD',
        ReportStatus: 'SUCCESS',
        SerialNo: '14:19a',
      });
      return { body: { Response: { SendStatusSet: [{ Code: 'Ok', SerialNo: '14:19a' }] } } };
    }
    const entries = queues[action]!.splice(0, 100);
    if (!provider.dropsResponse) return { body: { Response: { [`${action}Set`]: entries } } };
    response.destroy();
    return undefined;
  });
  const gateway = {
    kind: 'tencent',
    account: 'a',
    secret: 's',
    appId: '1400',
    region: 'ap-guangzhou',
  } as const;
  const scene = await SmsScene.open(t, store, { ...gateway, url, isFetched: true }, TEXTS);
  const reply = (text: string): void =>
    void queues['PullSmsReplyStatus']!.push({ ...phone, ReplyContent: text, ReplyTime: 1_620_734_188 });
  return { scene, provider, received, reply };
}

async function untilAlarm({ a }: SmsScene, wanted: string) {
  const find = async () => {
    a.clock.skipMs(30_000);
    return (await a.panel('status')).alarms.find(({ code }) => code === wanted) ?? notYet('no alarm');
  };
  return waitFor(`${wanted} is raised`, find, { ...WAIT, intervalMs: 500 });
}

spec('fetched SMS replies and receipts', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it("replace Aliyun's callbacks, and leave its queue only once they are stored", async (t) => {
    const { cloud, gateway, scene } = await openAliyun(t, { callbackSources: [HOST] });
    const token = await addCallbackToken(scene.a.admin, 'test');
    await assertRejects(scene.configure({ gateway: { ...gateway, isFetched: true } }), /replyQueue/);
    await scene.configure({ gateway: { ...gateway, isFetched: true, ...CLOUD_QUEUES } });
    await assertRejects(scene.a.panel('smsCallback', { token, source: HOST, body: '[]' }), /token is wrong/);
    await assertRejects(addCallbackToken(scene.a.admin, 'test'), /needs a gateway/);
    assert.ok((await readSmsSettings(scene.a.admin)).abilities.includes('emergencyAdvice'));
    await assertDelivered(scene);
    failReplies(scene);
    await cloud.smsReply({ from: NUMBER, text: PAIN });
    assert.equal(await untilReplies(scene, 1), [`+86${NUMBER} ${PAIN}`]);
    await waitFor('the queues are empty', () => cloud.queues.size === 0, WAIT);
    cloud.queues.add('replyQueue', { unknown: 'format' });
    scene.a.isServing = false;
    await cloud.smsReply({ from: NUMBER, text: '2' });
    assert.is((await untilReplies(scene, 2)).length, 2);
    await waitFor('only the unreadable message is left', () => cloud.queues.size === 1, WAIT);
  });

  it('raise an alarm while they cannot be fetched', async (t) => {
    const { scene } = await openAliyun(t, { isFetched: true, ...CLOUD_QUEUES, replyQueue: 'Mistyped' });
    assert.is((await untilAlarm(scene, 'smsFetchFailing')).detail, 'replies: HTTP 404 QueueNotExist');
  });

  it('of Tencent Cloud, which gives them out once, are kept until the store takes them', async (t) => {
    const { scene, received, reply } = await openTencent(t);
    await assertDelivered(scene);
    failReplies(scene);
    reply(PAIN);
    assert.equal(await untilReplies(scene, 1), [`+86${NUMBER} ${PAIN}`]);
    assert.equal(
      JSON.parse(
        String(received.find(({ headers }) => headers['x-tc-action'] === 'PullSmsReplyStatus')?.body),
      ),
      { Limit: 100, SmsSdkAppId: '1400' },
    );
  });

  it('stay with Tencent Cloud while the store has no leader, and raise an alarm if a response is lost', async (t) => {
    const { scene, provider, received } = await openTencent(t);
    scene.a.storeState = scene.b.storeState = 'replicaOnly';
    await untilAlarm(scene, 'smsFetchFailing');
    const { length } = received;
    await scene.a.clock.sleep(1500);
    assert.is(received.length, length);
    provider.dropsResponse = true;
    scene.a.storeState = 'up';
    await untilAlarm(scene, 'smsRepliesLost');
  });
});
