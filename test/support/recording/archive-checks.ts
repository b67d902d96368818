/** Predicates and assertions that the tests of the recording archive share. */
import { dirname, join } from 'node:path';
import { isOperatingError } from '#cluster/base/errors.js';
import type { StoredPart } from '#cluster/contracts/recorder.js';
import { findManifestSigner } from '#cluster/recording/manifest.js';
import { assert } from '../spec.js';
import type { ArchiveNode, TestPart } from './archive-site.js';

export const NEW_KEY = { vaultId: 'v', fingerprint: 'new', packet: 'bmV3' };

export const withCode = (code: string) => (error: unknown) => isOperatingError(error, code);
export const hasSegments = (count: number) => (part: StoredPart) => part.manifest.segments.length === count;
export const isInterrupted = (part: StoredPart): boolean => part.manifest.endReason === 'interrupted';
export const signerOf = (node: ArchiveNode, part: StoredPart) =>
  findManifestSigner(node.credentials.ca, part);
export const recordPathOf = (node: ArchiveNode, part: TestPart): string =>
  join(dirname(node.pathOf(part)), `${part.ids.callId}.json`);

export async function assertAudio(
  node: ArchiveNode,
  part: TestPart,
  count = part.segments.length,
): Promise<void> {
  assert.ok(
    (await node.read(part)).equals(Buffer.concat(part.segments.slice(0, count))),
    `audio on ${node.id}`,
  );
}
