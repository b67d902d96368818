import { FakeClock } from '../../../../cluster/base/clock.js';
import { ReplicaMonitor } from '../../../../cluster/health/replica-monitor.js';
import { assert, spec } from '../../../support/spec.js';

spec('the replica monitor', (it) => {
  it('measures lag from the oldest missing entry, also while a replica is away', async () => {
    const clock = new FakeClock();
    const indexes = new Map([
      ['a', 10],
      ['d', 10],
    ]);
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
            appliedIndex,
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
  });
});
