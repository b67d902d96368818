/** Decides whether the members of the store agree, and how to repair them if not (docs/adr/0127). Pure. */
import type { StoreMember } from '#cluster/contracts/node-service.js';

export interface Disagreement {
  /**
   * - storeSplit: the nodes have different leaders or voters.
   * - storeCopyLost: there is no quorum, because the nodes' stores are empty or do not start.
   */
  readonly code: 'storeSplit' | 'storeCopyLost';
  readonly nodeIds: readonly string[];
}

export interface RepairEvidence {
  readonly members: readonly StoreMember[];
  /** The nodes whose data the last check found outside the majority. Without a majority, that is all that it compared. */
  readonly differingIds: readonly string[];
  /** How many changes of the configuration each readable copy has seen. */
  readonly configChanges: ReadonlyMap<string, number>;
}

export type Repair =
  | { readonly method: 'rebuild' | 'takeOver'; readonly replacedIds: readonly string[] }
  | {
      readonly refusal:
        | 'incomplete'
        | 'onlyCopy'
        | 'newestCopy'
        | 'outvoted'
        | 'silent'
        | 'witness'
        | 'noMajority'
        | 'needless';
      readonly nodeId: string;
    };

const idsOf = (members: readonly StoreMember[]): readonly string[] => members.map(({ nodeId }) => nodeId);
const isLive = ({ state }: StoreMember): boolean => state === 'member';
const isLeader = (member: StoreMember): boolean => isLive(member) && member.leaderId === member.nodeId;
const isLost = ({ state }: StoreMember): boolean => state === 'learner' || state === 'stopped';

export const listLive = (members: readonly StoreMember[]): readonly string[] => idsOf(members.filter(isLive));
export const findLeaderId = (members: readonly StoreMember[]): string | undefined =>
  members.find(isLeader)?.nodeId;

/** A member that knows no leader, or has not received the latest change of voters, is only cut off or behind. */
function contradicts(member: StoreMember, leader: StoreMember): boolean {
  const hasOtherLeader = member.leaderId !== '' && member.leaderId !== leader.nodeId;
  const hasOtherVoters = member.voterIds.join() !== leader.voterIds.join();
  return (
    hasOtherLeader ||
    !leader.memberRaftIds.includes(member.raftId) ||
    (hasOtherVoters && member.lastLogIndex >= leader.lastLogIndex)
  );
}

/** Judges one moment. An election or a join can look like a disagreement, so only one that lasts counts. */
export function findDisagreement(members: readonly StoreMember[]): Disagreement | undefined {
  const live = members.filter(isLive);
  const leader = live.find(isLeader);
  if (leader !== undefined) {
    const others = live.filter((one) => one !== leader && contradicts(one, leader));
    return others.length === 0
      ? undefined
      : { code: 'storeSplit', nodeIds: idsOf([leader, ...others]).toSorted() };
  }
  const voterIds = live[0]?.voterIds ?? [];
  // This includes a voter that has left the site, in a removal that was interrupted.
  const nodeIds = voterIds.filter((id) => !members.some((one) => one.nodeId === id && !isLost(one)));
  return nodeIds.length > 0 && 2 * nodeIds.length >= voterIds.length
    ? { code: 'storeCopyLost', nodeIds }
    : undefined;
}

/** Returns why a copy must not replace the other live ones. */
function findBetterCopy(evidence: RepairEvidence, kept: StoreMember, isSplit: boolean): Repair | undefined {
  const { members, differingIds, configChanges } = evidence;
  const liveIds = listLive(members);
  const isDisputed = differingIds.includes(kept.nodeId);
  const majority = liveIds.filter((id) => !differingIds.includes(id));
  if (!isSplit && isDisputed && 2 * majority.length > liveIds.length)
    return { refusal: 'outvoted', nodeId: majority.join(', ') };
  // The newest call says nothing, because an emptied store may be the one in use. Records are merged; settings are not.
  const newerId = liveIds.find((id) => (configChanges.get(id) ?? 0) > (configChanges.get(kept.nodeId) ?? 0));
  return (isSplit || isDisputed) && newerId !== undefined
    ? { refusal: 'newestCopy', nodeId: newerId }
    : undefined;
}

/** Decides how to make every copy equal to that of one node. The node services check again before they act. */
export function decideRepair(evidence: RepairEvidence, keptId: string): Repair {
  const { members, differingIds } = evidence;
  const [firstId, secondId] = listLive(members);
  const kept = members.find((one) => one.nodeId === keptId && isLive(one));
  if (kept === undefined)
    return firstId !== undefined && secondId === undefined
      ? { refusal: 'onlyCopy', nodeId: firstId }
      : { refusal: 'incomplete', nodeId: keptId };
  const disagreement = findDisagreement(members);
  const isSplit = disagreement?.code === 'storeSplit';
  const better = findBetterCopy(evidence, kept, isSplit);
  if (better !== undefined) return better;

  const others = members.filter((one) => one !== kept);
  const isWrong = (one: StoreMember): boolean =>
    isSplit ? one.leaderId !== kept.leaderId : differingIds.includes(one.nodeId);
  const faulty = others.filter((one) => one.state === 'stopped' || (isLive(one) && isWrong(one)));
  if (disagreement === undefined && faulty.length === 0) return { refusal: 'needless', nodeId: keptId };
  const remaining = members.filter(
    (one) => isLive(one) && !faulty.includes(one) && kept.voterIds.includes(one.nodeId),
  );
  const hasQuorum = 2 * remaining.length > kept.voterIds.length;
  const witness = members.find(({ isWitness }) => isWitness);
  if (witness !== undefined && faulty.includes(witness))
    return { refusal: 'witness', nodeId: witness.nodeId };
  // Only a takeover merges the records that the other half of a split has accepted. A site with a witness allows none.
  if (hasQuorum && (!isSplit || witness !== undefined)) {
    // The leader goes first, or the others would be rebuilt from it.
    const ordered = faulty.toSorted((one, other) => Number(isLeader(other)) - Number(isLeader(one)));
    return { method: 'rebuild', replacedIds: idsOf(ordered) };
  }
  if (witness !== undefined) return { refusal: 'noMajority', nodeId: keptId };
  const silent = others.find(({ state }) => state === 'unreachable');
  return silent === undefined
    ? { method: 'takeOver', replacedIds: idsOf(others) }
    : { refusal: 'silent', nodeId: silent.nodeId };
}
