/** Chinese UI text for the DR page. */
export const zh = {
  'nav.drStatus': '灾备',
  'drStatus.rpo': '当前 RPO',
  'drStatus.rpoHelp':
    '若此刻主站点全部损毁，灾备站点将缺少这段时间内的数据。每隔数秒测量一次，更短的延迟无法测出。',
  'drStatus.store': '数据库（话单、审计、配置）',
  'drStatus.recordings': '已结束通话的录音',
  'drStatus.unknown': '无法测量',
  'drStatus.unknownHelp':
    '本节点无法连接测量所需的数据库主节点、呼叫控制或录音服务。请参考下表中的最近响应时间和中断前的趋势。',
  'drStatus.underSecond': '< 1 秒',
  'drStatus.trend': '复制延迟趋势（秒，最近 3 小时）',
  'drStatus.noTrend': '每 10 秒采样一次，趋势图稍后显示。',
  'drStatus.guarantees': '当前部署形态（{layout}）的保障',
  'drStatus.oneNode': '单个节点故障',
  'drStatus.oneNode.text': '对端节点自动接管通话，已提交的数据不丢失。',
  'drStatus.oneNode.single':
    '没有接管能力。通话会中断，节点恢复或完成灾备切换之前无法接听来电。建议请运营商在中继中断时将来电转至其他号码。',
  'drStatus.oneNode.pair': '对端节点自动接管通话。两个节点都恢复之前无法保存更改，话单暂存在节点磁盘上。',
  'drStatus.noDrNode': '本站点没有灾备节点，数据未复制到异地。请添加灾备节点，或将备份保存在异地。',
  'drStatus.siteData.none': '最近一次异地备份之后的数据全部丢失，未存入 S3 的录音也会丢失。',
  'drStatus.siteData.single': '灾备节点保存异步副本，不参与投票。尚未复制到灾备节点的数据会丢失。',
  'drStatus.siteCalls.single':
    '进行中的通话会中断。双人确认切换之前，灾备节点仅受理急救来电。主节点若无法连通已切换的灾备节点，也会受理来电，因此广域网恢复前请勿启动主节点。',
  'drStatus.siteData': '主站点损毁：数据',
  'drStatus.siteData.pair+dr':
    'RPO 不为 0。两个院内节点即可提交写入，尚未复制到灾备站点的数据会丢失；广域网中断期间，这部分数据持续增加。',
  'drStatus.siteData.two-two-one':
    '已提交的写入至少在主站点之外保存一份（可能仅在见证节点上）。仍在节点发件箱中的话单会丢失。',
  'drStatus.siteRecordings': '主站点损毁：录音',
  'drStatus.siteRecordings.text': '录音为异步复制，尚未复制的部分会丢失。',
  'drStatus.siteCalls': '主站点损毁：通话',
  'drStatus.siteCalls.text': '进行中的通话会中断。双人确认切换之前，灾备站点仅受理急救来电。',
  'drStatus.siteCalls.two-two-one':
    '进行中的通话会中断。两个灾备节点和仲裁节点均在线时，约 25 秒后自动切换到灾备站点。主站点与两者均失联 10 秒后停止注册中继。回切需双人确认。',
  'drStatus.replicas': '各节点副本',
  'drStatus.role': '数据库',
  'drStatus.leader': '主节点',
  'drStatus.follower': '从节点',
  'drStatus.answered': '最近响应',
  'drStatus.appliedIndex': '已应用日志序号',
  'drStatus.behind': '落后条数',
  'drStatus.lag': '延迟',
  'drStatus.parts': '待复制录音',

  'replicaCheck.title': '副本一致性校验',
  'replicaCheck.help': '在同一日志位置比对各副本每张表的 SHA-256 摘要。每天 04:10 自动执行，不影响通话。',
  'replicaCheck.run': '立即校验',
  'replicaCheck.running': '正在校验 {table}',
  'replicaCheck.never': '尚未执行过校验。',
  'replicaCheck.equal': '{time}：全部 {count} 张表在所有副本上一致',
  'replicaCheck.differs': '{time}：副本不一致',
  'replicaCheck.incomplete': '{time}：校验未完成',
  'replicaCheck.difference': '节点 {node}：表 {table}',
  'replicaCheck.skipped': '节点 {node} 未及时响应，未完成比对',
  'replicaCheck.digests': '各表摘要',
  'replicaCheck.table': '表',

  'alarm.replicaDiffers': '节点 {node} 的数据库副本与其他节点不一致：{tables}',
  'alarm.replicaDiffers.next':
    '通话不受影响。请通知安全管理员，按告警手册重建该节点的副本，然后在“容灾恢复 → 灾备”页重新校验。若所有节点均被列出，则无法判断哪个副本正确，请勿重建。',
  'alarm.replicaCheckIncomplete': '最近一次副本一致性校验未完成',
  'alarm.replicaCheckIncomplete.next': '待所有节点在线后，在“容灾恢复 → 灾备”页重新校验。',
  'audit.replicaCheckStarted': '发起副本一致性校验',
};
