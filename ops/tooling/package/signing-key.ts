/** The option --sign of the package and of the images. */
import { createPrivateKey, type KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { packageErrors } from './errors.js';

/** @throws PACKAGE_BAD_KEY */
export async function readSigningKey(path: string): Promise<KeyObject> {
  const key = await readFile(path)
    .then((pem) => createPrivateKey(pem))
    .catch((error: unknown) => {
      throw packageErrors.PACKAGE_BAD_KEY({ path }, error);
    });
  if (key.asymmetricKeyType !== 'ed25519') throw packageErrors.PACKAGE_BAD_KEY({ path });
  return key;
}
