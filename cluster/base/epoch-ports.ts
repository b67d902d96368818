/** Where the store listens and joins in each epoch. The ports follow the configured Raft port (docs/adr/0055). Pure. */

/** Ports repeat after this many epochs. Failback needs every node, so only a disk image can be two epochs behind. */
const EPOCHS = 4;
const EPOCH_PORTS = 2 * EPOCHS;
const SALVAGE_PORTS = 2;

/**
 * Returns the Raft ports of an epoch from 1 on; epoch 0 has the configured port. A non-voter has its own port, because
 * rqlite 8 changes a member's suffrage only when it rejoins from another address (measured).
 */
export function epochPorts(
  raftPort: number,
  epoch: number,
): { readonly voter: number; readonly replica: number } {
  const voter = raftPort + 1 + 2 * ((epoch - 1) % EPOCHS);
  return { voter, replica: voter + 1 };
}

export function lastEpochRaftPort(raftPort: number): number {
  return raftPort + EPOCH_PORTS;
}

/** Returns the Raft port of a member without a vote. No message that is meant for a voter reaches it there. */
export function learnerPort(raftPort: number, epoch: number): number {
  return epoch === 0 ? lastEpochRaftPort(raftPort) : epochPorts(raftPort, epoch).replica;
}

/** Returns the ports on which a node opens its outdated replica. The packet filter closes them to other hosts. */
export function salvagePorts(raftPort: number): { readonly http: number; readonly raft: number } {
  return { http: raftPort + EPOCH_PORTS + 1, raft: raftPort + EPOCH_PORTS + SALVAGE_PORTS };
}

export interface StoreTopology {
  readonly own: { readonly id: string; readonly address: string };
  readonly peers: readonly { readonly id: string; readonly address: string; readonly location: string }[];
  readonly raftPort: number;
  /** The address at which rqlited listens behind its Raft guard. */
  readonly raftLoopback: string;
  /** The layout is single, whose DR node votes only while it is promoted. */
  readonly isSingle?: boolean;
  /** The layout is two-two-one, in which every node votes whichever site serves. */
  readonly hasLease?: boolean;
}

/** Renders the flags with which rqlited joins the voters of an epoch. */
export function renderJoinFlags({ peers, raftPort }: StoreTopology, epoch: number): readonly string[] {
  const port = epoch === 0 ? raftPort : epochPorts(raftPort, epoch).voter;
  return [
    `-join=${peers.map(({ address }) => `${address}:${String(port)}`).join(',')}`,
    // rqlited exits after its last attempt, and a quorum may be missing for days.
    '-join-attempts=100000000',
    '-join-interval=2s',
  ];
}

/** Renders the flags with which an empty store joins without a vote, or `-` if the site has no other node. */
export function renderLearnerFlags(topology: StoreTopology, epoch: number): string {
  const { own, peers, raftPort, raftLoopback } = topology;
  if (peers.length === 0) return '-';
  const port = String(learnerPort(raftPort, epoch));
  return [
    `-raft-addr=${raftLoopback}:${port}`,
    `-raft-adv-addr=${own.address}:${port}`,
    '-raft-non-voter',
    '-bootstrap-expect=0',
    ...renderJoinFlags(topology, epoch),
  ].join(' ');
}
