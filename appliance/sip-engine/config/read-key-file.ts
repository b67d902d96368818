/** Reads key files that both nodes share. */
import { readFileSync } from 'node:fs';
import { sipErrors } from '../errors.js';

/**
 * Reads a binary key of at least `bytesMin` bytes.
 * @param field Configuration field, for the error message.
 * @throws SIP_BAD_KEY if the file is unreadable or too short.
 */
export function readKeyFile(file: string, field: string, bytesMin: number): Buffer {
  let key: Buffer;
  try {
    key = readFileSync(file);
  } catch (error) {
    throw sipErrors.SIP_BAD_KEY({ field, file, reason: (error as Error).message });
  }
  if (key.length >= bytesMin) return key;
  const reason = `it has ${String(key.length)} bytes, ${String(bytesMin)} are needed`;
  throw sipErrors.SIP_BAD_KEY({ field, file, reason });
}
