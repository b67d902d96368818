/** Builds CMS signatures (RFC 5652) with the signed attributes of CAdES baseline B (ETSI EN 319 122-1). */
import { createHash, verify, type X509Certificate } from 'node:crypto';
import { Null, ObjectIdentifier, OctetString, Sequence, type BaseBlock } from 'asn1js';
import {
  AlgorithmIdentifier,
  Attribute,
  Certificate,
  ContentInfo,
  createCMSECDSASignature,
  EncapsulatedContentInfo,
  IssuerAndSerialNumber,
  SignedAndUnsignedAttributes,
  SignedData,
  SignerInfo,
} from 'pkijs';
import { isRsa, type SigningKey } from './signing-key.js';

export const OID = {
  sha256: '2.16.840.1.101.3.4.2.1',
  sha256WithRsa: '1.2.840.113549.1.1.11',
  sha256WithEcdsa: '1.2.840.10045.4.3.2',
  contentType: '1.2.840.113549.1.9.3',
  messageDigest: '1.2.840.113549.1.9.4',
  signingCertificateV2: '1.2.840.113549.1.9.16.2.47',
  timeStampToken: '1.2.840.113549.1.9.16.2.14',
  timeStampInfo: '1.2.840.113549.1.9.16.1.4',
  timeStamping: '1.3.6.1.5.5.7.3.8',
} as const;

const SET_TAG = 0x31;

export const sha256Of = (data: Uint8Array): OctetString =>
  new OctetString({ valueHex: createHash('sha256').update(data).digest() });

export const signatureAlgorithmOf = (certificate: X509Certificate): string =>
  isRsa(certificate) ? OID.sha256WithRsa : OID.sha256WithEcdsa;

export const toDer = (value: { toSchema(): BaseBlock }): Buffer => Buffer.from(value.toSchema().toBER());

export const toContentInfo = (signed: SignedData): ContentInfo =>
  new ContentInfo({ contentType: ContentInfo.SIGNED_DATA, content: signed.toSchema(true) as BaseBlock });

/** @throws If the key does not belong to its certificate. */
async function signWith(key: SigningKey, data: Buffer): Promise<Buffer> {
  const [{ publicKey }] = key.certificates;
  const signature = await key.sign(data);
  if (verify('sha256', data, publicKey, signature)) return signature;
  const encoded = Buffer.from(createCMSECDSASignature(new Uint8Array(signature).buffer));
  if (verify('sha256', data, publicKey, encoded)) return encoded;
  throw new Error('the signature does not match the certificate');
}

/** @param contentType If given, the content is included. Otherwise the signature is detached. */
export async function signCms(
  key: SigningKey,
  content: Buffer,
  contentType?: string,
): Promise<{ readonly signed: SignedData; readonly signer: SignerInfo }> {
  const [own] = key.certificates;
  const eContentType = contentType ?? ContentInfo.DATA;
  const certificateId = new Sequence({ value: [sha256Of(own.raw)] });
  // DER sorts a set by the encodings of its members, which this order satisfies.
  const signedAttrs = new SignedAndUnsignedAttributes({
    type: 0,
    attributes: [
      new Attribute({ type: OID.contentType, values: [new ObjectIdentifier({ value: eContentType })] }),
      new Attribute({ type: OID.messageDigest, values: [sha256Of(content)] }),
      new Attribute({
        type: OID.signingCertificateV2,
        values: [new Sequence({ value: [new Sequence({ value: [certificateId] })] })],
      }),
    ],
  });
  // The attributes are signed with the tag of a set (RFC 5652 section 5.4).
  const signature = await signWith(key, toDer(signedAttrs).fill(SET_TAG, 0, 1));
  const { issuer, serialNumber } = Certificate.fromBER(own.raw);
  const digestAlgorithm = new AlgorithmIdentifier({ algorithmId: OID.sha256 });
  const signer = new SignerInfo({
    version: 1,
    sid: new IssuerAndSerialNumber({ issuer, serialNumber }),
    digestAlgorithm,
    signedAttrs,
    signatureAlgorithm: new AlgorithmIdentifier({
      algorithmId: signatureAlgorithmOf(own),
      ...(isRsa(own) && { algorithmParams: new Null() }),
    }),
    signature: new OctetString({ valueHex: signature }),
  });
  const encapContentInfo = new EncapsulatedContentInfo({ eContentType });
  // The constructor would split the content into pieces, which DER does not allow.
  if (contentType !== undefined) encapContentInfo.eContent = new OctetString({ valueHex: content });
  const signed = new SignedData({
    digestAlgorithms: [digestAlgorithm],
    encapContentInfo,
    certificates: key.certificates.map(({ raw }) => Certificate.fromBER(raw)),
    signerInfos: [signer],
  });
  return { signed, signer };
}
