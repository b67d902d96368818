/** Tests the routes of alerts and their channels against a real rqlited. */
import { applyMigrations } from '#cluster/store/migrations.js';
import type { Alert } from '#web-admin/features/platform/alerts/schemas.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';

const CHANNELS = '/api/alert-channels';
const COMMON = { name: 'Duty', language: 'zh', severity: 'warning', isEnabled: true };
const MAIL = {
  ...COMMON,
  kind: 'email',
  host: 'smtp.example.org',
  port: 587,
  security: 'starttls',
  username: 'wardline',
  from: 'wardline@example.org',
  to: ['duty@example.org'],
};
const ALERT: Alert = {
  alertId: 'a-1-0',
  code: 'nodeOffline',
  severity: 'critical',
  params: { node: 'b' },
  raisedBy: 'a',
  raisedWallMs: 1000,
  clearedWallMs: null,
  acknowledgement: null,
  deliveries: [],
};

async function open(t: TestContext) {
  const database = await openRqlitedStore(t);
  await applyMigrations(database, { nowWallMs: 0, deadlineMs: 10_000 });
  const connect = async () => {
    const panel = await openPanel({ database });
    const headers = panel.headers(await panel.logIn(['operations']));
    const post = (url: string, payload: object) =>
      panel.server.inject({ method: 'POST', url, headers, payload });
    return { panel, post, get: (url: string) => panel.server.inject({ url, headers }) };
  };
  return { database, connect, ...(await connect()) };
}

spec('the alert routes', { deadlineMs: 60_000 }, (it) => {
  it('keep secrets out of responses, the store and the logs, and name invalid fields', async (t) => {
    const { database, panel, post, get } = await open(t);
    const fieldsOf = async (url: string, payload: object) =>
      (await post(url, payload))
        .json<{ error?: { fields: { path: string }[] } }>()
        .error?.fields.map(({ path }) => path);
    assert.equal(await fieldsOf(CHANNELS, { ...COMMON, kind: 'webhook', url: 'file:///etc' }), [
      'secret',
      'url',
    ]);
    assert.equal(await fieldsOf(CHANNELS, { ...MAIL, password: 'hidden', security: 'none' }), ['security']);
    await post(CHANNELS, { ...COMMON, kind: 'wecom', url: 'https://robot.example.org/send?key=hidden' });
    const { channelId } = (await post(CHANNELS, { ...MAIL, password: 'hidden' })).json<{
      channelId: string;
    }>();
    assert.is(await fieldsOf(`${CHANNELS}/${channelId}`, { ...MAIL, name: 'Night' }), undefined);
    assert.equal(await fieldsOf(`${CHANNELS}/${channelId}`, { ...MAIL, host: 'thief.example' }), [
      'password',
    ]);
    const { channels } = panel.alerts;
    assert.is(channels.findSettings(await channels.get(channelId))?.password, 'hidden');
    const rows = await database.query(['SELECT * FROM alert_channels'], 'weak', 10_000);
    const exposed = JSON.stringify([(await get(CHANNELS)).body, rows, panel.store.entries, panel.logged]);
    assert.match(exposed, /robot\.example\.org.*Night.*alertChannelSaved/);
    assert.not.match(exposed, 'hidden');
  });

  it('acknowledge once, and find the alert from a panel that has only the store', async (t) => {
    const { panel, post, connect } = await open(t);
    panel.alerts.history.merge([ALERT]);
    const acknowledge = async () =>
      (await post('/api/alerts/a-1-0/acknowledgement', { note: 'UPS failed' })).statusCode;
    assert.equal([await acknowledge(), await acknowledge()], [200, 409]);
    await panel.alerts.history.flush();
    const stale = await connect();
    stale.panel.alerts.history.merge([ALERT]);
    await stale.panel.alerts.history.flush();
    const { get } = await connect();
    const count = async (query: string) =>
      (await get(`/api/alerts?${encodeURI(query)}`)).json<unknown[]>().length;
    for (const query of [
      '',
      'text=ups',
      'text=ＵＰＳ',
      'text=离线',
      'text=離線',
      'text=B is offline',
      'severity=critical&to=1000',
    ])
      assert.is(await count(query), 1, query);
    for (const query of ['text=%', 'severity=warning', 'from=1001']) assert.is(await count(query), 0, query);
  });
});
