/** The audit log, as the panel's features use it. */
import type { AuditEntry } from '../store/identity/identity-port.js';
import type { AuditProof } from './audit-types.js';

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

export interface AuditPort {
  /**
   * The ID of this node's log, for the vault's `auditSize`.
   * @throws AUDIT_UNWRITABLE
   */
  getLogId(): string;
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
   * Searches the logs of all nodes in the store, newest first. A new entry appears shortly after it was appended.
   * @throws STORE_...
   */
  search(filter: AuditFilter): Promise<readonly FoundEntry[]>;
}
