/** `npm start` where people first try it: below a private home folder, with or without privileges. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { findStartTicks, readOwner } from '#ops/tooling/lab/box-owner.js';
import { machineLayout, type MachineConfigs } from '#ops/tooling/lab/machine/machine-layout.js';
import { descendants } from '#ops/tooling/lab/machine/process-tree.js';
import { run } from '#ops/tooling/lab/shell.js';
import { STATE_ROOT, stateFolderOf } from '#ops/tooling/lab/state-folder.js';
import { clock } from '#test/support/box/test-box.js';
import { isSpeech, RecordingClient } from '#test/support/panel/recording-client.js';
import { PrivateClone } from '#test/support/private-clone.js';
import type { RunningProgram } from '#test/support/running-program.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const BOX = `h${String(process.pid)}`;
const START = `npm start -- --box ${BOX} --calls 20`;
const SINGLE_MODE = /no failover and no DR: .*--privileged/;
const STEP_MS = 120_000;

const shell = (script: string): Promise<string> => run(['sh', '-c', script], { clock, deadlineMs: STEP_MS });

async function untilReady(start: RunningProgram): Promise<void> {
  const isReady = (): boolean => start.output.includes('Ctrl-C takes everything down');
  const hasFailed = (): boolean => start.child.exitCode !== null || start.output.includes('keeps failing');
  await waitFor('the start has finished', () => isReady() || hasFailed() || notYet(start.output), {
    deadlineMs: STEP_MS,
  });
  assert.ok(isReady() && !/keeps failing|not connected|not started/.test(start.output), start.output);
}

/** Checks the panel's page, and plays the recording of an answered call through the vault. */
async function assertServes(start: RunningProgram): Promise<void> {
  const address = /panel: https:\/\/([\d.:]+)/.exec(start.output)?.[1] ?? '';
  assert.match(await shell(`curl -sSfk https://${address}/`), /<script type="module"/);
  const demoPage = /Start here: (\S+)/.exec(start.output)?.[1] ?? '';
  assert.match(await shell(`curl -sSf ${demoPage}`), /<script type="module"/);
  await start.shows(/(answered|emergency) +[1-9]/, STEP_MS);
  const { configs } = machineLayout(`${stateFolderOf(BOX)}/a`);
  const { site } = JSON.parse(await readFile(configs, 'utf8')) as MachineConfigs;
  const panel = await RecordingClient.open(
    {
      site,
      stateFolder: stateFolderOf(BOX),
      runIn: (_space, command) => run(['env', ...command], { clock, deadlineMs: STEP_MS }),
    },
    address,
  );
  const { callId } = await waitFor(
    'a call has been recorded',
    async () => (await panel.search()).at(-1) ?? notYet('no recording'),
    { deadlineMs: STEP_MS, intervalMs: 1000 },
  );
  assert.ok(isSpeech((await panel.listen(callId)).caller), 'the caller can be heard');
}

async function assertAllEnd(start: RunningProgram, stop: () => unknown): Promise<void> {
  const pids = await descendants(start.child.pid ?? 0);
  assert.ok(pids.length > 20, 'the services are among the watched processes');
  stop();
  await start.ended();
  await waitFor('every process has ended', async () => {
    const ticks = await Promise.all(pids.map(findStartTicks));
    const left = pids.filter((_pid, index) => ticks[index] !== undefined);
    return left.length === 0 || notYet(left);
  });
}

async function assertCtrlCCleansUp(start: RunningProgram, { home }: PrivateClone): Promise<void> {
  await assertAllEnd(start, () => start.child.stdin?.write('\x03'));
  assert.is(existsSync(stateFolderOf(BOX)), false);
  assert.is((await shell('ls /run/netns; losetup --all')).includes(BOX), false);
  assert.is((await stat(home)).mode & 0o777, 0o700);
}

spec('npm start below a home folder of mode 700', { deadlineMs: 300_000 }, (it) => {
  it('runs one node with the capabilities of a default container, once a busy port is free', async (t) => {
    const clone = await PrivateClone.create(t, 'container');
    const softphone = createSocket('udp4').bind(5060).unref();
    await once(softphone, 'listening');
    const refused = await (await clone.run(t, START)).ended();
    softphone.close();
    assert.is(refused.code, 1, refused.output);
    assert.match(refused.output, /needs UDP port 5060 .* Stop that program/);

    const start = await clone.run(t, START);
    await untilReady(start);
    assert.match(start.output, SINGLE_MODE);
    await assertServes(start);
    await assertCtrlCCleansUp(start, clone);
  });

  it("leaves the host's network and users alone with --single, and ends with a killed command", async (t) => {
    const readHost = (): Promise<string> => shell('nft --stateless list ruleset; ip -brief address');
    const before = await readHost();
    const clone = await PrivateClone.create(t, 'root');
    const start = await clone.run(t, `${START} --single`);
    await untilReady(start);
    assert.match(start.output, SINGLE_MODE);

    const owner = await readOwner(stateFolderOf(BOX));
    assert.ok(owner);
    const lab = `nsenter --mount --target ${String(owner.pid)} ${process.execPath} ${clone.folder}/dist/ops/tooling/lab/lab-main.js`;
    await shell(`${lab} kill a --box ${BOX} && ${lab} power-on a --box ${BOX}`);
    await shell(`${lab} wardline --box ${BOX} a vault status`);
    await assertRejects(shell(`${lab} unplug a --box ${BOX}`), /not available in single mode/);

    const pids = await descendants(start.child.pid ?? 0);
    const listeners = (await shell('ss -Htulpn'))
      .split('\n')
      .filter((line) => pids.some((pid) => line.includes(`pid=${String(pid)},`)));
    assert.ok(listeners.length > 10);
    assert.equal(
      listeners.filter((line) => !/^(\S+\s+){4}127\./.test(line)),
      [],
    );
    assert.is(await readHost(), before);

    assert.is(
      await shell(`grep -v ^visitor: /proc/${String(owner.pid)}/root/etc/passwd`),
      await shell('cat /etc/passwd'),
    );
    await assertAllEnd(start, () => process.kill(owner.pid, 'SIGKILL'));
  });

  it('asks an ordinary user for sudo once, and leaves no file of root in the home folder', async (t) => {
    const clone = await PrivateClone.create(t, 'user');
    const start = await clone.run(t, `WARDLINE_LOG_ARCHIVE=artefacts/logs ${START}`);
    await start.shows(/needs root to install[^]*password for visitor/);
    start.child.stdin?.write(`${clone.password}\n`);
    await untilReady(start);
    await assertServes(start);
    await assertCtrlCCleansUp(start, clone);
    assert.ok(existsSync(`${clone.folder}/artefacts/logs/${BOX}/b/calls.log`), 'root has written files');
    assert.is(await shell(`find ${clone.home} -user root ! -name run.sh`), '');
  });

  it('runs the whole site as root', async (t) => {
    const clone = await PrivateClone.create(t, 'root');
    const start = await clone.run(t, START);
    await untilReady(start);
    assert.match(start.output, /power on: a, b, d, v/);
    await assertServes(start);
    await assertCtrlCCleansUp(start, clone);
  });

  it('names the fix for a disk that fills up, and for a user whom sudo refuses', async (t) => {
    const container = await PrivateClone.create(t, 'container');
    const full = await container.run(
      t,
      START,
      `mount --mkdir -t tmpfs -o size=1m,mode=700 tmpfs ${STATE_ROOT}`,
    );
    assert.match((await full.ended()).output, /full\. Free some space and start again/);

    const user = await PrivateClone.create(t, 'user');
    const refused = await user.run(t, START, 'echo "Defaults !authenticate" >/etc/sudoers.d/visitor');
    assert.match((await refused.ended()).output, /sudo has refused: run the same command as root/);
  });
});
