/** Cluster certificates for tests. */
import { retireCas } from '#cluster/base/ca-file.js';
import type { Credentials } from '#cluster/pki/credentials.js';
import { createClusterCa, issueCertificate } from '#firmware-config/secrets/cluster-ca.js';

/** Creates a CA, and returns a function that issues credentials for a name such as `recorder.a`. */
export function createTestCa(
  ca = createClusterCa('test'),
): (name: string, nowWallMs?: number) => Credentials {
  return (name, nowWallMs = Date.now()) => {
    const { certificate, key } = issueCertificate(ca, name, nowWallMs);
    return { ca: ca.certificate, cert: certificate, key };
  };
}

/** Makes the credentials verify what was signed under earlier CAs, as those of a site do after a key rotation. */
export function withRetiredCas(
  issue: (name: string) => Credentials,
  cas: string,
): (name: string) => Credentials {
  return (name) => {
    const credentials = issue(name);
    return { ...credentials, ca: `${credentials.ca}${retireCas(cas)}` };
  };
}
