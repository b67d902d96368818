import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { examplePassword, examplePin } from '#ops/tooling/lab/example-telephony.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import {
  findPinHashProblem,
  hashPin,
  verifyPin,
  makeHa1,
  makeNonceKey,
} from '#firmware-config/secrets/telephony-secrets.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const CHEAP = { N: 1024, r: 8, p: 1 };
const SALT = Buffer.alloc(16, 7);
const { telephony } = parseExampleCalls(parseSite(exampleSite()));

spec('telephony secrets', (it) => {
  it('hashes a password as in RFC 2617 3.5 and RFC 7616 3.9.1', () => {
    const { md5 } = makeHa1('Mufasa', 'testrealm@host.com', 'Circle Of Life');
    assert.is(md5, '939e7578ed9e3c518a452acee763bce9');
    const { sha256 } = makeHa1('Mufasa', 'http-auth@example.org', 'Circle of Life');
    assert.is(sha256, '7987c64c30e25f1b74be53f966b49b90f2808aa92faf9a00262392d7b4794232');
  });

  it('verifies the right PIN against its hash and rejects others', async () => {
    const hash = hashPin('4711', SALT, CHEAP);
    assert.match(hash, /^scrypt\$1024\$8\$1\$[A-Za-z0-9+/=]+\$[A-Za-z0-9+/]{43}=$/);
    assert.is(await verifyPin('4711', hash), true);
    for (const wrong of ['4712', '', '47110']) assert.is(await verifyPin(wrong, hash), false, wrong);
    assert.is.not(hash, hashPin('4711', Buffer.alloc(16, 8), CHEAP));
  });

  it('limits the cost of a PIN hash', () => {
    const costing = (N: number, r: number): string => `scrypt$${String(N)}$${String(r)}$1$AAAA$AAAA`;
    assert.is(findPinHashProblem(costing(16_384, 8)), undefined);
    assert.is(findPinHashProblem(costing(131_072, 8)), undefined);
    assert.match(findPinHashProblem(costing(512, 8)) ?? '', /512/);
    assert.match(findPinHashProblem(costing(20_000, 8)) ?? '', /not a power of two/);
    assert.match(findPinHashProblem(costing(262_144, 8)) ?? '', /262144/);
    assert.match(findPinHashProblem(costing(131_072, 32)) ?? '', /256 MiB/);
  });

  it('derives the nonce key from the shared secret alone, regardless of the phones', () => {
    const key = makeNonceKey(telephony);
    assert.match(key, /^[0-9a-f]{64}$/);
    const changed: Telephony = { ...telephony, seats: telephony.seats.slice(1) };
    assert.is(makeNonceKey(changed), key);
    assert.is.not(makeNonceKey({ sharedSecret: 'f'.repeat(64) }), key);
    assert.is.not(key, telephony.sharedSecret);
  });

  it('gives the demo hospital the documented passwords and PINs', async () => {
    for (const { user, extension, ha1 } of telephony.seats)
      assert.equal(ha1, makeHa1(user, telephony.realm, examplePassword(extension)));
    for (const { id, pinHash } of telephony.agents)
      assert.is(await verifyPin(examplePin(id), pinHash), true, id);
    assert.equal(
      ['1001', '1012'].map((id) => examplePin(id)),
      ['4001', '4012'],
    );
  });
});
