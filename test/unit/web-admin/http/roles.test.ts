import { isAllowed } from '#web-admin/http/access.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { callerScopeOf, isInScope } from '#appliance/business/base/model/roles.js';
import { ROLES } from '#cluster/schema/roles.js';
import { EMPTY_CONTROL, openPanel, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { CONTRACT } from '#test/support/panel/contract.js';

/** Routes that need no authentication. Review any addition to this list carefully. */
const PUBLIC = [
  'GET /api/session',
  'GET /api/sms/callback',
  'GET /api/status',
  'GET /healthz',
  'GET /provision/:file',
  'GET /provision/:key/:file',
  'POST /api/session',
  'POST /api/session/demo',
  'POST /api/session/enrolment',
  'POST /api/session/first',
  'POST /api/session/sso',
  'POST /api/session/sso/answer',
];
/** Routes that serve pages and are not in the API contract. */
const PAGES = ['GET /', 'GET /status', 'GET /api/openapi.json'];
/** Routes that Swagger UI adds. */
const SWAGGER_UI = [
  '/api',
  '/api/',
  '/api/json',
  '/api/yaml',
  '/api/static/index.html',
  '/api/static/swagger-initializer.js',
  '/api/static/*',
];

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

spec('route authorisation', { deadlineMs: 60_000 }, (it) => {
  it('only the listed routes are public', () => {
    assert.equal(KEYS.filter((key) => endpointOf(key).access === 'public').sort(), PUBLIC);
  });

  it('the server registers exactly the contract routes and the pages', async () => {
    const { server } = await openPanel();
    await server.ready();
    const found = server
      .printRoutes({ commonPrefix: false, includeHooks: false })
      .split('\n')
      .flatMap((line) => {
        const methods = /\(([A-Z, ]+)\)/.exec(line)?.[1] ?? '';
        return methods.split(', ').filter((method) => method !== '' && method !== 'HEAD');
      });
    assert.is(found.length, KEYS.length + PAGES.length + SWAGGER_UI.length);
  });

  it('every non-public route rejects unauthenticated requests', async () => {
    const panel = await openPanel();
    for (const key of KEYS) {
      const isPublic = PUBLIC.includes(key);
      const status = await ask(panel, key);
      assert.is(status === 401, !isPublic || status === 401, key);
      if (!isPublic) assert.is(status, 401, key);
    }
  });

  for (const role of ROLES)
    it(`${role} can access exactly the routes that list the role`, async () => {
      const panel = await openPanel();
      let cookie = await panel.logIn([role], ['reception']);
      for (const key of KEYS) {
        const { access } = endpointOf(key);
        // An authorised stream request never completes.
        if (key === 'GET /api/stream' && typeof access !== 'string' && access.includes(role)) continue;
        const status = await ask(panel, key, cookie);
        if (access === 'peer' || access === 'twoFactor') assert.is(status, 401, key);
        else if (typeof access !== 'string' && !access.includes(role)) assert.is(status, 403, key);
        else assert.ok(status !== 403 && (status !== 401 || access === 'public'), `${key} ${String(status)}`);
        // These routes revoke the token, so log in again.
        if (key.startsWith('DELETE /api/session')) cookie = await panel.logIn([role], ['reception']);
      }
    });

  it('a wall board gets the site snapshot but no personal data', async () => {
    const panel = await openPanel();
    const agents = [{ id: '1001', name: '王芳', account: 'wang.fang' }];
    panel.answers.set('directory', { ...(EMPTY_CONTROL['directory'] as object), agents });
    await panel.live.refreshDirectory();
    const allowed = KEYS.filter((key) => isAllowed(endpointOf(key).access, ['wallBoard']));
    assert.equal(allowed.filter((key) => typeof endpointOf(key).access !== 'string').sort(), [
      'GET /api/directory',
      'GET /api/live',
      'GET /api/queue-metrics/today',
      'GET /api/settings',
      'GET /api/stream',
    ]);
    const readBy = async (role: string): Promise<string> => {
      const headers = panel.headers(await panel.logIn([role]));
      return (await panel.server.inject({ url: '/api/directory', headers })).body;
    };
    assert.match(await readBy('auditor'), /wang\.fang/);
    const seen = await readBy('wallBoard');
    assert.match(seen, /总机/);
    assert.not.match(seen, /wang\.fang|王芳/);
    const scope = callerScopeOf({ roles: ['wallBoard'], departments: ['reception'] });
    assert.not.ok(
      isInScope(scope, 'reception'),
      'a wall board sees no callers, regardless of its departments',
    );
  });

  it('the API documentation requires a login', async () => {
    const panel = await openPanel();
    const [viewer, integration] = [await panel.logIn(['auditor']), await panel.logIn(['integration'])];
    for (const route of [...SWAGGER_UI, '/api/openapi.json']) {
      const url = route.replace('*', 'index.css');
      const ok = url.endsWith('/index.html') ? 302 : 200;
      const statusOf = async (cookie?: string): Promise<number> =>
        (await panel.server.inject({ url, headers: panel.headers(cookie) })).statusCode;
      assert.equal(
        [await statusOf(), await statusOf(integration), await statusOf(viewer)],
        [401, ok, ok],
        url,
      );
      assert.is(await statusOf(await panel.logIn(['wallBoard'])), 403, url);
    }
  });

  it('an account with two roles can access the routes of both', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['auditor', 'operations']);
    assert.is(await ask(panel, 'GET /api/audit', cookie), 200);
    assert.is(await ask(panel, 'GET /api/live', cookie), 200);
    assert.is(await ask(panel, 'POST /api/accounts', cookie), 403);
  });

  it('a rejected request is recorded in the audit log', async () => {
    const panel = await openPanel();
    const cookie = await panel.logIn(['agent']);
    await ask(panel, 'GET /api/audit', cookie);
    const [entry] = panel.store.entries;
    assert.is(entry?.action, 'notAllowed');
    assert.is(entry?.subject, 'GET /api/audit');
  });
});

spec('CSRF protection and cookies', (it) => {
  it('rejects requests without the custom header, with a foreign Origin, or marked cross-site by the browser', async () => {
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

  it('sets host-only, Secure, HttpOnly cookies', async () => {
    assert.match(await renew('operations'), /; Path=\/; HttpOnly; Secure; SameSite=Strict/);
  });

  it('uses browser-session cookies, except for unattended wall boards', async () => {
    assert.not.match(await renew('operations'), /Max-Age/);
    assert.match(await renew('wallBoard'), /; Max-Age=1800;/);
  });
});
