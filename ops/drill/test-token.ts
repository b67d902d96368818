/** Proves that a vault's token decrypts, with the drill key, which opens no real recording (docs/adr/0057). */
import type { Client } from '#cluster/base/contract.js';
import type { KeyVaultContract } from '#cluster/contracts/key-vault.js';
import { createSessionKey, readRecipient } from '#cluster/openpgp/segment.js';

/**
 * Encrypts a random key to the vault, and returns whether the vault gives it back.
 * @throws The vault's errors.
 */
export async function canDecrypt(
  vaultId: string,
  ask: Client<KeyVaultContract>,
  nowWallMs: number,
): Promise<boolean> {
  const { certificate } = await ask('drillCertificate');
  const { sessionKey, keyPackets } = await createSessionKey([
    await readRecipient(vaultId, certificate, nowWallMs),
  ]);
  const [keyPacket] = keyPackets;
  if (keyPacket === undefined) return false;
  return (await ask('unwrapDrillKey', { keyPacket })).sessionKey === sessionKey.toString('base64');
}
