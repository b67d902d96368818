/** The contract of the key vault's local socket, which only root can use. It serves the `wardline vault` commands. */
import { method } from '../base/contract.js';
import type { ApproverState, VaultCertificates, VaultKey, VaultStatus } from './key-vault.js';
import { array, boolean, integer, text } from '../base/params.js';

export interface CeremonyRecord {
  readonly siteId: string;
  readonly vaultId: string;
  readonly wallMs: number;
  readonly custodians: readonly string[];
  readonly token: VaultStatus['token'];
  /** Identifies the three encryption certificates. The other vault's custodians pin it. */
  readonly vaultFingerprint: string;
  /** The fingerprint of each certificate's primary key. */
  readonly certificates: readonly { readonly name: string; readonly fingerprint: string }[];
  readonly keys: readonly VaultKey[];
}

export interface JournalHead {
  /** The number of entries. */
  readonly seq: number;
  readonly hash: string;
}

export interface JournalReport {
  /** The last entry up to which the hash chain is intact. */
  readonly head: JournalHead;
  /** Null if the whole journal is intact. */
  readonly problem: string | null;
  readonly entries: readonly {
    readonly seq: number;
    readonly wallMs: number;
    readonly event: { readonly type: string };
  }[];
}

export interface ConsoleStatus extends VaultStatus {
  readonly vaultFingerprint: string | null;
  /** The fingerprint of the other vault, once it is pinned. */
  readonly peerFingerprint: string | null;
  readonly journal: JournalHead;
  /** A ceremony would create a software token, and so set its PIN. */
  readonly needsNewPin: boolean;
  /** The vault's folder has a software token from which `moveKeys` could start. */
  readonly canMoveKeys: boolean;
  /** A token is this vault's if it holds all of these keys. */
  readonly primaryKeyLabels: readonly string[];
}

export interface RestoredKeys {
  /** The time of the last change in the export. */
  readonly changedWallMs: number;
  /** Where the earlier journal and token are now. */
  readonly replacedFolder: string;
}

/** The names of two different people. */
const custodians = array(text(100));
const pin = text(255);

export const VAULT_CONSOLE_CONTRACT = {
  /** For the watchdog. */
  ping: method({}).returns<{ readonly done: true }>(),
  status: method({}).returns<ConsoleStatus>(),
  certificates: method({}).returns<VaultCertificates>(),
  /**
   * The key ceremony. Creates the token if it is SoftHSM2's, generates the keys and tests them.
   * @param isReplacingLostToken Gives up the keys of a token that the vault can no longer find.
   */
  init: method({ custodians, pin, isReplacingLostToken: boolean }).returns<CeremonyRecord>(),
  /**
   * Generates new keys in the connected hardware token, and keeps the software token for the earlier recordings. Safe to repeat
   * after a failure.
   * @param formerPin That of the software token.
   */
  moveKeys: method({ custodians, pin, formerPin: pin }).returns<CeremonyRecord>(),
  /** @throws VAULT_REFUSED unless a panel has just confirmed that no recording needs them. */
  deleteReplacedTokens: method({ custodians }).returns<{ readonly done: true }>(),
  /** Returns the record again, with the present time, if the response to `init` was lost. */
  ceremonyRecord: method({ custodians }).returns<CeremonyRecord>(),
  /** The vault stays locked across restarts, until `unseal`. */
  seal: method({}).returns<{ readonly done: true }>(),
  /** Makes exactly one login attempt. */
  unseal: method({ pin }).returns<{ readonly done: true }>(),
  /** Gives a software token a generated PIN, and updates a stored PIN unless that is a systemd credential. */
  changePin: method({ custodians, pin, newPin: pin }).returns<{ readonly hasStaleCredential: boolean }>(),
  /** Has a separate host trust its clock again, if that shows `date` (YYYY-MM-DD) in some time zone. */
  confirmClock: method({ custodians, date: text(10) }).returns<{ readonly done: true }>(),
  rotate: method({}).returns<{ readonly keys: readonly VaultKey[] }>(),
  /** Stands in for one endorser. Another pinned person, if there is any, must have endorsed the credential. */
  pinApprover: method({ fingerprint: text(64), custodians }).returns<ApproverState>(),
  revokeApprover: method({ fingerprint: text(64) }).returns<ApproverState>(),
  /** Sets how many unreviewed break-glass accesses one person may have. No node can change it. */
  setBreakGlassLimit: method({ limit: integer(1), custodians }).returns<{ readonly done: true }>(),
  /** Allows `rewrap` to the vault that has this fingerprint. */
  pinPeer: method({ fingerprint: text(64), custodians }).returns<{ readonly done: true }>(),
  /** Returns the code that encrypts the vault's exports. It is created on first use, and nothing is exported before. */
  recoveryCode: method({ custodians }).returns<{ readonly code: string }>(),
  /**
   * Returns to the latest export that a panel has offered. The vault is locked afterwards.
   * @param isGivingUpKeys Continues although the vault has keys that the export lacks.
   */
  restore: method({ custodians, code: text(100), isGivingUpKeys: boolean }).returns<RestoredKeys>(),
  /** Verifies the whole journal on the disk, and returns its last entries. */
  journal: method({ last: integer(0) }).returns<JournalReport>(),
};

export type VaultConsoleContract = typeof VAULT_CONSOLE_CONTRACT;
