/** Contract tests for the SIP engine's continuity port, run against both the fake and real Redis. */
import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ReplicaGuard } from '#cluster/live-state/retained-replica.js';
import { RedisConnection } from '#cluster/live-state/redis-connection.js';
import { RedisContinuity } from '#cluster/live-state/redis-continuity.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import {
  clock,
  log,
  type Pair,
  openFakes,
  TestRedis,
  openRedis,
  queuePositionsOf,
  whenState,
  readAsObject,
  whenPartnerReads,
} from '#test/support/continuity-pair.js';
import { findFreePortRange } from '#test/support/free-port.js';

const IMPLEMENTATIONS: readonly (readonly [string, (t: TestContext) => Promise<Pair>])[] = [
  ['fake', openFakes],
  ['Redis', openRedis],
];

for (const [name, open] of IMPLEMENTATIONS) {
  spec(`continuity: ${name}`, { deadlineMs: 30_000 }, (it) => {
    it('makes acknowledged records readable by the partner', async (t) => {
      const { a, b } = await open(t);
      await whenState(a, 'paired');
      for (let count = 0; count < 50; count += 1) {
        // On a busy machine the replica can miss its 30 ms, and the port then rightly promises nothing.
        await waitFor('the record is acknowledged', async () => {
          a.put('a1', 'dialog-1', `revision ${String(count)}`);
          return (await a.whenHeld(5_000)) === 'ack';
        });
        assert.equal(await readAsObject(b.readPartner('a1')), { 'dialog-1': `revision ${String(count)}` });
      }
    });

    it('keeps the last change of each record, separately for each address', async (t) => {
      const { a, b } = await open(t);
      await whenState(a, 'paired');
      a.put('a1', 'x', 'first');
      a.put('a1', 'gone', 'first');
      a.put('a2', 'x', 'other');
      a.put('a1', 'x', 'second');
      a.remove('a1', 'gone');
      a.remove('a1', 'never was');
      a.remove('a1', 'back');
      a.put('a1', 'back', 'third');
      assert.is(await a.whenHeld(5_000), 'ack');
      assert.equal(await readAsObject(b.readPartner('a1')), { x: 'second', back: 'third' });
      assert.equal(await readAsObject(b.readPartner('a2')), { x: 'other' });
      assert.equal(await readAsObject(b.readPartner('a3')), {});
      assert.equal(await readAsObject(a.readOwn('a1')), { x: 'second', back: 'third' });
    });

    it('never shows the partner a change without the earlier ones', async (t) => {
      const { a, b } = await open(t);
      await whenState(a, 'paired');
      const progress = { isOver: false };
      const writing = (async () => {
        for (let count = 1; count <= 300; count += 1) {
          a.put('a1', 'earlier', String(count));
          for (let filler = 0; filler < 5; filler += 1)
            a.put('a1', `filler-${String(filler)}`, String(count));
          a.put('a1', 'later', String(count));
          if (count % 3 === 0) await a.whenHeld(5_000);
        }
        progress.isOver = true;
      })();
      while (!progress.isOver) {
        // Yield to the timers, because the fake responds within the same event loop turn.
        await clock.sleep(0);
        const { earlier = '0', later = '0' } = await readAsObject(b.readPartner('a1'));
        assert.ok(Number(earlier) >= Number(later), `${earlier} is older than ${later}`);
      }
      await writing;
      await whenPartnerReads(b, {
        earlier: '300',
        later: '300',
        ...Object.fromEntries([0, 1, 2, 3, 4].map((filler) => [`filler-${String(filler)}`, '300'])),
      });
    });

    it('lets the partner read the records of a node whose Redis is down', async (t) => {
      const { a, b, endOwnOfA } = await open(t);
      await whenState(a, 'paired');
      a.put('a1', 'dialog-1', 'kept');
      assert.is(await a.whenHeld(5_000), 'ack');
      await endOwnOfA();
      assert.equal(await readAsObject(b.readPartner('a1')), { 'dialog-1': 'kept' });
      await whenState(a, 'unavailable');
      a.put('a1', 'dialog-2', 'cannot be written');
      assert.is(await a.whenHeld(5_000), 'alone');
      await assertRejects(a.readOwn('a1'), /live state/);
    });

    it('requests all records again after Redis restarts empty', async (t) => {
      const { a, b, restartOwnOfAEmpty } = await open(t);
      await whenState(a, 'paired');
      let resets = 0;
      a.onReset(() => {
        resets += 1;
        a.put('a1', 'dialog-1', 'again');
        a.put('a1', 'dialog-2', 'again');
      });
      a.put('a1', 'dialog-1', 'once');
      a.put('a1', 'dialog-2', 'once');
      assert.is(await a.whenHeld(5_000), 'ack');
      await restartOwnOfAEmpty();
      await waitFor('all records are requested again', () => resets === 1 || notYet(resets));
      await whenPartnerReads(b, { 'dialog-1': 'again', 'dialog-2': 'again' });
      await whenState(a, 'paired');
      assert.is(resets, 1);
    });
  });
}

spec('continuity: changes that no call waits for', { deadlineMs: 30_000 }, (it) => {
  /** Flushes microtasks without letting a timer fire. */
  const moment = async (): Promise<void> => {
    for (let count = 0; count < 10; count += 1) await Promise.resolve();
  };

  it('batches writes, but sends a removal immediately', async (t) => {
    const { a, b } = await openRedis(t);
    await whenState(a, 'paired');
    const before = a.counters().exchanges;
    a.put('a1', 'dialog-1', 'kept');
    await moment();
    a.put('a1', 'dialog-2', 'kept');
    await moment();
    assert.is(a.counters().exchanges, before);
    await whenPartnerReads(b, { 'dialog-1': 'kept', 'dialog-2': 'kept' });
    assert.is(a.counters().exchanges, before + 1);
    a.remove('a1', 'dialog-1');
    await moment();
    assert.is(a.counters().exchanges, before + 2);
  });

  it('flushes pending writes on close', async (t) => {
    const { b, ownOfA, replicaOfA } = await openRedis(t);
    const a = new RedisContinuity({ ...queuePositionsOf(ownOfA.port, replicaOfA.port), clock, log });
    await a.open();
    await whenState(a, 'paired');
    a.put('a1', 'dialog-1', 'kept');
    await a.close();
    await whenPartnerReads(b, { 'dialog-1': 'kept' });
  });
});

spec('continuity: restarted local Redis', { deadlineMs: 30_000 }, (it) => {
  it('removes records deleted during the outage, although the Redis log restores them', async (t) => {
    const own = ['--appendonly', 'yes', '--appendfsync', 'no'];
    const { a, b, ownOfA } = await openRedis(t, { own });
    await whenState(a, 'paired');
    a.onReset(() => {
      a.put('a1', 'still active', 'again');
    });
    a.put('a1', 'still active', 'once');
    a.put('a1', 'ends meanwhile', 'once');
    a.put('a2', 'all end', 'once');
    assert.is(await a.whenHeld(5_000), 'ack');
    await ownOfA.end();
    await whenState(a, 'unavailable');
    a.remove('a1', 'ends meanwhile');
    a.remove('a2', 'all end');
    ownOfA.begin();
    await whenPartnerReads(b, { 'still active': 'again' });
    assert.equal(await b.readPartner('a2'), []);
  });

  it('detects the restart even if nothing was written meanwhile', async (t) => {
    const { a, restartOwnOfAEmpty } = await openRedis(t);
    await whenState(a, 'paired');
    const resets: string[] = [];
    a.onReset(() => {
      resets.push('first');
      throw new Error('listener failure');
    });
    a.onReset(() => resets.push('second'));
    await restartOwnOfAEmpty();
    await waitFor('both listeners were called', () => resets.length === 2 || notYet(resets));
  });
});

spec('continuity: secured Redis', { deadlineMs: 30_000 }, (it) => {
  it('authenticates with a password', async (t) => {
    const password = 'only for this test';
    const own = ['--requirepass', password];
    const replica = ['--requirepass', password, '--masterauth', password];
    const { a, b } = await openRedis(t, { own, replica, continuity: { access: { password } } });
    await whenState(a, 'paired');
    a.put('a1', 'dialog-1', 'kept');
    assert.is(await a.whenHeld(5_000), 'ack');
    assert.equal(await readAsObject(b.readPartner('a1')), { 'dialog-1': 'kept' });
  });

  it('connects over TLS', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(folder, { recursive: true, force: true }));
    const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')];
    const newCert = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
    const names = ['-subj', '/CN=live-state', '-addext', 'subjectAltName=IP:127.0.0.1'];
    execFileSync('openssl', [...newCert, ...names, '-keyout', key, '-out', cert], { stdio: 'ignore' });
    const files = ['--tls-cert-file', cert, '--tls-key-file', key, '--tls-ca-cert-file', cert];
    const port = await findFreePortRange(1);
    const args = [...files, '--tls-port', String(port), '--tls-auth-clients', 'no'];
    const redis = new TestRedis(0, folder, args);
    redis.begin();
    t.defer(() => redis.end());
    const access = { tls: { ca: await readFile(cert, 'utf8') } };
    const continuity = new RedisContinuity({ own: { host: '127.0.0.1', port }, access, clock, log });
    t.defer(() => continuity.close());
    await continuity.open();
    await whenState(continuity, 'alone');
    continuity.put('a1', 'dialog-1', 'kept');
    await waitFor('the record is written', async () => (await continuity.readOwn('a1')).length === 1);
    assert.equal(await continuity.readPartner('a1'), []);
  });
});

spec('replica of a failed partner', { deadlineMs: 30_000 }, (it) => {
  it("is not wiped by a resync before the partner's calls are adopted (rule 11)", async (t) => {
    const password = 'only for this test';
    const locked = ['--requirepass', password];
    const replica = [...locked, '--masterauth', password];
    const pair = await openRedis(t, { own: locked, replica, continuity: { access: { password } } });
    await whenState(pair.a, 'paired');

    const folder = await mkdtemp(join(tmpdir(), 'wardline-test-'));
    t.defer(() => rm(folder, { recursive: true, force: true }));
    const ownOfB = new TestRedis(pair.replicaOfA.port + 1, folder, locked);
    ownOfB.begin();
    t.defer(() => ownOfB.end());
    const connect = async (port: number): Promise<RedisConnection> => {
      const endpoint = { host: '127.0.0.1', port, access: { password }, deadlineMs: 1000 };
      const connection = new RedisConnection({ ...endpoint, clock, log });
      t.defer(() => connection.close());
      await connection.open();
      return connection;
    };
    const [own, replicaClient] = [await connect(ownOfB.port), await connect(pair.replicaOfA.port)];
    const kept = new ReplicaGuard({ own, replica: replicaClient, password, clock, log });
    const held = { homeNodeId: 'a', generation: 2 };
    const recordTakeover = (generation: number): Promise<unknown> =>
      own.request('tell', (client) => client.hSet('records/takeover', 'a', JSON.stringify({ generation })));
    const records = async (): Promise<unknown> => readAsObject(pair.b.readPartner('a1'));

    // Write directly, so that no port rewrites the record after the restart.
    const ownOfA = await connect(pair.ownOfA.port);
    await ownOfA.request('store', (client) => client.hSet('sip:a1', 'dialog-1', 'kept'));
    await waitFor('b has the record', async () => Object.keys((await records()) as object).length === 1);
    // Simulate the record of an earlier takeover.
    await recordTakeover(1);
    await kept.check(held);
    await pair.restartOwnOfAEmpty();
    await waitFor('the empty primary has rejected the replica', async () => {
      const info = await (
        await connect(pair.ownOfA.port)
      ).request('say', (client) => client.info('errorstats'));
      // Every replica causes one such error, because it sends its first command before the password.
      return Number(/errorstat_NOAUTH:count=(\d+)/.exec(info)?.[1]) > 2 || notYet(info);
    });
    await kept.check(held);
    assert.equal(await records(), { 'dialog-1': 'kept' });

    await recordTakeover(2);
    await kept.check(held);
    await waitFor(
      'the replica follows the primary',
      async () => Object.keys((await records()) as object).length === 0,
    );
  });
});
