/** The records of the audit log. Each node keeps its own log as an RFC 6962 Merkle tree. Hashes are in hexadecimal. */
import type { Signature } from '../pki/signature.js';
import type { AuditEntry } from '../store/identity/identity-port.js';

export interface TreeHead {
  /** Starts with the node ID. A node that gets a new disk starts a new log. */
  readonly logId: string;
  readonly size: number;
  readonly rootHash: string;
  readonly wallMs: number;
}

export interface SignedHead {
  readonly head: TreeHead;
  /** By the panel of the log's node. */
  readonly signature: Signature;
  /** By other nodes or a vault, each after checking that the head extends the last one it saw. */
  readonly cosignatures: readonly Signature[];
}

/** Shows a vault that an entry is in the log. */
export interface AuditProof {
  readonly entry: AuditEntry;
  readonly index: number;
  readonly inclusion: readonly string[];
  readonly signedHead: SignedHead;
  /** From the tree size that the vault saw last. */
  readonly consistency: { readonly fromSize: number; readonly path: readonly string[] };
}
