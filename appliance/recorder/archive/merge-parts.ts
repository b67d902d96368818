/**
 * Decides between versions of a part. A node that loses contact with a recorder closes its copy of each open part, so
 * several signed versions can exist, each a prefix of the longest. Every node applies the same order, so the copies
 * converge. Pure.
 */
import type { ClosedPart, DatedKeyPacket } from '#cluster/contracts/recorder-replication.js';
import type { PartManifest, SegmentEntry } from '#cluster/contracts/recorder.js';

export function bytesOf(entries: readonly SegmentEntry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** The longer version wins, then the one that the recording node closed, then the lower node ID. */
export function outranks(part: ClosedPart, other: ClosedPart | undefined): boolean {
  if (other === undefined) return true;
  const longerBy = part.manifest.segments.length - other.manifest.segments.length;
  if (longerBy !== 0) return longerBy > 0;
  if (other.closedBy === other.manifest.nodeId) return false;
  return part.closedBy === part.manifest.nodeId || part.closedBy < other.closedBy;
}

/** Returns whether a manifest only adds to an earlier one. Any other difference means that one of them was forged. */
export function extendsManifest(manifest: PartManifest, earlier: PartManifest): boolean {
  const fieldsOf = (one: PartManifest): string =>
    JSON.stringify([
      one.nodeId,
      one.generation,
      one.retentionClass,
      one.segments.slice(0, earlier.segments.length).map(({ sha256, startWallMs }) => [sha256, startWallMs]),
    ]);
  return fieldsOf(manifest) === fieldsOf(earlier);
}

/** Keeps the newest packet for each vault. */
export function mergeKeyPackets(packets: readonly DatedKeyPacket[]): readonly DatedKeyPacket[] {
  const oldestFirst = packets.toSorted(
    (one, other) => one.wallMs - other.wallMs || (one.packet < other.packet ? -1 : 1),
  );
  const newest = new Map(oldestFirst.map((packet) => [packet.vaultId, packet]));
  return [...newest.values()].toSorted((one, other) => (one.vaultId < other.vaultId ? -1 : 1));
}

/** Adds a version of a part to the parts of a call. The segments of a longer version must already be stored. */
export function mergePart(parts: readonly ClosedPart[], part: ClosedPart): readonly ClosedPart[] {
  const known = parts.find(({ manifest }) => manifest.partId === part.manifest.partId);
  if (known === undefined) return [...parts, part];
  const merged: ClosedPart = {
    ...(outranks(part, known) ? part : known),
    keyPackets: mergeKeyPackets([...known.keyPackets, ...part.keyPackets]),
    isInS3: part.manifest.segments.length > known.manifest.segments.length ? part.isInS3 : known.isInS3,
  };
  return parts.map((one) => (one === known ? merged : one));
}
