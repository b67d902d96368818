/** Proves a token before the vault is switched to it. */
import { createECDH, createHash } from 'node:crypto';
import { vaultErrors } from '../errors.js';
import type { Token } from './token.js';

const LABEL = 'wardline-trial';

/**
 * Logs in once, and tries what the vault needs on keys that it then destroys.
 * @returns The labels of the token's keys.
 * @throws VAULT_WRONG_PIN, VAULT_TOKEN_FAILED
 */
export function testToken(token: Token, pin: string): readonly string[] {
  const check = (isFine: boolean, problem: string): void => {
    if (!isFine) throw vaultErrors.VAULT_TOKEN_FAILED({ problem });
  };
  token.login(pin);
  try {
    token.generate(LABEL, 'sign');
    token.sign(LABEL, createHash('sha384').digest());
    token.destroy(LABEL);
    token.generate(LABEL, 'derive');
    check(!token.isExtractable(LABEL), 'its private keys can be exported');
    const other = createECDH('secp384r1');
    const secret = token.derive(LABEL, other.generateKeys());
    check(secret.equals(other.computeSecret(token.publicPoint(LABEL))), 'it derives a wrong ECDH secret');
  } finally {
    token.destroy(LABEL);
  }
  return token.listKeys();
}
