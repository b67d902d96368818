/** Tests how the partner's rtpengine is notified of calls, with a real Redis. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { RedisConnection } from '#cluster/live-state/redis-connection.js';
import { RelayRecords } from '#cluster/live-state/relay-records.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';

const DATABASE = 2;

interface Fixture {
  readonly records: RelayRecords;
  /** Call IDs reported through `onWritten`. */
  readonly written: string[];
  readonly writer: RedisConnection;
  /** Keyspace notifications that the partner's rtpengine would receive. */
  readonly heard: string[];
}

async function open(t: TestContext): Promise<Fixture> {
  const port = await findFreePortRange(1);
  const args = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--notify-keyspace-events'];
  const redis = archiveOutput(spawn('redis-server', [...args, 'KEA']), 'redis');
  t.defer(async () => {
    redis.kill('SIGKILL');
    await once(redis, 'exit');
  });
  const endpoint = { host: '127.0.0.1', port, database: DATABASE, clock: new RealClock() };
  const options = { ...endpoint, log: openLog({ name: 'test', level: 'silent' }) };
  const [written, heard]: [string[], string[]] = [[], []];
  const records = new RelayRecords({ ...options, onWritten: (id) => void written.push(id) });
  const writer = new RedisConnection({ ...options, deadlineMs: 2000 });
  const reader = new RedisConnection({ ...options, deadlineMs: 2000 });
  t.defer(() => {
    for (const one of [records, writer, reader]) one.close();
  });
  await Promise.all([records.open(), writer.open(), reader.open()]);
  await waitFor('Redis accepts a call record and the write is reported', async () => {
    await writer.request('set', (client) => client.set('call-1', '{"json":1}'));
    return written.length > 0 || notYet('nothing heard');
  });
  await reader.request('listen', (client) =>
    client.pSubscribe(`__keyspace@${String(DATABASE)}__:*`, (event, channel) => {
      heard.push(`${channel.replace(/^.*:/, '')} ${event}`);
    }),
  );
  written.length = 0;
  return { records, written, writer, heard };
}

spec('rtpengine call records', (it) => {
  it('are notified again unchanged, without creating missing records', async (t) => {
    const { records, heard } = await open(t);
    assert.is(await records.renotify(['call-1', 'call-2']), 1);
    await waitFor('the notification arrives', () => heard.length > 0 || notYet('nothing heard'));
    assert.equal(heard, ['call-1 setrange']);
    assert.equal([...(await records.read(['call-1', 'call-2']))], [['call-1', '{"json":1}']]);
  });

  it('are notified to the local rtpengine on a read-only replica', async (t) => {
    const { records, writer, heard } = await open(t);
    await writer.request('become a replica', (client) => client.sendCommand(['REPLICAOF', '127.0.0.1', '1']));
    assert.equal([await records.notifyLocal('call-2'), await records.notifyLocal('call-1')], [false, true]);
    await waitFor('the notification arrives', () => heard.length > 0 || notYet('nothing heard'));
    assert.equal(heard, ['call-1 set']);
  });

  it('are completed only if unchanged since the read, without being reported as rtpengine writes', async (t) => {
    const { records, written, writer, heard } = await open(t);
    await records.complete('call-1', '{"json":1}', ',"more":[2]');
    await records.complete('call-1', '{"json":1}', ',"more":[3]');
    await records.complete('call-2', '{"json":1}', ',"more":[4]');
    assert.equal([...(await records.read(['call-1', 'call-2']))], [['call-1', '{"json":1,"more":[2]}']]);
    await writer.request('set', (client) => client.set('call-3', '{}'));
    await waitFor(
      "both listeners see rtpengine's write",
      () => (written.length > 0 && heard.length > 1) || notYet(heard),
    );
    assert.equal([written, heard], [['call-3'], ['call-1 setrange', 'call-3 set']]);
  });
});
