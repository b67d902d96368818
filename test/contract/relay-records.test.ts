/** What makes the partner's relay learn of a call again, with a real Redis. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { RealClock } from '../../cluster/base/clock.js';
import { openLog } from '../../cluster/base/log.js';
import { RedisConnection } from '../../cluster/live-state/redis-connection.js';
import { RelayRecords } from '../../cluster/live-state/relay-records.js';
import { assert, spec, type TestContext } from '../support/spec.js';
import { notYet, waitFor } from '../support/wait.js';
import { archiveOutput } from '../support/daemon-logs.js';
import { findFreePortRange } from '../support/free-port.js';

const DATABASE = 2;

interface Place {
  readonly records: RelayRecords;
  /** Calls that the relay has written, as the records tell it. */
  readonly written: string[];
  readonly writer: RedisConnection;
  /** Changes that the partner's relay would hear of. */
  readonly heard: string[];
}

async function open(t: TestContext): Promise<Place> {
  const port = await findFreePortRange(1);
  const words = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--notify-keyspace-events'];
  const redis = archiveOutput(spawn('redis-server', [...words, 'KEA']), 'redis');
  t.defer(async () => {
    redis.kill('SIGKILL');
    await once(redis, 'exit');
  });
  const place = { host: '127.0.0.1', port, database: DATABASE, clock: new RealClock() };
  const options = { ...place, log: openLog({ name: 'test', level: 'silent' }) };
  const [written, heard]: [string[], string[]] = [[], []];
  const records = new RelayRecords({ ...options, onWritten: (id) => void written.push(id) });
  const writer = new RedisConnection({ ...options, deadlineMs: 2000 });
  const reader = new RedisConnection({ ...options, deadlineMs: 2000 });
  t.defer(() => {
    for (const one of [records, writer, reader]) one.close();
  });
  await Promise.all([records.open(), writer.open(), reader.open()]);
  await waitFor('redis takes a call, and it is heard', async () => {
    await writer.ask('set', (client) => client.set('call-1', '{"json":1}'));
    return written.length > 0 || notYet('nothing heard');
  });
  await reader.ask('listen', (client) =>
    client.pSubscribe(`__keyspace@${String(DATABASE)}__:*`, (event, channel) => {
      heard.push(`${channel.replace(/^.*:/, '')} ${event}`);
    }),
  );
  written.length = 0;
  return { records, written, writer, heard };
}

spec('records of the relay', (it) => {
  it('are told again as they are, and none is made that was not there', async (t) => {
    const { records, heard } = await open(t);
    assert.is(await records.tellAgain(['call-1', 'call-2']), 1);
    await waitFor('the event is heard', () => heard.length > 0 || notYet('nothing heard'));
    assert.equal(heard, ['call-1 setrange']);
    assert.equal([...(await records.read(['call-1', 'call-2']))], [['call-1', '{"json":1}']]);
  });

  it('are told to the relay beside a replica, which takes no writes', async (t) => {
    const { records, writer, heard } = await open(t);
    await writer.ask('become a replica', (client) => client.sendCommand(['REPLICAOF', '127.0.0.1', '1']));
    assert.equal([await records.tellHere('call-2'), await records.tellHere('call-1')], [false, true]);
    await waitFor('the event is heard', () => heard.length > 0 || notYet('nothing heard'));
    assert.equal(heard, ['call-1 set']);
  });

  it('are completed as they were read, which is not told as written by the relay', async (t) => {
    const { records, written, writer, heard } = await open(t);
    await records.complete('call-1', '{"json":1}', ',"more":[2]');
    await records.complete('call-1', '{"json":1}', ',"more":[3]');
    await records.complete('call-2', '{"json":1}', ',"more":[4]');
    assert.equal([...(await records.read(['call-1', 'call-2']))], [['call-1', '{"json":1,"more":[2]}']]);
    await writer.ask('set', (client) => client.set('call-3', '{}'));
    await waitFor('both hear the relay', () => (written.length > 0 && heard.length > 1) || notYet(heard));
    assert.equal([written, heard], [['call-3'], ['call-1 setrange', 'call-3 set']]);
  });
});
