/** The test that ends the key ceremony. */
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import { findRecipient } from '#cluster/openpgp/certificate.js';
import { createSessionKey } from '#cluster/openpgp/segment.js';
import { vaultErrors } from '../errors.js';
import { isEncryptionKey } from './key-plan.js';
import type { Keyring } from './keyring.js';

/**
 * Encrypts a session key to each certificate as a recorder does, which verifies the token's signatures, and recovers it
 * with the token.
 * @throws VAULT_TOKEN_FAILED
 */
export async function testRoundTrip(keyring: Keyring): Promise<void> {
  for (const name of RETENTION_CLASSES) {
    const key = keyring.keys.findLast(
      (candidate) => candidate.certificate === name && isEncryptionKey(candidate),
    );
    const recipient = await findRecipient('test', keyring.certificate(name), key?.fingerprint ?? '');
    const { sessionKey, keyPackets } = await createSessionKey(recipient === undefined ? [] : [recipient]);
    if (!keyPackets.some((keyPacket) => keyring.findSessionKey(keyPacket)?.equals(sessionKey) === true))
      throw vaultErrors.VAULT_TOKEN_FAILED({ problem: `the self-test of the ${name} key failed` });
  }
}
