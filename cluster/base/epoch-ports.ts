/** The ports that the store uses after a DR promotion. They follow the configured Raft port (docs/adr/0055). Pure. */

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

/** Returns the ports on which a node opens its outdated replica. The packet filter closes them to other hosts. */
export function salvagePorts(raftPort: number): { readonly http: number; readonly raft: number } {
  return { http: raftPort + EPOCH_PORTS + 1, raft: raftPort + EPOCH_PORTS + SALVAGE_PORTS };
}
