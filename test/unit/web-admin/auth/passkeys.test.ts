import type { PublicKeyCredentialCreationOptionsJSON } from '@simplewebauthn/server';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { webAuthnPasskeys } from '#web-admin/auth/passkeys.js';
import { SoftwareAuthenticator } from '#test/support/panel/software-authenticator.js';
import { assert, spec } from '#test/support/spec.js';

const RELYING_PARTY = { host: 'wardline.hospital.example', origin: 'https://wardline.hospital.example:8443' };
const ELSEWHERE = { host: 'evil.example', origin: 'https://evil.example' };

const ACCOUNT: AccountRecord = {
  accountId: 'one',
  name: 'li.na',
  displayName: '李娜',
  roles: ['operations'],
  departments: [],
  passkeys: [],
  isDisabled: false,
  revision: 1,
  changedBy: 'test',
  changedWallMs: 0,
};

async function register(device: SoftwareAuthenticator): Promise<AccountRecord> {
  const { challenge } = await webAuthnPasskeys.registrationOptions(ACCOUNT, RELYING_PARTY);
  const made = await webAuthnPasskeys.findRegistered(
    device.register(challenge, RELYING_PARTY),
    challenge,
    RELYING_PARTY,
  );
  assert.ok(made !== undefined, 'the passkey is accepted');
  return { ...ACCOUNT, passkeys: [{ ...made, name: 'phone', addedWallMs: 0 }] };
}

spec('passkey', (it) => {
  it('can be registered and then used to log in', async () => {
    const device = new SoftwareAuthenticator();
    const account = await register(device);
    const { challenge } = await webAuthnPasskeys.loginOptions(account, RELYING_PARTY);
    assert.is(
      await webAuthnPasskeys.isLogin(
        account,
        device.logIn(challenge, RELYING_PARTY),
        challenge,
        RELYING_PARTY,
      ),
      true,
    );
  });

  it('is rejected with a different challenge, from another origin, or when it does not belong to the account', async () => {
    const device = new SoftwareAuthenticator();
    const account = await register(device);
    const { challenge } = await webAuthnPasskeys.loginOptions(account, RELYING_PARTY);
    const isLogin = (answer: unknown): Promise<boolean> =>
      webAuthnPasskeys.isLogin(account, answer, challenge, RELYING_PARTY);
    const { challenge: older } = await webAuthnPasskeys.loginOptions(account, RELYING_PARTY);
    assert.is(await isLogin(device.logIn(older, RELYING_PARTY)), false);
    assert.is(await isLogin(device.logIn(challenge, ELSEWHERE)), false);
    assert.is(await isLogin(new SoftwareAuthenticator().logIn(challenge, RELYING_PARTY)), false);
    assert.is(await isLogin({}), false);
    assert.is(await isLogin(null), false);
  });

  it('is offered only the algorithms with which the vault can verify an approval', async () => {
    const options = await webAuthnPasskeys.registrationOptions(ACCOUNT, RELYING_PARTY);
    const { pubKeyCredParams } = options as PublicKeyCredentialCreationOptionsJSON;
    assert.equal(
      pubKeyCredParams.map(({ alg }) => alg),
      [-8, -7, -257],
    );
  });

  it('requires user verification by fingerprint or PIN', async () => {
    const careless = new SoftwareAuthenticator({ isVerifying: false });
    const { challenge } = await webAuthnPasskeys.registrationOptions(ACCOUNT, RELYING_PARTY);
    const answer = careless.register(challenge, RELYING_PARTY);
    assert.is(await webAuthnPasskeys.findRegistered(answer, challenge, RELYING_PARTY), undefined);
  });
});
