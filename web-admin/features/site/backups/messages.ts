/** Texts for backups. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.backups': { en: 'Backups', zh: '备份与恢复' },
  'backups.list': { en: 'Backups', zh: '备份' },
  'backups.none': { en: 'There is no backup yet.', zh: '尚无备份。' },
  'backups.create': { en: 'Back up now', zh: '立即备份' },
  'backups.upload': { en: 'Upload a backup', zh: '上传备份' },
  'backups.uploading': { en: 'Uploading: {percent} %', zh: '正在上传：{percent}%' },
  'backups.id': { en: 'Backup', zh: '备份' },
  'backups.time': { en: 'Made', zh: '备份时间' },
  'backups.origin': { en: 'Type', zh: '类型' },
  'backups.origin.scheduled': { en: 'Scheduled', zh: '定时' },
  'backups.origin.manual': { en: 'Manual', zh: '手动' },
  'backups.origin.safety': { en: 'Before a restore', zh: '恢复前备份' },
  'backups.origin.uploaded': { en: 'Uploaded', zh: '上传' },
  'backups.calls': { en: 'CDRs', zh: '话单数' },
  'backups.size': { en: 'Size', zh: '大小' },
  'backups.nodes': { en: 'Copies', zh: '副本所在节点' },
  'backups.check': { en: 'Verify', zh: '校验' },
  'backups.restore': { en: 'Restore', zh: '恢复' },
  'backups.restoreHelp': {
    en: 'The configuration returns to that of the backup, and missing records are added. Later CDRs, legal holds and account changes are kept, and calls continue. A second person must approve.',
    zh: '配置将回到备份时的状态，缺失的记录将被补回。备份之后的话单、法律保全和账号变更均予保留，通话不受影响。须由另一人审批。',
  },
  'backups.history': { en: 'History', zh: '历史记录' },
  'backups.noHistory': { en: 'No backup or restore has run yet.', zh: '尚未执行过备份或恢复。' },
  'backups.schedule': { en: 'Schedule', zh: '备份计划' },
  'backups.scheduleHelp': {
    en: 'Each backup is encrypted, verified by a trial restore and copied to every node. It holds the database, the custom prompts, the certificates, and the settings of the hospital login, syslog and SNMP. Recordings, attachments and vault keys go only to the backup target.',
    zh: '每份备份均经过加密和试恢复校验，并复制到所有节点。备份包含数据库、自定义提示音、证书，以及医院账号登录、Syslog 和 SNMP 的设置。录音、附件和密钥库密钥仅复制到备份目标。',
  },
  'backups.editSchedule': { en: 'Change', zh: '修改' },
  'backups.kept': {
    en: 'Keeps the last {days} daily and {months} monthly backups.',
    zh: '保留最近 {days} 份每日备份和 {months} 份每月备份。',
  },
  'backups.keepDays': { en: 'Daily backups to keep', zh: '每日备份保留份数' },
  'backups.keepMonths': { en: 'Monthly backups to keep', zh: '每月备份保留份数' },
  'backups.kit': { en: 'Recovery kit', zh: '恢复包' },
  'backups.kitHelp': {
    en: 'The kit holds the backup key, the site data key and the cluster CA. If the nodes are lost, no backup can be read without it. Save it at a node’s console: Key vault → Save the recovery kit.',
    zh: '恢复包包含备份密钥、站点数据密钥和集群 CA。节点全部损毁后，没有它将无法读取任何备份。请在节点控制台选择“Key vault → Save the recovery kit”保存。',
  },
  'backups.kitMissing': {
    en: 'No complete recovery kit has been saved.',
    zh: '尚未保存完整的恢复包。',
  },
  'backups.kitSaved': { en: 'Last saved on {time}.', zh: '最近保存于 {time}。' },
  'backups.saveKit': { en: 'Save the kit', zh: '保存恢复包' },
  'backups.saveKitHelp': {
    en: 'A kit from the panel restores the database, but lacks the cluster CA, without which new nodes play no old recording. It therefore does not count as saved. Keep the file apart from the backups, and the passphrase apart from both. The passphrase cannot be recovered.',
    zh: '在管理面板保存的恢复包可用于恢复数据库，但不含集群 CA，新节点无法播放原有录音，因此不算作已保存。请将恢复包与备份分开存放，口令另行保管。口令无法找回。',
  },
  'backups.importKit': { en: 'Import a kit', zh: '导入恢复包' },
  'backups.importKitHelp': {
    en: 'After a new installation, import the earlier kit so that its backups can be restored.',
    zh: '重新安装后，请导入原有的恢复包，才能恢复此前的备份。',
  },
  'backups.kitImported': { en: 'The kit was imported.', zh: '恢复包已导入。' },
  'backups.kitFile': { en: 'File', zh: '文件' },
  'backups.chooseFile': { en: 'Choose a file', zh: '选择文件' },
  'backups.passphrase': { en: 'Passphrase', zh: '口令' },
  'backups.repeatPassphrase': { en: 'Repeat the passphrase', zh: '再次输入口令' },
  'backups.passphrasesDiffer': { en: 'The two passphrases differ.', zh: '两次输入的口令不一致。' },
  'backupKind.store': { en: 'Database and prompts', zh: '数据库和提示音' },
  'backupKind.keys': { en: 'Vault keys', zh: '密钥库密钥' },
  'backupKind.recordings': { en: 'Recordings', zh: '录音' },
  'backupKind.attachments': { en: 'Attachments', zh: '附件' },
  'approvalAction.restore': { en: 'Restore backup {subject}', zh: '恢复备份 {subject}' },
  'operationKind.backup': { en: 'Backup', zh: '备份' },
  'operationKind.backupCheck': { en: 'Backup verification', zh: '备份校验' },
  'operationKind.restore': { en: 'Restore', zh: '从备份恢复' },
  'operationStep.makeBackup': {
    en: 'Make the backup and verify it by a trial restore',
    zh: '生成备份并试恢复校验',
  },
  'operationStep.copyBackup': { en: 'Copy it to another node', zh: '复制到其他节点' },
  'operationStep.checkBackup': { en: 'Verify the backup by a trial restore', zh: '试恢复校验备份' },
  'operationStep.makeSafetyBackup': { en: 'Make a safety backup', zh: '生成恢复前备份' },
  'operationStep.restoreAccess': {
    en: 'Restore legal holds, revocations and accounts',
    zh: '恢复法律保全、吊销记录和账号',
  },
  'operationStep.restoreConfiguration': {
    en: 'Restore the configuration and the prompts',
    zh: '恢复配置和提示音',
  },
  'operationStep.restoreSiteSettings': {
    en: 'Restore the certificates, the hospital login and the monitoring',
    zh: '恢复证书、医院账号登录和监控设置',
  },
  'operationStep.applySiteSettings': {
    en: 'Apply them; the panel may restart',
    zh: '应用上述设置，管理面板可能重启',
  },
  'operationStep.restoreRecords': { en: 'Add the missing records', zh: '补回缺失的记录' },
  'operationStep.checkRestoredConfiguration': {
    en: 'Check that call control uses the configuration',
    zh: '确认呼叫控制已启用该配置',
  },
  'finding.backupId': { en: 'Backup {value}', zh: '备份 {value}' },
  'finding.backupWallMs': { en: 'Made: {value}', zh: '备份时间：{value}' },
  'finding.backupCalls': { en: 'CDRs: {value}', zh: '话单：{value}' },
  'finding.backupAccounts': { en: 'Accounts: {value}', zh: '账号：{value}' },
  'finding.backupNodes': { en: 'On the nodes {value}', zh: '已存于节点 {value}' },
  'finding.backupWarning': { en: 'Warning: {value}', zh: '注意：{value}' },
  'findingValue.otherCa': {
    en: 'the backup is from a site with another cluster CA, so its recordings and audit logs will not verify here',
    zh: '该备份来自使用另一集群 CA 的站点，其录音和审计日志在此无法通过校验',
  },
  'findingValue.settingsOfOtherCa': {
    en: 'the certificates, hospital login, monitoring and S3 tier are encrypted for another cluster CA; restore at the console with a kit of that CA, or enter them again',
    zh: '证书、医院账号登录、监控和 S3 设置是为另一集群 CA 加密的；请在控制台使用含该 CA 的恢复包恢复，或重新填写',
  },
  'finding.backupLacks': { en: 'Not in this backup: {value}', zh: '此备份不含：{value}' },
  'findingValue.hostSettings': {
    en: 'host name, certificates, hospital login, syslog, SNMP and S3 tier',
    zh: '主机名、证书、医院账号登录、Syslog、SNMP 和 S3 设置',
  },
  'finding.backupUnsealed': { en: 'This backup has no seals: {value}', zh: '此备份未加封：{value}' },
  'findingValue.confirmAccess': {
    en: 'after the restore, confirm its accounts, and set up approval keys, voicemail grants, sharing partners, alert channels and schedules again',
    zh: '恢复后须重新确认账号，并重新设置审批密钥、留言授权、共享机构、通知渠道和各项计划',
  },
  'finding.backupUnproven': {
    en: 'This backup is from before release 1.2: {value}',
    zh: '此备份早于 1.2 版：{value}',
  },
  'findingValue.confirmConnections': {
    en: 'SMS, HIS interfaces, web chat and scheduled reports are off after the restore; check their addresses and switch them on',
    zh: '恢复后短信、HIS 接口、在线咨询和定时报表均处于停用状态，请核对地址后重新启用',
  },
  'finding.restoredSiteSettings': { en: 'As in the backup: {value}', zh: '已与备份一致：{value}' },
  'finding.keptSiteSettings': {
    en: 'Changed since the backup, and kept: {value}',
    zh: '备份之后有变更、保持不变：{value}',
  },
  'finding.lostSiteSettings': {
    en: 'To enter again, as listed on the Backups page: {value}',
    zh: '需要重新填写（见“备份与恢复”页）：{value}',
  },
  'findingValue.laterChangesLost': {
    en: 'legal holds and account changes made after the backup may be lost; review them and enter them again',
    zh: '备份之后的法律保全和账号变更可能已丢失，请核对并重新录入',
  },
  'finding.expiryPausedWallMs': {
    en: 'No recording is destroyed before {value}',
    zh: '{value} 之前不销毁任何录音',
  },
  'finding.restoredAccounts': { en: 'Accounts restored: {value}', zh: '已恢复账号：{value}' },
  'finding.restoredRows': { en: 'Records restored: {value}', zh: '已恢复记录：{value}' },
  'finding.restoredConfigs': { en: 'As in the backup again: {value}', zh: '已恢复为备份中的版本：{value}' },
  'finding.keptConfigs': {
    en: 'Not in the backup and unchanged: {value}',
    zh: '备份中没有、保持不变的配置：{value}',
  },
  'finding.laterAccounts': {
    en: 'Accounts changed later and kept: {value}',
    zh: '保留的后续变更账号：{value}',
  },
  'finding.laterHolds': { en: 'Later legal holds kept: {value}', zh: '保留的后续法律保全：{value}' },
  'finding.laterCalls': { en: 'Later CDRs kept: {value}', zh: '保留的后续话单：{value}' },
  'finding.renamedAccounts': {
    en: 'New accounts renamed because the backup has their names: {value}',
    zh: '与备份重名而改名的新账号：{value}',
  },
  'finding.closedCallbacks': {
    en: 'Callback requests that were waiting at the time and will not be dialled: {value}',
    zh: '备份时仍在等待、不再外呼的回拨请求：{value}',
  },
  'finding.unreadableValues': {
    en: 'Values that stay unreadable because no kit has their data key: {value}',
    zh: '因恢复包缺少数据密钥而无法读取的字段：{value}',
  },
  'audit.backupDownloaded': { en: 'Backup downloaded', zh: '下载备份' },
  'audit.backupScheduled': { en: 'Backup schedule changed', zh: '修改备份计划' },
  'audit.recoveryKitSaved': { en: 'Recovery kit saved', zh: '保存恢复包' },
  'audit.recoveryKitImported': { en: 'Recovery kit imported', zh: '导入恢复包' },
  'auditDetail.backupSchedule': {
    en: 'Period, time, days and months kept: {value}',
    zh: '周期、时间、保留天数和月数：{value}',
  },
  'auditDetail.backupId': { en: 'Backup: {value}', zh: '备份：{value}' },
  'alarm.backupFailed': { en: 'The last backup failed', zh: '最近一次备份失败' },
  'alarm.backupFailed.next': {
    en: 'Read the reason under Site → Backups, remove the cause and make a backup.',
    zh: '请在“站点 → 备份与恢复”页查看失败原因，排除故障后重新备份。',
  },
  'alarm.backupsOff': { en: 'The daily backup is switched off', zh: '每日备份已关闭' },
  'alarm.backupsOff.next': {
    en: 'Switch it on under Site → Backups.',
    zh: '请在“站点 → 备份与恢复”页重新开启。',
  },
  'alarm.backupOverdue': { en: 'The scheduled backup is overdue', zh: '定时备份已逾期' },
  'alarm.backupOverdue.next': {
    en: 'Make a backup under Site → Backups.',
    zh: '请在“站点 → 备份与恢复”页立即备份。',
  },
  'alarm.backupNotCopied': {
    en: 'Node {node} cannot copy a backup',
    zh: '节点 {node} 无法复制备份',
  },
  'alarm.backupNotCopied.next': {
    en: "Check the node's disk space and its network link.",
    zh: '请检查该节点的磁盘空间和网络连接。',
  },
  'alarm.recoveryKitMissing': {
    en: 'No recovery kit with the current keys has been saved',
    zh: '尚未保存包含当前密钥的恢复包',
  },
  'alarm.recoveryKitMissing.next': {
    en: 'At a node’s console, choose Key vault → Save the recovery kit. Without it, the backups and recordings cannot be restored onto new nodes.',
    zh: '请在节点控制台选择“Key vault → Save the recovery kit”，否则备份和录音无法恢复到新节点。',
  },

  'backups.askDownload': { en: 'Request download', zh: '申请下载' },
  'backups.askKit': { en: 'Request the kit', zh: '申请保存' },
  'approvalAction.stopBackups': {
    en: 'Switch off the daily backup, and keep {subject} daily/monthly backups',
    zh: '关闭每日备份，每日/每月备份保留 {subject} 份',
  },
  'approvalAction.keepFewerBackups': {
    en: 'Keep only {subject} daily/monthly backups, and delete the older ones',
    zh: '每日/每月备份仅保留 {subject} 份，并删除更早的备份',
  },
  'approvalAction.downloadBackup': { en: 'Download backup {subject}', zh: '下载备份 {subject}' },
  'approvalAction.saveKit': {
    en: 'Save the recovery kit of site {subject}, which decrypts all its backups',
    zh: '保存站点 {subject} 的恢复包（可解密其全部备份）',
  },

  'backupTarget.title': { en: 'Backup target', zh: '备份目标' },
  'backupTarget.none': {
    en: 'No backup leaves the nodes. If all nodes are lost, so are the records and recordings. Set a backup target.',
    zh: '备份尚未存放到节点之外。所有节点损毁时，记录和录音将随之丢失。请设置备份目标。',
  },
  'backupTarget.help': {
    en: 'The target receives the daily backup, every recording and attachment, and the vault keys, all encrypted. A second person must approve the change.',
    zh: '备份目标接收每日备份、全部录音和附件以及密钥库密钥，均为加密形式。变更须由另一人审批。',
  },
  'backupTarget.setUp': { en: 'Set a target', zh: '设置备份目标' },
  'backupTarget.change': { en: 'Change the target', zh: '更改备份目标' },
  'backupTarget.remove': { en: 'Stop using it', zh: '停用' },
  'backupTarget.removeSure': {
    en: 'Stop copying to this target? Nothing on it is deleted. A second person must approve.',
    zh: '停止向该目标复制？其中的数据不会被删除。须由另一人审批。',
  },
  'backupTarget.check': { en: 'Trial restore', zh: '试恢复' },
  'backupTarget.restoreFiles': { en: 'Restore missing files', zh: '找回缺失文件' },
  'backupTarget.restoreFilesSure': {
    en: 'Bring back every recording and file that the target has and the site lacks?',
    zh: '从备份目标找回本站点缺失的全部录音和文件？',
  },
  'backupTarget.rebuild': { en: 'Rebuild the site', zh: '重建站点' },
  'backupTarget.kind': { en: 'Type', zh: '类型' },
  'backupTarget.kind.smb': { en: 'SMB share', zh: 'SMB 共享' },
  'backupTarget.kind.nfs': { en: 'NFS share', zh: 'NFS 共享' },
  'backupTarget.share': { en: 'Share', zh: '共享路径' },
  'backupTarget.smbHelp': {
    en: 'The approval first tests the share from every running node.',
    zh: '获批后，会先从每个运行中的节点测试该共享。',
  },
  'backupTarget.nfsHelp': {
    en: 'Export it to every full node, writable for user 65534 (nobody). The approval first tests it from every running node.',
    zh: '请向每个业务节点和灾备节点导出该目录，并允许用户 65534 写入。获批后，会先从每个运行中的节点测试。',
  },
  'backupTarget.username': { en: 'Username', zh: '用户名' },
  'backupTarget.password': { en: 'Password', zh: '密码' },
  'backupTarget.passwordKept': {
    en: 'Leave it empty to keep the stored password.',
    zh: '留空则沿用已保存的密码。',
  },
  'backupTarget.kind.folder': { en: 'Folder', zh: '文件夹' },
  'backupTarget.kind.s3': { en: 'S3 with Object Lock', zh: 'S3（对象锁定）' },
  'backupTarget.folder': { en: 'Folder', zh: '文件夹' },
  'backupTarget.folderHelp': {
    en: 'For your own Debian: a share that you have mounted at this path on every node.',
    zh: '适用于自备的 Debian：须为已在每个节点上挂载到该路径的网络共享。',
  },
  'backupTarget.endpoint': { en: 'Endpoint', zh: '接口地址' },
  'backupTarget.bucket': { en: 'Bucket', zh: '存储桶' },
  'backupTarget.bucketHelp': {
    en: 'It needs Object Lock with a default retention, such as 35 days in compliance mode.',
    zh: '须启用对象锁定并设置默认保留期，例如合规模式 35 天。',
  },
  'backupTarget.region': { en: 'Region', zh: '区域' },
  'backupTarget.accessKeyId': { en: 'Access key', zh: '访问密钥 ID' },
  'backupTarget.secretAccessKey': { en: 'Secret key', zh: '访问密钥密文' },
  'backupTarget.secretKept': {
    en: 'Leave it empty to keep the stored secret.',
    zh: '留空则沿用已保存的密文。',
  },
  'backupTarget.caCertificate': {
    en: 'CA certificate, unless it is a public one',
    zh: 'CA 证书（非公共 CA 时填写）',
  },
  'backupTarget.where': { en: 'Location', zh: '位置' },
  'backupTarget.lock': { en: 'Deletion lock', zh: '防删除锁定' },
  'backupTarget.noLock': { en: 'None; use snapshots on the file server', zh: '无，请在文件服务器上启用快照' },
  'backupTarget.lockDays': { en: '{days} d', zh: '{days} 天' },
  'backupTarget.newest': { en: 'Newest backup', zh: '最新备份' },
  'backupTarget.trial': { en: 'Last trial restore', zh: '最近试恢复' },
  'backupTarget.free': { en: 'Free space', zh: '剩余空间' },
  'backupTarget.scrub': { en: 'Scrub', zh: '全量校验' },
  'backupTarget.scrubbing': { en: 'Running', zh: '进行中' },
  'backupTarget.intact': { en: '{count} intact', zh: '{count} 项完好' },
  'backupTarget.damaged': {
    en: 'The scrub found missing or damaged copies. Written again: {repaired}. Also damaged on the site: {lost}. Check the disks of the file server, and who can write to the share.',
    zh: '校验发现缺失或损坏的副本。已重新写入 {repaired} 项，站点上同样损坏 {lost} 项。请检查文件服务器的磁盘，以及共享的写入权限。',
  },
  'backupTarget.notYet': { en: 'None yet', zh: '暂无' },
  'backupTarget.data': { en: 'Data', zh: '数据' },
  'backupTarget.state': { en: 'State', zh: '状态' },
  'backupTarget.since': { en: 'Waiting since', zh: '等待起始时间' },
  'backupTarget.noRecentBackup': { en: 'No recent backup has been made', zh: '近期没有备份' },
  'backupTarget.cause': { en: 'Cause', zh: '原因' },
  'backupTarget.copied': { en: 'Copied', zh: '已复制' },
  'backupTarget.pending': { en: '{count} waiting', zh: '{count} 项待复制' },
  'backupTarget.starting': { en: 'The first copy is starting.', zh: '即将开始首次复制。' },
  'backupTarget.destroyedKeys': {
    en: 'Object Lock keeps a copy of a destroyed key until {time}. It is deleted then.',
    zh: '对象锁定使已销毁密钥的副本保留至 {time}，届时将被删除。',
  },
  'backupTarget.historyRunning': {
    en: 'Files and recordings are returning, newest first: {count} so far ({size}).',
    zh: '正在找回文件和录音（由新到旧）：已找回 {count} 项（{size}）。',
  },
  'backupTarget.historyEnded': {
    en: 'The restore of files and recordings ended on {time}: {count} returned ({size}).',
    zh: '文件和录音已于 {time} 找回完毕：共 {count} 项（{size}）。',
  },
  'backupTarget.historyWaits': {
    en: 'The restore is waiting, and continues by itself once the cause is removed.',
    zh: '找回已暂停，排除原因后将自动继续。',
  },
  'backupTarget.unreadable': {
    en: '{count} files or recordings are missing or damaged on the target. Import the latest recovery kit, then choose Restore missing files.',
    zh: '备份目标上有 {count} 个文件或录音缺失或损坏。请导入最新的恢复包，然后选择“找回缺失文件”。',
  },
  'rebuild.install': { en: 'Install the machines', zh: '安装主机' },
  'rebuild.install.help': {
    en: "Before the wizard, choose Recovery → Prepare a rebuild at the first machine's console, or old recordings will not play. Hold no key ceremony.",
    zh: '打开向导之前，先在第一台主机的控制台选择“Recovery → Prepare a rebuild”，否则原有录音无法播放。不要举行密钥仪式。',
  },
  'rebuild.target': { en: 'Set the backup target', zh: '设置备份目标' },
  'rebuild.target.help': {
    en: 'Enter the folder or bucket that the lost site used.',
    zh: '填写原站点使用的文件夹或存储桶。',
  },
  'rebuild.kit': { en: 'Import the recovery kit', zh: '导入恢复包' },
  'rebuild.kit.help': {
    en: 'A security administrator chooses Import a kit on this page.',
    zh: '由安全管理员在本页选择“导入恢复包”。',
  },
  'rebuild.restore': { en: 'Restore a backup', zh: '恢复备份' },
  'rebuild.restore.help': {
    en: 'A second person approves. Accounts and call routing return first, then the records.',
    zh: '由另一人审批。先恢复账号和呼叫路由，再恢复各类记录。',
  },
  'rebuild.keys': { en: 'Restore the vault keys', zh: '恢复密钥库密钥' },
  'rebuild.keys.help': {
    en: 'The custodians enter the recovery code under Key vault → Restore the keys at the console, or in "wardline vault restore", and unlock the vault. Recording resumes.',
    zh: '密钥保管人凭恢复码在控制台选择“Key vault → Restore the keys”或运行“wardline vault restore”，并解锁密钥库，录音随即恢复。',
  },
  'rebuild.history': { en: 'Files and recordings follow', zh: '找回文件和录音' },
  'rebuild.history.help': {
    en: 'They return in the background, and this page shows the progress.',
    zh: '在后台进行，进度显示在本页。',
  },
  'rebuild.noBackups': {
    en: 'The target has no backup of this site. Check its location and the site ID.',
    zh: '备份目标上没有本站点的备份。请核对其位置和站点 ID。',
  },
  'rebuild.option': { en: '{time} · {calls} CDRs · {size}', zh: '{time} · {calls} 条话单 · {size}' },
  'rebuild.optionWithoutKey': { en: '{time} · needs another recovery kit', zh: '{time} · 需要其他恢复包' },
  'approvalAction.rebuild': { en: 'Rebuild the site from backup {subject}', zh: '用备份 {subject} 重建站点' },
  'approvalAction.backupTarget': {
    en: 'Send all backups and recordings to {subject}',
    zh: '将全部备份和录音发送到 {subject}',
  },
  'approvalAction.removeBackupTarget': {
    en: 'Stop sending backups to {subject}',
    zh: '停止向 {subject} 发送备份',
  },
  'operationKind.targetCheck': { en: 'Trial restore from the target', zh: '从备份目标试恢复' },
  'operationKind.rebuild': { en: 'Rebuild', zh: '重建站点' },
  'operationStep.checkTargetBackup': {
    en: "Restore the target's newest backup into a temporary database",
    zh: '将备份目标上的最新备份恢复到临时数据库',
  },
  'operationStep.checkTargetFiles': {
    en: 'Read back a sample of the files and recordings',
    zh: '抽样回读文件和录音',
  },
  'operationStep.checkTargetKeys': {
    en: 'Read back the keys of vault {node}',
    zh: '回读密钥库 {node} 的密钥',
  },
  'operationStep.openDrillRecording': {
    en: 'Open the drill recording with vault {node}',
    zh: '用密钥库 {node} 打开演练录音',
  },
  'operationStep.fetchBackup': { en: 'Fetch the backup from the target', zh: '从备份目标取回备份' },
  'operationStep.offerKeys': { en: 'Hand the encrypted keys to the vaults', zh: '将加密的密钥交给密钥库' },
  'operationStep.startHistory': { en: 'Start the return of files and recordings', zh: '开始找回文件和录音' },
  'finding.checkedFiles': { en: 'Intact: {value}', zh: '完好：{value}' },
  'finding.drillRecordedWallMs': { en: 'On the target since {value}', zh: '存入备份目标的时间：{value}' },
  'finding.waitingVaults': {
    en: 'The custodians must now choose Key vault → Restore the keys at the console of: {value}',
    zh: '请密钥保管人在以下密钥库的控制台选择“Key vault → Restore the keys”：{value}',
  },
  'audit.backupTargetChanged': { en: 'Backup target changed', zh: '更改备份目标' },
  'audit.backupTargetRemoved': { en: 'Backup target removed', zh: '停用备份目标' },
  'audit.backupHistoryStarted': { en: 'Restore of missing files started', zh: '开始找回缺失文件' },
  'alarm.backupTargetFailing': {
    en: 'Nothing is being copied to the backup target',
    zh: '无法向备份目标复制',
  },
  'alarm.backupTargetFailing.next': {
    en: 'Check the file server or S3 server, its space and its credentials. Calls continue, nothing is deleted, and copying resumes by itself.',
    zh: '请检查文件服务器或 S3 服务器及其空间和凭据。通话不受影响，不会删除任何数据，复制将自动恢复。',
  },
  'alarm.backupTargetFull': { en: 'The backup target is full', zh: '备份目标已满' },
  'alarm.backupTargetFull.next': {
    en: 'Enlarge it or raise its quota. Calls continue, nothing is deleted, and copying resumes by itself.',
    zh: '请扩容或提高配额。通话不受影响，不会删除任何数据，复制将自动恢复。',
  },
  'alarm.backupTargetNearlyFull': {
    en: 'Less than 10% of the backup target is free',
    zh: '备份目标的剩余空间不足 10%',
  },
  'alarm.backupTargetNearlyFull.next': {
    en: 'Enlarge the share or raise its quota before copying stops.',
    zh: '请在复制停止之前为共享扩容或提高配额。',
  },
  'alarm.backupMissing': {
    en: 'Some data has had no backup for over a day',
    zh: '部分数据已超过一天没有备份',
  },
  'alarm.backupMissing.next': {
    en: 'See what is waiting and why under Site → Backups.',
    zh: '请在“站点 → 备份与恢复”中查看待复制的数据及原因。',
  },
  'alarm.backupTrialFailed': {
    en: 'The trial restore from the backup target failed',
    zh: '从备份目标试恢复失败',
  },
  'alarm.backupTrialFailed.next': {
    en: 'Read the failed step under Site → Backups, remove the cause and choose Trial restore.',
    zh: '请在“站点 → 备份与恢复”中查看失败的步骤，排除原因后选择“试恢复”。',
  },
  'alarm.backupHistoryIncomplete': {
    en: 'Not all files and recordings have returned from the backup target',
    zh: '部分文件和录音尚未从备份目标找回',
  },
  'alarm.backupHistoryIncomplete.next': {
    en: 'See the cause under Site → Backups. If a disk is full, enlarge it or set up S3 for recordings.',
    zh: '请在“站点 → 备份与恢复”中查看原因。如磁盘已满，请扩容或为录音配置 S3。',
  },
} satisfies TextTable;

export const hints = defineHints('backupsApi', {
  schedule: { en: 'Use never or day.', zh: '请选择不定时或每天。' },
  keptDays: { en: 'Enter a number of days from 1 to 90.', zh: '请填写 1 至 90 之间的天数。' },
  keptMonths: { en: 'Enter a number of months from 0 to 36.', zh: '请填写 0 至 36 之间的月数。' },
  backupId: { en: 'Use an ID from the list of backups.', zh: '请使用备份列表中的 ID。' },
  randomUuid: { en: 'Use a random UUID in lower case.', zh: '请使用小写的随机 UUID。' },
  passphrase: { en: 'Enter the passphrase.', zh: '请输入口令。' },
  kitFile: { en: 'Choose the file of the recovery kit.', zh: '请选择恢复包文件。' },
  targetValue: { en: 'Check the value, which is empty or too long.', zh: '该值为空或过长，请检查。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
