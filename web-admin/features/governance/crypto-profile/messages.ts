/** Texts for the cryptography profile. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.cryptoProfile': { en: 'Cryptography', zh: '密码算法' },
  'cryptoProfile.help': {
    en: 'The SM profile is for hospitals that must pass a commercial-cryptography assessment. Its algorithms run in software, which is not a certified cryptographic module.',
    zh: '国密方案适用于须通过商用密码应用安全性评估（密评）的医院。算法由软件实现，不是经认证的商用密码模块。',
  },
  'cryptoProfile.international': { en: 'International', zh: '国际算法' },
  'cryptoProfile.sm': { en: 'SM', zh: '国密算法' },
  'cryptoProfile.active': { en: 'Profile: {profile}', zh: '当前方案：{profile}' },
  'cryptoProfile.inUse': { en: 'In use', zh: '使用中' },
  'cryptoProfile.data': { en: 'Data', zh: '数据' },
  'cryptoProfile.switch.sm': { en: 'Switch to SM', zh: '切换到国密算法' },
  'cryptoProfile.switch.international': { en: 'Switch to international', zh: '切换到国际算法' },
  'cryptoProfile.sure.sm': {
    en: 'Calls continue, and all stored data stays readable. Patient data and attachments are re-encrypted in the background. Releases without the SM profile can no longer be used at this site.',
    zh: '通话不受影响，已存数据均可继续读取。患者数据和附件将在后台重新加密。此后本站点不能再使用不支持国密算法的版本。',
  },
  'cryptoProfile.sure.international': {
    en: 'Patient data and attachments are re-encrypted with AES in the background. Existing SM recordings keep their envelope and stay playable.',
    zh: '患者数据和附件将在后台用 AES 重新加密。已有的国密录音保留其数字信封，仍可播放。',
  },
  'cryptoProfile.whoSwitches': {
    en: 'A security administrator can switch the profile.',
    zh: '安全管理员可以切换方案。',
  },
  'cryptoProfile.blocked': { en: 'The site cannot switch to SM yet', zh: '暂时无法切换到国密算法' },
  'cryptoProfile.neverSwitched': {
    en: 'This site has always used the international profile.',
    zh: '本站点一直使用国际算法。',
  },
  'cryptoProfile.switchedAt': {
    en: 'Switched at {time}. TLS, SRTP, backups, lookup hashes and the hash tree of the audit log use international algorithms in both profiles.',
    zh: '切换时间：{time}。两种方案下，TLS、SRTP、备份、检索用哈希和审计日志的哈希树均使用国际算法。',
  },
  'cryptoProfile.sm2Signed': { en: 'SM2 signature', zh: 'SM2 签名' },
  'profileData.fields': { en: 'Patient data and attachments', zh: '患者数据和附件' },
  'profileData.recordings': { en: 'Recordings and transcripts', zh: '录音和转写文本' },
  'profileData.recordingKeys': { en: 'Keys of recordings', zh: '录音密钥' },
  'profileData.auditHeads': { en: 'Signatures of the audit log', zh: '审计日志签名' },
  'profileObstacle.upgrading': {
    en: 'An upgrade is running. Wait until it has finished.',
    zh: '正在升级，请等待升级结束。',
  },
  'profileObstacle.nodeSilent': {
    en: 'The recorder of node {id} is not responding, so its release is unknown. Start the node.',
    zh: '节点 {id} 的录音服务无响应，无法确认其版本。请启动该节点。',
  },
  'profileObstacle.nodeTooOld': {
    en: 'Node {id} runs a release that cannot read SM objects. Upgrade it.',
    zh: '节点 {id} 的版本无法读取国密数据，请先升级。',
  },
  'profileObstacle.vaultNotReady': {
    en: 'Vault {id} is locked or not responding. See Compliance → Keys.',
    zh: '密钥库 {id} 已锁定或无响应，请查看“合规 → 密钥”页。',
  },
  'profileObstacle.vaultTooOld': {
    en: 'Vault {id} supplies no SM2 key. Upgrade its host, or check its token.',
    zh: '密钥库 {id} 无法提供 SM2 密钥。请升级其主机或检查令牌。',
  },
  'reencryption.title': { en: 'Re-encryption', zh: '重新加密' },
  'reencryption.complete': { en: 'Complete', zh: '已完成' },
  'reencryption.incomplete': { en: 'Not complete', zh: '未完成' },
  'reencryption.repeat': { en: 'Check again', zh: '再次检查' },
  'reencryption.waiting': {
    en: 'The re-encryption starts within a minute, once every node has the new profile.',
    zh: '各节点启用新方案后开始重新加密，通常在一分钟内。',
  },
  'reencryption.counts': {
    en: 'Rows examined: {rows}. Values re-encrypted: {values}.',
    zh: '已检查 {rows} 行，重新加密 {values} 个值。',
  },
  'reencryption.finishedAt': { en: 'Finished at {time}.', zh: '完成时间：{time}。' },
  'reencryption.unreadable': {
    en: 'Values that the site data key cannot decrypt were left as they are: {count}. Have an operator add the missing key, then check again.',
    zh: '有 {count} 个值无法用站点数据密钥解密，已保持原样。请运维人员补充缺少的密钥后再次检查。',
  },
  'reencryption.newRecordings': { en: 'New recordings', zh: '新录音' },
  'reencryption.attachmentsLeft': { en: 'Attachments left', zh: '待处理附件' },
  'reencryption.notCounted': { en: 'Not counted yet', zh: '尚未统计' },
  'reencryption.help': {
    en: 'Existing recordings are signed evidence, so they keep the algorithms with which they were made.',
    zh: '已有录音是经签名的证据，保留录制时的算法。',
  },
  'audit.cryptoProfileSwitched': { en: 'Cryptography profile switched', zh: '切换密码算法方案' },
  'audit.reencryptionRepeated': { en: 'Re-encryption started again', zh: '再次执行重新加密' },
  'alarm.reencryptionFailing': {
    en: 'Node {node} cannot re-encrypt the stored data',
    zh: '节点 {node} 无法重新加密已存数据',
  },
  'alarm.reencryptionFailing.next': {
    en: 'The data stays readable. Check the store and the site data key; the work then continues by itself.',
    zh: '数据仍可正常读取。请检查数据库和站点数据密钥，恢复后将自动继续。',
  },
  'alarm.recorder.recordingSm2KeyMissing': {
    en: 'Node {node} is storing recording keys without the SM2 envelope',
    zh: '节点 {node} 保存的录音密钥缺少 SM2 数字信封',
  },
  'alarm.recorder.recordingSm2KeyMissing.next': {
    en: 'Recording continues. Make sure that every key vault is unlocked and reachable. See Compliance → Keys.',
    zh: '录音不受影响。请确认各密钥库已解锁且可以连接。详见“合规 → 密钥”页。',
  },
  'complianceState.notApplicable': { en: 'Not applicable', zh: '不适用' },
  'complianceCheck.smProfile': { en: 'Commercial cryptography (SM)', zh: '商用密码（国密）算法' },
  'complianceCheck.smProfile.rule': {
    en: 'Cryptography Law, Art. 27; GB/T 39786-2021: approved algorithms protect stored data and logs, where an assessment is required.',
    zh: '《密码法》第二十七条；GB/T 39786-2021：须进行密评的系统，应使用合规的密码算法保护存储的数据和日志。',
  },
  'complianceCheck.smProfile.fix': {
    en: 'A security administrator selects the profile and follows its progress under Compliance → Keys → Cryptography.',
    zh: '由安全管理员在“合规 → 密钥 → 密码算法”页选择方案并查看进度。',
  },
  'complianceFinding.smOff': { en: 'The site uses the international profile.', zh: '本站点使用国际算法。' },
  'complianceFinding.smIncomplete': {
    en: 'The SM profile is selected, but some stored data or a recorder does not use it yet.',
    zh: '已选择国密算法，但部分已存数据或录音服务尚未使用。',
  },
  'complianceFinding.smApplied': {
    en: 'Patient data, attachments, new recordings and new audit heads use SM2, SM3 and SM4. They run in software, which is not a certified module.',
    zh: '患者数据、附件、新录音和新的审计日志签名使用 SM2、SM3、SM4。算法由软件实现，不是经认证的密码模块。',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
