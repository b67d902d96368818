/** Error catalogue of backups, restores and the recovery kit. */
import { defineErrors } from '#cluster/base/errors.js';
import { backupHints } from './hints.js';

export const backupErrors = defineErrors({
  BACKUP_NOT_FOUND: {
    message: 'no responding node has an intact copy of the backup "{backupId}"',
    action: 'Choose a backup from the list, or upload the file.',
    retryable: false,
    page: { zh: '在线节点上没有该备份的完好副本。请从列表中选择，或上传备份文件。' },
  },
  BACKUP_DAMAGED: {
    message: 'the file is damaged, incomplete or not a backup: {problem}',
    action: 'Use another copy or an earlier backup. Nothing was changed.',
    retryable: false,
    page: { zh: '文件已损坏、不完整或不是备份文件（{problem}）。请改用其他副本或更早的备份。未做任何更改。' },
    note: 'Use another copy or an earlier backup. If a new backup fails so, check the replicas on the DR page.',
  },
  BACKUP_UNKNOWN_KEY: {
    message:
      'the backup is encrypted to the key {keyId}, which belongs to another site or to an earlier installation',
    action: "If it is this site's backup, import its recovery kit first. Nothing was changed.",
    retryable: false,
    page: {
      zh: '该备份使用密钥 {keyId} 加密，属于其他站点或此前的安装。如确为本站点的备份，请先导入对应的恢复包。未做任何更改。',
    },
  },
  BACKUP_OTHER_SITE: {
    message: 'the file belongs to the site "{siteId}", and this site is "{ownSiteId}"',
    action: 'Use a file of this site, or install the nodes with the original site ID. Nothing was changed.',
    retryable: false,
    page: { zh: '该文件属于其他站点。请使用本站点的文件，或以原站点 ID 安装节点。未做任何更改。' },
  },
  BACKUP_STORE_UNREADABLE: {
    message: 'the file is damaged, or not the database of a Wardline store: {problem}',
    action:
      'Use db.sqlite of another stopped node, with db.sqlite-wal beside it, or a backup. Nothing was changed.',
    retryable: false,
  },
  BACKUP_NEWER_STORE: {
    message: 'the store has schema version {version}, which is of a release newer than the installed one',
    action: 'Convert it with that release. Nothing was changed.',
    retryable: false,
  },
  BACKUP_NEWER_RELEASE: {
    message: 'the backup was made by release {release}, which is newer than the installed one',
    action: 'Upgrade the nodes first. Nothing was changed.',
    retryable: false,
    page: { zh: '该备份由更新的版本 {release} 生成。请先升级节点。未做任何更改。' },
  },
  BACKUP_DISK_FULL: {
    message: 'node {node} needs {neededMb} MB of free disk space, and has {freeMb} MB',
    action: 'Free some space on its data disk, or keep fewer backups.',
    retryable: false,
    page: { zh: '节点磁盘空间不足，请清理数据盘或减少备份保留份数。详情：{message}' },
  },
  BACKUP_STORE_DOWN: {
    message: 'the store on node {node} is unavailable or out of date: {problem}',
    action: 'Repair the store as the Nodes page says, then try again.',
    retryable: true,
    page: {
      zh: '节点 {node} 的数据库不可用或数据滞后（{problem}）。请按“站点 → 状态与节点”页的提示修复后重试。',
    },
  },
  BACKUP_TRIAL_FAILED: {
    message: 'the temporary rqlited for the trial restore did not start: {problem}',
    action: 'Check "paths.rqlited" in node.json, and the memory of the node.',
    retryable: true,
    page: {
      zh: '用于试恢复的临时 rqlited 未能启动（{problem}）。请检查 node.json 中的 paths.rqlited 和节点内存。',
    },
  },
  BACKUP_NOT_COPIED: {
    message: 'the backup is only on node {node}: {problem}',
    action: 'Download it now. The other nodes copy it as soon as they can.',
    retryable: true,
    page: { zh: '该备份仅存于节点 {node}（{problem}）。请立即下载；其他节点恢复后会自动复制。' },
  },
  BACKUP_UPLOAD_INTERRUPTED: {
    message: 'this node lacks the earlier parts of the upload',
    action: 'Upload the file again.',
    retryable: false,
    page: { zh: '上传已中断，请重新上传文件。' },
  },
  BACKUP_CONFIG_REFUSED: {
    message: 'call control did not accept the restored configuration "{kind}": {problem}',
    action: 'The previous version stays in use. Add what the restored one needs, such as a trunk.',
    retryable: false,
    page: {
      zh: '呼叫控制未接受恢复的配置 {kind}（{problem}），仍使用原版本。请补充该配置所需的中继等资源。',
    },
  },
  BACKUP_TARGET_NONE: {
    message: 'the site has no backup target',
    action: 'Set one under Site → Backups.',
    retryable: false,
    page: { zh: '尚未设置备份目标。请先在“备份”页面设置。' },
  },
  BACKUP_TARGET_FAILED: {
    message: 'cannot use the backup target: {problem}',
    action:
      'Check that the file server or S3 server runs, has space and accepts every node and its credentials.',
    retryable: true,
    page: {
      zh: '无法使用备份目标（{problem}）。请确认文件服务器或 S3 服务器运行正常、空间充足、允许各节点访问且凭据有效。',
    },
  },
  BACKUP_TARGET_FULL: {
    message: 'the backup target is full',
    action: 'Enlarge it or raise its quota. Nothing was deleted, and copying continues by itself.',
    retryable: true,
    page: { zh: '备份目标已满。请扩容或提高配额。未删除任何数据，复制将自动继续。' },
  },
  BACKUP_TARGET_LACKS: {
    message: 'the backup target has no intact copy of {what}',
    action:
      "Check the target's storage and what it lacks under Site → Backups, and that the latest recovery kit is imported.",
    retryable: false,
    page: {
      zh: '备份目标上缺少完好的副本（{what}）。请检查其存储和“备份”页面中的待复制数据，并确认已导入最新的恢复包。',
    },
  },
  KIT_PASSPHRASE_INPUT: {
    message: '{problem}',
    action: 'Run the command again and type the passphrase, or use --passphrase-file.',
    retryable: false,
    note: 'No passphrase was typed, or the two differ.',
  },
  KIT_WEAK_PASSPHRASE: {
    message: 'the passphrase is too easy to guess',
    action: backupHints.strongPassphrase.en,
    retryable: false,
    field: 'passphrase',
    page: { zh: '口令过于简单。' },
  },
  KIT_WRONG_PASSPHRASE: {
    message: 'the passphrase is wrong, or the recovery kit was altered',
    action: backupHints.kitPassphrase.en,
    retryable: false,
    field: 'passphrase',
    page: { zh: '口令错误，或恢复包已被改动。未做任何更改。' },
  },
  KIT_DAMAGED: {
    message: 'the file is damaged or not a recovery kit',
    action: backupHints.otherKit.en,
    retryable: false,
    field: 'kit',
    page: { zh: '文件已损坏或不是恢复包。未做任何更改。' },
  },
});
