/** Reads trunk passwords from files on the node. */
import { readFile } from 'node:fs/promises';
import type { Log } from '../../../cluster/base/log.js';
import type { Telephony } from '../../../firmware-config/schema/telephony.js';
import type { Credentials } from '../ports/signalling-port.js';

/** Returns the credentials, keyed by trunk ID. A missing file affects only its own trunk. */
export async function readTrunkSecrets(
  { trunks }: Pick<Telephony, 'trunks'>,
  log: Log,
): Promise<ReadonlyMap<string, Credentials>> {
  const secrets = new Map<string, Credentials>();
  for (const { id, user, passwordFile } of trunks) {
    if (user === undefined || passwordFile === undefined) continue;
    try {
      secrets.set(id, { username: user, password: (await readFile(passwordFile, 'utf8')).trim() });
    } catch (error) {
      log.error(
        { err: error, trunk: id, passwordFile },
        'failed to read the trunk password; authentication with the carrier will fail',
      );
    }
  }
  return secrets;
}
