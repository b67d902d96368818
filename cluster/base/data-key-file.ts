/** The file of the site data key has one key per line, as `<ID>:<32 bytes in hexadecimal>`. */
import { createHash, randomBytes } from 'node:crypto';

/** The ID is public. It also serves as the checksum of its line. */
export function dataKeyId(secret: Buffer): string {
  return createHash('sha256').update('wardline data key ID').update(secret).digest('hex').slice(0, 8);
}

/** Returns the content of a file with a new random key. */
export function createDataKeyFile(): string {
  const secret = randomBytes(32);
  return `${dataKeyId(secret)}:${secret.toString('hex')}\n`;
}
