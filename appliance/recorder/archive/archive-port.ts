/**
 * The interface through which the capture side stores encrypted segments. No method waits for the disk or throws because of
 * it: the archive buffers, retries, states any gap and raises the alarm.
 *
 * The partner has a copy of a segment about 1.5 s after `append`. To survive the loss of the node, audio must stay in
 * the partner's mirror for longer than that. Parts may overlap in time; the higher generation wins.
 */
import type { KeyPacket, PartManifest, SegmentEntry } from '#cluster/contracts/recorder.js';

/** Both IDs come from `createIdSource`. */
export interface NewPart extends Pick<
  PartManifest,
  'partId' | 'callId' | 'generation' | 'isMirrored' | 'isTranscript' | 'mailbox' | 'retentionClass'
> {
  readonly keyPackets: readonly KeyPacket[];
}

export interface EncryptedSegment extends Omit<SegmentEntry, 'bytes' | 'sha256'> {
  /** The SEIPD packet. */
  readonly data: Uint8Array;
}

export interface PartWriter {
  /** Segments must be appended in the order of their `seq`. */
  append(segment: EncryptedSegment): void;
  /** Signs the part once its segments are on disk. A part to which nothing was appended leaves no trace. */
  close(reason: NonNullable<PartManifest['endReason']>): void;
  /** When the newest segment reached the disk, on the monotonic clock. */
  readonly storedAtMs: number | undefined;
}

export interface ArchivePort {
  /** @throws RECORDING_BAD_PARAM if an ID is malformed. */
  openPart(part: NewPart): PartWriter;
  /** Raises the alarm for audio that could not be stored. */
  reportLoss(audioMs: number): void;
}
