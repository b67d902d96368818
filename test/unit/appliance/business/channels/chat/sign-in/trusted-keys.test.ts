import { createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto';
import {
  listKeys,
  parseKey,
  removeKey,
  trustKey,
} from '#appliance/business/channels/chat/sign-in/trusted-keys.js';
import { FakeClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { Store } from '#cluster/store/store.js';
import { cases } from '#test/support/cases.js';
import type { TestContext } from '#test/support/spec.js';
import { openTables } from '#test/support/store/test-tables.js';

const pemOf = ({ publicKey }: { readonly publicKey: KeyObject }): string =>
  publicKey.export({ type: 'spki', format: 'pem' });
const ec = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const rsaOf = (bytes: number, e = 'AQAB'): string =>
  pemOf({
    publicKey: createPublicKey({
      format: 'jwk',
      key: { kty: 'RSA', e, n: Buffer.alloc(bytes, 255).toString('base64url') },
    }),
  });
const secret = ec.privateKey.export({ type: 'pkcs8', format: 'pem' });

cases(
  'a key that an operator pastes',
  (publicKey: string) => {
    try {
      return parseKey({ name: 'App', issuer: 'app', publicKey }).publicKey;
    } catch (error) {
      return isOperatingError(error) ? error.details['problem'] : error;
    }
  },
  [
    ['may be P-256', pemOf(ec), pemOf(ec)],
    ['may be RSA with 2048 bits', rsaOf(256), rsaOf(256)],
    ['may have lost its line breaks', ` ${pemOf(ec).replaceAll('\n', ' ')}`, pemOf(ec)],
    ['is no shorter RSA key', rsaOf(255), 'is not accepted'],
    ['has no exponent of 1, with which any text is its own signature', rsaOf(256, 'AQ'), 'is not accepted'],
    ['has no other curve', pemOf(generateKeyPairSync('ec', { namedCurve: 'secp256k1' })), 'is not accepted'],
    ['is no RSA-PSS key', pemOf(generateKeyPairSync('rsa-pss', { modulusLength: 2048 })), 'is not accepted'],
    ['is no key for encryption', pemOf(generateKeyPairSync('x25519')), 'is not accepted'],
    ['is not private', secret, 'is private'],
    ['is no private key with another label', secret.replaceAll('PRIVATE', 'PUBLIC'), 'is not a public key'],
    ['is not two keys', pemOf(ec) + rsaOf(256), 'is not a public key'],
    ['is no shared secret', 'c2VjcmV0', 'is not a public key'],
  ],
);

const keyOf = (fingerprint: string) => ({ fingerprint, name: fingerprint, issuer: 'app', publicKey: '' });
const listOf = (count: number): string => Array.from({ length: count }, (_, at) => at).join();

/** Returns the outcome of a change, and the keys that are trusted after it. */
async function change(
  [saved, action, id]: readonly [string, 'ask' | 'trust' | 'remove', string],
  t: TestContext,
) {
  let json = JSON.stringify({ keys: saved.split(',').map(keyOf) });
  const settingsVersions = {
    findActiveAtLeader: async () => ({ version: 1, json }),
    async change(_kind: string, rewrite: (old: string, version: number) => Promise<string>) {
      json = await rewrite(json, 1);
      return { version: 2 };
    },
  };
  const clock = new FakeClock();
  const store = new Store(await openTables(t, ['chat_key_removals']), clock);
  const context = { settingsVersions, store, clock } as never;
  const trust = (approved: string): Promise<string> =>
    trustKey(context, keyOf(id), 'operator', approved).then(
      () => 'done',
      (error: unknown) => {
        if (!isOperatingError(error, 'CONFIG_WEAKENS_CHECK'))
          return String(isOperatingError(error) && error.details['problem']);
        const [{ problem }] = error.details['problems'] as [{ problem: string }];
        return action === 'trust' && approved === '' ? trust(problem) : 'needs approval';
      },
    );
  const outcome = action === 'remove' ? (await removeKey(context, id, 'operator'))?.name : await trust('');
  return [outcome, (await listKeys(context)).map(({ name }) => name).join()];
}

cases('the trusted keys', change, [
  ['take no key from one person', ['a', 'ask', 'b'], ['needs approval', 'a']],
  ['take an approved key', ['a', 'trust', 'b'], ['done', 'a,b']],
  ['take no key twice', ['a,b', 'trust', 'b'], ['is trusted already', 'a,b']],
  ['may be 10', [listOf(9), 'trust', 'a'], ['done', `${listOf(9)},a`]],
  ['are no more', [listOf(10), 'trust', 'a'], ['is one too many', listOf(10)]],
  ['lose only the removed key', ['a,b', 'remove', 'b'], ['b', 'a']],
  ['stay if the key is unknown', ['a,b', 'remove', 'c'], [undefined, 'a,b']],
]);
