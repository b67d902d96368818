/** Error catalogue of rolling upgrades. */
import { defineErrors } from '#cluster/base/errors.js';

export const upgradeErrors = defineErrors({
  UPGRADE_NO_KEY: {
    message: 'this machine has no release key',
    action: "Install the vendor's public key under Maintenance → Release keys at every machine's console.",
    retryable: false,
    page: {
      zh: '主机上没有发布公钥。请在每台主机的控制台选择“Maintenance → Release keys”，安装厂商公钥。',
    },
  },
  UPGRADE_BAD_SIGNATURE: {
    message: 'the package is unsigned, incomplete, modified, or signed with an unknown key',
    action: 'Get the package from the vendor again. Nothing was changed.',
    retryable: false,
    page: {
      en: 'The package is unsigned, incomplete, modified, or signed with an unknown key. Get it from the vendor again. Nothing was changed.',
      zh: '升级包未签名、不完整、已被篡改，或签名密钥不受信任。请向厂商重新获取。未做任何更改。',
    },
  },
  UPGRADE_NOT_NEWER: {
    message: 'release {version} is not newer than the active release {active}',
    action: 'Upload a newer package. Nothing was changed.',
    retryable: false,
    page: { zh: '升级包的版本不高于当前版本，请上传更新的版本。未做任何更改。' },
  },
  UPGRADE_ATTEMPT_EXPIRED: {
    message: 'the vault host stays on release {release}, because this upgrade is too old to undo or continue',
    action: 'Upgrade the site to that release or a newer one.',
    retryable: false,
    page: {
      zh: '此次升级已过期，密钥库主机不再回退或继续。请将站点升级到该主机的版本或更新的版本。（{message}）',
    },
  },
  UPGRADE_LAB_ONLY: {
    message: 'release {version} is for a lab only, and this site runs a production release',
    action: 'Upload a production package. Nothing was changed.',
    retryable: false,
    page: { zh: '该升级包仅供实验环境使用，请上传正式版本。未做任何更改。' },
  },
  UPGRADE_UPLOAD_FAILED: {
    message: 'the package could not be stored: {problem}',
    action: 'Check the free disk space, and upload the file again to one node.',
    retryable: false,
    page: { zh: '无法保存升级包。请检查磁盘剩余空间后重新上传。（{message}）' },
  },
  UPGRADE_NO_PACKAGE: {
    message: 'no machine holds the package of release {version}',
    action: 'Upload the package. Nothing was changed.',
    retryable: false,
    page: { zh: '没有主机保存该版本的升级包，请重新上传。未做任何更改。' },
  },
  UPGRADE_HOST_DOWN: {
    message: 'the host service does not respond on {hosts}',
    action: 'Repair or replace the machine first. Nothing was changed.',
    retryable: false,
    status: 409,
    page: { zh: '有主机的主机服务无响应，请先修复或更换。未做任何更改。' },
  },
  UPGRADE_MIXED_RELEASES: {
    message: 'the machines run different releases: {releases}',
    action: 'Finish the earlier upgrade first, or have a second person approve an override.',
    retryable: false,
    status: 409,
    page: { zh: '各主机的版本不一致。请先完成上一次升级，或由第二人批准强制升级。' },
  },
  UPGRADE_SITE_UNHEALTHY: {
    message: 'the site is not healthy: {faults}',
    action: 'Repair it first, or have a second person approve an override. Nothing was changed.',
    retryable: false,
    status: 409,
    page: { zh: '有主机状态异常。请先修复，或由第二人批准强制升级。未做任何更改。' },
  },
  UPGRADE_NO_DRILL: {
    message: 'no failover drill has passed in the last 30 days',
    action:
      'Run a node failover drill (without a partner, a health check), or have a second person approve an override.',
    retryable: false,
    status: 409,
    page: {
      en: 'No failover drill has passed in the last 30 days. Run a node failover drill (without a partner, a health check) under Site → Recovery, or have a second person approve an override.',
      zh: '最近 30 天内没有通过的切换演练。请先执行节点切换演练（无对端节点时执行健康检查），或由第二人批准强制升级。',
    },
  },
  UPGRADE_INTERRUPTS_CALLS: {
    message: 'the site has no partner node, so it cannot take calls during the upgrade',
    action: 'Arrange another way to take emergency calls, and set "acceptsInterruption".',
    retryable: false,
    page: {
      en: 'The site has no partner node, so it cannot take calls during the upgrade. Accept the interruption to continue.',
      zh: '本站点没有对端节点，升级期间无法接听来电。须确认接受话务中断后才能继续。',
    },
  },
  UPGRADE_NOT_READY: {
    message: '{hostId} is not ready: {problem}',
    action: 'Check the alarms, and Maintenance → Logs at the console of that machine.',
    retryable: true,
    page: { zh: '主机未就绪。请查看告警，并在该主机的控制台查看“Maintenance → Logs”。（{message}）' },
  },
  UPGRADE_INSTALL_FAILED: {
    message: 'the release could not be installed on {hostId}: {problem}',
    action: 'Correct this and upload the package again. No service was restarted.',
    retryable: false,
    page: { zh: '无法安装新版本，未重启任何服务。请排除原因后重新上传。（{message}）' },
  },
  UPGRADE_ROLLED_BACK: {
    message: '{hostId} has returned to the previous release: {problem}',
    action: "Download the node's support bundle and report the fault, unless the cause was a power loss.",
    retryable: false,
    page: { zh: '主机已自动回滚到原版本。如非断电所致，请下载该节点的诊断包并报告故障。（{message}）' },
  },
});
