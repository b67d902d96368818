/** The cryptography profiles that a site can choose (docs/compliance/cryptography.md). */

export const CRYPTO_PROFILES = ['international', 'sm'] as const;

export type CryptoProfile = (typeof CRYPTO_PROFILES)[number];

//use
