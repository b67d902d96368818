/** Texts for adding and replacing machines. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'membership.title': { en: 'Add, replace or remove a machine', zh: '添加、更换或移除主机' },
  'membership.unmanaged': {
    en: 'This site was not installed with "wardline init", so machines cannot join it. For a demo with more nodes, stop it and run "npm start -- --layout two-two-one" (not in single mode). To try joining, install the package on two machines: see docs/administrator/installation.md.',
    zh: '本站点不是用“wardline init”安装的，无法在此加入主机。如需更多节点的演示，请停止后运行“npm start -- --layout two-two-one”（单节点模式除外）。如需体验加入主机，请在两台主机上安装软件包，见 docs/administrator/installation.zh-CN.md。',
  },
  'membership.empty': {
    en: 'Install Wardline on the new machine, then create a join token for it here.',
    zh: '请先在新主机上安装 Wardline，再在此为其生成加入令牌。',
  },
  'membership.invite': { en: 'Create a join token', zh: '生成加入令牌' },
  'membership.replace': { en: 'Replace this machine', zh: '更换此主机' },
  'membership.kind': { en: 'Purpose of the machine', zh: '主机用途' },
  'membership.kind.node': { en: 'Partner node', zh: '对端节点' },
  'membership.kind.dr': { en: 'DR node', zh: '灾备节点' },
  'membership.kind.witness': { en: 'Witness', zh: '仲裁节点' },
  'membership.kind.vault': { en: 'Vault host at the hospital', zh: '院内密钥库主机' },
  'membership.vaultMoveHint': {
    en: 'If this location’s vault has keys, they move to the new host. Nothing plays through that vault until two custodians have entered its recovery code and PIN there, so have them present. Recording continues.',
    zh: '如本站点的密钥库已有密钥，密钥将迁往新主机。在两名保管人于新主机上输入恢复码和 PIN 之前，无法通过该密钥库播放录音，请安排保管人到场。录音不受影响。',
  },
  'membership.kind.drVault': { en: 'Vault host at the DR site', zh: '灾备站点密钥库主机' },
  'membership.kind.replacement': { en: 'Replacement for a dead machine', zh: '更换故障主机' },
  'membership.hostId': { en: 'Name, such as b', zh: '名称（如 b）' },
  'membership.replaced': { en: 'Machine to replace', zh: '要更换的主机' },
  'membership.replacementHint': {
    en: 'Give the new machine the same IP address. The old machine is revoked for good. In a pair without DR, the other node carries the database alone until the new one has caught up. If it ran a key vault, two custodians must restore the keys afterwards, with the recovery code and the PIN.',
    zh: '新主机须使用相同的 IP 地址。旧主机将被永久吊销。没有灾备节点的双机由另一节点独自承载数据库，直到新主机同步完成。如其运行密钥库，之后须由两名保管人凭恢复码和 PIN 恢复密钥。',
  },
  'membership.address': { en: "The machine's IP address", zh: '主机 IP 地址' },
  'membership.serviceAddress': {
    en: 'Its service address (an unused IP address)',
    zh: '其虚拟IP（未被占用的地址）',
  },
  'membership.partnerServiceAddress': {
    en: 'New service address for node {node}',
    zh: '节点 {node} 的新虚拟IP',
  },
  'membership.partnerHint': {
    en: "A pair cannot use a node's own address. Phones, carriers and browsers must then use the new one.",
    zh: '双机不能使用节点自身地址提供服务。此后话机、运营商和浏览器都须改用新地址。',
  },
  'membership.subnet': {
    en: 'Subnet of that location, such as 10.78.0.0/24',
    zh: '该站点的子网（如 10.78.0.0/24）',
  },
  'membership.gateway': { en: 'Gateway of that location', zh: '该站点的网关' },
  'membership.command': {
    en: "Open the new machine's wizard at {url}, choose “Join a site”, and enter this token and the site's join key. The token is shown only once.",
    zh: '请打开新主机的安装向导 {url}，选择“加入站点”，输入此令牌和站点加入密钥。令牌只显示一次。',
  },
  'membership.state.issued': {
    en: 'Waiting for the machine until {time}',
    zh: '等待主机连接，{time} 前有效',
  },
  'membership.state.waiting': { en: 'Waiting to be admitted until {time}', zh: '等待准入，{time} 前有效' },
  'membership.state.admitted': { en: 'Being admitted', zh: '正在准入' },
  'membership.state.released': { en: 'Admitted', zh: '已准入' },
  'membership.words': { en: 'Verification words', zh: '校验词' },
  'membership.admit': { en: 'Admit', zh: '准入' },
  'membership.withdraw': { en: 'Withdraw', zh: '撤销' },
  'membership.admitTitle': { en: 'Admit {node}', zh: '准入 {node}' },
  'membership.admitHint': {
    en: "Continue only if the machine's wizard or console shows the same words.",
    zh: '请确认新主机的安装向导或控制台显示的校验词与此相同。',
  },
  'membership.admitEffects': {
    en: "The site's services restart, so new calls may fail for some seconds, and a vault without a stored PIN is locked.",
    zh: '站点各服务将重启，数秒内新呼叫可能失败；未保存 PIN 的密钥库将被锁定。',
  },
  'membership.mayInterrupt': {
    en: 'Do not wait until there are no calls; calls in progress may be dropped',
    zh: '不等待通话结束（进行中的通话可能中断）',
  },
  'membership.idleWait': {
    en: 'Waiting for {count} call(s) to end, until {time} at the latest',
    zh: '还有 {count} 路通话，最迟等待至 {time}',
  },
  'membership.idleWaitNext': {
    en: 'If there is no moment without calls by then, the operation fails and changes nothing. To skip the wait, choose Abort, and start again with “Do not wait until there are no calls”.',
    zh: '如届时一直有通话，操作将失败，且不做任何更改。如需跳过等待，请点击“中止”，重新操作时勾选“不等待通话结束”。',
  },
  'membership.reloadHint': {
    en: "The panel's certificate changes during this operation. If the progress stops, reload the page and accept the new certificate. You stay logged in.",
    zh: '此操作会更换管理面板的证书。如进度停止更新，请刷新页面并接受新证书，无需重新登录。',
  },
  'membership.remove': { en: 'Remove a machine', zh: '移除主机' },
  'membership.removed': { en: 'Machine to remove', zh: '要移除的主机' },
  'membership.removeForGood': { en: 'Remove for good', zh: '永久移除' },
  'membership.removeHint': {
    en: 'If the machine still works, drain it and reset it at its console first. The reset checks that its recordings and keys have other copies. If it is dead, make sure that it is switched off.',
    zh: '如该主机仍可运行，请先对其暂停接入，并在其控制台上重置；重置会检查其录音和密钥是否另有副本。如已故障，请确认其已关机。',
  },
  'membership.removeEffects': {
    en: 'Its service address stops answering, so move the phones and carriers that use it. A key vault on it moves to another node of its location, where two custodians must restore the keys. Calls continue, because the nodes restart one at a time. A node without a partner raises an alarm instead, and you restart it later. A vault without a stored PIN is locked.',
    zh: '其虚拟IP将不再响应，请调整使用该地址的话机和运营商。其上的密钥库将迁至同一站点的其他节点，须由两名保管人恢复密钥。各节点逐个重启，通话不受影响；没有对端的节点不自动重启，而是发出告警，由您稍后重启。未保存 PIN 的密钥库将被锁定。',
  },
  'membership.restartsLoneNode': {
    en: 'Also restart a node without a partner now; it refuses new calls until its calls have ended and it is back',
    zh: '同时立即重启没有对端的节点（在现有通话结束且重启完成之前，该节点拒接新来电）',
  },
  'membership.keepsServiceAddress': {
    en: 'Keep its service address: {node} continues on it, and gives up its own instead',
    zh: '保留其虚拟IP：{node} 改用该地址，并停用自己原有的虚拟IP',
  },
  'membership.checkingCopies': {
    en: 'Checking for data that only this machine has…',
    zh: '正在检查仅存于该主机的数据…',
  },
  'membership.allCopied': {
    en: 'The site knows of no recording or file that needs {node}.',
    zh: '未发现依赖 {node} 的录音或文件。',
  },
  'membership.onlyCopies': {
    en: '{node} may have the only copy of:',
    zh: '{node} 上可能存有以下数据的唯一副本：',
  },
  'membership.onlyCopiesNext': {
    en: 'If you can, start the machine, and wait until the other machines and the backup target have copies. Otherwise keep its disks. Recordings and files that the backup target has can be brought back on the Backups page.',
    zh: '如有可能，请将其开机，等待其他主机和备份目标完成复制；否则请保留其硬盘。备份目标上已有的录音和文件可在“备份”页取回。',
  },
  'membership.acceptsLoss': {
    en: '{node} is beyond repair: continue without this data',
    zh: '{node} 已无法修复，放弃这些数据并继续',
  },
  'onlyCopy.keys': { en: 'the vault keys for {count} recording part(s)', zh: '{count} 段录音的解密密钥' },
  'onlyCopy.recordings': { en: 'at least {count} recording part(s)', zh: '至少 {count} 段录音' },
  'onlyCopy.archive': { en: '{count} archive file(s)', zh: '{count} 个归档文件' },
  'onlyCopy.attachments': { en: '{count} attachment(s)', zh: '{count} 个附件' },
  'onlyCopy.unmerged': {
    en: 'the last call records, recordings and legal holds from before the DR promotion',
    zh: '灾备切换前最后的话单、录音和法律保全',
  },
  'onlyCopy.unknown': {
    en: 'any of its data, because the store or a recorder did not answer the check',
    zh: '其任何数据（数据库或录音服务未响应检查）',
  },
  'vaultStep.findBackup': {
    en: 'Key vault {vault} on {node} is empty, and no backup of its keys has been found',
    zh: '{node} 上的密钥库 {vault} 为空，且尚未找到其密钥备份',
  },
  'vaultStep.findBackup.next': {
    en: 'Check on the Backups page that the backup target works, and wait a minute. Only if the keys have no backup, two custodians choose Key vault → Key ceremony at the console of {node}, and then Show the recovery code and Pin an approver’s key. Earlier recordings can then be recovered only through another vault.',
    zh: '请在“备份”页确认备份目标可用，并等待一分钟。仅当密钥确无备份时，才由两名保管人在 {node} 的控制台选择“Key vault → Key ceremony”，再选择“Show the recovery code”和“Pin an approver’s key”。此后，早先的录音只能通过另一个密钥库恢复。',
  },
  'vaultStep.restore': {
    en: 'Restore the keys of key vault {vault} on {node}',
    zh: '请在 {node} 上恢复密钥库 {vault} 的密钥',
  },
  'vaultStep.restore.next': {
    en: 'The encrypted backup is ready on {node}. Two custodians choose Key vault → Restore the keys at its console, or run “wardline vault restore”, and enter the recovery code and the PIN of vault {vault}. Do not hold a new key ceremony.',
    zh: '加密的密钥备份已送达 {node}。请两名保管人在其控制台选择“Key vault → Restore the keys”（或运行“wardline vault restore”），并输入密钥库 {vault} 的恢复码和 PIN。请勿重新举行密钥仪式。',
  },
  'vaultStep.unlock': { en: 'Unlock key vault {vault} on {node}', zh: '请解锁 {node} 上的密钥库 {vault}' },
  'vaultStep.unlock.next': {
    en: 'The custodians choose Key vault → Unlock at the console of {node}, and enter the PIN.',
    zh: '请保管人在 {node} 的控制台选择“Key vault → Unlock”，并输入 PIN。',
  },
  'vaultStep.reencrypt': {
    en: 'Key vault {vault} has new keys, and cannot decrypt earlier recordings yet',
    zh: '密钥库 {vault} 已使用新密钥，尚不能解密早先的录音',
  },
  'vaultStep.reencrypt.next': {
    en: 'At the consoles of {other} and {node}, two custodians choose Key vault → Pin the other vault. Re-encryption starts within ten minutes, and the Keys page shows its progress.',
    zh: '请两名保管人分别在 {other} 和 {node} 的控制台选择“Key vault → Pin the other vault”。重新加密将在十分钟内开始，进度见“密钥”页。',
  },
  'vaultStep.onlyVault': {
    en: 'Until then, no recording can be played, and a new node without a partner does not record its calls.',
    zh: '在此之前无法播放任何录音，没有对端节点的新节点上的通话也不会被录音。',
  },
  'operationStep.forgetCopies': {
    en: 'Remove {node} from the index of the recordings',
    zh: '从录音索引中移除 {node}',
  },
  'finding.awaitsFailback': {
    en: '{value} stays fenced until you fail back on the Recovery page',
    zh: '在“容灾”页回切之前，{value} 保持隔离',
  },
  'auditDetail.acceptedLoss': { en: 'Accepted loss: {value}', zh: '确认放弃：{value}' },
  'auditDetail.keepsServiceAddress': { en: 'Keeps the service address: {value}', zh: '保留虚拟IP：{value}' },
  'operationKind.removeHost': { en: 'Removal of {node}', zh: '移除 {node}' },
  'operationStep.revokeHost': {
    en: 'Revoke {node}, and take it out of the store',
    zh: '吊销 {node} 并将其移出数据库集群',
  },
  'operationStep.checkRestartInTurn': { en: 'Check that {node} can restart', zh: '检查 {node} 能否重启' },
  'operationStep.drainNodeInTurn': { en: 'Move the calls off {node}', zh: '迁出 {node} 上的通话' },
  'operationStep.restartNodeInTurn': { en: 'Restart the services of {node}', zh: '重启 {node} 的服务' },
  'operationStep.resumeNodeInTurn': { en: 'Return {node} to service', zh: '恢复 {node} 的服务' },
  'auditDetail.restartedNodes': { en: 'Nodes to restart: {value}', zh: '待重启的节点：{value}' },
  'operationKind.admit': { en: 'Admission of {node}', zh: '准入 {node}' },
  'operationStep.checkAdmission': {
    en: 'Check the versions and the other machines',
    zh: '检查版本及其他主机',
  },
  'operationStep.waitForIdle': { en: 'Wait until there are no calls', zh: '等待通话结束' },
  'operationStep.configureHost': {
    en: 'Apply the new site config on {node}',
    zh: '在 {node} 上应用新的站点配置',
  },
  'operationStep.startHost': { en: 'Configure and start {node}', zh: '配置并启动 {node}' },
  'operationStep.settleStore': { en: 'Update the members of the store', zh: '更新数据库集群成员' },
  'finding.storeKeptBy': {
    en: 'The store had no quorum, and continues from the copy on {value}',
    zh: '数据库已失去多数派，现以 {value} 上的副本继续运行',
  },
  'operationStep.synchronise': { en: 'Synchronise the store to {node}', zh: '向 {node} 同步数据库' },
  'operationStep.selfTestHost': { en: 'Place a self-test call on {node}', zh: '在 {node} 上进行自检呼叫' },
  'operationStep.enterService': { en: 'Put {node} into service', zh: '将 {node} 投入服务' },
  'finding.release': { en: 'Release: {value}', zh: '版本：{value}' },
  'finding.absentHost': {
    en: '{value} does not respond, and is updated when it returns',
    zh: '{value} 无响应，将在恢复后自动更新',
  },
  'audit.joinTokenCreated': { en: 'Created a join token', zh: '生成加入令牌' },
  'audit.joinTokenWithdrawn': { en: 'Withdrew a join token', zh: '撤销加入令牌' },
  'auditDetail.joinKind': { en: 'Purpose: {value}', zh: '用途：{value}' },
  'auditDetail.joinAddress': { en: 'Address: {value}', zh: '地址：{value}' },
  'auditDetail.joinId': { en: 'Token: {value}', zh: '令牌：{value}' },
  'auditDetail.joinWords': { en: 'Verification words: {value}', zh: '校验词：{value}' },
  'auditDetail.joinHosts': { en: 'Existing machines: {value}', zh: '现有主机：{value}' },
  'auditDetail.joinRole': { en: 'Role: {value}', zh: '角色：{value}' },
  'auditDetail.mayInterrupt': { en: 'May interrupt calls: {value}', zh: '允许中断通话：{value}' },
} satisfies TextTable;

export const hints = defineHints('membershipApi', {
  purpose: { en: 'Choose the purpose of the machine.', zh: '请选择主机用途。' },
  siteChange: { en: 'Use "replacement" or "removal".', zh: '请使用“replacement”或“removal”。' },
  tokenId: { en: 'Use the ID of a join token.', zh: '请使用加入令牌的编号。' },
  verificationWords: { en: 'Enter the verification words.', zh: '请填写校验词。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
