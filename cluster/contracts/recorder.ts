/**
 * The contracts of the recorder. Call control uses the local socket to say which calls to record. The panels read and
 * maintain the archive over mTLS. No method returns audio in plaintext.
 *
 * A recording is identified by its call ID. It consists of parts, each written by one recorder process under one
 * session key. A part is a sequence of segments of up to 2 s (cluster/openpgp/segment.ts), or of transcript lines.
 */
import { RETENTION_CLASSES } from '../base/recording-policy.js';
import type { Signature } from '../pki/signature.js';
import { method } from '../base/contract.js';
import {
  array,
  boolean,
  integer,
  object,
  oneOf,
  optional,
  string,
  text,
  type Schema,
} from '../base/params.js';
import type { CryptoProfile } from './crypto-profiles.js';
import type { CallRecord, ClosedPart } from './recorder-replication.js';
import { transcriptLine } from './transcript.js';

export type RetentionClass = (typeof RETENTION_CLASSES)[number];

export const retentionClass = oneOf(...RETENTION_CLASSES);

/** A problem that a process reports for the panel's alarm list. */
export interface ServiceAlarm<Code extends string = string> {
  readonly code: Code;
  /** Names the cause. Never contains patient data. */
  readonly detail: string;
}

/**
 * The alarms of the archive. A recorder reports each code at most once.
 * - `recordingDiskLow`: less than a tenth of the disk is left for recordings, or it will be full within 30 days.
 * - `recordingDiskFull`: segments cannot be written, and are buffered in memory.
 * - `recordingAudioLost`: that buffer, the queue for session keys or an RTP socket overflowed within the last 24 hours.
 * - `recordingPeerUnreachable`: the recorder of the partner or the DR site has not answered for a minute.
 * - `recordingReplicationBehind`: another node has not copied a part that is 15 minutes old.
 * - `recordingCorrupt`: a recording is damaged, and no other node has supplied an intact copy yet.
 * - `recordingRepaired`: a damaged recording was repaired within the last 24 hours; the disk may be failing.
 * - `recordingS3Failing`: the S3 server cannot be used. Recordings stay on the local disk.
 * - `recordingIndexBehind`: recordings have not been searchable for 5 minutes, because the store is not writable.
 */
export type ArchiveAlarmCode =
  | 'recordingDiskLow'
  | 'recordingDiskFull'
  | 'recordingAudioLost'
  | 'recordingPeerUnreachable'
  | 'recordingReplicationBehind'
  | 'recordingCorrupt'
  | 'recordingRepaired'
  | 'recordingS3Failing'
  | 'recordingIndexBehind';

/**
 * The alarms of the capture side. A recorder reports each code at most once.
 * - `recordingNoKey`: no vault's certificate is known, so calls are not being recorded.
 * - `recordingVaultMissing`: one vault's certificate is unknown, so that vault cannot decrypt new recordings.
 * - `recordingKeyExpired`: a vault's newest encryption subkey has expired. Recording continues with it.
 * - `recordingSm2KeyMissing`: a vault's SM2 key is unknown, so its key packets are stored without the SM2 envelope.
 * - `recordingCertificateExpiring`: the recorder's cluster certificate expires within 30 days.
 * - `recordingCertificateInvalid`: it is missing or has expired. Recording continues, but nothing is copied or played.
 * - `recordingMirrorDown`: the partner has not accepted the in-memory mirror for 30 s, so a crash would lose more audio.
 * - `recordingOpusFailed`: the Opus encoder cannot be loaded or has failed. Recording continues in G.711.
 */
export type CaptureAlarmCode =
  | 'recordingNoKey'
  | 'recordingVaultMissing'
  | 'recordingKeyExpired'
  | 'recordingSm2KeyMissing'
  | 'recordingCertificateExpiring'
  | 'recordingCertificateInvalid'
  | 'recordingOpusFailed'
  | 'recordingMirrorDown';

export type RecorderAlarmCode = ArchiveAlarmCode | CaptureAlarmCode;

/** `guests` is the mix of a conference's other parties. It is stored added to `callee`. */
export const channel = oneOf('caller', 'callee', 'guests');

const recordedCall = object({
  callId: text(64),
  /** The generation of the call, which increases with each takeover. */
  generation: integer(0),
  retentionClass,
  /** The department for which the caller is leaving a message. Absent at any other time. */
  mailbox: optional(text(64)),
  /** True unless the call is an emergency. Without it, the call is stored in G.711 whatever its class has chosen. */
  mayCompress: optional(boolean),
  /** While a call is paused, the recorder discards its packets. */
  state: oneOf('recording', 'paused'),
  /** The sources of the RTP copies, which carry PCMA or PCMU. They change whenever the tap is attached again. */
  streams: array(object({ channel, address: text(15), port: integer(1) })),
});

export type RecordedCall = typeof recordedCall extends Schema<infer Call> ? Call : never;

export const RECORDER_CONTRACT = {
  /**
   * Sets the state of the listed calls. Idempotent. Call control sends each change at once and all of its calls every
   * second. A call that is not listed is left alone, because call control may be restarting.
   * @returns For each listed call that has a stored segment, the age of the newest one.
   */
  sync: method({
    calls: array(recordedCall),
    /** `released`: the call continues on the partner. */
    ended: array(object({ callId: text(64), reason: oneOf('ended', 'released') })),
  }).returns<{ readonly segmentAgesMs: Readonly<Record<string, number>> }>(),
  /** Returns how much of each call is on this node's disk. A shorter silence than `silenceMsMax` counts as stored. */
  stored: method({
    calls: array(object({ callId: text(64), fromGeneration: integer(0) })),
    silenceMsMax: integer(0),
  }).returns<{
    readonly storedMs: Readonly<Record<string, number>>;
  }>(),
  /** Adds a line to the call's stored transcript. Call control sends only what was said while the call was recorded. */
  addLine: method({
    callId: text(64),
    generation: integer(0),
    retentionClass,
    line: transcriptLine,
  }).returns<{ readonly done: true }>(),
};

export type RecorderContract = typeof RECORDER_CONTRACT;

/** The session key of a part, encrypted to the token of one vault. */
export interface KeyPacket {
  readonly vaultId: string;
  /** The fingerprint of the encryption subkey, in lower-case hexadecimal. */
  readonly fingerprint: string;
  /** A version 6 PKESK packet (RFC 9580 section 5.1.2), or its SM2 envelope, in base64. */
  readonly packet: string;
}

/** `interrupted`: the recorder was killed or its node failed. `diskFull`: segments could not be written. */
export type GapReason = 'paused' | 'noAudio' | 'failover' | 'interrupted' | 'diskFull';

export const RECORDED_PARTIES = ['caller', 'callee'] as const;
export type RecordedParty = (typeof RECORDED_PARTIES)[number];

export interface SegmentEntry {
  readonly seq: number;
  readonly startWallMs: number;
  readonly durationMs: number;
  readonly bytes: number;
  /** The hash of the SEIPD packet as it is stored, with any envelope, in hexadecimal. */
  readonly sha256: string;
  /** Why audio is missing before this segment, if the recorder knows. */
  readonly gapBefore?: GapReason;
  /** The party from which no audio at all arrived for this segment. Older recordings do not say. */
  readonly lacks?: RecordedParty;
}

/** The description of a part. It never changes once the part is closed. */
export interface PartManifest {
  readonly partId: string;
  readonly callId: string;
  /** The node that recorded the part. */
  readonly nodeId: string;
  /** Where parts overlap in time, the higher generation wins. */
  readonly generation: number;
  /** True if the partner stored this audio from its in-memory mirror. It yields to other parts of its generation. */
  readonly isMirrored?: boolean;
  /** The department, if the part holds nothing but a voicemail message. Each segment repeats it for the vault. */
  readonly mailbox?: string | undefined;
  /** True if each segment is a line of the transcript. Lines may overlap in time, and are in order of recognition. */
  readonly isTranscript?: boolean;
  readonly retentionClass: RetentionClass;
  /** `seq` skips the segments that were lost to a full disk. Empty if all of them were. */
  readonly segments: readonly SegmentEntry[];
  /** The audio after the last segment that was lost to a full disk. */
  readonly lostTail?: { readonly startWallMs: number; readonly durationMs: number };
  /** Absent while the part is being recorded. */
  readonly endReason?: 'ended' | 'released' | 'interrupted';
}

export interface StoredPart {
  readonly manifest: PartManifest;
  /** The signature of the recorder that closed the part. Absent while the part is being recorded. */
  readonly signature?: Signature;
  /** Kept outside the manifest, because a legal hold or a raised retention class replaces them. */
  readonly keyPackets: readonly KeyPacket[];
}

/** The audio that was due to be stored in Opus since the recorder started. */
export interface CompressionStatus {
  readonly opusMs: number;
  /** Stored in G.711 instead, because the recorder was short of CPU or its encoder had failed. */
  readonly fallbackMs: number;
}

export interface RecorderStatus {
  readonly nodeId: string;
  readonly activeCalls: number;
  /** The profile of new parts. Absent in a release that cannot read SM objects. */
  readonly cryptoProfile?: CryptoProfile;
  /** Absent in a release that cannot read Opus segments. */
  readonly compression?: CompressionStatus;
  readonly disk: {
    /** By recordings on this node's disk. */
    readonly usedBytes: number;
    /** Excludes the reserve that recordings leave for the store and the journals. */
    readonly freeBytes: number;
    /** Bytes added on each recent day (`YYYY-MM-DD`), oldest first. */
    readonly daily: readonly { readonly day: string; readonly bytes: number }[];
    /** Null if the archive is not growing. */
    readonly fullWallMs: number | null;
  };
  /** What this node still has to copy to each other node, and to `s3`. */
  readonly backlog: readonly {
    readonly target: string;
    readonly parts: number;
    readonly bytes: number;
    readonly oldestAgeMs: number;
  }[];
  readonly alarms: readonly ServiceAlarm<RecorderAlarmCode>[];
}

export const keyPacket = object({ vaultId: text(8), fingerprint: text(64), packet: text(2048) });

const s3Settings = object({
  /** Such as `https://s3.hospital.example:9000`. */
  endpoint: text(300),
  region: text(64),
  bucket: text(63),
  accessKeyId: text(128),
  /** If absent, the stored secret of the same access key is used. */
  secretAccessKey: optional(text(256)),
  /** The CA of the server's certificate as PEM, if it is not a public one. */
  caCertificate: optional(text(16_384)),
  /** A recording moves to S3 at this age. */
  ageDays: integer(1),
});

export type S3Settings = typeof s3Settings extends Schema<infer Settings> ? Settings : never;

/** A chunk of a file of closed records (cluster/archive). */
const fileChunk = { sha256: text(64), chunk: integer(0) };

/** The manifest's signature covers its other fields. */
const closedPart = object({
  manifest: object({ callId: text(64), partId: text(64), segments: array(object({})) }),
  signature: object({}),
  closedBy: text(8),
  keyPackets: array(keyPacket),
}) as Schema<ClosedPart>;

export const ARCHIVE_CONTRACT = {
  status: method({}).returns<RecorderStatus>(),
  /** Returns the parts of a call that this node knows, including those that it has moved to S3. */
  parts: method({ callId: text(64) }).returns<{ readonly parts: readonly StoredPart[] }>(),
  /**
   * Returns up to 60 consecutive segments of the manifest in base64, from the first whose `seq` is at least `fromSeq`.
   * They are verified against the manifest.
   * @throws RECORDING_NOT_FOUND, RECORDING_CORRUPT, RECORDING_S3_FAILED
   */
  segments: method({ callId: text(64), partId: text(64), fromSeq: integer(0), count: integer(1) }).returns<{
    readonly segments: readonly string[];
  }>(),
  /**
   * Replaces this node's key packet for the same vault, or adds it. Idempotent. The change is also replicated.
   * @throws RECORDING_NOT_FOUND if this node has no closed copy of the part yet.
   */
  putKeyPacket: method({ callId: text(64), partId: text(64), keyPacket }).returns<{ readonly done: true }>(),
  /**
   * Deletes this node's copy of an expired recording and its key packets, and the copy in S3. Idempotent. The erasure is
   * also replicated.
   * @throws RECORDING_S3_FAILED after the local copy was deleted. The recorder keeps trying to delete the object.
   */
  erase: method({ callId: text(64), reason: optional(text(200)) }).returns<{ readonly parts: number }>(),

  /**
   * Reads an object that a panel has put into the bucket. It is empty if there is none, or no bucket.
   * @throws RECORDING_S3_FAILED
   */
  readChunk: method(fileChunk).returns<{ readonly base64: string }>(),
  /** @throws RECORDING_S3_FAILED */
  writeChunk: method({ ...fileChunk, base64: text(4 * 1024 * 1024) }).returns<{ readonly done: true }>(),
  /** @throws RECORDING_S3_FAILED */
  removeChunk: method(fileChunk).returns<{ readonly done: true }>(),

  /**
   * Lists the next calls in this node's change log, for the backup target. If `logId` is not that of the log, the list
   * starts at the beginning. `backlog` describes everything from the listed calls on.
   */
  changedCalls: method({ logId: string, position: integer(0) }).returns<{
    readonly logId: string;
    readonly callIds: readonly string[];
    readonly nextPosition: number;
    readonly backlog: {
      readonly parts: number;
      readonly bytes: number;
      readonly oldestWallMs: number | null;
    };
  }>(),
  /** @throws RECORDING_CORRUPT */
  callRecord: method({ callId: text(64) }).returns<CallRecord>(),
  /**
   * Adds a part from a backup, unless its call has been erased. Idempotent. Call it first without segments, and then with
   * up to 60 in base64 from each index that it returns, until that is null.
   * @throws RECORDING_BAD_PARAM for a wrong signature or segment.
   * @throws RECORDING_DISK_FULL if less than 15 % of the disk is free.
   * @throws RECORDING_S3_FAILED
   */
  restorePart: method({ part: closedPart, fromIndex: integer(0), segments: array(text()) }).returns<{
    readonly neededIndex: number | null;
  }>(),

  /** The settings are null until S3 is configured. */
  s3Settings: method({}).returns<{
    readonly settings: Omit<S3Settings, 'secretAccessKey'> | null;
    readonly updatedWallMs: number;
  }>(),
  /**
   * Writes, reads and deletes a small object, and checks that the bucket has the recordings that this node has moved.
   * Without settings, checks that this node has moved none.
   * @throws RECORDING_BAD_PARAM, RECORDING_S3_FAILED, RECORDING_S3_IN_USE
   */
  testS3: method({ settings: optional(s3Settings) }).returns<{ readonly done: true }>(),
  /**
   * Tests the settings as `testS3` does and stores them, or removes them if none are given. The other recorders adopt
   * the newest settings.
   */
  setS3: method({ settings: optional(s3Settings) }).returns<{ readonly done: true }>(),
};

export type ArchiveContract = typeof ARCHIVE_CONTRACT;
