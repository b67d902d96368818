import { FakeClock } from '#cluster/base/clock.js';
import { ReplicaMonitor } from '#cluster/health/replica-monitor.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

spec('the replica monitor', (it) => {
  it('measures lag from the oldest missing entry, also while a replica is away, and the RPO of a loss', async () => {
    const clock = new FakeClock();
    const indexes = new Map([
      ['a', 10],
      ['d', 10],
    ]);
    let hasRestarted = false;
    const watch = (id: string) => ({
      id,
      store: {
        raftStatus: async () => {
          const appliedIndex = indexes.get(id);
          if (appliedIndex === undefined) throw new Error('no answer');
          return {
            nodeId: id,
            state: id === 'a' ? 'Leader' : 'Follower',
            term: 1,
            leaderId: 'a',
            appliedIndex: hasRestarted ? 0 : appliedIndex,
            lastLogIndex: appliedIndex,
            raftId: 'a',
            address: '',
            members: [],
            lastLogTerm: 1,
          };
        },
      },
    });
    const monitor = new ReplicaMonitor([watch('a'), watch('d')], clock);
    const remote = () => monitor.last.map((one) => [one.isResponding, one.behindEntries, one.lagMs])[1];
    monitor.start();
    await clock.advance(500);
    indexes.delete('d');
    await clock.advance(2000);
    assert.equal(remote(), [true, 0, 0], 'a missed poll is tolerated');
    await clock.advance(10_000);
    assert.equal(remote(), [false, 0, 0], 'without writes, nothing is missing');
    indexes.set('a', 12);
    await clock.advance(5000);
    indexes.set('a', 15);
    await clock.advance(5500);
    assert.equal(remote(), [false, 5, 10_000]);
    indexes.set('d', 12);
    await clock.advance(1000);
    assert.equal(remote(), [true, 3, 6000]);
    indexes.set('a', 2).set('d', 2);
    await clock.advance(1000);
    assert.equal(remote(), [true, 0, 0], 'the log of a new cluster starts again');

    assert.equal(monitor.measureLoss('d', ['a']), { respondedMs: 0, rpoMs: 0 });
    indexes.set('a', 3);
    await clock.advance(3000);
    indexes.delete('a');
    await clock.advance(60_000);
    assert.equal(monitor.measureLoss('d', ['a']), { respondedMs: 60_000, rpoMs: 4000 });
    indexes.set('d', 3);
    await clock.advance(1000);
    assert.is(monitor.measureLoss('d', ['a'])?.rpoMs, 1000, 'a write after the last poll may be missing');
    hasRestarted = true;
    await clock.advance(1000);
    assert.is(monitor.measureLoss('d', ['a'])?.rpoMs, 1000, 'the log counts, even if it is not applied');
    assert.is(monitor.measureLoss('d', ['b']), undefined);
  });

  it("uses the health probe's answers in place of its polls, and polls again when the probe fails", async () => {
    const clock = new FakeClock();
    const deadlines: number[] = [];
    let isUp = true;
    const raftStatus = async (deadlineMs: number) => {
      deadlines.push(deadlineMs);
      if (!isUp) throw new Error('no answer');
      return {
        nodeId: 'a',
        state: 'Leader',
        term: 1,
        leaderId: 'a',
        appliedIndex: deadlines.length,
        lastLogIndex: 0,
        raftId: 'a',
        address: '',
        members: [],
        lastLogTerm: 1,
      };
    };
    const replica = { id: 'a', store: { raftStatus } };
    const monitor = new ReplicaMonitor([replica], clock);
    monitor.start();
    await clock.advance(300);
    for (const index of [2, 3, 4]) {
      assert.is((await monitor.share(replica, 500)).appliedIndex, index);
      await clock.advance(1000);
      assert.is(monitor.last[0]?.appliedIndex, index);
    }
    isUp = false;
    await assertRejects(monitor.share(replica, 500), /no answer/);
    await clock.advance(2999);
    assert.equal(deadlines, [2000, 500, 500, 500, 500, 2000, 2000, 2000]);
    assert.is(monitor.last[0]?.isResponding, true);
    await clock.advance(1);
    assert.is(monitor.last[0]?.isResponding, false, '4 s after the last answer');
  });

  it("polls another node's store only while that node does not pass its status on", async () => {
    const clock = new FakeClock();
    const store = { index: 1, isUp: true, polls: 0 };
    const statusOf = (nodeId: string) => ({
      nodeId,
      state: nodeId === 'a' ? 'Leader' : 'Follower',
      term: 1,
      leaderId: 'a',
      appliedIndex: store.index,
      lastLogIndex: store.index,
      raftId: 'a',
      address: '',
      members: [],
      lastLogTerm: 1,
    });
    const raftStatus = async () => {
      store.polls += 1;
      if (!store.isUp) throw new Error('no answer');
      return statusOf('b');
    };
    const b = { id: 'b', store: { raftStatus } };
    const atA = new ReplicaMonitor([{ id: 'a', store: { raftStatus: async () => statusOf('a') } }, b], clock);
    const atB = new ReplicaMonitor([b], clock);
    const describeB = () =>
      atA.last.filter(({ nodeId }) => nodeId === 'b').map((one) => [one.isResponding, one.lagMs])[0];
    await atB.share(b, 500);
    atA.addRelayed('b', atB.findOwnStatus()!);
    atA.start();
    for (let report = 0; report < 10; report += 1) {
      store.index += 1;
      await atB.share(b, 500);
      await clock.advance(750);
      atA.addRelayed('b', atB.findOwnStatus()!);
      store.index += 1;
      await clock.advance(750);
      assert.equal(describeB(), [true, 0], 'the age of the status is not lag');
    }
    assert.is(store.polls, 11, "only node b's own probes");

    for (let second = 0; second < 10; second += 1) {
      await clock.advance(1000);
      assert.is(describeB()?.[0], true, 'the store responds although its node service has stopped');
    }
    assert.is(atB.findOwnStatus(), undefined, 'an old status is not passed on');
    await atB.share(b, 500);
    store.isUp = false;
    await assertRejects(atB.share(b, 500), /no answer/);
    assert.is(atB.findOwnStatus(), undefined, 'nor is that of a store that has failed since');
    await clock.advance(4000);
    assert.is(describeB()?.[0], false);
  });
});
