/** Keys of programs, and the passkeys of people. */
import { openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { assert, spec } from '../../../support/spec.js';

const PROGRAM = { name: 'his', displayName: 'HIS', roles: ['integration'], departments: ['reception'] };

interface House {
  readonly panel: OpenedPanel;
  readonly admin: string;
  readonly accountId: string;
}

async function openHouse(): Promise<House> {
  const panel = await openPanel();
  const admin = await panel.logIn(['securityAdministrator']);
  const made = await panel.server.inject({
    method: 'POST',
    url: '/api/accounts',
    headers: panel.headers(admin),
    payload: PROGRAM,
  });
  return { panel, admin, accountId: made.json<{ accountId: string }>().accountId };
}

async function makeKey({ panel, admin, accountId }: House): Promise<string> {
  const url = `/api/accounts/${accountId}/key`;
  const made = await panel.server.inject({ method: 'POST', url, headers: panel.headers(admin) });
  return made.json<{ key: string }>().key;
}

async function statusOf(panel: OpenedPanel, key: string, url: string, payload?: object): Promise<number> {
  const headers = { ...panel.headers(), authorization: `Bearer ${key}` };
  const method = payload === undefined ? 'GET' : 'POST';
  return (await panel.server.inject({ method, url, headers, ...(payload ? { payload } : {}) })).statusCode;
}

spec('a program', (it) => {
  it('sees the site and its own departments with a key, and may do nothing of people', async () => {
    const house = await openHouse();
    const key = await makeKey(house);
    assert.match(key, /^wardline_[\w-]{43}$/);
    const asks = (url: string, payload?: object): Promise<number> => statusOf(house.panel, key, url, payload);
    assert.is(await asks('/api/live'), 200);
    assert.is(await asks('/api/calls/search', { from: 0, to: 9, limit: 5 }), 200);
    assert.is(house.panel.filters.at(-1)?.department, 'reception');
    assert.is(await asks('/api/accounts'), 403);
    assert.is(await asks('/api/passkeys/options', {}), 401);
    assert.not.match(JSON.stringify([house.panel.store.entries, house.panel.logged]), new RegExp(key));
  });

  it('is shut out by a new key, by none, and by an account that may do more', async () => {
    const house = await openHouse();
    const { panel, admin, accountId } = house;
    const [first, second] = [await makeKey(house), await makeKey(house)];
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
    assert.match(refused.body, /PANEL_NO_PROGRAM/);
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

  it('that had a password before uses its key all the same', async () => {
    const house = await openHouse();
    const { panel, admin, accountId } = house;
    await panel.server.inject({
      method: 'PATCH',
      url: `/api/accounts/${accountId}`,
      headers: panel.headers(admin),
      payload: { revision: 1, password: 'correct horse battery staple' },
    });
    assert.is(await statusOf(panel, await makeKey(house), '/api/live'), 200);
  });

  it('whose account may do more has its open streams ended', async () => {
    const house = await openHouse();
    const { panel, admin, accountId } = house;
    await makeKey(house);
    await panel.server.inject({
      method: 'PATCH',
      url: `/api/accounts/${accountId}`,
      headers: panel.headers(admin),
      payload: { revision: 2, roles: ['integration', 'operations'] },
    });
    const { book } = panel.identity.options;
    assert.ok(book.isRevoked([accountId], panel.clock.wallMs()));
  });

  it('alone needs no password', async () => {
    const { panel, admin } = await openHouse();
    const made = await panel.server.inject({
      method: 'POST',
      url: '/api/accounts',
      headers: panel.headers(admin),
      payload: { ...PROGRAM, name: 'li.na', roles: ['operations'] },
    });
    assert.match(made.body, /PANEL_WEAK_PASSWORD/);
  });

  it('says of a caller what it has heard, and how certain it is', async () => {
    const house = await openHouse();
    const { panel } = house;
    const key = await makeKey(house);
    panel.answers.set('calls', [
      {
        callId: 'c-1',
        name: 'seeking',
        direction: 'inbound',
        dialled: '1',
        openedWallMs: 0,
        caller: { kind: 'trunk', trunkId: 't', number: '139' },
        place: { departmentId: 'reception', priority: 0, arrivedWallMs: 0 },
      },
    ]);
    panel.answers.set('trigger', { outcome: 'done' });
    panel.live.start();
    panel.live.stop();
    await panel.live.refreshDirectory();
    const heard = { text: '胸痛', confidence: 0.7 };
    assert.is(await statusOf(panel, key, '/api/calls/c-1/complaint', heard), 200);
    const { params } = panel.orders.find(({ method }) => method === 'trigger') ?? {};
    assert.equal([params?.['text'], params?.['confidence']], ['胸痛', 0.7]);
  });
});

spec('a passkey that is lost', (it) => {
  const passkey = (id: string) => ({ id, publicKey: '', counter: 0, name: id, addedWallMs: 0 });

  it('is removed by its owner, but not when it is the only second factor', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['operations']);
    const [account] = panel.identity.options.book.accounts;
    if (account === undefined) throw new TypeError('nobody has logged in');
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
      panel.identity.options.book.accounts[0]?.passkeys.map(({ id }) => id),
      ['ring'],
    );
  });
});
