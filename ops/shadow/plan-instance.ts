/** Derives the configuration, keys and services of the isolated instance from those of the DR node. */
import { randomBytes } from 'node:crypto';
import { createDataKeyFile } from '#cluster/base/data-key-file.js';
import { RETENTION_CLASSES } from '#cluster/base/recording-policy.js';
import type { Configs } from '#firmware-config/load/read-config.js';
import { pkiFolder, recorderFiles } from '#firmware-config/paths/recording-files.js';
import { shadowFiles } from '#firmware-config/paths/shadow-files.js';
import { sipEngineFiles } from '#firmware-config/paths/sip-engine-files.js';
import { rqlitedFiles } from '#firmware-config/paths/store-files.js';
import type { RenderedFile } from '#firmware-config/render/render-node.js';
import { renderPki } from '#firmware-config/render/render-pki.js';
import type { NodeConfig } from '#firmware-config/schema/node.js';
import { createClusterCa, issueCertificate } from '#firmware-config/secrets/cluster-ca.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import type { ServiceSpec } from '#firmware-config/services/service-spec.js';

/** The namespace has only a loopback interface, on which 127.0.0.1 is the one configured address. */
export const ADDRESSES = {
  service: '127.0.0.1',
  node: '127.0.0.2',
  carrier: '127.0.0.10',
  phones: '127.0.0.50',
};

export const STORE_SERVICES = ['raft-guard', 'rqlited'];
/** The panel is left out, and with it the schedulers and the alerts (continuity rule 25). */
export const CALL_SERVICES = ['redis-own', 'rtpengine', 'sip-engine', 'calls', 'recorder', 'node'];

/** These override rqlited's flags, because only a cluster of one member can be restored from a backup. */
const SOLE_VOTER = ['-bootstrap-expect=0', '-join='];

/** Returns the folders that hold everything of an instance. */
export function instanceFolders(node: NodeConfig): Readonly<Record<'data' | 'run', string>> {
  const { folder, runFolder } = shadowFiles(node);
  return { data: `${folder}/instance`, run: `${runFolder}/instance` };
}

/** The instance is the only DR node of a site whose other nodes are unreachable, as after a disaster. */
export function planInstance({ site, node, own }: Configs): Configs {
  const { data, run } = instanceFolders(node);
  const alone = {
    id: own.id,
    location: own.location,
    role: own.role,
    address: ADDRESSES.node,
    serviceAddress: ADDRESSES.service,
  };
  return {
    site: {
      ...site,
      layout: 'pair+dr',
      nodes: [...site.nodes.filter(({ location }) => location === 'site'), alone],
      vaults: [],
    },
    // Its keys stay on tmpfs.
    node: { ...node, interface: 'lo', sipTls: {}, paths: { ...node.paths, config: `${run}/etc`, data, run } },
    own: alone,
  };
}

export function planInstanceServices({ site, node }: Configs): readonly ServiceSpec[] {
  return planServices(site, node)
    .filter(({ name }) => STORE_SERVICES.includes(name) || CALL_SERVICES.includes(name))
    .map((spec) => (spec.name === 'rqlited' ? { ...spec, command: [...spec.command, ...SOLE_VOTER] } : spec));
}

/** rqlited accepts a backup only from a user with a permission that no production user has. */
function allowRestore(users: RenderedFile): RenderedFile {
  const all = (JSON.parse(users.content) as object[]).map((user) => ({ ...user, perms: ['all'] }));
  return { ...users, content: JSON.stringify(all) };
}

/**
 * Generates a CA, passwords and a data key for one drill. The instance therefore cannot authenticate to production, or
 * read the patient data in its copy of the store.
 * @param drillCertificate The recorder encrypts to it instead of the vaults' certificates.
 */
export function renderInstanceKeys(
  { site, node, own }: Configs,
  drillCertificate: string,
  nowWallMs: number,
): readonly RenderedFile[] {
  const ca = createClusterCa('shadow');
  const dataKey = createDataKeyFile();
  const pki = renderPki({ site, hostId: own.id, ca, dataKey, folder: pkiFolder(node), nowWallMs });
  const engine = sipEngineFiles(node);
  const tls = issueCertificate(ca, `sip.${own.id}`, nowWallMs);
  return [
    ...pki.map((file) => (file.path === rqlitedFiles(node).users ? allowRestore(file) : file)),
    { path: engine.controlSecret, content: randomBytes(32).toString('hex'), isSecret: true },
    { path: engine.tlsKey, content: tls.key, isSecret: true },
    { path: engine.tlsCertificate, content: tls.certificate },
    {
      path: `${recorderFiles(node).folder}/certificates/${own.id}.json`,
      content: JSON.stringify(Object.fromEntries(RETENTION_CLASSES.map((name) => [name, drillCertificate]))),
    },
  ];
}
