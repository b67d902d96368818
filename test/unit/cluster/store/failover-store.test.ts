import { FakeClock } from '#cluster/base/clock.js';
import { clusterErrors } from '#cluster/errors.js';
import { FailoverStore } from '#cluster/store/failover-store.js';
import { FakeStore } from '#test/support/fakes/fake-store.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

spec('FailoverStore', (it) => {
  it('fails over from an unavailable store, and retries the first after a delay', async () => {
    const clock = new FakeClock();
    const [own, partner] = [new FakeStore(), new FakeStore()];
    const store = new FailoverStore({ stores: [own, partner], clock, returnMs: 1000 });
    own.state = 'unavailable';
    await assertRejects(store.execute([['A']], 100), /unavailable/);
    await store.execute([['A']], 100);
    assert.equal([own.attempts, partner.requests.length], [1, 1]);
    await clock.advance(999);
    await store.execute([['B']], 100);
    assert.is(own.attempts, 1);
    own.state = 'up';
    await clock.advance(1);
    await store.execute([['C']], 100);
    assert.equal(own.statements, [['C']]);
  });

  it('fails no request while the local store is stopped, unless all are', async () => {
    const clock = new FakeClock();
    const problem = 'connect ECONNREFUSED 127.0.0.1:4001';
    const refuse = () => Promise.reject(clusterErrors.STORE_UNAVAILABLE({ host: 'a', port: 4001, problem }));
    const [stopped, partner] = [{ execute: refuse, query: refuse }, new FakeStore()];
    const store = new FailoverStore({ stores: [stopped, partner], clock, returnMs: 1000 });
    for (const sql of ['A', 'B']) {
      await Promise.all([store.execute([[sql]], 100), store.query([sql], 'none', 100)]);
      await clock.advance(1000);
    }
    assert.equal(partner.statements, [['A'], ['B']]);
    await assertRejects(
      new FailoverStore({ stores: [stopped, stopped], clock }).execute([['C']], 100),
      /REFUSED/,
    );
  });

  it('keeps the other reads on the local replica when a scan runs out of time', async () => {
    const clock = new FakeClock();
    const [own, partner] = [new FakeStore(), new FakeStore()];
    const store = new FailoverStore({ stores: [own, partner], clock });
    const query = own.query.bind(own);
    own.query = async (statement) => {
      if (statement?.[0] === 'slow') await clock.advance(10_000);
      return query(statement);
    };
    own.state = 'unavailable';
    await assertRejects(store.query(['slow'], 'none', 10_000), /unavailable/);
    await assertRejects(store.query(['fails at once'], 'none', 10_000), /unavailable/);
    await store.query(['other'], 'none', 100);
    assert.equal([own.attempts, partner.attempts], [2, 1]);
  });

  it('sends replica reads to the leader for as long as the local replica is a learner', async () => {
    let isLearner = true;
    const store = new FailoverStore({
      stores: [{ execute: () => Promise.resolve(), query: async (_statement, level) => [{ level }] }],
      clock: new FakeClock(),
      isLearner: () => isLearner,
    });
    assert.equal(await store.query(['A'], 'none', 100), [{ level: 'weak' }]);
    assert.equal(await store.query(['A'], 'strong', 100), [{ level: 'strong' }]);
    isLearner = false;
    assert.equal(await store.query(['A'], 'none', 100), [{ level: 'none' }]);
  });

  it('does not fail over when a statement is rejected', async () => {
    const [own, partner] = [new FakeStore(), new FakeStore()];
    const store = new FailoverStore({ stores: [own, partner], clock: new FakeClock() });
    own.refusal = () => 'syntax error';
    await assertRejects(store.execute([['A']], 100), /rejected/);
    own.refusal = () => undefined;
    await store.query(['B'], 'none', 100);
    assert.equal([own.attempts, partner.attempts], [2, 0]);
  });

  it('rejects writes but allows reads while the node is isolated', async () => {
    const own = new FakeStore();
    let isClosed = true;
    const store = new FailoverStore({
      stores: [own],
      clock: new FakeClock(),
      isClosed: () => Promise.resolve(isClosed),
    });
    await assertRejects(store.execute([['A']], 100), /is isolated or fenced/);
    await store.query(['B'], 'none', 100);
    isClosed = false;
    await store.execute([['C']], 100);
    assert.equal(own.statements, [['C']]);
  });

  it('reads the local replica without a leader, and reports "no leader" for writes although the others are down', async () => {
    const [own, ...others] = [new FakeStore(), new FakeStore(), new FakeStore()] as const;
    const store = new FailoverStore({ stores: [own, ...others], clock: new FakeClock() });
    own.state = 'unknown';
    for (const other of others) other.state = 'unavailable';
    for (let attempt = 0; attempt < 4; attempt += 1) {
      await assertRejects(store.execute([['A']], 100), /has no leader/);
      await store.query(['B'], 'none', 100);
    }
    assert.equal(
      others.map(({ attempts }) => attempts),
      [1, 1],
    );
  });

  it('wraps around to the first store when all are unavailable', async () => {
    const [own, partner] = [new FakeStore(), new FakeStore()];
    const store = new FailoverStore({ stores: [own, partner], clock: new FakeClock() });
    own.state = partner.state = 'unavailable';
    for (let attempt = 0; attempt < 4; attempt += 1)
      await assertRejects(store.execute([['A']], 100), /unavailable/);
    assert.equal([own.attempts, partner.attempts], [2, 2]);
  });
});
