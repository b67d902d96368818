/** Verifies the signature and the time stamp of a PDF, with the certificates as of the time stamp. Revocation is not checked. */
import { X509Certificate } from 'node:crypto';
import { fromBER } from 'asn1js';
import { Certificate, ContentInfo, SignedData } from 'pkijs';
import type { PdfVerification, SignedPdf } from '#cluster/contracts/consents.js';
import { DEMO_MARK } from '#firmware-config/secrets/demo-signing-ca.js';
import { OID, toDer } from './cms.js';
import { findSignature } from './pdf-signature.js';
import { parseCertificates } from './signing-key.js';
import { parseTimeStamp } from './time-stamp.js';

export type Verified =
  | Omit<SignedPdf, 'pdf'>
  | { readonly verification: PdfVerification; /** What the library has reported. */ readonly cause: unknown };

const toX509 = (certificate: Certificate): X509Certificate => new X509Certificate(toDer(certificate));
const commonNameOf = (name: string): string => /^CN=(.*)$/m.exec(name)?.[1] ?? name;

/**
 * @param trust If given, the signer's certificate must lead to one of these roots at this time.
 * @returns The signer's certificate and, with `trust`, its root.
 */
async function check(
  signed: SignedData,
  data: Uint8Array,
  trust?: { readonly trustedCerts: Certificate[]; readonly checkDate: Date },
): Promise<{ readonly own: X509Certificate; readonly root: string }> {
  const { signatureVerified, signerCertificate, certificatePath } = await signed.verify({
    signer: 0,
    data: new Uint8Array(data).buffer,
    checkChain: trust !== undefined,
    extendedMode: true,
    ...trust,
  });
  if (signatureVerified !== true || !signerCertificate) throw new Error('the signature is wrong');
  const [own, path] = [toX509(signerCertificate), certificatePath.map(toX509)];
  // The library chooses the certificate whose path it validates by itself.
  if (trust !== undefined && path[0]?.fingerprint256 !== own.fingerprint256)
    throw new Error("the validated path is not that of the signer's certificate");
  return { own, root: path.at(-1)?.toString() ?? '' };
}

/** Never rejects. @param roots In PEM. */
export async function verifyPdf(file: Buffer, roots: string): Promise<Verified> {
  // `result` names what is wrong if the next step fails.
  const found: { -readonly [Key in keyof PdfVerification]: PdfVerification[Key] } = {
    result: 'altered',
    signer: '',
    issuer: '',
    timeStampAuthority: '',
    timeStampWallMs: null,
    isDemo: false,
  };
  try {
    const signature = findSignature(file);
    if (typeof signature === 'string')
      return { verification: { ...found, result: signature }, cause: undefined };
    const { content, contents } = signature;
    if (contents.subarray(fromBER(contents).offset).some((byte) => byte !== 0))
      throw new Error('the padding was changed');
    const signed = new SignedData({
      schema: ContentInfo.fromBER(new Uint8Array(contents)).content as unknown,
    });
    // The library would verify included content instead of the file.
    if (signed.encapContentInfo.eContent !== undefined) throw new Error('the signature is not detached');
    const { own } = await check(signed, content);
    found.signer = commonNameOf(own.subject);
    found.issuer = commonNameOf(own.issuer);
    found.isDemo = own.issuer.includes(DEMO_MARK);

    found.result = 'noTimeStamp';
    const [signer] = signed.signerInfos;
    const attribute = signer?.unsignedAttrs?.attributes.find(({ type }) => type === OID.timeStampToken);
    if (signer === undefined || attribute === undefined) throw new Error('there is no time stamp');

    found.result = 'badTimeStamp';
    const token = Buffer.from(
      (attribute.values[0] as { valueBeforeDecodeView: Uint8Array }).valueBeforeDecodeView,
    );
    const stamp = parseTimeStamp(ContentInfo.fromBER(new Uint8Array(token)));
    const signatureValue = signer.signature.valueBlock.valueHexView;
    const { own: authority } = await check(stamp.signed, signatureValue);
    const usages = authority.keyUsage as readonly string[] | undefined;
    if (usages?.includes(OID.timeStamping) !== true)
      throw new Error('its certificate is not for time stamps');
    found.timeStampAuthority = commonNameOf(authority.subject);
    found.timeStampWallMs = stamp.info.genTime.getTime();
    found.isDemo ||= authority.issuer.includes(DEMO_MARK);

    found.result = 'untrusted';
    const trustedCerts = parseCertificates(roots).map(({ raw }) => Certificate.fromBER(raw));
    const trust = { trustedCerts, checkDate: stamp.info.genTime };
    const paths = [await check(signed, content, trust), await check(stamp.signed, signatureValue, trust)];
    return {
      verification: { ...found, result: 'valid' },
      signatureValue: Buffer.from(signatureValue).toString('base64'),
      timeStampToken: token.toString('base64'),
      roots: [...new Set(paths.map(({ root }) => root))].join(''),
    };
  } catch (cause) {
    return { verification: found, cause };
  }
}
