/** One person tries to send SMS abroad or to many patients, and to forge a reply, with the real routes and business process. */
import { createHash, randomUUID } from 'node:crypto';
import { addCallbackToken, readSmsSettings } from '#appliance/business/channels/sms/index.js';
import { readSurgePlan } from '#appliance/business/channels/surge/index.js';
import { readSurveySettings } from '#appliance/business/channels/programmes/index.js';
import { ProvenSettings } from '#cluster/store/config/proven-settings.js';
import { Store } from '#cluster/store/store.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { SmsScene } from '#test/support/business/sms-scene.js';
import { serveHttp } from '#test/support/business/web-adapters.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { BASE_SETTINGS } from '#test/support/pki/signing-peers.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const WAITS = 'PANEL_APPROVAL_REQUIRED';
const [HOME, ABROAD] = ['13800138000', '+447700900123'];
const [GATEWAY, DESK] = ['10.20.0.5', '10.30.0.9'];
const patient = (index: number): string => String(13_900_000_000 + index);

let store: StorePort;

async function open(t: TestContext) {
  const gateway = await serveHttp(t, () => ({}));
  const url = `${gateway.url}/send?to={number}&text={text}`;
  const scene = await SmsScene.open(t, store, { kind: 'http', url });
  const panel = await openPanel({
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
  const operator = await userOf('dutyManager');
  const save = async (changes: object): Promise<string> => {
    const { settings, version } = await readSmsSettings(scene.a.admin);
    return operator('sms/settings', { ...settings, ...changes, version });
  };
  const withSecondPerson = async (send: () => Promise<string>): Promise<void> => {
    assert.is(await send(), WAITS);
    await approvePending(panel);
    assert.match(await send(), /^\{/);
  };
  return {
    scene,
    panel,
    url,
    userOf,
    operator,
    save,
    withSecondPerson,
    listSent: (name: string) => gateway.received.map((one) => one.url.searchParams.get(name)),
    listRefused: () =>
      panel.store.entries
        .filter(({ action, outcome }) => action.startsWith('sms') && outcome === 'refused')
        .map(({ action, detail }) => `${action} ${detail['why']}`),
    makeToken: () => addCallbackToken(scene.a.admin, 'test'),
    /** Returns the HTTP status. */
    reply: async (token: string, remoteAddress: string, from = HOME): Promise<number> => {
      const query = { token, from, text: '2' };
      const headers = { 'x-forwarded-for': GATEWAY };
      return (await panel.server.inject({ url: '/api/sms/callback', query, remoteAddress, headers }))
        .statusCode;
    },
  };
}

const notice = (number: string, values: object = { text: '请复诊' }, templateId?: string) => ({
  key: randomUUID(),
  number,
  values,
  templateId,
});

/** Stores settings as an upgraded site may have them. @returns The callback token, which every operator could read. */
async function saveExposedToken({ a }: SmsScene, url: string, callbackSources?: string[]): Promise<string> {
  const callbackToken = createHash('sha1').update(url).digest('hex');
  const { templates } = (await readSmsSettings(a.admin)).settings;
  const gateway = { kind: 'http', url: `${url}&dlr=${callbackToken}`, callbackSources };
  const settings = { isEnabled: true, gateway, perSecond: 500, perNumberPerDay: 10, templates };
  await new ProvenSettings(new Store(store, a.clock).configVersions, dataKey).change(
    'sms',
    async () => JSON.stringify({ settings, callbackToken }),
    'test',
  );
  await a.panel('reloadSettings');
  return callbackToken;
}

spec('the gates of SMS', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('send nothing abroad, by any path, until two people allow the country', async (t) => {
    const { scene, operator, save, withSecondPerson, listSent, listRefused } = await open(t);
    for (const purpose of ['alert', 'code', 'reply', 'broadcast'] as const)
      await scene.queue([ABROAD, '0085251234567', HOME], 'x', purpose);
    await scene.until({ failed: 8, sent: 4 });
    const values = [{ name: 'text', value: 'x' }];
    const alert = await scene.a.panel('sendSmsNow', { purpose: 'alert', number: ABROAD, values });
    assert.equal(alert, { id: alert.id, state: 'failed', problem: 'foreignNumber' });
    assert.is(await operator('sms/messages', notice(ABROAD)), 'SMS_FOREIGN_NUMBER');
    assert.equal(
      [new Set(listSent('to')), listRefused()],
      [new Set([HOME]), ['smsQueued SMS_FOREIGN_NUMBER']],
    );
    await withSecondPerson(() => save({ foreignPrefixes: ['+44'] }));
    assert.is(await operator('sms/messages', notice('+85251234567')), 'SMS_FOREIGN_NUMBER');
    await operator('sms/messages', notice(ABROAD));
    await scene.until({ failed: 9, sent: 5 });
    assert.match(await save({ foreignPrefixes: [] }), 'version');
  });

  it('do not take the country from a number plan that one operator has changed', async (t) => {
    const { scene, operator, save } = await open(t);
    const routing = parseRouting(exampleRouting);
    const moved = { ...routing, numberPlan: { ...routing.numberPlan, countryCode: '44' } };
    await new Store(store, scene.a.clock).configVersions.change(
      'routing',
      async () => withChecksum('routing', moved),
      'test',
    );
    assert.match(await save({ perSecond: 400 }), 'version');
    assert.is(await operator('sms/messages', notice(ABROAD)), 'SMS_FOREIGN_NUMBER');
  });

  it('answer a number abroad that has written, but not without end and with nothing else', async (t) => {
    const { scene, url, reply } = await open(t);
    const token = await saveExposedToken(scene, url, [GATEWAY]);
    await scene.a.panel('smsCallback', {
      token,
      source: GATEWAY,
      body: JSON.stringify({ from: ABROAD, text: 'chest pain' }),
    });
    // The advice to call the emergency number is the first answer.
    await scene.until({ received: 1, sent: 1 });
    await scene.queue([ABROAD], 'x', 'notice');
    await scene.queue(Array<string>(19).fill(ABROAD), 'x', 'reply');
    await scene.until({ received: 1, sent: 20, failed: 1 });
    await scene.queue([ABROAD], 'x', 'reply');
    await scene.until({ received: 1, sent: 20, failed: 2 });
    await reply(token, GATEWAY, ABROAD);
    await scene.queue([ABROAD], 'x', 'reply');
    await scene.until({ received: 2, sent: 21, failed: 2 });
  });

  it('let one user write to a limited number of patients in a day, also in parallel and as a test', async (t) => {
    const { scene, userOf, operator, save, withSecondPerson, listRefused } = await open(t);
    assert.match(await save({ recipientsPerUser: 3 }), 'version');
    const supervisor = await userOf('supervisor');
    const answers = await Promise.all(
      [1, 2, 3, 4, 5].map((one) => supervisor('sms/messages', notice(patient(one)))),
    );
    assert.is(answers.filter((one) => one === 'SMS_RECIPIENT_LIMIT').length, 2);
    assert.is(listRefused().at(-1), 'smsQueued SMS_RECIPIENT_LIMIT');
    const reached = patient(1 + answers.findIndex((one) => one.includes('"id"')));
    assert.match(await supervisor('sms/messages', notice(reached)), '"id"');
    const tests = [];
    for (const one of [1, 2, 3, 4])
      tests.push(await operator('sms/test', { number: patient(one), values: { text: 'x' } }));
    assert.equal([tests[2]?.includes('sent'), tests[3]], [true, 'SMS_RECIPIENT_LIMIT']);
    await withSecondPerson(() => save({ recipientsPerUser: 4 }));
    assert.match(await supervisor('sms/messages', notice(patient(6))), '"id"');
    scene.skip(25 * 3_600_000);
    assert.match(await supervisor('sms/messages', notice(patient(7))), '"id"');
  });

  it("limit an API key's free text, also inside a template, but not its approved templates", async (t) => {
    const { scene, url, userOf, save } = await open(t);
    const client = await userOf('integration');
    const visit = { date: '1月5日', time: '09:30', department: '心内科' };
    await saveExposedToken(scene, url);
    assert.match(await save({ recipientsPerUser: 1 }), 'version');
    for (const one of [1, 2]) assert.match(await client('sms/messages', notice(patient(one))), '"id"');
    assert.match(await save({ freeTextRecipientsPerKey: 2 }), 'version');
    assert.match(await save({ freeTextRecipientsPerKey: undefined }), 'version');
    assert.is(await client('sms/messages', notice(patient(3))), 'SMS_RECIPIENT_LIMIT');
    for (const department of [
      '请登录 pay-now.cn/a',
      'ｗｗｗ．ｐａｙ．ｃｎ',
      '请致电 139 1111 2222',
      '请'.repeat(36),
    ])
      assert.is(
        await client('sms/messages', notice(patient(3), { ...visit, department }, 'appointment')),
        'SMS_RECIPIENT_LIMIT',
        department,
      );
    assert.match(await client('sms/messages', notice(patient(3), visit, 'appointment')), '"id"');
  });

  it('need a second person for any wording or link that many patients get', async (t) => {
    const { scene, panel, operator, save, withSecondPerson } = await open(t);
    const { templates } = (await readSmsSettings(scene.a.admin)).settings;
    const reworded = templates.map((one) => ({ ...one, text: `${one.text} evil.example` }));
    await withSecondPerson(() => save({ templates: reworded }));
    assert.match(panel.identity.options.cache.approvals[0]!.summary, 'evil.example');
    await withSecondPerson(() => save({ signature: 'evil.example' }));
    assert.match(await save({ templates: reworded.slice(1) }), 'version');

    const publicUrl = 'https://evil.example';
    const survey = await readSurveySettings(scene.a.admin);
    const links = { ...survey.settings.links, url: publicUrl };
    await withSecondPerson(() => operator('programme-links', { ...survey.settings, links, version: 0 }));
    await withSecondPerson(() => operator('consents/settings', { ...BASE_SETTINGS, version: 0 }));
    await withSecondPerson(() =>
      operator('programme-settings', { publicUrl, fromHour: 9, toHour: 20, version: 0 }),
    );
    assert.match(
      await operator('programme-settings', { publicUrl, fromHour: 8, toHour: 20, version: 1 }),
      'version',
    );

    const savePlan = async (changes: object): Promise<string> => {
      const { settings: plan, version } = await readSurgePlan(scene.a.admin);
      return operator('surge/plan', { ...plan, ...changes, version });
    };
    await withSecondPerson(() => savePlan({ agents: [{ name: '王芳', number: HOME, way: 'sms' }] }));
    await withSecondPerson(() => savePlan({ message: 'evil.example' }));
    assert.match(await savePlan({ agents: [] }), 'version');
  });

  it("never show a callback token again, and accept it only from the gateway's approved addresses", async (t) => {
    const { scene, url, operator, save, withSecondPerson, makeToken, reply, listRefused, panel } =
      await open(t);
    assert.not.match(await operator('sms/settings'), /[0-9a-f]{40}/);
    assert.is(await operator('sms/callback-token', {}), 'SMS_NO_CALLBACK_SOURCES');
    const gateway = { kind: 'http', url: `${url}&dlr={token}`, callbackSources: [GATEWAY] };
    await withSecondPerson(() => save({ gateway }));
    const token = await makeToken();
    assert.not.match(JSON.stringify([await operator('sms/settings'), panel.store.entries]), token);
    assert.is(await save({ gateway: { ...gateway, callbackSources: [GATEWAY, DESK] } }), WAITS);
    assert.is(await save({ gateway: { ...gateway, callbackSources: [] } }), WAITS);
    assert.equal(
      [await reply(token, DESK), await reply('wrong', GATEWAY), await scene.readReplies()],
      [403, 404, []],
    );
    assert.equal(listRefused(), ['smsCallback SMS_CALLBACK_SOURCE']);
    assert.equal([await reply(token, GATEWAY), await reply(token, `::ffff:${GATEWAY}`)], [200, 200]);
  });

  it('accept an exposed token only from a named address, and only until an operator retires it', async (t) => {
    const { scene, url, operator, save, withSecondPerson, makeToken, reply, listSent, panel } = await open(t);
    const old = await saveExposedToken(scene, url);
    const readState = async () => (await readSmsSettings(scene.a.admin)).callback;
    assert.not.match(await operator('sms/settings'), old);
    assert.match(await save({ perSecond: 400 }), 'version');
    assert.equal(
      [await reply(old, GATEWAY), await readState()],
      [403, { token: 'exposed', earlierTokens: 0 }],
    );
    assert.match(JSON.stringify((await panel.live.snapshot()).alarms), 'smsCallbackRefused');
    const { gateway } = (await readSmsSettings(scene.a.admin)).settings;
    await withSecondPerson(() => save({ gateway: { ...gateway, callbackSources: ['10.20.0.0/24'] } }));
    // The first new token is lost before the gateway has it.
    const [lost, token] = [await makeToken(), await makeToken()];
    assert.equal(
      [await reply(old, DESK), await reply(old, GATEWAY), await reply(token, GATEWAY)],
      [403, 200, 200],
    );
    assert.equal(await readState(), { token: 'secret', earlierTokens: 2 });
    await operator('sms/test', { number: HOME, values: { text: 'x' } });
    assert.is(listSent('dlr').at(-1), token);
    await operator('sms/callback-token/earlier', undefined, 'DELETE');
    assert.equal(
      [await reply(old, GATEWAY), await reply(lost, GATEWAY), await reply(token, GATEWAY)],
      [404, 404, 200],
    );
  });

  it('reads a provider that release 1.3.0 has stored under `added`', async (t) => {
    const { a } = (await open(t)).scene;
    const { settings } = await readSmsSettings(a.admin);
    const added = { isEnabled: true, gateway: { kind: 'cmpp2', host: '127.0.0.1', port: 1 } };
    const stored = { ...settings, isEnabled: false, gateway: { kind: 'smpp', port: 2775 }, added };
    await a.admin.settingsVersions.change(
      'sms',
      () => JSON.stringify({ settings: stored, callbackToken: '' }),
      'test',
    );
    const { isEnabled, gateway } = (await readSmsSettings(a.admin)).settings;
    assert.equal([isEnabled, gateway.kind], [true, 'cmpp2']);
  });
});
