import { openTableContext } from '#test/support/business/table-context.js';
import { cases } from '#test/support/cases.js';
import { putRows } from '#test/support/store/test-tables.js';
import { ReplicaChecker } from '#web-admin/features/site/dr-status/replica-checker.js';

const KNOWN = { endedWallMs: 1, differences: [{ nodeId: 'b', table: 'calls' }] };
const down = (nodeId: string) => ({ nodeId, raftId: '', state: 'down', leaderId: '', voterIds: [] });

cases(
  "the known difference of node b's copy, after a check that could compare nothing,",
  async (nodeIds: readonly string[] | Error, t) => {
    const context = await openTableContext(t, ['replica_checks']);
    await putRows(context.store.port, 'replica_checks', { ended_wall_ms: 1, body: JSON.stringify(KNOWN) });
    const ask = async () => {
      if (nodeIds instanceof Error) throw nodeIds;
      return nodeIds.map(down);
    };
    const checker = new ReplicaChecker({ ...context, commands: { ask } } as never);
    await checker.run();
    return checker.last?.differences;
  },
  [
    ['stands while that node is down', ['a', 'b', 'c'], KNOWN.differences],
    ['stands if the check fails', new Error('the node service is down'), KNOWN.differences],
    ['ends once that node has left the site', ['a', 'c'], []],
  ],
);
