/** Tells the live members of the store from those whose opinion does not count (docs/adr/0127). Pure. */
import type { StoreMember } from '../contracts/node-service.js';
import { epochOfRaftId } from './epoch-state.js';
import type { StoreCopy } from './raft-members.js';

/** SQLite's messages for a copy that no further attempt will merge. */
const DAMAGE = /malformed|not a database|no such (table|column)/;

const epochOf = ({ report, status }: StoreCopy): number =>
  report?.epoch ?? epochOfRaftId(status?.raftId ?? '');

function stateOf(copy: StoreCopy, newestEpoch: number): StoreMember['state'] {
  const { report, status } = copy;
  if (report === undefined && status === undefined) return 'unreachable';
  const epoch = status === undefined ? epochOf(copy) : epochOfRaftId(status.raftId);
  if (epoch < newestEpoch || report?.storeMode === 'salvage') return 'outdated';
  if (report?.isLearner === true) return 'learner';
  if (status === undefined) return 'stopped';
  // A witness sends no report. A learner has no vote, and its log does not name it until it has caught up.
  const own = status.members.find(({ raftId }) => raftId === status.raftId);
  const mayBeLearner = report === undefined && copy.hasVote && own?.isVoter !== true;
  return status.members.length === 0 || mayBeLearner ? 'learner' : 'member';
}

export function describeMembers(copies: readonly StoreCopy[]): readonly StoreMember[] {
  const newestEpoch = Math.max(...copies.map(epochOf));
  return copies.map((copy) => {
    const { nodeId, location, report } = copy;
    const { raftId = '', leaderId = '', members = [], lastLogIndex = 0 } = copy.status ?? {};
    return {
      nodeId,
      isWitness: location === 'witness',
      state: stateOf(copy, newestEpoch),
      epoch: epochOf(copy),
      raftId,
      memberRaftIds: members.map((one) => one.raftId),
      leaderId,
      voterIds: members.flatMap((one) => (one.isVoter ? one.nodeId : [])).toSorted(),
      lastLogIndex,
      isMergeFailing:
        report?.storeMode === 'salvage' && (report.isMerging !== true || DAMAGE.test(report.problem ?? '')),
    };
  });
}
