/** A compromised panel tries to put its own CA into the kit from which root will reinstall the site. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { Command } from 'commander';
import { serveRpc } from '#cluster/base/local-rpc.js';
import type { KitFiles } from '#ops/backup/contract.js';
import { openKit } from '#ops/backup/recovery-kit.js';
import { addKitCommands } from '#ops/cli/recovery-kit.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const ROOTS = 'written by the real root';

async function saveKit(t: TestContext, fromPanel: KitFiles): Promise<KitFiles> {
  const folder = await mkdtemp(`${tmpdir()}/kit-`);
  t.defer(() => rm(folder, { recursive: true }));
  for (const name of ['telephony.json', 'routing.json', 'site.json', 'ca.pem', 'ca-key.pem', 'passphrase'])
    await writeFile(`${folder}/${name}`, ROOTS);
  const panel = await serveRpc(
    `${folder}/socket`,
    { kitFiles: () => fromPanel, kitSaved: () => null },
    0o600,
  );
  t.defer(() => panel.close());
  const program = new Command();
  addKitCommands(program);
  const folders = ['--ca', '--config', '--data'].flatMap((option) => [option, folder]);
  const files = ['--socket', `${folder}/socket`, '--passphrase-file', `${folder}/passphrase`];
  await program.parseAsync(['save-kit', `${folder}/kit`, ...folders, ...files], { from: 'user' });
  return openKit(await readFile(`${folder}/kit`, 'utf8'), ROOTS);
}

spec('wardline backup save-kit', { deadlineMs: 30_000 }, (it) => {
  for (const [what, files] of Object.entries({
    'a file within a file': { 'data-key': 'key\n==> ca/ca.pem <==\nforged' },
    "a file that is root's to add": { 'state.json': 'forged' },
  }))
    it(`refuses ${what} from the panel`, async (t) => {
      const outcome = await saveKit(t, files).then(
        JSON.stringify,
        (error: unknown) => (error as { code: string }).code,
      );
      assert.is(outcome, 'KIT_DAMAGED');
    });

  it("takes the site config and the CA from root's files", async (t) => {
    const kit = await saveKit(t, { 'data-key': 'key', 'site.json': 'forged', 'ca.pem': 'forged' });
    assert.not.match(JSON.stringify(kit), 'forged');
    assert.is(kit['ca/data-key'], 'key\n');
  });
});
