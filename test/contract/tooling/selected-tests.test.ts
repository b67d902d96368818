/**
 * Runs selected tests as an ordinary user, in a copy of the checkout in which nothing has been built.
 * @needs root
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const COPY = `cp -r appliance cluster firmware-config ops web-admin test *.json "$0"
  cd "$0" && mkdir node_modules && touch node && chown -R nobody .`;
/** The checkout and Node itself may be below a folder that only root can enter. */
const RUN = `cd "$0" && mount --bind "$1/node_modules" node_modules && mount --bind "$2" node && shift 2 &&
  exec setpriv --reuid nobody --regid nogroup --clear-groups ./node ops/tooling/setup/bootstrap.mjs test "$@"`;

spec('selected tests', { deadlineMs: 90_000 }, (it, before) => {
  let folder: string;

  function start(t: TestContext, ...args: string[]): RunningProgram {
    const program = new RunningProgram('unshare', [
      '--mount',
      'sh',
      '-c',
      RUN,
      folder,
      projectRoot,
      process.execPath,
      ...args,
    ]);
    program.endWith(t, 'SIGTERM');
    return program;
  }

  before((t) => {
    skipWithoutNamespaces(t);
    folder = makeFolder(t);
    execFileSync('sh', ['-ec', COPY, folder], { cwd: projectRoot });
  });

  it('need no root, bundles, pages or prompts', async (t) => {
    const run = start(t, 'unit/ops/backup/decide-kept', 'contract/telephony/flow-counts');
    await once(run.child, 'close');
    assert.is(run.child.exitCode, 0, run.output);
    assert.match(run.output, 'Running 2 of');
    assert.equal(readdirSync(`${folder}/artefacts`), ['test-costs.json', 'test-logs']);
  });

  it('run again in watch mode whenever an editor replaces a file that they import', async (t) => {
    const run = start(t, '--watch');
    const source = `${folder}/ops/backup/decide-kept.ts`;
    const original = readFileSync(source, 'utf8');
    const outputOfRound = (round: number): Promise<string> =>
      waitFor(
        `round ${String(round)} has ended`,
        () => run.output.split('Waiting for a change').slice(0, -1)[round] ?? notYet(run.output),
        { deadlineMs: 30_000 },
      );
    const save = (text: string): void => {
      writeFileSync(`${source}~`, text);
      renameSync(`${source}~`, source);
    };

    await outputOfRound(0);
    save('export {};');
    assert.match(await outputOfRound(1), /build: 1 transpiled[^]*FAIL/);
    save(original);
    assert.match(await outputOfRound(2), /^[1-9]\d* passed, 0 failed/m);
  });
});
