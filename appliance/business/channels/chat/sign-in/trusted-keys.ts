/**
 * The public keys whose tokens sign a patient in to the chat. They are settings of their own, which release 1.3 ignores. A
 * restore or a failback replaces settings as a whole, so each removal is also a row, which outlasts both.
 */
import { createHash, createPublicKey, type KeyObject } from 'node:crypto';
import { nowOf } from '#cluster/base/clock.js';
import { badField } from '#cluster/base/request-errors.js';
import { assertApproved, listSignInWeakenings } from '#cluster/rules/identity/weaker-checks.js';
import type { TrustedKey } from '#cluster/schema/chat.js';
import type { BusinessClientContext, DataContext } from '../../../base/context.js';
import { defineSettings } from '../../../base/settings.js';
import { signInHints } from '../model/hints.js';

const KEYS_MAX = 10;
const RSA_BITS_MIN = 2048;
/** Node.js would also derive a public key from a private one, which must not have left its server. */
const PUBLIC_PEM = /^-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\s]+)-----END PUBLIC KEY-----$/;

export const trustedKeys = defineSettings<{ readonly keys: readonly TrustedKey[] }>({
  kind: 'chat-keys',
  initial: { keys: [] },
});

/** Returns the fingerprints of the keys that are not trusted, even if the settings list them. */
export async function listRemoved({ store }: DataContext): Promise<readonly string[]> {
  const rows = await store.readLatest(['SELECT fingerprint FROM chat_key_removals WHERE is_removed']);
  return rows.map(({ fingerprint }) => fingerprint);
}

export const withoutRemoved = (
  keys: readonly TrustedKey[],
  removed: readonly string[],
): readonly TrustedKey[] => keys.filter(({ fingerprint }) => !removed.includes(fingerprint));

export async function listKeys(context: DataContext): Promise<readonly TrustedKey[]> {
  return withoutRemoved((await trustedKeys.read(context)).settings.keys, await listRemoved(context));
}

function setRemoved({ store, clock }: DataContext, fingerprint: string, isRemoved: boolean): Promise<void> {
  const sql = `INSERT INTO chat_key_removals VALUES (?1, ?2, ?3)
    ON CONFLICT DO UPDATE SET is_removed = ?2, wall_ms = MAX(?3, wall_ms + 1) WHERE is_removed <> ?2`;
  return store.write([[sql, fingerprint, Number(isRemoved), nowOf(clock)]]);
}

/** Returns the JWS algorithms (RFC 7518, RFC 8037) that are accepted with a key: none if it is weak or of another type. */
export function algorithmsOf({ asymmetricKeyType: type, asymmetricKeyDetails = {} }: KeyObject): string[] {
  const { modulusLength = 0, publicExponent = 0n, namedCurve } = asymmetricKeyDetails;
  if (type === 'rsa' && modulusLength >= RSA_BITS_MIN && publicExponent > 1n) return ['RS256', 'PS256'];
  if (type === 'ec' && namedCurve === 'prime256v1') return ['ES256'];
  return type === 'ed25519' ? ['EdDSA', 'Ed25519'] : [];
}

function findPublicKey(pem: string): KeyObject | undefined {
  const [, base64 = ''] = PUBLIC_PEM.exec(pem.trim()) ?? [];
  try {
    return createPublicKey({ key: Buffer.from(base64, 'base64'), format: 'der', type: 'spki' });
  } catch {
    return undefined;
  }
}

/** @throws PANEL_BAD_REQUEST */
export function parseKey({ name, issuer, publicKey }: Omit<TrustedKey, 'fingerprint'>): TrustedKey {
  if (publicKey.includes('PRIVATE KEY')) throw badField('publicKey', 'is private', signInHints.privateKey.en);
  const key = findPublicKey(publicKey);
  if (key === undefined) throw badField('publicKey', 'is not a public key', signInHints.publicKey.en);
  if (algorithmsOf(key).length === 0) throw badField('publicKey', 'is not accepted', signInHints.keyType.en);
  const der = key.export({ type: 'spki', format: 'der' });
  return {
    fingerprint: createHash('sha256').update(der).digest('hex'),
    name: name.trim(),
    issuer,
    publicKey: key.export({ type: 'spki', format: 'pem' }),
  };
}

/**
 * @param approved See `assertApproved`.
 * @throws PANEL_BAD_REQUEST, CONFIG_WEAKENS_CHECK
 */
export async function trustKey(
  context: BusinessClientContext,
  key: TrustedKey,
  by: string,
  approved: string,
): Promise<void> {
  const removed = await listRemoved(context);
  await trustedKeys.change(context, by, (saved) => {
    const keys = withoutRemoved(saved.settings.keys, removed);
    if (keys.some(({ fingerprint }) => fingerprint === key.fingerprint))
      throw badField('publicKey', 'is trusted already', signInHints.knownKey.en);
    if (keys.length >= KEYS_MAX) throw badField('publicKey', 'is one too many', signInHints.keyCount.en);
    const settings = { keys: [...keys, key] };
    assertApproved(listSignInWeakenings({ keys }, settings), approved);
    return { ...saved, settings };
  });
  await setRemoved(context, key.fingerprint, false);
}

/** Returns the key that was removed, or undefined if it was not trusted. */
export async function removeKey(
  context: BusinessClientContext,
  fingerprint: string,
  by: string,
): Promise<TrustedKey | undefined> {
  const key = (await listKeys(context)).find((one) => one.fingerprint === fingerprint);
  if (key === undefined) return undefined;
  await setRemoved(context, fingerprint, true);
  await trustedKeys.change(context, by, (saved) => ({
    ...saved,
    settings: { keys: saved.settings.keys.filter((one) => one.fingerprint !== fingerprint) },
  }));
  return key;
}
