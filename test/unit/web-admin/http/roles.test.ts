import { isAllowed } from '../../../../web-admin/http/access.js';
import { CONTRACT, type ContractKey } from '../../../../web-admin/http/contract.js';
import type { Endpoint } from '../../../../web-admin/http/endpoint.js';
import { callerScopeOf, isInScope } from '../../../../web-admin/auth/model/roles.js';
import { ROLES } from '../../../../firmware-config/schema/roles.js';
import { EMPTY_CONTROL, openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { assert, spec } from '../../../support/spec.js';

/** What anybody may ask who reaches the port. A route that is added here is looked at twice. */
const PUBLIC = [
  'GET /api/session',
  'GET /api/status',
  'GET /healthz',
  'POST /api/session',
  'POST /api/session/first',
  'POST /api/session/house',
  'POST /api/session/house/answer',
];
/** Not of the interface: the page itself. */
const PAGES = ['GET /', 'GET /status', 'GET /api', 'GET /api/openapi.json'];

const KEYS = Object.keys(CONTRACT) as ContractKey[];
const endpointOf = (key: ContractKey): Endpoint => CONTRACT[key];

function requestOf(key: ContractKey) {
  const [method = '', path = ''] = key.split(' ');
  return { method: method as 'GET' | 'POST' | 'PATCH' | 'DELETE', url: path.replaceAll(/:\w+/g, '1') };
}

async function ask(panel: OpenedPanel, key: ContractKey, cookie?: string): Promise<number> {
  const { method, url } = requestOf(key);
  const payload = method === 'GET' || method === 'DELETE' ? {} : { payload: {} };
  const answer = await panel.server.inject({ method, url, headers: panel.headers(cookie), ...payload });
  return answer.statusCode;
}

spec('every route and every role', { deadlineMs: 60_000 }, (it) => {
  it('public are those of the list and no other', () => {
    assert.equal(KEYS.filter((key) => endpointOf(key).access === 'public').sort(), PUBLIC);
  });

  it('the server has the routes of the contract, the page, and no other', async () => {
    const { server } = await openPanel();
    await server.ready();
    const found = server
      .printRoutes({ commonPrefix: false, includeHooks: false })
      .split('\n')
      .flatMap((line) => {
        const methods = /\(([A-Z, ]+)\)/.exec(line)?.[1] ?? '';
        return methods.split(', ').filter((method) => method !== '' && method !== 'HEAD');
      });
    assert.is(found.length, KEYS.length + PAGES.length);
  });

  it('nobody who is not logged in gets past a route that is not public', async () => {
    const panel = await openPanel();
    for (const key of KEYS) {
      const isPublic = PUBLIC.includes(key);
      const status = await ask(panel, key);
      assert.is(status === 401, !isPublic || status === 401, key);
      if (!isPublic) assert.is(status, 401, key);
    }
  });

  for (const role of ROLES)
    it(`${role} gets past the routes that name it and no other`, async () => {
      const panel = await openPanel();
      let cookie = await panel.logIn([role], ['reception']);
      for (const key of KEYS) {
        const { access } = endpointOf(key);
        // Whoever gets past this one waits for ever.
        if (key === 'GET /api/stream' && typeof access !== 'string' && access.includes(role)) continue;
        const status = await ask(panel, key, cookie);
        if (access === 'peer' || access === 'second') assert.is(status, 401, key);
        else if (typeof access !== 'string' && !access.includes(role)) assert.is(status, 403, key);
        else assert.ok(status !== 403 && (status !== 401 || access === 'public'), `${key} ${String(status)}`);
        // Whoever logs out anywhere goes on with another token, if at all.
        if (key.startsWith('DELETE /api/session')) cookie = await panel.logIn([role], ['reception']);
      }
    });

  it('a wall board gets the live picture, and nothing by which people are known', async () => {
    const panel = await openPanel();
    const callTakers = [{ id: '1001', name: '王芳', account: 'wang.fang' }];
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), callTakers });
    await panel.live.refreshDirectory();
    const allowed = KEYS.filter((key) => isAllowed(endpointOf(key).access, ['wallBoard']));
    assert.equal(
      allowed.filter((key) => typeof endpointOf(key).access !== 'string'),
      ['GET /api/live', 'GET /api/stream', 'GET /api/directory', 'GET /api/settings'],
    );
    const readBy = async (role: string): Promise<string> => {
      const headers = panel.headers(await panel.logIn([role]));
      return (await panel.server.inject({ url: '/api/directory', headers })).body;
    };
    assert.match(await readBy('auditor'), /wang\.fang/);
    const seen = await readBy('wallBoard');
    assert.match(seen, /总机/);
    assert.not.match(seen, /wang\.fang|王芳/);
    const scope = callerScopeOf({ roles: ['wallBoard'], departments: ['reception'] });
    assert.not.ok(isInScope(scope, 'reception'), 'no caller either, whatever its account says');
  });

  it('the description of the interface is for those who are logged in', async () => {
    const panel = await openPanel();
    const [viewer, program] = [await panel.logIn(['auditor']), await panel.logIn(['integration'])];
    for (const url of ['/api', '/api/openapi.json']) {
      const statusOf = async (cookie?: string): Promise<number> =>
        (await panel.server.inject({ url, headers: panel.headers(cookie) })).statusCode;
      assert.equal([await statusOf(), await statusOf(program), await statusOf(viewer)], [401, 200, 200]);
    }
    const page = await panel.server.inject({ url: '/api', headers: panel.headers(viewer) });
    for (const key of KEYS) assert.ok(page.body.includes(`<h2>${key}</h2>`), key);
  });

  it('an account with two roles gets past the routes of both', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['auditor', 'operations']);
    assert.is(await ask(panel, 'GET /api/audit', cookie), 200);
    assert.is(await ask(panel, 'GET /api/live', cookie), 200);
    assert.is(await ask(panel, 'POST /api/accounts', cookie), 403);
  });

  it('what was refused is in the audit with who asked', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['callTaker']);
    await ask(panel, 'GET /api/audit', cookie);
    const [entry] = panel.store.entries;
    assert.is(entry?.action, 'notAllowed');
    assert.is(entry?.subject, 'GET /api/audit');
  });
});

spec('requests from elsewhere', (it) => {
  it('are refused: without the header of the pages, with the origin of another site, or as a browser names them', async () => {
    const panel = await openPanel();
    const payload = { name: 'x', password: 'y' };
    const statusOf = async (headers: Record<string, string>): Promise<number> =>
      (await panel.server.inject({ method: 'POST', url: '/api/session', headers, payload })).statusCode;
    assert.is(await statusOf({}), 403);
    assert.is(await statusOf({ 'x-wardline': '1', origin: 'https://evil.example' }), 403);
    assert.is(await statusOf({ 'x-wardline': '1', origin: 'null' }), 403);
    assert.is(await statusOf({ 'x-wardline': '1', 'sec-fetch-site': 'cross-site' }), 403);
    assert.is(await statusOf({ 'x-wardline': '1', 'sec-fetch-site': 'same-site' }), 403);
    assert.is(
      await statusOf({ 'x-wardline': '1', origin: 'https://localhost:80', host: 'localhost:80' }),
      401,
    );
  });

  const renew = async (role: string): Promise<string> => {
    const panel = await openPanel();
    const cookie = await panel.logIn([role]);
    await panel.clock.advance(120_000);
    const { headers } = await panel.server.inject({
      method: 'POST',
      url: '/api/session/renew',
      headers: panel.headers(cookie),
    });
    return [headers['set-cookie'] ?? []].flat().find((one) => one.startsWith('__Host-wardline=e')) ?? '';
  };

  it('cookies are for this host over TLS, and for no script', async () => {
    assert.match(await renew('operations'), /; Path=\/; HttpOnly; Secure; SameSite=Strict/);
  });

  it('cookies end with the browser, but for that of a wall board: nobody is there to log it in again', async () => {
    assert.not.match(await renew('operations'), /Max-Age/);
    assert.match(await renew('wallBoard'), /; Max-Age=1800;/);
  });
});
