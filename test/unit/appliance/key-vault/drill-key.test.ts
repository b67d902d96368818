import { createSessionKey, readRecipient } from '#cluster/openpgp/segment.js';
import { assert, spec } from '#test/support/spec.js';
import type { TestVault } from '#test/support/vault/test-vault.js';
import { assertFails, assertRefused, VaultScene } from '#test/support/vault/vault-scene.js';

spec('the drill key', { deadlineMs: 30_000 }, (it, before) => {
  const scene = new VaultScene();
  let vault: TestVault;
  let drill: Awaited<ReturnType<typeof createSessionKey>>;

  before(async (t) => {
    vault = await scene.startVault(t);
    const { certificate } = await vault.panel('drillCertificate');
    drill = await createSessionKey([await readRecipient('v', certificate, scene.clock.wallMs())]);
  });

  it("opens a drill's recording without a grant, also after a restart, and journals it", async () => {
    await vault.restart();
    const { sessionKey } = await vault.panel('unwrapDrillKey', { keyPacket: drill.keyPackets[0]! });
    assert.is(sessionKey, drill.sessionKey.toString('base64'));
    assert.is(vault.journalEvents().at(-1)?.type, 'drillKeyUsed');
  });

  it('does not open a production recording, even if its packet names the drill key', async () => {
    const real = (await scene.record([vault])).keyPackets[0]!;
    const { fingerprint } = drill.keyPackets[0]!;
    const hex = Buffer.from(real.packet, 'base64').toString('hex');
    const packet = Buffer.from(hex.replace(real.fingerprint, fingerprint), 'hex').toString('base64');
    assert.is.not(packet, real.packet);
    for (const keyPacket of [real, { ...real, fingerprint }, { ...real, fingerprint, packet }]) {
      await assertRefused(vault, vault.panel('unwrapDrillKey', { keyPacket }), /needs a grant/);
    }
  });

  it('is not among the keys to which recordings are encrypted or rewrapped', async () => {
    const { keys } = await vault.panel('status');
    assert.not.ok(keys.some(({ fingerprint }) => fingerprint === drill.keyPackets[0]?.fingerprint));
  });

  it('is unavailable while the vault is locked', async () => {
    await vault.console('seal');
    await assertFails(vault.panel('drillCertificate'), 'VAULT_SEALED');
    await assertFails(vault.panel('unwrapDrillKey', { keyPacket: drill.keyPackets[0]! }), 'VAULT_SEALED');
  });
});
