/** Injects faults into shadow drills on a site with calls. Each drill resumes or names the fault, and leaves nothing behind. */
import { runCommand } from '#cluster/base/run-command.js';
import type { SiteStatus } from '#ops/drill/contract.js';
import type { Operation } from '#ops/runner/plan.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { clock, makeTestBox, NODE_ADDRESSES, requestStore } from '#test/support/box/test-box.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true });
const DRILL_MS = 200_000;

/** Returns the output whatever the exit code, because that of a failed drill says why it failed. */
async function runOn(node: string, ...command: readonly string[]): Promise<string> {
  const entered = await box.commandOn(node, ['nsenter', '--target', '1', '--pid', ...command]);
  return runCommand(['sh', '-c', '"$@" 2>&1 || true', 'sh', ...entered], { clock });
}

async function wardline(node: string, ...args: readonly string[]): Promise<string> {
  const command = [...(await box.wardlineCommand(node)), ...args];
  return runCommand(['sh', '-c', '"$@" 2>&1 || true', 'sh', ...command], { clock, deadlineMs: DRILL_MS });
}

async function drill(node: string): Promise<Operation> {
  return JSON.parse(await wardline(node, 'drill', 'shadow', '--json')) as Operation;
}

const failuresOf = ({ steps }: Operation): string =>
  steps.flatMap(({ id, failure }) => (failure === undefined ? [] : `${id}: ${failure.message}`)).join('\n');

/** Sends a request to a panel as the duty manager. */
async function requestApi(node: string, path: string, ...options: readonly string[]): Promise<string> {
  const cookies = `${box.stateFolder}/cookies-${node}`;
  const api = `https://${NODE_ADDRESSES[node] ?? ''}:8443/api`;
  const headers = ['-H', 'X-Wardline: 1', '-H', 'Content-Type: application/json'];
  const curl = ['curl', '-skf', '-m', '20', '-b', cookies, '-c', cookies, ...headers];
  await box.runIn('his', [...curl, '-d', '{"role":"dutyManager"}', `${api}/session/demo`]);
  return box.runIn('his', [...curl, ...options, `${api}/${path}`], 30_000);
}

/** Returns the command lines of the shadow user's processes on the DR node. */
async function listProcesses(): Promise<readonly string[]> {
  return (await runOn('d', 'pgrep', '-a', '-u', 'wardline-shadow')).split('\n').filter(Boolean);
}

function waitForInstance(): Promise<unknown> {
  const hasCalls = async (): Promise<unknown> => {
    const processes = await listProcesses();
    return processes.some((line) => line.includes('calls.js')) || notYet(processes);
  };
  return waitFor('the instance runs call control', hasCalls, { deadlineMs: 90_000, intervalMs: 300 });
}

async function assertNothingLeft(): Promise<void> {
  await waitFor('only the idle service is left', async () => {
    const processes = await listProcesses();
    const files = await runOn(
      'd',
      'find',
      '/var/lib/wardline/shadow',
      '/run/wardline/shadow',
      '-mindepth',
      '1',
    );
    const isIdle = processes.length === 1 && files === '/run/wardline/shadow/admin.sock\n';
    return isIdle || notYet({ processes, files });
  });
  const sql = `SELECT (SELECT COUNT(*) FROM drill_marker), (SELECT COUNT(*) FROM calls WHERE node = 'd'),
    (SELECT COUNT(*) FROM recording_parts WHERE node = 'd'), (SELECT COUNT(*) FROM seat_logins WHERE seat_id LIKE 'drill%')`;
  assert.match(await requestStore(box, 'a', { path: 'db/query', body: [sql] }), '"values":[[0,0,0,0]]');
  assert.match(await runOn('d', 'ls', '/var/lib/wardline/node/epoch'), 'No such file');
}

spec('shadow drill', { deadlineMs: DRILL_MS }, (it, before) => {
  let calls: LastingCalls;

  before({ deadlineMs: 120_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.fillQueue();
  });

  it('passes without a route out although its runner is killed, and disturbs no call', async () => {
    const finished = drill('b');
    await waitForInstance();
    for (const line of await listProcesses()) {
      const routes = await runOn('d', 'sh', '-c', `cat /proc/${line.split(' ')[0] ?? ''}/net/route 2>&-`);
      assert.not.match(routes, 'eth0', line);
    }
    await box.killService('b', 'admin');
    await calls.assertIntact();
    const passed = await finished;
    assert.is(failuresOf(passed), '');
    assert.is(passed.state, 'passed');
    assert.ok(passed.term > 1, 'the drill was resumed');
    const found = Object.fromEntries(passed.steps.map(({ id, findings }) => [id, findings]));
    assert.is(found['restoreCopy']?.['callRecords'], 4);
    await calls.assertIntact();
    await assertNothingLeft();
  });

  it('leaves nothing behind after an abort from another node', async () => {
    const finished = drill('d');
    await waitForInstance();
    const { operations } = JSON.parse(await wardline('d', 'status', '--json')) as SiteStatus;
    await requestApi('a', `operations/${operations[0]?.operationId ?? ''}/abort`, '-d', '{}');
    assert.is((await finished).state, 'aborted');
    await assertNothingLeft();
  });

  it('fails and leaves nothing behind when the shadow service is killed', async () => {
    const finished = drill('a');
    await waitForInstance();
    const pid = (await listProcesses()).find((line) => line.includes('shadow.js'))?.split(' ')[0];
    await runOn('d', 'kill', '-KILL', pid ?? '');
    assert.match(failuresOf(await finished), 'the isolated instance of this drill no longer exists');
    await assertNothingLeft();
  });

  it('fails when rtpengine cannot start', async () => {
    await runOn('d', 'mount', '--bind', '/bin/false', '/usr/bin/rtpengine');
    const failures = failuresOf(await drill('a'));
    await runOn('d', 'umount', '/usr/bin/rtpengine');
    assert.is(failures, 'startInstance: rtpengine does not run in the isolated instance: exit status 1');
    await assertNothingLeft();
  });

  it('fails when the DR token is locked', async () => {
    await wardline('d', 'vault', 'lock');
    assert.is(failuresOf(await drill('a')), 'checkDrToken: the key vault d cannot release keys: sealed');
  });

  it("fails when the DR node's rtpengine is frozen or stopped", async () => {
    const broken = /^checkDrMedia:d: the media relay of the DR node d does not work/;
    // This keeps the node service from repairing it.
    await runOn('d', 'mount', '--bind', '/bin/false', '/usr/bin/rtpengine');
    await runOn('d', 'pkill', '-STOP', '-u', 'rtpengine');
    assert.match(failuresOf(await drill('a')), broken);
    await box.killService('d', 'rtpengine');
    assert.match(failuresOf(await drill('a')), broken);
  });

  it('fails when the DR disk is full, and calls continue', async () => {
    await box.fillDisk('d');
    assert.match(
      failuresOf(await drill('a')),
      /^checkDrRoom:d: the DR node d has 0 MiB of usable disk space/,
    );
    await calls.assertIntact();
  });
});
