import { generateKeyPairSync } from 'node:crypto';
import type { ApproverCredential, RetentionChange } from '#cluster/contracts/key-vault.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { createApprover, type TestApprover } from '#test/support/vault/test-approver.js';
import { createPasskey } from '#test/support/vault/test-passkey.js';
import type { TestVault } from '#test/support/vault/test-vault.js';
import { assertRefused, START_WALL_MS, VaultScene } from '#test/support/vault/vault-scene.js';

spec("the key vault's approvers", { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  const { alice, bob } = scene;
  const custodians = ['Li Wei', 'Zhang Min'];
  let vault: TestVault;
  const enrol = (credential: ApproverCredential, ...endorsers: TestApprover[]) =>
    vault.panel('enrolApprover', {
      credential,
      endorsements: endorsers.map((endorser) => endorser.sign(credential)),
    });

  before(async (t) => {
    vault = await scene.startVault(t);
    await vault.restart({ isDemoLogin: false });
  });

  it('accepts a demo enrolment only after two custodians have pinned it', async () => {
    await assertRefused(vault, scene.open(vault), /not pinned/);
    const { approvers } = await vault.panel('status');
    const oneCustodian = { fingerprint: approvers[0]!.fingerprint, custodians: ['Li Wei', ' li wei'] };
    await assertRejects(vault.console('pinApprover', oneCustodian), /two different people/);
    const pin = (index: number) =>
      vault.console('pinApprover', { fingerprint: approvers[index]!.fingerprint.toLowerCase(), custodians });
    await pin(0);
    await enrol(bob.credential, alice);
    await pin(1);
    await scene.open(vault);
  });

  it('pins a passkey once two other pinned people have endorsed it', async () => {
    const paula = createPasskey(generateKeyPairSync('ec', { namedCurve: 'P-256' }));
    const stranger = createApprover('stranger');
    await enrol(stranger.credential);
    assert.is((await enrol(paula.credential, alice, alice, stranger)).state, 'pending');
    await vault.restart({ isDemoLogin: false });
    const { state, endorsedBy } = await enrol(paula.credential, bob);
    assert.equal([state, endorsedBy], ['pinned', ['alice', 'bob']]);
    await scene.open(vault, { signer: paula });
  });

  it('counts people and not keys, and forgets the endorsement of a revoked key', async () => {
    const second = createApprover('alice');
    await assertRefused(vault, enrol(second.credential, alice, bob), /their own credential/);
    await vault.console('pinApprover', {
      fingerprint: (await enrol(second.credential, bob)).fingerprint,
      custodians,
    });
    await assertRefused(vault, scene.open(vault, { signer: second }), /their own grant/);
    assert.is((await enrol(createApprover('dave').credential, alice, second)).state, 'pending');
    const { credential } = createApprover('erin');
    await enrol(credential, second);
    await vault.panel('revokeApprover', { credentialId: second.credential.credentialId });
    assert.is((await enrol(credential, bob)).state, 'pending');
    assert.is((await enrol(second.credential, bob)).state, 'revoked');
  });

  it('never rebinds a credential ID or a key', async () => {
    await assertRefused(vault, enrol({ ...bob.credential, accountId: 'mallory' }), /already belongs/);
    const pair = generateKeyPairSync('ed25519');
    const { credential } = createPasskey(pair);
    await assertRefused(vault, enrol(credential), /already belongs/);
    await enrol({ ...credential, credentialId: 'passkey-2' });
    await assertRefused(
      vault,
      enrol({ ...credential, credentialId: 'passkey-3', accountId: 'x' }),
      /another ID/,
    );
    await assertRefused(
      vault,
      enrol({ ...createApprover('x').credential, credentialId: 'chosen' }),
      /publicKey/,
    );
  });

  it("limits an account's pending credentials", async () => {
    for (let count = 0; count < 10; count += 1) await enrol(createApprover('eager').credential);
    await assertRefused(vault, enrol(createApprover('eager').credential), /too many/);
  });

  it('shortens a retention period only with two signatures, and refuses a replayed change', async () => {
    const changeTo = (outpatient: number, offsetMs: number): RetentionChange => ({
      kind: 'retention',
      siteId: 'test',
      wallMs: START_WALL_MS + offsetMs,
      years: { emergency: 2, outpatient, inpatient: 30 },
    });
    const set = (change: RetentionChange, ...signers: TestApprover[]) =>
      vault.panel('setRetention', { change, approvals: signers.map((signer) => signer.sign(change)) });
    await assertRefused(vault, set(changeTo(10, 0), alice, alice), /two pinned people/);
    await set(changeTo(10, 0), alice, bob);
    await set(changeTo(10, 0));
    await set(changeTo(20, 1));
    await vault.restart({ isDemoLogin: false });
    await assertRefused(vault, set(changeTo(10, 0), alice, bob), /newer change/);
    await assertRefused(vault, set(changeTo(25, 3_600_000)), /in the future/);
    const { keys } = await vault.panel('status');
    const { destroyableWallMs } = keys.find(({ retentionClass }) => retentionClass === 'outpatient')!;
    assert.is(destroyableWallMs, Date.parse('2040-04-22T00:00:00Z'));
  });
});
