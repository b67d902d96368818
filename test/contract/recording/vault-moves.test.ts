/** A site's only vault moves to a hardware token, and to another host. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { eraseIfTakenOver, hasTakenOver } from '#ops/membership/moved-vault.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { createHardwareToken, HARDWARE_PIN as pin } from '#test/support/vault/hardware-token.js';
import { listPowerCuts } from '#test/support/vault/power-cuts.js';
import { startTestVault, type TestVault } from '#test/support/vault/test-vault.js';
import { alarmCodesOf, assertFails, DAY_MS, VaultScene } from '#test/support/vault/vault-scene.js';

const custodians = ['Li', 'Wang'];

/** The vault has recordings of two classes, from quarters a year apart. */
async function openSite(t: TestContext) {
  const scene = new VaultScene();
  const vault = await scene.startVault(t);
  const parts = [await scene.record([vault], 'call-1', 'emergency')];
  scene.clock.jumpWall(365 * DAY_MS);
  await vault.maintain();
  parts.push(await scene.record([vault], 'call-1', 'inpatient'));
  scene.clock.jumpWall(HOUR_MS);
  const [formerPin = '', code = ''] = ['pin', 'recovery-code'].map((name) =>
    readFileSync(`${vault.folder}/${name}`, 'utf8'),
  );
  const recorded = parts.map(({ keyPackets }) => keyPackets[0]!);
  return {
    scene,
    vault,
    formerPin,
    code,
    recorded,
    start: (options: object) =>
      startTestVault(t, { issue: scene.issue, clock: scene.clock, isAutoInit: false, ...options }),
    assertPlays: async (at: TestVault, packets: readonly KeyPacket[] = recorded) => {
      for (const [index, part] of parts.entries()) await scene.assertPlays(at, part, packets[index]!);
    },
  };
}

async function openMovedSite(t: TestContext) {
  const site = await openSite(t);
  const hsm = createHardwareToken(t);
  await site.vault.restart(hsm.options);
  await site.vault.console('moveKeys', { custodians, pin, formerPin: site.formerPin });
  return { ...site, hsm };
}

/** Does what the panel does. */
async function reencrypt({ panel }: TestVault, packets: readonly KeyPacket[]): Promise<KeyPacket[]> {
  const { keys } = await panel('status');
  return Promise.all(
    packets.map((keyPacket) => {
      const { retentionClass, period } = keys.find((key) => key.fingerprint === keyPacket.fingerprint)!;
      return panel('rewrap', { keyPacket, toVaultId: 'v', retentionClass, period });
    }),
  );
}

const confirm = ({ panel }: TestVault, packets: readonly KeyPacket[]) =>
  panel('confirmReplacedUnused', { fingerprints: packets.map(({ fingerprint }) => fingerprint) });

spec('a move to a hardware token', { deadlineMs: 180_000 }, (it) => {
  it("plays old and new recordings with the new token's PIN, and keeps each date of destruction", async (t) => {
    const { scene, vault, hsm, recorded, assertPlays } = await openMovedSite(t);
    assert.not.ok(existsSync(`${vault.folder}/pin`));
    await vault.restart(hsm.options);
    await vault.console('unseal', { pin });
    await assertPlays(vault);
    assert.equal(await alarmCodesOf(vault), []);

    const moved = await reencrypt(vault, recorded);
    await assertPlays(vault, moved);
    const fresh = await scene.record([vault]);
    await scene.assertPlays(vault, fresh, fresh.keyPackets[0]!);
    const { keys } = await vault.panel('status');
    const describe = ({ fingerprint }: KeyPacket) => {
      const key = keys.find((one) => one.fingerprint === fingerprint)!;
      return `${new Date(key.destroyableWallMs).toISOString().slice(0, 7)} ${String(key.isInFormerToken)}`;
    };
    assert.equal(recorded.map(describe), ['2022-04 true', '2051-04 true']);
    assert.equal(moved.map(describe), ['2022-04 undefined', '2051-04 undefined']);
    assert.equal(fresh.keyPackets.map(describe), ['2023-04 undefined']);
  });

  it('changes nothing for a wrong PIN of either token', async (t) => {
    const { vault, formerPin, assertPlays } = await openSite(t);
    await vault.restart(createHardwareToken(t).options);
    for (const pins of [
      { pin, formerPin: 'wrong PIN' },
      { pin: 'wrong PIN', formerPin },
    ])
      await assertFails(vault.console('moveKeys', { custodians, ...pins }), 'VAULT_WRONG_PIN');
    await vault.restart();
    await vault.console('unseal', { pin: formerPin });
    await assertPlays(vault);
  });

  it('deletes the former token only a day later, and just after a panel has found it unused', async (t) => {
    const { scene, vault, recorded, assertPlays } = await openMovedSite(t);
    const remove = () => vault.console('deleteReplacedTokens', { custodians });
    const moved = await reencrypt(vault, recorded);
    await confirm(vault, moved);
    await assertRejects(remove(), /may still need/);
    await scene.clock.advance(DAY_MS);
    await assertRejects(remove(), /may still need/);
    await assertRejects(confirm(vault, [moved[0]!, recorded[1]!]), /lacks a key/);
    await assertPlays(vault);

    await confirm(vault, moved);
    await remove();
    assert.not.ok(existsSync(`${vault.folder}/tokens`));
    await assertPlays(vault, moved);
    await assertFails(assertPlays(vault), 'VAULT_REFUSED');
    await assertRejects(remove(), /no replaced token/);
    const { liveKeys } = await vault.panel('exportKeys');
    assert.not.ok(recorded.some(({ fingerprint }) => liveKeys.includes(fingerprint)));
  });

  it('backs up the former token while recordings need it, and reports its loss', async (t) => {
    const { vault, hsm, code, assertPlays } = await openMovedSite(t);
    const { sealed } = await vault.panel('exportKeys');
    rmSync(`${vault.folder}/tokens`, { recursive: true });
    await vault.restart(hsm.options);
    await vault.console('unseal', { pin });
    assert.equal(await alarmCodesOf(vault), ['vaultKeyMissing']);
    await vault.panel('offerKeys', { exports: [sealed] });
    await vault.console('restore', { custodians, code, isGivingUpKeys: false });
    await vault.console('unseal', { pin });
    await assertPlays(vault);
  });

  it('loses no recording to a power cut at any step', async (t) => {
    const { scene, vault, formerPin, recorded, start, assertPlays } = await openSite(t);
    const hsm = createHardwareToken(t);
    await vault.restart(hsm.options);
    const folders = [vault.folder, hsm.folder];
    const move = (at: TestVault) => at.console('moveKeys', { custodians, pin, formerPin });
    const boot = async ([copyOf, token]: readonly string[]) => {
      const booted = await start({ copyOf, ...createHardwareToken(t, token).options });
      const hasMoved = (await booted.console('status')).keys.some((key) => key.isInFormerToken);
      await (hasMoved ? booted.console('unseal', { pin }) : move(booted));
      return booted;
    };
    await vault.console('seal');
    const duringMove = await listPowerCuts(t, folders, () => move(vault));
    assert.ok(duringMove.length > 15);
    for (const image of duringMove) {
      const booted = await boot(image);
      await assertPlays(booted);
      await assertPlays(booted, await reencrypt(booted, recorded));
      assert.is((await booted.panel('certificates')).keys.length, 6);
    }

    const moved = await reencrypt(vault, recorded);
    await scene.clock.advance(DAY_MS);
    await confirm(vault, moved);
    const remove = (at: TestVault) => at.console('deleteReplacedTokens', { custodians });
    const duringDeletion = await listPowerCuts(t, folders, () => remove(vault));
    assert.ok(duringDeletion.length > 12);
    for (const image of duringDeletion) {
      const booted = await boot(image);
      await assertPlays(booted, moved);
      await confirm(booted, moved);
      await remove(booted);
      assert.equal(
        [(await booted.panel('status')).replacedTokens, await alarmCodesOf(booted)],
        [undefined, []],
      );
    }
  });
});

spec('a move to another host', { deadlineMs: 180_000 }, (it) => {
  it("erases the node's keys only when the new host has the newest of them too", async (t) => {
    const { scene, vault, formerPin, code, start, assertPlays } = await openSite(t);
    const restoreFrom = async (sealed: string) => {
      const host = await start({});
      await host.panel('offerKeys', { exports: [sealed] });
      await host.console('restore', { custodians, code, isGivingUpKeys: false });
      await host.console('unseal', { pin: formerPin });
      return host;
    };
    const outdated = await restoreFrom((await vault.panel('exportKeys')).sealed);
    scene.clock.jumpWall(200 * DAY_MS);
    await vault.maintain();
    // The journal's last entries then name the oldest keys.
    await assertPlays(vault);
    const erase = (host?: TestVault) =>
      eraseIfTakenOver(vault.folder, async () => host?.panel('status'), new RealClock());
    assert.ok(await erase());
    assert.ok(await erase(outdated));
    await assertPlays(vault);

    const host = await restoreFrom((await vault.panel('exportKeys')).sealed);
    assert.equal([await erase(host), await erase(host)], [null, null]);
    const left = readdirSync(vault.folder).join(' ');
    assert.not.match(left, /tokens|pin|recovery-code/);
    assert.match(left, /journal-moved-\d+\.jsonl/);
    await assertPlays(host);
  });

  it("loses no recording to a power cut at any step, and gives up the node's keys only at the end", async (t) => {
    const { vault, formerPin, code, recorded, start, assertPlays } = await openSite(t);
    const exports = [(await vault.panel('exportKeys')).sealed];
    const host = await start({});
    const mayErase = async (at: TestVault) =>
      hasTakenOver(await at.panel('status'), recorded[1]!.fingerprint);
    const restore = async (at: TestVault) => {
      await at.panel('offerKeys', { exports });
      await at.console('restore', { custodians, code, isGivingUpKeys: false });
    };
    const images = await listPowerCuts(t, [host.folder], async () => {
      await restore(host);
      await host.console('unseal', { pin: formerPin });
    });
    assert.ok(images.length > 30);
    for (const [copyOf] of images) {
      const booted = await start({ copyOf });
      assert.not.ok(await mayErase(booted));
      if ((await booted.panel('status')).state === 'uninitialised') await restore(booted);
      await booted.console('unseal', { pin: formerPin });
      await assertPlays(booted);
      assert.ok(await mayErase(booted));
    }
  });
});
