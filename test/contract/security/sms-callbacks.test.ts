/** An SMS provider calls back through a public proxy, so every host on the internet has the gateway's address. */
import { once } from 'node:events';
import { addCallbackToken, readSmsSettings } from '#appliance/business/channels/sms/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { CLOUD_ACCOUNT, CLOUD_SIGNATURE, CLOUD_TEMPLATES } from '#ops/tooling/lab/sms/cloud-account.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { HOUR_MS, SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { waitFor } from '#test/support/wait.js';

const [PROXY, DESK] = ['10.20.0.5', '10.30.0.9'];
const NUMBER = '13800138000';
const WAITS = 'PANEL_APPROVAL_REQUIRED';
const SECOND_HALF = 'sms/callback-token/second-half';

let store: StorePort;

async function open(t: TestContext) {
  const { url } = await serveHttp(t, () => ({ body: { Code: 'OK' } }));
  const gateway = { ...CLOUD_ACCOUNT, url, callbackSources: [PROXY] };
  const scene = await SmsScene.open(t, store, gateway, {
    signature: CLOUD_SIGNATURE,
    templates: CLOUD_TEMPLATES,
  });
  const token = await addCallbackToken(scene.a.admin, 'test');
  const panel = await panelWith(
    'sms',
    'approvals',
  )({
    database: store,
    serve: async (_service, method, params) => await scene.a.business.panelMethods[method]?.(params),
  });
  const userOf = async (role: string) => {
    const headers = panel.headers(await panel.logIn([role]));
    /** Returns the code of the error, or else the response. */
    return async (path: string, payload?: object, method?: 'DELETE'): Promise<string> => {
      const request = { method: method ?? (payload ? 'POST' : 'GET'), ...(payload && { payload }) } as const;
      const response = await panel.server.inject({ url: `/api/${path}`, headers, ...request });
      return response.json<{ error?: ErrorBody }>().error?.code ?? response.body;
    };
  };
  const post = (given: string, payload: string | object, remoteAddress = PROXY) =>
    panel.server.inject({ method: 'POST', url: `/api/sms/callback?token=${given}`, payload, remoteAddress });
  /** Returns the HTTP status. */
  const reply = async (given: string, content = '取消预约', remoteAddress = PROXY): Promise<number> =>
    (await post(given, [{ phone_number: NUMBER, content }], remoteAddress)).statusCode;
  const listAlarms = async (): Promise<string[]> =>
    (await panel.live.snapshot()).alarms.flatMap(({ code, params }) =>
      code.startsWith('sms') ? `${code} ${params?.['detail'] ?? ''}`.trim() : [],
    );
  return { scene, gateway, panel, token, userOf, post, reply, listAlarms };
}

const halfIn = (response: string): string => /[0-9a-f]{24,}/.exec(response)?.[0] ?? response;

spec('SMS callbacks behind a proxy', { deadlineMs: 60_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('give an operator no token without a second person', async (t) => {
    const { scene, userOf, reply } = await open(t);
    const response = await (await userOf('operations'))('sms/callback-token', {});
    assert.equal([response, await reply(halfIn(response)), await scene.readReplies()], [WAITS, 404, []]);
  });

  it('show each of the two people half of an approved token, once', async (t) => {
    const { scene, panel, userOf, reply } = await open(t);
    const [operator, approver, other] = [
      await userOf('dutyManager'),
      await userOf('dutyManager'),
      await userOf('dutyManager'),
    ];
    assert.is(await operator('sms/callback-token', {}), WAITS);
    const { approvalId } = panel.identity.options.cache.approvals[0]!;
    await approver(`approvals/${approvalId}/decision`, { decision: 'approve' });
    const first = halfIn(await operator('sms/callback-token', {}));
    assert.match(await approver('sms/settings'), '"secondHalf":"yours"');
    assert.match(await operator('sms/settings'), '"secondHalf":"waiting"');
    for (const user of [operator, other]) assert.is(await user(SECOND_HALF, {}), 'SMS_NO_TOKEN_HALF');
    const second = halfIn(await approver(SECOND_HALF, {}));
    assert.is(await approver(SECOND_HALF, {}), 'SMS_NO_TOKEN_HALF');
    assert.equal([await reply(first), await reply(second), await scene.readReplies()], [404, 404, []]);
    assert.is(await reply(first + second), 200);
    assert.is(await operator('sms/callback-token', {}), WAITS);
    const visible = JSON.stringify([await operator('sms/settings'), panel.store.entries]);
    for (const half of [first, second]) assert.not.match(visible, half);
  });

  it('let no operator search for the token in the response of a gateway that repeats its request', async (t) => {
    const { scene, gateway, userOf } = await open(t);
    const http = { kind: 'http', url: `${gateway.url}/?to={number}&text={text}&dlr={token}` } as const;
    await scene.configure({ gateway: http });
    const { settings, version } = await readSmsSettings(scene.a.admin);
    const probing = { ...settings, version, gateway: { ...http, successText: 'dlr=a' } };
    assert.is(await (await userOf('operations'))('sms/settings', probing), WAITS);
  });

  it('take an emergency reply behind 300 requests with a wrong token, which raise no alarm', async (t) => {
    const { scene, panel, token, reply, listAlarms } = await open(t);
    const flood = Array.from({ length: 300 }, (_, index) => reply(String(index).padStart(48, '0')));
    assert.is(await reply(token, '我爸胸痛昏迷了'), 200);
    assert.equal(new Set(await Promise.all(flood)), new Set([404]));
    assert.equal(await scene.readReplies(), [`+86${NUMBER} 我爸胸痛昏迷了`]);
    assert.is(panel.commands.filter(({ method }) => method === 'smsCallback').length, 1);
    assert.equal(await listAlarms(), []);
  });

  it('reach the business process only a few at a time, and all of them', async (t) => {
    const { scene, panel, token, reply } = await open(t);
    const resumed = new AbortController();
    const held = once(resumed.signal, 'abort').then(() => undefined);
    scene.a.beforeWrite = () => held;
    const passed = (): number => panel.commands.filter(({ method }) => method === 'smsCallback').length;
    const burst = Array.from({ length: 50 }, () => reply(token, '1'));
    await waitFor('the burst has arrived', () => passed() >= 4);
    assert.is(passed(), 4);
    resumed.abort();
    assert.equal(new Set(await Promise.all(burst)), new Set([200]));
  });

  it("are outside the panel's rate limit, which a stranger at the proxy's address can use up", async (t) => {
    const { panel, token } = await open(t);
    const readLeft = async (url: string) =>
      (await panel.server.inject({ url, remoteAddress: PROXY })).headers['x-ratelimit-remaining'];
    const before = Number(await readLeft('/unknown'));
    for (const given of ['wrong', token]) await readLeft(`/api/sms/callback?token=${given}`);
    assert.is(Number(await readLeft('/unknown')), before - 1);
  });

  it('raise an alarm for each way in which the provider is refused, which no stranger hides or prolongs', async (t) => {
    const { scene, panel, token, userOf, post, reply, listAlarms } = await open(t);
    const newer = await addCallbackToken(scene.a.admin, 'test');
    await (
      await userOf('operations')
    )('sms/callback-token/earlier', undefined, 'DELETE');
    const statuses = [await reply(token), await reply(newer, '1', DESK), (await post(newer, '<')).statusCode];
    assert.equal(statuses, [404, 403, 400]);
    const raised = [
      `smsCallbackToken ${PROXY}`,
      `smsCallbackRefused ${DESK}`,
      'smsCallbackFailed SMS_INVALID',
    ];
    await panel.clock.advance(HOUR_MS - 1000);
    await Promise.all([reply('wrong'), reply('wrong', '1', '10.9.9.9'), reply(newer)]);
    assert.equal(await listAlarms(), raised);
    await panel.clock.advance(2000);
    assert.equal(await listAlarms(), []);

    assert.is(await reply(newer.slice(0, 24)), 404);
    scene.a.storeState = 'replicaOnly';
    assert.is.not(await reply(newer), 200);
    assert.equal(await listAlarms(), [`smsCallbackToken ${PROXY}`, 'smsCallbackFailed STORE_CLOSED']);
  });

  it('raise an alarm if receipts stop for a reason that no request shows', async (t) => {
    const { scene, token, post } = await open(t);
    const isRaised = async (): Promise<boolean> => {
      await scene.tick();
      return (await scene.b.panel('status')).alarms.some(({ code }) => code === 'smsNotArriving');
    };
    const numbers = Array.from({ length: 20 }, (_, index) => String(13_900_000_000 + index));
    await scene.queue(numbers, '好的，按不紧急处理。如果选错了或情况加重，请随时回复1。');
    await scene.until({ sent: 20 });
    assert.not(await isRaised());
    scene.skip(16 * 60_000);
    assert.ok(await isRaised());
    const rows = await scene.a.admin.store.read(['SELECT gateway_id FROM sms_submissions']);
    await post(
      token,
      rows.map(({ gateway_id: id }) => ({ biz_id: id, success: true })),
    );
    await scene.until({ delivered: 20 });
    assert.not(await isRaised());
  });
});
