/** The signed packages that a machine holds, and gives to other machines. Other releases use the same paths. */
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { hostFiles } from '#firmware-config/paths/host-files.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { findSignature } from './signature.js';

const CHUNK_BYTES = 512 * 1024;

/** The upload for an upgrade. Only a verified package is moved here. */
export const packagePath = (node: NodeConfig): string => `${hostFiles(node).folder}/package.deb`;

/** Returns the path of the active release's signed package: the copy that its installation has kept, or else an upload. */
export async function findActivePackage(node: NodeConfig, version: string): Promise<string | undefined> {
  for (const path of [`${node.paths.wardline}/package.deb`, packagePath(node)])
    if ((await findSignature(path))?.version === version) return path;
  return undefined;
}

/** Returns an empty chunk at the end. */
export async function readPackageChunk(path: string, offset: number): Promise<{ readonly base64: string }> {
  const chunk = await buffer(createReadStream(path, { start: offset, end: offset + CHUNK_BYTES - 1 }));
  return { base64: chunk.toString('base64') };
}
