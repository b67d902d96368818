import { spawnSync } from 'node:child_process';
import { cpSync, writeFileSync } from 'node:fs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const PASSES = 'echo "3 passed, 0 failed, 0 skipped"';
const FAILS = 'echo "1 passed, 2 failed, 0 skipped"; exit 1';

/** Runs the script with these shell commands in place of the two tiers. @returns Its exit code and its last line. */
function runCi(t: TestContext, main: string, features: string): unknown[] {
  const folder = makeFolder(t);
  cpSync(`${projectRoot}/.ci`, `${folder}/.ci`, { recursive: true });
  const npm = `#!/bin/sh\ncase "$*" in test*--fail-on-skip) ${main};; *test:features*--fail-on-skip) ${features};; esac\n`;
  writeFileSync(`${folder}/npm`, npm, { mode: 0o755 });
  const { status, stdout } = spawnSync('bash', [`${folder}/.ci/run`], {
    env: { PATH: `${folder}:/usr/bin:/bin` },
  });
  return [status, String(stdout).trimEnd().split('\n').at(-1)];
}

spec('the CI script', (it) => {
  it('ends with the sum of both tiers', (t) => {
    assert.equal(runCi(t, PASSES, PASSES), [0, '6 passed, 0 failed, 0 skipped']);
  });

  it('fails if either tier fails, and still runs the other', (t) => {
    assert.equal(runCi(t, FAILS, PASSES), [1, '4 passed, 2 failed, 0 skipped']);
    assert.equal(runCi(t, PASSES, FAILS), [1, '4 passed, 2 failed, 0 skipped']);
  });

  it('counts a tier without a result as a failure', (t) => {
    assert.equal(runCi(t, 'true', PASSES), [1, '3 passed, 1 failed, 0 skipped']);
  });
});
