/** The events of the vault's journal. Apart from the recovery code and the counted time, the vault has no other state on disk. No event contains a secret. */
import type { TreeHead } from '#cluster/contracts/audit.js';
import type {
  ApproverCredential,
  DestructionCertificate,
  RetentionChange,
} from '#cluster/contracts/key-vault.js';

type Custodians = readonly string[];

export interface AccessOpened {
  readonly type: 'accessOpened';
  readonly accessId: string;
  readonly peer: string;
  readonly grantId: string;
  /** Stands for the grant, whose reason may contain patient data. */
  readonly grantSha256: string;
  readonly requesterId: string;
  readonly approverId: string;
  readonly isBreakGlass: boolean;
  /** The accounts that have signed the grant. Absent in older entries. */
  readonly signerIds?: readonly string[];
  readonly mailbox?: string;
  readonly callId: string;
  readonly action: string;
  readonly entryId: string;
  readonly entryIndex: number;
  readonly head: TreeHead;
  /** The other nodes that had co-signed the head. */
  readonly cosignedBy: readonly string[];
}

export interface KeyAdded {
  readonly type: 'keyAdded';
  readonly label: string;
  readonly fingerprint: string;
  /** The key's part of its certificate, in base64. */
  readonly packets: string;
}

/** An ephemeral ECDH point, and the AES-GCM ciphertext and tag, in base64. */
export type EncryptedPin = Readonly<Record<'point' | 'text' | 'tag', string>>;

export type VaultEvent =
  | { readonly type: 'ceremonyStarted' | 'initialised' | 'tokenAbandoned'; readonly custodians: Custodians }
  | { readonly type: 'recoveryCodeShown' | 'restored'; readonly custodians: Custodians }
  | {
      readonly type: 'pinChanged' | 'clockConfirmed' | 'replacedTokensDeleted';
      readonly custodians: Custodians;
    }
  | { readonly type: 'sealed' | 'unsealed' | 'pinRejected' | 'journalRecovered' }
  /** Only in older journals. */
  | { readonly type: 'twoSignaturesRequired' }
  | KeyAdded
  /** The whole move to a hardware token is one event, so that a power cut cannot leave a part of it. */
  | {
      readonly type: 'tokenReplaced';
      readonly custodians: Custodians;
      readonly keys: readonly KeyAdded[];
      readonly formerPin: EncryptedPin;
    }
  | { readonly type: 'rotationRequested' | 'keysExported'; readonly peer: string }
  | {
      readonly type: 'destructionStarted' | 'drillKeyUsed';
      readonly peer: string;
      readonly fingerprint: string;
    }
  | {
      readonly type: 'keyDestroyed';
      readonly fingerprint: string;
      readonly certificate: DestructionCertificate;
    }
  | {
      readonly type: 'retentionChanged';
      readonly change: RetentionChange;
      readonly approvedBy: readonly string[];
    }
  | { readonly type: 'peerPinned'; readonly fingerprint: string; readonly custodians: Custodians }
  | {
      readonly type: 'rewrapped';
      readonly peer: string;
      readonly from: string;
      readonly toVaultId: string;
      readonly to: string;
    }
  | { readonly type: 'approverEnrolled'; readonly credential: ApproverCredential }
  | { readonly type: 'approverEndorsed'; readonly credentialId: string; readonly byCredentialId: string }
  | {
      readonly type: 'approverPinned';
      readonly credentialId: string;
      readonly by: readonly string[];
      /** Pinned at the console, although two people had been pinned before. */
      readonly isRecovery?: boolean;
    }
  | { readonly type: 'approverRevoked'; readonly credentialId: string; readonly peer: string }
  | AccessOpened
  /** The first access under a break-glass grant. Unlike `accessOpened`, it is part of a key export. */
  | ({ readonly type: 'breakGlassCounted' } & Pick<
      AccessOpened,
      'grantId' | 'grantSha256' | 'requesterId' | 'callId'
    >)
  | { readonly type: 'breakGlassReviewed'; readonly grantId: string; readonly reviewerId: string }
  | { readonly type: 'breakGlassLimitSet'; readonly limit: number; readonly custodians: Custodians }
  | {
      readonly type: 'keyUnwrapped';
      readonly accessId: string;
      readonly fingerprint: string;
      readonly packetSha256: string;
    }
  | { readonly type: 'exportSigned'; readonly accessId: string; readonly digest: string }
  | { readonly type: 'auditMismatch'; readonly head: TreeHead }
  | {
      readonly type: 'refused';
      readonly peer: string;
      readonly method: string;
      readonly reason: string;
      /** The IDs that the request named. */
      readonly subject: Readonly<Record<string, string>>;
    };
