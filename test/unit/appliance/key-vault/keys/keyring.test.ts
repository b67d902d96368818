import { createECDH, randomBytes } from 'node:crypto';
import { Keyring } from '#appliance/key-vault/keys/keyring.js';
import { assert, spec } from '#test/support/spec.js';
import { createVaultParts } from '#test/support/vault/memory-vault.js';

/** Opens a keyring with all its keys, on a token that a test can then make faulty. */
function open() {
  const parts = createVaultParts(Date.parse('2030-01-10'));
  const pair = createECDH('secp384r1');
  const point = pair.generateKeys();
  const labels = new Set<string>();
  const token = {
    generate: (label: string) => labels.add(label),
    destroy: (label: string) => labels.delete(label),
    isExtractable: (): boolean => false,
    publicPoint: () => point,
    derive: (_label: string, other: Buffer): Buffer => pair.computeSecret(other),
    sign: () => Buffer.alloc(96, 1),
  };
  const keyring = new Keyring({ ...parts, token: token as never });
  keyring.generateDue();
  const key = keyring.keys.find(({ role }) => role === '2030Q1')!;
  return { keyring, token, labels, key };
}

spec('a keyring on a faulty token', (it) => {
  for (const [what, fault, problem] of [
    ['can be exported', { isExtractable: () => true }, /to be exported/],
    ['does not decrypt', { derive: () => Buffer.alloc(48) }, /wrong result/],
  ] as const)
    it(`neither publishes nor keeps a key that ${what}`, () => {
      const { keyring, token, labels } = open();
      const count = labels.size;
      Object.assign(token, fault);
      assert.throws(() => keyring.rotate(), problem);
      assert.equal([keyring.keys.length, labels.size], [count, count]);
    });

  it('publishes no SM2 key that it cannot derive again', () => {
    const { keyring, token, key } = open();
    token.derive = () => randomBytes(48);
    assert.throws(() => keyring.sm2PublicKey(key.fingerprint), /not repeatable/);
  });

  it('neither destroys a key without a certificate nor certifies a failed destruction', () => {
    for (const method of ['sign', 'destroy'] as const) {
      const { keyring, token, labels, key } = open();
      token[method] = (): never => {
        throw new Error('device error');
      };
      assert.throws(() => keyring.destroy(key, '{}'), /device error/);
      assert.equal([key.destroyed, labels.size], [undefined, keyring.keys.length]);
    }
  });
});
