/**
 * The contract with which recorders copy recordings from each other over mTLS. Each recorder pulls from all others, so
 * no method changes a recording.
 */
import type { Signature } from '../pki/signature.js';
import { method, type Done, type Method, type ParamsOf } from '../base/contract.js';
import { anyValue, array, integer, object, string, text, type Bytes } from '../base/params.js';
import {
  ARCHIVE_CONTRACT,
  type KeyPacket,
  type PartManifest,
  type S3Settings,
  type SegmentEntry,
} from './recorder.js';

export interface DatedKeyPacket extends KeyPacket {
  /** 0 for the original packet. Of two packets for the same vault, the newer one wins. */
  readonly wallMs: number;
}

export interface ClosedPart {
  readonly manifest: PartManifest;
  readonly signature: Signature;
  /** The node that signed the manifest. */
  readonly closedBy: string;
  readonly keyPackets: readonly DatedKeyPacket[];
  /** True if this node reads the segments from S3 and has no local copy of them. */
  readonly isInS3: boolean;
}

/** Everything that a node stores about a call, except for the segments. */
export interface CallRecord {
  readonly parts: readonly ClosedPart[];
  /** Kept for ever, so that replication does not bring the recording back. */
  readonly erased?: { readonly wallMs: number; readonly partIds: readonly string[] };
}

/** What is known about a part before its first segment. */
export interface PartHeader extends Omit<PartManifest, 'segments' | 'lostTail' | 'endReason'> {
  readonly keyPackets: readonly KeyPacket[];
}

export interface DatedS3Settings {
  readonly settings: (S3Settings & { readonly secretAccessKey: string }) | null;
  readonly updatedWallMs: number;
}

export const REPLICATION_CONTRACT = {
  /**
   * Lists the next calls in this node's change log. The request also confirms everything before `position`. If `logId`
   * is not that of the log, the list starts at the beginning.
   */
  changes: method({ logId: string, position: integer(0) }).returns<{
    readonly logId: string;
    readonly callIds: readonly string[];
    readonly nextPosition: number;
    readonly s3: DatedS3Settings;
  }>(),
  /** @throws RECORDING_CORRUPT */
  record: method({ callId: text(64) }).returns<CallRecord>(),
  segments: { params: ARCHIVE_CONTRACT.segments.params } as Method<
    ParamsOf<typeof ARCHIVE_CONTRACT.segments>,
    { readonly segments: readonly Bytes[] }
  >,
  /**
   * Lists the parts that this node is recording. A part in `have` comes with some of the segments after its first
   * `count`, and any other part with its header.
   */
  openParts: method({ have: array(object({ partId: text(64), count: integer(0) })) }).returns<{
    readonly parts: readonly {
      readonly partId: string;
      readonly header?: PartHeader;
      /** Despite its name, `base64` may be binary. */
      readonly segments: readonly { readonly entry: SegmentEntry; readonly base64: Bytes }[];
    }[];
    readonly hasMore: boolean;
    /** Changes whenever `changes` has something new to report. */
    readonly revision: string;
    /** True if this node has no open part, and will call `wake` when it has news. */
    readonly willWake: boolean;
  }>(),
  /** Tells this node that the caller has something to copy. */
  wake: method({}).returns<Done>(),
};

export type ReplicationContract = typeof REPLICATION_CONTRACT;

/** Only for the host service of the recorder's own node, which encrypts the settings for a backup. */
export const S3_BACKUP_CONTRACT = {
  datedS3: method({}).returns<DatedS3Settings>(),
  /** Takes what `datedS3` once returned, unless this node's settings are newer. Returns those that apply. */
  adoptS3: method({ dated: anyValue }).returns<DatedS3Settings>(),
};

export type S3BackupContract = typeof S3_BACKUP_CONTRACT;

/** Only for the partner's recorder. */
export const PARTNER_KEYS_CONTRACT = {
  /** Returns the public encryption certificates that this recorder last had from a vault, as JSON. */
  cachedCertificates: method({ vaultId: text(64) }).returns<string | null>(),
};
