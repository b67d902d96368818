/**
 * How the result of the store qualification gets into a release, and how a node reads it. The suite itself is a stub.
 * @needs root
 */
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { RealClock } from '#cluster/base/clock.js';
import { SUITE_PROGRAM } from '#ops/qualify/qualify-store.js';
import { isInstalledStoreQualified, QUALIFICATION_FILE } from '#ops/release/qualification.js';
import { addQualification } from '#ops/tooling/package/qualification.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { writeStubSuite } from '#test/support/store/stub-suite.js';

async function makeRelease(t: TestContext, problem: string | null) {
  skipWithoutNamespaces(t);
  const project = makeFolder(t);
  const paths = { wardline: project, rqlited: `${project}/bin/rqlited` };
  await mkdir(`${project}/bin`);
  await writeFile(paths.rqlited, '#!/bin/sh\necho rqlited v8.43.4 linux\n', { mode: 0o755 });
  await writeStubSuite(project, problem);
  return {
    project,
    paths,
    qualify: () => addQualification(project, { project, cache: `${project}/cache`, clock: new RealClock() }),
    countRuns: async () => (await readFile(`${project}/runs`)).length,
  };
}

spec('the result of the store qualification', { deadlineMs: 60_000 }, (it) => {
  it('is reused until the binary or the suite changes', async (t) => {
    const { project, paths, qualify, countRuns } = await makeRelease(t, null);
    assert.equal([await qualify(), await qualify(), await countRuns()], [[], [], 1]);
    await appendFile(paths.rqlited, '# another build\n');
    assert.equal([await qualify(), await countRuns()], [[], 2]);
    await writeStubSuite(project, null, 'another');
    assert.equal([await qualify(), await countRuns()], [[], 3]);
  });

  it('counts on a node only for the binary that passed', async (t) => {
    const { project, paths, qualify } = await makeRelease(t, null);
    assert.is(await isInstalledStoreQualified(paths, 'v8.43.4'), false);
    await qualify();
    assert.is(await isInstalledStoreQualified(paths, 'v8.43.4'), true);
    assert.is(await isInstalledStoreQualified(paths, 'v8.31.0'), false);
    await appendFile(paths.rqlited, '# another build\n');
    assert.is(await isInstalledStoreQualified(paths, 'v8.43.4'), false);
    await writeFile(`${project}/${QUALIFICATION_FILE}`, '{"checks":');
    assert.is(await isInstalledStoreQualified(paths, 'v8.43.4'), false);
  });

  it('makes a release lab-only if a check fails, and is then not reused', async (t) => {
    const { paths, qualify, countRuns } = await makeRelease(t, 'a row is missing');
    await qualify();
    assert.equal([await qualify(), await countRuns()], [['rqlited failed its qualification (stub)'], 2]);
    assert.is(await isInstalledStoreQualified(paths, 'v8.43.4'), false);
  });

  it('is no pass if the suite dies after some checks, or the binary is not an rqlited', async (t) => {
    const { project, paths, qualify } = await makeRelease(t, null);
    await appendFile(`${project}/${SUITE_PROGRAM}`, 'process.exitCode = 1;');
    assert.equal(await qualify(), ['rqlited could not be qualified: the checks were killed']);
    await writeFile(paths.rqlited, '#!/bin/sh\necho hello\n');
    await assertRejects(qualify(), /is not an rqlited .* its version is "hello"/);
  });
});
