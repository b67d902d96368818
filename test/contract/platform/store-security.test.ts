/**
 * Runs real rqlited processes on loopback, without a firewall, with the arguments and files that a node gets. The
 * requests go to the follower, so that the leader checks them again.
 */
import { readFileSync } from 'node:fs';
import { planServices } from '#firmware-config/services/plan-services.js';
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { request } from 'node:https';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { RealClock } from '#cluster/base/clock.js';
import { readCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { openStoreNode, type StoreLogin } from '#cluster/store/open-store.js';
import type { RqliteClient } from '#cluster/store/rqlite-client.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { getNode, type Site } from '#firmware-config/derive/site-nodes.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { pkiFiles, pkiFolder } from '#firmware-config/paths/recording-files.js';
import { rqlitedFiles, storeLogin, type StoreUser } from '#firmware-config/paths/store-files.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import { raftGuardArguments, rqlitedArguments } from '#firmware-config/services/rqlited-arguments.js';
import { writeRendered } from '#firmware-config/render/write-rendered.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { createClusterCa } from '#firmware-config/secrets/cluster-ca.js';
import { RQLITED } from '#test/support/store/test-rqlited.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';

const clock = new RealClock();
const DEADLINE_MS = 5000;
const DAY_MS = 86_400_000;
const GUARD = `${projectRoot}/dist/cluster/store/raft-guard-main.js`;
const ca = createClusterCa('test');

let site: Site;
let follower: NodeConfig;

function makeNode(t: TestContext, nodeId: string): NodeConfig {
  const folder = makeFolder(t);
  return parseNode({ version: 1, nodeId, paths: { config: folder, data: folder } });
}

function issue(node: NodeConfig, nowWallMs = clock.wallMs()): Promise<void> {
  return writeRendered(
    renderPki({
      site,
      dataKey: createDataKeyFile(),
      hostId: node.nodeId,
      ca,
      folder: pkiFolder(node),
      nowWallMs,
    }),
  );
}

function start(t: TestContext, program: string, args: readonly string[]): ChildProcessWithoutNullStreams {
  const child = spawn(program, args);
  const ended = once(child, 'exit');
  child.stdout.resume();
  t.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  return child;
}

function open(login: StoreLogin, nodeId = follower.nodeId): RqliteClient {
  return openStoreNode(getNode(site, nodeId), { site, login, clock });
}

/** Returns the HTTP status, or 0 if the connection was refused. Like an intruder, it accepts any server. */
function statusOf(route: string, tls: Partial<Credentials>, auth?: string): Promise<number> {
  const [method, path] = route.split(' ');
  const target = { host: getNode(site, follower.nodeId).address, port: site.ports.rqliteHttp, method, path };
  return new Promise((resolve) => {
    request({ ...target, ...tls, auth, agent: false, rejectUnauthorized: false }, (response) => {
      resolve(response.resume().statusCode ?? 0);
    })
      .on('error', () => {
        resolve(0);
      })
      .end(method === 'GET' ? undefined : '["SELECT 1"]');
  });
}

/** Asks the Raft port for the node's API address, which needs no password, like Raft's own messages. */
function answersOnRaftPort(tls: Partial<Credentials>): Promise<boolean> {
  const target = { host: getNode(site, follower.nodeId).address, port: site.ports.rqliteRaft };
  // The service byte, a length of 64 bits, and the command as a protocol buffer.
  const command = Buffer.from('0202000000000000000801', 'hex');
  return new Promise((resolve) => {
    const socket = connect({ ...target, ...tls, rejectUnauthorized: false }, () => socket.write(command));
    socket.on('error', () => undefined);
    socket.on('data', () => {
      resolve(true);
      socket.destroy();
    });
    socket.on('close', () => {
      resolve(false);
    });
  });
}

const ROUTES = [
  'POST /db/query',
  'POST /db/execute',
  'POST /db/request',
  'GET /db/backup',
  'POST /db/load',
  'POST /boot',
  'DELETE /remove',
  'GET /status',
  'GET /nodes',
  'GET /readyz',
  'GET /debug/vars',
  'GET /debug/pprof/cmdline',
];

async function findAllowed(tls: Partial<Credentials>, auth?: string): Promise<string> {
  const statuses = await Promise.all(ROUTES.map((route) => statusOf(route, tls, auth)));
  const allowed = ROUTES.filter((_route, index) => statuses[index] !== 0 && statuses[index] !== 401);
  return allowed.map((route) => route.replace(/.*\//, '')).join(' ');
}

async function authOf(user: StoreUser): Promise<string> {
  return `${user}:${await readFile(storeLogin(follower, user).password, 'utf8')}`;
}

spec('store security', { deadlineMs: 30_000 }, (it, before) => {
  before({ deadlineMs: 30_000 }, async (t) => {
    const example = parseSite(exampleSite());
    const port = await findFreePortRange(2);
    site = {
      ...example,
      nodes: example.nodes
        .slice(0, 2)
        .map((one, index) => ({ ...one, address: `127.0.0.${String(index + 1)}` })),
      ports: { ...example.ports, rqliteHttp: port, rqliteRaft: port + 1 },
      // With the production lease of 300 ms, a busy machine would cause an election in the middle of a test.
      raft: { ...example.raft, heartbeatTimeoutMs: 3000, electionTimeoutMs: 3000, leaderLeaseMs: 3000 },
    };
    const [a, b] = [makeNode(t, 'a'), makeNode(t, 'b')];
    for (const node of [a, b]) {
      await issue(node);
      start(t, process.execPath, [GUARD, ...raftGuardArguments(site, node)]).stderr.resume();
      start(t, RQLITED, ['-join-interval', '100ms', ...rqlitedArguments(site, node)]).stderr.resume();
    }
    const probes = [a, b].map((node) => open(storeLogin(node, 'node'), node.nodeId));
    for (const probe of probes)
      await waitFor('the store is ready', () => probe.isReady(500), { deadlineMs: 20_000 });
    follower = (await probes[0]?.raftStatus(DEADLINE_MS))?.leaderId === 'a' ? b : a;
    await open(storeLogin(follower, 'calls')).execute([['CREATE TABLE note (text TEXT)']], DEADLINE_MS);
  });

  it('refuses every request without a cluster certificate, even with a valid password', async () => {
    for (const tls of [{}, createTestCa()('admin.a')])
      assert.is(await findAllowed(tls, await authOf('admin')), '');
    const url = `http://${getNode(site, follower.nodeId).address}:${String(site.ports.rqliteHttp)}/db/backup`;
    assert.is((await fetch(url)).status, 400);
  });

  it('refuses every request with a cluster certificate but without a valid password', async () => {
    const tls = await readCredentials(pkiFiles(follower, 'recorder'));
    for (const auth of [undefined, 'admin:', 'admin:wrong', '*:'])
      assert.is(await findAllowed(tls, auth), '');
  });

  it('grants each service only its own kinds of request', async () => {
    const allowed = async (user: StoreUser): Promise<string> =>
      findAllowed(await readCredentials(pkiFiles(follower, user)), await authOf(user));
    for (const user of ['calls', 'business', 'recorder'] as const)
      assert.is(await allowed(user), 'query execute request');
    assert.is(await allowed('admin'), 'query execute request backup');
    assert.is(await allowed('node'), 'query execute request remove status nodes readyz vars cmdline');
    assert.is(await allowed('operator'), 'query backup status nodes readyz vars cmdline');
  });

  it('does not let the operator write through a query', async () => {
    const store = open(storeLogin(follower, 'operator'));
    for (const level of ['none', 'weak', 'strong'] as const)
      for (const sql of ["INSERT INTO note VALUES ('x')", "SELECT 1; INSERT INTO note VALUES ('x')"])
        await store.query([sql], level, DEADLINE_MS).catch(() => undefined);
    assert.equal(await store.query(['SELECT * FROM note'], 'strong', DEADLINE_MS), []);
    await assertRejects(store.execute([['DROP TABLE note']], DEADLINE_MS), /permission was refused/);
  });

  // Before 10.6, a login that may only read can write through ATTACH. Root can write to the database's file anyway.
  it('gives the only login that may not write to no service', () => {
    const users = JSON.parse(readFileSync(rqlitedFiles(follower).users, 'utf8')) as {
      username: string;
      perms: string[];
    }[];
    const readers = users.filter(({ perms }) => perms.includes('query') && !perms.includes('execute'));
    assert.equal(
      readers.map(({ username }) => username),
      ['operator'],
    );
    const services = JSON.stringify(planServices(site, follower));
    assert.match(services, 'admin-store-password');
    assert.not.match(services, 'operator-store-password');
  });

  // Before 10.6, rqlited streams a backup on its Raft port even after it has answered "unauthorized".
  it('accepts only the Raft certificate on the Raft port', async () => {
    assert.ok(await answersOnRaftPort(await readCredentials(rqlitedFiles(follower).raft)));
    assert.not.ok(await answersOnRaftPort({}));
    for (const service of ['recorder', 'store'] as const)
      assert.not.ok(await answersOnRaftPort(await readCredentials(pkiFiles(follower, service))), service);
  });

  it('cannot be joined without the Raft certificate and the password', async (t) => {
    const { raft, users } = rqlitedFiles(follower);
    const using = ({ cert, key }: Credentials): string[] => [
      '-node-no-verify',
      '-node-cert',
      cert,
      '-node-key',
      key,
    ];
    const password = ['-auth', users, '-join-as', 'join'];
    const port = String(site.ports.rqliteRaft);
    const join = [
      '-join-attempts',
      '1',
      '-join-interval',
      '1ms',
      '-join',
      `127.0.0.1:${port},127.0.0.2:${port}`,
    ];
    const intruders = [password, [...password, ...using(pkiFiles(follower, 'recorder'))], using(raft)];
    const logs = intruders.map((flags, index) => {
      const host = `127.0.0.${String(index + 3)}`;
      const addresses = [
        '-http-addr',
        `${host}:${String(site.ports.rqliteHttp)}`,
        '-raft-addr',
        `${host}:${port}`,
      ];
      return text(start(t, RQLITED, [...addresses, ...join, ...flags, makeFolder(t)]).stderr);
    });
    const [plain = '', recorder = '', anonymous = ''] = await Promise.all(logs);
    assert.match(plain, /failed to join cluster/);
    assert.match(recorder, /failed to join cluster/);
    assert.match(anonymous, /unauthorized/);
  });

  it("refuses a store that presents another node's certificate", async () => {
    const other = { id: 'd', address: getNode(site, follower.nodeId).address };
    const store = openStoreNode(other, { site, login: storeLogin(follower, 'node'), clock });
    await assertRejects(store.raftStatus(DEADLINE_MS), /store\.d.* not in the cert/);
  });

  it('names a missing or expired certificate, and uses a new one without a restart', async (t) => {
    const node = makeNode(t, 'a');
    const store = open(storeLogin(node, 'calls'));
    const read = (): Promise<unknown> => store.query(['SELECT * FROM note'], 'weak', DEADLINE_MS);
    await assertRejects(read(), /cannot load the cluster certificate or key .*ca\.pem/);
    await issue(node, clock.wallMs() - 900 * DAY_MS);
    await assertRejects(read(), /certificate of "calls" expired/);
    await issue(node);
    assert.equal(await read(), []);
  });
});
