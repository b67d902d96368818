/** Signs and verifies the heads of an audit log, and verifies the proof that a vault receives. Pure. */
import { canonicalize } from 'json-canonicalize';
import { array, findInvalidParam, integer, object, oneOf, optional, string, text } from '../base/params.js';
import { formatServiceName, type Credentials } from '../pki/credentials.js';
import { findSigner, signValue, type Signature } from '../pki/signature.js';
import type { AuditProof, SignedHead, TreeHead } from '../contracts/audit.js';
import { hashLeaf, isConsistent, isIncluded } from './merkle.js';
import { isSm2HeadSignature } from './sm2-signature.js';

const PURPOSE = 'audit head';

export const signatureSchema = object({ certificate: text(4096), value: text(256) });
export const signedHeadSchema = object({
  head: object({ logId: text(64), size: integer(0), rootHash: text(64), wallMs: integer(0) }),
  signature: object({
    certificate: text(4096),
    value: text(256),
    sm2: optional(object({ publicKey: text(256), keySignature: text(256), value: text(256) })),
  }),
  cosignatures: array(signatureSchema),
});
export const entrySchema = object({
  entryId: text(),
  node: string,
  wallMs: integer(0),
  actor: string,
  action: text(),
  subject: string,
  outcome: oneOf('done', 'refused', 'failed'),
  detail: object({}),
});
const proofSchema = object({
  entry: entrySchema,
  index: integer(0),
  inclusion: array(text(64)),
  signedHead: signedHeadSchema,
  consistency: object({ fromSize: integer(0), path: array(text(64)) }),
});

/** A log ID is `<node ID>-<random suffix>`. */
export function nodeOfLog(logId: string): string {
  return logId.split('-')[0] ?? '';
}

/** Signs or co-signs a head. The signer's certificate tells which of the two it is. */
export function signHead(credentials: Credentials, head: TreeHead): Signature {
  return signValue(credentials, PURPOSE, head);
}

export interface HeadSigners {
  /** The certificate with which the panel of the log's node signed, if it did. */
  readonly ownerCertificate: string | undefined;
  /** The SM2 key with which that panel also signed, if it did. */
  readonly sm2Key: string | undefined;
  /** The other panels and the vaults that signed, such as `admin.b` and `vault.v`. */
  readonly cosigners: readonly string[];
}

/**
 * Returns who has signed a head. Invalid signatures and those of other services are ignored. A signature with an invalid
 * SM2 part is invalid.
 */
export function findHeadSigners(ca: string, { head, signature, cosignatures }: SignedHead): HeadSigners {
  let ownerCertificate: string | undefined;
  const cosigners = new Set<string>();
  const { sm2 } = signature;
  const isSm2Invalid = sm2 !== undefined && !isSm2HeadSignature(ca, signature.certificate, head, sm2);
  for (const one of isSm2Invalid ? cosignatures : [signature, ...cosignatures]) {
    const signer = findSigner(ca, PURPOSE, head, one);
    if (signer?.service === 'admin' && signer.hostId === nodeOfLog(head.logId))
      ownerCertificate = one.certificate;
    else if (signer?.service === 'admin' || signer?.service === 'vault')
      cosigners.add(formatServiceName(signer));
  }
  const sm2Key = !isSm2Invalid && ownerCertificate === signature.certificate ? sm2?.publicKey : undefined;
  return { ownerCertificate, sm2Key, cosigners: [...cosigners] };
}

export type ProofVerdict =
  | { readonly isValid: true; readonly head: TreeHead; readonly cosigners: readonly string[] }
  | {
      readonly isValid: false;
      /**
       * `stale`: the consistency proof does not start at the last head, so the panel must ask for the size again.
       * `forked`: the node signed a head that does not extend the last one.
       */
      readonly problem: 'malformed' | 'badSignature' | 'notIncluded' | 'stale' | 'forked';
    };

/**
 * Verifies that the entry is in a log whose node has signed it, and that the log extends the last head seen. The caller
 * checks the entry's content, and then remembers the returned head and co-signs it with `signHead`. Never throws.
 * @param proof As received; its shape is checked here.
 * @param options.ca The cluster CA's certificate, as PEM.
 * @param options.findLastHead Returns the newest head of a log that the verifier has accepted.
 */
export function verifyAuditProof(
  proof: AuditProof,
  options: { readonly ca: string; readonly findLastHead: (logId: string) => TreeHead | undefined },
): ProofVerdict {
  if (findInvalidParam(proofSchema, proof) !== undefined) return { isValid: false, problem: 'malformed' };
  const { entry, index, inclusion, signedHead, consistency } = proof;
  const { head } = signedHead;
  const { ownerCertificate, cosigners } = findHeadSigners(options.ca, signedHead);
  if (ownerCertificate === undefined) return { isValid: false, problem: 'badSignature' };
  if (!isIncluded(hashLeaf(canonicalize(entry)), index, head, inclusion))
    return { isValid: false, problem: 'notIncluded' };
  const last = options.findLastHead(head.logId) ?? { size: 0, rootHash: '' };
  if (consistency.fromSize !== last.size) return { isValid: false, problem: 'stale' };
  if (!isConsistent(last, head, consistency.path)) return { isValid: false, problem: 'forked' };
  return { isValid: true, head, cosigners };
}
