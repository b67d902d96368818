/** The option --sign of the package, the images and the speech pack. */
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { opsErrors } from '../errors.js';

/** @throws PACKAGE_BAD_KEY */
export async function readSigningKey(path: string): Promise<KeyObject> {
  const key = await readFile(path)
    .then((pem) => createPrivateKey(pem))
    .catch((error: unknown) => {
      throw opsErrors.PACKAGE_BAD_KEY({ path }, error);
    });
  if (key.asymmetricKeyType !== 'ed25519') throw opsErrors.PACKAGE_BAD_KEY({ path });
  return key;
}
