/** Chinese UI text for the overview, the wallboard and alarms. */
export const zh = {
  'overview.title': '总览',
  'overview.wall': '监控大屏',
  'overview.wallHelp':
    '如需长期展示，请使用“监控大屏”角色的账号登录。该账号不会自动退出，也无法访问其他页面。',
  'overview.wallLogOutSure': '退出后需重新登录才能显示大屏，确定退出？',
  'overview.leaveWall': '退出大屏',
  'overview.alarms': '告警',
  'overview.moreAlarms': '另有 {count} 条告警，详见“总览”页',
  'overview.moreQueues': '另有 {count} 个队列，{waiting} 人排队',
  'overview.moreQueuesCalm': '另有 {count} 个队列，无人排队',
  'overview.calm': '暂无告警',

  'emergency.none': '暂无急救来电',
  'emergency.waiting': '{count} 个急救来电排队中，最长 {time}',
  'emergency.heard': '{count} 个急救来电排队中',
  'emergency.talking': '{count} 个急救来电通话中',

  'figure.calls': '当前通话',
  'figure.waiting': '排队中',
  'figure.ready': '空闲 / 已签入坐席',

  'queue.empty': '无人排队',
  'queue.seats': '空闲\u00a0{ready} · 通话\u00a0{talking} · 签入\u00a0{in}',
  'queue.callbacks': '待回拨 {count}',
  'queue.noSeat': '无坐席签入',

  'capacity.title': '单节点容量',
  'capacity.text': '单节点可承载 {max} 路并发通话，当前 {now} 路。',
  'capacity.bound.mediaPorts': '受媒体端口数限制',
  'capacity.bound.trunkLines': '受中继并发数限制',
  'capacity.bound.machine': '受服务器性能限制（节点页的实测值）',

  'site.title': '系统拓扑',
  'site.carrier': '运营商中继 {up}/{all} 正常',
  'site.replicated': '已同步',
  'site.notReplicated': '未同步',
  'site.wanUp': '广域网正常',
  'site.wanDown': '广域网中断',

  'alarm.emergencyWaiting': '急救来电排队超过 10 秒',
  'alarm.emergencyWaiting.next': '请立即安排坐席接听，详见“通话”页。',
  'alarm.emergencyCallbackWaiting': '急救回拨等待超过 1 分钟',
  'alarm.emergencyCallbackWaiting.next':
    '请安排更多坐席就绪，或在“通话”页打开该回拨，手动拨打后点击“人工处理”。',
  'alarm.emergencyUnreached': '未能回拨急救来电',
  'alarm.emergencyUnreached.next':
    '三次回拨均未接通，或外呼规则禁止拨打该号码。请值班主任、主管或坐席在“通话”页打开该来电，手动拨打或派人前往，然后点击“人工处理”。',
  'alarm.noQualifiedAgent': '{department}已签入的坐席均不具备所需的执业证书或培训',
  'alarm.noQualifiedAgent.next': '请安排具备资质的坐席签入，或在“资质与培训”中临时授权。急救来电仍会振铃。',
  'alarm.emergencyUnstaffed': '{department}负责接听急救来电，但当前无坐席签入',
  'alarm.emergencyUnstaffed.next': '请立即安排该科室的坐席签入。在此之前，急救来电将转至别处振铃。',
  'alarm.phonesUnreachable': '已签入的 {all} 部话机中有 {phones} 部未注册，无法接听来电',
  'alarm.phonesUnreachable.next':
    '请检查话机的供电和交换机，具体话机见“团队 → 分机与坐席”页。恢复前，坐席可在其他话机签入。',
  'alarm.addressUnassigned': '虚拟IP {address} 未在任何节点上生效',
  'alarm.addressUnassigned.next': '该地址无法呼入，请检查节点 {homeNodeId} 的电源和网线。',
  'alarm.panelUnreachable': '节点 {node} 的管理服务无响应，通话不受影响',
  'alarm.panelUnreachable.next':
    '如正在重启，稍后会自动恢复。否则请在该节点执行 systemctl status wardline-admin，并检查系统时间。',
  'alarm.primarySiteDown': '院内节点全部离线：机房断电或广域网中断',
  'alarm.primarySiteDown.next':
    '请先确认院内电话是否可用。如可用，只需修复广域网线路；如不可用，请立即恢复机房供电，在供电恢复或灾备站点接管之前，灾备站点仅受理急救来电。',
  'alarm.drServingAlone': '灾备站点已接管业务，院内节点全部离线',
  'alarm.drServingAlone.next': '请坐席使用话机上的灾备线路。恢复院内节点后执行回切。',
  'alarm.drServing': '灾备站点已接管业务',
  'alarm.drServing.next': '院内节点恢复正常后，请执行回切。',
  'alarm.nodeOffline': '节点 {node} 离线',
  'alarm.nodeOffline.next': '请检查该节点的电源和网线。其虚拟IP由对端节点接管。',
  'alarm.callsDown': '节点 {node} 的呼叫控制服务无响应',
  'alarm.callsDown.next':
    '服务将自动重启，期间急救来电转至对端节点或外线。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“系统 → 节点”页。',
  'alarm.since': '已持续 {time}',
  'alarm.engineDown': '节点 {node} 的 SIP 引擎已停止，话机无法连接该节点',
  'alarm.engineDown.next': '服务将自动重启。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“系统 → 节点”页。',
  'alarm.mediaDown': '节点 {node} 的媒体转发服务无响应',
  'alarm.mediaDown.next': '服务将自动重启。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“系统 → 节点”页。',
  'alarm.drOffline': '灾备站点（节点 {node}）离线',
  'alarm.drOffline.next': '院内通话不受影响，但机房故障时将无法切换到灾备。请检查灾备站点的供电和线路。',
  'alarm.noRedundancy': '节点 {node} 单机运行，故障时通话将中断',
  'alarm.noRedundancy.next': '请恢复对端节点或节点间网络，详见“系统 → 节点”页。',
  'alarm.fenced': '节点 {node} 已隔离：灾备站点已接管',
  'alarm.fenced.next': '该节点为只读，外线仅受理急救来电。请改用灾备站点的管理面板。',
  'alarm.isolated': '节点 {node} 孤岛运行：未获得仲裁确认',
  'alarm.isolated.next':
    '通话正常，但无法保存数据。请恢复灾备站点或其线路，或在“系统 → 节点”页发起双人审批。',
  'alarm.noQuorum': '多数节点离线，无法保存更改',
  'alarm.storeUnavailable': '多数节点的数据库无响应，无法保存更改',
  'alarm.storeUnavailable.next':
    '请运维或系统管理员在“系统 → 节点”页重启 rqlited，如仍未恢复请查看其日志。期间的通话、登录和审批记录不会丢失。',
  'alarm.noQuorum.next': '恢复任一离线节点后即可保存。期间的通话、登录和审批记录不会丢失。',
  'alarm.notReplicated': '节点 {node} 尚未同步对端节点的通话状态',
  'alarm.notReplicated.next': '系统将自动同步。如持续超过 1 分钟，请检查节点间网络。',
  'alarm.notHeld': '节点 {node} 的通话状态同步未获对端确认，故障时通话可能中断',
  'alarm.notHeld.next': '系统将自动重试。如持续超过 1 分钟，请检查节点间网络。',
  'alarm.heartbeatLost': '节点 {node} 收不到 {address} 的心跳，但对端节点在线',
  'alarm.heartbeatLost.next': '通话不受影响。请在节点间网络上放行 VRRP（IP 协议号 112）。',
  'alarm.nodeStalling': '节点 {node} CPU 不足或被暂停（5 分钟内停顿 {count} 次，最长 {longest} 秒）',
  'alarm.nodeStalling.next':
    '为避免通话来回切换，节点故障后需 {seconds} 秒才会被接管。请为该主机预留 CPU，并停止宿主机上的快照、迁移等高负载任务。最后一次停顿 5 分钟后告警自动消除。',
  'alarm.clockSkew': '节点 {node} 与节点 {from} 的时钟相差 {seconds} 秒',
  'alarm.clockSkew.next':
    '通话不受影响，但无法手动切换虚拟IP，偏差继续增大将导致无法登录。请在两个节点上执行 chronyc tracking，并恢复时间同步。',
  'alarm.routingRefused': '节点 {node} 无法加载路由版本 {version}，仍在使用旧规则',
  'alarm.routingRefused.next': '请在“呼叫处理 → 路由”页回滚，或确保各节点的站点和话务配置文件一致。',
  'alarm.addressFailedOver': '虚拟IP {address} 当前在节点 {holder}，未回切到归属节点 {homeNodeId}',
  'alarm.addressFailedOver.next': '节点 {homeNodeId} 恢复后，请运维或系统管理员在“系统 → 节点”页执行回切。',
  'alarm.takenOver':
    '{address} 已从节点 {from} 切换到节点 {to}，耗时 {seconds} 秒：{kept} 路通话保持，{lost} 路中断',
  'alarm.takenOver.next': '请在“系统 → 节点”页确认节点 {from} 是否已恢复。此告警 15 分钟后自动清除。',
  'alarm.witnessOffline': '仲裁节点 {node} 离线',
  'alarm.witnessOffline.next': '通话不受影响。请尽快恢复该节点或其线路，否则再有节点故障时将无法保存更改。',
  'alarm.calls.recorderUnreachable': '节点 {node} 的呼叫控制无法连接录音服务，通话未被录音',
  'alarm.calls.recorderUnreachable.next':
    '通话不受影响。请检查该节点的 wardline-recorder 服务，或排空该节点。',
  'alarm.calls.emergencyAbandonBurst': '节点 {node} 最近 5 分钟内有 {detail} 个急救来电未接听即挂断',
  'alarm.calls.emergencyAbandonBurst.next':
    '请在“通话”页核实。如为真实来电，请增加急救坐席；如为骚扰电话，请联系运营商溯源并拦截。',
  'alarm.calls.emergencyRejected': '节点 {node} 在最近一小时内拒绝了急救来电',
  'alarm.calls.emergencyRejected.next':
    '请确认已联系上来电者。若呼叫来自中继且号码可以拨打，系统已自动安排回拨。请在通话记录中查找该呼叫，并在呼叫控制日志中查看原因。',
  'alarm.calls.emergencyUnanswered': '节点 {node} 上有急救来电无人接听',
  'alarm.calls.emergencyUnanswered.next':
    '若来电者仍在等待，请立即安排人员到急救话机接听；否则请在联络记录中确认已联系上来电者。等待结束五分钟后，本告警自动解除。',
  'alarm.calls.emergencyHeld': '节点 {node} 上有急救来电被保持超过一分钟',
  'alarm.calls.emergencyHeld.next': '请在“通话”页找到该通话，并提醒坐席恢复通话。',
  'alarm.calls.notRecorded': '节点 {node} 上有通话应当录音，但未保存任何音频',
  'alarm.calls.notRecorded.next': '通话不受影响。请检查该节点的其他录音告警、磁盘剩余空间和 rtpengine 日志。',
  'alarm.calls.ivrFlowBroken': '节点 {node} 上的 IVR 流程不存在，或缺少提示音或科室',
  'alarm.calls.ivrFlowBroken.next': '相关来电将转人工排队。请修正并启用该流程，或在号码规则中取消该流程。',
  'alarm.calls.recordingMissing': '节点 {node} 在过去 24 小时内有通话的录音缺失或不完整',
  'alarm.calls.recordingMissing.next':
    '请检查该节点的其他录音告警和负载，并通知合规专员。呼叫控制日志列出了所有受影响的通话。',
  'alarm.calls.noticeFailed': '节点 {node} 无法播放录音提示，相关通话未被录音',
  'alarm.calls.noticeFailed.next': '通话不受影响。请在提示音页面检查录音提示，并查看呼叫控制日志。',
  'alarm.recorder.unreachable': '节点 {node} 的录音服务无响应，该节点的通话可能未被录音',
  'alarm.recorder.unreachable.next': '通话不受影响。请检查该节点的 wardline-recorder 服务、日志和集群证书。',
  'alarm.vault.unreachable': '密钥库 {node} 无响应，无法通过它回放录音',
  'alarm.vault.unreachable.next': '录音不受影响。请检查密钥库主机、wardline-vault 服务和集群证书。',
  'alarm.clusterCertificateMissing': '节点 {node} 的管理面板缺少集群证书，无法连接数据库、录音服务和密钥库',
  'alarm.clusterCertificateMissing.next': '请用“wardline ca issue”签发该节点的证书，并复制到其 pki 目录。',
  'alarm.clusterCertificateExpiring': '节点 {node} 管理面板的集群证书将在 {days} 天后过期',
  'alarm.clusterCertificateExpiring.next':
    '请用“wardline ca issue”签发新证书，复制到该节点的 pki 目录后重启其服务。',
  'alarm.dataKeyMissing': '节点 {node} 缺少站点数据密钥，无法显示来电号码',
  'alarm.dataKeyMissing.next':
    '通话不受影响。请用“wardline ca issue”签发该节点的文件，复制到其 pki 目录后重启服务。',
  'alarm.dataKeyWrong': '数据库中有用密钥 {keys} 加密的数据，但节点 {node} 没有该密钥',
  'alarm.dataKeyWrong.next':
    '通话不受影响。请勿删除任何密钥：将所有密钥逐行写入各节点的 data-key 文件后重启服务。',
  'alarm.daemonDown': '节点 {node} 的 {daemon} 服务已停止',
  'alarm.daemonDown.next': '除非磁盘已满，服务将自动重启。详见“系统 → 节点”页。',
  'alarm.trunkDown': '中继 {trunk} 不可达（节点 {nodes}）',
  'alarm.trunkDown.next': '通话将改走其他中继，请联系运营商。',
  'alarm.phoneMediaBlocked': '坐席 {party} 单通：节点 {node} 的防火墙丢弃了来自 {address} 的语音',
  'alarm.phoneMediaBlocked.next':
    '如 {address} 是该话机或其 NAT 路由器，请在“话机 > 网络与策略”中添加其网段；否则请将该地址报告安全管理员。',
  'alarm.trunkMediaBlocked': '中继 {party} 单通：节点 {node} 的防火墙丢弃了来自 {address} 的语音',
  'alarm.trunkMediaBlocked.next':
    '如运营商确认 {address} 是其媒体网关，请在“接入管理 → 中继”页将其加入该中继的媒体地址。',
  'alarm.mediaSourceMismatch': '{party} 在节点 {node} 上单通：语音来自 {source}，与 SDP 中的 {expected} 不符',
  'alarm.mediaSourceMismatch.next':
    '如 {address} 属于该话机或运营商，请在对端启用对称 RTP，或在“话机 > 网络与策略”中将 {expectedAddress} 加入不校验源地址的网段；否则请将该地址报告安全管理员。',
  'alarm.mediaSourceChanged': '{party} 在节点 {node} 上单通：语音来自 {source}，但通话已锁定到 {expected}',
  'alarm.mediaSourceChanged.next':
    '请保持通话后再恢复。如两个地址是同一台 NAT 路由器，请在话机上启用 RTP 保活或延长路由器的 UDP 超时；如 {expectedAddress} 来源不明，通话可能正被窃听，请通知安全管理员。',
  'alarm.trunkFull': '中继 {trunk} 并发已满，普通来电无法呼入',
  'alarm.trunkFull.next':
    '普通来电将听到忙音；只要运营商仍有空闲线路，急救来电即可呼入。请在“通话”页查看线路占用情况，并联系运营商扩容。',
  'alarm.trunkUntrusted': '中继 {trunk} 的证书不受信任，无法呼出（节点 {nodes}）',
  'alarm.trunkUntrusted.next':
    '证书可能已过期，请联系运营商。如运营商使用私有 CA，请在节点配置文件中设置 sipTls.caFile。',
  'alarm.allTrunksDown': '所有中继均不可达（{trunks}），外线无法呼入呼出',
  'alarm.allTrunksDown.next': '请立即联系运营商并检查出口网络。院内通话不受影响。',
  'alarm.trunkUnregistered': '节点 {homeNodeId} 的虚拟IP在中继 {trunk} 上注册失败（{status}）',
  'alarm.trunkUnregistered.next':
    '该中继无法呼入此地址。401 或 403：请检查中继的用户名和密码文件，然后在“系统 → 节点”页重启 calls；408：请检查网络；其他错误请联系运营商。',
  'alarm.testCallFails': '经中继 {trunk} 拨测 {number} 失败',
  'alarm.testCallFails.next': '急救来电可能无法经此中继呼入。请查看“接入管理 → 中继”页并联系运营商。',
  'alarm.testsOverdue': '急救号码定时拨测已停止',
  'alarm.testsOverdue.next':
    '拨测由第一个虚拟IP所在节点的管理服务发起。请运维或系统管理员在“系统 → 节点”页重启该节点的 admin，并在“接入管理 → 中继”页手动拨测。',
  'alarm.overloaded': '节点 {node} 过载：部分普通来电转至另一节点，急救来电照常接入',
  'alarm.overloaded.next': '如持续数分钟，请在“通话”页查看话务来源，并确认另一节点运行正常。',
  'alarm.draining': '节点 {node} 已暂停接入，仅受理急救来电',
  'alarm.draining.next': '此状态为手动设置。维护完成后，请运维或系统管理员在“系统 → 节点”页恢复接入。',
  'alarm.storeBehind': '节点 {node} 的记录超过 1 分钟未入库',
  'alarm.storeBehind.next': '记录已暂存在该节点的磁盘上，不会丢失。请确认多数节点在线。',
  'alarm.diskFull': '节点 {node} 的磁盘使用率达 {percent}%',
  'alarm.diskFull.next': '通话不受影响，但录音需要空间，且磁盘将满时该节点的数据库会停止。请清理磁盘或扩容。',
  'alarm.panelOverloaded': '节点 {node} 的管理面板过载，部分请求被推迟',
  'alarm.panelOverloaded.next':
    '通话和急救不会被推迟。请在“节点”页面检查 CPU 负载，暂缓导出和群发，并对照容量规划指南检查节点配置。',
  'alarm.certificateExpiring': '节点 {node} 的证书（{of}）将在 {days} 天后到期',
  'alarm.certificateExpiring.next':
    '请更换证书，然后在“系统 → 节点”页重启 admin（管理面板）或 sip-engine（SIP TLS）。到期后浏览器将提示不安全，加密话机将无法注册。',
  'alarm.unknown': '来自新版本节点的未知告警：{code}',
  'alarm.unknown.next': '请刷新页面查看详情。',

  'certificateOf.panel': '管理面板',
  'certificateOf.phones': 'SIP TLS',
};
