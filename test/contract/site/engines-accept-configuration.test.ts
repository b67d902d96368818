/**
 * Validates the rendered configs with the packaged daemons themselves, by starting each one or running its config test.
 * @needs root
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderKeepalivedConf } from '#firmware-config/render/keepalived-conf.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { makeCertificate } from '#firmware-config/services/own-certificate.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { vrrpFiles } from '#firmware-config/paths/vrrp-files.js';
import { diesWithParent, run } from '#ops/tooling/lab/shell.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { projectRoot } from '#test/support/project-files.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const site = parseSite(exampleSite());

async function folder(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'wardline-accept-'));
  t.defer(() => rm(path, { recursive: true }));
  return path;
}

function nodeIn(directory: string): NodeConfig {
  const paths = { config: directory, run: directory, data: join(directory, 'data') };
  return parseNode({ version: 1, nodeId: 'a', paths });
}

/** @returns The directory that holds all of node a's files. */
async function rendered(t: TestContext): Promise<string> {
  const directory = await folder(t);
  await writeRendered(renderNode(site, nodeIn(directory), parseExampleCalls(site)));
  return directory;
}

/** Runs a program for the duration of the test, in a network namespace with the lab site's addresses on loopback. */
function startIsolated(
  t: TestContext,
  command: readonly string[],
): { output: () => string; hasEnded: () => boolean } {
  const addresses = ['10.77.0.1', '10.77.0.11', '10.77.0.12'].map(
    (address) => `ip address add ${address}/32 dev lo`,
  );
  const script = ['ip link set lo up', ...addresses, 'exec "$@"'].join(' && ');
  const [program, ...args] = diesWithParent(['unshare', '--net', 'sh', '-c', script, 'sh', ...command]);
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk;
    });
  }
  let isEnded = false;
  const ended = once(child, 'exit').then(() => {
    isEnded = true;
  });
  t.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  return { output: () => output, hasEnded: () => isEnded };
}

async function waitForOutput(program: ReturnType<typeof startIsolated>, expected: RegExp): Promise<void> {
  await waitFor(
    `the program prints ${String(expected)}`,
    () => {
      if (program.hasEnded()) throw new Error(`the program exited: ${program.output()}`);
      return expected.test(program.output()) || notYet(program.output().slice(-400));
    },
    { deadlineMs: 15_000 },
  );
}

/** Runs keepalived's config test with an eth0 present, and returns its output, which is empty on success. */
async function checkKeepalived(t: TestContext, change: (text: string) => string): Promise<string> {
  const directory = await folder(t);
  const node = parseNode({ version: 1, nodeId: 'a', paths: { run: directory } });
  await mkdir(vrrpFiles(node).folder);
  const file = join(directory, 'keepalived.conf');
  await writeFile(file, change(renderKeepalivedConf(site, node)));
  const script =
    'ip link add eth0 type veth peer name peer0 && ip link set eth0 up && exec keepalived --config-test --use-file "$0" 2>&1';
  return run(['unshare', '--net', 'sh', '-c', script, file], { clock });
}

spec('rendered daemon configs', { deadlineMs: 30_000 }, (it, before) => {
  before(skipWithoutNamespaces);

  it('keepalived accepts its config without warnings', async (t) => {
    assert.is((await checkKeepalived(t, (text) => text)).trim(), '');
  });

  it('keepalived rejects an unknown keyword, which proves that its config test can fail', async (t) => {
    const checked = checkKeepalived(t, (text) => text.replace('nopreempt', 'nopreemptt'));
    await assertRejects(checked, /nopreemptt/);
  });

  for (const which of ['own', 'partner'] as const) {
    it(`Redis starts with the redis-${which} config`, async (t) => {
      const directory = await rendered(t);
      await mkdir(join(directory, 'live-state', which), { recursive: true });
      const program = startIsolated(t, ['redis-server', join(directory, `redis-${which}.conf`)]);
      await waitForOutput(program, /Ready to accept connections/);
    });
  }

  it('rtpengine starts with its config, without Redis', async (t) => {
    const file = join(await rendered(t), 'rtpengine.conf');
    // At the configured log level, rtpengine does not log that it is ready.
    const command = ['rtpengine', '--foreground', '--log-stderr', '--log-level=6', '--config-file', file];
    const program = startIsolated(t, command);
    await waitForOutput(program, /Startup complete/);
    assert.not.match(program.output(), /Unknown option|Key file contains/);
  });

  it('the SIP engine listens with its config, without Redis', async (t) => {
    const directory = await rendered(t);
    const files = sipEngineFiles(nodeIn(directory));
    for (const path of [files.folder, files.dataFolder, dirname(files.controlSecret)])
      await mkdir(path, { recursive: true });
    await writeFile(files.controlSecret, 'secret');
    const own = { key: files.tlsKey, certificate: files.tlsCertificate };
    await run(makeCertificate(site, nodeIn(directory), own), { clock });
    const engine = join(projectRoot, 'dist/appliance/sip-engine/main.js');
    const program = startIsolated(t, [process.execPath, engine, '--config', files.configuration]);
    await waitForOutput(program, /^sip-engine ready .*tcp\/10\.77\.0\.12:5060,tls\/10\.77\.0\.12:5061/m);
    const modes = [files.users, files.nonceKey, `${directory}/telephony.json`].map(async (path) => {
      const { mode } = await stat(path);
      return mode & 0o777;
    });
    assert.equal(await Promise.all(modes), [0o600, 0o600, 0o600]);
  });
});
