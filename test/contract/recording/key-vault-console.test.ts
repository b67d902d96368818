import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import type { ApproverState } from '#cluster/contracts/key-vault.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { packagedMachine } from '#ops/init/packaged-machine.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { pinKey } from '#test/support/vault/test-vault.js';
import { alarmCodesOf, assertFails, VaultScene } from '#test/support/vault/vault-scene.js';

const CUSTODIANS = ['--custodian', 'Li Wei', '--custodian', 'Zhang Min'];
const PIN = '7c1e-94ab-03f6-d852-6be0-a739-4fd1-28c5';

spec('wardline vault', { deadlineMs: 60_000 }, (it) => {
  it('holds the key ceremony, pins the first approver and verifies the journal', async (t) => {
    const scene = new VaultScene();
    const vault = await scene.startVault(t, { isAutoInit: false, isDemoLogin: false });
    const socket = await vault.serveConsole();
    const run = (args: readonly string[], input = ''): Promise<{ isOk: boolean; output: string }> =>
      new Promise((resolve) => {
        const words = [`${projectRoot}/dist/ops/cli/main.js`, 'vault', ...args, '--socket', socket];
        execFile(process.execPath, words, (error, stdout, stderr) => {
          resolve({ isOk: error === null, output: stdout + stderr });
        }).stdin!.end(input);
      });
    assert.equal(await alarmCodesOf(vault), ['vaultUninitialised']);
    await assertFails(vault.panel('certificates'), 'VAULT_SEALED');

    const { output: record } = await run(['init', ...CUSTODIANS], `${PIN}\n`);
    const { vaultFingerprint, approvers } = await vault.console('status');
    assert.match(record, vaultFingerprint!);
    assert.match(record, /not an HSM[^]*Signature of Li Wei[^]*Signature of Zhang Min/);

    const pinned = await run(['approvers', 'pin', approvers[1]!.fingerprint, ...CUSTODIANS, '--json']);
    assert.equal((JSON.parse(pinned.output) as ApproverState).endorsedBy, ['Li Wei', 'Zhang Min']);
    await pinKey(vault, scene.alice.credential, scene.bob);
    const part = await scene.record([vault]);
    await scene.assertPlays(vault, part, part.keyPackets[0]!);

    const changed = await run(['change-pin', ...CUSTODIANS], `${PIN}\n`);
    await vault.console('seal');
    await vault.console('unseal', { pin: /New PIN: (\S+)/.exec(changed.output)![1]! });

    const path = `${vault.folder}/journal.jsonl`;
    const journal = readFileSync(path, 'utf8');
    assert.not(journal.includes(PIN));
    writeFileSync(path, journal.replace(/[^\n]*\n$/, ''));
    const { isOk, output } = await run(['journal']);
    assert.not(isOk);
    assert.match(output, /DAMAGED: entry \d+ was removed/);
  });
});

spec("the setup's key ceremony", { deadlineMs: 60_000 }, (it) => {
  it('returns the same keys and recovery code when it is repeated, but only for the same PIN', async (t) => {
    const vault = await new VaultScene().startVault(t, { isAutoInit: false, isDemoLogin: false });
    const { folder } = vault;
    symlinkSync(folder, `${folder}/vault`);
    mkdirSync(`${folder}/run/vault`, { recursive: true });
    renameSync(await vault.serveConsole(), `${folder}/run/vault/console.sock`);
    const node = parseNode({ version: 1, nodeId: 'a', paths: { data: folder, run: `${folder}/run` } });
    const machine = packagedMachine(new RealClock());
    const hold = (pin: string, isPinStored: boolean) =>
      machine.holdCeremony(node, { custodians: ['Li Wei', 'Zhang Min'], pin, isPinStored });

    const first = await hold(PIN, false);
    const { vaultFingerprint } = await vault.console('status');
    await assertFails(hold('another PIN', true), 'SETUP_PIN_DIFFERS');
    const second = await hold(PIN, true);
    assert.is(second.recoveryCode, first.recoveryCode);
    assert.match(second.ceremony!, vaultFingerprint!);
    await vault.restart();
    assert.is((await vault.console('status')).state, 'unsealed');
  });
});
