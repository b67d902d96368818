/**
 * Panel accounts and related data, shared by all nodes. Reads use the local replica, so they may be stale but work
 * without a leader. Times are wall-clock milliseconds.
 */
import type { AuditEntry } from '../../contracts/audit.js';
import type { Signature } from '../../pki/signature.js';

export interface PasskeyRecord {
  /** base64url */
  readonly id: string;
  readonly publicKey: string;
  readonly counter: number;
  readonly name: string;
  readonly addedWallMs: number;
}

/**
 * The enterprise directory that holds the account. Its permissions come from its groups there, which are read at each
 * login.
 */
export interface AccountOrigin {
  readonly from: 'ldap' | 'oidc';
  /** The account's permanent ID in that directory, independent of its name. */
  readonly subject: string;
}

/** Whether two people have vouched for an account. account-trust.ts has the rules. */
export interface AccountTrust {
  /** An `inherited` account is older than the confirmations. It counts as confirmed and is listed for review. */
  readonly state: 'confirmed' | 'inherited' | 'unconfirmed';
  /** True from the first confirmation onwards. */
  readonly wasConfirmed: boolean;
  /** Assigned roles that take effect at the next confirmation. */
  readonly pendingRoles: readonly string[];
  /** The accounts that have created, reset or re-enabled this one since its last confirmation. */
  readonly sponsorIds: readonly string[];
  /**
   * Until the next confirmation, the account reaches no patient data but that of its own caller. An unconfirmed agent or
   * API client without it keeps its access.
   */
  readonly isRestricted?: true;
  /**
   * Votes for the next confirmation, each with a digest of the credentials and roles that it is for. Slips are kept here
   * too (web-admin/auth/slips.ts), so that everything that voids a vote also voids them.
   */
  readonly votes: readonly { readonly by: string; readonly digest: string; readonly wallMs: number }[];
}

export interface OneTimeCode {
  /** SHA-256, in hexadecimal. */
  readonly hash: string;
  readonly expiresWallMs: number;
}

export interface AccountRecord {
  readonly accountId: string;
  /** Unique and in lower case. */
  readonly name: string;
  readonly displayName: string;
  /** The roles in effect. */
  readonly roles: readonly string[];
  /** Undefined for an `inherited` account. */
  readonly trust?: AccountTrust;
  /** The unused code of a new or reset account. */
  readonly enrolment?: OneTimeCode | undefined;
  /** The latest reset. A login with one of the former passwords is told of it. */
  readonly reset?: {
    readonly by: string;
    readonly wallMs: number;
    readonly passwordHashes?: readonly string[];
  };
  /** Only in the site's first account: the codes of the other founders. */
  readonly founderCodes?: readonly OneTimeCode[];
  /** For agents and supervisors: the departments whose callers and CDRs they can see. */
  readonly departments: readonly string[];
  /**
   * A PHC string. Undefined if the enterprise directory checks the password, or the account uses another credential.
   */
  readonly passwordHash?: string | undefined;
  /** The password was set by another person. The owner must change it before doing anything else. */
  readonly isPasswordGiven?: boolean;
  /** Undefined for a local account. */
  readonly origin?: AccountOrigin;
  /** In base 32, encrypted with the seal key. Undefined until the user has enrolled. */
  readonly totpKey?: string | undefined;
  readonly passkeys: readonly PasskeyRecord[];
  /** For an API account: the SHA-256 of its API key, in hexadecimal. */
  readonly keyHash?: string | undefined;
  readonly isDisabled: boolean;
  /** Starts at 1 and is incremented by each change. */
  readonly revision: number;
  readonly changedBy: string;
  readonly changedWallMs: number;
}

/** The keys by which the panels of different nodes authenticate each other. */
export interface PanelNodeRecord {
  readonly nodeId: string;
  /** Public key that verifies the node's session tokens (SPKI, PEM). */
  readonly tokenKey: string;
  /** Certificate that verifies the node's TLS connections (PEM). */
  readonly certificate: string;
  /** By the panel's cluster key, over the other fields. A record without one is ignored. */
  readonly signature?: Signature;
}

/** Revokes the tokens of one session, or of all sessions of an account, that were issued before `beforeWallMs`. */
export interface Revocation {
  readonly subject: string;
  readonly beforeWallMs: number;
}

/** Starts the ID of the review of a console override. Its alarm must not age out, so every snapshot includes it. */
export const OVERRIDE_ID_PREFIX = 'console-';

export interface ApprovalRecord {
  readonly approvalId: string;
  /** A higher revision replaces a lower one. */
  readonly revision: number;
  readonly kind: string;
  /** Human-readable description. */
  readonly summary: string;
  readonly reason: string;
  readonly details: Readonly<Record<string, string>>;
  readonly requestedBy: string;
  readonly requestedWallMs: number;
  readonly expiresWallMs: number;
  readonly state: 'pending' | 'approved' | 'refused' | 'withdrawn';
  readonly decidedBy: string | null;
  readonly decidedWallMs: number | null;
  readonly decisionNote: string | null;
}

export interface IdentitySnapshot {
  readonly accounts: readonly AccountRecord[];
  readonly nodes: readonly PanelNodeRecord[];
  readonly revocations: readonly Revocation[];
  readonly approvals: readonly ApprovalRecord[];
}

/** Cut-off times. Older records may be omitted. */
export interface SnapshotSince {
  /** Applies to session revocations. Account revocations are few and are always read. */
  readonly revokedWallMs: number;
  /** Applies to approvals. */
  readonly requestedWallMs: number;
}

/**
 * Every method may throw STORE_UNAVAILABLE, STORE_NO_LEADER, STORE_NO_TABLES or STORE_REFUSED. The first three are safe to
 * retry.
 */
export interface IdentityPort {
  readSnapshot(since: SnapshotSince): Promise<IdentitySnapshot>;
  /** Reads an account from the leader, since the local replica may lag. */
  findAccount(accountId: string): Promise<AccountRecord | undefined>;
  /**
   * Adds the first account of the site.
   * @returns False if an account already exists.
   */
  addFirst(account: AccountRecord): Promise<boolean>;
  /** @returns False if the name is taken. */
  add(account: AccountRecord): Promise<boolean>;
  /**
   * Replaces an earlier revision of an account.
   * @returns False if the account was changed concurrently.
   */
  replace(account: AccountRecord): Promise<boolean>;
  putNode(node: PanelNodeRecord): Promise<void>;
  /** Returns approvals by request time, newest first. */
  findApprovals(beforeWallMs: number, limit: number): Promise<readonly ApprovalRecord[]>;
}

/** Non-blocking writes, which go to this node's disk first and to the store later (continuity rule 20). */
export interface IdentityJournalPort {
  /** Only for programs other than the panel, which has the audit log itself. */
  audit(entry: AuditEntry): void;
  revoke(revocation: Revocation): void;
  approval(record: ApprovalRecord): void;
}

/** Indexed SQL for an approval's kind. It tolerates a damaged row, which would otherwise stop a restore. */
export const APPROVAL_KIND = "CASE WHEN json_valid(json) THEN json_extract(json, '$.kind') END";
