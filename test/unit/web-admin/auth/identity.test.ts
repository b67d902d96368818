import { ABSOLUTE_MS, IDLE_MS } from '#web-admin/auth/session-tokens.js';
import { FIRST_CODE, panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { totpCodeOf, post, type PanelResponse } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('accounts', 'live', 'passkeys', 'session');

const PASSWORD = 'correct horse battery';
const FIRST = { code: FIRST_CODE, name: 'Li.Na', displayName: '李娜', password: PASSWORD };

/** Creates the first account and completes its login. */
async function begin(panel: OpenedPanel): Promise<{ readonly cookie: string; readonly key: string }> {
  const second = await post(panel, '/api/session/first', FIRST);
  const { body, cookie } = await post(panel, '/api/session/totp/enrol', {}, second.cookie);
  const key = body.key ?? '';
  const opened = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, cookie);
  assert.is(opened.body.state, 'open');
  return { cookie: opened.cookie, key };
}

const stateOf = async (panel: OpenedPanel, cookie: string): Promise<string | undefined> =>
  (await post(panel, '/api/session', undefined, cookie)).body.state;

spec('setup and login', (it) => {
  it('creates the first account with the one-time code, a password and TOTP, and logs it in', async () => {
    const panel = await openPanel();
    assert.is((await post(panel, '/api/session')).body.isFirst, true);
    const { cookie } = await begin(panel);
    const { body } = await post(panel, '/api/session', undefined, cookie);
    assert.is(body.account?.name, 'li.na');
    assert.equal(body.account?.roles, ['securityAdministrator', 'operations', 'dutyManager']);
    assert.is((await post(panel, '/api/session')).body.isFirst, false);
  });

  it('rejects the one-time code once the first account exists', async () => {
    const panel = await openPanel();
    await begin(panel);
    const again = await post(panel, '/api/session/first', { ...FIRST, name: 'twoFactor' });
    assert.is(again.status, 409);
    assert.is(again.body.error?.code, 'PANEL_ALREADY_SET_UP');
  });

  it('does not wait for the local replica of the store to have the new account', async () => {
    const panel = await openPanel();
    const { cache } = panel.identity.options;
    panel.store.oldCopy = [];
    await begin(panel);
    const [account] = cache.accounts;
    assert.is(account?.revision, 2);
    panel.store.oldCopy = account === undefined ? [] : [{ ...account, revision: 1 }];
    await cache.refresh();
    assert.is(cache.accounts[0]?.revision, 2, 'a stale replica does not roll the account back');
  });

  it('rejects a wrong one-time code, and reports a short password as a field error', async () => {
    const panel = await openPanel();
    const wrong = await post(panel, '/api/session/first', { ...FIRST, code: 'WRONG' });
    assert.is(wrong.body.error?.code, 'PANEL_WRONG_SETUP_CODE');
    const short = await post(panel, '/api/session/first', { ...FIRST, password: 'short', name: '!' });
    assert.equal(
      short.body.error?.fields?.map(({ path }) => path),
      ['name', 'password'],
    );
  });

  it('locks out only the client address that guesses the one-time code', async () => {
    const panel = await openPanel();
    const codes = async (remoteAddress: string, code: string): Promise<readonly (string | undefined)[]> => {
      const answers: (string | undefined)[] = [];
      for (let tries = 0; tries < 6; tries += 1) {
        const answer = await panel.server.inject({
          method: 'POST',
          url: '/api/session/first',
          headers: panel.headers(),
          remoteAddress,
          payload: { ...FIRST, code },
        });
        answers.push(answer.json<PanelResponse['body']>().error?.code);
      }
      return answers;
    };
    assert.is((await codes('10.77.0.66', 'WRONG')).at(-1), 'PANEL_LOCKED');
    assert.is((await codes('10.77.0.67', FIRST_CODE))[0], undefined);
  });

  it('rejects a common password or one that contains the user name, without consuming the one-time code', async () => {
    const panel = await openPanel();
    for (const password of ['1q2w3e4r5t6y', 'passwordpassword', 'Wardline-2026', 'li.na20261218']) {
      const { status, body } = await post(panel, '/api/session/first', { ...FIRST, password });
      assert.equal([status, body.error?.code], [400, 'PANEL_WEAK_PASSWORD'], password);
      assert.equal(
        body.error?.fields?.map(({ path }) => path),
        ['password'],
      );
    }
    await begin(panel);
  });

  it('requires an assigned password to be changed before anything else is allowed', async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    const given = { name: 'wang.fang', password: 'set by an administrator' };
    const fields = { displayName: '王芳', roles: ['agent'], departments: [] };
    assert.is((await post(panel, '/api/accounts', { ...given, ...fields }, cookie)).status, 200);
    const second = await post(panel, '/api/session', given);
    const { body, cookie: begun } = await post(panel, '/api/session/totp/enrol', {}, second.cookie);
    const opened = await post(panel, '/api/session/totp', { code: totpCodeOf(body.key ?? '', panel) }, begun);
    const poll = async (cookieOfHis = opened.cookie): Promise<number> => {
      const headers = panel.headers(cookieOfHis);
      return (await panel.server.inject({ url: '/api/live', headers })).statusCode;
    };
    assert.is(await poll(), 403);
    const passkey = await post(panel, '/api/passkeys/options', {}, opened.cookie);
    assert.is(
      passkey.body.error?.code,
      'PANEL_PASSWORD_CHANGE_REQUIRED',
      'otherwise the administrator who set the password could register a lasting passkey',
    );
    const withBearer = await panel.server.inject({
      method: 'POST',
      url: '/api/passkeys/options',
      headers: { ...panel.headers(opened.cookie), authorization: 'Bearer x' },
    });
    assert.match(
      withBearer.body,
      'PANEL_PASSWORD_CHANGE_REQUIRED',
      'an unused bearer token does not lift the rule',
    );
    const choose = (password: string): Promise<PanelResponse> =>
      post(panel, '/api/session/password', { old: given.password, password }, opened.cookie);
    assert.is((await choose(given.password)).body.error?.code, 'PANEL_WEAK_PASSWORD');
    const chosen = await choose('my own and nobody knows it');
    assert.equal([chosen.status, await poll(chosen.cookie)], [200, 200]);
  });

  it('does not open a session on a correct password alone', async () => {
    const panel = await openPanel();
    await begin(panel);
    const second = await post(panel, '/api/session', { name: 'LI.NA', password: PASSWORD });
    assert.is(second.body.state, 'twoFactor');
    const refused = await panel.server.inject({ url: '/api/live', headers: panel.headers(second.cookie) });
    assert.is(refused.statusCode, 401);
    const enrol = await post(panel, '/api/session/totp/enrol', {}, second.cookie);
    assert.is(
      enrol.body.error?.code,
      'PANEL_BAD_REQUEST',
      'a second authenticator cannot be enrolled during login',
    );
  });

  it('accepts each TOTP code only once', async () => {
    const panel = await openPanel();
    const { key } = await begin(panel);
    const second = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    const used = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, second.cookie);
    assert.is(used.body.error?.code, 'PANEL_WRONG_CODE');
    await panel.clock.advance(30_000);
    const fresh = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, second.cookie);
    assert.is(fresh.body.state, 'open');
  });

  it('returns the same error for a wrong name and a wrong password, and locks after five failures', async () => {
    const panel = await openPanel();
    await begin(panel);
    const codes: (string | undefined)[] = [];
    for (const name of ['nobody', 'li.na', ' li.na', 'LI.NA', 'li.na  ', 'li.na', 'li.na']) {
      const { body } = await post(panel, '/api/session', { name, password: 'wrong' });
      codes.push(body.error?.code);
    }
    assert.equal(
      codes.slice(0, 6),
      Array.from({ length: 6 }, () => 'PANEL_WRONG_LOGIN'),
    );
    assert.is(codes[6], 'PANEL_LOCKED');
    const right = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    assert.is(right.status, 429, 'the correct password is also rejected during the lockout');
    await panel.clock.advance(31_000);
    assert.is(
      (await post(panel, '/api/session', { name: 'li.na', password: PASSWORD })).body.state,
      'twoFactor',
    );
  });

  it("does not reset an address's failure count for other accounts on a successful login", async () => {
    const panel = await openPanel();
    const { key } = await begin(panel);
    const guess = async (from: number, to: number): Promise<string | undefined> => {
      let code: string | undefined;
      for (let index = from; index <= to; index += 1) {
        const login = { name: `user-${String(index)}`, password: 'wrong' };
        code = (await post(panel, '/api/session', login)).body.error?.code;
      }
      return code;
    };
    assert.is(await guess(1, 20), 'PANEL_WRONG_LOGIN');
    await panel.clock.advance(30_000);
    const second = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    const own = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, second.cookie);
    assert.is(own.body.state, 'open');
    assert.is(await guess(21, 32), 'PANEL_LOCKED');
  });
});

spec('session', (it) => {
  it('expires after 30 minutes without a renewal', async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    await panel.clock.advance(IDLE_MS - 30_000);
    const renewed = await post(panel, '/api/session/renew', {}, cookie);
    await panel.clock.advance(60_000);
    assert.is(await stateOf(panel, cookie), 'none');
    assert.is(await stateOf(panel, renewed.cookie), 'open');
  });

  it('expires after twelve hours even if it is renewed', async () => {
    const panel = await openPanel();
    let { cookie } = await begin(panel);
    for (let passedMs = 0; passedMs < ABSOLUTE_MS - IDLE_MS / 2; passedMs += IDLE_MS / 2) {
      assert.is(await stateOf(panel, cookie), 'open');
      cookie = (await post(panel, '/api/session/renew', {}, cookie)).cookie;
      await panel.clock.advance(IDLE_MS / 2);
    }
    await panel.clock.advance(IDLE_MS / 2 + 30_000);
    assert.is(await stateOf(panel, cookie), 'none');
  });

  it('can be renewed for days by a wall board, but not by other roles', async () => {
    const panel = await openPanel();
    const passDays = async (roles: readonly string[]): Promise<string | undefined> => {
      let cookie = await panel.logIn(roles);
      for (let passedMs = 0; passedMs < 4 * ABSOLUTE_MS; passedMs += IDLE_MS / 2) {
        await panel.clock.advance(IDLE_MS / 2);
        cookie = (await post(panel, '/api/session/renew', {}, cookie)).cookie;
      }
      return stateOf(panel, cookie);
    };
    assert.is(await passDays(['wallBoard']), 'open');
    assert.is(await passDays(['auditor']), 'none');
    assert.is(await passDays(['wallBoard', 'operations']), 'none');
  });

  it('is revoked when a wall board account gets other roles', async () => {
    const panel = await openPanel();
    const cookies = [await panel.logIn(['wallBoard']), await panel.logIn(['securityAdministrator'])];
    const [board] = panel.identity.options.cache.accounts;
    await panel.clock.advance(5);
    const answer = await panel.server.inject({
      method: 'PATCH',
      url: `/api/accounts/${board?.accountId ?? ''}`,
      headers: panel.headers(cookies[1]),
      payload: { revision: 1, roles: ['operations'] },
    });
    assert.is(answer.statusCode, 200);
    assert.equal(await Promise.all(cookies.map((cookie) => stateOf(panel, cookie))), ['none', 'open']);
  });

  it('is invalid for every copy of its token after logout', async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    await panel.server.inject({ method: 'DELETE', url: '/api/session', headers: panel.headers(cookie) });
    assert.is(await stateOf(panel, cookie), 'none');
    assert.is(panel.store.revocations.length > 0, true);
  });

  it('stays valid without a quorum, and new logins succeed', async () => {
    const panel = await openPanel();
    const { cookie, key } = await begin(panel);
    panel.store.isUnavailable = true;
    await panel.clock.advance(60_000);
    assert.is(await stateOf(panel, cookie), 'open');
    const second = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    const opened = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, second.cookie);
    assert.is(opened.body.state, 'open');
  });

  it("ends immediately when the account's sessions are revoked", async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    const admin = await panel.logIn(['securityAdministrator']);
    const { accountId } = panel.identity.options.cache.findByName('li.na') ?? { accountId: '' };
    await panel.clock.advance(5);
    const url = `/api/accounts/${accountId}/revoke`;
    await panel.server.inject({ method: 'POST', url, headers: panel.headers(admin) });
    assert.is(await stateOf(panel, cookie), 'none');
    assert.is(await stateOf(panel, admin), 'open');
  });

  it('ends on a password change, except in the browser that made the change', async () => {
    const panel = await openPanel();
    const { cookie, key } = await begin(panel);
    await panel.clock.advance(30_000);
    const second = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    const other = await post(panel, '/api/session/totp', { code: totpCodeOf(key, panel) }, second.cookie);
    const halfWay = await post(panel, '/api/session', { name: 'li.na', password: PASSWORD });
    const body = { old: PASSWORD, password: 'quite another horse and staple' };
    const wrong = await post(panel, '/api/session/password', { ...body, old: 'not that one' }, cookie);
    assert.equal(
      wrong.body.error?.fields?.map(({ path }) => path),
      ['old'],
    );
    const changed = await post(panel, '/api/session/password', body, cookie);
    assert.is(changed.status, 200);
    const states = [changed, other, halfWay].map((one) => stateOf(panel, one.cookie));
    assert.equal(await Promise.all(states), ['open', 'none', 'none']);
    assert.is(await stateOf(panel, cookie), 'none', 'the previous token is invalid');
  });

  it("can revoke the account's other sessions without affecting other accounts", async () => {
    const panel = await openPanel();
    const [own, colleague] = [await panel.logIn(['operations']), await panel.logIn(['operations'])];
    const { headers, cookies } = await panel.server.inject({
      method: 'DELETE',
      url: '/api/session/others',
      headers: panel.headers(own),
    });
    assert.match(String(headers['set-cookie']), /^__Host-wardline=/);
    const kept = `__Host-wardline=${cookies[0]?.value ?? ''}`;
    const states = [kept, own, colleague].map((cookie) => stateOf(panel, cookie));
    assert.equal(await Promise.all(states), ['open', 'none', 'open']);
  });

  it('cannot add or remove a passkey more than ten minutes after login', async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    const ask = async (): Promise<readonly (string | undefined)[]> => {
      const made = await post(panel, '/api/passkeys/options', {}, cookie);
      const removed = await post(panel, '/api/passkeys/remove', { id: 'x' }, cookie);
      return [made.body.error?.code, removed.body.error?.code];
    };
    assert.equal(await ask(), [undefined, 'PANEL_NOT_FOUND']);
    await panel.clock.advance(11 * 60_000);
    assert.equal(await ask(), ['PANEL_LOGIN_TOO_OLD', 'PANEL_LOGIN_TOO_OLD']);
  });

  it('is rejected if its token has been tampered with', async () => {
    const panel = await openPanel();
    const { cookie } = await begin(panel);
    const [head = '', payload = '', sign = ''] = cookie.split('.');
    const claims = JSON.parse(Buffer.from(payload, 'base64url').toString()) as Record<string, unknown>;
    const forged = Buffer.from(JSON.stringify({ ...claims, exp: 9e9 })).toString('base64url');
    assert.is(await stateOf(panel, [head, forged, sign].join('.')), 'none');
    assert.is(await stateOf(panel, '__Host-wardline=x.y.z'), 'none');
  });
});

spec('a session from a node that is then replaced', (it) => {
  it('continues on the node where it was last used, until its original expiry', async () => {
    const old = await openPanel();
    const signedByOld = await old.logIn(['systemAdministrator']);
    const survivor = await openPanel({ nodeId: 'b', store: old.store, clock: old.clock });
    await old.clock.advance(IDLE_MS / 2);
    const { cookie } = await post(survivor, '/api/accounts', undefined, signedByOld);

    old.store.nodes.delete('a');
    await survivor.identity.options.cache.refresh();
    assert.is(await stateOf(survivor, cookie), 'open');
    assert.is.not(await stateOf(survivor, signedByOld), 'open', "the old machine's key counts no more");
    await old.clock.advance(IDLE_MS / 2 + 60_000);
    assert.is.not(await stateOf(survivor, cookie), 'open');
  });
});
