/** Cluster certificates for tests. */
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
