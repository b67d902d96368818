/** Paths of the SIP engine's files, including those that other processes use to reach it. Pure. */
import type { NodeConfig } from '../schema/node.js';
import { dataPath } from './data-folders.js';

export interface SipEngineFiles {
  readonly configuration: string;
  /** The phones' SIP users with their password hashes. */
  readonly users: string;
  /** Key for digest nonces, identical on both partners. */
  readonly nonceKey: string;
  /** TLS session ticket keys, identical on both partners so that either can resume a phone's session. */
  readonly ticketKeys: string;
  /** Key that authenticates the requests that the engines forward to each other, and the calls that they proxy. */
  readonly proxyKey: string;
  /** The key and certificate for tie trunks, identical on all nodes. */
  readonly tieKeyPair: string;
  /** On disk, and private to the engine. */
  readonly dataFolder: string;
  /** The phones, trunks and emergency numbers that call control last sent. They replace those of `configuration`. */
  readonly peers: string;
  /** The generated key and certificate, used unless the node config names others. */
  readonly tlsKey: string;
  readonly tlsCertificate: string;
  /** What was installed in the panel. Each may be missing or empty. */
  readonly hospitalKeyPair: string;
  readonly carrierCas: string;
  /** On tmpfs, and readable by call control. */
  readonly folder: string;
  /**
   * The secret with which an application authenticates at the control port. It is generated on this node at every boot.
   */
  readonly controlSecret: string;
  readonly adminSocket: string;
}

export function sipEngineFiles({ paths }: NodeConfig): SipEngineFiles {
  const [folder, dataFolder] = [`${paths.run}/sip-engine`, dataPath(paths, 'sip-engine')];
  return {
    configuration: `${paths.config}/sip-engine.json`,
    users: `${paths.config}/sip-users.json`,
    nonceKey: `${paths.config}/sip-nonce.key`,
    ticketKeys: `${paths.config}/sip-tickets.key`,
    proxyKey: `${paths.config}/sip-proxy.key`,
    tieKeyPair: `${paths.config}/sip-tie.pem`,
    folder,
    dataFolder,
    peers: `${dataFolder}/peers.json`,
    tlsKey: `${dataFolder}/tls-key.pem`,
    tlsCertificate: `${dataFolder}/tls-certificate.pem`,
    hospitalKeyPair: `${paths.config}/hospital-sip.pem`,
    carrierCas: `${paths.config}/sip-carrier-cas.pem`,
    controlSecret: `${paths.run}/sip-control/secret`,
    adminSocket: `${folder}/admin.sock`,
  };
}
