/** Decisions about the members of the store's Raft group (docs/adr/0126). Pure. */
import { learnerPort } from '../base/epoch-ports.js';
import type { EpochReport } from '../contracts/node-service.js';
import type { RaftMember, RaftStatus } from '../store/rqlite-client.js';
import { epochOfRaftId, isPrimarySiteActive } from './epoch-state.js';
import { drErrors } from './errors.js';

/** What has just been learnt about the store of one node. */
export interface StoreCopy {
  readonly nodeId: string;
  readonly location: string;
  /** Whether the layout gives the node a vote. */
  readonly hasVote: boolean;
  /** Undefined if the node service does not respond. A witness has none. */
  readonly report: EpochReport | undefined;
  /** Undefined if rqlited does not respond. */
  readonly status: RaftStatus | undefined;
}

type CompleteCopy = StoreCopy & { readonly status: RaftStatus };

/** The next step towards a group in which every running node is the member that it should be. */
export type Settlement =
  | { readonly next: 'done' }
  | { readonly next: 'wait'; readonly nodeId: string; readonly problem: string }
  | { readonly next: 'remove'; readonly nodeId: string; readonly raftId: string }
  | { readonly next: 'takeOver'; readonly nodeId: string; readonly epoch: number };

const votersIn = ({ members }: RaftStatus): readonly RaftMember[] => members.filter(({ isVoter }) => isVoter);

export const runsAs = (status: RaftStatus | undefined, member: RaftMember): boolean =>
  status?.raftId === member.raftId && status.address === member.address;

const isServing = ({ report }: StoreCopy): boolean =>
  report !== undefined && !isPrimarySiteActive(report.phase);

const isRejoining = ({ report }: StoreCopy): boolean =>
  report?.isLearner === true || report?.storeMode === 'salvage';

const epochOf = (copies: readonly StoreCopy[]): number =>
  Math.max(0, ...copies.map(({ report }) => report?.epoch ?? 0));

/** Positive if the first log is newer (Raft paper, section 5.4.1). */
const compareLogs = (one: CompleteCopy, other: CompleteCopy): number =>
  one.status.lastLogTerm - other.status.lastLogTerm || one.status.lastLogIndex - other.status.lastLogIndex;

/** Returns the copies of the current epoch that have caught up at some time, the newest first. */
function listComplete(copies: readonly StoreCopy[]): readonly CompleteCopy[] {
  return copies
    .filter((copy): copy is CompleteCopy => copy.status !== undefined && copy.status.members.length > 0)
    .filter((copy) => (copy.report !== undefined || copy.location === 'witness') && !isRejoining(copy))
    .filter(({ status }) => epochOfRaftId(status.raftId) === epochOf(copies))
    .filter(({ report, status }) => (report?.raftId ?? status.raftId) === status.raftId)
    .toSorted(
      (one, other) =>
        compareLogs(other, one) || Number(one.location === 'dr') - Number(other.location === 'dr'),
    );
}

/** Returns the Raft ID of the member that a learner replaces, unless its removal would leave a sole voter. */
export function findSuperseded(
  leader: RaftStatus,
  learner: RaftStatus,
  raftPort: number,
): string | undefined {
  const epoch = epochOfRaftId(leader.raftId);
  const isLearner = learner.address.endsWith(`:${String(learnerPort(raftPort, epoch))}`);
  if (leader.state !== 'Leader' || !isLearner || epochOfRaftId(learner.raftId) !== epoch) return undefined;
  const old = leader.members.find(
    ({ nodeId, raftId }) => nodeId === learner.nodeId && raftId !== learner.raftId,
  );
  return old?.isVoter === true && votersIn(leader).length <= 2 ? undefined : old?.raftId;
}

/**
 * Checks that the site can do without the store of one node.
 * @param copies That node's status must have been read first, or a busy store would always look the newest.
 * @throws STORE_ONLY_COPY, STORE_NEWEST_COPY
 */
export function assertDispensable(copies: readonly StoreCopy[], nodeId: string): void {
  const complete = listComplete(copies);
  const own = complete.find((one) => one.nodeId === nodeId);
  const others = complete.filter((one) => one !== own);
  if (others.length === 0) throw drErrors.STORE_ONLY_COPY({ node: nodeId });
  if (own === undefined) return;
  // A sole voter acknowledges writes that no other node has yet.
  const isSoleVoter = votersIn(own.status).every(({ raftId }) => raftId === own.status.raftId);
  if (isSoleVoter || others.every(({ status }) => status.lastLogIndex < own.status.appliedIndex))
    throw drErrors.STORE_NEWEST_COPY({ node: nodeId });
}

/**
 * Checks that a node may become the sole voter. Of two stores that both have a leader, the operator chooses: their logs
 * cannot be compared.
 * @returns Whether every acknowledged write is on one of the running nodes.
 * @throws STORE_NODE_SILENT, STORE_COPY_INCOMPLETE, STORE_NEWEST_COPY
 */
export function checkTakeOver(copies: readonly StoreCopy[], nodeId: string): boolean {
  // This is the fence. A node that responds leaves the old epoch, whereas a silent one may be serving it.
  const silent = copies.find(({ report }) => report === undefined);
  if (silent !== undefined) throw drErrors.STORE_NODE_SILENT({ node: silent.nodeId });
  const complete = listComplete(copies);
  const own = complete.find((one) => one.nodeId === nodeId);
  if (own === undefined) throw drErrors.STORE_COPY_INCOMPLETE({ node: nodeId });
  const hasLeader = complete.some(({ status }) => status.state === 'Leader');
  const newer = complete.find(isServing) ?? complete.find((one) => !hasLeader && compareLogs(one, own) > 0);
  if (newer !== undefined && newer !== own) throw drErrors.STORE_NEWEST_COPY({ node: newer.nodeId });
  const voters = votersIn(own.status);
  const present = voters.filter(({ raftId }) => complete.some(({ status }) => status.raftId === raftId));
  return 2 * present.length >= voters.length;
}

function decideWithoutLeader(copies: readonly StoreCopy[], newest: CompleteCopy): Settlement {
  const complete: readonly StoreCopy[] = listComplete(copies);
  const unknown = copies.find((copy) => !complete.includes(copy) && !isRejoining(copy));
  if (unknown !== undefined)
    return {
      next: 'wait',
      nodeId: unknown.nodeId,
      problem: 'it does not respond, and the others have no quorum',
    };
  const voters = votersIn(newest.status);
  const present = voters.filter((voter) => copies.some(({ status }) => runsAs(status, voter)));
  return 2 * present.length > voters.length
    ? { next: 'wait', nodeId: newest.nodeId, problem: 'no leader has been elected yet' }
    : { next: 'takeOver', nodeId: (complete.find(isServing) ?? newest).nodeId, epoch: epochOf(copies) };
}

/**
 * A takeover is chosen only if an election cannot help, and never because one takes long.
 * @param requiredId A node to wait for. Other nodes may be absent.
 */
export function decideSettlement(copies: readonly StoreCopy[], requiredId: string): Settlement {
  const complete = listComplete(copies);
  const leader = complete.find(({ status }) => status.state === 'Leader');
  if (complete[0] === undefined)
    return { next: 'wait', nodeId: requiredId, problem: 'no running node has a complete copy' };
  if (leader === undefined) return decideWithoutLeader(copies, complete[0]);
  const { members } = leader.status;
  // A leader cannot change its own address by rejoining.
  if (members.some((one) => one.raftId === leader.status.raftId && !runsAs(leader.status, one)))
    return { next: 'takeOver', nodeId: (complete.find(isServing) ?? leader).nodeId, epoch: epochOf(copies) };
  const removed = members.find((one) => !copies.some(({ nodeId }) => nodeId === one.nodeId));
  if (removed !== undefined) return { next: 'remove', nodeId: leader.nodeId, raftId: removed.raftId };

  // While a promoted DR node holds the store, only the failback gives out votes.
  const isPromoted = copies.some(({ report }) => report?.storeMode === 'sole' && report.phase !== 'waiting');
  for (const copy of copies) {
    const { nodeId, report, status, hasVote } = copy;
    if (nodeId !== requiredId && report === undefined && status === undefined) continue;
    const member = members.find((one) => runsAs(status, one));
    if (member === undefined || status?.leaderId !== leader.nodeId || !complete.some((one) => one === copy))
      return { next: 'wait', nodeId, problem: report?.problem ?? 'it has not joined and caught up' };
    const isFinal = member.isVoter === hasVote && report?.storeMode !== 'sole';
    if (!isPromoted && !isFinal) return { next: 'wait', nodeId, problem: 'its vote is being changed' };
  }
  return { next: 'done' };
}
