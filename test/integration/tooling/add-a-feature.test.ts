/** Follows docs/developer/add-a-feature.md in a copy of the repository. The page is built, but not opened in a browser. */
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MIGRATIONS } from '#cluster/store/migrations.js';
import { projectRoot, readProjectFiles } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const STEP = /^(Create|Edit) `(.+)`:\n\n```\w+\n([^]*?)^```$/gm;
const TSC = 'node_modules/typescript-native/bin/tsc';
const TABLE = 'cluster/store/tables/bulletins.ts';
/** The guide's own test, and quick tests that go through all features and so might demand an edit of a further file. */
const TESTS = [
  'test/contract/workforce/bulletins',
  'test/contract/platform/table-catalogue',
  'test/unit/firmware-config/load/config-checksum',
  'test/unit/web-admin/manifests',
  'test/unit/web-admin/texts',
  'test/unit/web-admin/hints',
];

function applyHunk(text: string, hunk: string): string {
  const context = hunk.replaceAll(/^\+.*\n|^ /gm, '');
  const parts = text.split(context);
  assert.is(parts.length, 2, `the context must occur once: ${context}`);
  return parts.join(hunk.replaceAll(/^[+ ]/gm, ''));
}

spec('the guide "Add a feature"', { deadlineMs: 300_000 }, (it, before) => {
  const original = readProjectFiles();
  let folder: string;
  let created: readonly string[];

  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');

  function write(path: string, text: string): void {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }

  /** Runs Node.js in the copy. Returns the output if it fails, and an empty string otherwise. */
  function failureOf(t: TestContext, ...args: string[]): Promise<string> {
    // The inner tests must not inherit this test's filter or result file.
    const { PATH, RQLITED, WARDLINE_TEST_SLOWNESS } = process.env;
    const options = { cwd: folder, env: { PATH, RQLITED, WARDLINE_TEST_SLOWNESS } };
    return new Promise((resolve) => {
      const child = execFile(process.execPath, args, options, (error, stdout) => {
        resolve(error === null ? '' : `${error.message}\n${stdout}`);
      });
      t.defer(() => void child.kill());
    });
  }

  const compile = (t: TestContext, project: string): Promise<string> => failureOf(t, TSC, '-p', project);

  before((t) => {
    folder = makeFolder(t);
    for (const [path, text] of original) write(path, text);
    symlinkSync(join(projectRoot, 'node_modules'), join(folder, 'node_modules'));

    const guide = read('docs/developer/add-a-feature.md');
    const steps = [...guide.matchAll(STEP)];
    assert.is(steps.length, guide.match(/^```\w/gm)?.length, 'every code block must name its file');
    created = steps.flatMap(([, verb, path = '']) => (verb === 'Create' ? path : []));
    for (const [, verb, path = '', code = ''] of steps)
      write(path, verb === 'Create' ? code : code.split('@@\n').reduce(applyHunk, read(path)));
    write(TABLE, read(TABLE).replace('999: [', `${String(MIGRATIONS.at(-1)!.version + 1)}: [`));
  });

  it('creates at most ten files and changes at most four', () => {
    assert.ok(created.length <= 10, created.join());
    const changed = [...original.keys()].filter((path) => read(path) !== original.get(path));
    assert.ok(changed.length > 0 && changed.length <= 4, changed.join());
  });

  it('gives a server that compiles, with routes and a job that work on a real store', async (t) => {
    const entries = ['test/support/batch-main', ...TESTS.map((path) => `${path}.test`)];
    assert.is(await compile(t, '.'), '');
    assert.is(await failureOf(t, 'ops/tooling/setup/build-main.mjs'), '');
    assert.is(await failureOf(t, ...entries.map((path) => `dist/${path}.js`)), '');
  });

  it('gives a page that compiles and is part of the panel', async (t) => {
    assert.is(await compile(t, 'web-admin/ui'), '');
    assert.is(
      await failureOf(t, 'node_modules/vite/bin/vite.js', 'build', '--minify=false', '--logLevel=error'),
      '',
    );
    assert.match(readdirSync(join(folder, 'artefacts/panel/assets')).join(), /bulletins-page-/);
  });

  it('does not compile if the table lacks its rules, or one of them', async (t) => {
    const noRules = 'cluster/store/tables/no-rules.ts';
    const noRestore = 'cluster/store/tables/no-restore.ts';
    write(noRules, read(TABLE).replace(/^ {2}tables: [^]*^ {2}\},/m, 'tables: {},'));
    write(noRestore, read(TABLE).replace("restore: 'records',", ''));
    const failure = await compile(t, '.');
    assert.match(failure, /Property 'bulletins' is missing/);
    assert.match(failure, /Property 'restore' is missing/);
  });
});
