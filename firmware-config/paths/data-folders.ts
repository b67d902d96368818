/** The catalogue of the folders on a node's data disk. It is to files what cluster/store/tables is to tables. Pure. */
import type { NodeConfig } from '../schema/node.js';

interface FolderRules {
  /** `bounded` if the size does not grow with the site's age. `custom` describes what the folder's service deletes. */
  readonly retention: 'forever' | 'bounded' | { readonly custom: string };
  /** How the content reaches the other nodes, also after a failback. A `local` folder describes only its own node. */
  readonly merge: 'local' | 'copied' | 'store';
  /** `store`: the backup has the same data as tables. `none` gives the reason. */
  readonly backup: 'store' | 'files' | 'kit' | { readonly none: string };
  /** Whether whole files are encrypted, only the sensitive fields in them, or nothing. */
  readonly encryption: 'files' | 'fields' | 'none';
}

const DATA_FOLDERS = {
  admin: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: "Caches and the node's own keys." },
    encryption: 'fields',
  },
  'admin/archive': {
    retention: {
      custom: 'The period of its series, unless a legal hold applies (cluster/store/archive/series.ts).',
    },
    merge: 'copied',
    backup: { none: 'Only the copies on the other nodes and in S3 protect them.' },
    encryption: 'fields',
  },
  'admin/attachments': {
    retention: { custom: 'Until the attachment is removed.' },
    merge: 'copied',
    backup: { none: 'Only the copies on the other nodes protect them.' },
    encryption: 'files',
  },
  'admin/audit': { retention: 'forever', merge: 'store', backup: 'store', encryption: 'none' },
  'admin/backups': {
    retention: { custom: 'As the backup schedule says (ops/backup/decide-kept.ts).' },
    merge: 'copied',
    backup: { none: 'These are the backups.' },
    encryption: 'files',
  },
  'admin/sealed-rows': {
    retention: { custom: 'As the table `sealed_rows`.' },
    merge: 'store',
    backup: 'store',
    encryption: 'fields',
  },
  calls: {
    retention: 'bounded',
    merge: 'store',
    backup: { none: 'Caches, and the journal of what has not reached the store yet.' },
    encryption: 'fields',
  },
  host: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'Measurements and the package of an upgrade.' },
    encryption: 'none',
  },
  node: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'A node learns the epoch from the others.' },
    encryption: 'none',
  },
  prompts: {
    retention: { custom: 'Until ten minutes have passed and no prompt uses the file.' },
    merge: 'copied',
    backup: 'files',
    encryption: 'none',
  },
  recordings: {
    retention: { custom: 'The period of the retention class, unless a legal hold applies.' },
    merge: 'copied',
    backup: { none: 'Only the copies on the other nodes and in S3 protect them.' },
    encryption: 'files',
  },
  rqlite: {
    retention: { custom: 'As each table declares. The Raft folders of earlier epochs are kept.' },
    merge: 'store',
    backup: 'store',
    encryption: 'fields',
  },
  shadow: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'The temporary site of a drill.' },
    encryption: 'fields',
  },
  'sip-engine': {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'The engine starts without it.' },
    encryption: 'none',
  },
  site: { retention: 'bounded', merge: 'copied', backup: 'kit', encryption: 'none' },
  speech: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'The recogniser is installed again.' },
    encryption: 'none',
  },
  triage: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: 'The model is installed again.' },
    encryption: 'none',
  },
  vault: {
    retention: { custom: 'A key is destroyed when its recordings expire.' },
    merge: 'local',
    backup: { none: "The vault's custodians back up its keys by hand." },
    encryption: 'fields',
  },
} satisfies Record<string, FolderRules>;

export function dataPath(paths: Pick<NodeConfig['paths'], 'data'>, name: keyof typeof DATA_FOLDERS): string {
  return `${paths.data}/${name}`;
}
