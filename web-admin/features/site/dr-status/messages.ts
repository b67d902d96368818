/** Texts for the DR page. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'drStatus.rpoHelp': {
    en: 'If the primary site were destroyed now, the DR site would lack the data of this period. It is sampled every few seconds, so shorter lags are not seen.',
    zh: '若此刻主站点全部损毁，灾备站点将缺少这段时间内的数据。每隔数秒测量一次，更短的延迟无法测出。',
  },
  'drStatus.store': { en: 'Database (CDRs, audit, configuration)', zh: '数据库（话单、审计、配置）' },
  'drStatus.recordings': { en: 'Recordings of finished calls', zh: '已结束通话的录音' },
  'drStatus.unknown': { en: 'Unknown', zh: '无法测量' },
  'drStatus.unknownHelp': {
    en: 'This node cannot reach the database leader, call control or the recorders that it needs for the measurement. See the last responses above and the trend before the gap.',
    zh: '本节点无法连接测量所需的数据库主节点、呼叫控制或录音服务。请参考上表中的最近响应时间和中断前的趋势。',
  },
  'drStatus.underSecond': { en: '< 1 s', zh: '< 1 秒' },
  'drStatus.trend': { en: 'Replication lag in seconds, last 3 hours', zh: '复制延迟趋势（秒，最近 3 小时）' },
  'drStatus.noTrend': {
    en: 'The chart appears after the first samples, which are taken every 10 s.',
    zh: '每 10 秒采样一次，趋势图稍后显示。',
  },
  'drStatus.guarantees': { en: 'Guarantees: {layout}', zh: '当前部署形态（{layout}）的保障' },
  'drStatus.oneNode': { en: 'One node fails', zh: '单个节点故障' },
  'drStatus.oneNode.text': {
    en: 'The partner takes over its calls automatically. No committed data is lost.',
    zh: '对端节点自动接管通话，已提交的数据不丢失。',
  },
  'drStatus.oneNode.single': {
    en: 'There is no takeover. Calls drop, and the hospital cannot be reached until the node is back or a DR node is promoted. Ask the carrier to forward calls to another number while the trunk is down.',
    zh: '没有接管能力。通话会中断，节点恢复或完成灾备切换之前无法接听来电。建议请运营商在中继中断时将来电转至其他号码。',
  },
  'drStatus.oneNode.pair': {
    en: 'The partner takes over its calls automatically. Until both nodes run again, changes cannot be saved and CDRs wait on the node’s disk.',
    zh: '对端节点自动接管通话。两个节点都恢复之前无法保存更改，话单暂存在节点磁盘上。',
  },
  'drStatus.noDrNode': {
    en: 'This site has no DR node, so nothing is replicated off-site. Add one, or keep backups at another location.',
    zh: '本站点没有灾备节点，数据未复制到异地。请添加灾备节点，或将备份保存在异地。',
  },
  'drStatus.siteData.none': {
    en: 'Everything since the last off-site backup is lost, and so are the recordings that are not in S3.',
    zh: '最近一次异地备份之后的数据全部丢失，未存入 S3 的录音也会丢失。',
  },
  'drStatus.siteData.single': {
    en: 'The DR node holds an asynchronous copy and has no vote. Whatever has not reached it is lost.',
    zh: '灾备节点保存异步副本，不参与投票。尚未复制到灾备节点的数据会丢失。',
  },
  'drStatus.siteCalls.single': {
    en: 'Calls in progress drop. Until two people promote it, the DR node answers emergency calls only. A primary node that cannot reach the promoted DR node serves as well, so keep it off until the WAN works.',
    zh: '进行中的通话会中断。双人确认切换之前，灾备节点仅受理急救来电。主节点若无法连通已切换的灾备节点，也会受理来电，因此广域网恢复前请勿启动主节点。',
  },
  'drStatus.siteData': { en: 'Primary site lost: data', zh: '主站点损毁：数据' },
  'drStatus.siteData.pair+dr': {
    en: 'The RPO is not 0. The two on-premises nodes can commit a write alone, so whatever has not reached the DR site is lost. That amount grows while the WAN is down.',
    zh: 'RPO 不为 0。两个院内节点即可提交写入，尚未复制到灾备站点的数据会丢失；广域网中断期间，这部分数据持续增加。',
  },
  'drStatus.siteData.two-two-one': {
    en: 'Every committed write has a copy outside the primary site, possibly only on the witness. CDRs still in a node’s outbox are lost.',
    zh: '已提交的写入至少在主站点之外保存一份（可能仅在仲裁节点上）。仍在节点发件箱中的话单会丢失。',
  },
  'drStatus.siteRecordings': { en: 'Primary site lost: recordings', zh: '主站点损毁：录音' },
  'drStatus.siteRecordings.text': {
    en: 'Recordings are copied asynchronously. Audio that has not been copied is lost.',
    zh: '录音为异步复制，尚未复制的部分会丢失。',
  },
  'drStatus.siteCalls': { en: 'Primary site lost: calls', zh: '主站点损毁：通话' },
  'drStatus.siteCalls.text': {
    en: 'Calls in progress drop. Until two people promote it, the DR site answers emergency calls only.',
    zh: '进行中的通话会中断。双人确认切换之前，灾备站点仅受理急救来电。',
  },
  'drStatus.siteCalls.two-two-one': {
    en: 'Calls in progress drop. The DR site promotes itself after about 25 s, if both its nodes and the witness are up. A primary site that reaches neither stops registering trunks after 10 s. Failback needs two people.',
    zh: '进行中的通话会中断。两个灾备节点和仲裁节点均在线时，约 25 秒后自动切换到灾备站点。主站点与两者均失联 10 秒后停止注册中继。回切需双人确认。',
  },
  'drStatus.replicas': { en: 'Database replicas, check and repair', zh: '数据库副本、校验与修复' },
  'drStatus.role': { en: 'Database', zh: '数据库' },
  'drStatus.leader': { en: 'Leader', zh: '主节点' },
  'drStatus.follower': { en: 'Follower', zh: '从节点' },
  'drStatus.answered': { en: 'Last response', zh: '最近响应' },
  'drStatus.appliedIndex': { en: 'Applied index', zh: '已应用日志序号' },
  'drStatus.behind': { en: 'Entries behind', zh: '落后条数' },
  'drStatus.lag': { en: 'Lag', zh: '延迟' },
  'drStatus.parts': { en: 'Recordings to copy', zh: '待复制录音' },

  'replicaCheck.title': { en: 'Replica check', zh: '副本一致性校验' },
  'replicaCheck.help': {
    en: 'Compares every row on all replicas. It runs every night at 04:10, and calls do not wait for it. The leader and the voters are compared every 10 s.',
    zh: '逐行比对各副本的数据。每天 04:10 自动执行，不影响通话。主节点和投票节点每 10 秒比对一次。',
  },
  'replicaCheck.alone': {
    en: '{time}: there is no other replica to compare with',
    zh: '{time}：没有其他副本可供比对',
  },
  'replicaCheck.run': { en: 'Check now', zh: '立即校验' },
  'replicaCheck.running': { en: 'Checking {table}', zh: '正在校验 {table}' },
  'replicaCheck.never': { en: 'No check has run yet.', zh: '尚未执行过校验。' },
  'replicaCheck.equal': {
    en: '{time}: all {count} tables are equal on all replicas',
    zh: '{time}：全部 {count} 张表在所有副本上一致',
  },
  'replicaCheck.differs': { en: '{time}: the replicas differ', zh: '{time}：副本不一致' },
  'replicaCheck.incomplete': { en: '{time}: the check is incomplete', zh: '{time}：校验未完成' },
  'replicaCheck.difference': { en: 'Node {node}: table {table}', zh: '节点 {node}：表 {table}' },
  'replicaCheck.skipped': {
    en: 'Node {node} could not be compared with another replica',
    zh: '节点 {node} 未能与其他副本完成比对',
  },
  'operationStep.checkAgreement': {
    en: 'Check that the database replicas agree',
    zh: '确认各数据库副本一致',
  },
  'finding.agreeingNodes': {
    en: 'Same leader, voters and data: {value}',
    zh: '主节点、投票节点和数据一致：{value}',
  },
  'finding.uncomparedNodes': { en: 'Not compared: {value}', zh: '未比对：{value}' },

  'repair.title': { en: 'Database repair', zh: '数据库修复' },
  'repair.help': {
    en: 'If the copies disagree, or one is empty or does not start, choose the copy to keep. Each replaced copy is set aside on its node’s disk. Calls continue.',
    zh: '各副本不一致，或某个副本被清空、无法启动时，请选择要保留的副本。被替换的副本会留存在所在节点的磁盘上。通话不受影响。',
  },
  'repair.open': { en: 'Show copies and repair', zh: '查看副本并修复' },
  'repair.start': { en: 'Start repair', zh: '开始修复' },
  'repair.keep': { en: 'Copy to keep', zh: '要保留的副本' },
  'repair.keepNode': { en: 'Node {node}', zh: '节点 {node}' },
  'repair.refused': { en: 'Not available: {reason}', zh: '不可选：{reason}' },
  'repair.voters': { en: 'Voters', zh: '投票节点' },
  'repair.newestCall': { en: 'Newest CDR', zh: '最新话单' },
  'repair.configChanges': { en: 'Configuration changes', zh: '配置变更次数' },
  'repair.rows': { en: 'Rows', zh: '行数' },
  'repair.table.calls': { en: 'CDRs', zh: '话单' },
  'repair.table.accounts': { en: 'Accounts', zh: '账号' },
  'repair.state.member': { en: 'Running', zh: '运行中' },
  'repair.state.learner': { en: 'Empty or catching up', zh: '为空或正在同步' },
  'repair.state.outdated': { en: 'Outdated, rejoining', zh: '已过期，正在重新加入' },
  'repair.state.stopped': { en: 'Not running', zh: '未运行' },
  'repair.state.unreachable': { en: 'Node not responding', zh: '节点无响应' },
  'repair.method.rebuild': {
    en: 'Sets aside and rebuilds the copy on {nodes}. The database stays available.',
    zh: '留存并重建节点 {nodes} 的副本。数据库保持可用。',
  },
  'repair.method.takeOver': {
    en: 'Merges the records of {nodes} into this copy, then sets aside and rebuilds theirs. Configuration is not merged. Changes cannot be saved for a short time.',
    zh: '先将节点 {nodes} 的记录合并到此副本，再留存并重建其副本。配置不会合并。期间短时间内无法保存更改。',
  },
  'operationKind.repairStore': { en: 'Database repair from node {node}', zh: '以节点 {node} 为准修复数据库' },
  'operationStep.setCopyAside': { en: 'Set aside the copy of node {node}', zh: '留存节点 {node} 的旧副本' },
  'operationStep.keepCopy': { en: 'Make node {node} the sole voter', zh: '将节点 {node} 设为唯一投票节点' },
  'operationStep.mergeCopy': {
    en: 'Merge the records of node {node}, and set its copy aside',
    zh: '合并节点 {node} 的记录并留存其旧副本',
  },
  'finding.unmergedCopy': {
    en: 'The copy of node {value} could not be read, and was set aside without a complete merge',
    zh: '节点 {value} 的副本无法读取，已留存但未完成合并',
  },
  'auditDetail.replacedNodes': { en: 'Replaced copies: {value}', zh: '被替换的副本：{value}' },
  'auditDetail.stoppedNodes': { en: 'Database not running: {value}', zh: '数据库未运行：{value}' },
  'auditDetail.endedEpoch': { en: 'Ended epoch: {value}', zh: '结束的纪元：{value}' },

  'alarm.storeSplit': {
    en: 'The database is split: nodes {nodes} disagree on its leader or voters',
    zh: '数据库发生脑裂：节点 {nodes} 的主节点或投票节点不一致',
  },
  'alarm.storeSplit.next': {
    en: 'Phones, agents or records may be missing on one side. Change no settings, and repair the database now under Site → Recovery.',
    zh: '其中一方可能缺少话机、坐席或记录。请勿更改设置，并立即在“站点 → 容灾”页修复数据库。',
  },
  'alarm.storeCopyLost': {
    en: 'The database on {nodes} is empty or does not start: changes cannot be saved',
    zh: '节点 {nodes} 的数据库为空或无法启动：无法保存更改',
  },
  'alarm.storeCopyLost.next': {
    en: 'Calls continue, and their records wait on disk. If that node’s disk is full, free some space. Otherwise, repair the database under Site → Recovery.',
    zh: '通话不受影响，话单暂存在磁盘上。若该节点磁盘已满，请释放空间；否则请在“站点 → 容灾”页修复数据库。',
  },
  'alarm.snapshotDamaged': {
    en: 'The database on node {node} does not start: its snapshot is damaged',
    zh: '节点 {node} 的数据库无法启动：快照已损坏',
  },
  'alarm.snapshotDamaged.next': {
    en: 'Calls continue. If the node is the only voter, choose “Recovery → Store → Repair a sole voter’s snapshot” at its console. Otherwise, repair the database under Site → Recovery.',
    zh: '通话不受影响。若该节点是唯一的投票节点，请在其控制台选择“Recovery → Store → Repair a sole voter’s snapshot”；否则请在“站点 → 容灾”页修复数据库。',
  },
  'alarm.snapshotRepaired': {
    en: 'Node {node} has repaired an interrupted snapshot of its database',
    zh: '节点 {node} 已修复其数据库中被中断的快照',
  },
  'alarm.snapshotRepaired.next': {
    en: 'The damaged files are kept on the node. Find out whether it lost power or ran out of disk space. This notice ends after a day.',
    zh: '损坏的文件已留存在该节点上。请查明该节点是否曾断电或磁盘写满。本提示一天后自动消失。',
  },
  'alarm.replicaDiffers': {
    en: 'The database replica on node {node} differs from the others: {tables}',
    zh: '节点 {node} 的数据库副本与其他节点不一致：{tables}',
  },
  'alarm.replicaDiffers.next': {
    en: 'Calls are not affected. Tell the security administrator, and repair the database under Site → Recovery.',
    zh: '通话不受影响。请通知安全管理员，并在“站点 → 容灾”页修复数据库。',
  },
  'alarm.replicaCheckIncomplete': {
    en: 'The last replica check was incomplete',
    zh: '最近一次副本一致性校验未完成',
  },
  'alarm.replicaCheckIncomplete.next': {
    en: 'When all nodes are online, check again under Site → Recovery.',
    zh: '待所有节点在线后，在“站点 → 容灾”页重新校验。',
  },
  'audit.replicaCheckStarted': { en: 'Started a replica check', zh: '发起副本一致性校验' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
