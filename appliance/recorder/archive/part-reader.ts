/** Reads recordings wherever this node has them: still open, closed on its disk, or in S3. */
import type { StoredPart } from '#cluster/contracts/recorder.js';
import { findPart, rangeOf, type CallStore, type PartIds, type SegmentRange } from './call-store.js';
import { archiveErrors } from './errors.js';
import { manifestOf, type OpenParts } from './open-parts.js';
import type { S3Tier } from './s3-tier.js';

const SEGMENTS_MAX = 60;

export interface SegmentsRequest extends PartIds {
  readonly fromSeq: number;
  readonly count: number;
}

export interface PartReaderOptions {
  readonly calls: CallStore;
  readonly openParts: OpenParts;
  readonly s3: S3Tier;
}

export class PartReader {
  readonly #options: PartReaderOptions;

  constructor(options: PartReaderOptions) {
    this.#options = options;
  }

  /**
   * Returns the longest version of each part of a call, oldest part first.
   * @throws RECORDING_BAD_PARAM, RECORDING_CORRUPT
   */
  async parts(callId: string): Promise<readonly StoredPart[]> {
    const { calls, openParts } = this.#options;
    // The open parts are listed first, so that a part that closes meanwhile is not missed.
    const open = openParts.all().filter(({ header }) => header.callId === callId);
    const record = await calls.read(callId);
    if (record.erased !== undefined) return [];
    const parts = new Map<string, StoredPart>();
    for (const { manifest, signature, keyPackets } of record.parts) {
      const packets = keyPackets.map(({ vaultId, fingerprint, packet }) => ({
        vaultId,
        fingerprint,
        packet,
      }));
      parts.set(manifest.partId, { manifest, signature, keyPackets: packets });
    }
    for (const part of open) {
      const { partId, keyPackets } = part.header;
      if (part.segments.length <= (parts.get(partId)?.manifest.segments.length ?? 0)) continue;
      parts.set(partId, { manifest: manifestOf(part), keyPackets });
    }
    return [...parts.values()].toSorted((one, other) =>
      one.manifest.partId < other.manifest.partId ? -1 : 1,
    );
  }

  /** @throws RECORDING_BAD_PARAM, RECORDING_NOT_FOUND, RECORDING_CORRUPT, RECORDING_S3_FAILED */
  async segments({ callId, partId, fromSeq, count }: SegmentsRequest): Promise<readonly Buffer[]> {
    const manifest = (await this.parts(callId)).find((part) => part.manifest.partId === partId)?.manifest;
    if (manifest === undefined) throw archiveErrors.RECORDING_NOT_FOUND({ callId });
    const fromIndex = manifest.segments.findIndex(({ seq }) => seq >= fromSeq);
    return fromIndex < 0 ? [] : this.read(rangeOf(manifest, fromIndex, Math.min(count, SEGMENTS_MAX)));
  }

  /** Reads a range and verifies it. Damage queues the call for repair. */
  async read(range: SegmentRange): Promise<readonly Buffer[]> {
    const { calls, s3 } = this.#options;
    const { callId, partId } = range;
    const local = await calls.findLocalSegments(range);
    if (local !== undefined) return local;
    // The record is read afterwards, because the part may have just been moved or erased.
    const record = await calls.read(callId);
    if (record.erased !== undefined) throw archiveErrors.RECORDING_NOT_FOUND({ callId });
    const isInS3 = findPart(record, partId)?.isInS3 === true;
    const moved = isInS3 ? await s3.findSegments(range) : undefined;
    if (moved !== undefined) return moved;
    throw calls.reportDamage(callId, `a segment ${isInS3 ? 'in S3' : 'on disk'} does not match its hash`);
  }
}
