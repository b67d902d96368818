/** What the new release checks on a machine before the old release switches to it. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { rqlitedFiles, storeLogin } from '#firmware-config/paths/store-files.js';
import { assertUpgradable } from '#firmware-config/preflight/upgrade-origin.js';
import { assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

function write(path: string, content: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function openMachine(t: TestContext, release: string) {
  const plain = parseNode({ version: 1, nodeId: 'a' });
  const folder = makeFolder(t);
  const node = {
    ...plain,
    paths: { ...plain.paths, data: folder, config: folder, wardline: `${folder}/active` },
  };
  symlinkSync(`/opt/wardline-releases/${release}`, node.paths.wardline);
  return { node, files: panelFiles(node), check: () => assertUpgradable(node, new RealClock()) };
}

spec('the origin of an upgrade', (it) => {
  it('may not be release 1.0, which is known by its link or by its data', async (t) => {
    await assertRejects(openMachine(t, '1.0.0+20261227000000').check(), /upgrades start at 1\.1/);
    const { files, check } = openMachine(t, 'built-by-hand');
    await check();
    write(files.accountsCache, '{}');
    await assertRejects(check(), /upgrades start at 1\.1/);
  });

  it('may be release 1.1 once each leftover of 1.0 has been dealt with', async (t) => {
    const { node, files, check } = openMachine(t, '1.1.0+20261229000000');
    write(files.accountsCache, '{"hasSeals":true}');
    write(`${files.folder}/hospital-certificate.pem`, 'certificate');
    const [state, { password }] = [`${files.sealedRows}/state.json`, storeLogin(node, 'business')];
    const leftovers = [
      [state, '{"phase":"open","epoch":0}', '{"phase":"upgraded","epoch":0}', /accounts are sealed/],
      [password, 'calls:secret', 'secret', /new store logins/],
      [rqlitedFiles(node).users, '[{"username":"calls"}]', '[{"username":"business"}]', /new store logins/],
    ] as const;
    write(state, '{}');
    await assertRejects(
      check(),
      /unfinished: install the panel's certificate as .*hospital-panel-certificate/,
    );
    write(files.hospitalCertificate, 'certificate');
    for (const [path, unfinished, finished, step] of leftovers) {
      write(path, unfinished);
      await assertRejects(check(), step);
      write(path, finished);
      await check();
    }
  });
});
