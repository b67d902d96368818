/**
 * Stored SM objects must stay readable for decades, so never regenerate these values. OpenSSL made the SM2 values, and
 * test/interop/sm-openssl.test.ts checks the other direction.
 */
import { createECDH } from 'node:crypto';
import { openSm2Key } from '#appliance/key-vault/keys/sm2-key.js';
import { dataKeyId } from '#cluster/base/data-key-file.js';
import { envelopeKeyOf, findInnerKeyPacket } from '#cluster/sm/recording-envelope.js';
import { isSm2Signature } from '#cluster/sm/sm2.js';
import { openSm4Object } from '#cluster/sm/sm4.js';
import { DataKey } from '#cluster/store/data-key.js';
import { encryptFile } from '#appliance/business/patients/tickets/attachment-cipher.js';
import { assert, spec } from '#test/support/spec.js';

const bytes = (base64: string): Buffer => Buffer.from(base64, 'base64');
const SECRET = Buffer.alloc(32, 7);
const TEXT = Buffer.from('text');
const FIELD = 'enc:36398c71:sm4:QJdb9XjJIWRnyANFGsDs61eUFbjUR8KxytdsUqdBWb8k9y8uh0OlxpMWW3tGlFhrPmH1JA';
const ATTACHMENT = 'U000LVNNMzoAAAAAAAAAAAAAAAAAAAAAD39rE1k/NkktucUKyiRqPcRSqc81M1zSfHwxOVmjCnp1aHaz';
const SEGMENT = bytes('U000LVNNMzqPbKXQizqYbZR+fzkXZ7OCUmWD3/1jZo2OwvIeIoEPtZ9w9jVowT0ZG+aIgVcZ0ubs2eb6');
const KEY_PACKET = bytes(
  'U00yLVNNMzowgY0CIFZlprr1OWFXh1Qzl3TEuzSp4gVLf80qzriarV2LxkVqAiEA/HT7WmQ+a9IfLP3cnQY/EtK8UplVp5YPEXMF' +
    'vjEB9XsEIPkjh0VKJRqSbldEWxvuEIrHJ/qJVM6wgxrcPu+d4DKKBCQb2ip/4ghxLAKCPcnx9EZ4ZmEMX2aNB0WIOLD1lzw4arqEhuM=',
);
const PUBLIC_KEY =
  'MFkwEwYHKoZIzj0CAQYIKoEcz1UBgi0DQgAEBN9FU/G+EKKwYM/MLdICEwM20R75GDHddLIEXvAqcD1sPAHku5hGgS99qxJ7H4NK8vAAsbGk3xhb1sSWT+zH7A==';
const SIGNATURE = bytes(
  'MEUCIQCsyZG8WHd3F99k2I76EIIw6gDNioyZK2XpzVGrGK5ufwIgAfPxD5mAGuOmdY4sTV2PfMW5CSjpmmPZWMFpldZiCh8=',
);

/** Returns a copy for each byte after the marker, with that byte changed. */
function damage(original: Buffer): readonly Buffer[] {
  return [...original.keys()]
    .slice(8)
    .map((index) => Buffer.from(original).fill(original[index]! ^ 1, index, index + 1));
}

spec('SM formats', (it) => {
  it('reads a field whatever the profile, and finds it by the same hash', () => {
    const dataKey = DataKey.parse(`${dataKeyId(SECRET)}:${SECRET.toString('hex')}`);
    const [aes, hashes] = [dataKey.encrypt('calls.caller', 'text'), dataKey.hashes('text')];
    assert.is(dataKey.decrypt('calls.caller', FIELD), 'text');
    assert.throws(() => dataKey.decrypt('calls.dialled', FIELD));
    dataKey.profile = 'sm';
    assert.not.match(aes, ':sm4:');
    assert.match(dataKey.encrypt('calls.caller', 'text'), ':sm4:');
    assert.equal([dataKey.decrypt('calls.caller', aes), dataKey.hashes('text')], ['text', hashes]);
  });

  it('rebuilds an attachment exactly, and opens a segment unless any byte is changed or missing', () => {
    assert.is(encryptFile(SECRET, TEXT, 'sm').toString('base64'), ATTACHMENT);
    assert.equal(openSm4Object(envelopeKeyOf(SECRET), SEGMENT), TEXT);
    for (const changed of [...damage(SEGMENT), SEGMENT.subarray(0, 20)])
      assert.throws(() => openSm4Object(envelopeKeyOf(SECRET), changed), /HMAC-SM3/);
  });

  it("derives the same SM2 key from a token's subkey, and verifies a signature", () => {
    const subkey = createECDH('secp384r1');
    subkey.setPrivateKey(SECRET);
    const key = openSm2Key({ derive: (_label, point) => subkey.computeSecret(point) }, 'label');
    assert.equal(findInnerKeyPacket(key, KEY_PACKET), TEXT);
    // The first change moves the point off the curve.
    for (const index of [20, -1])
      assert.is(findInnerKeyPacket(key, damage(KEY_PACKET).at(index)!), undefined);
    assert.ok(isSm2Signature(PUBLIC_KEY, TEXT, SIGNATURE));
    assert.not.ok(isSm2Signature(PUBLIC_KEY, Buffer.from('other'), SIGNATURE));
  });
});
