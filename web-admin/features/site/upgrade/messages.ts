/** Texts for rolling upgrades. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.upgrade': { en: 'Upgrade', zh: '系统升级' },
  'upgrade.package': { en: 'Package', zh: '升级包' },
  'upgrade.upload': { en: 'Upload a package', zh: '上传升级包' },
  'upgrade.uploading': { en: 'Uploading: {percent}%', zh: '正在上传：{percent}%' },
  'upgrade.noPackage': {
    en: 'Upload a signed Wardline package (.deb). The upload only verifies it and changes nothing.',
    zh: '请上传已签名的 Wardline 软件包（.deb）。上传只做校验，不会更改系统。',
  },
  'upgrade.unmanaged': {
    en: 'This site was not set up from the package with "wardline init" (the lab, for example), so it cannot be upgraded here.',
    zh: '本站点不是用软件包和“wardline init”安装的（例如实验环境），无法在此升级。',
  },
  'upgrade.verified': {
    en: 'The signature of release {version} is valid.',
    zh: '版本 {version} 的签名校验通过。',
  },
  'upgrade.machines': { en: 'Machines, in the order of the upgrade', zh: '主机（按升级顺序）' },
  'upgrade.machine': { en: 'Machine', zh: '主机' },
  'upgrade.role': { en: 'Role', zh: '角色' },
  'upgrade.role.full': { en: 'Node', zh: '业务节点' },
  'upgrade.role.dr': { en: 'DR node', zh: '灾备节点' },
  'upgrade.role.witness': { en: 'Witness', zh: '仲裁节点' },
  'upgrade.role.vault': { en: 'Vault host', zh: '密钥库主机' },
  'upgrade.release': { en: 'Release', zh: '当前版本' },
  'upgrade.health': { en: 'Health', zh: '状态' },
  'upgrade.healthy': { en: 'Healthy', zh: '正常' },
  'upgrade.latest': { en: 'Latest upgrade', zh: '最近一次升级' },
  'upgrade.start': { en: 'Start the upgrade', zh: '开始升级' },
  'upgrade.requestOverride': { en: 'Request an override', zh: '申请强制升级' },
  'upgrade.startHelp': {
    en: 'The machines restart one at a time. If one fails its tests, all return to the current release. Do not change the configuration until the upgrade has ended.',
    zh: '各主机将逐台重启服务；任一主机测试失败，全部主机自动回滚到当前版本。升级结束前请勿修改配置。',
  },
  'upgrade.vaultHelp': {
    en: 'A key vault without a stored PIN must be unlocked afterwards. Calls are recorded meanwhile, but cannot be played.',
    zh: '未保存 PIN 的密钥库在升级后须重新解锁；解锁前录音照常进行，但无法回放。',
  },
  'upgrade.interruptsCalls': {
    en: 'Calls will be interrupted, because there is no healthy partner node. The node rejects new ordinary calls and waits up to 15 minutes for its calls to end. It then takes no calls, not even emergency calls, for about a minute, and for longer if the new release fails.',
    zh: '没有正常的对端节点，升级将中断话务。节点先拒接普通来电，最多等待 15 分钟让现有通话结束；随后约一分钟内无法接听任何来电（包括急救电话），新版本出现故障时中断更久。',
  },
  'upgrade.acceptInterruption': {
    en: 'Emergency calls can be taken another way, and I accept the interruption',
    zh: '已安排其他方式接听急救电话，我接受话务中断',
  },
  'approvalAction.upgradeOverride': {
    en: 'Upgrade to {subject} despite failed checks; calls may be interrupted',
    zh: '在检查未通过的情况下强制升级到 {subject}（话务可能中断）',
  },
  'operationKind.upgrade': { en: 'Upgrade to {release}', zh: '升级到 {release}' },
  'operationStep.checkUpgrade': {
    en: 'Check the machines, their releases and the last drill',
    zh: '检查各主机、版本和最近的演练',
  },
  'operationStep.testCallsBefore': {
    en: 'Place test calls through node {node} before the upgrade',
    zh: '升级前通过节点 {node} 拨测',
  },
  'operationStep.installRelease': {
    en: 'Verify and install the package on every machine',
    zh: '在所有主机上校验并安装升级包',
  },
  'operationStep.drainForUpgrade': {
    en: 'Move the calls of node {node} to its partner, or wait until they end',
    zh: '将节点 {node} 的通话切换到对端节点，或等待通话结束',
  },
  'operationStep.switchRelease': { en: 'Start the new release on {node}', zh: '在 {node} 上启动新版本' },
  'operationStep.selfTestRelease': { en: 'Run the self-test of {node}', zh: '{node} 自检' },
  'operationStep.resumeAfterUpgrade': { en: 'Return node {node} to service', zh: '恢复节点 {node} 的服务' },
  'operationStep.testCallsAfter': { en: 'Place test calls through node {node}', zh: '通过节点 {node} 拨测' },
  'operationStep.finishUpgrade': {
    en: 'Delete the package and older releases',
    zh: '清理升级包和更早的版本',
  },
  'finding.hasRecentDrill': {
    en: 'Drill passed in the last 30 days: {value}',
    zh: '30 天内演练通过：{value}',
  },
  'finding.knownFaults': { en: 'Accepted faults: {value}', zh: '已接受的故障：{value}' },
  'finding.knownRisks': { en: 'Accepted risks: {value}', zh: '已接受的风险：{value}' },
  'finding.overriddenFailure': { en: 'Failed, and overridden: {value}', zh: '未通过，已强制跳过：{value}' },
  'finding.isCleanedUp': { en: 'Done on every machine: {value}', zh: '所有主机均已完成：{value}' },
  'finding.sealedVaults': {
    en: 'On {value}, choose Key vault → Unlock at the console, or run "wardline vault unlock"',
    zh: '请在 {value} 的控制台选择“Key vault → Unlock”，或运行“wardline vault unlock”',
  },
  'audit.packageUploaded': { en: 'Uploaded an upgrade package', zh: '上传升级包' },
  'audit.upgradeRequested': { en: 'Requested an upgrade', zh: '请求升级' },
  'auditDetail.release': { en: 'Release: {value}', zh: '版本：{value}' },
  'auditDetail.upgradeHosts': { en: 'Machines: {value}', zh: '主机：{value}' },
  'auditDetail.upgradeSource': { en: 'Package on: {value}', zh: '升级包所在主机：{value}' },
  'auditDetail.upgradeChecks': { en: 'Further checks: {value}', zh: '附加检查：{value}' },
  'auditDetail.upgradeRefusal': { en: 'Reason: {value}', zh: '原因：{value}' },
  'auditDetail.isOverride': { en: 'Override: {value}', zh: '强制执行：{value}' },
} satisfies TextTable;

export const hints = defineHints('upgradeApi', {
  packageVersion: { en: 'Enter the version of the uploaded package.', zh: '请填写已上传升级包的版本。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
