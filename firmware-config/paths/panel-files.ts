/** Where the panel of a node keeps its keys and what it knows of people. Pure. */
import type { NodeDocument } from '../schema/node.js';

export interface PanelFiles {
  /** On the disk, and the panel's own. */
  readonly folder: string;
  readonly runFolder: string;
  /** Signs the sessions of this node. */
  readonly tokenKey: string;
  /** In use: the hospital's if it has given us one, else the site's. */
  readonly tlsKey: string;
  readonly tlsCertificate: string;
  readonly hospitalKey: string;
  readonly hospitalCertificate: string;
  readonly siteTlsKey: string;
  readonly siteTlsCertificate: string;
  /** The last known accounts, with hashes of passwords. */
  readonly copy: string;
  /** What is heard in place of built-in prompts, each by its content: `<sha256>.wav`. Call control and the relay read it. */
  readonly recordings: string;
  /** `{"zh-CN/greeting": "<sha256>"}`, replaced as a whole; names only what is here. */
  readonly recordingsIndex: string;
  /** Of which the code is made that makes the first account: the panel's, on tmpfs, and as it was rendered. */
  readonly firstCodeKey: string;
  readonly siteFirstCodeKey: string;
}

export function panelFiles(node: NodeDocument): PanelFiles {
  const [folder, runFolder] = [`${node.paths.data}/admin`, `${node.paths.run}/admin`];
  return {
    folder,
    runFolder,
    tokenKey: `${folder}/token-key.pem`,
    tlsKey: `${folder}/tls-key.pem`,
    tlsCertificate: `${folder}/tls-certificate.pem`,
    hospitalKey: `${folder}/hospital-key.pem`,
    hospitalCertificate: `${folder}/hospital-certificate.pem`,
    siteTlsKey: `${node.paths.config}/panel-key.pem`,
    siteTlsCertificate: `${node.paths.config}/panel-certificate.pem`,
    copy: `${folder}/accounts.json`,
    recordings: `${node.paths.data}/prompts`,
    recordingsIndex: `${node.paths.data}/prompts/index.json`,
    firstCodeKey: `${runFolder}/first-code-key`,
    siteFirstCodeKey: `${node.paths.config}/panel-first-code-key`,
  };
}
