/** Describes each node's copy of the store, and what a repair that keeps it would do. It needs no quorum. */
import type { StoreMember } from '#cluster/contracts/node-service.js';
import { quoted } from '#cluster/store/row-ranges.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { decideRepair, type Repair } from './model/decide-agreement.js';
import type { CopyView, ReplicaCheck } from './schemas.js';

export interface StoreCopy
  extends StoreMember, Pick<CopyView, 'newestCallWallMs' | 'configChanges' | 'rows'> {
  readonly repair: Repair;
}

const TIMEOUT_MS = 8000;
const COUNTED = ['calls', 'accounts'];
const COUNTED_MAX = 8;
/** Leaves out the versions with which call control refills an emptied store. */
const CONFIG_CHANGES = `SELECT total(latest) AS value
  FROM (SELECT max(version) AS latest FROM config_versions WHERE created_by NOT IN ('setup', 'repair') GROUP BY kind)`;

/** @throws RPC_UNREACHABLE if the node service is down. */
export async function readCopies(
  { commands, replicaOf }: Pick<RouteParts, 'commands' | 'replicaOf'>,
  differences: ReplicaCheck['differences'] = [],
): Promise<readonly StoreCopy[]> {
  const members = await commands.ask('node', 'storeMembers');
  const tables = [...new Set([...COUNTED, ...differences.map(({ table }) => table)])].slice(0, COUNTED_MAX);
  const describe = async (member: StoreMember) => {
    const find = async (sql: string): Promise<number | null> => {
      if (member.raftId === '') return null;
      const [row] = await replicaOf(member.nodeId)
        .port.query([sql], 'none', TIMEOUT_MS)
        .catch(() => []);
      return typeof row?.['value'] === 'number' ? row['value'] : null;
    };
    const [newestCallWallMs, configChanges, rows] = await Promise.all([
      find('SELECT max(opened_wall_ms) AS value FROM calls'),
      find(CONFIG_CHANGES),
      Promise.all(
        tables.map(async (table) => ({
          table,
          count: await find(`SELECT count(*) AS value FROM ${quoted(table)}`),
        })),
      ),
    ]);
    return { ...member, newestCallWallMs, configChanges, rows };
  };
  const copies = await Promise.all(members.map(describe));
  const evidence = {
    members,
    differingIds: differences.map(({ nodeId }) => nodeId),
    configChanges: new Map(copies.map(({ nodeId, configChanges }) => [nodeId, configChanges ?? 0])),
  };
  return copies.map((copy) => ({ ...copy, repair: decideRepair(evidence, copy.nodeId) }));
}
