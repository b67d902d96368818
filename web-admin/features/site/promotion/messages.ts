/** Texts for DR promotion and failback. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'promotion.title': { en: 'DR promotion', zh: '灾备切换' },
  'promotion.phase.waiting': {
    en: 'The primary site is serving the hospital. The DR site is on standby.',
    zh: '主站点正在提供服务，灾备站点处于待命状态。',
  },
  'promotion.phase.promoting': { en: 'The DR site is being promoted.', zh: '正在切换到灾备站点。' },
  'promotion.phase.serving': {
    en: 'The DR site is serving the hospital. The primary site is fenced.',
    zh: '灾备站点正在提供服务，主站点已被隔离。',
  },
  'promotion.phase.returning': {
    en: 'Failback has started. The DR site is still serving the hospital.',
    zh: '回切已开始，灾备站点仍在提供服务。',
  },
  'promotion.siteSilent': {
    en: 'The primary site does not respond. The DR site accepts only emergency calls until it is promoted.',
    zh: '主站点无响应。切换之前，灾备站点只接听急救电话。',
  },
  'promotion.clock': {
    en: "The DR node's clock seems to be wrong by {seconds} s. Promotion still works, but CDR times and two-factor codes are affected. Correct the clock.",
    zh: '灾备节点的时钟可能偏差 {seconds} 秒。仍可切换，但话单时间和动态验证码会受影响，请校准时钟。',
  },
  'promotion.evidence': { en: 'The primary site, as seen from the DR node', zh: '从灾备节点看到的主站点' },
  'promotion.node.silent': { en: 'Not responding', zh: '无响应' },
  'promotion.node.outdated': { en: 'Back; has not heard of the promotion', zh: '已恢复，尚未得知切换' },
  'promotion.node.merging': { en: 'Merging its old records', zh: '正在合并旧记录' },
  'promotion.node.catchingUp': { en: 'Catching up', zh: '正在同步' },
  'promotion.node.replica': { en: 'In sync; ready for failback', zh: '已同步，可以回切' },
  'promotion.node.voter': { en: 'Running', zh: '运行中' },
  'promotion.silentFor': { en: 'for {span}', zh: '已持续 {span}' },
  'promotion.store': { en: 'Store', zh: '数据库' },
  'promotion.quorum': { en: 'Has a quorum', zh: '已达到法定多数' },
  'promotion.noQuorum': { en: 'No quorum', zh: '未达到法定多数' },
  'promotion.storeSilent': { en: 'Not responding ({problem})', zh: '无响应（技术细节：{problem}）' },
  'promotion.nodeProblem': { en: 'Not finished yet ({problem})', zh: '尚未完成（技术细节：{problem}）' },
  'promotion.loss': { en: 'What would be missing', zh: '可能缺失的数据' },
  'promotion.lossInSync': {
    en: 'The replica is in sync. Only the last writes before the promotion would be missing.',
    zh: '副本已同步，只会缺少切换前最后时刻的写入。',
  },
  'promotion.lossSince': {
    en: 'The replica was last in sync {span} ago. Anything that the primary site wrote since then is missing until its nodes return.',
    zh: '副本最后一次同步在 {span}前。此后主站点的写入将缺失，直到其节点恢复。',
  },
  'promotion.lossUnknown': {
    en: 'Unknown: the replica has not been in sync since the DR node started.',
    zh: '未知：灾备节点启动后副本尚未同步过。',
  },
  'promotion.newestCall': { en: 'Newest call in the replica', zh: '副本中最新的通话' },
  'promotion.trunks': { en: 'How each trunk reaches the DR site', zh: '各中继如何到达灾备站点' },
  'promotion.noTrunks': {
    en: 'Call control does not respond, so the trunks cannot be listed.',
    zh: '呼叫控制无响应，无法列出中继。',
  },
  'promotion.way.registers': {
    en: 'Automatic: the DR site registers with the carrier.',
    zh: '自动：灾备站点向运营商注册。',
  },
  'promotion.way.overflow': {
    en: 'Automatic: the carrier overflows calls to the DR site.',
    zh: '自动：运营商将呼叫溢出到灾备站点。',
  },
  'promotion.way.manual': {
    en: 'Manual: ask the carrier to change the route, and to change it back at failback.',
    zh: '人工：请联系运营商更改路由，回切时再改回。',
  },
  'promotion.decision': { en: 'Confirmation by two people', zh: '双人确认' },
  'promotion.advice.promote': {
    en: 'From here, a WAN outage looks like a lost site, so telephone the hospital first. One person requests the promotion, and a second logs in and approves it on this page. Only a failback reverses it.',
    zh: '广域网中断与主站点故障在这里看起来一样，请先致电医院核实。一人申请，另一人登录后在本页批准。切换不可撤销，只能通过回切恢复。',
  },
  'promotion.advice.promoteOverride': {
    en: 'The primary site still responds, so an ordinary promotion is refused. An override fences it: connected calls continue there, and new ordinary calls are rejected.',
    zh: '主站点仍有响应，因此拒绝普通切换。强制切换会隔离主站点：已接通的通话继续，新的普通来电被拒绝。',
  },
  'promotion.advice.incomplete': {
    en: 'The new replica of the DR node never caught up, and may lack accounts, phones and records. Bring a primary node back if you can. Otherwise use the override, and then restore a backup.',
    zh: '灾备节点的新副本尚未完成同步，可能缺少账号、话机和记录。请尽量恢复一个主站点节点；否则请强制切换，再从备份恢复。',
  },
  'promotion.advice.failback': {
    en: 'When the nodes of the primary site return, they catch up by themselves. Once all are ready, fail back at a quiet time.',
    zh: '主站点的节点恢复后会自动同步。全部就绪后，请选择话务较少的时段回切。',
  },
  'promotion.notRejoined': {
    en: 'A node of the primary site is not ready for failback. Start or replace the node, restore the WAN, and wait until it has caught up.',
    zh: '主站点有节点尚不能回切。请启动或更换该节点、恢复广域网，并等待其同步。',
  },
  'promotion.ask.promote': { en: 'Request promotion', zh: '申请切换' },
  'promotion.ask.promoteOverride': { en: 'Request promotion with override', zh: '申请强制切换' },
  'promotion.ask.failback': { en: 'Request failback', zh: '申请回切' },
  'promotion.plan': { en: 'Plan', zh: '执行步骤' },
  'promotion.latest': { en: 'Latest promotion or failback', zh: '最近一次切换或回切' },
  'promotion.phase.handingBack': {
    en: 'The fence is lifted. The DR site accepts calls until the primary site does.',
    zh: '主站点的隔离已解除。主站点恢复接听之前，灾备站点继续受理来电。',
  },
  'promotion.automatic': {
    en: 'In this layout the DR site promotes itself when the primary site has been silent for about 20 s. Failback is never automatic.',
    zh: '此部署方式下，主站点无响应约 20 秒后灾备站点自动切换。回切不会自动进行。',
  },
  'promotion.ask.fullSite': { en: 'Request the drill', zh: '申请演练' },
  'approvalAction.fullSite': {
    en: 'Run a full-site drill: promote the DR node {subject} and fail back',
    zh: '进行整站演练：切换到灾备节点 {subject} 后回切',
  },
  'operationKind.fullSite': { en: 'Full-site drill', zh: '整站演练' },
  'operationKind.automaticPromotion': { en: 'Automatic DR promotion', zh: '自动灾备切换' },
  'operationStep.checkDrillReady': {
    en: "Check the nodes, the trunks and the agents' phones",
    zh: '检查节点、中继和坐席话机',
  },
  'operationStep.announceDrill': {
    en: 'Announce the drill with an alarm and wait 30 s',
    zh: '以告警通知演练并等待 30 秒',
  },
  'operationStep.serveAtDrSite': { en: 'Serve the hospital from the DR site', zh: '由灾备站点提供服务' },
  'operationStep.compareCdrs': { en: 'Check that no call or CDR was lost', zh: '核实没有丢失通话或话单' },
  'finding.staffedSeats': {
    en: 'Agents whose phones are registered at the DR site: {value}',
    zh: '话机已在灾备站点注册的坐席：{value}',
  },
  'finding.cdrsSinceWallMs': { en: 'Counting CDRs since {value}', zh: '话单统计起点：{value}' },
  'finding.cdrsBefore': { en: 'CDRs so far: {value}', zh: '已有话单：{value}' },
  'finding.cutOffBefore': { en: 'Of these, cut off: {value}', zh: '其中被中断：{value}' },
  'finding.callsBefore': { en: 'Call counter of the nodes: {value}', zh: '各节点的通话计数：{value}' },
  'finding.drillCalls': { en: 'Calls during the drill: {value}', zh: '演练期间的通话：{value}' },
  'finding.missingCdrs': { en: 'Calls without a CDR: {value}', zh: '没有话单的通话：{value}' },
  'finding.lastResponseWallMs': {
    en: 'Last response of the primary site: {value}',
    zh: '主站点最后一次响应：{value}',
  },
  'finding.rpoMs': {
    en: 'RPO: the DR site lacked at most {value} of the writes that the store had committed by then. Later writes, journals and recordings are not measured',
    zh: 'RPO：截至此时数据库已提交的写入中，灾备站点最多缺少 {value}。此后的写入、本地日志和录音不在测量范围内',
  },
  'finding.clockErrorMs': {
    en: "The DR node's clock seems to be wrong by {value}. Correct it; CDR times and two-factor codes are affected",
    zh: '灾备节点的时钟可能偏差 {value}，请校准；话单时间和动态验证码会受影响',
  },
  'heldWork.title': { en: 'Held since the promotion or restore', zh: '切换或恢复后暂缓发送' },
  'heldWork.beforeMerge': {
    en: 'The primary site may have sent these already, and may know of opt-outs and deaths that this site lacks. If they can wait, decide after its nodes have merged their records. New reminders are held too until you release the recipients; first make sure that the primary site has stopped sending.',
    zh: '主站点可能已经发出这些内容，也可能有本站点尚未收到的退订和死亡记录。如不紧急，请等主站点节点合并记录后再决定。放行接收人之前，新生成的提醒也会暂缓；放行前请确认主站点已停止发送。',
  },
  'heldWork.afterMerge': {
    en: 'No merged record shows that these were sent. Only a node whose data was lost could have sent them.',
    zh: '已合并的记录中没有这些内容的发送记录，只有数据已丢失的节点才可能发送过。',
  },
  'heldWork.restoreGap': {
    en: 'Opt-outs and deaths from the backup ({from}) to the restore ({to}) are missing.',
    zh: '从备份（{from}）到恢复（{to}）之间的退订和死亡记录已丢失。',
  },
  'heldWork.promotionGap': {
    en: 'Opt-outs and deaths from before the promotion ({to}) may be missing, for the RPO in its report. So may any that the primary site has received since.',
    zh: '切换（{to}）前一段时间的退订和死亡记录可能缺失，时长见切换报告中的 RPO；主站点此后收到的也不在本站点。',
  },
  'heldWork.fillGap': {
    en: "Programmes contact no patient until you release their invitations. First have the HIS repeat its messages of that time, and add the opt-outs from the SMS provider's log to the do-not-contact list. A refusal by link or by phone in that time cannot be recovered.",
    zh: '放行问卷邀请之前，联络计划不会联系任何患者。请先让 HIS 重发这段时间的消息，并将短信服务商记录中的退订号码加入免打扰名单。患者在此期间通过链接或电话表示的拒访无法找回。',
  },
  'heldWork.inviteSure': {
    en: 'Have the missing opt-outs and deaths been entered? The programmes then continue, beginning with these {count}.',
    zh: '缺失的退订和死亡记录是否已补录？放行后，联络计划将从这 {count} 项起继续执行。',
  },
  'heldWork.kind': { en: 'Type', zh: '类型' },
  'heldWork.count': { en: 'Count', zh: '数量' },
  'heldWork.decision': { en: 'Decision', zh: '操作' },
  'heldWork.release': { en: 'Release', zh: '放行' },
  'heldWork.dismiss': { en: 'Do not send', zh: '不再发送' },
  'heldWork.releaseSure': {
    en: 'Release {count} for sending? Any that the primary site has sent will be repeated.',
    zh: '放行这 {count} 项？主站点已发出的将会重复发送。',
  },
  'heldWork.dismissSure': {
    en: 'Leave {count} unsent? This cannot be undone.',
    zh: '不再发送这 {count} 项？此操作无法撤销。',
  },
  'heldWork.expiry': { en: 'The expiry of recordings is paused', zh: '录音到期销毁已暂停' },
  'heldWork.expiryHelp': {
    en: 'These nodes may have legal holds that this site lacks. If a node will never return, have the recent holds placed again, and then declare it lost.',
    zh: '以下节点可能有本站点尚未收到的法律保全。如节点无法恢复，请先重新设置近期的保全，再宣告其丢失。',
  },
  'heldKind.sms': { en: 'SMS', zh: '短信' },
  'heldKind.calls': { en: 'Automated calls', zh: '自动外呼' },
  'heldKind.recipients': { en: 'Recipients of reminders and broadcasts', zh: '就诊提醒和区域通知的接收人' },
  'heldKind.questionnaires': { en: 'Invitations of programmes', zh: '联络计划的问卷邀请' },
  'heldKind.surveys': { en: 'Survey invitations', zh: '满意度调查邀请' },
  'heldKind.hisWrites': { en: 'Writes to the HIS', zh: 'HIS 回写' },
  'sendProblem.heldAtPromotion': { en: 'Held since the DR promotion', zh: '灾备切换后暂缓发送' },
  'sendProblem.heldByCampaign': {
    en: 'Stopped at the DR promotion; see its campaign',
    zh: '灾备切换时中止，请查看所属任务',
  },
  'sendProblem.uncertainAtPromotion': {
    en: 'May have been sent before the DR promotion',
    zh: '灾备切换前可能已发出',
  },
  'promotion.ask.declareLost': { en: 'Request to declare it lost', zh: '申请宣告丢失' },
  'approvalAction.declareLost': {
    en: 'Declare the unmerged records of node {subject} lost, including its legal holds',
    zh: '宣告节点 {subject} 未合并的记录（含法律保全）已丢失',
  },
  'alarm.workHeld': {
    en: 'Messages, calls or HIS writes are held since a DR promotion or a restore',
    zh: '灾备切换或备份恢复后有短信、外呼或 HIS 回写暂缓发送',
  },
  'alarm.workHeld.next': {
    en: 'Open Site → Recovery, and release them or decide not to send them.',
    zh: '请在灾备切换页面放行，或选择不再发送。',
  },
  'audit.heldWorkReleased': { en: 'Released work held since a DR promotion', zh: '放行灾备切换后暂缓的内容' },
  'audit.heldWorkDismissed': {
    en: 'Dismissed work held since a DR promotion',
    zh: '放弃灾备切换后暂缓的内容',
  },
  'promotion.open': { en: 'Open DR promotion', zh: '前往灾备切换' },
  'approvalAction.promote': {
    en: 'Promote the DR node {subject}: the primary site is down',
    zh: '切换到灾备节点 {subject}：已确认主站点故障',
  },
  'approvalAction.promoteOverride': {
    en: 'Promote the DR node {subject} although the primary site responds or the replica is incomplete',
    zh: '强制切换到灾备节点 {subject}，即使主站点仍有响应或副本不完整',
  },
  'approvalAction.failback': {
    en: 'Fail back from the DR node {subject} to the primary site',
    zh: '从灾备节点 {subject} 回切到主站点',
  },
  'operationKind.promotion': { en: 'DR promotion', zh: '灾备切换' },
  'operationKind.failback': { en: 'Failback', zh: '回切' },
  'operationStep.recordEvidence': { en: 'Check the primary site', zh: '核实主站点状态' },
  'operationStep.fenceSite': { en: 'Fence the primary site', zh: '隔离主站点' },
  'operationStep.stopOldStore': { en: 'Stop the store of the old epoch', zh: '停止旧纪元的数据库' },
  'operationStep.recoverStore': { en: 'Recover the store', zh: '恢复数据库' },
  'operationStep.openCalls': { en: 'Open call handling', zh: '开放呼叫处理' },
  'operationStep.registerTrunks': { en: 'Register the trunks', zh: '注册中继' },
  'operationStep.placeSiteTestCall': { en: 'Place a test call', zh: '拨测' },
  // These two are only in older records.
  'operationStep.confirmStore': { en: 'Confirm that the store has recovered', zh: '确认数据库已恢复' },
  'operationStep.checkRejoined': {
    en: 'Check that the old nodes have merged their records and caught up',
    zh: '核实旧节点已合并记录并同步',
  },
  'operationStep.restoreVoters': { en: 'Restore the voters', zh: '恢复投票节点' },
  'operationStep.handBack': { en: 'Return the service to the primary site', zh: '将业务交还主站点' },
  'operationStep.returnToStandby': { en: 'Return the DR site to standby', zh: '灾备站点恢复待命' },
  'operationStep.replayJournals': {
    en: "Write the primary site's journals to the store",
    zh: '将主站点的本地日志写入数据库',
  },
  'operationStep.finishDrCalls': {
    en: 'Wait for the calls at the DR site to end',
    zh: '等待灾备站点的通话结束',
  },
  'finding.isOverride': { en: 'Override: {value}', zh: '强制切换：{value}' },
  'finding.storeMib': { en: 'Size of the store: {value} MiB', zh: '数据库大小：{value} MiB' },
  'finding.lastSyncWallMs': { en: 'Replica last in sync: {value}', zh: '副本最后一次同步：{value}' },
  'finding.rtoMs': {
    en: 'RTO, from the last response of the primary site to this call: {value}',
    zh: 'RTO（从主站点最后一次响应到本次拨测）：{value}',
  },
  'finding.newestCallWallMs': { en: 'Newest replicated call: {value}', zh: '最新的已复制通话：{value}' },
  'finding.epoch': { en: 'Epoch: {value}', zh: '纪元：{value}' },
  'finding.registeredTrunks': { en: 'Registered: {value}', zh: '已注册：{value}' },
  'finding.overflowTrunks': { en: 'Overflowed by the carrier: {value}', zh: '由运营商溢出：{value}' },
  'finding.manualTrunks': { en: 'Ask the carrier to reroute: {value}', zh: '请联系运营商更改路由：{value}' },
  'finding.testedNumber': {
    en: '{value} reached this site with audio both ways',
    zh: '{value} 已到达本站点，双向有声',
  },
  'finding.seatsReady': { en: 'Agents ready: {value}', zh: '空闲坐席：{value}' },
  'finding.mergedRows': {
    en: 'Records merged from old replicas: {value}',
    zh: '从旧副本合并的记录：{value}',
  },
  'finding.unmergedRows': {
    en: 'Different in an old replica and not merged; review: {value}',
    zh: '与旧副本不一致且未合并，请核对：{value}',
  },
  'finding.remainingDrCalls': { en: 'Remaining calls: {value}', zh: '剩余通话：{value}' },
} satisfies TextTable;

export const hints = defineHints('promotionApi', {
  heldKind: {
    en: 'Choose one of sms, calls, recipients, surveys, questionnaires, hisWrites.',
    zh: '请选择暂缓任务的类型。',
  },
  heldDecision: { en: 'Choose release or dismiss.', zh: '请选择放行或不再发送。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
