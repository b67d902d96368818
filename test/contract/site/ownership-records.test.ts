/** Contract tests for the ownership records port, run against both the fake and real Redis. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { RedisOwnershipRecords } from '#cluster/live-state/redis-ownership-records.js';
import type { OwnershipRecordsPort } from '#cluster/ownership/ownership-records-port.js';
import { FakeOwnershipRecords } from '#test/support/fakes/fake-ownership-records.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { archiveOutput } from '#test/support/daemon-logs.js';
import { findFreePortRange } from '#test/support/free-port.js';

/** The ports of two nodes, with functions that kill the first node's Redis and restart it empty. */
interface Pair {
  readonly a: OwnershipRecordsPort;
  readonly b: OwnershipRecordsPort;
  readonly endOwnOfA: () => Promise<void>;
  readonly beginOwnOfA: () => Promise<void>;
}

function openFakes(): Promise<Pair> {
  const [a, b] = FakeOwnershipRecords.pair();
  return Promise.resolve({
    a,
    b,
    endOwnOfA: () => {
      a.setUnavailable(true);
      return Promise.resolve();
    },
    beginOwnOfA: () => {
      a.setUnavailable(false);
      a.restartEmpty();
      return Promise.resolve();
    },
  });
}

const clock = new RealClock();
const log = openLog({ name: 'test', level: 'silent' });

/** Starts four Redis instances on loopback: each node's primary and its replica of the other. */
async function openRedis(
  t: TestContext,
): Promise<Pair & { readonly a: RedisOwnershipRecords; readonly hangOwnOfA: () => () => void }> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
  t.defer(() => rm(folder, { recursive: true, force: true }));
  const base = await findFreePortRange(4);
  const children = new Map<number, ChildProcess>();
  const begin = (port: number, of?: number): (() => Promise<void>) => {
    const replica = of === undefined ? [] : ['--replicaof', '127.0.0.1', String(of)];
    const args = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--dir', folder];
    const child = archiveOutput(
      spawn('redis-server', [...args, '--repl-diskless-sync-delay', '0', ...replica]),
      'redis',
    );
    const end = async (): Promise<void> => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const ended = once(child, 'exit');
      child.kill('SIGKILL');
      await ended;
    };
    t.defer(end);
    children.set(port, child);
    return end;
  };
  const [ownA, ownB, replicaAtA, replicaAtB] = [base, base + 1, base + 2, base + 3];
  let endOwnOfA = begin(ownA);
  begin(ownB);
  begin(replicaAtA, ownB);
  begin(replicaAtB, ownA);
  const open = async (ownPort: number, partnerPort: number): Promise<RedisOwnershipRecords> => {
    const host = '127.0.0.1';
    const endpoints = { own: { host, port: ownPort }, partner: { host, port: partnerPort } };
    const records = new RedisOwnershipRecords({ ...endpoints, clock, log });
    await records.open();
    t.defer(() => {
      records.close();
    });
    return records;
  };
  return {
    a: await open(ownA, replicaAtA),
    b: await open(ownB, replicaAtB),
    hangOwnOfA: () => {
      children.get(ownA)?.kill('SIGSTOP');
      return () => children.get(ownA)?.kill('SIGCONT');
    },
    endOwnOfA: () => endOwnOfA(),
    beginOwnOfA: () => {
      endOwnOfA = begin(ownA);
      return Promise.resolve();
    },
  };
}

const IMPLEMENTATIONS = [
  ['fake', openFakes],
  ['Redis', openRedis],
] as const;

for (const [name, open] of IMPLEMENTATIONS) {
  spec(`ownership records: ${name}`, { deadlineMs: 20_000 }, (it) => {
    it('stores published records on their node and makes them readable by the partner', async (t) => {
      const { a, b } = await open(t);
      await waitFor('a can write', () => a.publish(new Map([['a', 'first']])).then(() => true));
      await waitFor('b reads it', async () => {
        const seen = await b.readPartner();
        return seen.get('a') === 'first' || notYet([...seen]);
      });
      assert.is((await a.readOwn()).get('a'), 'first');
      assert.is((await b.readOwn()).size, 0);
      await a.publish(new Map([['a', 'second']]));
      await a.publish(new Map([['b', 'other']]));
      await waitFor('b reads the newer one', async () => {
        const seen = await b.readPartner();
        return (seen.get('a') === 'second' && seen.get('b') === 'other') || notYet([...seen]);
      });
    });

    it('fails quickly while Redis is down, and recovers automatically', async (t) => {
      const { a, b, endOwnOfA, beginOwnOfA } = await open(t);
      await waitFor('a can write', () => a.publish(new Map([['a', 'first']])).then(() => true));
      await endOwnOfA();
      await assertRejects(a.publish(new Map([['a', 'second']])), /live state/);
      await assertRejects(a.readOwn(), /live state/);
      await b.readOwn();
      await beginOwnOfA();
      await waitFor('a can write again', () => a.publish(new Map([['a', 'third']])).then(() => true));
    });
  });
}

spec('a node that resumes after a stall', { deadlineMs: 20_000 }, (it) => {
  it('learns which addresses the partner has taken meanwhile', async (t) => {
    const { a, b } = await openRedis(t);
    const claim = (generation: number, holder: string, isHeld: boolean): string =>
      JSON.stringify({ generation, holder, isHeld });
    const ours = new Map([
      ['a', claim(3, 'a', true)],
      ['b', claim(2, 'b', false)],
    ]);
    await waitFor('a can write', () => a.publish(ours).then(() => true));
    assert.equal(await a.findTaken(), []);
    const theirs = new Map([
      ['a', claim(4, 'b', true)],
      ['b', claim(2, 'b', true)],
    ]);
    await waitFor('b can write', () => b.publish(theirs).then(() => true));
    await waitFor('a sees the takeover', async () => {
      const taken = await a.findTaken();
      return taken.join() === 'a' || notYet(taken);
    });
  });
});

spec('Redis connection', { deadlineMs: 20_000 }, (it) => {
  it('is recreated after three timeouts and works again', async (t) => {
    const { a, hangOwnOfA } = await openRedis(t);
    await waitFor('a can write', () => a.publish(new Map([['a', 'first']])).then(() => true));
    const resume = hangOwnOfA();
    for (let count = 0; count < 4; count += 1) {
      await assertRejects(a.publish(new Map([['a', 'lost']])), /live state/);
    }
    resume();
    await waitFor('a can write again', () => a.publish(new Map([['a', 'second']])).then(() => true));
    assert.is((await a.readOwn()).get('a'), 'second');
  });
});
