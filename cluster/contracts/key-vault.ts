/**
 * The contract of the key vault, served over mTLS. Recorders may call only `certificates` and `sm2Key`.
 *
 * A person signs a statement by signing the UTF-8 bytes of its canonical JSON (RFC 8785). With a passkey, the WebAuthn
 * challenge is the SHA-256 of those bytes.
 */
import type { AuditProof, TreeHead } from './audit.js';
import type { Signature } from '../pki/signature.js';
import { method } from '../base/contract.js';
import {
  anyValue,
  array,
  boolean,
  integer,
  object,
  oneOf,
  optional,
  text,
  type Schema,
} from '../base/params.js';
import {
  keyPacket,
  retentionClass,
  type KeyPacket,
  type RetentionClass,
  type ServiceAlarm,
} from './recorder.js';

type ValueOf<S> = S extends Schema<infer T> ? T : never;

/** The longest time from a grant's `notBeforeWallMs` to its `expiresWallMs`. */
export const GRANT_LIFETIME_MS_MAX = 30 * 24 * 3_600_000;
export const BREAK_GLASS_LIFETIME_MS_MAX = 3_600_000;
export const VOICEMAIL_GRANT_LIFETIME_MS_MAX = 366 * 24 * 3_600_000;
/** How many unreviewed break-glass accesses one person may have, unless the vault's custodians set another limit. */
export const BREAK_GLASS_LIMIT = 3;

export const grant = object({
  /**
   * `voicemail` is a department's standing grant. It releases to its listeners only the
   * segments that the recorder has marked with `mailbox`.
   */
  kind: oneOf('grant', 'voicemail'),
  mailbox: optional(text(64)),
  /** The accounts that may use a voicemail grant. */
  listenerIds: optional(array(text(64))),
  grantId: text(64),
  siteId: text(32),
  /** An account ID. */
  requesterId: text(64),
  /** If present, only these calls. If absent, every call in the time range. */
  callIds: optional(array(text(64))),
  /** Only segments that overlap this time range are released. */
  fromWallMs: integer(0),
  toWallMs: integer(0),
  actions: array(oneOf('play', 'export')),
  reason: text(500),
  caseNumber: text(100),
  notBeforeWallMs: integer(0),
  expiresWallMs: integer(0),
  /** How often each vault accepts the grant in `openAccess`. */
  usesMax: integer(1),
  /** Signed by the requester alone. Limited to playing one call for at most an hour. */
  isBreakGlass: boolean,
});

export type Grant = ValueOf<typeof grant>;

export interface BreakGlassUse {
  readonly grantId: string;
  readonly requesterId: string;
  readonly callId: string;
  readonly wallMs: number;
}

/** The statement that the reviewer of a break-glass access signs. */
export function reviewStatementOf({
  grantId,
  requesterId,
  callId,
}: Omit<BreakGlassUse, 'wallMs'>): Readonly<Record<string, string>> {
  return { kind: 'breakGlassReview', grantId, requesterId, callId };
}

const approvalFields = {
  credentialId: text(1024),
  /** Browser key: ECDSA P-256 with SHA-256, as r || s. Passkey: the signature of the assertion. */
  signature: text(2048),
  /** Present for a passkey. */
  assertion: optional(object({ authenticatorData: text(2048), clientDataJSON: text(4096) })),
};

/** A person's signature over a statement. Binary values are in base64url. */
const approval = object(approvalFields);

export type Approval = ValueOf<typeof approval>;

/** The signatures of a grant's requester and approver, in either order. */
const grantApproval = object({ ...approvalFields, cosignature: optional(approval) });

/** The COSE algorithms (RFC 9053, RFC 8812) of the passkeys whose approvals the vault can verify, in order of preference. */
export const PASSKEY_ALGORITHMS = { eddsa: -8, es256: -7, rs256: -257 } as const;

export type GrantApproval = ValueOf<typeof grantApproval>;

/** The statement that two pinned people sign to pin another person's credential. */
const credential = object({
  kind: oneOf('browserKey', 'passkey'),
  /** Browser key: the base64url SHA-256 of the public key's SPKI. Passkey: its WebAuthn credential ID. */
  credentialId: text(1024),
  accountId: text(64),
  accountName: text(100),
  /** In base64url. Browser key: SPKI. Passkey: COSE. */
  publicKey: text(2048),
});

export type ApproverCredential = ValueOf<typeof credential>;

export interface ApproverState {
  readonly credential: ApproverCredential;
  /** Short enough to compare by eye between the panel and the vault's console. */
  readonly fingerprint: string;
  readonly state: 'pending' | 'pinned' | 'revoked';
  /** Account IDs, and the custodians' names if the credential was pinned at the console. */
  readonly endorsedBy: readonly string[];
}

const retentionChange = object({
  kind: oneOf('retention'),
  siteId: text(32),
  /** A change older than the last accepted one is refused. */
  wallMs: integer(0),
  years: object({ emergency: integer(2), outpatient: integer(2), inpatient: integer(2) }),
});

export type RetentionChange = ValueOf<typeof retentionChange>;

/**
 * An encryption subkey. There is one for each retention class and calendar quarter, and more after a rotation. A
 * quarter's key comes into use 14 days before the quarter, so find a part's key by its fingerprint, not by its date.
 */
export interface VaultKey {
  readonly fingerprint: string;
  readonly retentionClass: RetentionClass;
  /** A UTC quarter, such as `2026Q4`. */
  readonly period: string;
  readonly createdWallMs: number;
  /** When recorders should stop encrypting to it. */
  readonly expiresWallMs: number;
  /** The end of the retention period. The vault refuses to destroy the key earlier. */
  readonly destroyableWallMs: number;
  readonly destroyedWallMs: number | null;
  /** The vault has moved to another token. This key decrypts until its recordings have been re-encrypted. */
  readonly isInFormerToken?: boolean;
}

export type VaultAlarmCode =
  /** The key ceremony has not been held. */
  | 'vaultUninitialised'
  | 'vaultSealed'
  | 'vaultWrongPin'
  | 'vaultTokenMissing'
  /** The token lacks an encryption key that was never destroyed. */
  | 'vaultKeyMissing'
  /** Automatic rotation is overdue. The detail says whether 30, 7 or 1 days remain. */
  | 'vaultKeyExpiring'
  | 'vaultKeyExpired'
  /** The journal cannot be written or is damaged, so the vault releases no key. */
  | 'vaultJournalFailed'
  /** The vault's cluster certificate expires within 30 days, or has expired. */
  | 'vaultCertificateExpiring'
  /** In the last 7 days, the console has stood in for an endorser after the first two people were pinned. */
  | 'vaultConsolePin'
  /** A separate host's clock differs from the time that the vault has counted. */
  | 'vaultClockJumped'
  /** A node presented an audit log that does not extend the one that the vault saw before. */
  | 'vaultAuditMismatch';

export interface VaultStatus {
  readonly vaultId: string;
  /** `sealed` means locked. The API and the journal use these names. */
  readonly state: 'unsealed' | 'sealed' | 'uninitialised' | 'tokenMissing' | 'wrongPin';
  readonly token: { readonly label: string; readonly model: string; readonly isSoftware: boolean } | null;
  readonly keys: readonly VaultKey[];
  readonly retentionYears: Readonly<Record<RetentionClass, number>>;
  /** The software token was unlocked with a PIN that a person has chosen. */
  readonly hasWeakPin?: boolean;
  /** A panel has offered an export, which the custodians can restore. */
  readonly hasOfferedExport?: boolean;
  /** Present if the unlocked vault keeps replaced tokens. The custodians can delete `unused` ones. */
  readonly replacedTokens?: 'needed' | 'unused';
  readonly approvers: readonly ApproverState[];
  /** The newest head of each audit log that the vault has seen, with the vault's signature. */
  readonly auditHeads: readonly { readonly head: TreeHead; readonly signature: Signature }[];
  /** Break-glass accesses of the last 30 days, from the vault's own journal. */
  readonly breakGlass: readonly BreakGlassUse[];
  /** The accesses that count against their requester's limit, however old. */
  readonly unreviewedBreakGlass?: readonly BreakGlassUse[];
  readonly breakGlassLimit?: number;
  readonly alarms: readonly ServiceAlarm<VaultAlarmCode>[];
}

export interface VaultCertificates {
  readonly vaultId: string;
  /** An armoured OpenPGP certificate for each class. Encrypt to its newest valid subkey. */
  readonly encryption: Readonly<Record<RetentionClass, string>>;
  /** The armoured OpenPGP certificate that verifies exports. */
  readonly signing: string;
  /** The armoured OpenPGP certificate that verifies destruction certificates. Its key signs nothing for a caller. */
  readonly destruction: string;
  /** The subkeys in `encryption`. */
  readonly keys: readonly VaultKey[];
}

export interface DestructionCertificate {
  /** JSON that names the vault, the key, the time and the digest of the list of recordings. */
  readonly statement: string;
  /** An armoured, detached OpenPGP signature by the key in `VaultCertificates.destruction`. */
  readonly signature: string;
}

/** A vault's keys, approvers and retention periods, for the backup target. */
export interface KeyExport {
  /** Increases with each change of the vault. */
  readonly sequence: number;
  /** The fingerprints of encryption subkeys. */
  readonly liveKeys: readonly string[];
  readonly destroyedKeys: readonly string[];
  /** Encrypted with the custodians' recovery code, in base64. */
  readonly sealed: string;
}

export const KEY_VAULT_CONTRACT = {
  status: method({}).returns<VaultStatus>(),
  /**
   * Also works while the vault is locked.
   * @throws VAULT_SEALED before the key ceremony.
   */
  certificates: method({}).returns<VaultCertificates>(),
  /**
   * Returns the SM2 public key that belongs to an encryption subkey, as SPKI in base64.
   * @throws VAULT_SEALED, VAULT_REFUSED
   */
  sm2Key: method({ fingerprint: text(64) }).returns<{ readonly publicKey: string }>(),

  /** Returns the tree size from which the consistency proof for `openAccess` must start; 0 for a new log. */
  auditSize: method({ logId: text(64) }).returns<{ readonly size: number }>(),
  /**
   * Opens access to one recording for at most 30 minutes, if pinned keys of the requester and of another person have
   * signed the grant. The proof is for an audit entry with action
   * `recordingAccessed`, actor `grant.requesterId` (for voicemail, the listener), subject `callId` and detail
   * `{ grantId, action, vaultId }`. Each entry is accepted once, within 10 minutes. Only the peer that opened an access
   * can use it.
   * @throws VAULT_AUDIT_STALE if another access has advanced `auditSize` meanwhile; prove again and retry.
   * @throws VAULT_REFUSED, VAULT_SEALED
   */
  openAccess: method({
    grant,
    approval: grantApproval,
    callId: text(64),
    action: oneOf('play', 'export'),
    audit: anyValue as Schema<AuditProof>,
  }).returns<{ readonly accessId: string; readonly expiresWallMs: number }>(),
  /**
   * Returns the key of each segment, in base64. The vault reads the call ID and time inside each segment's
   * authenticated data, so a caller cannot pass off another recording as the granted one.
   * @param segments Up to 60 SEIPD packets of one part, in base64.
   * @throws VAULT_ACCESS_UNKNOWN if the access has expired or the vault has restarted; open it again.
   * @throws VAULT_REFUSED, VAULT_SEALED
   */
  releaseKeys: method({ accessId: text(64), keyPacket, segments: array(text()) }).returns<{
    readonly keys: readonly string[];
  }>(),
  /**
   * Signs an export with the signing key. The access must have been opened for `export`.
   * @param digest The SHA-384 of the OpenPGP signature's input, in base64.
   * @returns r || s, in base64.
   */
  signExport: method({ accessId: text(64), digest: text(64) }).returns<{ readonly signature: string }>(),
  /**
   * Stops counting a break-glass access against its requester. Does nothing for an access that does not count.
   * @param approval Another pinned person's signature over `reviewStatementOf`.
   * @throws VAULT_REFUSED
   */
  reviewBreakGlass: method({ grantId: text(64), approval }).returns<{ readonly done: true }>(),

  /**
   * Returns the armoured certificate of the drill key, to which only shadow drills record.
   * @throws VAULT_SEALED
   */
  drillCertificate: method({}).returns<{ readonly certificate: string }>(),
  /**
   * Returns the session key of a drill's recording in base64, without a grant.
   * @throws VAULT_REFUSED for a packet that is encrypted to any other key.
   * @throws VAULT_SEALED
   */
  unwrapDrillKey: method({ keyPacket }).returns<{ readonly sessionKey: string }>(),

  /**
   * Adds a credential as pending, and pins it once two other pinned people have endorsed it. Idempotent. In the lab's
   * demo mode it is pinned at once.
   */
  enrolApprover: method({ credential, endorsements: array(approval) }).returns<ApproverState>(),
  revokeApprover: method({ credentialId: text(1024) }).returns<{ readonly done: true }>(),

  /** Generates new encryption subkeys now. The vault also does so by itself before each quarter. */
  rotate: method({}).returns<{ readonly keys: readonly VaultKey[] }>(),
  /** Shortening any period needs the signatures of two pinned people. */
  setRetention: method({ change: retentionChange, approvals: array(approval) }).returns<{
    readonly done: true;
  }>(),
  /**
   * Encrypts a part's session key to another key of this vault, or of the other vault.
   * @param period The vault uses the first key of this or a later quarter. Default: the newest key.
   * @throws VAULT_REFUSED if every such key could be destroyed earlier than the part's present key, or if the
   *   custodians have not pinned the other vault.
   */
  rewrap: method({
    keyPacket,
    toVaultId: text(8),
    retentionClass,
    period: optional(text(6)),
  }).returns<KeyPacket>(),
  /**
   * Destroys a key whose retention period has ended. Idempotent.
   * @param recordings The number of recordings that expire with the key, and the SHA-256 of their sorted call IDs.
   * @throws VAULT_REFUSED before the key's `destroyableWallMs`.
   */
  destroyKey: method({
    fingerprint: text(64),
    recordings: object({ count: integer(0), sha256: text(64) }),
  }).returns<DestructionCertificate>(),
  /**
   * States that every copy of every recording is encrypted to one of these keys. For half an hour, the custodians may then
   * delete the replaced tokens.
   * @throws VAULT_REFUSED unless the present token has all of the keys.
   */
  confirmReplacedUnused: method({ fingerprints: array(text(64)) }).returns<{ readonly done: true }>(),

  /**
   * Returns the same export until the vault changes.
   * @throws VAULT_NO_RECOVERY_CODE, VAULT_SEALED, VAULT_TOKEN_FAILED
   */
  exportKeys: method({}).returns<KeyExport>(),
  /** Hands the vault the `sealed` parts of its exports, from which the custodians can restore it at its console. */
  offerKeys: method({ exports: array(text()) }).returns<{ readonly done: true }>(),
};

export type KeyVaultContract = typeof KEY_VAULT_CONTRACT;
