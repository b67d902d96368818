/** Texts for keys, and for the alarms of the recorders and vaults. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.keys': {
    en: 'Key vaults, approval keys, site keys and algorithms.',
    zh: '密钥库、审批密钥、站点密钥和密码算法。',
  },
  'nav.keys': { en: 'Keys', zh: '密钥' },
  'vault.help': {
    en: 'Each recording is encrypted to both key vaults, so either can serve playback. Their private keys never leave their tokens.',
    zh: '每段录音都同时用两个密钥库的公钥加密，任一密钥库均可提供回放。私钥始终保存在令牌内。',
  },
  'vault.host': { en: 'Runs on {node}', zh: '运行于 {node}' },
  'vault.title': { en: 'Key vault {id}', zh: '密钥库 {id}' },
  'vault.software': { en: 'Software token', zh: '软件令牌' },
  'vault.hardware': { en: 'Hardware token', zh: '硬件令牌' },
  'vault.weakPin': { en: 'Replace the weak PIN of a key vault', zh: '更换密钥库的弱 PIN' },
  'vault.weakPinHelp': {
    en: 'A person chose this PIN, so it could be guessed from a copy of the disk. Two custodians choose Key vault → Change the PIN at the machine’s console, or run “wardline vault change-pin”. Recording continues.',
    zh: '该 PIN 由人工设定，磁盘被复制后可能被猜出。请两名保管人在该主机的控制台选择“Key vault → Change the PIN”，或运行“wardline vault change-pin”。录音不受影响。',
  },
  'vault.softwareHelp': {
    en: 'Its files and its PIN together reveal every key. Use an HSM where certified hardware is required.',
    zh: '同时获得其文件和 PIN 即可取得全部密钥。如要求使用经认证的密码设备，请改用 HSM。',
  },
  'vault.noBacklog': { en: 'This vault can decrypt every recording.', zh: '该密钥库可解密全部录音。' },
  'vault.backlog': {
    en: 'Recording parts that this vault cannot decrypt yet: {count}. Their keys are added from the other vault every 10 minutes.',
    zh: '该密钥库尚有 {count} 个录音片段无法解密，系统每 10 分钟通过另一密钥库补齐其密钥。',
  },
  'vault.moving': {
    en: 'Recording parts still to be re-encrypted for the new token: {count}. They can be played meanwhile.',
    zh: '尚有 {count} 个录音片段等待用新令牌重新加密，期间仍可正常播放。',
  },
  'vault.replaced.needed': {
    en: 'A replaced token is kept. It can be deleted a day after its replacement, once every node and the backup target have all recordings for the present token.',
    zh: '已替换的令牌仍被保留。替换满一天，且所有节点和备份目标上的录音均可由当前令牌解密后，方可删除。',
  },
  'vault.replaced.unused': {
    en: 'No recording needs the replaced token. Two custodians choose Key vault → Token → Delete replaced tokens at the console.',
    zh: '已没有录音依赖被替换的令牌。请两名保管人在控制台选择“Key vault → Token → Delete replaced tokens”。',
  },
  'vault.ageDays': { en: 'Age (days)', zh: '已生成天数' },
  'vault.encryptsUntil': { en: 'Encrypts until', zh: '加密有效期至' },
  'vault.fingerprint': { en: 'Fingerprint', zh: '指纹' },
  'vault.download': { en: 'Download certificate', zh: '下载证书' },
  'vault.rotate': { en: 'Rotate keys', zh: '轮换密钥' },
  'vault.rotateSure': {
    en: 'Generate new keys for new recordings? Existing recordings stay readable.',
    zh: '确定为新录音生成新密钥？已有录音仍可解密。',
  },
  'vault.rotated': { en: 'New keys generated', zh: '已生成新密钥' },
  'vaultCertificate.emergency': { en: 'Encryption: emergency', zh: '加密证书：急救' },
  'vaultCertificate.outpatient': { en: 'Encryption: outpatient', zh: '加密证书：门诊' },
  'vaultCertificate.inpatient': { en: 'Encryption: inpatient', zh: '加密证书：住院' },
  'vaultCertificate.signing': { en: 'Verifies exports', zh: '导出文件验签证书' },
  'vaultCertificate.destruction': { en: 'Verifies destruction certificates', zh: '销毁证明验签证书' },
  'vaultKeyState.current': { en: 'In use', zh: '使用中' },
  'vaultKeyState.retired': { en: 'Decrypt only', zh: '仅用于解密' },
  'vaultKeyState.destroyed': { en: 'Destroyed', zh: '已销毁' },
  'vaultState.unsealed': { en: 'Unlocked', zh: '已解锁' },
  'vaultState.sealed': { en: 'Locked', zh: '已锁定' },
  'vaultState.uninitialised': { en: 'Not initialised', zh: '未初始化' },
  'vaultState.tokenMissing': { en: 'Token missing', zh: '令牌缺失' },
  'vaultState.wrongPin': { en: 'Wrong PIN', zh: 'PIN 错误' },
  'vaultState.unreachable': { en: 'Unreachable', zh: '无法连接' },
  'vaultNext.sealed': {
    en: 'At the vault host’s console, choose Key vault → Unlock, or run “wardline vault unlock”.',
    zh: '请在密钥库主机的控制台选择“Key vault → Unlock”，或运行“wardline vault unlock”。',
  },
  'vaultNext.uninitialised': {
    en: 'If a machine was replaced or removed, restore the keys as Site → Status and nodes shows. Otherwise hold the key ceremony: two custodians choose Key vault → Key ceremony at the vault host’s console, or run “wardline vault init”.',
    zh: '如刚更换或移除了主机，请按“站点 → 状态与节点”页的提示恢复密钥。否则请由两名密钥保管人在密钥库主机的控制台选择“Key vault → Key ceremony”，或运行“wardline vault init”，完成密钥生成仪式。',
  },
  'vaultNext.tokenMissing': {
    en: 'Connect or restore the token, or choose another under Key vault → Token at the console.',
    zh: '请连接或恢复令牌，或在控制台的“Key vault → Token”中另选令牌。',
  },
  'vaultNext.wrongPin': {
    en: 'Enter the correct PIN under Key vault → Unlock at the console, or with “wardline vault unlock”. A hardware token blocks its PIN after a few attempts.',
    zh: '请在控制台选择“Key vault → Unlock”或运行“wardline vault unlock”，并输入正确的 PIN。硬件令牌在数次输错后会被锁死。',
  },
  'vaultNext.unreachable': {
    en: 'Check the vault host, its wardline-vault service and its cluster certificate.',
    zh: '请检查密钥库主机、wardline-vault 服务和集群证书。',
  },

  'approvalKey.title': { en: 'Approval keys', zh: '审批密钥' },
  'approvalKey.help': {
    en: 'An approval key signs your requests for recordings, your approvals and break-glass access. A new key becomes active once two other people have endorsed it under Compliance → Keys.',
    zh: '审批密钥用于签署调阅申请、审批和紧急调阅。新密钥须由另外两人在“合规 → 密钥”页背书后方可生效。',
  },
  'approvalKey.passkeyHelp': {
    en: 'You can also use a passkey that you have added below.',
    zh: '也可以使用已在下方添加的通行密钥。',
  },
  'approvalKey.noPasskeys': {
    en: 'A browser key works only in this browser, at this address. Passkeys need a host name and a trusted certificate.',
    zh: '浏览器密钥仅在当前浏览器和当前地址下有效。使用通行密钥需要域名和受信任的证书。',
  },
  'approvalKey.consoleHelp': {
    en: 'If only one colleague can endorse, that colleague does so first. Two key custodians then take the fingerprint from the key’s owner, and pin it on every vault host. The very first key needs only that. They choose Key vault → Pin an approver’s key at the console, or run:',
    zh: '如果只有一位同事能够背书，请其先背书，再由两名密钥保管人向持有人核对指纹后，在每台密钥库主机上确认该密钥。第一把密钥只需这一步。请在控制台选择“Key vault → Pin an approver’s key”，或运行：',
  },
  'approvalKey.none': {
    en: 'No approval keys. Enrol one under Settings > My account.',
    zh: '暂无审批密钥。请在“设置 > 我的账号”中登记。',
  },
  'approvalKey.owner': { en: 'Owner', zh: '持有人' },
  'approvalKey.key': { en: 'Key', zh: '密钥' },
  'approvalKey.thisBrowser': { en: 'This browser', zh: '当前浏览器' },
  'approvalKey.onlyInVault': { en: 'Not in the panel’s records', zh: '管理面板中无登记记录' },
  'approvalKey.endorsedBy': { en: 'Endorsed by {names}', zh: '背书人：{names}' },
  'approvalKey.enrolBrowser': { en: 'Enrol a key in this browser', zh: '在当前浏览器中登记密钥' },
  'approvalKey.enrolPasskey': { en: 'Use passkey “{name}”', zh: '使用通行密钥“{name}”' },
  'approvalKey.endorse': { en: 'Endorse', zh: '背书' },
  'approvalKey.endorseTitle': { en: 'Endorse the key of {name}', zh: '为 {name} 的密钥背书' },
  'approvalKey.endorseHelp': {
    en: 'Ask the owner, in person or by phone, to read out the fingerprint under Settings > My account.',
    zh: '请当面或通过电话，让持有人读出其“设置 > 我的账号”中显示的指纹。',
  },
  'approvalKey.compared': { en: 'The owner has confirmed this fingerprint', zh: '已与持有人核对该指纹' },
  'approvalKey.compareFirst': { en: 'Compare the fingerprint first.', zh: '请先核对指纹。' },
  'approvalKey.revoke': { en: 'Revoke', zh: '吊销' },
  'approvalKey.revokeSure': {
    en: 'Revoke this key permanently? Grants that it has signed stop working.',
    zh: '确定永久吊销该密钥？由它签署的授权将随之失效。',
  },
  'approvalKey.needed': {
    en: 'You need an approval key to sign, and have none in this browser.',
    zh: '签名需要审批密钥，您在当前浏览器中还没有。',
  },
  'approvalKey.waiting': {
    en: 'Your approval key {fingerprint} is not active yet.',
    zh: '您的审批密钥 {fingerprint} 尚未生效。',
  },
  'approvalKey.noVault': {
    en: 'Waiting for a key vault to confirm your approval key.',
    zh: '正在等待密钥库确认您的审批密钥。',
  },
  'approvalKey.howActivated': {
    en: 'Two duty managers, compliance officers or security administrators activate a new key by endorsing it under Compliance → Keys. If there is only one, see Settings > My account.',
    zh: '新密钥须由两位同事（值班主任、合规专员或安全管理员）在“合规 → 密钥”页背书后生效。如果只有一位，请查看“设置 > 我的账号”中的说明。',
  },
  'approvalKeyKind.browserKey': { en: 'Browser key', zh: '浏览器密钥' },
  'approvalKeyKind.passkey': { en: 'Passkey', zh: '通行密钥' },
  'approvalKeyState.pinned': { en: 'Active', zh: '已生效' },
  'approvalKeyState.pending': { en: 'Pending', zh: '待背书' },
  'approvalKeyState.revoked': { en: 'Revoked', zh: '已吊销' },
  'approvalKeyState.missing': { en: 'Not received yet', zh: '尚未同步' },
  'approvalKeyState.unknown': { en: 'Unknown', zh: '状态未知' },

  'audit.approvalKeyEnrolled': { en: 'Approval key enrolled', zh: '登记审批密钥' },
  'audit.approvalKeyEndorsed': { en: 'Approval key endorsed', zh: '为审批密钥背书' },
  'audit.approvalKeyRevoked': { en: 'Approval key revoked', zh: '吊销审批密钥' },
  'audit.keysRotated': { en: 'Encryption keys rotated', zh: '轮换加密密钥' },
  'audit.keyPacketsAdded': { en: 'Missing recording keys added to a vault', zh: '为密钥库补齐录音密钥' },

  'alarm.keyPacketsMissing': {
    en: 'Key vault {node} cannot decrypt some recordings, and their keys could not be added',
    zh: '密钥库 {node} 无法解密部分录音，且未能补齐其密钥',
  },
  'alarm.keyPacketsMissing.next': {
    en: 'Remove the cause below; the job runs every 10 minutes. See Keys for the backlog.',
    zh: '请排除下述原因，任务每 10 分钟执行一次。待补齐数量见“合规 → 密钥”页。',
  },
  'alarm.vault.vaultUninitialised': {
    en: 'Key vault {node} has no keys yet',
    zh: '密钥库 {node} 尚未生成密钥',
  },
  'alarm.vault.vaultUninitialised.next': {
    en: 'Hold the key ceremony: two custodians choose Key vault → Key ceremony at the vault host’s console, or run “wardline vault init”.',
    zh: '请由两名密钥保管人在密钥库主机的控制台选择“Key vault → Key ceremony”，或运行“wardline vault init”，完成密钥生成仪式。',
  },
  'alarm.vault.vaultSealed': {
    en: 'Key vault {node} is locked: it cannot serve playback',
    zh: '密钥库 {node} 已锁定，无法通过它回放录音',
  },
  'alarm.vault.vaultSealed.next': {
    en: 'Recording continues. At the vault host’s console, choose Key vault → Unlock, or run “wardline vault unlock”.',
    zh: '录音不受影响。请在密钥库主机的控制台选择“Key vault → Unlock”，或运行“wardline vault unlock”。',
  },
  'alarm.vault.vaultWrongPin': {
    en: 'The token of key vault {node} rejected its PIN',
    zh: '密钥库 {node} 的令牌 PIN 错误',
  },
  'alarm.vault.vaultWrongPin.next': {
    en: 'Recording continues. Enter the correct PIN under Key vault → Unlock at the console, or with “wardline vault unlock”; a hardware token blocks its PIN after a few attempts.',
    zh: '录音不受影响。请在控制台选择“Key vault → Unlock”或运行“wardline vault unlock”，并输入正确的 PIN；硬件令牌在数次输错后会被锁死。',
  },
  'alarm.vault.vaultTokenMissing': {
    en: 'Key vault {node} cannot find its token',
    zh: '密钥库 {node} 找不到令牌',
  },
  'alarm.vault.vaultTokenMissing.next': {
    en: 'Recording continues. Connect or restore the token, or choose another under Key vault → Token at the console.',
    zh: '录音不受影响。请连接或恢复令牌，或在控制台的“Key vault → Token”中另选令牌。',
  },
  'alarm.vault.vaultKeyMissing': {
    en: 'The token of key vault {node} has lost a key',
    zh: '密钥库 {node} 的令牌中有密钥丢失',
  },
  'alarm.vault.vaultKeyMissing.next': {
    en: 'Tell the security administrator, and restore the token from its backup. Until then only the other vault can decrypt those recordings.',
    zh: '请通知安全管理员，并从备份恢复令牌。在此之前，相关录音只能由另一密钥库解密。',
  },
  'alarm.vault.vaultKeyExpiring': {
    en: 'The encryption keys of key vault {node} expire soon',
    zh: '密钥库 {node} 的加密密钥即将过期',
  },
  'alarm.vault.vaultKeyExpiring.next': {
    en: 'Unlock the vault so that it can rotate its keys, or rotate them under Compliance → Keys.',
    zh: '请解锁密钥库以便自动轮换，或在“合规 → 密钥”页手动轮换。',
  },
  'alarm.vault.vaultKeyExpired': {
    en: 'The encryption keys of key vault {node} have expired',
    zh: '密钥库 {node} 的加密密钥已过期',
  },
  'alarm.vault.vaultKeyExpired.next': {
    en: 'Recording continues with the old keys. Unlock the vault and rotate its keys under Compliance → Keys.',
    zh: '录音继续使用旧密钥。请解锁密钥库，并在“合规 → 密钥”页轮换密钥。',
  },
  'alarm.vault.vaultJournalFailed': {
    en: 'Key vault {node} cannot use its journal: it releases no keys',
    zh: '密钥库 {node} 的操作日志不可用，已停止提供密钥',
  },
  'alarm.vault.vaultJournalFailed.next': {
    en: 'Free disk space on the vault host. If the journal is damaged, tell the security administrator and restore it.',
    zh: '请释放密钥库主机的磁盘空间。如日志已损坏，请通知安全管理员并恢复日志。',
  },
  'alarm.vault.vaultCertificateExpiring': {
    en: 'The cluster certificate of key vault {node} is expiring',
    zh: '密钥库 {node} 的集群证书即将过期',
  },
  'alarm.vault.vaultCertificateExpiring.next': {
    en: 'Automatic renewal has not happened. Check the machine’s clock and its link to the nodes, then choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '证书未能自动续期，请检查该主机的时钟及其与各节点的连接。然后在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.vault.vaultAuditMismatch': {
    en: 'Key vault {node} was shown an audit log that contradicts an earlier one',
    zh: '密钥库 {node} 收到的审计日志与此前的记录不一致',
  },
  'alarm.vault.vaultAuditMismatch.next': {
    en: 'The log may have been altered. Tell the audit administrator, and verify the audit log.',
    zh: '审计日志可能被篡改。请通知审计管理员并校验审计日志。',
  },
  'alarm.recorder.recordingDiskLow': {
    en: 'Node {node} is running out of space for recordings',
    zh: '节点 {node} 的录音存储空间即将耗尽',
  },
  'alarm.recorder.recordingDiskLow.next': {
    en: 'Add disk space, or move older recordings to S3 under Site → Storage.',
    zh: '请扩容磁盘，或在“站点 → 存储空间”页将较早的录音迁移到 S3。',
  },
  'alarm.recorder.recordingDiskFull': {
    en: 'Node {node} cannot write recordings to its disk',
    zh: '节点 {node} 无法将录音写入磁盘',
  },
  'alarm.recorder.recordingDiskFull.next': {
    en: 'Free disk space now: audio is buffered in memory for a short time only. Calls continue.',
    zh: '请立即释放磁盘空间：录音只能在内存中短暂缓存。通话不受影响。',
  },
  'alarm.recorder.recordingAudioLost': {
    en: 'Node {node} has lost recorded audio in the last 24 hours',
    zh: '节点 {node} 在过去 24 小时内有录音丢失',
  },
  'alarm.recorder.recordingAudioLost.next': {
    en: 'Make sure that the disk has space and the node is not overloaded, and tell the compliance officer. The recordings show their gaps.',
    zh: '请确认磁盘空间充足且节点未过载，并通知合规专员。相关录音中已标明缺口。',
  },
  'alarm.recorder.recordingPeerUnreachable': {
    en: 'The recorder on node {node} cannot reach another recorder',
    zh: '节点 {node} 的录音服务无法连接其他节点的录音服务',
  },
  'alarm.recorder.recordingPeerUnreachable.next': {
    en: 'Check the other node, the network and both cluster certificates. Copying resumes automatically.',
    zh: '请检查对方节点、网络和双方的集群证书。恢复后将自动继续复制。',
  },
  'alarm.recorder.recordingReplicationBehind': {
    en: 'Recordings of node {node} have not been copied to every other node',
    zh: '节点 {node} 的录音尚未复制到所有其他节点',
  },
  'alarm.recorder.recordingReplicationBehind.next': {
    en: 'Check the WAN and the other nodes’ disks. See Site → Storage for the backlog.',
    zh: '请检查广域网和其他节点的磁盘。积压情况见“站点 → 存储空间”页。',
  },
  'alarm.recorder.recordingCorrupt': {
    en: 'A recording on node {node} is damaged, and no intact copy has been found yet',
    zh: '节点 {node} 上有录音损坏，且尚未找到完好的副本',
  },
  'alarm.recorder.recordingCorrupt.next': {
    en: 'Bring the other nodes online so that it can be repaired, and check this node’s disk.',
    zh: '请确保其他节点在线以便自动修复，并检查该节点的磁盘。',
  },
  'alarm.recorder.recordingRepaired': {
    en: 'A damaged recording on node {node} was repaired from another copy',
    zh: '节点 {node} 上损坏的录音已通过其他副本修复',
  },
  'alarm.recorder.recordingRepaired.next': {
    en: 'Check this node’s disk, which may be failing.',
    zh: '该节点的磁盘可能即将故障，请检查。',
  },
  'alarm.recorder.recordingS3Failing': {
    en: 'Node {node} cannot use the S3 server',
    zh: '节点 {node} 无法使用 S3 存储',
  },
  'alarm.recorder.recordingS3Failing.next': {
    en: 'Recordings stay on the local disk. Check the server, and test its settings under Site → Storage.',
    zh: '录音仍保留在本地磁盘。请检查 S3 服务器，并在“站点 → 存储空间”页测试其配置。',
  },
  'alarm.recorder.recordingIndexBehind': {
    en: 'New recordings of node {node} cannot be searched yet',
    zh: '节点 {node} 的新录音暂时无法检索',
  },
  'alarm.recorder.recordingIndexBehind.next': {
    en: 'The recordings are safe. Restore the database; see Nodes.',
    zh: '录音已妥善保存。请恢复数据库，详见“站点 → 状态与节点”页。',
  },
  'alarm.recorder.recordingNoKey': {
    en: 'Node {node} is not recording calls: it has no encryption key',
    zh: '节点 {node} 没有加密密钥，通话未被录音',
  },
  'alarm.recorder.recordingNoKey.next': {
    en: 'Start a key vault, and hold its key ceremony if it is new. See Keys.',
    zh: '请启动密钥库；如为新建密钥库，请先完成密钥生成仪式。详见“合规 → 密钥”页。',
  },
  'alarm.recorder.recordingVaultMissing': {
    en: 'Node {node} encrypts recordings to only one key vault',
    zh: '节点 {node} 的录音只用了一个密钥库的密钥加密',
  },
  'alarm.recorder.recordingVaultMissing.next': {
    en: 'Start or initialise the other vault; see Keys. Its keys are added to these recordings afterwards.',
    zh: '请启动或初始化另一密钥库，详见“合规 → 密钥”页。恢复后将自动为这些录音补齐密钥。',
  },
  'alarm.recorder.recordingKeyExpired': {
    en: 'Node {node} is recording with an expired key',
    zh: '节点 {node} 正在使用已过期的密钥录音',
  },
  'alarm.recorder.recordingKeyExpired.next': {
    en: 'Check that the vault is unlocked and that this node can reach it. See Keys.',
    zh: '请确认密钥库已解锁，且该节点能够连接。详见“合规 → 密钥”页。',
  },
  'alarm.recorder.recordingCertificateExpiring': {
    en: 'The cluster certificate of the recorder on node {node} expires within 30 days',
    zh: '节点 {node} 录音服务的集群证书将在 30 天内过期',
  },
  'alarm.recorder.recordingCertificateExpiring.next': {
    en: 'Automatic renewal has not happened. Check the machine’s clock and its link to the nodes, then choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '证书未能自动续期，请检查该主机的时钟及其与各节点的连接。然后在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.recorder.recordingCertificateInvalid': {
    en: 'The recorder on node {node} has no valid cluster certificate: its recordings are not copied',
    zh: '节点 {node} 的录音服务没有有效的集群证书，其录音无法复制',
  },
  'alarm.recorder.recordingCertificateInvalid.next': {
    en: 'Automatic renewal has not happened. Check the machine’s clock and its link to the nodes, then choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '证书未能自动续期，请检查该主机的时钟及其与各节点的连接。然后在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.recorder.recordingMirrorDown': {
    en: 'Node {node} cannot mirror live audio to its partner',
    zh: '节点 {node} 无法将实时录音镜像到对端节点',
  },
  'alarm.recorder.recordingMirrorDown.next': {
    en: 'If this node failed, its recordings would lose a few seconds. Check the partner’s recorder and the network.',
    zh: '若该节点故障，其录音将丢失数秒。请检查对端节点的录音服务和网络。',
  },
  'alarm.vault.vaultClockJumped': {
    en: 'Key vault {node} does not trust its clock',
    zh: '密钥库 {node} 的时钟不可信',
  },
  'alarm.vault.vaultClockJumped.next': {
    en: 'Its clock has jumped, or it was off for over 7 days in total. Recording continues. Check its time server, and have two custodians choose Key vault → Confirm the clock at its console.',
    zh: '其时钟发生跳变，或累计停机超过 7 天。录音不受影响。请检查其时间服务器，再由两名保管人在其控制台选择“Key vault → Confirm the clock”。',
  },
  'alarm.vault.vaultConsolePin': {
    en: 'An approval key was activated at the console of key vault {node}',
    zh: '有审批密钥通过密钥库 {node} 的控制台生效',
  },
  'alarm.vault.vaultConsolePin.next': {
    en: 'Find this fingerprint under Compliance → Keys and check it with its owner. If the owner does not know it, revoke the key. The alarm ends after 7 days.',
    zh: '请在“合规 → 密钥”页找到该指纹并向持有人核实；如非本人所有，请吊销该密钥。告警在 7 天后自动消除。',
  },
  'auditDetail.problem': { en: 'Cause: {value}', zh: '原因：{value}' },
} satisfies TextTable;

export const hints = defineHints('keysApi', {
  approvalSignature: { en: 'Sign with an approval key.', zh: '请使用审批密钥签署。' },
  approvalKeyId: { en: 'Enter the ID of an approval key.', zh: '请填写审批密钥的编号。' },
  vaultId: { en: 'Enter the ID of a key vault.', zh: '请填写密钥库的编号。' },
  approvalPublicKey: {
    en: 'Enter a P-256 public key (SPKI, base64url), or the ID of one of your passkeys.',
    zh: '请填写 P-256 公钥（SPKI，base64url），或本人通行密钥的编号。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
