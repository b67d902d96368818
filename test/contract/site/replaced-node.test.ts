import { RealClock } from '#cluster/base/clock.js';
import { FailoverStore } from '#cluster/store/failover-store.js';
import { publishNode } from '#cluster/store/identity/publish-node.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { openRqlitedStore } from '#test/support/store/test-store.js';
import { createSeals, identityOver } from '#test/support/store/test-seals.js';

const keysOf = (machine: string) => ({
  nodeId: 'a',
  tokenKey: `key of the ${machine} machine`,
  certificate: `certificate of the ${machine} machine`,
  signature: { certificate: '', value: '' },
});

spec('a machine that replaces a node while the DR site is promoted', { deadlineMs: 30_000 }, (it) => {
  it("publishes its panel's keys although it is fenced, and writes nothing else", async (t) => {
    const client = await openRqlitedStore(t);
    const open = (isFenced: boolean) =>
      new FailoverStore({ stores: [client], clock: new RealClock(), isClosed: async () => isFenced });
    const [serving, fenced] = [open(false), open(true)];
    const replacement = createSeals(fenced);
    await assertRejects(publishNode(replacement, fenced, keysOf('new')), /isolated or fenced/);

    await publishNode(createSeals(serving), serving, keysOf('old'));
    await publishNode(replacement, fenced, keysOf('new'));
    const { nodes } = await identityOver(createSeals(client, { node: 'd' })).readSnapshot({
      revokedWallMs: 0,
      requestedWallMs: 0,
    });
    assert.equal(nodes, [keysOf('new')]);
    await assertRejects(identityOver(replacement).putNode(keysOf('third')), /isolated or fenced/);
  });
});
