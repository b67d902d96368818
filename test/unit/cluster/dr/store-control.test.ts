/** The two-two-one layout has no takeover, so every change must keep a majority (docs/adr/0126). */
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { StoreControl } from '#cluster/dr/store-control.js';
import type { RaftStatus } from '#cluster/store/rqlite-client.js';
import { FakeEpochFile } from '#test/support/fakes/fake-epoch-file.js';
import { raftStatusOf } from '#test/support/fakes/raft-status.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const NODES = [
  { id: 'a', location: 'site' },
  { id: 'b', location: 'site' },
  { id: 'd', location: 'dr' },
  { id: 'e', location: 'dr' },
  { id: 'w', location: 'witness' },
];
const NEEDS_MAJORITY = /no node can become the sole voter/;

/** Returns the statuses of the running nodes. */
function running(ids: string, leaderId = '', movedId = ''): readonly RaftStatus[] {
  return ids.split(' ').map((id) => ({
    ...raftStatusOf(id, 'a b d e w', leaderId),
    ...(id === movedId && { address: 'new:4002' }),
  }));
}

/** Opens the commands of node a. */
function open(statuses: readonly RaftStatus[], nodes = NODES) {
  const acts: string[] = [];
  const find = (id: string) => statuses.find(({ nodeId }) => nodeId === id);
  const control = new StoreControl({
    nodeId: 'a',
    nodes,
    file: new FakeEpochFile() as never,
    members: {} as never,
    keeper: {
      findReport: async (id) =>
        id === 'w' ? undefined : find(id) && { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true },
      propose: async () => acts.push('propose') > 0,
      requestTakeOver: ({ nodeId }) => void acts.push(`ask ${nodeId}`),
    },
    storeOf: (id) => ({ raftStatus: async () => find(id) ?? Promise.reject(new Error('down')) }) as never,
    restartStore: async () => acts.push('restart'),
  });
  return { control, acts };
}

spec('the store of a two-two-one site', (it) => {
  it('gives up a machine only while one of the others leads, unlike a pair', async () => {
    await open(running('a d w', 'w')).control.checkLoss('b');
    await assertRejects(open(running('a d')).control.checkLoss('b'), NEEDS_MAJORITY);
    await assertRejects(open(running('a b d', 'b')).control.checkLoss('b'), NEEDS_MAJORITY);
    await open([raftStatusOf('a', 'a b')], NODES.slice(0, 2)).control.checkLoss('b');
  });

  it('has a leader with a new address restart, and starts no epoch', async () => {
    for (const [leaderId, act] of [
      ['a', 'restart'],
      ['d', 'ask d'],
    ] as const) {
      const { control, acts } = open(running('a b d e w', leaderId, leaderId));
      assert.equal(await control.settle(), { nodeId: leaderId, epoch: 0 });
      assert.equal(acts, [act]);
    }
  });

  it('refuses every other takeover', async () => {
    for (const statuses of [running('a b'), running('a b d', 'a'), running('a b d e', 'b', 'a')]) {
      const { control, acts } = open(statuses);
      await assertRejects(control.takeOver(0), NEEDS_MAJORITY);
      assert.equal(acts, []);
    }
  });
});
