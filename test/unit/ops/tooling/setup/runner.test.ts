import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assertRejects } from '#test/support/assert.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { createRun, finishAll, type Run } from '#ops/tooling/setup/runner.mjs';
import { SetupLock } from '#ops/tooling/setup/setup-lock.mjs';
import { Signals, Stopped } from '#ops/tooling/setup/signals.mjs';

interface Setup {
  readonly run: Run;
  readonly signals: Signals;
  readonly output: string[];
  readonly folder: string;
  readonly lock: SetupLock;
}

async function openSetup(t: Pick<TestContext, 'defer'>): Promise<Setup> {
  const folder = await mkdtemp(join(tmpdir(), 'runner-'));
  const lock = new SetupLock(join(folder, 'lock'));
  t.defer(async () => {
    lock.release();
    await rm(folder, { recursive: true });
  });
  const signals = new Signals(() => performance.now());
  const output: string[] = [];
  const run = createRun({
    signals,
    folder,
    env: { PATH: '/usr/bin:/bin' },
    lockFd: () => lock.fd,
    report: (line) => output.push(line),
  });
  return { run, signals, output, folder, lock };
}

/** Sends the signal once the program has started writing to its log. */
async function signalWhenRunning(setup: Setup, logPath: string, signal: NodeJS.Signals): Promise<void> {
  for (;;) {
    const log = await readFile(logPath, 'utf8').catch(() => '');
    if (log.includes('begun')) break;
    await new Promise((resolve) => {
      setImmediate(resolve);
    });
  }
  setup.signals.receive(signal);
}

async function isStopped(running: ReturnType<Run>): Promise<boolean> {
  try {
    await running;
    return false;
  } catch (error) {
    return error instanceof Stopped;
  }
}

spec('set-up child process', (it) => {
  it('returns its exit code and output, and writes to the log', async (t) => {
    const { run, folder } = await openSetup(t);
    const logPath = join(folder, 'logs/a.log');
    const result = await run('sh', ['-c', 'echo out; echo "$NAME" >&2; exit 7'], {
      logPath,
      env: { NAME: 'err' },
    });
    assert.is(result.code, 7);
    assert.equal(result.output.trim().split('\n').sort(), ['err', 'out']);
    assert.match(await readFile(logPath, 'utf8'), /\$ sh -c/);
  });

  it('returns 127 when the program does not exist', async (t) => {
    const { run } = await openSetup(t);
    assert.is((await run('no-such-program', [])).code, 127);
  });

  it('is stopped immediately by Ctrl-C, together with the set-up', async (t) => {
    const setup = await openSetup(t);
    const logPath = join(setup.folder, 'log');
    const running = setup.run('sh', ['-c', 'echo begun; exec sleep 60'], { logPath });
    await Promise.all([
      signalWhenRunning(setup, logPath, 'SIGINT'),
      isStopped(running).then((stopped) => {
        assert.ok(stopped);
      }),
    ]);
    assert.ok(await isStopped(setup.run('true', [])), 'no further program is started');
  });

  it('is stopped by Ctrl-C although a program beside it has ended', async (t) => {
    const setup = await openSetup(t);
    const logPath = join(setup.folder, 'log');
    const running = isStopped(setup.run('sh', ['-c', 'echo begun; exec sleep 60'], { logPath }));
    await setup.run('true', []);
    await signalWhenRunning(setup, logPath, 'SIGINT');
    assert.ok(await running);
  });

  it('ends before the failure of a step beside it is reported', async (t) => {
    const { run, folder } = await openSetup(t);
    const steps = [Promise.reject(new Error('no network')), run('sh', ['-c', 'echo ended > state'])];
    await assertRejects(finishAll(steps), /no network/);
    assert.is(await readFile(join(folder, 'state'), 'utf8'), 'ended\n');
  });

  it('finishes before the set-up stops if it must not be interrupted', async (t) => {
    const setup = await openSetup(t);
    const logPath = join(setup.folder, 'log');
    const script = 'echo begun; while [ ! -e go ]; do sleep 0.01; done; echo finished';
    const running = isStopped(setup.run('sh', ['-c', script], { logPath, finishFirst: true }));
    await signalWhenRunning(setup, logPath, 'SIGINT');
    await setup.run('touch', ['go'], { alsoWhenStopped: true });
    assert.ok(await running);
    assert.match(await readFile(logPath, 'utf8'), /finished/);
    assert.match(setup.output.join('\n'), /stopping as soon as/);
  });
});

spec('set-up child process with a log', (it) => {
  it('writes directly to the file, so that it outlives a killed set-up', async (t) => {
    const { run, folder } = await openSetup(t);
    const logPath = join(folder, 'log');
    const result = await run('sh', ['-c', 'readlink /proc/self/fd/1 /proc/self/fd/2'], { logPath });
    assert.is(result.output, `${logPath}\n${logPath}\n`);
  });

  it('returns only its own output, not earlier log contents', async (t) => {
    const { run, folder } = await openSetup(t);
    const logPath = join(folder, 'log');
    await run('echo', ['früher'], { logPath });
    assert.is((await run('echo', ['jetzt'], { logPath })).output, 'jetzt\n');
  });
});

spec('set-up lock', (it) => {
  it('makes a second set-up wait until the first releases it', async (t) => {
    const first = await openSetup(t);
    const second = new SetupLock(join(first.folder, 'lock'));
    const order: string[] = [];
    await first.lock.take(first.run, () => undefined);
    const signals = new Signals(() => performance.now());
    const run = createRun({
      signals,
      folder: first.folder,
      env: { PATH: '/usr/bin:/bin' },
      lockFd: () => second.fd,
      report: () => undefined,
    });
    const waiting = second.take(run, (line) => {
      order.push(line);
      order.push('released');
      first.lock.release();
    });
    await waiting;
    order.push('taken');
    second.release();
    assert.equal(order, ['waiting for another set-up on this machine to end', 'released', 'taken']);
  });

  it('stays held by a child of a set-up that has exited', async (t) => {
    const first = await openSetup(t);
    await first.lock.take(first.run, () => undefined);
    const script = 'while [ ! -e go ]; do sleep 0.01; done';
    const orphan = first.run('sh', ['-c', script]);
    first.lock.release();
    const second = await openSetup(t);
    const probe = await second.run('flock', ['-n', join(first.folder, 'lock'), 'true']);
    assert.is(probe.code, 1);
    await second.run('touch', [join(first.folder, 'go')]);
    await orphan;
    assert.is((await second.run('flock', ['-n', join(first.folder, 'lock'), 'true'])).code, 0);
  });
});
