/** SHA-256 hashes in hexadecimal. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';

export function sha256Of(data: Uint8Array | string): string {
  return createHash('sha256').update(data).digest('hex');
}

export async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path, { highWaterMark: 1 << 20 })) hash.update(chunk as Buffer);
  return hash.digest('hex');
}

/** Returns what a form sends back to show which settings it has edited. It is not keyed, so `settings` must hold no secret. */
export function revisionOf(settings: unknown): string {
  return settings === undefined ? '' : sha256Of(JSON.stringify(settings)).slice(0, 16);
}
