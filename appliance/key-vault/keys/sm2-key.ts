/**
 * Each encryption subkey has an SM2 key, which is derived in memory from a secret that only the token can compute.
 * PKCS#11 has no SM2. The SM2 key is never stored, so it cannot be lost without its subkey, nor outlive it.
 */
import { deriveSm2Key } from '#cluster/sm/sm2.js';
import type { Token } from '../token/token.js';

/**
 * The P-384 point whose x is the SHA-384 of "wardline SM2 point 2", with an even y. Its discrete logarithm is unknown, so
 * the shared secret cannot be computed from a subkey's public half. Changing it makes every SM recording unreadable.
 */
const POINT = Buffer.from(
  '04b57a391a8416ecab88aa2b835cc4c5379fa263cbff0b521f844393248a4da665002cf48d8ec1402f76a72690286658bf' +
    'a74e78571d5462f90f8f169c1c79ec94d0dd234dacfa1634b442c80d16fdb4b6050d5b85801ba7fb80620ee2cb467e3e',
  'hex',
);

/** @throws VAULT_TOKEN_FAILED */
export function openSm2Key(token: Pick<Token, 'derive'>, label: string): bigint {
  const secret = token.derive(label, POINT);
  const privateKey = deriveSm2Key(secret);
  secret.fill(0);
  return privateKey;
}
