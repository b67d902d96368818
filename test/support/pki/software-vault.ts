/** OpenPGP certificates like a vault's, with the private keys in memory instead of a token. */
import { decryptSessionKeys, generateKey, readMessage } from 'openpgp';
import type { KeyPacket } from '#cluster/contracts/recorder.js';
import { readRecipient, type Recipient } from '#cluster/openpgp/segment.js';

export interface SoftwareVault {
  /** Armoured, with a P-384 primary key and one P-384 encryption subkey. */
  readonly certificate: string;
  /** For `createSessionKey`. */
  readonly recipient: Recipient;
  /** Returns the session key in a key packet. */
  unwrap(keyPacket: KeyPacket): Promise<Uint8Array>;
}

export async function createSoftwareVault(
  vaultId: string,
  validity: { readonly createdWallMs?: number; readonly lifetimeMs?: number } = {},
): Promise<SoftwareVault> {
  const { createdWallMs = Date.now(), lifetimeMs = 0 } = validity;
  const { privateKey, publicKey } = await generateKey({
    userIDs: { name: `test vault ${vaultId}` },
    curve: 'nistP384',
    date: new Date(createdWallMs),
    subkeys: [{ keyExpirationTime: lifetimeMs / 1000 }],
    config: { aeadProtect: true },
    format: 'object',
  });
  const certificate = publicKey.armor();
  return {
    certificate,
    recipient: await readRecipient(vaultId, certificate, createdWallMs),
    unwrap: async ({ packet }) => {
      const message = await readMessage({ binaryMessage: Buffer.from(packet, 'base64') });
      const [found] = await decryptSessionKeys({ message, decryptionKeys: privateKey });
      if (found === undefined) throw new Error('the key packet is for another vault');
      return found.data;
    },
  };
}
