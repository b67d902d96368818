import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { listTests, parseTestArguments, selectTests } from '#ops/tooling/setup/test-selection.mjs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** Runs the script with this shell command in place of the tests. @returns Its exit code and its last line. */
function runCi(t: TestContext, tests: string): unknown[] {
  const folder = makeFolder(t);
  cpSync(`${projectRoot}/.ci`, `${folder}/.ci`, { recursive: true });
  writeFileSync(`${folder}/npm`, `#!/bin/sh\n${tests}\n`, {
    mode: 0o755,
  });
  const { status, stdout } = spawnSync('bash', [`${folder}/.ci/run`], {
    env: { PATH: `${folder}:/usr/bin:/bin` },
  });
  return [status, String(stdout).trimEnd().split('\n').at(-1)];
}

spec('the CI script', (it) => {
  it('runs the static checks and every test of both tiers, except for some page tests', (t) => {
    const file = `${makeFolder(t)}/arguments`;
    runCi(t, `echo "$@" > ${file}`);
    const [, args = ''] = readFileSync(file, 'utf8').trim().split(' -- ');
    const { suite, words, values } = parseTestArguments(args.split(' '));
    const all = listTests(projectRoot);
    const selected = new Set(selectTests(all, { suite, words }));
    const leftOut = selectTests(all, { suite, words: ['test/'] }).filter((test) => !selected.has(test));
    assert.equal(
      leftOut.filter((test) => !test.startsWith('test/browser/')),
      [],
    );
    assert.equal([values['static-checks'], values['fail-on-skip']], [true, true]);
  });

  it('ends with the count of the tests', (t) => {
    assert.equal(runCi(t, 'echo "3 passed, 0 failed, 0 skipped"'), [0, '3 passed, 0 failed, 0 skipped']);
  });

  it('fails if a test fails', (t) => {
    const count = '1 passed, 2 failed, 0 skipped';
    assert.equal(runCi(t, `echo "${count}"; exit 1`), [1, count]);
  });

  it('counts a run without a result as a failure', (t) => {
    assert.equal(runCi(t, 'echo "build: up to date"'), [1, '0 passed, 1 failed, 0 skipped']);
  });
});
