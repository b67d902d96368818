/** One host name leads to all nodes (continuity rule 26): what was begun at one goes on at another. */
import { FirstCode } from '../../../../web-admin/auth/first-code.js';
import { webAuthnPasskeys } from '../../../../web-admin/auth/passkeys.js';
import { FakeIdentityStore } from '../../../support/panel/fake-identity-store.js';
import { FIRST_CODE, openPanel, type OpenedPanel } from '../../../support/panel/open-panel.js';
import { SoftwareAuthenticator } from '../../../support/panel/software-authenticator.js';
import { codeOf, HOST, post, type Answer } from '../../../support/panel/visit.js';
import { assert, spec } from '../../../support/spec.js';

const PASSWORD = 'correct horse battery';
const FIRST = { code: FIRST_CODE, name: 'li.na', displayName: '李娜', password: PASSWORD };
const PLACE = { host: HOST.split(':')[0] ?? '', origin: `https://${HOST}` };

interface Pair {
  readonly a: OpenedPanel;
  readonly b: OpenedPanel;
}

/** They know each other, and nothing of what either does from now on. */
async function openPair(): Promise<Pair> {
  const setup = { store: new FakeIdentityStore(), passkeys: webAuthnPasskeys };
  const [a, b] = [await openPanel({ ...setup, nodeId: 'a' }), await openPanel({ ...setup, nodeId: 'b' })];
  await a.identity.options.book.refresh();
  return { a, b };
}

/** Each step at another node than the one before. */
async function begin({ a, b }: Pair): Promise<Answer & { readonly key: string }> {
  const second = await post(a, '/api/session/first', FIRST);
  const enrolled = await post(b, '/api/session/totp/enrol', {}, second.cookie);
  const { key = '' } = enrolled.body;
  return { ...(await post(a, '/api/session/totp', { code: codeOf(key, a) }, enrolled.cookie)), key };
}

spec('what one node has begun, another ends:', (it) => {
  it('the first account, by one code of all nodes, and its authenticator', async () => {
    const pair = await openPair();
    const { body, cookie } = await begin(pair);
    assert.is(body.state, 'open');
    assert.is((await post(pair.b, '/api/session', undefined, cookie)).body.state, 'open');
    const [one, other] = [new FirstCode('5a'.repeat(32)), new FirstCode('a5'.repeat(32))];
    assert.match(one.text, /^([A-Z2-7]{4}-){4}[A-Z2-7]{4}$/);
    assert.ok(new FirstCode('5a'.repeat(32)).isRight(one.text.toLowerCase().replaceAll('-', ' ')));
    assert.is(one.isRight(other.text), false);
  });

  it('a passkey, and a login by it', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const device = new SoftwareAuthenticator();
    const asked = await post(a, '/api/passkeys/options', {}, cookie);
    const made = { name: 'phone', response: device.register(asked.body.challenge ?? '', PLACE) };
    // Meanwhile the page has renewed its session.
    await Promise.all([a, b].map(({ clock }) => clock.advance(90_000)));
    const renewed = await post(b, '/api/session/renew', {}, asked.cookie);
    assert.is((await post(b, '/api/passkeys', made, renewed.cookie)).status, 200);
    const twice = await post(b, '/api/passkeys', made, renewed.cookie);
    assert.is(twice.body.error?.code, 'PANEL_WRONG_PASSKEY', 'the same answer makes no second one');
    const second = await post(b, '/api/session', { name: 'li.na', password: PASSWORD });
    const options = await post(a, '/api/session/passkey/options', {}, second.cookie);
    const response = device.logIn(options.body.challenge ?? '', PLACE);
    const opened = await post(b, '/api/session/passkey', { response }, options.cookie);
    assert.is(opened.body.state, 'open');
  });

  it('a password that somebody chooses in place of the one that he was given', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const fresh = { old: PASSWORD, password: 'quite another horse and staple' };
    const changed = await post(b, '/api/session/password', fresh, cookie);
    assert.is((await post(a, '/api/session', undefined, changed.cookie)).body.state, 'open');
    assert.is(a.identity.options.book.findByName('li.na')?.revision, 3, 'a has asked for it');
  });
});

spec('a session that was ended at one node', (it) => {
  it('does not go on by a renewal at another that has not heard of it', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { cookie } = await begin(pair);
    const [account] = a.identity.options.book.accounts;
    if (account === undefined) throw new Error('there is a first account');
    await Promise.all([a, b].map(({ clock }) => clock.advance(90_000)));
    a.identity.revokeAll(account, account.accountId);
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    const renewed = await post(b, '/api/session/renew', {}, cookie);
    assert.is(renewed.body.state, 'open', 'b does not know better');
    await b.identity.options.book.refresh();
    const states = [a, b].map((panel) => post(panel, '/api/session', undefined, renewed.cookie));
    assert.equal(
      (await Promise.all(states)).map(({ body }) => body.state),
      ['none', 'none'],
    );
  });

  it('does not begin by a second factor for which the password was right before', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { key } = await begin(pair);
    await b.identity.options.book.refresh();
    const [account] = a.identity.options.book.accounts;
    if (account === undefined) throw new Error('there is a first account');
    await Promise.all([a, b].map(({ clock }) => clock.advance(30_000)));
    const second = await post(b, '/api/session', { name: 'li.na', password: PASSWORD });
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    a.identity.revokeAll(account, account.accountId);
    await Promise.all([a, b].map(({ clock }) => clock.advance(1000)));
    const opened = await post(b, '/api/session/totp', { code: codeOf(key, b) }, second.cookie);
    assert.is(opened.body.state, 'open', 'b does not know better');
    await b.identity.options.book.refresh();
    assert.is((await post(b, '/api/session', undefined, opened.cookie)).body.state, 'none');
  });
});

spec('what was begun', (it) => {
  it('is worth nothing in another login', async () => {
    const { a, b } = await openPair();
    const second = await post(a, '/api/session/first', FIRST);
    const enrolled = await post(a, '/api/session/totp/enrol', {}, second.cookie);
    const { key = '' } = enrolled.body;
    const step = enrolled.cookie.split('; ').find((one) => one.startsWith('__Host-wardline-step')) ?? '';
    const give = async (cookie: string): Promise<string | undefined> =>
      (await post(b, '/api/session/totp', { code: codeOf(key, b) }, cookie)).body.error?.code;
    const other = await post(a, '/api/session', { name: 'li.na', password: PASSWORD });
    assert.is(await give(`${other.cookie}; ${step}`), 'PANEL_WRONG_CODE');
    assert.is(await give(second.cookie), 'PANEL_WRONG_CODE');
    assert.is(await give(enrolled.cookie), undefined);
  });

  it('is over after five minutes', async () => {
    const pair = await openPair();
    const { cookie } = await begin(pair);
    const asked = await post(pair.a, '/api/passkeys/options', {}, cookie);
    const response = new SoftwareAuthenticator().register(asked.body.challenge ?? '', PLACE);
    await Promise.all([pair.a, pair.b].map(({ clock }) => clock.advance(6 * 60_000)));
    const late = await post(pair.a, '/api/passkeys', { name: 'phone', response }, asked.cookie);
    assert.is(late.body.error?.code, 'PANEL_WRONG_PASSKEY');
  });

  it('goes on without a store, as far as nothing has to be written', async () => {
    const pair = await openPair();
    const { a, b } = pair;
    const { key } = await begin(pair);
    await b.identity.options.book.refresh();
    await Promise.all([a, b].map(({ clock }) => clock.advance(30_000)));
    a.store.isAway = true;
    const second = await post(a, '/api/session', { name: 'li.na', password: PASSWORD });
    const opened = await post(b, '/api/session/totp', { code: codeOf(key, b) }, second.cookie);
    assert.is((await post(a, '/api/session', undefined, opened.cookie)).body.state, 'open');
  });
});
