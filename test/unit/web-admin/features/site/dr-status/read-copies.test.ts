import type { Row } from '#cluster/store/store-port.js';
import { cases } from '#test/support/cases.js';
import { openTables, putRows } from '#test/support/store/test-tables.js';
import { readCopies } from '#web-admin/features/site/dr-status/read-copies.js';

cases(
  'the changes of settings by which a repair knows the newest copy',
  async (rows: readonly Row[], t) => {
    const port = await openTables(t, ['config_versions']);
    const version = { kind: 'routing', version: 3, created_by: 'li' };
    await putRows(
      port,
      'config_versions',
      version,
      ...rows.map((row, index) => ({ ...version, version: 5, sha256: String(index), ...row })),
    );
    const member = { nodeId: 'a', raftId: 'a', state: 'leader', leaderId: 'a', voterIds: ['a'] };
    const [copy] = await readCopies({
      commands: { ask: async () => [member] },
      replicaOf: () => ({ port }),
    } as never);
    return copy?.configChanges;
  },
  [
    ['count up to the latest version', [{}], 5],
    ['add up over the kinds', [{ kind: 'telephony' }], 8],
    ['leave out what a repair has written', [{ created_by: 'repair' }], 3],
    ['leave out what the set-up has written', [{ created_by: 'setup' }], 3],
  ],
);
