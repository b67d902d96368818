import type { RaftMember, RaftStatus } from '#cluster/store/rqlite-client.js';

function memberOf(text: string): RaftMember {
  const raftId = text.replaceAll(/[()]/g, '');
  const [nodeId = ''] = raftId.split('.');
  const isVoter = raftId === text;
  return { raftId, nodeId, isVoter, address: `${nodeId}:${isVoter ? 4002 : 4010}` };
}

/** Builds a status from Raft IDs. One in parentheses has no vote: `raftStatusOf('a', 'a b (d)', 'b')`. */
export function raftStatusOf(own: string, members: string, leaderId = '', index = 100): RaftStatus {
  const { raftId, nodeId, address } = memberOf(own);
  return {
    raftId,
    nodeId,
    address,
    members: members === '' ? [] : members.split(' ').map(memberOf),
    state: leaderId === nodeId ? 'Leader' : 'Follower',
    leaderId,
    term: 2,
    lastLogTerm: 2,
    lastLogIndex: index,
    appliedIndex: index,
  };
}
