/** The records of the audit log. Each node keeps its own log as an RFC 6962 Merkle tree. Hashes are in hexadecimal. */
import type { Signature } from '../pki/signature.js';

export interface AuditEntry {
  readonly entryId: string;
  readonly node: string;
  readonly wallMs: number;
  /** An account ID, or empty if no account was involved. */
  readonly actor: string;
  /** A stable identifier, such as login, logout or accountAdded. */
  readonly action: string;
  /** The target of the action. */
  readonly subject: string;
  readonly outcome: 'done' | 'refused' | 'failed';
  readonly detail: Readonly<Record<string, string>>;
}

export interface TreeHead {
  /** Starts with the node ID. A node that gets a new disk starts a new log. */
  readonly logId: string;
  readonly size: number;
  readonly rootHash: string;
  readonly wallMs: number;
}

/** All values are in base64. */
export interface Sm2Signature {
  /** As SPKI. */
  readonly publicKey: string;
  /** The panel's ECDSA signature over `{ publicKey }`. */
  readonly keySignature: string;
  /** SM2 with SM3 in DER, over the same bytes as the panel's ECDSA signature of the head. */
  readonly value: string;
}

export interface SignedHead {
  readonly head: TreeHead;
  /** By the panel of the log's node, which adds `sm2` under the SM profile. */
  readonly signature: Signature & { readonly sm2?: Sm2Signature };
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

/** An entry as the store and an export hold it. Nothing in it is trusted before it has been verified. */
export interface StoredEntry {
  readonly logId: string;
  readonly index: number;
  /** The canonical JSON of the entry, which is the leaf of the tree. */
  readonly text: string;
  /** The node's signature over the leaf and its position (entry-signature.ts), under the name that the store and exports use. */
  readonly seal: string;
}

/** A root that a co-signer, or the log's node, has seen. It is unsigned, and serves only to locate a fork. */
export interface EarlierRoot {
  readonly cosigner: string;
  readonly size: number;
  readonly rootHash: string;
}

/** What the store, the panels and the vaults say about one log. */
export interface LogEvidence {
  readonly logId: string;
  readonly heads: readonly SignedHead[];
  readonly earlierRoots: readonly EarlierRoot[];
  /** The number of entries that are known to have reached the store. Later ones may still be on their way. */
  readonly storedSize: number;
}

export interface Evidence {
  readonly wallMs: number;
  readonly logs: readonly LogEvidence[];
  /** The panels and vaults that did not answer, such as `admin.b`. */
  readonly unreachable: readonly string[];
}
//use
