/** Whose signatures the vault accepts (docs/compliance/approval-keys.md). */
import { generateKeyPairSync } from 'node:crypto';
import { assert, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';
import { createApprover, type TestApprover } from '#test/support/vault/test-approver.js';
import { createPasskey } from '#test/support/vault/test-passkey.js';

const NOW = Date.parse('2030-01-01');
const alice = createApprover('alice');
const aliceAgain = createApprover('alice');
const bob = createApprover('bob');
const carol = createApprover('carol');

function startVault(...pinned: readonly TestApprover[]) {
  const { approvers, events } = createVaultParts(NOW, ...pinned);
  const enrol = ({ credential }: TestApprover, ...endorsers: TestApprover[]) =>
    approvers.enrol(
      credential,
      endorsers.map(({ sign }) => sign(credential)),
    );
  const pinAtConsole = (key: TestApprover, ...endorsers: TestApprover[]) =>
    approvers.pinAtConsole(enrol(key, ...endorsers).fingerprint, ['Li', 'Wang']);
  const revoke = ({ credential }: TestApprover): void => {
    approvers.revoke('admin.a', credential.credentialId);
  };
  return { approvers, events, enrol, pinAtConsole, revoke };
}

spec('an approval key', (it) => {
  it('counts only while it is pinned, and only for the statement that it has signed', () => {
    const { approvers, enrol, revoke } = startVault(alice, aliceAgain, bob);
    enrol(carol);
    revoke(aliceAgain);
    const signatures = [alice, aliceAgain, carol, createApprover('unknown')].map(({ sign }) =>
      sign({ n: 1 }),
    );
    assert.equal(approvers.findSigners({ n: 1 }, [...signatures, bob.sign({ n: 2 })]), [alice.credential]);
  });

  it('is pinned by two other people, however many keys one of them has', () => {
    const { enrol, events } = startVault(alice, aliceAgain, bob);
    assert.is(enrol(carol, alice, alice, aliceAgain).state, 'pending');
    const { state, endorsedBy } = enrol(carol, bob);
    assert.equal([state, endorsedBy], ['pinned', ['alice', 'bob']]);
    enrol(carol, bob);
    assert.is(events.length, 5, 'a repeated endorsement is not journalled');
    assert.throws(() => enrol(createApprover('bob'), alice, bob), /their own/);
  });

  it('loses the endorsement of a revoked key', () => {
    const { enrol, revoke } = startVault(alice, bob);
    enrol(carol, alice);
    revoke(alice);
    assert.is(enrol(carol, bob).state, 'pending');
  });

  it('is revoked once and for good', () => {
    const { enrol, revoke, pinAtConsole, events } = startVault(alice, bob, carol);
    for (const key of [carol, carol, aliceAgain]) revoke(key);
    assert.is(enrol(carol, alice, bob).state, 'revoked');
    assert.throws(() => pinAtConsole(carol), /is revoked/);
    assert.is(events.length, 1);
  });

  it('is pinned by the console alone only while no other person has a pinned key', () => {
    const { approvers, enrol, pinAtConsole, revoke } = startVault();
    enrol(bob);
    for (const key of [alice, aliceAgain]) assert.is(pinAtConsole(key).state, 'pinned');
    revoke(aliceAgain);
    assert.throws(() => pinAtConsole(bob), /only one endorser/);
    assert.equal(pinAtConsole(bob, alice).endorsedBy, ['alice', 'Li', 'Wang']);
    pinAtConsole(bob);
    assert.equal(approvers.recoveries, []);
    assert.throws(() => approvers.pinAtConsole('0000', []), /no credential/);
  });

  it('is reported as a recovery if the console pins it after the first two people', () => {
    const { approvers, pinAtConsole, revoke } = startVault(alice, bob);
    revoke(alice);
    revoke(bob);
    const { fingerprint } = pinAtConsole(carol);
    assert.equal(approvers.recoveries, [{ fingerprint, wallMs: NOW }]);
  });

  it('belongs to one account and one credential ID', () => {
    const paula = createPasskey(generateKeyPairSync('ed25519'));
    const { approvers } = startVault(alice, paula);
    for (const change of [
      { accountId: 'bob' },
      { publicKey: bob.credential.publicKey },
      { kind: 'passkey' as const },
    ])
      assert.throws(() => approvers.enrol({ ...alice.credential, ...change }, []), /already belongs/);
    assert.throws(
      () => approvers.enrol({ ...paula.credential, credentialId: 'other', accountId: 'bob' }, []),
      /another ID/,
    );
    assert.throws(() => approvers.enrol({ ...bob.credential, credentialId: 'chosen' }, []), /publicKey/);
  });

  it('is refused beyond 10 pending keys of its account, or with more than 20 signatures', () => {
    const { enrol } = startVault(alice);
    for (let count = 0; count < 10; count += 1) enrol(createApprover('alice'));
    assert.throws(() => enrol(aliceAgain), /too many/);
    const twenty = Array.from({ length: 20 }, () => carol);
    enrol(bob, ...twenty);
    assert.throws(() => enrol(bob, ...twenty, carol), /20 signatures/);
  });
});
