/**
 * The cluster CA, which issues the certificates for mTLS between hosts (cluster/pki). All keys are ECDSA P-256. The
 * CA's key is random and only root can read it, so no other service can issue certificates.
 */
import {
  createECDH,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  hkdfSync,
  randomBytes,
  sign,
  X509Certificate,
  type KeyObject,
} from 'node:crypto';
import { allCasOf, retireCas } from '#cluster/base/ca-file.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { certificatePem, commonName, der, NO_EXPIRY, SEQUENCE } from './der.js';
import type { DerivedCertificate } from './deterministic-certificate.js';

const ECDSA_SHA256 = der(SEQUENCE, Buffer.from('06082a8648ce3d040302', 'hex'));
const VERSION_3 = Buffer.from('a003020102', 'hex');
/** Critical basic constraints (CA, path length 0) and critical key usage (certificate and CRL signing). */
export const CA_EXTENSIONS = Buffer.from(
  '30120603551d130101ff040830060101ff020100300e0603551d0f0101ff040403020106',
  'hex',
);
/** Critical basic constraints (not a CA) and extended key usage (TLS server and client). */
const SERVICE_EXTENSIONS = Buffer.from(
  '300c0603551d130101ff04023000301d0603551d250416301406082b0601050507030106082b06010505070302',
  'hex',
);
const SUBJECT_ALT_NAME = Buffer.from('0603551d11', 'hex');

const SERVICE_VALIDITY_DAYS = 825;

/** RFC 5280 section 4.1.2.5 requires UTCTime before 2050. */
function encodeTime(wallMs: number): Buffer {
  const digits = `${new Date(wallMs).toISOString().slice(0, 19).replace(/\D/g, '')}Z`;
  return digits < '2050' ? der(0x17, Buffer.from(digits.slice(2))) : der(0x18, Buffer.from(digits));
}

interface CertificateFields {
  readonly name: string;
  readonly validity: Buffer;
  readonly extensions: Buffer;
  /** If absent, the certificate is self-signed. */
  readonly issuer?: DerivedCertificate;
  /** If absent, a new key is generated. */
  readonly key?: KeyObject;
}

export function createKey(): KeyObject {
  return generateKeyPairSync('ec', { namedCurve: 'prime256v1' }).privateKey;
}

function signCertificate(
  { name, validity, extensions, issuer }: CertificateFields,
  publicKey: KeyObject,
  signingKey: KeyObject | string,
): string {
  const issuerName =
    issuer === undefined ? name : new X509Certificate(issuer.certificate).subject.replace('CN=', '');
  const signed = der(
    SEQUENCE,
    VERSION_3,
    // The first byte keeps the serial number positive and its encoding minimal.
    der(0x02, Buffer.from([0x40]), randomBytes(15)),
    ECDSA_SHA256,
    commonName(issuerName),
    validity,
    commonName(name),
    publicKey.export({ format: 'der', type: 'spki' }),
    der(0xa3, der(SEQUENCE, extensions)),
  );
  const signature = sign('sha256', signed, signingKey);
  return certificatePem(der(SEQUENCE, signed, ECDSA_SHA256, der(0x03, Buffer.from([0]), signature)));
}

export function createCertificate(fields: CertificateFields): DerivedCertificate {
  const { issuer, key = createKey() } = fields;
  return {
    certificate: signCertificate(fields, createPublicKey(key), issuer?.key ?? key),
    key: key.export({ format: 'pem', type: 'pkcs8' }),
  };
}

/** Creates a CA that does not expire, because it must verify audit logs and recordings for decades. */
export function createClusterCa(siteId: string): DerivedCertificate {
  return createCertificate({
    name: `Wardline cluster CA ${siteId}`,
    validity: NO_EXPIRY,
    extensions: CA_EXTENSIONS,
  });
}

/** Creates the CA that replaces `former`. Its certificate is followed by the retired ones, so they travel with it. */
export function createNextCa(siteId: string, former: DerivedCertificate): DerivedCertificate {
  // OpenSSL finds an issuer by its name, so two CAs that are trusted at once need different names.
  const { certificate, key } = createClusterCa(
    `${siteId} ${String(allCasOf(former.certificate).length + 1)}`,
  );
  return { certificate: certificate + retireCas(former.certificate), key };
}

/** Derives 32 secret bytes that only the holder of the CA's key can compute. */
export function deriveFromCa(ca: Pick<DerivedCertificate, 'key'>, purpose: string): Buffer {
  const { d = '' } = createPrivateKey(ca.key).export({ format: 'jwk' });
  return Buffer.from(hkdfSync('sha256', Buffer.from(d, 'base64url'), '', `wardline ${purpose}`, 32));
}

/** Derives a private key that only the holder of the CA's key can compute. */
export function deriveKey(ca: Pick<DerivedCertificate, 'key'>, purpose: string): KeyObject {
  const secret = deriveFromCa(ca, purpose);
  const curve = createECDH('prime256v1');
  curve.setPrivateKey(secret);
  const point = curve.getPublicKey();
  const jwk = {
    kty: 'EC',
    crv: 'P-256',
    d: secret.toString('base64url'),
    x: point.subarray(1, 33).toString('base64url'),
    y: point.subarray(33).toString('base64url'),
  };
  return createPrivateKey({ key: jwk, format: 'jwk' });
}

/**
 * Derives the CA for Raft. rqlited lets every certificate of its CA speak Raft, whatever its name, so the cluster CA
 * itself would admit a recorder or a vault host. Each call returns another certificate for the same name and key.
 * @param clusterCa Once it has been rotated, the result depends on its key as well as on that of `source`.
 */
export function deriveRaftCa(
  source: Pick<DerivedCertificate, 'key'>,
  clusterCa?: DerivedCertificate,
): DerivedCertificate {
  const ordinal = allCasOf(clusterCa?.certificate ?? '').length;
  const isRotated = clusterCa !== undefined && ordinal > 1;
  const salt = isRotated ? deriveFromCa(clusterCa, 'Raft CA').toString('hex') : '';
  return createCertificate({
    name: isRotated ? `Wardline Raft CA ${String(ordinal)}` : 'Wardline Raft CA',
    validity: NO_EXPIRY,
    extensions: CA_EXTENSIONS,
    key: deriveKey(source, `Raft CA${salt}`),
  });
}

/** rqlited expects one name in the certificates of all its peers. */
export const RAFT_NAME = 'raft';

function serviceFields(ca: DerivedCertificate, name: string, nowWallMs: number): CertificateFields {
  const altName = der(SEQUENCE, SUBJECT_ALT_NAME, der(0x04, der(SEQUENCE, der(0x82, Buffer.from(name)))));
  return {
    name,
    validity: der(
      SEQUENCE,
      encodeTime(nowWallMs - DAY_MS),
      encodeTime(nowWallMs + SERVICE_VALIDITY_DAYS * DAY_MS),
    ),
    extensions: Buffer.concat([SERVICE_EXTENSIONS, altName]),
    issuer: ca,
  };
}

/**
 * Issues a certificate that is valid from a day before `nowWallMs`, to tolerate clock differences, for 825 days.
 * @param name `<service>.<host ID>`, or `RAFT_NAME`.
 */
export function issueCertificate(
  ca: DerivedCertificate,
  name: string,
  nowWallMs: number,
  key = createKey(),
): DerivedCertificate {
  return createCertificate({ ...serviceFields(ca, name, nowWallMs), key });
}

/** Like `issueCertificate`, for a public key in PEM whose private key stays on its host. */
export function certifyKey(
  ca: DerivedCertificate,
  name: string,
  publicKey: string,
  nowWallMs: number,
): string {
  return signCertificate(serviceFields(ca, name, nowWallMs), createPublicKey(publicKey), ca.key);
}
