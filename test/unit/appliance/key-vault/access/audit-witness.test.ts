import { AuditWitness } from '#appliance/key-vault/access/audit-witness.js';
import { signHead } from '#cluster/audit/verify-proof.js';
import { retireCas } from '#cluster/base/ca-file.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';
import { TestAuditLog } from '#test/support/vault/vault-scene.js';

const ENTRY = {
  entryId: 'e',
  node: 'a',
  wallMs: 1,
  actor: 'li',
  action: 'recordingAccessed',
  subject: 'call',
  outcome: 'done',
  detail: {},
} as const;

function open() {
  const issue = createTestCa();
  const credentials = issue('vault.v');
  const proof = new TestAuditLog('a-1', issue('admin.a')).append(ENTRY, 0);
  const witnessWith = (ca: string) =>
    new AuditWitness({ ...createVaultParts(2), nodeIds: ['a'], credentials: { ...credentials, ca } });
  return { credentials, proof, witnessWith };
}

spec("the vault's audit witness", (it) => {
  it('refuses a head whose certificate is from a retired CA', () => {
    const { credentials, proof, witnessWith } = open();
    assert.is(witnessWith(credentials.ca).check(proof).entryId, 'e');
    assert.throws(() => witnessWith(retireCas(credentials.ca)).check(proof), /not signed by its node/);
  });

  it("does not count a vault's co-signature as that of a second node", () => {
    const { credentials, proof, witnessWith } = open();
    const signedHead = { ...proof.signedHead, cosignatures: [signHead(credentials, proof.signedHead.head)] };
    assert.equal(witnessWith(credentials.ca).check({ ...proof, signedHead }).cosignedBy, []);
  });
});
