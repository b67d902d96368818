/** Contract tests for the live-state records port, run against both the fake and real Redis. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { LIVE_RECORDS_VERSION, type LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import { RedisConnection } from '#cluster/live-state/redis-connection.js';
import { RedisLiveRecords } from '#cluster/live-state/redis-live-records.js';
import { FakeLiveRecords } from '#test/support/fakes/fake-live-records.js';
import { cpuTimeMs } from '#test/support/cpu-time.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

class Redis {
  readonly port: number;
  #child: ChildProcess | undefined;

  constructor(t: TestContext, port: number) {
    this.port = port;
    t.defer(() => this.kill());
  }

  start(): void {
    const args = ['--port', String(this.port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no'];
    this.#child = archiveOutput(spawn('redis-server', args), 'redis');
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  async kill(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
  }
}

async function openReal(t: TestContext): Promise<{ liveRecords: RedisLiveRecords; redis: Redis }> {
  const redis = new Redis(t, await findFreePortRange(1));
  redis.start();
  const records = new RedisLiveRecords({ host: '127.0.0.1', port: redis.port, clock, log });
  t.defer(() => records.close());
  await records.open();
  await waitFor('Redis is reachable', () => records.status().isReachable);
  return { liveRecords: records, redis };
}

const arrived = (records: LiveRecordsPort): Promise<unknown> =>
  waitFor('everything is written', () => records.status().unsent === 0 || notYet(records.status()));

const KINDS = {
  'in memory': (): Promise<LiveRecordsPort> => Promise.resolve(new FakeLiveRecords()),
  'in Redis': async (t: TestContext): Promise<LiveRecordsPort> => (await openReal(t)).liveRecords,
};

for (const [name, open] of Object.entries(KINDS)) {
  spec(`live-state records ${name}`, (it) => {
    it('return the latest value of each record, separately for each kind', async (t) => {
      const records = await open(t);
      for (let count = 0; count < 1000; count += 1) records.put('call', `c${String(count % 10)}`, { count });
      records.put('seat', 'c1', { seat: true });
      records.remove('call', 'c9');
      records.remove('call', 'never');
      await arrived(records);
      const calls = await records.all('call');
      assert.equal(
        [calls.size, calls.get('c0'), calls.get('c9')],
        [9, { count: 990, v: LIVE_RECORDS_VERSION }, undefined],
      );
      assert.equal(await records.all('seat'), new Map([['c1', { seat: true, v: LIVE_RECORDS_VERSION }]]));
      assert.equal(await records.all('queueEntry'), new Map());
    });
  });
}

spec('live-state records in a healthy Redis', (it) => {
  it('are flushed for the next process on a clean shutdown', async (t) => {
    const { liveRecords: records, redis } = await openReal(t);
    records.put('call', 'c1', { isAnswered: true });
    await records.close();
    const next = new RedisLiveRecords({ host: '127.0.0.1', port: redis.port, clock, log });
    t.defer(() => next.close());
    await next.open();
    assert.is((await next.all('call')).size, 1);
  });

  it('are batched, including those that change during a write', async (t) => {
    const { liveRecords: records, redis } = await openReal(t);
    const startMs = clock.monotonicMs();
    for (let count = 0; count < 1000; count += 1) {
      records.put('call', String(count), { count });
      await setImmediate();
    }
    await arrived(records);
    const writesMax = (clock.monotonicMs() - startMs) / 5;
    const other = new RedisConnection({ host: '127.0.0.1', port: redis.port, deadlineMs: 1000, clock, log });
    await other.open();
    const stats = await other.request('count', (client) => client.info('commandstats'));
    other.close();
    const writes = Number(/cmdstat_exec:calls=(\d+)/.exec(stats)?.[1]);
    assert.ok(writes > 0 && writes <= writesMax, `${String(writes)} of ${String(writesMax)}`);
  });
});

spec('live-state records in an unhealthy Redis', (it) => {
  it('are buffered while Redis hangs and written when it resumes', async (t) => {
    const { liveRecords: records, redis } = await openReal(t);
    redis.signal('SIGSTOP');
    const startMs = cpuTimeMs();
    for (let count = 0; count < 10_000; count += 1) records.put('call', String(count % 50), { count });
    assert.ok(cpuTimeMs() - startMs < 1000, 'writes do not block');
    assert.ok(records.status().unsent > 0);
    redis.signal('SIGCONT');
    await arrived(records);
    assert.is((await records.all('call')).size, 50);
  });

  it('are rewritten after Redis restarts empty', async (t) => {
    const { liveRecords: records, redis } = await openReal(t);
    records.put('seat', 's1', { state: 'ready' });
    await arrived(records);
    await redis.kill();
    await waitFor('Redis is reported unreachable', () => !records.status().isReachable);
    records.put('seat', 's2', { state: 'ready' });
    redis.start();
    await waitFor('Redis has both records', async () => (await records.all('seat')).size === 2);
  });

  it('are skipped when corrupt', async (t) => {
    const { liveRecords: records, redis } = await openReal(t);
    records.put('seat', 's1', { state: 'ready' });
    await arrived(records);
    const other = new RedisConnection({ host: '127.0.0.1', port: redis.port, deadlineMs: 1000, clock, log });
    await other.open();
    await other.request('store', (client) => client.hSet('records/seat', 's2', '{"half'));
    other.close();
    assert.equal([...(await records.all('seat')).keys()], ['s1']);
  });
});
