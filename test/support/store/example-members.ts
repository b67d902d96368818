/** Builds what the node service reports about the members of the store. */
import type { EpochReport, StoreMember } from '#cluster/contracts/node-service.js';
import { describeMembers } from '#cluster/dr/describe-members.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';

export interface ExampleMember {
  /** Default: a. */
  readonly leaderId?: string;
  /** One letter for each node. Default: all nodes, and no non-voter. */
  readonly voters?: string;
  readonly nonVoters?: string;
  readonly index?: number;
  readonly report?: Partial<EpochReport>;
  readonly down?: 'rqlited' | 'node';
}

/** @param nodes Node w is a witness. */
export function exampleMembers(nodes: Readonly<Record<string, ExampleMember>>): readonly StoreMember[] {
  const all = Object.keys(nodes).join('');
  return describeMembers(
    Object.entries(nodes).map(([nodeId, node]) => {
      const { leaderId = 'a', voters = all, nonVoters = '', index = 100, down } = node;
      const report = { ...FIRST_EPOCH, wallMs: 0, isStoreReady: true, ...node.report };
      const identify = (id: string) => ({ nodeId: id, raftId: `${id}.${report.epoch}.tag`, address: '' });
      const status = {
        ...identify(nodeId),
        members: Array.from(voters + nonVoters, (id) => ({ ...identify(id), isVoter: voters.includes(id) })),
        state: leaderId === nodeId ? 'Leader' : 'Follower',
        leaderId,
        term: 1,
        lastLogTerm: 1,
        appliedIndex: index,
        lastLogIndex: index,
      };
      return {
        nodeId,
        location: nodeId === 'w' ? 'witness' : 'site',
        hasVote: true,
        report: down === 'node' || nodeId === 'w' ? undefined : report,
        status: down === undefined ? status : undefined,
      };
    }),
  );
}
