/** The seal key (docs/adr/0070). It is derived from the CA's key, so that the nodes of an upgraded site agree on it. Pure. */
import { dataKeyId } from '#cluster/base/data-key-file.js';
import { deriveFromCa } from './cluster-ca.js';
import type { DerivedCertificate } from './deterministic-certificate.js';

/** Returns the content of the key's file. */
export function deriveSealKey(ca: Pick<DerivedCertificate, 'key'>): string {
  const secret = deriveFromCa(ca, 'seal key');
  return `${dataKeyId(secret)}:${secret.toString('hex')}\n`;
}
