/**
 * The panel's TLS certificate, which is identical on every node. A browser ties a certificate exception to the exact
 * bytes, so a different certificate after a takeover would block the page until the user accepted it again. It is
 * derived from 32 secret bytes that all nodes share, with deterministic signatures (RFC 6979). It uses ECDSA on P-256,
 * because browsers do not accept Ed25519.
 */
import { createECDH, createHash, createPrivateKey, createPublicKey } from 'node:crypto';
import { p256 } from '@noble/curves/nist.js';
import { certificatePem, commonName, der, NO_EXPIRY, SEQUENCE, subjectAltName } from './der.js';
import type { DerivedCertificate } from './deterministic-certificate.js';
import { addressesOfNode, type Site } from '../derive/site-nodes.js';

const ECDSA_SHA256 = der(SEQUENCE, Buffer.from('06082a8648ce3d040302', 'hex'));
const VERSION_3 = Buffer.from('a003020102', 'hex');
/**
 * Critical, CA:FALSE. A machine that trusts the certificate trusts only this site's panel, not other certificates
 * signed with its key.
 */
const BASIC_CONSTRAINTS = Buffer.from('300c0603551d130101ff04023000', 'hex');
/** Server authentication only. */
const EXTENDED_KEY_USAGE = Buffer.from('30130603551d25040c300a06082b06010505070301', 'hex');

function keyOf(seed: Buffer): ReturnType<typeof createPrivateKey> {
  const ecdh = createECDH('prime256v1');
  ecdh.setPrivateKey(seed);
  const point = ecdh.getPublicKey();
  // 0x04, then both coordinates (SEC 1, 2.3.3).
  const x = point.subarray(1, 33).toString('base64url');
  const y = point.subarray(33).toString('base64url');
  const jwk = { kty: 'EC', crv: 'P-256', x, y, d: seed.toString('base64url') };
  return createPrivateKey({ key: jwk, format: 'jwk' });
}

/** @param seed 32 secret bytes. */
export function makePanelCertificate(seed: Buffer, { nodes, hostName }: Site): DerivedCertificate {
  const names = ['localhost', 'wardline', ...(hostName === undefined ? [] : [hostName])];
  const addresses = ['127.0.0.1', ...nodes.flatMap(addressesOfNode)];
  const key = keyOf(seed);
  const subject = commonName('Wardline');
  const rest = Buffer.concat([
    ECDSA_SHA256,
    subject,
    NO_EXPIRY,
    subject,
    createPublicKey(key).export({ format: 'der', type: 'spki' }),
    der(0xa3, der(SEQUENCE, BASIC_CONSTRAINTS, EXTENDED_KEY_USAGE, subjectAltName(names, addresses))),
  ]);
  // Derive the serial number from the contents, because browsers reject two different certificates with the same issuer
  // and serial number.
  const serial = createHash('sha256').update(rest).digest().subarray(0, 16);
  serial[0] = ((serial[0] ?? 0) & 0x7f) | 0x40;
  const signed = der(SEQUENCE, VERSION_3, der(0x02, serial), rest);
  const signature = Buffer.from(p256.sign(signed, seed, { lowS: false, format: 'der' }));
  return {
    certificate: certificatePem(der(SEQUENCE, signed, ECDSA_SHA256, der(0x03, Buffer.from([0]), signature))),
    key: key.export({ format: 'pem', type: 'pkcs8' }),
  };
}
