import { mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import type { DaemonHealth } from '#cluster/contracts/node-service.js';
import {
  HealthMonitor,
  keepalivedProbe,
  listenerProbe,
  probeDaemon,
  rtpengineProbe,
} from '#cluster/health/daemon-probe.js';
import { describeNode, writeNodeReport } from '#cluster/health/node-report.js';
import { parseRedisInfo } from '#cluster/live-state/redis-probe.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder, removeAtEnd } from '#test/support/store/make-folder.js';

const clock = new RealClock();
const up = { name: 'rqlited', state: 'up', detail: 'leader, term 3' } as const;
const held = { address: '10.77.0.11', isHeld: true };
const free = { address: '10.77.0.12', isHeld: false };

spec('node report', (it) => {
  it('summarises the worst problem first', () => {
    const down = { name: 'rtpengine', state: 'down', detail: 'no answer' } as const;
    const starting = { name: 'redis-partner', state: 'starting', detail: 'cannot reach 10.77.0.2' } as const;
    assert.is(describeNode([up], [held, free]), 'holds 10.77.0.11; all services are up');
    assert.is(describeNode([up], []), 'holds no service address; all services are up');
    assert.is(describeNode([up, starting], [held]), 'holds 10.77.0.11; redis-partner cannot reach 10.77.0.2');
    assert.is(describeNode([down, starting], [held]), 'holds 10.77.0.11; down: rtpengine');
    assert.is(describeNode([up], [held], ['heartbeat path lost']), 'holds 10.77.0.11; heartbeat path lost');
  });

  it('replaces the previous report atomically', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    removeAtEnd(t, folder);
    const path = join(folder, 'status.json');
    const report = {
      summary: 'one',
      daemons: [up],
      serviceAddresses: [held],
      voters: [],
      isolatedSinceWallMs: null,
      isFenced: false,
    };
    writeNodeReport(path, report);
    writeNodeReport(path, { ...report, summary: 'two' });
    assert.equal(JSON.parse(await readFile(path, 'utf8')), { ...report, summary: 'two' });
    assert.equal(await readdir(folder), ['status.json']);
  });

  it('reports a daemon as down if it never responds or truncates its response', async (t) => {
    const never = new Promise<never>(() => undefined);
    const hanging = await probeDaemon({ name: 'x', ask: () => never }, clock);
    assert.equal(hanging, { name: 'x', state: 'down', detail: 'not responding', isSilent: true });
    // Incoming bytes keep the socket from being idle, so its own timeout would never fire.
    const server = createServer((socket) => {
      socket.write('HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n');
      setTimeout(() => socket.destroy(), 50);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    t.defer(() => void server.close());
    const { port } = server.address() as AddressInfo;
    const broken = await probeDaemon(rtpengineProbe(port), clock);
    assert.is(broken.state, 'down');
  });

  it('reports a listening process as up, and as gone only if the connection is refused', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    removeAtEnd(t, folder);
    const path = join(folder, 'admin.sock');
    const poll = (): Promise<DaemonHealth> => probeDaemon(listenerProbe('calls', { path }), clock);
    const gone = { name: 'calls', state: 'down', detail: 'process not running' };
    assert.equal(await poll(), gone);
    const server = createServer().listen(path);
    await once(server, 'listening');
    t.defer(() => void server.close());
    assert.equal(await poll(), { name: 'calls', state: 'up', detail: 'running' });
    const noFolder = await probeDaemon(listenerProbe('calls', { path: join(path, 'x') }), clock);
    assert.ok(noFolder.isSilent, noFolder.detail);
  });

  it('reports a failed probe as down with its reason, without throwing', async () => {
    const health = await probeDaemon(
      { name: 'x', ask: () => Promise.reject(new Error('gone\nfor good')) },
      clock,
    );
    assert.equal(health, { name: 'x', state: 'down', detail: 'gone' });
    const watch = new HealthMonitor(
      [rtpengineProbe(1), keepalivedProbe({ pid: '/nonexistent', verdict: '/nonexistent' })],
      clock,
    );
    assert.equal(watch.last, []);
    await watch.check();
    assert.equal(
      watch.last.map(({ name, state }) => `${name} ${state}`),
      ['rtpengine down', 'keepalived down'],
    );
  });

  it('gives the reason why keepalived was prevented from starting', async (t) => {
    const folder = makeFolder(t);
    const files = { pid: `${folder}/pid`, verdict: `${folder}/verdict` };
    await writeFile(files.pid, String(process.pid));
    assert.is((await probeDaemon(keepalivedProbe(files), clock)).state, 'up');
    await writeFile(files.verdict, '');
    assert.is((await probeDaemon(keepalivedProbe(files), clock)).state, 'up');
    await writeFile(files.verdict, 'refused: x');
    assert.equal(await probeDaemon(keepalivedProbe(files), clock), {
      name: 'keepalived',
      state: 'down',
      detail: 'refused: x',
    });
  });

  it('reports keepalived as down if its PID file holds no PID', async (t) => {
    const folder = makeFolder(t);
    const files = { pid: `${folder}/pid`, verdict: `${folder}/verdict` };
    for (const content of ['', '\n', 'self']) {
      await writeFile(files.pid, content);
      assert.is((await probeDaemon(keepalivedProbe(files), clock)).state, 'down', JSON.stringify(content));
    }
  });

  it("keeps the time at which a daemon's state began until the state changes", async () => {
    const fake = new FakeClock({ wallMs: 60_000 });
    let answer: Omit<DaemonHealth, 'name'> = { state: 'starting', detail: 'x', sinceWallMs: 48_000 };
    const watch = new HealthMonitor([{ name: 'x', ask: () => Promise.resolve(answer) }], fake);
    const sinceOf = async (next: Omit<DaemonHealth, 'name'>): Promise<number | undefined> => {
      answer = next;
      await watch.check();
      await fake.advance(1000);
      return watch.last[0]?.sinceWallMs;
    };
    assert.is(await sinceOf(answer), 48_000);
    assert.is(await sinceOf({ state: 'starting', detail: 'y', sinceWallMs: 48_900 }), 48_000);
    assert.is(await sinceOf({ state: 'up', detail: 'z' }), 62_000);
    assert.is(await sinceOf({ state: 'up', detail: 'z' }), 62_000);
  });

  it('parses the fields of Redis INFO', () => {
    const info = parseRedisInfo('# Replication\r\nrole:slave\r\nmaster_link_status:up\r\n');
    assert.is(info.get('role'), 'slave');
    assert.is(info.get('master_link_status'), 'up');
  });
});
