/** Issues the cluster certificates of one host. */
import { getHost, type Site } from '../derive/site-nodes.js';
import { findVault } from '../derive/vaults.js';
import type { PkiService } from '../paths/recording-files.js';
import { issueCertificate } from '../secrets/cluster-ca.js';
import type { DerivedCertificate } from '../secrets/deterministic-certificate.js';
import type { RenderedFile } from './render-node.js';

export interface PkiRequest {
  readonly site: Site;
  readonly hostId: string;
  readonly ca: DerivedCertificate;
  /** The host's pki folder, or a folder whose files will be copied there. */
  readonly folder: string;
  readonly nowWallMs: number;
}

/**
 * Returns the CA's certificate, and a new key and certificate for each service that runs on the host.
 * @throws CONFIG_INVALID when the site has no such host
 */
export function renderPki({ site, hostId, ca, folder, nowWallMs }: PkiRequest): readonly RenderedFile[] {
  const services: PkiService[] = getHost(site, hostId).role === 'full' ? ['admin', 'recorder'] : [];
  if (findVault(site, hostId) !== undefined) services.push('vault');
  return [
    { path: `${folder}/ca.pem`, content: ca.certificate },
    ...services.flatMap((service) => {
      const { certificate, key } = issueCertificate(ca, `${service}.${hostId}`, nowWallMs);
      return [
        { path: `${folder}/${service}.pem`, content: certificate },
        { path: `${folder}/${service}-key.pem`, content: key, isSecret: true },
      ];
    }),
  ];
}
