/** CI checks the types of the source alone. This adds those of the tests to the nightly run and the release check. */
import { spawnSync } from 'node:child_process';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('the whole checkout', { deadlineMs: 600_000 }, (it) => {
  it('has no type error, also in its tests', () => {
    const { status, stdout } = spawnSync('npm', ['run', '--silent', 'types'], {
      cwd: projectRoot,
      encoding: 'utf8',
    });
    assert.is(status, 0, stdout);
  });
});
