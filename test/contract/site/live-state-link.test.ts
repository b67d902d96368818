/**
 * Tests access control for a pair's Redis instances with their rendered configs, both locally and on the replication
 * link.
 * @needs root
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { deriveCertificate } from '#firmware-config/secrets/deterministic-certificate.js';
import { liveStateFiles } from '#firmware-config/paths/live-state-files.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import { makeLiveStatePassword } from '#firmware-config/secrets/telephony-secrets.js';
import { renderRedisReload } from '#ops/membership/reload-keys.js';
import { diesWithParent, inNamespace, run } from '#ops/tooling/lab/shell.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { archiveOutput } from '#test/support/daemon-logs.js';

const clock = new RealClock();
const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const password = makeLiveStatePassword(calls.telephony);
const { redisOwn, redisPartner, redisLink } = site.ports;
const NODE_A = '10.77.0.1';
const space = `live${String(systemRng().integer(0, 999_999))}`;

let folder: string;
const nodeOf = (id: string) => parseNode({ version: 1, nodeId: id, paths: pathsOf(id) });
const pathsOf = (id: string) => ({
  config: `${folder}/${id}`,
  run: `${folder}/${id}`,
  data: `${folder}/${id}`,
});

const inSpace = (...command: string[]): Promise<string> => run(inNamespace(space, command), { clock });

/** @param access redis-cli options that precede the command. */
function ask(access: readonly string[], port: number, ...question: string[]): Promise<string> {
  const secret = `REDISCLI_AUTH=${password}`;
  return inSpace('env', secret, 'redis-cli', '--no-auth-warning', '-p', String(port), ...access, ...question);
}

/** Returns redis-cli options for TLS with the given client key and certificate. */
function overTls(key: string, certificate: string): string[] {
  const trusted = liveStateFiles(nodeOf('a')).certificate;
  return ['-h', NODE_A, '--tls', '--cacert', trusted, '--cert', certificate, '--key', key];
}

async function startRedis(id: 'a' | 'b', which: 'own' | 'partner'): Promise<ChildProcess> {
  await mkdir(`${folder}/${id}/live-state/${which}`, { recursive: true });
  const args = diesWithParent(inNamespace(space, ['redis-server', `${folder}/${id}/redis-${which}.conf`]));
  return archiveOutput(spawn(args[0], args.slice(1)), 'redis');
}

async function end(redis: ChildProcess): Promise<void> {
  if (redis.exitCode !== null || redis.signalCode !== null) return;
  const ended = once(redis, 'exit');
  redis.kill('SIGKILL');
  await ended;
}

async function whenKnownAtB(key: string, value: string): Promise<void> {
  await waitFor(`b has ${key}`, async () => {
    const text = (await ask([], redisPartner, 'get', key).catch(String)).trim();
    return text === value || notYet(text);
  });
}

let ownOfA: ChildProcess;
let replicaAtB: ChildProcess;

async function openPair(t: Pick<TestContext, 'defer'>): Promise<void> {
  folder = await mkdtemp(join(tmpdir(), 'wardline-live-'));
  t.defer(() => rm(folder, { recursive: true, force: true }));
  await run(['ip', 'netns', 'add', space], { clock });
  t.defer(() => run(['ip', 'netns', 'delete', space], { clock }));
  await inSpace('ip', 'link', 'set', 'lo', 'up');
  await inSpace('ip', 'address', 'add', `${NODE_A}/32`, 'dev', 'lo');
  for (const id of ['a', 'b']) await writeRendered(renderNode(site, nodeOf(id), calls));
  [ownOfA, replicaAtB] = [await startRedis('a', 'own'), await startRedis('b', 'partner')];
  t.defer(() => Promise.all([end(ownOfA), end(replicaAtB)]));
}

spec('live state of a pair', { deadlineMs: 20_000 }, (it, before) => {
  before(skipWithoutNamespaces);
  before(openPair);

  it('replicates to the partner over TLS', async () => {
    await waitFor('node a accepts the write', async () =>
      (await ask([], redisOwn, 'set', 'srtp', 'a key').catch(String)).includes('OK'),
    );
    await whenKnownAtB('srtp', 'a key');
    const links = await inSpace('ss', '-Htn', 'state', 'established', `( dport = :${String(redisLink)} )`);
    assert.match(links, /10\.77\.0\.1:6381/);
  });

  it('rejects local clients without the password', async () => {
    for (const port of [redisOwn, redisPartner])
      for (const question of [
        ['get', 'srtp'],
        ['psync', '?', '-1'],
        ['config', 'get', 'requirepass'],
      ]) {
        const answer = await inSpace('redis-cli', '-p', String(port), ...question).catch(String);
        assert.match(answer, /NOAUTH/, question.join(' '));
      }
  });

  it('rejects LAN clients with a wrong or missing certificate', async () => {
    const { key, certificate } = liveStateFiles(nodeOf('b'));
    assert.match(await ask(overTls(key, certificate), redisLink, 'get', 'srtp'), /a key/);
    const untrusted = deriveCertificate(Buffer.alloc(32, 1), 'wardline live state');
    const [otherKey, other] = [`${folder}/key.pem`, `${folder}/certificate.pem`];
    await writeFile(otherKey, untrusted.key);
    await writeFile(other, untrusted.certificate);
    await assertRejects(ask(overTls(otherKey, other), redisLink, 'get', 'srtp'));
    await assertRejects(ask(['-h', NODE_A, '--tls', '--cacert', certificate], redisLink, 'get', 'srtp'));
  });

  it('survives a Redis crash on both nodes, and never writes to disk (rule 10)', async () => {
    await end(ownOfA);
    ownOfA = await startRedis('a', 'own');
    await waitFor('Redis accepts writes again', async () =>
      (await ask([], redisOwn, 'set', 'later', 'too').catch(String)).includes('OK'),
    );
    await whenKnownAtB('later', 'too');
    await whenKnownAtB('srtp', 'a key');
    const load = await ask([], redisPartner, 'config', 'get', 'repl-diskless-load');
    assert.match(load, /swapdb/);
    assert.match(await ask([], redisOwn, 'config', 'get', 'repl-diskless-sync'), /yes/);
    assert.is((await inSpace('find', folder, '-name', '*.rdb', '-size', '+1k')).trim(), '');
  });

  it("refuses a revoked node's certificate without a restart, and keeps the link that is up", async () => {
    const { key, certificate } = liveStateFiles(nodeOf('b'));
    const [oldKey, old] = [`${folder}/old-key.pem`, `${folder}/old.pem`];
    await Promise.all([copyFile(key, oldKey), copyFile(certificate, old)]);
    const telephony = {
      ...calls.telephony,
      sharedSecret: 'f'.repeat(64),
      localSecret: calls.telephony.sharedSecret,
    };
    const reload = async (id: string, port: number) => {
      await writeRendered(renderNode(site, nodeOf(id), { ...calls, telephony }));
      const input = await renderRedisReload(nodeOf(id));
      assert.is(
        await run(inNamespace(space, ['redis-cli', '-p', String(port)]), { clock, input }),
        'OK\nOK\n',
      );
    };
    await reload('a', redisOwn);
    await assertRejects(ask(overTls(oldKey, old), redisLink, 'get', 'srtp'));
    await ask([], redisOwn, 'set', 'between', 'the two');
    await whenKnownAtB('between', 'the two');

    await reload('b', redisPartner);
    await ask([], redisOwn, 'client', 'kill', 'type', 'replica');
    await ask([], redisOwn, 'set', 'after', 'both');
    await whenKnownAtB('after', 'both');
  });
});
