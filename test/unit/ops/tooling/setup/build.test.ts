import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { planBuild, productFingerprint, transpile } from '#ops/tooling/setup/build.mjs';

async function write(folder: string, path: string, text = ''): Promise<void> {
  await mkdir(dirname(join(folder, path)), { recursive: true });
  await writeFile(join(folder, path), text);
}

async function makeRepository(t: Pick<TestContext, 'defer'>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'build-'));
  t.defer(() => rm(folder, { recursive: true }));
  await write(folder, 'tsconfig.json', '{ "include": ["ops", "test"] }');
  await write(folder, 'package-lock.json', '{}');
  await write(folder, 'ops/a.ts', 'export {};');
  await write(folder, 'test/b.ts', 'export {};');
  assert.equal(await transpile(folder), []);
  return folder;
}

spec('build', (it) => {
  it('transpiles only new and changed sources', async (t) => {
    const folder = await makeRepository(t);
    for (const path of ['ops/a.ts', 'test/new.ts', 'ops/tooling/setup/b.mjs']) {
      await write(folder, path, 'changed;');
      assert.equal(planBuild(folder).changed, [path]);
      await transpile(folder);
      assert.not.ok(planBuild(folder).isDue, path);
    }
  });

  it('transpiles everything after a change of the settings or packages', async (t) => {
    const folder = await makeRepository(t);
    for (const path of ['tsconfig.json', 'package-lock.json']) {
      await utimes(join(folder, path), 1, 1);
      assert.equal(planBuild(folder).changed, ['ops/a.ts', 'test/b.ts']);
      await transpile(folder);
    }
  });

  it('ignores documents and declaration files', async (t) => {
    const folder = await makeRepository(t);
    for (const path of ['ops/notes.md', 'ops/c.d.ts', 'dist/types/ops/a.d.ts']) await write(folder, path);
    assert.not.ok(planBuild(folder).isDue);
  });

  it('names the place of a syntax error, and stays due', async (t) => {
    const folder = await makeRepository(t);
    await write(folder, 'ops/a.ts', '\nconst = 1;');
    assert.match((await transpile(folder)).join(), 'ops/a.ts:2');
    assert.equal(planBuild(folder).changed, ['ops/a.ts']);
  });

  it('removes the output of a deleted source, and restores a deleted output', async (t) => {
    const folder = await makeRepository(t);
    for (const path of ['test/b.ts', 'dist/ops/a.js']) {
      await rm(join(folder, path));
      assert.ok(planBuild(folder).isDue, path);
      await transpile(folder);
    }
    assert.equal(
      ['test/b.js', 'test/b.js.map', 'ops/a.js'].map((path) => existsSync(join(folder, 'dist', path))),
      [false, false, true],
    );
  });

  it('gives stack traces with the lines of the source', async (t) => {
    const folder = await makeRepository(t);
    await write(folder, 'ops/a.ts', 'interface Unused {\n  a: 1;\n}\nthrow new Error("here" as string);');
    await transpile(folder);
    const { stderr } = spawnSync(process.execPath, ['--enable-source-maps', join(folder, 'dist/ops/a.js')]);
    assert.match(String(stderr), `${folder}/ops/a.ts:4:`);
  });

  it('makes the programs stale after a change to the product, but not to a test', async (t) => {
    const folder = await makeRepository(t);
    const original = productFingerprint(planBuild(folder));
    await write(folder, 'test/b.ts', 'changed;');
    assert.is(productFingerprint(planBuild(folder)), original);
    await utimes(join(folder, 'ops/a.ts'), 1, 1);
    assert.is.not(productFingerprint(planBuild(folder)), original);
  });
});
