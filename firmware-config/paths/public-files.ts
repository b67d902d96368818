/** Paths of the public listener on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';

export interface PublicFiles {
  readonly runFolder: string;
  /** The key in use: the hospital's own if it has supplied one, otherwise the site's. It is never the panel's. */
  readonly tlsKey: string;
  readonly tlsCertificate: string;
  readonly hospitalKey: string;
  readonly hospitalCertificate: string;
  readonly siteKey: string;
  readonly siteCertificate: string;
  readonly widget: string;
}

export function publicFiles({ paths }: NodeConfig): PublicFiles {
  const runFolder = `${paths.run}/public`;
  return {
    runFolder,
    tlsKey: `${runFolder}/key.pem`,
    tlsCertificate: `${runFolder}/certificate.pem`,
    hospitalKey: `${paths.config}/hospital-chat-key.pem`,
    hospitalCertificate: `${paths.config}/hospital-chat-certificate.pem`,
    siteKey: `${paths.config}/public-listener-key.pem`,
    siteCertificate: `${paths.config}/public-listener-certificate.pem`,
    widget: `${paths.wardline}/artefacts/programs/chat-widget.js`,
  };
}
