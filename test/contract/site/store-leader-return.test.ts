/** A DR node gives up the leadership of three real rqlited (docs/adr/0160). */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { LeaderReturn } from '#cluster/dr/leader-return.js';
import { spec } from '#test/support/spec.js';
import { EpochNode } from '#test/support/store/epoch-node.js';
import { Ledger, TIMEOUT_MS } from '#test/support/store/member-scene.js';
import { waitFor } from '#test/support/wait.js';

const WAIT = { deadlineMs: 30_000, intervalMs: 100 };

/** A minute passes between two checks. */
class HastyClock extends RealClock {
  override monotonicMs(): number {
    return super.monotonicMs() * 30;
  }
}

spec('the leader of the store', { deadlineMs: 180_000 }, (it) => {
  it('returns from the DR node, which stays a voter, and no write is lost', async (t) => {
    const { a, d } = await EpochNode.startSite(t);
    const ledger = await Ledger.create(a);
    const readLeader = async (): Promise<EpochNode | undefined> => {
      const statuses = await Promise.all(a.nodes.map(({ store }) => store.raftStatus(TIMEOUT_MS)));
      return a.nodes.find(({ id }) => statuses.every(({ leaderId }) => leaderId === id));
    };
    const getLeader = () => waitFor('all nodes know one leader', readLeader, WAIT);
    for (let leader = await getLeader(); leader !== d; leader = await getLeader()) {
      await leader.powerOff();
      await ledger.append(d);
      await leader.powerOn();
    }

    const stopping = new AbortController();
    t.defer(() => stopping.abort());
    const status = await d.store.raftStatus(TIMEOUT_MS);
    new LeaderReturn({
      nodeId: 'd',
      store: d.store,
      findRecentStatus: () => status,
      survey: () => d.storeControl.survey(),
      restartStore: () => d.restartStore(),
      clock: new HastyClock(),
      log: openLog({ name: 'test', level: 'silent' }),
    }).start(stopping.signal);
    await waitFor(
      'a primary node leads',
      async () => {
        await ledger.append(a);
        return ((await readLeader()) ?? d) !== d;
      },
      WAIT,
    );
    await ledger.assertOneStore(a, 'a b d');
  });
});
