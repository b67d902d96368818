/** Recordings under the SM profile stay playable whatever happens to a vault. The vaults and their tokens are real. */
import { readFileSync, rmSync } from 'node:fs';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { envelopesOf, startSmRecorder } from '#test/support/recording/sm-recorder.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { peerVaultOf, type TestVault } from '#test/support/vault/test-vault.js';
import { assertFails, DAY_MS, VaultScene, type TestPart } from '#test/support/vault/vault-scene.js';

async function openSite(t: TestContext) {
  const scene = new VaultScene();
  const w = await scene.startVault(t, { vaultId: 'w' });
  const v = await scene.startVault(t, { peerVault: peerVaultOf('w', () => w.clientAs('vault.v')) });
  await w.restart({ peerVault: peerVaultOf('v', () => v.clientAs('vault.w')) });
  const folder = makeFolder(t);
  const assertPlays = async (part: TestPart): Promise<void> => {
    for (const [index, vault] of [v, w].entries())
      await scene.assertPlays(vault, part, part.keyPackets[index]!);
  };
  return { scene, v, w, folder, assertPlays, recorder: await startSmRecorder(folder, [v, w]) };
}

function unlock(vault: TestVault): Promise<unknown> {
  return vault.console('unseal', { pin: readFileSync(`${vault.folder}/pin`, 'utf8') });
}

function rewrap(vault: TestVault, keyPacket: KeyPacket, toVaultId: string): Promise<KeyPacket> {
  return vault.panel('rewrap', { keyPacket, toVaultId, retentionClass: 'inpatient' });
}

spec('recordings under the SM profile', { deadlineMs: 90_000 }, (it) => {
  it('play beside the other profile, after a rotation, a rewrap and the loss of the journal', async (t) => {
    const { scene, v, w, recorder, assertPlays } = await openSite(t);
    const before = await recorder.record();
    await recorder.keys.useProfile('sm');
    const sm = await recorder.record();
    await v.panel('rotate');
    await recorder.poll();
    const rotated = await recorder.record();
    await recorder.keys.useProfile('international');
    const after = await recorder.record();
    const rewrapped = {
      ...sm,
      keyPackets: [await rewrap(v, sm.keyPackets[0]!, 'v'), await rewrap(v, sm.keyPackets[0]!, 'w')],
    };
    const parts = [before, sm, rotated, rewrapped, after];
    assert.is.not(rotated.keyPackets[0]!.fingerprint, sm.keyPackets[0]!.fingerprint);
    assert.equal(parts.map(envelopesOf), [
      'none none none',
      ...Array<string>(3).fill('SM2 SM2 SM4'),
      'none none none',
    ]);

    rmSync(`${w.folder}/journal.jsonl`);
    await w.restart();
    for (const { credential } of [scene.alice, scene.bob])
      await w.panel('enrolApprover', { credential, endorsements: [] });
    for (const part of parts) await assertPlays(part);
  });

  it('continue with a locked vault, with an alarm only if its SM2 key was never known', async (t) => {
    const { v, w, folder, recorder, assertPlays } = await openSite(t);
    await w.console('seal');
    await recorder.keys.useProfile('sm');
    const mixed = await recorder.record();
    assert.is(envelopesOf(mixed), 'SM2 none SM4');
    assert.equal(recorder.keys.alarms, [{ code: 'recordingSm2KeyMissing', detail: 'vault w' }]);
    await unlock(w);
    await recorder.poll();
    assert.equal(recorder.keys.alarms, []);

    for (const vault of [v, w]) await vault.console('seal');
    const restarted = await startSmRecorder(folder, [v, w]);
    const cached = await restarted.record();
    assert.equal([envelopesOf(cached), restarted.keys.alarms], ['SM2 SM2 SM4', []]);
    for (const vault of [v, w]) await unlock(vault);
    for (const part of [mixed, cached]) await assertPlays(part);
  });

  it('are refused for a changed packet or segment, outside the grant, and once the subkey is destroyed', async (t) => {
    const { scene, v, recorder } = await openSite(t);
    await recorder.keys.useProfile('sm');
    const part = await recorder.record();
    const keyPacket = part.keyPackets[0]!;
    const change = (base64: string): string => `${base64.slice(0, 40)}AAAAAAAA${base64.slice(48)}`;
    const refuses = (...args: [TestPart, KeyPacket, object?]): Promise<unknown> =>
      assertFails(scene.assertPlays(v, ...args), 'VAULT_REFUSED');
    await refuses(part, { ...keyPacket, packet: change(keyPacket.packet) });
    await refuses(part, { ...keyPacket, packet: part.keyPackets[1]!.packet });
    await refuses({ ...part, segments: part.segments.map(change) }, keyPacket);
    await refuses(part, keyPacket, { callId: 'call-2', grant: { callIds: ['call-2'] } });
    await assertFails(v.clientAs('recorder.a')('status'), 'PKI_FORBIDDEN');

    scene.clock.jumpWall(1200 * DAY_MS);
    const { fingerprint } = keyPacket;
    await v.panel('destroyKey', { fingerprint, recordings: { count: 1, sha256: '0'.repeat(64) } });
    await refuses(part, keyPacket);
    await assertFails(v.panel('sm2Key', { fingerprint }), 'VAULT_REFUSED');
  });
});
