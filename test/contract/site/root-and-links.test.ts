/**
 * Root's programs against a service that has put links into its own folder.
 * @needs root
 */
import { chmodSync, chownSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { Command } from 'commander';
import { RealClock } from '#cluster/base/clock.js';
import { callRpc, serveRpc } from '#cluster/base/local-rpc.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { checkPanelChangesSurvive } from '#firmware-config/preflight/changed-in-panel.js';
import { addBackupCommands } from '#ops/cli/backup.js';
import { repairSnapshot } from '#ops/membership/repair-snapshot.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { RQLITED } from '#test/support/store/test-rqlited.js';

const clock = new RealClock();
const site = parseSite(exampleSite());
const NOBODY = 65_534;

/** Creates a file of root's, and a service's folder in which `name` is a link to it. */
function plant(t: TestContext, name: string) {
  const top = makeFolder(t);
  const [folder, target] = [`${top}/rqlite`, `${top}/target`];
  chmodSync(top, 0o755);
  mkdirSync(folder);
  chownSync(folder, NOBODY, NOBODY);
  writeFileSync(target, 'secret', { mode: 0o660 });
  symlinkSync(target, `${folder}/${name}`);
  return { top, folder, target };
}

spec("root in a service's folder", (it) => {
  it("writes with the service's rights", async (t) => {
    const { folder, target } = plant(t, 'pin');
    const write = (name: string) => runAsOwner(folder, ['tee', `${folder}/${name}`], { clock, input: 'x' });
    await assertRejects(write('pin'), /Permission denied/);
    assert.is(readFileSync(target, 'utf8'), 'secret');
    await write('other');
    assert.is(statSync(`${folder}/other`).uid, NOBODY);
  });

  it('reads no file of its own for the preflight check', async (t) => {
    const { folder } = plant(t, 'accepted-routing.json');
    await assertRejects(
      checkPanelChangesSurvive({ ...parseExampleCalls(site), site }, folder),
      /Permission denied/,
    );
  });

  it('reads no file of its own for the repair of a snapshot', async (t) => {
    const { top } = plant(t, 'launched');
    const node = parseNode({ version: 1, nodeId: 'a' });
    const paths = { ...node.paths, run: top, data: top, rqlited: RQLITED };
    await assertRejects(repairSnapshot(site, { ...node, paths }, clock), /Permission denied/);
  });

  it('sends no request through a link to another socket', async (t) => {
    const { folder, target } = plant(t, 'admin.sock');
    const server = await serveRpc(target, { status: () => 'reached' });
    t.defer(() => server.close());
    const call = (path: string) => callRpc({ path, method: 'status', deadlineMs: 10_000, clock });
    assert.is(await call(target), 'reached');
    await assertRejects(call(`${folder}/admin.sock`), /admin\.sock/);
  });

  it('does not let the panel choose where a backup is saved', async (t) => {
    const { top, target } = plant(t, 'admin.sock');
    const backups = () => [{ backupId: `${top}/chosen`, sha256: '' }];
    const server = await serveRpc(target, { backups, readBackup: () => ({ base64: '' }) });
    t.defer(() => server.close());
    const program = new Command();
    addBackupCommands(program);
    const words = ['backup', 'download', 'latest', '--socket', target];
    await assertRejects(program.parseAsync(words, { from: 'user' }), /latest/);
  });
});
