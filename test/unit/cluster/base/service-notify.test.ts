/** Tests against the real systemd-notify with a real receiver, and against a stub of the program on the PATH. */
import { execFileSync, spawn } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { openServiceNotify, type ServiceNotify } from '#cluster/base/service-notify.js';
import { assert, spec } from '#test/support/spec.js';

/** The part of a test's context that the helpers need. */
interface Cleaning {
  defer(cleanUp: () => unknown): void;
  skip(reason: string): void;
}

const WATCHDOG_USEC = '30000000';
const INTERVAL_MS = 10_000;

/** Accumulates text. `until` resolves as soon as the text matches. */
class Heard {
  text = '';
  readonly #listeners = new Set<() => void>();

  add(text: string): void {
    this.text += text;
    for (const listener of this.#listeners) listener();
  }

  until(pattern: RegExp): Promise<void> {
    return new Promise((resolve) => {
      const poll = (): void => {
        if (!pattern.test(this.text)) return;
        this.#listeners.delete(poll);
        resolve();
      };
      this.#listeners.add(poll);
      poll();
    });
  }

  count(pattern: RegExp): number {
    return this.text.match(new RegExp(pattern, 'g'))?.length ?? 0;
  }
}

function temporaryFolder(t: Cleaning): string {
  const folder = mkdtempSync(join(tmpdir(), 'notify-'));
  t.defer(() => {
    // A recently spawned program may still be writing there.
    rmSync(folder, { recursive: true, maxRetries: 10, retryDelay: 100 });
  });
  return folder;
}

function setVariable(name: string, value: string, t: Cleaning): void {
  const before = process.env[name];
  process.env[name] = value;
  t.defer(() => {
    if (before === undefined) Reflect.deleteProperty(process.env, name);
    else process.env[name] = before;
  });
}

/** Resolves once the file is there. */
async function untilExists(folder: string, name: string): Promise<void> {
  await new Promise<void>((resolve) => {
    const poll = (): void => {
      if (!existsSync(join(folder, name))) return;
      watcher.close();
      resolve();
    };
    const watcher = watch(folder, poll);
    poll();
  });
}

function isInstalled(program: string): boolean {
  const folders = (process.env['PATH'] ?? '').split(':');
  return folders.some((folder) => existsSync(join(folder, program)));
}

function skipUnlessInstalled(t: Cleaning, programs: readonly string[]): void {
  const missing = programs.filter((program) => !isInstalled(program));
  if (missing.length > 0) t.skip(`not installed here: ${missing.join(', ')}`);
}

/** Runs socat as the service manager. It prints each received datagram as plain text. */
async function openReceiver(t: Cleaning): Promise<{ socketPath: string; heard: Heard }> {
  skipUnlessInstalled(t, ['socat', 'systemd-notify']);
  const folder = temporaryFolder(t);
  const socketPath = join(folder, 'notify');
  const heard = new Heard();
  const socat = spawn('socat', ['-u', `UNIX-RECV:${socketPath}`, '-'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  // socat holds the descriptor on which systemd-notify waits for its message to be read. Killing socat releases those
  // programs.
  t.defer(() => {
    socat.kill('SIGKILL');
  });
  socat.stdout.setEncoding('utf8').on('data', (text: string) => {
    heard.add(text);
  });
  await untilExists(folder, 'notify');
  setVariable('NOTIFY_SOCKET', socketPath, t);
  return { socketPath, heard };
}

/**
 * Puts stubs for systemd-notify and socat on the PATH. Each call of the first and each line written to the second is
 * recorded in brackets.
 */
function standInForProgram(
  script: string,
  t: Cleaning,
): { program: string; calls: () => string; heard: Heard } {
  const folder = temporaryFolder(t);
  const record = join(folder, 'calls');
  writeFileSync(record, '');
  const heard = new Heard();
  const watcher = watch(record, () => {
    const text = readFileSync(record, 'utf8');
    heard.text = '';
    heard.add(text);
  });
  t.defer(() => {
    watcher.close();
  });
  const program = join(folder, 'systemd-notify');
  writeFileSync(program, `#!/bin/sh\necho "[$*]" >> ${record}\n${script}\n`, {
    mode: 0o755,
  });
  const line = `#!/bin/sh\nwhile read -r line; do echo "[$line]" >> ${record}; done\n`;
  writeFileSync(join(folder, 'socat'), line, { mode: 0o755 });
  setVariable('PATH', `${folder}:${process.env['PATH'] ?? ''}`, t);
  setVariable('NOTIFY_SOCKET', '/nowhere', t);
  return { program, calls: () => readFileSync(record, 'utf8'), heard };
}

interface Opened {
  readonly notify: ServiceNotify;
  readonly clock: FakeClock;
  readonly log: Heard;
}

function open(socketPath: string | undefined, watchdogUsec: string | undefined, t: Cleaning): Opened {
  const clock = new FakeClock();
  const log = new Heard();
  const destination = {
    write: (line: string) => {
      log.add(line);
    },
  };
  const options = { socketPath, watchdogUsec, clock, log: openLog({ name: 'test', destination }) };
  const notify = openServiceNotify(options);
  t.defer(() => {
    notify.stop();
  });
  return { notify, clock, log };
}

/** Counts running child processes, except the watchdog's, which does not keep the process alive. */
function programsRunning(): number {
  return process.getActiveResourcesInfo().filter((kind) => kind === 'ProcessWrap').length;
}

/** Sends a final status line and waits for it; any earlier keepalive would have arrived first. */
async function assertNeverFed(
  notify: ServiceNotify,
  program: { calls: () => string; heard: Heard },
): Promise<void> {
  notify.status('the end');
  await program.heard.until(/the end/);
  assert.not.match(program.calls(), 'WATCHDOG');
}

/**
 * Lowers this process's descriptor limit and uses up the rest. The hard limit is unchanged, so the limit can be
 * restored.
 */
function exhaustDescriptors(t: Pick<Cleaning, 'defer'>): void {
  const setLimit = (limit: string): void => {
    execFileSync('prlimit', ['--pid', String(process.pid), `--nofile=${limit}:`]);
  };
  const before = execFileSync('prlimit', [
    '--pid',
    String(process.pid),
    '--nofile',
    '-o',
    'SOFT',
    '--noheadings',
  ]);
  setLimit('200');
  const opened: number[] = [];
  try {
    while (opened.length < 200) opened.push(openSync('/dev/null', 'r'));
  } catch {
    // All descriptors are now in use.
  }
  t.defer(() => {
    for (const descriptor of opened) closeSync(descriptor);
    setLimit(before.toString().trim());
  });
}

spec('service notification', (it) => {
  it('sends READY=1, its status and its PID to the manager', async (t) => {
    const { socketPath, heard } = await openReceiver(t);
    open(socketPath, undefined, t).notify.ready('two trunks up');
    await heard.until(/BARRIER/);
    assert.match(heard.text, /READY=1/);
    assert.match(heard.text, /STATUS=two trunks up/);
    assert.match(heard.text, `MAINPID=${String(process.pid)}`);
  });

  it('sends a status without repeating READY', async (t) => {
    const { socketPath, heard } = await openReceiver(t);
    open(socketPath, undefined, t).notify.status('catching up');
    await heard.until(/STATUS=catching up/);
    assert.not.match(heard.text, /READY/);
  });

  it('prevents a status from injecting protocol variables', async (t) => {
    const { socketPath, heard } = await openReceiver(t);
    open(socketPath, undefined, t).notify.status('broken\nMAINPID=1\0\nREADY=1');
    await heard.until(/BARRIER/);
    assert.not.match(heard.text, /^(MAINPID=1|READY=1)$/m);
    assert.match(heard.text, /STATUS=broken MAINPID=1 READY=1/);
  });

  it('feeds the watchdog over a real socket', async (t) => {
    const { socketPath, heard } = await openReceiver(t);
    open(socketPath, WATCHDOG_USEC, t).notify.startWatchdog(() => Promise.resolve(true));
    await heard.until(/WATCHDOG=1/);
    assert.not.match(heard.text, /READY|MAINPID|STATUS/);
  });

  it('starts no program when there is no manager', (t) => {
    const before = programsRunning();
    for (const socketPath of [undefined, '']) {
      const { notify, clock } = open(socketPath, WATCHDOG_USEC, t);
      notify.ready();
      notify.status('x');
      notify.startWatchdog(() => Promise.reject(new Error('unexpected liveness check')));
      assert.is(clock.pendingTimers, 0, 'a liveness check was scheduled');
    }
    assert.is(programsRunning(), before);
    standInForProgram('', t);
    open('/nowhere', undefined, t).notify.ready();
    assert.is(programsRunning(), before + 1, 'with a manager, the program would be visible to this test');
  });

  it('sends statuses one at a time and coalesces a burst to the latest', async (t) => {
    const { calls, heard } = standInForProgram('', t);
    const { notify } = open('/nowhere', undefined, t);
    notify.ready('one');
    for (const summary of ['two', 'three', 'four']) notify.status(summary);
    await heard.until(/four/);
    assert.match(calls(), /^\[--ready --pid=\d+ --status=one\]\n\[--pid=\d+ --status=four\]\n$/);
  });

  it('keeps READY when it is queued behind a status in flight', async (t) => {
    const { heard } = standInForProgram('', t);
    const { notify } = open('/nowhere', undefined, t);
    notify.status('opening');
    notify.ready('open');
    notify.status('serving');
    await heard.until(/serving/);
    assert.match(heard.text, /\[--ready --pid=\d+ --status=serving\]/);
  });
});

spec('service notification failures', (it) => {
  it('logs the first failure only, until a message gets through', async (t) => {
    const { heard, program } = standInForProgram('[ -e "$0.works" ]', t);
    const { notify, log } = open('/nowhere', undefined, t);
    const report = async (summary: string): Promise<void> => {
      notify.status(summary);
      await heard.until(new RegExp(summary));
    };
    await report('one');
    await log.until(/could not notify/);
    await report('two');
    writeFileSync(`${program}.works`, '');
    await report('three');
    assert.is(log.count(/could not notify/), 1);
    // This is sent only after "three" has been delivered.
    await report('four');
    rmSync(`${program}.works`);
    await report('five');
    await log.until(/could not notify[^]*could not notify/);
    await report('six');
    assert.is(log.count(/could not notify/), 2);
  });

  it('keeps running when the program is missing', async (t) => {
    const folder = temporaryFolder(t);
    setVariable('PATH', folder, t);
    const { notify, log, clock } = open('/nowhere', WATCHDOG_USEC, t);
    notify.ready();
    await log.until(/ENOENT/);
    notify.startWatchdog(() => Promise.resolve(true));
    await clock.advance(3 * INTERVAL_MS);
    assert.is(log.count(/could not notify/), 1);
  });

  it('keeps running without file descriptors, and notifies again once there are some', async (t) => {
    const { heard } = standInForProgram('', t);
    const { notify, log } = open('/nowhere', undefined, t);
    skipUnlessInstalled(t, ['prlimit']);
    const cleanUps: (() => unknown)[] = [];
    const restore = (): void => {
      for (const cleanUp of cleanUps.splice(0)) cleanUp();
    };
    t.defer(restore);
    exhaustDescriptors({ defer: (cleanUp) => cleanUps.push(cleanUp) });
    notify.ready('one');
    await log.until(/too few file descriptors/);
    restore();
    notify.status('two');
    await heard.until(/two/);
    assert.is(log.count(/could not notify/), 1);
  });
});

spec('the watchdog', (it) => {
  it('is fed immediately and every third of its timeout while the process is alive', async (t) => {
    const { heard } = standInForProgram('', t);
    const { notify, clock, log } = open('/nowhere', WATCHDOG_USEC, t);
    const askedAt: number[] = [];
    notify.startWatchdog(() => {
      askedAt.push(clock.monotonicMs());
      return Promise.resolve(true);
    });
    await clock.advance(3 * INTERVAL_MS);
    assert.equal(askedAt, [0, 10_000, 20_000, 30_000]);
    await heard.until(/(\[WATCHDOG=1\]\n){4}/);
    assert.is(log.text, '');
  });

  it('is not fed when the process is not alive, and the log says why', async (t) => {
    const program = standInForProgram('', t);
    const { notify, clock, log } = open('/nowhere', WATCHDOG_USEC, t);
    const answers = [() => Promise.resolve(false), () => Promise.reject(new Error('relay is deaf'))];
    let asked = 0;
    notify.startWatchdog(() => {
      asked += 1;
      return (answers[asked % 2] ?? answers[0])?.() ?? Promise.resolve(true);
    });
    await clock.advance(4 * INTERVAL_MS);
    assert.is(asked, 5);
    await assertNeverFed(notify, program);
    assert.is(log.count(/liveness check failed/), 2);
    assert.is(log.count(/"level":"error"/), 1, 'a single miss is not an error');
    assert.match(log.text, 'relay is deaf');
  });

  it('is fed again when the process recovers', async (t) => {
    const { heard } = standInForProgram('', t);
    const { notify, clock, log } = open('/nowhere', WATCHDOG_USEC, t);
    let isAlive = false;
    notify.startWatchdog(() => Promise.resolve(isAlive));
    await clock.advance(INTERVAL_MS);
    isAlive = true;
    await clock.advance(INTERVAL_MS);
    await heard.until(/WATCHDOG=1/);
    assert.match(log.text, /passed again/);
  });

  it('is not fed while a check hangs, and the check is started and logged only once', async (t) => {
    const program = standInForProgram('', t);
    const { notify, clock, log } = open('/nowhere', WATCHDOG_USEC, t);
    let asked = 0;
    notify.startWatchdog(() => {
      asked += 1;
      return new Promise(() => undefined);
    });
    await clock.advance(10 * INTERVAL_MS);
    assert.is(asked, 1);
    await assertNeverFed(notify, program);
    assert.is(log.count(/liveness check timed out/), 1);
  });

  it('is not fed after stop, even by a check in flight', async (t) => {
    const program = standInForProgram('', t);
    const { notify, clock } = open('/nowhere', WATCHDOG_USEC, t);
    notify.startWatchdog(async () => {
      await clock.sleep(5);
      return true;
    });
    notify.stop();
    await clock.advance(5 * INTERVAL_MS);
    await assertNeverFed(notify, program);
    assert.is(clock.pendingTimers, 0);
  });

  it('is fed again after the channel to the manager breaks, and the break is logged', async (t) => {
    const { heard, program } = standInForProgram('', t);
    // Make the stub exit after one line.
    const line = join(dirname(program), 'socat');
    writeFileSync(
      line,
      readFileSync(line, 'utf8').replace('while read -r line; do', 'read -r line &&').replace('; done', ''),
    );
    const { notify, clock, log } = open('/nowhere', WATCHDOG_USEC, t);
    notify.startWatchdog(() => Promise.resolve(true));
    await clock.advance(0);
    await log.until(/socat to the service manager ended/);
    await clock.advance(INTERVAL_MS);
    await heard.until(/(\[WATCHDOG=1\]\n){2}/);
    assert.is(log.count(/could not notify/), 1);
  });

  it('is disabled if the manager sets no valid timeout', (t) => {
    for (const watchdogUsec of [undefined, '', 'soon', '0', '-1']) {
      const { notify, clock, log } = open('/nowhere', watchdogUsec, t);
      notify.startWatchdog(() => Promise.reject(new Error('asked')));
      assert.is(clock.pendingTimers, 0);
      assert.is(log.count(/watchdog disabled/), watchdogUsec === undefined ? 0 : 1);
    }
  });
});
