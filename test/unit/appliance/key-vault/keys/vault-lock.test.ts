import { VaultLock } from '#appliance/key-vault/keys/vault-lock.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';

function fail(): never {
  throw new Error('disk full');
}

function open() {
  const { journal } = createVaultParts(0);
  const device = { logins: 0, isLoggedIn: false, isOwn: true };
  const token = {
    describe: () => null,
    login: () => {
      device.logins += 1;
      device.isLoggedIn = true;
    },
    disconnect: () => {
      device.isLoggedIn = false;
    },
  };
  const keyring = { isOwnToken: () => device.isOwn, reconcile: () => undefined, formerKeys: [] };
  const formerToken = { token: { disconnect: () => undefined } };
  const lock = new VaultLock({ token, formerToken, keyring, journal } as never);
  journal.append({ type: 'initialised', custodians: ['li', 'wang'] });
  return { lock, journal, device };
}

spec("the vault's lock", (it) => {
  it('tries no PIN while a rejection could not be recorded', () => {
    const { lock, journal, device } = open();
    journal.ensureWritable = fail;
    assert.throws(() => lock.unlock('pin'), /disk full/);
    assert.is(device.logins, 0);
  });

  it('closes, and does not open again, while the journal cannot record it', () => {
    const { lock, journal, device } = open();
    lock.unlock('pin');
    journal.append = fail;
    for (const action of [() => lock.lock(), () => lock.unlock('pin')]) {
      assert.throws(action, /disk full/);
      assert.equal([lock.state, device.isLoggedIn], ['sealed', false]);
    }
  });

  it('closes when the token is swapped, and does not open with the other token', async () => {
    const { lock, device } = open();
    lock.unlock('pin');
    device.isOwn = false;
    await assertRejects(lock.refresh(), /does not hold/);
    assert.throws(() => lock.unlock('pin'), /does not hold/);
    assert.equal([lock.state, device.isLoggedIn], ['tokenMissing', false]);
  });
});
