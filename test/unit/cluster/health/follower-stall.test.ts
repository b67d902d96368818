import { FakeClock } from '#cluster/base/clock.js';
import { FollowerStallDetector } from '#cluster/health/follower-stall.js';
import type { RaftStatus } from '#cluster/store/rqlite-client.js';
import { assert, spec } from '#test/support/spec.js';

const LEADER: RaftStatus = {
  nodeId: 'a',
  state: 'Leader',
  term: 2,
  leaderId: 'a',
  appliedIndex: 20_000,
  lastLogIndex: 20_000,
  raftId: 'a',
  address: '',
  members: [],
  lastLogTerm: 1,
};
const STALLED: RaftStatus = { ...LEADER, nodeId: 'b', state: 'Follower', lastLogIndex: 19_990 };

/** Observes two minutes on a node, and returns the seconds at which it would restart its store. */
async function findRestarts(ownId: string, followerAt: (second: number) => RaftStatus | undefined) {
  const clock = new FakeClock();
  const detector = new FollowerStallDetector(ownId, clock);
  const restarts: number[] = [];
  for (let second = 0; second < 120; second += 1) {
    const statuses = new Map([['a', LEADER]]);
    const follower = followerAt(second);
    if (follower !== undefined) statuses.set('b', follower);
    if (detector.observe(statuses).length > 0) restarts.push(second);
    await clock.advance(1000);
  }
  return restarts;
}

spec('a follower that receives no entries', (it) => {
  it('makes the leader restart once, and no other node', async () => {
    assert.equal(await findRestarts('a', () => STALLED), [30]);
    assert.equal(await findRestarts('b', () => STALLED), []);
  });

  it('is given the whole time again after an outage', async () => {
    assert.equal(
      await findRestarts('a', (second) => (second > 20 && second < 60 ? undefined : STALLED)),
      [90],
    );
  });

  it('causes no series of elections if it stores an entry now and then', async () => {
    const at = (second: number) => ({ ...STALLED, lastLogIndex: 19_000 + Math.floor(second / 40) });
    assert.equal(await findRestarts('a', at), [30]);
  });

  const HEALTHY: Readonly<Record<string, (second: number) => Partial<RaftStatus>>> = {
    'has caught up': () => ({ lastLogIndex: LEADER.lastLogIndex }),
    'is catching up slowly': (second) => ({ lastLogIndex: 19_000 + Math.floor(second / 20) }),
    'may be receiving a snapshot': () => ({ lastLogIndex: 5 }),
    'is cut off from the leader': () => ({ leaderId: '' }),
    'belongs to the store of another epoch': () => ({ leaderId: 'a.1' }),
  };
  for (const [name, changesAt] of Object.entries(HEALTHY))
    it(`is not confused with one that ${name}`, async () => {
      assert.equal(await findRestarts('a', (second) => ({ ...STALLED, ...changesAt(second) })), []);
    });
});
