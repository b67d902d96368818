/** The audit log, as the panel's features use it. */
import type { Handlers } from '../base/contract.js';
import type { AuditEntry, AuditProof, SignedHead, TreeHead } from '../contracts/audit.js';
import type { AuditPeerContract } from './peer-contract.js';

export type { AuditProof };

/** All given fields must match. */
export interface AuditFilter {
  readonly fromWallMs?: number;
  /** Exclusive. */
  readonly toWallMs?: number;
  readonly actor?: string;
  readonly action?: string;
  readonly subject?: string;
  readonly outcome?: AuditEntry['outcome'];
  /** Any of these. */
  readonly subjects?: readonly string[];
  readonly actions?: readonly string[];
  /** The patient ref in the detail `patient`, or among the detail `candidates`. */
  readonly patient?: string;
  readonly candidate?: string;
  /** The last entry of the previous page. */
  readonly before?: { readonly wallMs: number; readonly logId: string; readonly index: number };
  readonly limit: number;
}

export interface FoundEntry extends AuditEntry {
  readonly logId: string;
  readonly index: number;
  /** False unless the log's node signed this entry at this position, and a signed head covers the position. */
  readonly isSigned: boolean;
}

export interface LogProblem {
  /**
   * `uncovered`: no signed head covers the entries. `behind`: the entries exist but have not been replicated yet, which
   * is the only kind that is no sign of tampering.
   */
  readonly kind:
    | 'edited'
    | 'deleted'
    | 'inserted'
    | 'reordered'
    | 'truncated'
    | 'forked'
    | 'uncovered'
    | 'behind';
  /** The first bad entry, counted from 0. */
  readonly index: number;
  /** Greater than `index` if a fork can only be narrowed down to a range. */
  readonly lastIndex: number;
}

export interface LogReport {
  readonly logId: string;
  /** The size of the largest signed head. */
  readonly size: number;
  /** The newest head signed by the log's node that the entries match. */
  readonly verifiedHead: TreeHead | null;
  /** The newest of those heads that has an SM2 signature, which covers all entries before it. */
  readonly sm2?: { readonly size: number; readonly wallMs: number; readonly publicKey: string };
  /** For each co-signer, such as `admin.b` or `vault.v`, the newest of its heads that the entries match. */
  readonly cosigners: readonly { readonly name: string; readonly size: number; readonly wallMs: number }[];
  readonly problem: LogProblem | null;
}

export interface AuditReport {
  /** When the heads were collected. */
  readonly wallMs: number;
  readonly logs: readonly LogReport[];
  /** The panels and vaults that did not say which heads they remember. */
  readonly unreachable: readonly string[];
  /** True if no log has a problem, and either all vaults or all panels answered. No access can then be missing. */
  readonly isComplete: boolean;
}

export interface VerificationState {
  /** In entries. Null unless a verification is running. */
  readonly progress: { readonly done: number; readonly total: number } | null;
  readonly report: AuditReport | null;
  /** The logs whose problem an audit administrator has acknowledged. */
  readonly acknowledged: readonly string[];
  /** Why the last verification could not finish. */
  readonly failure: string | null;
}

export interface AccessReport {
  /** The `recordingAccessed` and `callMonitored` entries, newest first. */
  readonly accesses: readonly FoundEntry[];
  /** Null while the logs are still being read. An empty list proves nothing unless the report is complete. */
  readonly report: AuditReport | null;
}

/** Proofs about a node's own log, for an outside witness. A proof is absent if its position is beyond the log's end. */
export interface LogProof {
  readonly signedHead: SignedHead;
  readonly consistency?: { readonly fromRootHash: string; readonly path: readonly string[] } | undefined;
  readonly included?: { readonly entry: AuditEntry; readonly path: readonly string[] } | undefined;
}

export interface AuditPort {
  /**
   * The ID of this node's log, for the vault's `auditSize`.
   * @throws AUDIT_UNWRITABLE
   */
  getLogId(): string;
  /**
   * Reads up to `count` entries of this node's log from its disk. `size` counts the whole log.
   * @throws AUDIT_UNWRITABLE
   */
  readOwn(start: number, count: number): { readonly size: number; readonly entries: readonly AuditEntry[] };
  /** Appends in the background. Never throws: while the disk fails, entries wait in memory and an alarm is raised. */
  append(entry: AuditEntry): void;
  /**
   * Appends durably, waits briefly for a co-signature, and returns the proof with or without one.
   * @param entry From `identity.newAuditEntry`.
   * @param fromSize The size of this log that the vault saw last.
   * @throws AUDIT_UNWRITABLE, AUDIT_ROLLED_BACK, PKI_UNREADABLE
   */
  appendProven(entry: AuditEntry, fromSize: number): Promise<AuditProof>;
  /**
   * Signs the current head of this node's log, and proves that it extends `fromSize` entries and includes entry `index`.
   * @throws AUDIT_UNWRITABLE, PKI_UNREADABLE
   */
  proveLog(fromSize: number, index?: number): Promise<LogProof>;
  /**
   * Searches the logs of all nodes in the store, newest first. A new entry appears shortly after it was appended.
   * @throws STORE_...
   */
  search(filter: AuditFilter): Promise<readonly FoundEntry[]>;
  /**
   * Lists who has played a call's recording or monitored it live, after verifying the entries that are new since the last verification.
   * @throws STORE_..., PKI_UNREADABLE
   */
  findAccesses(callId: string): Promise<AccessReport>;
  readonly verification: VerificationState;
  /** Verifies every entry in this node's replica of the store. The result is in `verification`. Never rejects. */
  verify(): Promise<void>;
  /**
   * Returns the lines of an export (docs/integrator/audit-export.md).
   * @throws STORE_..., PKI_UNREADABLE
   */
  openExport(): Promise<AsyncIterable<string>>;
  /**
   * Has the log's node write the whole log from its disk to the store again, in the background.
   * @throws AUDIT_NOT_REPAIRABLE, PANEL_NODE_UNAVAILABLE
   */
  repair(logId: string): Promise<void>;
  /** They serve the panels of the other nodes. */
  readonly peerHandlers: Handlers<AuditPeerContract>;
}
