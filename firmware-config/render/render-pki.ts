/** Issues the cluster certificates, store passwords and data key of one host. */
import { issuingCaOf } from '#cluster/base/ca-file.js';
import { getHost, type Site } from '../derive/site-nodes.js';
import { findVault } from '../derive/vaults.js';
import type { PkiService } from '../paths/recording-files.js';
import type { StoreUser } from '../paths/store-files.js';
import { certifyKey, deriveKey, deriveRaftCa, issueCertificate, RAFT_NAME } from '../secrets/cluster-ca.js';
import type { DerivedCertificate } from '../secrets/deterministic-certificate.js';
import { deriveStorePassword, renderStoreUsers } from '../secrets/store-users.js';
import { deriveSealKey } from '../secrets/seal-key.js';
import type { RenderedFile } from './render-node.js';

export interface PkiRequest {
  readonly site: Site;
  readonly hostId: string;
  readonly ca: DerivedCertificate;
  /** During a rotation, the CA that is trusted but issues nothing. */
  readonly otherCa?: DerivedCertificate | undefined;
  /** The content of the site data key's file. Only full nodes get it. */
  readonly dataKey: string;
  /** The host's pki folder, or a folder whose files will be copied there. */
  readonly folder: string;
  readonly nowWallMs: number;
  /** The host's own public keys. By default, new private keys are among the files. */
  readonly publicKeys?: Readonly<Record<PkiService, string>>;
  /** The private key from which the Raft CA and the store's passwords are derived. Default: the CA's. */
  readonly storeKey?: string;
}

/**
 * Returns the CA's certificate, and a new key and certificate for each service that runs on the host.
 * @throws CONFIG_INVALID when the site has no such host
 */
export function renderPki({
  site,
  hostId,
  ca,
  otherCa,
  dataKey,
  folder,
  nowWallMs,
  publicKeys,
  storeKey = ca.key,
}: PkiRequest): readonly RenderedFile[] {
  const { role } = getHost(site, hostId);
  const secret = (name: string, content: string): RenderedFile => ({
    path: `${folder}/${name}`,
    content,
    isSecret: true,
  });
  const issue = (
    service: PkiService | StoreUser,
    issuer = ca,
    name = `${service}.${hostId}`,
  ): RenderedFile[] => {
    const path = `${folder}/${service}.pem`;
    if (publicKeys !== undefined && service !== 'business')
      return [{ path, content: certifyKey(issuer, name, publicKeys[service], nowWallMs) }];
    // A member's keys are fixed when it joins, and include none for the business process. A renewal must keep the key.
    const derived = publicKeys && deriveKey({ key: storeKey }, `key of ${name}`);
    const { certificate, key } = issueCertificate(issuer, name, nowWallMs, derived);
    return [{ path, content: certificate }, secret(`${service}-key.pem`, key)];
  };
  const common = [
    { path: `${folder}/ca.pem`, content: ca.certificate + issuingCaOf(otherCa?.certificate ?? '') },
    ...(findVault(site, hostId) === undefined ? [] : issue('vault')),
    ...(publicKeys === undefined ? [] : issue('host')),
  ];
  if (role === 'vault') return common;
  const raftCa = deriveRaftCa({ key: storeKey }, ca);
  const sealKey = deriveSealKey(ca) + (otherCa === undefined ? '' : deriveSealKey(otherCa));
  const otherRaftCa = otherCa && deriveRaftCa({ key: storeKey }, otherCa);
  const users: StoreUser[] =
    role === 'full' ? ['operator', 'calls', 'business', 'admin', 'recorder', 'node'] : ['operator'];
  return [
    ...common,
    ...issue('store'),
    { path: `${folder}/raft-ca.pem`, content: raftCa.certificate + (otherRaftCa?.certificate ?? '') },
    ...issue('raft', raftCa, RAFT_NAME),
    ...(role === 'full'
      ? ['calls', 'business', 'admin'].map((user) => secret(`${user}-data-key`, dataKey))
      : []),
    ...(role === 'full' ? [secret('admin-seal-key', sealKey)] : []),
    secret('store-users.json', renderStoreUsers({ key: storeKey })),
    ...users.flatMap((user) => [
      ...issue(user),
      secret(`${user}-store-password`, deriveStorePassword({ key: storeKey }, user)),
    ]),
  ];
}
