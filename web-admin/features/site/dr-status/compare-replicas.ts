/** Compares the data of all live replicas, and finds those outside the majority (continuity rule 23). */
import { describeErrorChain } from '#cluster/base/errors.js';
import type { ReplicaComparison } from '#cluster/store/compare-replica.js';
import type { ReplicaCheck } from './schemas.js';

/** @param tables Default: all. */
export type ComparePair = (
  oneId: string,
  otherId: string,
  tables?: readonly string[],
) => Promise<ReplicaComparison>;

interface Verdict extends Pick<ReplicaCheck, 'differences' | 'problem'> {
  /** Empty if no two replicas could be compared. */
  readonly comparedIds: readonly string[];
}

/**
 * Names every compared node for a table on which no majority agrees. Never rejects.
 * @param nodeIds The leader first.
 */
export async function compareReplicas(nodeIds: readonly string[], compare: ComparePair): Promise<Verdict> {
  let problem: string | null = null;
  /** Returns the tables in which each node differs from the reference. It omits a node that lags or fails. */
  const compareWith = async (referenceId: string, ids: readonly string[], tables?: readonly string[]) => {
    const found = new Map<string, readonly string[]>([[referenceId, []]]);
    const compareOne = async (id: string): Promise<void> => {
      try {
        const result = await compare(referenceId, id, tables);
        if (result.outcome !== 'lagging') found.set(id, result.outcome === 'differs' ? result.tables : []);
      } catch (error) {
        problem = describeErrorChain(error);
      }
    };
    await Promise.all(ids.filter((id) => id !== referenceId).map(compareOne));
    return found;
  };

  const [leaderId = ''] = nodeIds;
  const first = await compareWith(leaderId, nodeIds);
  const comparedIds = first.size < 2 ? [] : nodeIds.filter((id) => first.has(id));
  const undecided = new Set([...first.values()].flat());
  const outliers = new Map([...undecided].map((table) => [table, comparedIds]));
  // The leader may be the one that is wrong. Any majority includes a node of the first half.
  for (const referenceId of comparedIds.slice(0, Math.ceil(comparedIds.length / 2))) {
    if (undecided.size === 0) break;
    const found =
      referenceId === leaderId ? first : await compareWith(referenceId, comparedIds, [...undecided]);
    for (const table of undecided) {
      const others = comparedIds.filter((id) => found.get(id)?.includes(table) !== false);
      if (2 * others.length >= comparedIds.length) continue;
      outliers.set(table, others);
      undecided.delete(table);
    }
  }
  const differences = [...outliers.keys()]
    .toSorted()
    .flatMap((table) => (outliers.get(table) ?? []).toSorted().map((nodeId) => ({ nodeId, table })));
  return { comparedIds, differences, problem };
}
