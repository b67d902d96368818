/** The checksums of the images, and their signature, which OpenSSL verifies without any program of Wardline's. */
import { sign, type KeyObject } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { hashFile } from '#cluster/base/sha256.js';

/** @param key The release key. What it signs for a package begins with other words, so neither can pass for the other. */
export async function writeChecksums(
  folder: string,
  files: readonly string[],
  key?: KeyObject,
): Promise<void> {
  let sums = '';
  for (const path of files) sums += `${await hashFile(path)}  ${basename(path)}\n`;
  await rm(`${folder}/SHA256SUMS.sig`, { force: true });
  await writeFile(`${folder}/SHA256SUMS`, sums);
  if (key !== undefined) await writeFile(`${folder}/SHA256SUMS.sig`, sign(null, Buffer.from(sums), key));
}
