/** Checks the GitHub workflows with actionlint, and the shell scripts that they run with ShellCheck. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { ACTIONLINT, SHELLCHECK } from '#test/support/interop/tools.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

function run(program: string, args: readonly string[], input = '') {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd: projectRoot, input, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

spec('GitHub workflows with actionlint', { deadlineMs: 60_000 }, (it) => {
  it('accepts every workflow', () => {
    assert.equal(run(ACTIONLINT, ['-shellcheck', SHELLCHECK]), { status: 0, output: '' });
  });

  // actionlint silently skips the shell commands if it cannot find ShellCheck.
  it('reports an unquoted variable in a shell command', () => {
    const workflow = readFileSync(`${projectRoot}/.github/workflows/ci.yml`, 'utf8');
    const broken = workflow.replace('bash .ci/run', 'bash $SCRIPT');
    assert.match(run(ACTIONLINT, ['-shellcheck', SHELLCHECK, '-'], broken).output, 'SC2086');
  });

  it("accepts the entry points of CI and of the demo's container", () => {
    const scripts = ['.ci/run', 'ops/tooling/lab/start-in-container.sh'];
    assert.equal(run(SHELLCHECK, scripts), { status: 0, output: '' });
  });
});
