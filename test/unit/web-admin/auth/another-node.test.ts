/**
 * One host name resolves to all nodes (continuity rule 26), so a flow that starts on one node must be able to finish on
 * another.
 */
import { FirstCode } from '#web-admin/auth/first-code.js';
import { webAuthnPasskeys } from '#web-admin/auth/passkeys.js';
import { FakeIdentityStore } from '#test/support/panel/fake-identity-store.js';
import { FIRST_CODE, panelWith, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { SoftwareAuthenticator } from '#test/support/panel/software-authenticator.js';
import { totpCodeOf, HOST, post, type PanelResponse } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('passkeys', 'session');

const PASSWORD = 'correct horse battery';
const FIRST = { code: FIRST_CODE, name: 'li.na', displayName: '李娜', password: PASSWORD };
const RELYING_PARTY = { host: HOST.split(':')[0] ?? '', origin: `https://${HOST}` };

interface Pair {
  readonly a: OpenedPanel;
  readonly b: OpenedPanel;
}

/** Opens two panels that know each other's keys but do not see each other's later changes until they refresh. */
async function openPair(): Promise<Pair> {
  const setup = { store: new FakeIdentityStore(), passkeys: webAuthnPasskeys };
  const [a, b] = [await openPanel({ ...setup, nodeId: 'a' }), await openPanel({ ...setup, nodeId: 'b' })];
  await a.identity.options.cache.refresh();
  return { a, b };
}

/** Creates the first account and logs in, alternating between the nodes at each step. */
async function begin({ a, b }: Pair): Promise<PanelResponse & { readonly key: string }> {
  const second = await post(a, '/api/session/first', FIRST);
  const enrolled = await post(b, '/api/session/totp/enrol', {}, second.cookie);
  const { key = '' } = enrolled.body;
  return { ...(await post(a, '/api/session/totp', { code: totpCodeOf(key, a) }, enrolled.cookie)), key };
}

spec('flows that span two nodes', (it) => {
  it('create the first account with the site-wide one-time code and enrol TOTP', async () => {
    const pair = await openPair();
    const { body, cookie } = await begin(pair);
    assert.is(body.state, 'open');
    assert.is((await post(pair.b, '/api/session', undefined, cookie)).body.state, 'open');
    const [one, other] = [new FirstCode('5a'.repeat(32)), new FirstCode('a5'.repeat(32))];
    assert.match(one.text, /^([A-Z2-7]{4}-){4}[A-Z2-7]{4}$/);
    assert.ok(new FirstCode('5a'.repeat(32)).matches(one.text.toLowerCase().replaceAll('-', ' ')));
    assert.is(one.matches(other.text), false);
  });

  it('register a passkey and log in with it', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const device = new SoftwareAuthenticator();
    const asked = await post(a, '/api/passkeys/options', {}, cookie);
    const made = { name: 'phone', response: device.register(asked.body.challenge ?? '', RELYING_PARTY) };
    // The page renews its session between the two steps.
    await Promise.all([a, b].map(({ clock }) => clock.advance(90_000)));
    const renewed = await post(b, '/api/session/renew', {}, asked.cookie);
    assert.is((await post(b, '/api/passkeys', made, renewed.cookie)).status, 200);
    const twice = await post(b, '/api/passkeys', made, renewed.cookie);
    assert.is(
      twice.body.error?.code,
      'PANEL_WRONG_PASSKEY',
      'a replayed response does not register a second passkey',
    );
    const second = await post(b, '/api/session', { name: 'li.na', password: PASSWORD });
    const options = await post(a, '/api/session/passkey/options', {}, second.cookie);
    const response = device.logIn(options.body.challenge ?? '', RELYING_PARTY);
    const opened = await post(b, '/api/session/passkey', { response }, options.cookie);
    assert.is(opened.body.state, 'open');
  });

  it('change a password', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const fresh = { old: PASSWORD, password: 'quite another horse and staple' };
    const changed = await post(b, '/api/session/password', fresh, cookie);
    assert.is((await post(a, '/api/session', undefined, changed.cookie)).body.state, 'open');
    assert.is(a.identity.options.cache.findByName('li.na')?.revision, 3, 'node a has refreshed the account');
  });
});

spec('session revoked on one node', (it) => {
  it('is not revived by a renewal on a node that has not seen the revocation', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const [account] = a.identity.options.cache.accounts;
    if (account === undefined) throw new Error('an account already exists');
    await Promise.all([a, b].map(({ clock }) => clock.advance(90_000)));
    a.identity.revokeAll(account, account.accountId);
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    const renewed = await post(b, '/api/session/renew', {}, cookie);
    assert.is(renewed.body.state, 'open', 'node b has not seen the revocation yet');
    await b.identity.options.cache.refresh();
    const states = [a, b].map((panel) => post(panel, '/api/session', undefined, renewed.cookie));
    assert.equal(
      (await Promise.all(states)).map(({ body }) => body.state),
      ['none', 'none'],
    );
  });

  it('is not revived by completing 2FA for a password that was checked before the revocation', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { key } = await begin(pair);
    await b.identity.options.cache.refresh();
    const [account] = a.identity.options.cache.accounts;
    if (account === undefined) throw new Error('an account already exists');
    await Promise.all([a, b].map(({ clock }) => clock.advance(30_000)));
    const second = await post(b, '/api/session', { name: 'li.na', password: PASSWORD });
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    a.identity.revokeAll(account, account.accountId);
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    const opened = await post(b, '/api/session/totp', { code: totpCodeOf(key, b) }, second.cookie);
    assert.is(opened.body.state, 'open', 'node b has not seen the revocation yet');
    await b.identity.options.cache.refresh();
    assert.is((await post(b, '/api/session', undefined, opened.cookie)).body.state, 'none');
  });
});

spec('pending authentication step', (it) => {
  it('cannot be used in another login', async () => {
    const { a, b } = await openPair();
    const second = await post(a, '/api/session/first', FIRST);
    const enrolled = await post(a, '/api/session/totp/enrol', {}, second.cookie);
    const { key = '' } = enrolled.body;
    const step = enrolled.cookie.split('; ').find((one) => one.startsWith('__Host-wardline-step')) ?? '';
    const give = async (cookie: string): Promise<string | undefined> =>
      (await post(b, '/api/session/totp', { code: totpCodeOf(key, b) }, cookie)).body.error?.code;
    const other = await post(a, '/api/session', { name: 'li.na', password: PASSWORD });
    assert.is(await give(`${other.cookie}; ${step}`), 'PANEL_WRONG_CODE');
    assert.is(await give(second.cookie), 'PANEL_WRONG_CODE');
    assert.is(await give(enrolled.cookie), undefined);
  });

  it('expires after five minutes', async () => {
    const pair = await openPair();
    const { cookie } = await begin(pair);
    const asked = await post(pair.a, '/api/passkeys/options', {}, cookie);
    const response = new SoftwareAuthenticator().register(asked.body.challenge ?? '', RELYING_PARTY);
    await Promise.all([pair.a, pair.b].map(({ clock }) => clock.advance(6 * 60_000)));
    const late = await post(pair.a, '/api/passkeys', { name: 'phone', response }, asked.cookie);
    assert.is(late.body.error?.code, 'PANEL_WRONG_PASSKEY');
  });

  it('completes without the store if nothing has to be written', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { key } = await begin(pair);
    await b.identity.options.cache.refresh();
    await Promise.all([a, b].map(({ clock }) => clock.advance(30_000)));
    a.store.isUnavailable = true;
    const second = await post(a, '/api/session', { name: 'li.na', password: PASSWORD });
    const opened = await post(b, '/api/session/totp', { code: totpCodeOf(key, b) }, second.cookie);
    assert.is((await post(a, '/api/session', undefined, opened.cookie)).body.state, 'open');
  });
});
