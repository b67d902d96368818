/** Runs each static check as a test, so that CI can run them while its stories wait. */
import { spawnSync } from 'node:child_process';
import { CI_CHECKS } from '#ops/tooling/setup/static-checks.mjs';
import { projectRoot } from './project-files.js';
import { assert, spec } from './spec.js';

const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

spec('the static checks', (it) => {
  for (const [name, script] of Object.entries(CI_CHECKS)) {
    it(name, () => {
      const { status, error, output } = spawnSync('npm', ['run', '--silent', ...script], {
        cwd: projectRoot,
        encoding: 'utf8',
        maxBuffer: OUTPUT_BYTES_MAX,
      });
      assert.is(status, 0, error?.message ?? output.join(''));
    });
  }
});
