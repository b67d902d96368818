/** Watches real processes, and receives the messages of the real systemd-notify. */
import { spawn } from 'node:child_process';
import process from 'node:process';
import { RealClock } from '#cluster/base/clock.js';
import { watchProgress } from '#cluster/base/start-progress.js';
import { openNotifyReceiver } from '#ops/tooling/lab/machine/notify-receiver.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const BUSY = 'while ((SECONDS < 30)); do :; done';

interface Watched {
  readonly extensions: readonly string[];
  readonly end: () => void;
}

async function watch(t: TestContext, script: string, checksMax = 1000): Promise<Watched> {
  const extensions: string[] = [];
  const receiver = await openNotifyReceiver(
    `${makeFolder(t)}/notify`,
    ({ EXTEND_TIMEOUT_USEC }) => {
      if (EXTEND_TIMEOUT_USEC !== undefined) extensions.push(EXTEND_TIMEOUT_USEC);
    },
    clock,
  );
  // At the lowest priority, the process is also starved if the machine is busy.
  const service = spawn('nice', ['-n', '19', 'bash', '-c', script], { stdio: 'ignore' });
  const environment = { PATH: process.env['PATH'], NOTIFY_SOCKET: receiver.socketPath };
  const end = watchProgress({ pid: service.pid ?? 0, intervalMs: 20, checksMax, environment });
  t.defer(() => {
    end();
    service.kill('SIGKILL');
    receiver.close();
  });
  return { extensions, end };
}

/** Waits until a busy process has had ten extensions during which `quiet` has had none. */
async function untilQuiet(t: TestContext, quiet: Watched): Promise<void> {
  const { extensions } = await watch(t, BUSY);
  let [count, from] = [-1, 0];
  await waitFor('only the busy process is given more time', () => {
    if (quiet.extensions.length !== count) [count, from] = [quiet.extensions.length, extensions.length];
    return extensions.length - from >= 10 || notYet([count, extensions.length]);
  });
}

spec('the start deadline', { deadlineMs: 30_000 }, (it) => {
  it('is extended by a minute again and again while the service works, and no longer once it is ready', async (t) => {
    const { extensions, end } = await watch(t, BUSY);
    await waitFor('three extensions arrive', () => extensions.length >= 3 || notYet(extensions));
    assert.equal(extensions.slice(0, 3), ['60000000', '60000000', '60000000']);
    end();
    await untilQuiet(t, { extensions, end });
  });

  it('is not extended for a service that hangs', async (t) => {
    await untilQuiet(t, await watch(t, 'exec sleep 30'));
  });

  it('is not extended for ever for an endless loop', async (t) => {
    const looping = await watch(t, BUSY, 3);
    await untilQuiet(t, looping);
    assert.ok(looping.extensions.length <= 3);
  });
});
