import { findErrorCode } from '#test/support/error-code.js';
import { panelWith } from '#test/support/panel/open-panel.js';
import { totpCodeOf } from '#test/support/panel/visit.js';
import { assert, spec } from '#test/support/spec.js';

const openPanel = panelWith('session');

const PASSWORD = 'correct horse battery';
const KEY = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
const PARTY = { host: 'panel.example', origin: 'https://panel.example' };
const FIVE_DESKS = ['desk 1', 'desk 2', 'desk 3', 'desk 4', 'desk 5'];

/** A user with an authenticator has entered the password, and is asked for a code. */
async function open() {
  const panel = await openPanel();
  const { identity, clock } = panel;
  const { cache, passwords, totpCipher } = identity.options;
  await panel.logIn(['operations']);
  const credentials = {
    passwordHash: await passwords.hash(PASSWORD),
    totpKey: totpCipher.encrypt('accounts.totpKey', KEY),
  };
  const account = await identity.change(cache.accounts[0]!, credentials, 'test');
  const enterPassword = (password = PASSWORD, address = 'desk') =>
    identity.verifyPassword(account.name, password, address);
  const pendingToken = await enterPassword();
  const login = (await identity.findPendingLogin(pendingToken))!;
  const rightCode = () => totpCodeOf(KEY, panel);
  const enterCode = (code = rightCode(), address = 'desk') => identity.verifyTotp(login, code, address, '');
  return { identity, clock, account, pendingToken, login, rightCode, enterPassword, enterCode };
}

spec('the lockout', (it) => {
  it('follows five wrong codes from any addresses, although the password is entered again', async () => {
    const { clock, enterPassword, enterCode } = await open();
    for (const address of FIVE_DESKS) {
      await enterPassword(PASSWORD, address);
      assert.is(await findErrorCode(() => enterCode('000000', address)), 'PANEL_WRONG_CODE');
    }
    await clock.advance(29_999);
    assert.is(await findErrorCode(enterCode), 'PANEL_LOCKED');
    await clock.advance(1);
    assert.is(await findErrorCode(enterCode), undefined);
  });

  it('follows five wrong codes for the confirmation of an action', async () => {
    const { identity, login, rightCode } = await open();
    const confirm = (code: string, address: string) =>
      identity.confirmSecondFactor(login, code, PARTY, address);
    for (const address of FIVE_DESKS) assert.is(await confirm('000000', address), false);
    assert.is(await findErrorCode(() => confirm(rightCode(), 'desk')), 'PANEL_LOCKED');
  });

  it('follows five wrong current passwords in a password change', async () => {
    const { identity, login } = await open();
    const change = (old: string) => findErrorCode(() => identity.changePassword(login, old, old, 'desk'));
    for (let count = 0; count < 5; count += 1) assert.is(await change('wrong'), 'PANEL_WRONG_PASSWORD');
    assert.is(await change(PASSWORD), 'PANEL_LOCKED');
  });

  it('for wrong passwords holds only at their address, and outlasts a jump of the clock', async () => {
    const { clock, enterPassword } = await open();
    for (let count = 0; count < 5; count += 1) await findErrorCode(() => enterPassword('wrong'));
    clock.jumpWall(7_200_000);
    assert.is(await findErrorCode(() => enterPassword(PASSWORD, 'another desk')), undefined);
    assert.is(await findErrorCode(enterPassword), 'PANEL_LOCKED');
  });
});

spec('a login', (it) => {
  it('has a 2FA token that is never a session token, and is valid once', async () => {
    const { identity, pendingToken, enterCode } = await open();
    assert.is(await identity.findSession(pendingToken), undefined);
    await enterCode();
    assert.is(await identity.findPendingLogin(pendingToken), undefined);
  });

  it('is not completed by a passkey response without a challenge', async () => {
    const { identity, login } = await open();
    const answer = { response: {}, step: '' };
    assert.is(
      await findErrorCode(() => identity.verifyPasskey(login, answer, PARTY, 'desk')),
      'PANEL_WRONG_PASSKEY',
    );
  });

  it('ends without a revocation when its account is disabled, and cannot be repeated', async () => {
    const { identity, account, enterPassword, enterCode } = await open();
    const token = await enterCode();
    assert.ok(await identity.findSession(token));
    await identity.change(account, { isDisabled: true }, 'test');
    assert.is(await identity.findSession(token), undefined);
    assert.is(await findErrorCode(enterPassword), 'PANEL_WRONG_LOGIN');
  });

  it('stays refused if a stale change of the account loses against its disabling', async () => {
    const { identity, account, enterPassword } = await open();
    await identity.change(account, { isDisabled: true }, 'test');
    assert.is(
      await findErrorCode(() => identity.change(account, { displayName: 'Li' }, 'test')),
      'PANEL_CONFLICT',
    );
    assert.is(await findErrorCode(enterPassword), 'PANEL_WRONG_LOGIN');
  });
});
