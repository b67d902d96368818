/** The files and programs of a node that backups use. */
import type { Configs } from '#firmware-config/load/read-config.js';
import { dataPath } from '#firmware-config/paths/data-folders.js';
import { dataKeyFile, storeLogin } from '#firmware-config/paths/store-files.js';
import { formatServiceName } from '#cluster/pki/credentials.js';
import type { StoreLogin } from '#cluster/store/open-store.js';

export interface BackupHost {
  readonly siteId: string;
  readonly nodeId: string;
  /** The other nodes that run a panel, nearest first. */
  readonly peerIds: readonly string[];
  readonly folder: string;
  readonly rqlited: string;
  readonly dataKeyFile: string;
  readonly siteFile: string;
  readonly login: StoreLogin;
  /** This node's rqlited. */
  readonly replica: { readonly host: string; readonly port: number; readonly serverName: string };
}

export function backupHostOf({ site, node, own }: Configs): BackupHost {
  return {
    siteId: site.siteId,
    nodeId: own.id,
    peerIds: site.nodes
      .filter(({ id, role }) => id !== own.id && role === 'full')
      .toSorted((a, b) => Number(b.location === own.location) - Number(a.location === own.location))
      .map(({ id }) => id),
    folder: dataPath(node.paths, 'admin/backups'),
    rqlited: node.paths.rqlited,
    dataKeyFile: dataKeyFile(node, 'admin'),
    siteFile: `${node.paths.config}/site.json`,
    login: storeLogin(node, 'admin'),
    replica: {
      host: own.address,
      port: site.ports.rqliteHttp,
      serverName: formatServiceName({ service: 'store', hostId: own.id }),
    },
  };
}
