import { Replicator, type ReplicatorOptions } from '#cluster/audit/replicator.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

const ENTRY = { action: 'loggedIn' };

function openReplicator(firstRead: () => readonly object[]) {
  const clock = new FakeClock();
  const reads = [firstRead, () => [ENTRY]];
  const imported: string[] = [];
  const replicator = new Replicator({
    path: '/nonexistent/stored',
    local: {
      getFile: () => ({ logId: 'a', size: 0 }),
      append: ({ action }: typeof ENTRY) => imported.push(action),
      flush: async () => undefined,
    },
    heads: {},
    store: { readInbox: async () => reads.shift()?.() ?? [] },
    node: 'a',
    peerIds: [],
    clock,
    log: openLog({ name: 'audit', level: 'silent' }),
  } as unknown as ReplicatorOptions);
  return { clock, replicator, imported };
}

spec('the import of the audit inbox', (it) => {
  it('takes an entry that is announced during a read that finds nothing', async () => {
    const { replicator, imported } = openReplicator(() => {
      void replicator.importInbox();
      return [];
    });
    await replicator.importInbox();
    await replicator.loop.settle();
    assert.equal(imported, [ENTRY.action]);
  });

  it('is repeated after a failed read', async () => {
    const { clock, replicator, imported } = openReplicator(() => {
      throw new Error('timed out');
    });
    await replicator.importInbox();
    await clock.advance(2000);
    assert.equal(imported, [ENTRY.action]);
  });
});
