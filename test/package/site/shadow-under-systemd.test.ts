/**
 * Runs the steps of a shadow drill in the hardened unit under a real systemd, with the demo's business hours and
 * recording notices. The test takes the place of the panel.
 */
import { chmod, mkdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { RealClock } from '#cluster/base/clock.js';
import { socketClient, type Client } from '#cluster/base/contract.js';
import { RqliteConfigVersions } from '#cluster/store/config/rqlite-config-versions.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { settingsOf } from '#firmware-config/derive/settings.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { shadowFiles } from '#firmware-config/paths/shadow-files.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { renderSystem } from '#firmware-config/render/render-system.js';
import { RQLITED } from '#test/support/store/test-rqlited.js';
import { SHADOW_STEPS, type ShadowContract, type ShadowStep } from '#ops/shadow/contract.js';
import { serveGateway } from '#ops/shadow/gateway.js';
import { bootSystemd, type BootedSystemd } from '#test/support/booted-systemd.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { startTestVault } from '#test/support/vault/test-vault.js';

const clock = new RealClock();
const site = parseSite(exampleSite());
const calls = parseExampleCalls(site, false, true);
const paths = { node: '/usr/local/bin/wardline-node', wardline: '/opt/wardline', run: '/srv/wardline' };
const node = parseNode({ version: 1, nodeId: 'd', paths });

/** Returns the backup of a store that has the example's configs. */
async function createBackup(t: TestContext): Promise<Buffer> {
  const { client: store, port } = await startRqlited(t);
  await applyMigrations(store, { nowWallMs: clock.wallMs(), deadlineMs: 10_000 });
  const versions = new RqliteConfigVersions({ store, clock, deadlineMs: 10_000 });
  await versions.addFirst('routing', withChecksum('routing', calls.routing), 'setup');
  await versions.addFirst('settings', withChecksum('settings', settingsOf(calls.telephony)), 'setup');
  await store.execute([["INSERT INTO drill_marker VALUES (1, 'drill-1')"]], 10_000);
  return Buffer.from(await (await fetch(`http://127.0.0.1:${String(port)}/db/backup`)).arrayBuffer());
}

spec('the shadow service under systemd', { deadlineMs: 180_000 }, (it, before) => {
  let systemd: BootedSystemd;
  let shadow: Client<ShadowContract>;
  let backup: Buffer;

  /** Returns the first failure, or an empty string. */
  async function runSteps(operationId: string, steps: readonly ShadowStep[]): Promise<string> {
    for (const step of steps)
      for (;;) {
        const { findings, failure } = await shadow('runStep', { operationId, step, sinceWallMs: 0 });
        if (failure !== undefined) return `${step}: ${failure.message}`;
        if (findings !== undefined) break;
      }
    return '';
  }

  before({ deadlineMs: 90_000 }, async (t) => {
    const run = makeFolder(t);
    const files = shadowFiles({ ...node, paths: { ...node.paths, run } });
    const vault = await startTestVault(t, { issue: createTestCa() });
    backup = await createBackup(t);
    await mkdir(files.gatewayFolder);
    const openBackup = (): Promise<Readable> => Promise.resolve(Readable.from([backup]));
    const gateway = await serveGateway({ files, openBackup, vault: vault.panel });
    t.defer(() => gateway.close());
    for (const path of [run, files.gatewayFolder, files.backupSocket, files.drillKeySocket])
      await chmod(path, 0o777);
    const units = renderSystem(site, node, calls.telephony).filter(
      ({ path }) => !/sysctl|revival/.test(path),
    );
    systemd = await bootSystemd(t, {
      clock,
      files: [...renderNode(site, node, calls), ...units],
      shown: {
        [process.execPath]: paths.node,
        [projectRoot]: paths.wardline,
        [RQLITED]: node.paths.rqlited,
        [run]: paths.run,
      },
    });
    await systemd.run('systemctl', 'start', 'wardline-shadow');
    shadow = socketClient({ path: files.socket, deadlineMs: 20_000, clock });
  });

  it('restores, promotes, calls and decrypts inside its sandbox, and removes everything', async () => {
    const failure = await runSteps('drill-1', SHADOW_STEPS);
    const log = await systemd.run(
      'journalctl',
      '--no-pager',
      '-o',
      'cat',
      '-n',
      '60',
      '-u',
      'wardline-shadow',
    );
    assert.is(failure, '', `${failure}\n${log}`);
    await shadow('removeInstance', { operationId: 'drill-1' });
    assert.is(await systemd.run('pgrep', '-c', '-u', 'wardline-shadow'), '1\n');
    assert.is(await systemd.run('ls', '-A', shadowFiles(node).folder), '');
  });

  it('rejects a backup that is outdated or damaged', async () => {
    const steps = ['createInstance', 'restoreCopy'] as const;
    assert.match(await runSteps('drill-2', steps), 'the copy lacks the latest write');
    backup = Buffer.from(backup).fill(0xff, 8192, 12_288);
    assert.match(await runSteps('drill', steps), /^restoreCopy: .*(damaged|malformed)/);
  });

  it('starts nothing without its own network namespace', async () => {
    const unit = '/etc/systemd/system/wardline-shadow.service';
    await systemd.run('sed', '-i', '/^PrivateNetwork=/d', unit);
    await systemd.run('systemctl', 'daemon-reload');
    await systemd.run('systemctl', 'restart', 'wardline-shadow');
    assert.match(await runSteps('drill-3', ['createInstance']), 'can use the network interface eth0');
    assert.is(await systemd.run('pgrep', '-c', '-u', 'wardline-shadow'), '1\n');
  });
});
