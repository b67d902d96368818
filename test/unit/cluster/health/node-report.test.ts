import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock } from '../../../../cluster/base/clock.js';
import {
  HealthWatch,
  keepalivedProbe,
  listenerProbe,
  probeDaemon,
  rtpengineProbe,
  type DaemonHealth,
} from '../../../../cluster/health/daemon-probe.js';
import { describeNode, writeNodeReport } from '../../../../cluster/health/node-report.js';
import { parseRedisInfo } from '../../../../cluster/live-state/redis-probe.js';
import { assert, spec } from '../../../support/spec.js';
import { makeFolder } from '../../../support/store/make-folder.js';

const clock = new RealClock();
const up = { name: 'rqlited', state: 'up', detail: 'leader, term 3' } as const;
const held = { address: '10.77.0.11', isHeld: true };
const free = { address: '10.77.0.12', isHeld: false };

spec('node report', (it) => {
  it('the sentence has the worst news', () => {
    const down = { name: 'rtpengine', state: 'down', detail: 'no answer' } as const;
    const starting = { name: 'redis-partner', state: 'starting', detail: 'cannot reach 10.77.0.2' } as const;
    assert.is(describeNode([up], [held, free]), 'holds 10.77.0.11; every daemon answers');
    assert.is(describeNode([up], []), 'holds no service address; every daemon answers');
    assert.is(describeNode([up, starting], [held]), 'holds 10.77.0.11; redis-partner cannot reach 10.77.0.2');
    assert.is(describeNode([down, starting], [held]), 'holds 10.77.0.11; down: rtpengine');
    assert.is(describeNode([up], [held], ['heartbeat path lost']), 'holds 10.77.0.11; heartbeat path lost');
  });

  it('a report replaces the one before as a whole', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(folder, { recursive: true }));
    const path = join(folder, 'status.json');
    const report = {
      sentence: 'one',
      daemons: [up],
      serviceAddresses: [held],
      voters: [],
      islandSinceWallMs: null,
      isFenced: false,
    };
    await writeNodeReport(path, report);
    await writeNodeReport(path, { ...report, sentence: 'two' });
    assert.equal(JSON.parse(await readFile(path, 'utf8')), { ...report, sentence: 'two' });
    assert.equal(await readdir(folder), ['status.json']);
  });

  it('a daemon that takes a question and never answers, or breaks off, is down', async (t) => {
    const never = new Promise<never>(() => undefined);
    const hanging = await probeDaemon({ name: 'x', ask: () => never }, clock);
    assert.equal(hanging, { name: 'x', state: 'down', detail: 'gives no answer', isSilent: true });
    // Bytes that go on coming keep a socket from being idle: its own timeout would never come.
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

  it('a process that listens is there, however busy it is, and only a refusal says that it is gone', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(folder, { recursive: true }));
    const path = join(folder, 'admin.sock');
    const look = (): Promise<DaemonHealth> => probeDaemon(listenerProbe('calls', { path }), clock);
    const gone = { name: 'calls', state: 'down', detail: 'its process is gone' };
    assert.equal(await look(), gone);
    const server = createServer().listen(path);
    await once(server, 'listening');
    t.defer(() => void server.close());
    assert.equal(await look(), { name: 'calls', state: 'up', detail: 'runs' });
    const noFolder = await probeDaemon(listenerProbe('calls', { path: join(path, 'x') }), clock);
    assert.ok(noFolder.isSilent, noFolder.detail);
  });

  it('a daemon that does not answer is down with the reason, never an exception', async () => {
    const health = await probeDaemon(
      { name: 'x', ask: () => Promise.reject(new Error('gone\nfor good')) },
      clock,
    );
    assert.equal(health, { name: 'x', state: 'down', detail: 'gone' });
    const watch = new HealthWatch(
      [rtpengineProbe(1), keepalivedProbe({ pid: '/nonexistent', verdict: '/nonexistent' })],
      clock,
    );
    assert.equal(watch.last, []);
    await watch.look();
    assert.equal(
      watch.last.map(({ name, state }) => `${name} ${state}`),
      ['rtpengine down', 'keepalived down'],
    );
  });

  it('a keepalived that must not start says why', async (t) => {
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

  it('a daemon is in its state since that began, whatever it says of itself meanwhile', async () => {
    const fake = new FakeClock({ wallMs: 60_000 });
    let answer: Omit<DaemonHealth, 'name'> = { state: 'starting', detail: 'x', sinceWallMs: 48_000 };
    const watch = new HealthWatch([{ name: 'x', ask: () => Promise.resolve(answer) }], fake);
    const sinceOf = async (next: Omit<DaemonHealth, 'name'>): Promise<number | undefined> => {
      answer = next;
      await watch.look();
      await fake.advance(1000);
      return watch.last[0]?.sinceWallMs;
    };
    assert.is(await sinceOf(answer), 48_000);
    assert.is(await sinceOf({ state: 'starting', detail: 'y', sinceWallMs: 48_900 }), 48_000);
    assert.is(await sinceOf({ state: 'up', detail: 'z' }), 62_000);
    assert.is(await sinceOf({ state: 'up', detail: 'z' }), 62_000);
  });

  it("the fields of redis's INFO are read", () => {
    const info = parseRedisInfo('# Replication\r\nrole:slave\r\nmaster_link_status:up\r\n');
    assert.is(info.get('role'), 'slave');
    assert.is(info.get('master_link_status'), 'up');
  });
});
