/** Tests API keys and passkey removal. */
import { confirm } from '#cluster/store/identity/account-trust.js';
import { panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('accounts', 'calls', 'live', 'passkeys');

const API_CLIENT = { name: 'his', displayName: 'HIS', roles: ['integration'], departments: ['reception'] };

interface Fixture {
  readonly panel: OpenedPanel;
  readonly admin: string;
  readonly accountId: string;
}

async function openFixture(): Promise<Fixture> {
  const panel = await openPanel();
  const admin = await panel.logIn(['securityAdministrator']);
  const made = await panel.server.inject({
    method: 'POST',
    url: '/api/accounts',
    headers: panel.headers(admin),
    payload: API_CLIENT,
  });
  return { panel, admin, accountId: made.json<{ accountId: string }>().accountId };
}

async function makeKey({ panel, admin, accountId }: Fixture): Promise<string> {
  const url = `/api/accounts/${accountId}/key`;
  const made = await panel.server.inject({ method: 'POST', url, headers: panel.headers(admin) });
  return made.json<{ key: string }>().key;
}

async function statusOf(panel: OpenedPanel, key: string, url: string, payload?: object): Promise<number> {
  const headers = { ...panel.headers(), authorization: `Bearer ${key}` };
  const method = payload === undefined ? 'GET' : 'POST';
  return (await panel.server.inject({ method, url, headers, ...(payload ? { payload } : {}) })).statusCode;
}

spec('API client', (it) => {
  it('reads the site state and its own departments with an API key, but cannot use user-only endpoints', async () => {
    const fixture = await openFixture();
    const key = await makeKey(fixture);
    assert.match(key, /^wardline_[\w-]{43}$/);
    const asks = (url: string, payload?: object): Promise<number> =>
      statusOf(fixture.panel, key, url, payload);
    assert.is(await asks('/api/live'), 200);
    const { identity } = fixture.panel;
    await identity.replace(confirm(identity.options.cache.findAccount(fixture.accountId)!), 'test');
    assert.is(await asks('/api/calls/search', { from: 0, to: 9, limit: 5 }), 200);
    assert.is(fixture.panel.filters.at(-1)?.department, 'reception');
    assert.is(await asks('/api/accounts'), 403);
    assert.is(await asks('/api/passkeys/options', {}), 401);
    assert.not.match(JSON.stringify([fixture.panel.store.entries, fixture.panel.logged]), new RegExp(key));
  });

  it('loses access when its key is replaced or deleted, or its account gains other roles', async () => {
    const fixture = await openFixture();
    const { panel, admin, accountId } = fixture;
    const [first, second] = [await makeKey(fixture), await makeKey(fixture)];
    assert.equal(
      [await statusOf(panel, first, '/api/live'), await statusOf(panel, second, '/api/live')],
      [401, 200],
    );
    const headers = panel.headers(admin);
    const roles = ['integration', 'operations'];
    const url = `/api/accounts/${accountId}`;
    await panel.server.inject({ method: 'PATCH', url, headers, payload: { revision: 3, roles } });
    assert.is(await statusOf(panel, second, '/api/live'), 401);
    const refused = await panel.server.inject({ method: 'POST', url: `${url}/key`, headers });
    assert.match(refused.body, /PANEL_NOT_INTEGRATION_ACCOUNT/);
    await panel.server.inject({
      method: 'PATCH',
      url,
      headers,
      payload: { revision: 4, roles: ['integration'] },
    });
    assert.is(await statusOf(panel, second, '/api/live'), 200);
    await panel.server.inject({ method: 'DELETE', url: `${url}/key`, headers });
    assert.is(await statusOf(panel, second, '/api/live'), 401);
  });

  it('loses access when its account is disabled', async () => {
    const fixture = await openFixture();
    const { panel, accountId } = fixture;
    const key = await makeKey(fixture);
    assert.is(await statusOf(panel, key, '/api/live'), 200);
    const account = panel.identity.options.cache.findAccount(accountId)!;
    await panel.identity.replace({ ...account, isDisabled: true }, 'test');
    assert.is(await statusOf(panel, key, '/api/live'), 401);
  });

  it('can use its key even if the account has an assigned password', async () => {
    const fixture = await openFixture();
    const { panel, accountId } = fixture;
    const account = panel.identity.options.cache.findAccount(accountId)!;
    await panel.identity.change(account, { passwordHash: 'plain given', isPasswordGiven: true }, 'test');
    assert.is(await statusOf(panel, await makeKey(fixture), '/api/live'), 200);
  });

  it('has its open streams ended when its account gains other roles', async () => {
    const fixture = await openFixture();
    const { panel, admin, accountId } = fixture;
    await makeKey(fixture);
    await panel.server.inject({
      method: 'PATCH',
      url: `/api/accounts/${accountId}`,
      headers: panel.headers(admin),
      payload: { revision: 2, roles: ['integration', 'operations'] },
    });
    const { cache } = panel.identity.options;
    assert.ok(cache.isRevoked([accountId], panel.clock.wallMs()));
  });

  it('is the only kind of account that gets no enrolment code', async () => {
    const { panel, admin, accountId } = await openFixture();
    assert.is(panel.store.accounts.get(accountId)?.enrolment, undefined);
    const made = await panel.server.inject({
      method: 'POST',
      url: '/api/accounts',
      headers: panel.headers(admin),
      payload: { ...API_CLIENT, name: 'li.na', roles: ['operations'] },
    });
    assert.match(made.body, /enrolmentCode/);
  });

  it('submits recognised caller speech with a confidence value', async () => {
    const fixture = await openFixture();
    const { panel } = fixture;
    const key = await makeKey(fixture);
    panel.answers.set('calls', [
      {
        callId: 'c-1',
        name: 'waiting',
        direction: 'inbound',
        dialled: '1',
        openedWallMs: 0,
        caller: { kind: 'trunk', trunkId: 't', number: '139' },
        queuePosition: { departmentId: 'reception', priority: 0, arrivedWallMs: 0 },
      },
    ]);
    panel.answers.set('trigger', { outcome: 'done' });
    panel.live.start();
    panel.live.stop();
    await panel.live.refreshDirectory();
    const heard = { text: '胸痛', confidence: 0.7 };
    assert.is(await statusOf(panel, key, '/api/calls/c-1/complaint', heard), 200);
    const { params } = panel.commands.find(({ method }) => method === 'trigger') ?? {};
    assert.equal([params?.['text'], params?.['confidence']], ['胸痛', 0.7]);
  });
});

spec('lost passkey', (it) => {
  const passkey = (id: string) => ({ id, publicKey: '', counter: 0, name: id, addedWallMs: 0 });

  it('can be removed by its owner unless it is the only 2FA method', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['operations']);
    const [account] = panel.identity.options.cache.accounts;
    if (account === undefined) throw new TypeError('no user has logged in');
    const next = { ...account, passkeys: [passkey('phone'), passkey('ring')] };
    Reflect.deleteProperty(next, 'totpKey');
    await panel.identity.replace(next, 'test');
    const remove = async (id: string): Promise<string> =>
      (
        await panel.server.inject({
          method: 'POST',
          url: '/api/passkeys/remove',
          headers: panel.headers(cookie),
          payload: { id },
        })
      ).body;
    assert.match(await remove('phone'), /"done":true/);
    assert.match(await remove('phone'), /PANEL_NOT_FOUND/);
    assert.match(await remove('ring'), /PANEL_LAST_FACTOR/);
    assert.equal(
      panel.identity.options.cache.accounts[0]?.passkeys.map(({ id }) => id),
      ['ring'],
    );
  });
});
