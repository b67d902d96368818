/** Paths of the panel's keys and account data on a node. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

export interface PanelFiles {
  /** On disk, and private to the panel. */
  readonly folder: string;
  readonly runFolder: string;
  /** On tmpfs. Root writes it, and the panel reads it. */
  readonly secretsFolder: string;
  /** Serves the `wardline` command. Only root and the panel can open it. */
  readonly socket: string;
  /** The drills and other operations that this node has run recently. */
  readonly operations: string;
  /** Signs this node's session tokens. */
  readonly tokenKey: string;
  /** The key in use: the hospital's own if it has supplied one, otherwise the site's. */
  readonly tlsKey: string;
  readonly tlsCertificate: string;
  readonly hospitalKey: string;
  readonly hospitalCertificate: string;
  readonly siteTlsKey: string;
  readonly siteTlsCertificate: string;
  /** The login providers that were set in the panel. Root writes them. */
  readonly signIn: Readonly<Record<'ldap' | 'oidc', string>>;
  /** This node's own audit log. */
  readonly auditLog: string;
  /** The heads of the other nodes' audit logs, and the replication position. */
  readonly auditState: string;
  /** The recent alerts and the last known alert channels, whose settings are encrypted. */
  readonly alerts: string;
  /** The archive's files, which hold the closed records and the documents (cluster/archive). */
  readonly archive: string;
  /** The encrypted attachments of tickets, named by their SHA-256. */
  readonly attachments: string;
  /** The last known accounts, including password hashes. */
  readonly accountsCache: string;
  /** The folder with the last valid version of each sealed row. */
  readonly sealedRows: string;
  /**
   * Custom recordings that replace built-in prompts, named by content as `<sha256>.wav`. Call control and rtpengine
   * read them.
   */
  readonly recordings: string;
  /**
   * An index such as `{"zh-CN/greeting": "<sha256>"}`. It is replaced atomically and lists only files that are present.
   */
  readonly recordingsIndex: string;
  /** Like `recordingsIndex`, for the prompts that the hospital's speech server has spoken. Its files are in the same folder. */
  readonly naturalIndex: string;
  /**
   * The key from which the one-time code for the first account is derived. This is the panel's copy on tmpfs;
   * `siteFirstCodeKey` is the rendered file.
   */
  readonly firstCodeKey: string;
  readonly siteFirstCodeKey: string;
}

export function panelFiles(node: NodeConfig): PanelFiles {
  const [folder, runFolder] = [dataPath(node.paths, 'admin'), `${node.paths.run}/admin`];
  const secretsFolder = `${node.paths.run}/admin-secrets`;
  return {
    folder,
    runFolder,
    secretsFolder,
    socket: `${runFolder}/admin.sock`,
    operations: `${folder}/operations.json`,
    tokenKey: `${folder}/token-key.pem`,
    tlsKey: `${folder}/tls-key.pem`,
    tlsCertificate: `${folder}/tls-certificate.pem`,
    hospitalKey: `${node.paths.config}/hospital-panel-key.pem`,
    hospitalCertificate: `${node.paths.config}/hospital-panel-certificate.pem`,
    siteTlsKey: `${node.paths.config}/panel-key.pem`,
    siteTlsCertificate: `${node.paths.config}/panel-certificate.pem`,
    signIn: {
      ldap: `${node.paths.config}/sign-in-ldap.json`,
      oidc: `${node.paths.config}/sign-in-oidc.json`,
    },
    auditLog: `${folder}/audit/log`,
    auditState: dataPath(node.paths, 'admin/audit'),
    alerts: `${folder}/alerts.json`,
    archive: dataPath(node.paths, 'archive'),
    attachments: dataPath(node.paths, 'admin/attachments'),
    accountsCache: `${folder}/accounts.json`,
    sealedRows: dataPath(node.paths, 'admin/sealed-rows'),
    recordings: dataPath(node.paths, 'prompts'),
    recordingsIndex: `${dataPath(node.paths, 'prompts')}/index.json`,
    naturalIndex: `${dataPath(node.paths, 'prompts')}/natural.json`,
    firstCodeKey: `${secretsFolder}/first-code-key`,
    siteFirstCodeKey: `${node.paths.config}/panel-first-code-key`,
  };
}
