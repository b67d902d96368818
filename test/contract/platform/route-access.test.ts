/**
 * Tries every route of the contract with credentials and IDs that must not work, so a new route is covered without a new
 * test. test/unit/web-admin/http/roles.test.ts does the same for each role.
 */
import { planAddMessage } from '#appliance/business/channels/conversations/index.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { planOpenConversation } from '#appliance/business/channels/conversations/conversation-rows.js';
import { hashApiKey } from '#web-admin/auth/api-keys.js';
import type { ContractKey } from '#web-admin/http/contract.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { requestFor, ROUTES } from '#test/support/fuzz/requests.js';
import { openWholePanel } from '#test/support/fuzz/whole-panel.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { CONTRACT } from '#test/support/panel/contract.js';

const SECRET = 'secret-of-reception';

const accessOf = (key: ContractKey): Endpoint['access'] => CONTRACT[key].access;
const isFor = (key: ContractKey, role: string): boolean => [accessOf(key)].flat().some((one) => one === role);

let store: StorePort;

spec('access to every route', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    store = await openRqlitedStore(t);
  });

  it('accepts each kind of credential only on the routes for which it is meant', async (t) => {
    const { server, identity, logIn, headers } = await openPanel();
    const { cache, tokens, clock } = identity.options;
    const open = async (roles: readonly string[], fields: object) => {
      const cookie = await logIn(roles);
      const { account } = (await identity.findSession(cookie.split('=')[1] ?? ''))!;
      return { cookie, account: await identity.change(account, fields, 'test') };
    };
    const manager = await open(['dutyManager'], {});
    const subject = { ...manager.account, sessionId: 'pending', startedWallMs: clock.wallMs() };
    const [pending, peer] = [await tokens.issue('twoFactor', subject), await tokens.issuePeer()];
    await open(['integration'], { keyHash: hashApiKey('the-key') });
    await open(['dutyManager'], { keyHash: hashApiKey('outgrown-key') });
    const revoked = await open(['dutyManager'], {});
    identity.revokeAll(cache.findAccount(revoked.account.accountId)!, 'test');
    const bearer = (token = '') => ({ authorization: `Bearer ${token}` });
    // The second column names the access rule that the credential satisfies.
    const credentials = [
      ['an API key', 'integration', bearer('the-key')],
      ['the key of an account that has become a person', '', bearer('outgrown-key')],
      ["another panel's token", 'peer', bearer(peer)],
      ["another panel's token as a session", '', { cookie: `__Host-wardline=${peer}` }],
      ['a login without 2FA as a session', '', { cookie: `__Host-wardline=${pending}` }],
      ['a session as a bearer token', '', bearer(manager.cookie.split('=')[1])],
      ['a disabled account', '', { cookie: (await open(['dutyManager'], { isDisabled: true })).cookie }],
      ['a revoked session', '', { cookie: revoked.cookie }],
      [
        'an assigned password',
        'anyone',
        { cookie: (await open(['dutyManager'], { isPasswordGiven: true })).cookie },
      ],
    ] as const;
    for (const key of ROUTES.filter((one) => accessOf(one) !== 'public'))
      for (const [name, satisfied, given] of credentials) {
        const { method, url } = requestFor(key, t.rng, '1');
        const { body } = await server.inject({
          method,
          url: url.split('?')[0]!,
          headers: { ...headers(), ...given },
        });
        const isRefused = /PANEL_NOT_LOGGED_IN|PANEL_NOT_ALLOWED|PANEL_PASSWORD_CHANGE_REQUIRED/.test(body);
        assert.is(isRefused, !isFor(key, satisfied), `${name}: ${key}`);
      }
  });

  it("neither shows nor changes another department's ticket, conversation or call list", async (t) => {
    const panel = await openWholePanel(t, store);
    const strangers = new Map<string, string>();
    for (const role of ['agent', 'supervisor', 'integration'])
      strangers.set(role, await panel.logIn([role], ['pharmacy']));
    const owner = panel.headers(await panel.logIn(['supervisor'], ['reception']));
    const create = async (url: string, payload: object, name: string): Promise<string> => {
      const answer = await panel.server.inject({ method: 'POST', url, headers: owner, payload });
      assert.is(answer.statusCode, 200, answer.body);
      return answer.json<Record<string, string>>()[name]!;
    };
    await panel.server.inject({
      method: 'POST',
      url: '/api/clinic-map',
      headers: panel.headers(await panel.logIn(['dutyManager'])),
      payload: { version: 0, allClinics: ['reception'], clinics: [] },
    });
    const ticket = { requestKey: 'k', type: 'enquiry', department: 'reception', subject: SECRET };
    const list = {
      name: SECRET,
      kind: 'list',
      channels: ['agent'],
      departmentId: 'reception',
      callText: '您好',
    };
    // Not the number of the generated requests, which may add it to the hospital-wide do-not-contact list.
    const csvBase64 = Buffer.from(`number,name\n13800138765,${SECRET}`).toString('base64');
    const wallMs = Math.floor(panel.clock.wallMs());
    await store.execute(
      [
        planOpenConversation(dataKey, {
          id: 'chat',
          channel: 'chat',
          state: 'bot',
          language: 'zh',
          createdWallMs: wallMs,
        }),
        planAddMessage(dataKey, 'chat', { id: 'p-1', sender: 'patient', text: SECRET, wallMs }),
        ["UPDATE conversations SET state = 'queued', department = 'reception', queued_wall_ms = ?", wallMs],
      ],
      10_000,
    );
    const ids = {
      tickets: await create('/api/tickets', ticket, 'ticketId'),
      campaigns: await create(
        '/api/campaigns',
        { ...list, csvBase64, attemptsMax: 1, retryMinutes: 5 },
        'id',
      ),
      conversations: 'chat',
    };
    const readOwn = (): Promise<string[]> =>
      Promise.all(
        Object.entries(ids).map(
          async ([path, id]) =>
            (await panel.server.inject({ url: `/api/${path}/${id}`, headers: owner })).body,
        ),
      );
    const before = await readOwn();
    for (const body of before) assert.match(body, SECRET);

    const leaks = new Set<string>();
    for (const [role, cookie] of strangers)
      for (const key of ROUTES.filter((one) => isFor(one, role)))
        for (const id of key.includes(':') ? Object.values(ids) : [''])
          // Not every generated body is valid.
          for (let attempt = 0; attempt < ('body' in CONTRACT[key] ? 4 : 1); attempt += 1) {
            const request = requestFor(key, t.rng, id);
            const { body } = await panel.server.inject({
              ...request,
              headers: { ...panel.headers(cookie), ...request.headers },
            });
            if (body.includes(SECRET)) leaks.add(`${role}: ${key}`);
          }
    assert.equal([...leaks], []);
    assert.equal(await readOwn(), before);
  });
});
