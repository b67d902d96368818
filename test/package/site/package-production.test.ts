/** A production build from the archives of a local server. Their programs only print a version, so the suite is a stub. */
import { cp, mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { findPassedQualification, QUALIFICATION_FILE } from '#ops/release/qualification.js';
import { buildPackage } from '#ops/tooling/package/build-package.js';
import { downloadNode, downloadRqlite, NODE_VERSION } from '#ops/tooling/package/makers.js';
import { SIGNING_KEY } from '#test/support/containers/package-cache.js';
import { findBrokenLinks } from '#test/support/manual-links.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startMakerServer } from '#test/support/store/maker-server.js';
import { writeStubSuite } from '#test/support/store/stub-suite.js';

const clock = new RealClock();
const run = (...command: [string, ...string[]]): Promise<string> =>
  runCommand(command, { clock, deadlineMs: 120_000 });
const scriptOf = (version: string): string => `#!/bin/sh\necho '${version}'\n`;

async function pack(t: TestContext, files: Readonly<Record<string, string>>): Promise<Buffer> {
  const folder = makeFolder(t);
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(`${folder}/release/${name}`), { recursive: true });
    await writeFile(`${folder}/release/${name}`, content, { mode: 0o755 });
  }
  await run('tar', '-czf', `${folder}/archive`, '-C', folder, 'release');
  return readFile(`${folder}/archive`);
}

async function build(t: TestContext, rqlited: string, problem: string | null, testStatus = 0) {
  const project = makeFolder(t);
  await writeStubSuite(project, problem);
  for (const name of ['panel', 'prompts']) await mkdir(`${project}/artefacts/${name}`);
  await cp(`${projectRoot}/artefacts/manual`, `${project}/artefacts/manual`, { recursive: true });
  for (const name of ['node_modules', 'ops', 'package-lock.json'])
    await symlink(`${projectRoot}/${name}`, `${project}/${name}`);
  const about = JSON.parse(await readFile(`${projectRoot}/package.json`, 'utf8')) as object;
  const test = `sh -c '"$RQLITED" > tested; echo "$@" >> tested; exit ${testStatus}' sh`;
  await writeFile(`${project}/package.json`, JSON.stringify({ ...about, scripts: { test } }));
  const { origin } = await startMakerServer(t, {
    node: await pack(t, { 'bin/node': scriptOf(NODE_VERSION), LICENSE: 'MIT' }),
    rqlite: await pack(t, { rqlited: scriptOf(rqlited) }),
  });
  const built = await buildPackage({
    project,
    outputFolder: `${project}/output`,
    node: await downloadNode(project, origin),
    rqlited: await downloadRqlite(project, { files: origin, api: origin }),
    signingKey: SIGNING_KEY,
    isProduction: true,
    clock,
  });
  return { project, ...built };
}

spec('a production package', { deadlineMs: 280_000 }, (it) => {
  const OFFICIAL = 'rqlited v8.43.4 linux amd64 (commit 1a2b3c)';

  it('contains the qualification of its rqlited, the release key and the manual, and is not lab-only', async (t) => {
    const { project, path, version, labOnlyReasons } = await build(t, OFFICIAL, null);
    assert.equal([labOnlyReasons, version.endsWith('.lab')], [[], false]);
    assert.is(
      await readFile(`${project}/tested`, 'utf8'),
      `${OFFICIAL}\ntest/contract/ test/stories/ --fail-on-skip\n`,
    );
    await run('dpkg-deb', '--extract', path, `${project}/root`);
    const release = `${project}/root/usr/lib/wardline`;
    const qualification = await findPassedQualification(`${release}/${QUALIFICATION_FILE}`);
    assert.is(qualification?.sha256, sha256Of(scriptOf(OFFICIAL)));
    assert.ok((await readdir(release)).includes('release-keys.pem'));
    assert.equal(findBrokenLinks(`${release}/artefacts/manual`, ['index.html', 'index.zh-CN.html']), []);
  });

  it('is refused for an rqlited that fails, is too old or too new, or is a third-party build', async (t) => {
    await assertRejects(build(t, OFFICIAL, 'a row is missing'), /lab-only: rqlited failed its qualification/);
    await assertRejects(build(t, OFFICIAL, null, 1), /lab-only: the contract tests or the stories failed/);
    await assertRejects(build(t, 'rqlited v8.26.8 linux', null), /lab-only: rqlited before 8.30.5/);
    await assertRejects(build(t, 'rqlited v10.0.1 linux', null), /lab-only: only version 8/);
    await assertRejects(build(t, 'rqlited v8.43.4 (commit unknown)', null), /lab-only: .* third-party/);
  });

  it('is refused without a key, before anything is downloaded', async () => {
    const main = `${projectRoot}/dist/ops/tooling/package/package-main.js`;
    await assertRejects(run(process.execPath, main, '--production'), /must be signed/);
  });
});
