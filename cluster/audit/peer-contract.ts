/** The requests that the panels make of each other for the audit log. */
import { method } from '../base/contract.js';
import { array, integer, text } from '../base/params.js';
import type { Signature } from '../pki/signature.js';
import type { EarlierRoot, SignedHead } from '../contracts/audit.js';
import { signedHeadSchema } from './verify-proof.js';

export type CosignAnswer =
  | { readonly kind: 'signed'; readonly signature: Signature }
  /** The consistency proof must start at this size. */
  | { readonly kind: 'stale'; readonly size: number }
  | { readonly kind: 'conflict' };

/** What a co-signer knows about the log of another node. */
export interface RememberedLog {
  readonly newest: SignedHead;
  /** The last head under each earlier certificate of the node, which is needed to check the entry signatures of that time. */
  readonly retired?: readonly SignedHead[];
  readonly earlierRoots: readonly EarlierRoot[];
  /** Heads that the node signed and that do not extend `newest`. */
  readonly conflicts: readonly SignedHead[];
}

export interface KnownHeads {
  readonly own: SignedHead;
  /** The number of entries of the node's own log that it has written to the store. */
  readonly storedSize: number;
  /** Recent roots of the node's own log, if a peer refuses it. */
  readonly ownRoots: readonly EarlierRoot[];
  readonly remembered: readonly RememberedLog[];
}

export const AUDIT_PEER_CONTRACT = {
  cosignAuditHead: method({
    signedHead: signedHeadSchema,
    fromSize: integer(0),
    path: array(text(64)),
  }).returns<CosignAnswer>(),
  auditHeads: method({}).returns<KnownHeads>(),
  repairAuditLog: method({ logId: text(64) }).returns<{ readonly done: true }>(),
};

export type AuditPeerContract = typeof AUDIT_PEER_CONTRACT;
