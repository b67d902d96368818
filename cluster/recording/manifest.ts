/** Signs and verifies the manifest of a recording part. */
import { sha256Of } from '../base/sha256.js';
import type { PartManifest, SegmentEntry, StoredPart } from '../contracts/recorder.js';
import type { Credentials } from '../pki/credentials.js';
import { findSigner, signValue, type Signature } from '../pki/signature.js';

const PURPOSE = 'recording manifest';

export function signManifest(credentials: Credentials, manifest: PartManifest): Signature {
  return signValue(credentials, PURPOSE, manifest);
}

/**
 * Verifies the signature of a closed part.
 * @param ca The cluster CA's certificate, as PEM.
 * @returns The node that closed the part, which differs from `manifest.nodeId` if the recording node failed. Undefined
 *   if the part is open, or if no recorder of this cluster signed this manifest.
 */
export function findManifestSigner(
  ca: string,
  { manifest, signature }: Pick<StoredPart, 'manifest' | 'signature'>,
): string | undefined {
  const signer = signature === undefined ? undefined : findSigner(ca, PURPOSE, manifest, signature);
  return signer?.service === 'recorder' ? signer.hostId : undefined;
}

/** Returns whether `data` is the segment that a manifest entry describes. */
export function matchesEntry(entry: SegmentEntry, data: Uint8Array): boolean {
  return data.length === entry.bytes && sha256Of(data) === entry.sha256;
}
