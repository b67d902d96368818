/**
 * Runs the preflight check on this host, inside a network namespace whose faults the tests control.
 * @needs root, prompts, pages
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { readHostFacts } from '#firmware-config/preflight/read-host-facts.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { diesWithParent, inNamespace, run } from '#ops/tooling/lab/shell.js';
import { projectRoot } from '#test/support/project-files.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const clock = new RealClock();
const prefix = `chk${String(systemRng().integer(0, 999_999))}`;
const nodeSpace = `${prefix}-node`;
const lanSpace = `${prefix}-lan`;
const PROGRAM = `${projectRoot}/dist/firmware-config/preflight/check-main.js`;

const inNode = (...command: string[]): Promise<string> => run(inNamespace(nodeSpace, command), { clock });
const inLan = (...command: string[]): Promise<string> => run(inNamespace(lanSpace, command), { clock });

/** Creates namespaces for node a and for one other machine on its LAN. */
async function openNamespaces(): Promise<void> {
  for (const namespace of [nodeSpace, lanSpace]) await run(['ip', 'netns', 'add', namespace], { clock });
  await inNode('ip', 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', lanSpace);
  for (const inSpace of [inNode, inLan]) await inSpace('ip', 'link', 'set', 'eth0', 'up');
  await inNode('ip', 'link', 'set', 'lo', 'up');
  await inNode('ip', 'address', 'add', '10.77.0.1/24', 'dev', 'eth0');
}

async function closeNamespaces(): Promise<void> {
  for (const namespace of [nodeSpace, lanSpace]) {
    await run(['ip', 'netns', 'delete', namespace], { clock }).catch(() => undefined);
  }
}

interface Outcome {
  readonly status: string;
  readonly lines: readonly string[];
}

/** Runs the preflight program on node a, with test-specific data and run directories. */
async function check(t: TestContext, ...more: string[]): Promise<Outcome & { readonly folder: string }> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-check-'));
  t.defer(() => rm(folder, { recursive: true }));
  const [site, node] = [join(folder, 'site.json'), join(folder, 'node.json')];
  await writeFile(site, JSON.stringify(exampleSite()));
  await writeFile(join(folder, 'telephony.json'), JSON.stringify(exampleTelephony()));
  await writeFile(join(folder, 'routing.json'), JSON.stringify(exampleRouting));
  const paths = { data: join(folder, 'data'), run: '/dev/shm' };
  await writeFile(node, JSON.stringify({ version: 1, nodeId: 'a', paths }));
  // Print the exit status as the last line, because the tests check it.
  const script = 'umask 077; "$@"; echo "status $?"';
  const args = more.map((word) => word.replace('FOLDER', folder));
  const output = await inNode('sh', '-c', script, 'sh', process.execPath, PROGRAM, site, node, ...args);
  const lines = output.trimEnd().split('\n');
  return { folder, status: lines.pop() ?? '', lines };
}

/** Keeps only network problems, ignoring those of the test host such as swap or low memory. */
function networkProblems({ lines }: Outcome): readonly string[] {
  return lines.filter((line) => /^(?:site\.|node\.interface|machine\.network)/.test(line));
}

async function holdPort(t: TestContext, listener: string, port: number): Promise<void> {
  const [program, ...args] = diesWithParent(
    inNamespace(nodeSpace, ['socat', '-u', listener, 'OPEN:/dev/null']),
  );
  const child = spawn(program, args, { stdio: 'ignore' });
  const ended = once(child, 'exit');
  t.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  await waitFor('the port is held', async () => {
    const listing = await inNode('ss', '-Hltun', `sport = :${String(port)}`);
    return listing !== '' || notYet(listing);
  });
}

spec('preflight check on a real host', { deadlineMs: 30_000 }, (it, before) => {
  before(async (t) => {
    skipWithoutNamespaces(t);
    t.defer(closeNamespaces);
    await openNamespaces();
  });

  it('reads the facts of this host', async () => {
    const site = parseSite(exampleSite());
    const node = parseNode({ version: 1, nodeId: 'a', interface: 'lo', paths: { run: '/proc/nowhere' } });
    const facts = await readHostFacts({ site, node, wallMs: clock.wallMs(), builtAtMs: 0 });
    assert.ok(facts.interfaces.has('lo'));
    // Loopback has no ARP, and the failed probe must be reported.
    assert.match(facts.arpProblem ?? '', /arping/);
    assert.ok(facts.memoryBytes > 2 ** 28);
    assert.ok(facts.openFilesMax >= 1024);
    assert.ok(facts.dataFolder.freeBytes > 0);
    assert.is(facts.runFolder.fileSystem, 'other');
    assert.is(facts.programs.get('/usr/sbin/nft'), '/usr/sbin/nft');
  });

  it("reports a clock that differs from the partner's", async (t) => {
    await inLan('ip', 'address', 'add', '10.77.0.2/24', 'dev', 'eth0');
    t.defer(async () => {
      await inLan('ip', 'address', 'delete', '10.77.0.2/24', 'dev', 'eth0');
    });
    const pem = await inLan(...'openssl req -x509 -newkey ed25519 -nodes -subj /CN=b -keyout -'.split(' '));
    const panel = `const pem = ${JSON.stringify(pem)};
      https.createServer({ key: pem, cert: pem }, (_, response) =>
        response.setHeader('date', new Date(Date.now() + 65_000).toUTCString()).end(),
      ).listen(8443, () => console.log('ready'));`;
    const [program, ...args] = diesWithParent(inNamespace(lanSpace, [process.execPath, '-e', panel]));
    const child = spawn(program, args);
    t.defer(() => void child.kill());
    await once(child.stdout, 'data');
    assert.match((await check(t)).lines.join('\n'), /machine\.clock.* 6\d{4} ms behind the partner's/);
  });

  it('finds the programs and the Node version that the node config names', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-check-'));
    t.defer(() => rm(folder, { recursive: true }));
    const old = join(folder, 'node');
    await writeFile(old, '#!/bin/sh\necho v18.20.4\n', { mode: 0o755 });
    const paths = { node: old, wardline: projectRoot, rqlited: join(folder, 'rqlited') };
    const site = parseSite(exampleSite());
    const node = parseNode({ version: 1, nodeId: 'a', interface: 'lo', paths });
    const facts = await readHostFacts({ site, node, wallMs: clock.wallMs(), builtAtMs: 0 });
    assert.is(facts.nodeVersion, 'v18.20.4');
    assert.ok(facts.programs.has(`${projectRoot}/artefacts/programs/calls.js`));
    assert.not.ok(facts.programs.has(paths.rqlited));
  });

  it('reports configured files that are missing or unreadable for the service', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-check-'));
    t.defer(() => rm(folder, { recursive: true }));
    const secret = join(folder, 'secret');
    await writeFile(secret, '', { mode: 0o600 });
    const site = parseSite(exampleSite());
    const sipTls = { keyFile: join(folder, 'none'), certFile: secret };
    const node = parseNode({ version: 1, nodeId: 'a', interface: 'lo', sipTls });
    const facts = await readHostFacts({ site, node, wallMs: clock.wallMs(), builtAtMs: 0 });
    // Before the first installation the service user does not exist, so readability cannot be tested.
    const hasUser = /^wardline-sip:/m.test(await readFile('/etc/passwd', 'utf8'));
    assert.equal(
      facts.namedFiles.map(({ state }) => state),
      ['missing', hasUser ? 'closed' : 'readable'],
    );
  });

  it('reports no problems for a correct network', async (t) => {
    assert.equal(networkProblems(await check(t)), []);
  });

  it('exits with 0 if and only if it prints "ok"', async (t) => {
    const { status, lines } = await check(t);
    assert.is(status, lines.join() === 'ok' ? 'status 0' : 'status 1');
  });

  it('reports an unknown host on a service address, but accepts the partner', async (t) => {
    await inLan('ip', 'address', 'add', '10.77.0.12/32', 'dev', 'eth0');
    t.defer(() => inLan('ip', 'address', 'flush', 'dev', 'eth0').then(() => undefined));
    const [line = ''] = networkProblems(await check(t));
    assert.match(line, /^site\.nodes\[1\]\.serviceAddress: 10\.77\.0\.12 is in use by another machine/);
    await inLan('ip', 'address', 'add', '10.77.0.2/24', 'dev', 'eth0');
    assert.equal(networkProblems(await check(t)), []);
  });

  it('reports the program and PID that hold a port', async (t) => {
    await holdPort(t, 'TCP-LISTEN:6379,bind=127.0.0.1,fork', 6379);
    await holdPort(t, 'UDP-RECV:5060', 5060);
    const found = networkProblems(await check(t));
    assert.is(found.length, 2, found.join('\n'));
    assert.match(
      found[0] ?? '',
      /^site\.ports\.sip: UDP port 5060 is held by socat \(process \d+\) on every address/,
    );
    assert.match(found[1] ?? '', /^site\.ports\.redisOwn: TCP port 6379 is held by socat .* on 127\.0\.0\.1/);
  });

  it('reports an interface that lacks the node address', async (t) => {
    await inNode('ip', 'address', 'flush', 'dev', 'eth0');
    t.defer(() => inNode('ip', 'address', 'add', '10.77.0.1/24', 'dev', 'eth0').then(() => undefined));
    assert.match(
      networkProblems(await check(t))[0] ?? '',
      /^site\.nodes\[0\]\.address: 10\.77\.0\.1 is not on/,
    );
  });

  it('leaves nothing behind in the data directory', async (t) => {
    const { folder } = await check(t);
    const configs = ['node.json', 'routing.json', 'site.json', 'telephony.json'];
    assert.equal((await readdir(folder)).toSorted(), configs);
  });

  it("writes all of the node's files below the --render directory", async (t) => {
    const calls = ['--telephony', 'FOLDER/telephony.json', '--routing', 'FOLDER/routing.json'];
    const { folder } = await check(t, ...calls, '--render', 'FOLDER/out');
    const files = (await readdir(join(folder, 'out'), { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => entry.name);
    const expected = ['site.json', 'nftables.conf', '90-wardline.conf', 'wardline-keepalived.service'];
    for (const name of [...expected, 'sip-engine.json', 'telephony.json'])
      assert.ok(files.includes(name), name);
    assert.match(await readFile(join(folder, 'out/etc/wardline/redis-own.conf'), 'utf8'), /appendonly yes/);
  });

  it('writes nothing on a host that lacks the node address', async (t) => {
    const { folder } = await check(t);
    const calls = ['--telephony', `${folder}/telephony.json`, '--routing', `${folder}/routing.json`];
    const args = [PROGRAM, `${folder}/site.json`, `${folder}/node.json`, ...calls, '--render', '/'];
    // ip-netns gives each command its own mount namespace.
    const script = 'mount -t tmpfs none /etc; "$@" >/dev/null; ls /etc';
    const written = (): Promise<string> => inNode('sh', '-c', script, 'sh', process.execPath, ...args);
    assert.match(await written(), /wardline/);
    await inNode('ip', 'address', 'flush', 'dev', 'eth0');
    t.defer(() => inNode('ip', 'address', 'add', '10.77.0.1/24', 'dev', 'eth0').then(() => undefined));
    assert.is(await written(), '');
  });

  it("makes files readable for services and secrets private, regardless of root's umask", async (t) => {
    const calls = ['--telephony', 'FOLDER/telephony.json', '--routing', 'FOLDER/routing.json'];
    const { folder } = await check(t, ...calls, '--render', 'FOLDER/out');
    const modeOf = async (name: string): Promise<string> =>
      ((await stat(join(folder, 'out/etc/wardline', name))).mode & 0o777).toString(8);
    assert.is(await modeOf('.'), '755');
    assert.is(await modeOf('site.json'), '644');
    assert.is(await modeOf('telephony.json'), '600');
  });

  it('exits with a usage error on invalid arguments', async (t) => {
    for (const words of [
      ['--rendr', 'x'],
      ['--telephony', 'FOLDER/telephony.json'],
      ['--render', 'FOLDER/out'],
    ]) {
      const { status } = await check(t, ...words);
      assert.is(status, 'status 2', words.join(' '));
    }
  });
});
