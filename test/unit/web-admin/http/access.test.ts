/** The decision about one request. roles.test.ts checks which rule each route has. */
import { CONFIRMED } from '#cluster/store/identity/account-trust.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { clearCookies, guardRoutes, isCrossSite, securityOf, setCookie } from '#web-admin/http/access.js';
import type { Access } from '#web-admin/http/endpoint.js';
import { exampleAccount } from '#test/support/business/example-access.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, spec } from '#test/support/spec.js';

const CREDENTIALS = {
  none: {},
  session: { cookies: { '__Host-wardline': 'session' } },
  twoFactor: { cookies: { '__Host-wardline-two-factor': 'twoFactor' } },
  key: { headers: { authorization: 'Bearer key' } },
  peer: { headers: { authorization: 'Bearer peer' } },
  swapped: { cookies: { '__Host-wardline': 'twoFactor' }, headers: { authorization: 'Bearer session' } },
  prefixed: { headers: { authorization: 'Not Bearer key' } },
  suffixed: { headers: { authorization: 'Bearer key more' } },
};

async function decide(
  access: Access | undefined,
  sent: object,
  account: Partial<AccountRecord> = {},
  url = '/api/patients',
) {
  const audited: unknown[] = [];
  const accept = (valid: string) => async (token: string) =>
    token === valid ? { account: exampleAccount('li', account) } : undefined;
  const identity = {
    findSession: (token: string) => accept('session')(token.replace('foreign ', '')),
    findPendingLogin: accept('twoFactor'),
    findApiClient: accept('key'),
    audit: (...entry: unknown[]) => audited.push(entry),
  };
  const hooks = new Map<string, (request: object, reply: object) => Promise<void>>();
  const server = { decorateRequest: () => undefined, addHook: hooks.set.bind(hooks) };
  const adopt = async (token: string) => (token.startsWith('foreign ') ? 'session' : undefined);
  guardRoutes(server as never, { identity, tokens: { findPeer: accept('peer'), adopt } } as never);
  const request = {
    method: 'GET',
    headers: {},
    cookies: {},
    routeOptions: { url, config: { access } },
    session: undefined as { account: AccountRecord } | undefined,
    ...sent,
  };
  const cookies: unknown[] = [];
  const keep = (name: string, value: string, { maxAge }: { maxAge?: number }) =>
    cookies.push([name, value, maxAge]);
  const code = await findErrorCode(() => hooks.get('onRequest')!(request, { request, setCookie: keep }));
  return { code, roles: request.session?.account.roles, audited, ...(cookies.length > 0 && { cookies }) };
}

spec('the authorisation of a request', (it) => {
  const { session, key } = CREDENTIALS;

  it('accepts only the credentials of its rule, and none for an API route without one', async () => {
    const rules: readonly [Access | undefined, readonly string[]][] = [
      ['public', Object.keys(CREDENTIALS)],
      ['twoFactor', ['twoFactor']],
      ['peer', ['peer']],
      ['anyone', ['session']],
      ['owner', ['session']],
      [['integration'], ['session', 'key']],
      [undefined, []],
    ];
    for (const [access, accepted] of rules)
      for (const [name, sent] of Object.entries(CREDENTIALS)) {
        const { code } = await decide(access, sent, { roles: ['integration'] });
        assert.is(
          code,
          accepted.includes(name) ? undefined : 'PANEL_NOT_LOGGED_IN',
          `${String(access)} with ${name}`,
        );
      }
    assert.is((await decide(['integration'], {}, {}, '/metrics')).code, 'PANEL_NOT_LOGGED_IN');
    assert.is((await decide(undefined, {}, {}, '/index.html')).code, undefined);
  });

  it("replaces another node's session cookie, if the session is valid", async () => {
    const cookiesAfter = async (token: string, roles = ['agent']) =>
      (await decide('anyone', { cookies: { '__Host-wardline': token } }, { roles })).cookies;
    assert.equal(await cookiesAfter('foreign session'), [['__Host-wardline', 'session', undefined]]);
    assert.equal(await cookiesAfter('foreign session', ['wallBoard']), [
      ['__Host-wardline', 'session', 1800],
    ]);
    assert.equal(
      [await cookiesAfter('session'), await cookiesAfter('foreign revoked')],
      [undefined, undefined],
    );
  });

  it('states those credentials in the API description', () => {
    const rules: readonly Access[] = ['public', 'twoFactor', 'peer', 'owner', ['agent'], ['integration']];
    assert.equal(rules.map(securityOf), [
      [],
      [{ twoFactor: [] }],
      [{ peer: [] }],
      [{ session: [] }],
      [{ session: [] }],
      [{ session: [] }, { key: [] }],
    ]);
  });

  it('needs one of the roles, and audits a refusal', async () => {
    assert.is((await decide(['auditor', 'agent'], session)).code, undefined);
    for (const sent of [session, key]) {
      const { code, audited } = await decide(['auditor'], sent);
      assert.equal(
        [code, audited],
        ['PANEL_NOT_ALLOWED', [['li', 'notAllowed', 'GET /api/patients', 'refused', {}]]],
      );
    }
  });

  it('does not honour a role that awaits confirmation', async () => {
    const { code } = await decide(['auditor'], session, {
      trust: { ...CONFIRMED, pendingRoles: ['auditor'] },
    });
    assert.is(code, 'PANEL_NOT_CONFIRMED');
  });

  it('lets a user with an assigned password do little but change it', async () => {
    const given = { isPasswordGiven: true };
    for (const access of [['agent'], 'owner'] as const)
      assert.is((await decide(access, session, given)).code, 'PANEL_PASSWORD_CHANGE_REQUIRED');
    assert.is((await decide('owner', { ...session, ...key }, given)).code, 'PANEL_PASSWORD_CHANGE_REQUIRED');
    assert.is((await decide('anyone', session, given)).code, undefined);
    assert.is((await decide(['agent'], key, given)).code, undefined);
  });

  it('counts only the confirmed roles of a restricted account, except on personal and listed routes', async () => {
    const account = { roles: ['agent', 'auditor'], trust: { ...CONFIRMED, isRestricted: true as const } };
    const { code, audited } = await decide(['agent'], session, account);
    assert.equal(
      [code, audited],
      [
        'PANEL_ACCOUNT_RESTRICTED',
        [['li', 'notAllowed', 'GET /api/patients', 'refused', { why: 'unconfirmed' }]],
      ],
    );
    const admitted = { code: undefined, roles: account.roles, audited: [] };
    assert.equal(await decide(['agent', 'auditor'], session, account), { ...admitted, roles: ['auditor'] });
    assert.equal(await decide(['agent'], session, account, '/api/live'), admitted);
    assert.equal(await decide('owner', session, account), admitted);
  });

  it('refuses a change that may come from another site, even on a public route', async () => {
    assert.is((await decide('public', { method: 'POST' })).code, 'PANEL_FOREIGN_REQUEST');
    assert.equal(
      ['GET', 'HEAD', 'OPTIONS', 'POST', 'PUT', 'PATCH', 'DELETE'].filter(
        (method) => !isCrossSite(method, {}),
      ),
      ['GET', 'HEAD', 'OPTIONS'],
    );
    const isRefused = (headers: object) =>
      isCrossSite('POST', { host: 'panel:8443', 'x-wardline': '1', ...headers });
    for (const headers of [
      {},
      { origin: 'https://panel:8443' },
      { 'sec-fetch-site': 'same-origin' },
      { 'sec-fetch-site': 'none' },
    ])
      assert.not(isRefused(headers));
    for (const headers of [
      { 'x-wardline': '0' },
      { origin: 'https://panel' },
      { origin: 'null' },
      { 'sec-fetch-site': 'same-site' },
    ])
      assert.ok(isRefused(headers));
  });

  it('keeps its cookies from scripts and other sites, and only that of the browser after a logout', () => {
    const jar = new Map<string, object>();
    const reply = {
      setCookie: (name: string, _token: string, options: object) => jar.set(name, options),
      clearCookie: (name: string) => jar.delete(name),
    } as never;
    const options = { path: '/', secure: true, httpOnly: true, sameSite: 'strict' };
    for (const kind of ['session', 'twoFactor', 'sso', 'step'] as const) setCookie(reply, kind, 'token');
    for (const [name, set] of jar) assert.equal([name.startsWith('__Host-'), set], [true, options]);
    setCookie(reply, 'browser', 'token', 60);
    clearCookies(reply);
    assert.equal([...jar], [['__Host-wardline-browser', { ...options, maxAge: 60 }]]);
  });
});
