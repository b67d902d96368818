/** The panel reads and writes the features' tables itself (ADR 74). It has a test store here, and no business process. */
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ErrorBody } from '#web-admin/http/endpoint.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { storeSettings } from '#test/support/panel/store-settings.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';

const DEADLINE_MS = 10_000;
const NUMBER = '13800138000';
const GATEWAY = { kind: 'http', url: 'https://sms/?key=s3cret&to={number}&text={text}' };
const SMS = { isEnabled: true, gateway: GATEWAY, perSecond: 1, perNumberPerDay: 1, templates: [] };

let store: StorePort;

/** @param hasBusiness Whether the panel reaches the node's business process. */
async function open(t: TestContext, hasBusiness = false) {
  await resetStore(store);
  const node = new BusinessNode(t, store, createAdapter);
  const panel = await openPanel({
    database: store,
    serve: async (_service, method, params) =>
      hasBusiness ? node.business.panelMethods[method]?.(params) : Promise.reject(new Error('it is down')),
  });
  t.defer(() => panel.server.close());
  await panel.server.ready();
  // An approval is for the account that has asked for it.
  const operator = await panel.logIn(['operations']);
  const send = async (role: string, path: string, payload?: object) => {
    const headers = panel.headers(role === 'operations' ? operator : await panel.logIn([role]));
    return panel.server.inject({ url: `/api/${path}`, headers, ...(payload && { method: 'POST', payload }) });
  };
  /** Saves the chat settings as the page does. Returns the code of the error, if there is one. */
  const editChat = async (change: object): Promise<string | undefined> => {
    const read = await send('operations', 'chat/settings');
    const { settings, version } = read.json<{ settings: object; version: number }>();
    const response = await send('operations', 'chat/settings', { ...settings, ...change, version });
    return response.json<{ error?: ErrorBody }>().error?.code;
  };
  return { node, panel, send, editChat };
}

spec('services in the panel', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openTestStore(t);
  });

  it('serves the pages and saves settings while the business process is down', async (t) => {
    const { node, send, editChat } = await open(t);
    const paths = [
      'sms/settings',
      'chat/settings',
      'programme-links',
      'surge/plan',
      'consents/settings',
      'campaigns',
    ];
    for (const path of paths) assert.is((await send('dutyManager', path)).statusCode, 200, path);
    assert.is((await send('complianceOfficer', 'consents/search', {})).body, '[]');
    assert.is(await editChat({ openChatsMax: 7 }), undefined);
    assert.is((await readChatSettings(node.admin)).settings.openChatsMax, 7);
  });

  it('has the business process apply saved settings before it answers', async (t) => {
    const { node, panel, editChat } = await open(t, true);
    const enabled = { isEnabled: true, publicUrl: 'https://chat.example' };
    assert.is(await editChat(enabled), 'PANEL_APPROVAL_REQUIRED');
    await approvePending(panel);
    assert.is(await editChat(enabled), undefined);
    node.clock.skipMs(60_000);
    const { alarms } = await node.panel('status');
    assert.equal(
      alarms.map(({ code }) => code),
      ['publicListenerDown'],
      'only an enabled chat misses its listener',
    );
  });

  it('does not build on replayed settings, although another node has saved the latest', async (t) => {
    const { node, panel, editChat } = await open(t);
    t.defer(() => void dataKey.takeRefusals());
    const allow = async (allowedOrigins: string[]): Promise<void> => {
      const { settings, version } = await readChatSettings(node.admin);
      await saveChatSettings(node.admin, { settings: { ...settings, allowedOrigins }, version, by: 'test' });
    };
    await allow(['https://withdrawn.example']);
    await allow([]);
    await panel.tasks.find(({ name }) => name === 'observe-settings')!.run();
    await store.execute(
      [
        ["UPDATE config_versions SET is_active = 0 WHERE kind = 'chat'"],
        ["UPDATE config_versions SET is_active = 1 WHERE kind = 'chat' AND version = 1"],
      ],
      DEADLINE_MS,
    );
    assert.is(await editChat({ openChatsMax: 7 }), undefined);
    const { allowedOrigins, openChatsMax } = (await readChatSettings(node.admin)).settings;
    assert.equal([allowedOrigins, openChatsMax], [[], 7]);
  });

  it('shows numbers, texts and the SMS gateway only to the roles that need them', async (t) => {
    const { node, panel, send } = await open(t);
    await storeSettings(panel, 'sms', { settings: SMS, callbackToken: '' });
    await send('dutyManager', 'sms/opt-outs', { number: NUMBER, isOptedOut: true });
    const messages = [{ key: '1', number: NUMBER, values: [{ name: 'text', value: '请复诊' }] }];
    const { ids } = await node.panel('queueSms', { purpose: 'notice', validMs: 60_000, messages });
    const message = `sms/messages/${ids[0]!}`;
    assert.match((await send('operations', 'sms/settings')).body, /s3cret/);
    assert.not.match((await send('supervisor', 'sms/settings')).body, /s3cret/);
    for (const list of ['messages', 'opt-outs'])
      assert.match((await send('operations', `sms/${list}/search`, {})).body, '+86138****8000');
    assert.match((await send('operations', message)).body, 'PANEL_NOT_ALLOWED');
    assert.match((await send('complianceOfficer', message)).body, '请复诊');
    assert.is(panel.store.entries.at(-1)?.action, 'smsRead');
  });

  it('audits a search of SMS by number, if the user sees masked numbers', async (t) => {
    const { panel, send } = await open(t);
    for (const list of ['messages', 'opt-outs'])
      for (const filter of [{}, { number: '13800130901' }])
        assert.is((await send('auditor', `sms/${list}/search`, filter)).statusCode, 200);
    const searches = panel.store.entries.filter(({ action }) => action === 'numberSearched');
    assert.equal(
      searches.map(({ subject }) => subject),
      ['138****0901', '138****0901'],
    );
  });
});
