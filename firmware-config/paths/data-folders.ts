/** The catalogue of the folders on a node's data disk. It is to files what cluster/store/tables is to tables. Pure. */
import type { ManualText } from '#cluster/base/manual-text.js';
import type { NodeConfig } from '../schema/node.js';

export interface FolderRules {
  /** `bounded` if the size does not grow with the site's age. `custom` describes what the folder's service deletes. */
  readonly retention: 'bounded' | { readonly forever: ManualText } | { readonly custom: ManualText };
  /** How the content reaches the other nodes, also after a failback. A `local` folder describes only its own node. */
  readonly merge: 'local' | 'copied' | 'store';
  /** `store`: the backup has the same data as tables. `target`: only the backup target has it. `none` gives the reason. */
  readonly backup: 'store' | 'files' | 'target' | 'kit' | { readonly none: ManualText };
  /** Whether whole files are encrypted, only the sensitive fields in them, or nothing. */
  readonly encryption: 'files' | 'fields' | 'none';
}

export const DATA_FOLDERS = {
  admin: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: "Caches and the node's own keys.", zh: '缓存和节点自身的密钥。' } },
    encryption: 'fields',
  },
  'admin/attachments': {
    retention: { custom: { en: 'Until the attachment is removed.', zh: '保留至附件被删除。' } },
    merge: 'copied',
    backup: 'target',
    encryption: 'files',
  },
  'admin/audit': {
    retention: {
      forever: { en: 'A log verifies only from its first entry.', zh: '审计日志只能从第一条起校验。' },
    },
    merge: 'store',
    backup: 'store',
    encryption: 'none',
  },
  'admin/backups': {
    retention: { custom: { en: 'As the backup schedule says.', zh: '按备份计划。' } },
    merge: 'copied',
    backup: { none: { en: 'These are the backups.', zh: '此目录即为备份。' } },
    encryption: 'files',
  },
  'admin/journal': {
    retention: 'bounded',
    merge: 'store',
    backup: {
      none: { en: 'The changes that have not reached the store yet.', zh: '尚未写入数据库的更改。' },
    },
    encryption: 'fields',
  },
  'admin/sealed-rows': {
    retention: { custom: { en: 'As the table `sealed_rows`.', zh: '同 `sealed_rows` 表。' } },
    merge: 'store',
    backup: 'store',
    encryption: 'fields',
  },
  archive: {
    retention: {
      custom: {
        en: 'The period of the archived tables, unless a legal hold applies.',
        zh: '按各归档表的期限；法律保全期间不删除。',
      },
    },
    merge: 'copied',
    backup: 'target',
    encryption: 'fields',
  },
  calls: {
    retention: 'bounded',
    merge: 'store',
    backup: {
      none: {
        en: 'Caches, and the journal of what has not reached the store yet.',
        zh: '缓存，以及尚未写入数据库的本地日志。',
      },
    },
    encryption: 'fields',
  },
  host: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'Measurements and the package of an upgrade.', zh: '测量数据和升级包。' } },
    encryption: 'none',
  },
  node: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'A node learns the epoch from the others.', zh: '节点可从其他节点获知纪元。' } },
    encryption: 'none',
  },
  prompts: {
    retention: {
      custom: {
        en: 'Until ten minutes have passed and no prompt uses the file.',
        zh: '没有提示音使用该文件且已存放十分钟后删除。',
      },
    },
    merge: 'copied',
    backup: 'files',
    encryption: 'none',
  },
  recordings: {
    retention: {
      custom: {
        en: 'The period of the retention class, unless a legal hold applies.',
        zh: '按保存类别的期限；法律保全期间不删除。',
      },
    },
    merge: 'copied',
    backup: 'target',
    encryption: 'files',
  },
  rqlite: {
    retention: {
      custom: {
        en: 'As each table declares. The Raft folders of earlier epochs are kept.',
        zh: '见各表的规则；早期纪元的 Raft 目录保留。',
      },
    },
    merge: 'store',
    backup: 'store',
    encryption: 'fields',
  },
  shadow: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'The temporary site of a drill.', zh: '演练用的临时站点。' } },
    encryption: 'fields',
  },
  'sip-engine': {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'The engine starts without it.', zh: 'SIP 引擎启动时不需要此目录。' } },
    encryption: 'none',
  },
  setup: {
    retention: { custom: { en: 'Until the setup has ended.', zh: '保留至安装结束。' } },
    merge: 'local',
    backup: { none: { en: "The progress of this machine's setup.", zh: '本机的安装进度。' } },
    encryption: 'none',
  },
  site: { retention: 'bounded', merge: 'copied', backup: 'kit', encryption: 'none' },
  speech: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'The recogniser is installed again.', zh: '重新安装识别引擎即可。' } },
    encryption: 'none',
  },
  'speech-packs': {
    retention: 'bounded',
    merge: 'copied',
    backup: {
      none: {
        en: 'The speech pack comes from another node, the image or a new upload.',
        zh: '语音包可从其他节点、安装镜像获取，或重新上传。',
      },
    },
    encryption: 'none',
  },
  triage: {
    retention: 'bounded',
    merge: 'local',
    backup: { none: { en: 'The model is installed again.', zh: '重新安装模型即可。' } },
    encryption: 'none',
  },
  vault: {
    retention: {
      custom: { en: 'A key is destroyed when its recordings expire.', zh: '录音到期时销毁对应密钥。' },
    },
    merge: 'local',
    backup: 'target',
    encryption: 'fields',
  },
} satisfies Record<string, FolderRules>;

export function dataPath(paths: Pick<NodeConfig['paths'], 'data'>, name: keyof typeof DATA_FOLDERS): string {
  return `${paths.data}/${name}`;
}

/** Returns the folders that the panel's storage page measures. */
export function storageFolders(paths: Pick<NodeConfig['paths'], 'data'>) {
  return {
    data: paths.data,
    recordings: dataPath(paths, 'recordings'),
    archive: dataPath(paths, 'archive'),
    attachments: dataPath(paths, 'admin/attachments'),
    backups: dataPath(paths, 'admin/backups'),
    audit: dataPath(paths, 'admin/audit'),
  };
}
