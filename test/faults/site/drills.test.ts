/** Runs the drills under calls from the `wardline` command, kills their runner, and verifies a report offline. */
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { runCommand } from '#cluster/base/run-command.js';
import type { SiteStatus } from '#ops/drill/contract.js';
import type { Operation } from '#ops/runner/plan.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { LastingCalls } from '#test/support/box/lasting-calls.js';
import { clock, makeTestBox, NODE_ADDRESSES } from '#test/support/box/test-box.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true, hasDemoLogin: true });
const DRILL_MS = 200_000;
const PROGRAM = `${projectRoot}/artefacts/programs/wardline.js`;

/** Returns the output whatever the exit code, because that of a failed drill says why it failed. */
function run(command: readonly string[]): Promise<string> {
  return runCommand(['sh', '-c', '"$@" 2>&1 || true', 'sh', ...command], { clock, deadlineMs: DRILL_MS });
}

async function wardline(node: string, ...args: readonly string[]): Promise<string> {
  return run([...(await box.wardlineCommand(node)), ...args]);
}

async function drill(node: string, ...args: readonly string[]): Promise<Operation> {
  return JSON.parse(await wardline(node, 'drill', ...args, '--json')) as Operation;
}

const failuresOf = ({ steps }: Operation): readonly string[] =>
  steps.flatMap(({ id, failure }) => (failure === undefined ? [] : `${id}: ${failure.message}`));

/** Downloads a report as the duty manager, and returns the path of the file. */
async function download(node: string, operationId: string, name: string): Promise<string> {
  const [cookies, file] = [`${box.stateFolder}/cookies`, `${box.stateFolder}/report-${node}`];
  const api = `https://${NODE_ADDRESSES[node] ?? ''}:8443/api`;
  const curl = ['curl', '-skf', '-m', '20', '-b', cookies, '-c', cookies, '-H', 'X-Wardline: 1'];
  const login = [
    '-H',
    'Content-Type: application/json',
    '-d',
    '{"role":"dutyManager"}',
    `${api}/session/demo`,
  ];
  await box.runIn('his', [...curl, ...login]);
  await box.runIn(
    'his',
    [...curl, '--retry', '5', '-o', file, `${api}/operations/${operationId}/${name}`],
    30_000,
  );
  return file;
}

spec('drills', { deadlineMs: DRILL_MS }, (it, before) => {
  let calls: LastingCalls;
  let failover: Operation;

  before({ deadlineMs: 90_000 }, async (t) => {
    calls = await LastingCalls.open(await CallLab.start(t, box), box);
    await calls.talk('a', '8005');
    await calls.talk('b', '8006');
    await calls.hold('a', '8011');
    await calls.fillQueue();
  });

  it('a node failover keeps every call, and continues after its runner is killed', async () => {
    const finished = drill('a', 'node-failover', '--node', 'a');
    const hasMoved = async (): Promise<unknown> => {
      const ownership = await box.ownership('b');
      return ownership.every(({ holder }) => holder === 'b') || notYet(ownership);
    };
    await waitFor('node b has both addresses', hasMoved, { deadlineMs: 40_000 });
    await box.killService('a', 'admin');
    await calls.assertIntact();
    failover = await finished;
    assert.equal(failuresOf(failover), []);
    assert.is(failover.state, 'passed');
    assert.ok(failover.term > 1, 'the drill was resumed');
    const moves = failover.steps.filter(({ id }) => id.startsWith('moveCalls'));
    assert.equal(
      moves.map(({ findings }) => [findings?.['callsMoved'], findings?.['callsLost']]),
      [
        [3, 0],
        [3, 0],
      ],
    );
    await calls.assertIntact();
  });

  it('every node returns the same report, which verifies offline', async () => {
    const ca = `${box.stateFolder}/ca.pem`;
    await writeFile(ca, await run(await box.commandOn('a', ['cat', '/etc/wardline/pki/ca.pem'])));
    for (const name of ['report.json', 'report.pdf?language=zh']) {
      const files = [
        await download('b', failover.operationId, name),
        await download('d', failover.operationId, name),
      ];
      const digests = await Promise.all(
        files.map(async (file) =>
          createHash('sha256')
            .update(await readFile(file))
            .digest('hex'),
        ),
      );
      assert.is(digests[0], digests[1]);
      assert.match(
        await run([process.execPath, PROGRAM, 'report', 'verify', files[0] ?? '', '--ca', ca]),
        /^Valid/,
      );
    }
  });

  it('a health check passes; with a locked vault it fails and raises an alarm', async () => {
    const progress = await wardline('b', 'drill', 'health-check');
    assert.match(progress, /Health check: passed/);
    assert.match(await wardline('a', 'drain', 'b'), /Node b is draining/);
    assert.match(await wardline('b', 'drain', '--end'), /Node b accepts new calls/);
    await wardline('v', 'vault', 'lock');
    assert.equal(failuresOf(await drill('d', 'health-check')), [
      'checkVaults: the key vault v cannot release keys: sealed',
    ]);
    const isRaised = async (): Promise<unknown> => {
      const { alarms } = JSON.parse(await wardline('a', 'status', '--json')) as SiteStatus;
      return alarms.some(({ code }) => code === 'drillFailed') || notYet(alarms);
    };
    await waitFor('the alarm is raised', isRaised, { deadlineMs: 30_000, intervalMs: 1000 });
  });
});
