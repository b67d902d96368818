/** Takes back a part that the panel has read from the backup target. Replication then brings it to the other nodes. */
import { dirname } from 'node:path';
import type { ParamsOf } from '#cluster/base/contract.js';
import { syncPath } from '#cluster/base/durable-file.js';
import type { ClosedPart } from '#cluster/contracts/recorder-replication.js';
import type { ArchiveContract, PartManifest } from '#cluster/contracts/recorder.js';
import { findManifestSigner } from '#cluster/recording/manifest.js';
import { findPart, findSegments, rangeOf, rangesOf, type CallStore } from './call-store.js';
import type { DiskSpace } from './disk-space.js';
import { archiveErrors } from './errors.js';
import { ensureFolder, writeAt } from './files.js';
import { extendsManifest, mergePart } from './merge-parts.js';
import type { S3Tier } from './s3-tier.js';

type Request = ParamsOf<ArchiveContract['restorePart']>;

export interface RestoreOptions {
  readonly calls: CallStore;
  readonly disk: DiskSpace;
  readonly s3: S3Tier;
  readonly getCa: () => string;
}

/** Old recordings must not take the space that new ones need. */
const FREE_SHARE_MIN = 0.15;
const VERIFY_SEGMENTS = 60;

/** @returns The index of the first segment that is still needed, or null if the file is complete and durable. */
async function addSegments(
  { calls, disk }: RestoreOptions,
  manifest: PartManifest,
  { fromIndex, segments }: Request,
): Promise<number | null> {
  const path = calls.segmentsPath(manifest);
  if (segments.length > 0) {
    if (disk.freeBytes < FREE_SHARE_MIN * disk.totalBytes) throw archiveErrors.RECORDING_DISK_FULL();
    const range = rangeOf(manifest, fromIndex, segments.length);
    const data = Buffer.concat(segments.map((segment) => Buffer.from(segment, 'base64')));
    if (data.length !== range.bytes || findSegments(range, data) === undefined)
      throw archiveErrors.RECORDING_BAD_PARAM({ field: 'segments', expected: 'those of the manifest' });
    await ensureFolder(dirname(path));
    await writeAt(path, range.offset, data, false);
    if (fromIndex + segments.length < manifest.segments.length) return fromIndex + segments.length;
  }
  for (const [index, range] of rangesOf(manifest, VERIFY_SEGMENTS).entries())
    if ((await calls.findLocalSegments(range)) === undefined) return index * VERIFY_SEGMENTS;
  await syncPath(path);
  await syncPath(dirname(path));
  return null;
}

function verify({ getCa }: RestoreOptions, part: ClosedPart, known: ClosedPart | undefined): void {
  if (findManifestSigner(getCa(), part) !== part.closedBy)
    throw archiveErrors.RECORDING_BAD_PARAM({ field: 'part', expected: "a signature under this site's CA" });
  if (known === undefined) return;
  if (!extendsManifest(part.manifest, known.manifest) && !extendsManifest(known.manifest, part.manifest))
    throw archiveErrors.RECORDING_BAD_PARAM({ field: 'part', expected: 'a version of the stored part' });
}

/** Implements `restorePart` of ARCHIVE_CONTRACT. */
export async function restorePart(options: RestoreOptions, request: Request): Promise<number | null> {
  const { calls, s3 } = options;
  const { part } = request;
  const { manifest } = part;
  const { callId, partId } = manifest;
  await calls.setAsideIfDamaged(callId);
  const neededIndex = await calls.transfers.run(callId, async () => {
    const record = await calls.read(callId);
    if (record.erased !== undefined) return null;
    const known = findPart(record, partId);
    verify(options, part, known);
    const isLonger = manifest.segments.length > (known?.manifest.segments.length ?? 0);
    const isInS3 = isLonger && request.segments.length === 0 && (await s3.has(manifest));
    const index = isLonger && !isInS3 ? await addSegments(options, manifest, request) : null;
    if (index !== null) return index;
    const { erased } = await calls.update(callId, (current) =>
      current.erased === undefined ? { parts: mergePart(current.parts, { ...part, isInS3 }) } : current,
    );
    if (erased !== undefined) await calls.removeSegments(manifest);
    return null;
  });
  // The usual move follows the change log, where this call comes after recent ones. It tries again if this fails.
  if (neededIndex === null) await s3.moveIfOld(callId).catch(() => undefined);
  return neededIndex;
}
