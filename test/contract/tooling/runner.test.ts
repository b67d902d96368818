/** Tests the runner's pure parts, and runs it on files that exit in every incorrect way. */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runFile } from '#test/support/run-file.js';
import { HISTORY_FILE, RELEASE_RECORD_FILE, type RunRecord } from '#test/support/run-history.js';
import { junitXml } from '#test/support/run-junit.js';
import { parseRunArguments, UsageError } from '#test/support/run-options.js';
import { planReleaseGroups, planRun } from '#test/support/run-plan.js';
import { COSTS_FILE, fileLines, listCosts, runExitCode, summaryLines } from '#test/support/run-summary.js';
import { judgeFile, type FileEnd, type FileVerdict } from '#test/support/run-verdict.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import type { CaseResult, CaseStatus } from '#test/support/test-result.js';
import { waitFor } from '#test/support/wait.js';

function aCase(status: CaseStatus, name = 'a test', text = ''): CaseResult {
  return { suite: 'a spec', name, status, durationMs: 12, text };
}

function anEnd(changes: Partial<FileEnd> = {}): FileEnd {
  return {
    name: 'test/unit/a.test.ts',
    durationMs: 1234,
    exitCode: 0,
    signal: null,
    stopped: undefined,
    result: { seed: 's', durationMs: 1, cases: [aCase('passed')] },
    output: 'what it printed\n',
    leftBehind: [],
    ...changes,
  };
}

function problems(end: FileEnd): string[] {
  return judgeFile(end)
    .cases.filter((one) => one.status === 'failed')
    .map((one) => one.text);
}

/** @returns The commit, as a record names it. */
function commitAll(root: string): string {
  const git = (...args: string[]): string =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], {
      cwd: root,
      encoding: 'utf8',
      env: { PATH: process.env['PATH'] },
    });
  writeFileSync(join(root, '.gitignore'), 'artefacts');
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--message', 'Change');
  return git('rev-parse', 'HEAD').slice(0, 12);
}

function listTries(root: string, file: string): string[] {
  const { files } = JSON.parse(readFileSync(join(root, file), 'utf8')) as RunRecord;
  return Object.entries(files).flatMap(([name, tries]) =>
    tries.map(({ result, commit }) => `${basename(name, '.test.ts')} ${result} ${String(commit)}`),
  );
}

const options = parseRunArguments([], {}, 2);

spec('the arguments of the runner', (it) => {
  it('parses words and options', () => {
    const args = ['queue', 'sim', '--timeout', '7', '--jobs', '3'];
    const given = parseRunArguments(args, { WARDLINE_TEST_SLOWNESS: '2', WARDLINE_TEST_TIMEOUT: '9' }, 2);
    assert.equal(given.words, ['queue', 'sim']);
    assert.equal([given.timeoutMs, given.jobs, given.slowness], [7000, 3, 2]);
  });

  it('uses a fixed seed and relaxed deadlines, except for the fault tests', () => {
    assert.equal([options.seed, options.slowness], ['wardline', 3]);
    const faults = parseRunArguments(['--faults'], {}, 2);
    assert.equal([faults.seed, faults.slowness], [undefined, 1]);
    assert.is(parseRunArguments([], { WARDLINE_SEED: 'other' }, 2).seed, 'other');
  });

  it('uses rqlited unless it is asked for the in-process store', () => {
    assert.equal(
      [[], ['--features'], ['--in-process']].map((args) => parseRunArguments(args, {}, 2).isInProcess),
      [false, false, true],
    );
  });

  it('takes the time-out from the environment when no argument gives one', () => {
    assert.is(parseRunArguments([], { WARDLINE_TEST_TIMEOUT: '9' }, 2).timeoutMs, 9000);
  });

  it('rejects unknown options and invalid values', () => {
    assert.throws(() => parseRunArguments(['--fliter', 'x'], {}, 2), /--fliter/);
    assert.throws(() => parseRunArguments(['--jobs', '0'], {}, 2), /--jobs must be a positive integer/);
    assert.throws(() => parseRunArguments(['--timeout', '1e9'], {}, 2), UsageError);
    assert.throws(() => parseRunArguments([], { WARDLINE_TEST_SLOWNESS: 'slow' }, 2), /SLOWNESS/);
  });
});

spec('the run plan', (it) => {
  const sources = [
    'test/unit/b.test.ts',
    'test/faults/b.test.ts',
    'test/stories/call.story.ts',
    'test/stories/panel.story.ts',
    'test/unit/a.test.ts',
    'test/sim/c.test.ts',
  ];
  const namesOf = (args: string[]): string[][] => {
    const { together, alone } = planRun(sources, parseRunArguments(args, {}, 2));
    return [together.map(({ name }) => name), alone.flatMap((file) => [file.name, ...file.args])];
  };

  it('runs all stories of a tier in one process', () => {
    assert.equal(namesOf(['--features']), [
      [],
      ['test/stories/', 'dist/test/stories/call.story.js', 'dist/test/stories/panel.story.js'],
    ]);
  });

  it('selects the files and stories that match any word', () => {
    assert.equal(namesOf(['b.test', 'sim']), [['test/sim/c.test.ts', 'test/unit/b.test.ts'], []]);
    assert.equal(namesOf(['panel']), [[], ['test/stories/', 'dist/test/stories/panel.story.js']]);
  });

  it('combines the files of a folder in a large run only, and leaves none out', () => {
    for (const [folder, batches] of [
      ['unit/cluster', 1],
      ['contract/site', 3],
    ] as const) {
      const many = Array.from({ length: 25 }, (_, index) => `test/${folder}/${String(index)}.test.ts`);
      const { together } = planRun(many, parseRunArguments([folder], {}, 2));
      assert.is(together.length, batches);
      assert.equal(
        together.flatMap(({ args }) => args).sort(),
        many.map((path) => `dist/${path.slice(0, -2)}js`).sort(),
      );
      assert.is(planRun(many, parseRunArguments(['/1'], {}, 2)).together.length, 11);
    }
  });

  it('runs no test with daemons during the stories', () => {
    const files = ['test/contract/channels/sms.test.ts', 'test/unit/cluster/sms.test.ts'];
    const plan = planRun([...files, 'test/stories/sms.story.ts'], parseRunArguments(['sms'], {}, 2));
    assert.equal(
      [plan.together, plan.duringStories].map((phase) => phase.map(({ name }) => name).join()),
      files,
    );
  });

  it('starts the static checks with the stories, and only on request', () => {
    const namesFor = (...args: string[]): string[] => {
      const { duringStories, together } = planRun(sources, parseRunArguments(args, {}, 2));
      return [duringStories[0]?.name ?? '', together[0]?.name ?? ''];
    };
    assert.equal(namesFor('test/', '--static-checks'), ['static checks', '']);
    assert.equal(namesFor('sim', '--static-checks'), ['', 'static checks']);
    assert.equal(namesFor('test/'), ['test/sim/c.test.ts', '']);
  });

  it('starts a release check with the ISO beside the files that need no lab site, and runs the others alone', () => {
    const [iso, qcow2] = ['test/package/image/image-iso.test.ts', 'test/package/image/image-others.test.ts'];
    const [peer, site] = ['test/interop/his-sql.test.ts', 'test/faults/site/dr-calls.test.ts'];
    const groups = planReleaseGroups([site, qcow2, peer, iso].map((name) => ({ name })));
    assert.equal(
      groups.map(({ jobs, files }) => [jobs, ...files.map(({ name }) => name)]),
      [
        [2, iso, peer, qcow2],
        [1, site],
      ],
    );
  });

  it('multiplies the timeouts by the slowness factor', () => {
    const slow = parseRunArguments(['--timeout', '10'], { WARDLINE_TEST_SLOWNESS: '4' }, 2);
    assert.is(planRun(sources, slow).together[0]?.timeoutMs, 40_000);
  });

  it('runs only the fault tests with --faults, one at a time', () => {
    assert.equal(namesOf(['--faults']), [[], ['test/faults/b.test.ts']]);
  });
});

spec('the verdict on a file', (it) => {
  it('accepts a result that matches the exit code', () => {
    assert.equal(problems(anEnd()), []);
    const failing = { seed: 's', durationMs: 1, cases: [aCase('failed', 'x', 'why')] };
    assert.equal(problems(anEnd({ exitCode: 1, result: failing })), ['why']);
  });

  it('fails a file without a result, also when it ended with 0', () => {
    assert.match(problems(anEnd({ result: undefined })).join(), 'ended without a result (exit code 0)');
    const killed = anEnd({ result: undefined, exitCode: null, signal: 'SIGSEGV' });
    assert.match(problems(killed).join(), 'signal SIGSEGV');
  });

  it('fails a file that ran no tests', () => {
    const empty = anEnd({ result: { seed: 's', durationMs: 1, cases: [] } });
    assert.equal(problems(empty), ['it ran no tests']);
  });

  it('fails a file whose exit code contradicts its result', () => {
    assert.match(problems(anEnd({ exitCode: 1 })).join(), 'says exit code 0, but it ended with exit code 1');
    assert.match(problems(anEnd({ exitCode: null, signal: 'SIGKILL' })).join(), 'signal SIGKILL');
  });

  it('fails a file that was stopped or left processes behind', () => {
    assert.equal(problems(anEnd({ stopped: 'it did not end within 1 s' })), ['it did not end within 1 s']);
    assert.match(
      problems(anEnd({ leftBehind: ['12 redis-server'] })).join(),
      'left processes behind: 12 redis-server',
    );
  });
});

spec('the runner output', (it) => {
  const good: FileVerdict = { name: 'good', durationMs: 10, output: 'quiet', cases: [aCase('passed')] };
  const bad: FileVerdict = {
    name: 'bad',
    durationMs: 2000,
    output: 'line one\nline two\n',
    cases: [aCase('failed', 'breaks', 'why'), aCase('skipped', 'needs root', 'not root')],
  };

  it('prints one line for a passing file and the full output of a failed one', () => {
    assert.equal(fileLines(good), ['ok     0.01 s  good  (1 passed, 0 failed, 0 skipped)']);
    assert.match(fileLines(bad).join('\n'), /^FAIL {3}2\.00 s {2}bad .*\n {4}\| line one\n {4}\| line two$/);
  });

  it('ends with the counts alone on the last line', () => {
    assert.is(summaryLines([good, bad]).at(-1), '1 passed, 1 failed, 1 skipped');
    assert.is(summaryLines([]).at(-1), '0 passed, 0 failed, 0 skipped');
  });

  it('lists failed and skipped tests with their reasons, and the ten files with the most CPU time', () => {
    const many = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11].map((n) => ({
      ...good,
      costs: { [`file-${String(n)}`]: { cpuMs: n * 1000, wallMs: 20_000 - n * 1000 } },
    }));
    const text = summaryLines([...many, bad]).join('\n');
    assert.match(text, '  bad: a spec: breaks\n      why\n');
    assert.match(text, '  bad: a spec: needs root: not root');
    assert.match(text, /66\.00 s of CPU.*\n +11\.00 s +9\.00 s {2}file-11\n/);
    assert.match(text, /file-2$/m);
    assert.not.match(text, /file-1$/m);
  });

  it('is a success only when nothing failed and something passed', () => {
    assert.is(runExitCode([good]), 0);
    assert.is(runExitCode([good, bad]), 1);
    assert.is(runExitCode([]), 1);
    assert.is(runExitCode([{ ...good, cases: [aCase('skipped')] }]), 1);
  });

  it('is well-formed JUnit XML whatever a test prints', () => {
    const nasty = aCase(
      'failed',
      'a "b" <c> & \'d\'',
      'bell \u0007 and \u001b[31mred\u001b[39m ]]> \ud800 \u{1f4de}',
    );
    const xml = junitXml([{ ...bad, cases: [nasty, aCase('skipped', 's', 'no root'), aCase('passed')] }]);
    assert.match(xml, '<testsuite name="bad" tests="3" failures="1" errors="0" skipped="1" time="2.000">');
    assert.match(xml, 'name="a &quot;b&quot; &lt;c&gt; &amp; &apos;d&apos;"');
    assert.match(xml, 'bell \ufffd and red ]]&gt; \ufffd \u{1f4de}');
    assert.match(xml, '<skipped message="no root"/>');
  });
});

/** A project with the given test files, compiled, in a folder of its own. */
function makeProject(t: TestContext, files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'wardline-run-'));
  t.defer(() => {
    rmSync(root, { recursive: true });
  });
  const wrapper = new URL('../../support/spec.js', import.meta.url).href;
  writeFileSync(join(root, 'package.json'), '{"type":"module"}');
  for (const [name, code] of Object.entries(files)) {
    for (const path of [join(root, `${name}.ts`), join(root, 'dist', `${name}.js`)]) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, `import { spec, assert } from '${wrapper}';\n${code}`);
    }
  }
  return root;
}

const PASSING = `spec('s', (it) => { it('passes', () => assert.ok(1)); });`;

/** @returns the failures and the output of one file */
async function runOne(t: TestContext, code: string, timeoutMs = 20_000): Promise<FileVerdict> {
  const root = makeProject(t, { 'test/unit/one.test': code });
  const file = { name: 'one', args: [], compiled: 'dist/test/unit/one.test.js', timeoutMs };
  const stop = new AbortController().signal;
  return judgeFile(
    await runFile(file, { projectRoot: root, environment: process.env, stop, stopGraceMs: scaledMs(300) }),
  );
}

function failuresOf(verdict: FileVerdict): string {
  return verdict.cases.flatMap((one) => (one.status === 'failed' ? [one.text] : [])).join('\n');
}

/** True for a running process; false for a zombie. */
function isAlive(pid: string): boolean {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return !'ZX'.includes(stat.charAt(stat.lastIndexOf(')') + 2));
  } catch {
    return false;
  }
}

const isCompiled = existsSync(fileURLToPath(new URL('../../support/spec.js', import.meta.url)));

spec('the executor', { deadlineMs: 30_000 }, (it, before) => {
  before((t) => {
    if (!isCompiled) t.skip('runs from the compiled tree only');
  });

  it('accepts a passing file', async (t) => {
    const verdict = await runOne(t, PASSING);
    assert.equal([failuresOf(verdict), verdict.cases.length], ['', 1]);
  });

  it('fails a file that is killed before it has a result', async (t) => {
    const verdict = await runOne(t, `process.kill(process.pid, 'SIGKILL');`);
    assert.match(failuresOf(verdict), 'ended without a result (signal SIGKILL)');
  });

  it('kills a file that blocks, with everything it started, and says so', async (t) => {
    const code = `import { spawn } from 'node:child_process';
      const child = spawn('sleep', ['100']); console.log('child', child.pid); for (;;);`;
    const verdict = await runOne(t, code, scaledMs(1000));
    assert.match(failuresOf(verdict), 'did not end within');
    const pid = /child (\d+)/.exec(verdict.output)?.[1] ?? '';
    assert.match(pid, /^\d+$/);
    await waitFor('the grandchild to be gone', () => !isAlive(pid));
  });

  it('lets a file that waits too long clean up before it is killed', async (t) => {
    const code = `spec('s', (it) => { it('waits', { deadlineMs: 60000 }, async (t) => {
      t.defer(() => console.log('cleaned up')); await new Promise(() => {}); }); });`;
    const verdict = await runOne(t, code, scaledMs(1000));
    assert.match(failuresOf(verdict), /stopped by SIGTERM[^]*did not end within/);
    assert.match(verdict.output, 'cleaned up');
  });

  it('names and kills a process that a passing file leaves behind', async (t) => {
    const code = `import { spawn } from 'node:child_process';
      const child = spawn('sleep', ['100'], { stdio: 'ignore' }); child.unref(); console.log('child', child.pid); ${PASSING}`;
    const verdict = await runOne(t, code);
    assert.match(failuresOf(verdict), /left processes behind: \d+ sleep 100/);
    const pid = /child (\d+)/.exec(verdict.output)?.[1] ?? '';
    await waitFor('the process to be gone', () => !isAlive(pid));
  });

  it('fails a file that is not compiled', async (t) => {
    const root = makeProject(t, {});
    const file = { name: 'one', args: [], compiled: 'dist/none.test.js', timeoutMs: 1000 };
    const end = await runFile(file, {
      projectRoot: root,
      environment: {},
      stop: new AbortController().signal,
    });
    assert.match(failuresOf(judgeFile(end)), 'it is not compiled');
  });
});

interface CommandEnd {
  readonly exitCode: number | null;
  readonly lastLine: string;
  readonly output: string;
}

function startCommand(
  t: TestContext,
  args: readonly string[],
): { readonly child: ChildProcess; readonly ended: Promise<CommandEnd> } {
  const command = fileURLToPath(new URL('../../support/run.js', import.meta.url));
  const child = spawn(process.execPath, [command, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
  t.defer(() => child.kill('SIGKILL'));
  let output = '';
  const collect = (chunk: Buffer): void => {
    output += chunk.toString();
  };
  child.stdout.on('data', collect);
  child.stderr.on('data', collect);
  const ended = new Promise<CommandEnd>((resolve) => {
    child.once('close', (exitCode) => {
      resolve({ exitCode, output, lastLine: output.trimEnd().split('\n').at(-1) ?? '' });
    });
  });
  return { child, ended };
}

function runCommand(t: TestContext, args: readonly string[]): Promise<CommandEnd> {
  return startCommand(t, args).ended;
}

spec('the command', { deadlineMs: 30_000 }, (it, before) => {
  before((t) => {
    if (!isCompiled) t.skip('runs from the compiled tree only');
  });

  it('ends with 0 and the counts when everything passed, and writes JUnit XML', async (t) => {
    const root = makeProject(t, { 'test/unit/a.test': PASSING, 'test/unit/b.test': PASSING });
    const junit = join(root, 'junit.xml');
    const end = await runCommand(t, ['--root', root, '--junit', junit]);
    assert.equal([end.exitCode, end.lastLine], [0, '2 passed, 0 failed, 0 skipped'], end.output);
    assert.match(readFileSync(junit, 'utf8'), 'name="test/unit/b.test.ts"');
  });

  it("records the CPU time of each file of a batch, with that of the file's child processes", async (t) => {
    const burn = 'while (process.cpuUsage().user < 900_000);';
    const busy = `import { execFileSync } from 'node:child_process';
      spec('s', (it) => { it('works', () => assert.ok(execFileSync(process.execPath, ['-e', '${burn}']))); });`;
    const idle = Array.from(
      { length: 20 },
      (_, index) => [`test/unit/a/idle-${String(index)}.test`, PASSING] as const,
    );
    const root = makeProject(t, { ...Object.fromEntries(idle), 'test/unit/a/idle-5-busy.test': busy });
    symlinkSync(fileURLToPath(new URL('../../support', import.meta.url)), join(root, 'dist/test/support'));
    const { output } = await runCommand(t, ['--root', root]);
    assert.match(output, 'test/unit/a  (21 passed');
    const costs = JSON.parse(readFileSync(join(root, COSTS_FILE), 'utf8')) as ReturnType<typeof listCosts>;
    const files = costs.filter(({ file }) => file.startsWith('test/unit/'));
    assert.is(files.length, 21);
    assert.equal(
      files.filter(({ cpuMs }) => cpuMs >= 850).map(({ file }) => file),
      ['test/unit/a/idle-5-busy.test.ts'],
    );
  });

  it('ends with 1 when a test fails, and when no file matches', async (t) => {
    const root = makeProject(t, { 'test/unit/a.test': PASSING.replace('ok(1)', 'ok(0)') });
    const failed = await runCommand(t, ['unit', '--root', root]);
    assert.equal([failed.exitCode, failed.lastLine], [1, '0 passed, 1 failed, 0 skipped']);
    const none = await runCommand(t, ['nothing', '--root', root]);
    assert.equal([none.exitCode, none.lastLine], [1, '0 passed, 0 failed, 0 skipped']);
  });

  it('says at its start and its end what it leaves to the second tier', async (t) => {
    const root = makeProject(t, { 'test/unit/a.test': PASSING, 'test/contract/b.test': PASSING });
    const { output } = await runCommand(t, ['--root', root]);
    assert.match(
      output,
      /^Running 1 of 2 [^]*test:features {2}\(1 file[^]* ok [^]*test:features {2}\(1 file/,
    );
  });

  it('reports a failed test while its file is still running', async (t) => {
    const root = makeProject(t, { 'test/unit/a.test': PASSING.replace('ok(1)', 'ok(0)') });
    const { output } = await runCommand(t, ['--root', root]);
    assert.match(output, /^\[0\/1 .*\] FAIL test\/unit\/a\.test\.ts: s: passes$/m);
  });

  it('refuses a mistyped word among others, but takes the paths that a shell or an editor gives', async (t) => {
    const root = makeProject(t, { 'test/unit/a.test': PASSING });
    const end = await runCommand(t, [
      './test/unit/a',
      `${root}/test/unit/a.test.ts`,
      'tikets',
      '--root',
      root,
    ]);
    assert.is(end.exitCode, 2);
    assert.match(end.output, 'No test file has "tikets"');
  });

  it('exits with 2 and prints the usage for an unknown option', async (t) => {
    const end = await runCommand(t, ['--no-such-option']);
    assert.is(end.exitCode, 2);
    assert.match(end.output, /--no-such-option[^]*Usage/);
  });

  it('shows progress, and keeps the logs of failed files only', async (t) => {
    const writesLog = `import { writeFileSync } from 'node:fs';
      writeFileSync(process.env.WARDLINE_LOG_ARCHIVE + '/daemon.log', 'evidence'); ${PASSING}`;
    const root = makeProject(t, {
      'test/unit/good.test': writesLog,
      'test/unit/bad.test': writesLog.replace('ok(1)', 'ok(0)'),
    });
    const { output } = await runCommand(t, ['--root', root]);
    assert.match(output, /^\[1\/2 0:\d\d\] [^]*^\[2\/2 [^]*^logs:\n {2}artefacts\/test-logs\/unit\.bad$/m);
    assert.is(readFileSync(join(root, 'artefacts/test-logs/unit.bad/daemon.log'), 'utf8'), 'evidence');
    assert.not(existsSync(join(root, 'artefacts/test-logs/unit.good')));
  });

  it('fails a skipped test only with --fail-on-skip', async (t) => {
    const skipping = `spec('s', (it) => { it('needs a pair', (t) => t.skip('one node')); });`;
    const root = makeProject(t, { 'test/unit/a.test': PASSING, 'test/unit/b.test': skipping });
    const lenient = await runCommand(t, ['--root', root]);
    assert.equal([lenient.exitCode, lenient.lastLine], [0, '1 passed, 0 failed, 1 skipped']);
    const strict = await runCommand(t, ['--root', root, '--fail-on-skip']);
    assert.equal([strict.exitCode, strict.lastLine], [1, '1 passed, 1 failed, 0 skipped']);
    assert.match(strict.output, 'skipped: one node');
  });

  it(
    'resumes a long run with the files that have not passed on this code',
    { deadlineMs: 30_000 },
    async (t) => {
      const failing = `spec('s', (it) => { it('fails', () => assert.ok(0)); });`;
      const root = makeProject(t, { 'test/integration/a.test': PASSING, 'test/package/b.test': failing });
      const head = commitAll(root);
      const listReused = async (): Promise<string[]> => {
        const { output, lastLine } = await runCommand(t, ['--long', '--resume', '--root', root]);
        assert.is(lastLine, '1 passed, 1 failed, 0 skipped');
        return [...(output.match(/(?<=passed earlier on this code: ).*/g) ?? [])];
      };

      assert.equal(await listReused(), []);
      assert.equal(listTries(root, HISTORY_FILE), [`a passed ${head}`, `b failed ${head}`]);
      assert.equal(await listReused(), ['test/integration/a.test.ts']);
      writeFileSync(join(root, 'uncommitted.ts'), '');
      assert.equal(await listReused(), []);
    },
  );

  it('checks a release in parts, across a fix', { deadlineMs: 90_000 }, async (t) => {
    const needsFix = `import { existsSync } from 'node:fs';
      spec('s', (it) => { it('needs the fix', () => assert.ok(existsSync('fix'))); });`;
    const root = makeProject(t, {
      'test/faults/a.test': PASSING,
      'test/package/b.test': needsFix,
      'test/interop/c.test': PASSING,
      'test/unit/d.test': PASSING,
    });
    const check = (...args: string[]) => runCommand(t, ['--release', '--root', root, ...args]);
    commitAll(root);
    assert.is((await check('--budget', '0')).exitCode, 3);
    assert.equal(listTries(root, RELEASE_RECORD_FILE), []);
    // A record without results is bound to no commit.
    writeFileSync(join(root, 'change'), '');
    const first = commitAll(root);
    assert.is((await check('faults/a', 'package/b')).exitCode, 1);

    assert.match((await check()).lastLine, /NOT complete: 2 of 3 files passed .* 1 failed, 0 to run/);
    assert.equal(listTries(root, RELEASE_RECORD_FILE), [
      `a passed ${first}`,
      `b failed ${first}`,
      `c passed ${first}`,
    ]);

    writeFileSync(join(root, 'fix'), '');
    assert.match((await check('--after-fix', 'package/b')).output, 'commit or remove them');
    const second = commitAll(root);
    assert.match((await check()).output, `The record is for commit ${first}, and this is ${second}`);
    assert.is((await check('--after-fix', 'unit/d')).exitCode, 2);
    // The named files stay due if the run ends before them.
    await check('--after-fix', 'faults/a', 'package/b', '--budget', '0');
    const unexplained = await check();
    assert.is(unexplained.exitCode, 1);
    assert.match(unexplained.output, `b.test.ts failed on ${first}: write its cause`);

    const path = join(root, RELEASE_RECORD_FILE);
    writeFileSync(path, readFileSync(path, 'utf8').replace('"cause": ""', '"cause": "a missing file"'));
    const { exitCode, output } = await check();
    assert.is(exitCode, 0, output);
    assert.match(output, `${first}: 1 passed\n  ${second}: 2 passed`);
    assert.match(output, `b.test.ts failed on ${first}: a missing file`);
    assert.is(listTries(root, RELEASE_RECORD_FILE).length, 5);
  });

  it(
    'repeats a skipped file of a release check only once it has a cause',
    { deadlineMs: 30_000 },
    async (t) => {
      const skipping = `spec('s', (it) => { it('passes', () => assert.ok(1)); it('skips', (t) => t.skip('no model')); });`;
      const root = makeProject(t, { 'test/interop/a.test': skipping });
      const head = commitAll(root);
      const path = join(root, RELEASE_RECORD_FILE);
      assert.is((await runCommand(t, ['--release', '--root', root])).exitCode, 1);
      writeFileSync(path, readFileSync(path, 'utf8').replace('"cause": ""', '"cause": "no download"'));
      assert.is((await runCommand(t, ['--release', '--root', root])).exitCode, 1);
      assert.equal(listTries(root, RELEASE_RECORD_FILE), [`a skipped ${head}`, `a skipped ${head}`]);
    },
  );

  it('stops its child processes on Ctrl-C after their clean-up', async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'wardline-stop-'));
    t.defer(() => {
      rmSync(folder, { recursive: true });
    });
    const [started, cleaned] = [join(folder, 'started'), join(folder, 'cleaned')];
    const code = `import { writeFileSync } from 'node:fs';
      spec('s', (it) => { it('waits', { deadlineMs: 60000 }, async (t) => {
      t.defer(() => writeFileSync('${cleaned}', '')); writeFileSync('${started}', String(process.pid));
      await new Promise(() => {}); }); });`;
    const root = makeProject(t, { 'test/faults/a.test': code, 'test/faults/b.test': PASSING });
    const command = startCommand(t, ['--faults', '--root', root]);
    await waitFor('the file to wait', () => existsSync(started));
    command.child.kill('SIGINT');
    const end = await command.ended;
    assert.is(end.exitCode, 130, end.output);
    assert.ok(existsSync(cleaned));
    assert.not.match(end.output, 'b.test', 'a file was started after Ctrl-C');
    assert.not(isAlive(readFileSync(started, 'utf8')));
  });
});
