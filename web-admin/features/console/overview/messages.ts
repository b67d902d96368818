/** Texts for the site's figures, the wallboard and alarms. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'overview.wall': { en: 'Wallboard', zh: '监控大屏' },
  'overview.wallHelp': {
    en: 'For a permanent display, log in with an account that has the Wallboard role. It stays logged in and cannot open other pages.',
    zh: '如需长期展示，请使用“监控大屏”角色的账号登录。该账号不会自动退出，也无法访问其他页面。',
  },
  'overview.wallLogOutSure': {
    en: 'Log out? The wallboard will not be shown until you log in again.',
    zh: '退出后需重新登录才能显示大屏，确定退出？',
  },
  'overview.leaveWall': { en: 'Exit wallboard', zh: '退出大屏' },
  'alarm.open': { en: 'Open {page}', zh: '前往{page}' },
  'alarm.related': { en: 'Details and related alarms ({count})', zh: '详情及 {count} 条相关告警' },
  'incident.consequences': { en: 'Details and consequences ({count})', zh: '详情及 {count} 项连带影响' },
  'incident.calls.kept': {
    en: 'All calls in progress were kept: {kept}.',
    zh: '{kept} 路通话全部保持，没有中断。',
  },
  'incident.calls.lost': {
    en: 'Calls dropped: {lost}. Calls kept: {kept}.',
    zh: '{lost} 路通话中断，{kept} 路保持。',
  },
  'incident.calls.none': { en: 'No call was in progress on the failed node.', zh: '故障节点当时没有通话。' },
  'incident.normal': { en: 'Back to normal', zh: '已恢复正常' },
  'incident.over': { en: 'The outage is over', zh: '故障已结束' },
  'incident.leftToDo': {
    en: 'The outage is over. Left to do: {count}',
    zh: '故障已结束，还有 {count} 项待处理',
  },
  'incident.lasted': { en: 'It ended at {time}, after {span}.', zh: '故障于 {time} 结束，历时 {span}。' },
  'overview.alarms': { en: 'Alarms', zh: '告警' },
  'overview.moreAlarms': { en: '{count} more alarms', zh: '另有 {count} 条告警' },
  'overview.moreQueues': {
    en: '{count} more queues, {waiting} waiting',
    zh: '另有 {count} 个队列，{waiting} 人排队',
  },
  'overview.moreQueuesCalm': { en: '{count} more queues, all empty', zh: '另有 {count} 个队列，无人排队' },

  'emergency.none': { en: 'No emergency calls', zh: '暂无急救来电' },
  'emergency.waiting': { en: '{count} waiting, longest {time}', zh: '{count} 个急救来电排队中，最长 {time}' },
  'emergency.chats': {
    en: 'Chats or SMS without a reply: {count}, longest {time}',
    zh: '{count} 个急救会话无人回复，最长 {time}',
  },
  'emergency.open': {
    en: '{count} open in all, oldest {time}',
    zh: '全院 {count} 个急救事件未关闭，最长 {time}',
  },
  'emergency.heard': { en: 'Emergency calls waiting: {count}', zh: '{count} 个急救来电排队中' },
  'emergency.talking': { en: '{count} in progress', zh: '{count} 个急救来电通话中' },

  'figure.calls': { en: 'Active calls', zh: '当前通话' },
  'figure.waiting': { en: 'Waiting', zh: '排队中' },
  'figure.ready': { en: 'Ready / logged in', zh: '空闲 / 已签入坐席' },

  'queue.empty': { en: 'queue empty', zh: '无人排队' },
  'queue.seats': {
    en: '{ready}\u00a0ready · {talking}\u00a0on\u00a0call · {in}\u00a0logged\u00a0in',
    zh: '空闲\u00a0{ready} · 通话\u00a0{talking} · 签入\u00a0{in}',
  },
  'queue.callbacks': { en: 'callbacks: {count}', zh: '待回拨 {count}' },
  'queue.noSeat': { en: 'No agents logged in', zh: '无坐席签入' },

  'capacity.text.machine': {
    en: 'Estimated limit of one node: {max} calls. Current load: {now}.',
    zh: '单节点并发上限估算为 {max} 路，当前 {now} 路。',
  },
  'capacity.text.mediaPorts': {
    en: 'The media ports allow {max} calls. Current load: {now}.',
    zh: '媒体端口可供 {max} 路，当前 {now} 路。',
  },
  'capacity.text.trunkLines': {
    en: 'The trunks have {max} channels. Current load: {now}.',
    zh: '中继共 {max} 路，当前 {now} 路。',
  },
  'capacity.hint': {
    en: 'The hardware’s limit counts once you have estimated it on a node’s page.',
    zh: '在节点详情页测量后，才会计入硬件的估算上限。',
  },

  'site.carrier': { en: 'Trunks: {up}/{all} up', zh: '运营商中继 {up}/{all} 正常' },
  'site.replicated': { en: 'Nodes in sync', zh: '双机已同步' },
  'site.notReplicated': { en: 'Nodes out of sync', zh: '双机未同步' },
  'site.wanUp': { en: 'WAN up', zh: '广域网正常' },
  'site.wanDown': { en: 'WAN down', zh: '广域网中断' },

  'alarm.emergencyWaiting': {
    en: 'An emergency call has been waiting for over 10 s',
    zh: '急救来电排队超过 10 秒',
  },
  'alarm.emergencyWaiting.next': {
    en: 'Have any agent answer it now.',
    zh: '请立即安排坐席接听。',
  },
  'alarm.emergencyCallbackWaiting': {
    en: 'An emergency callback has been pending for over a minute',
    zh: '急救回拨等待超过 1 分钟',
  },
  'alarm.emergencyCallbackWaiting.next': {
    en: 'Have more agents become ready, or open the callback in the console, dial the number and select “Handle manually”.',
    zh: '请安排更多坐席就绪，或在监控台打开该回拨，手动拨打后点击“人工处理”。',
  },
  'alarm.noQualifiedAgent': {
    en: 'No logged-in agent has the licence or courses that {department} requires',
    zh: '{department}已签入的坐席均不具备所需的执业证书或培训',
  },
  'alarm.noQualifiedAgent.next': {
    en: 'Log in a qualified agent, or grant an override under Qualifications. Emergency calls still ring.',
    zh: '请安排具备资质的坐席签入，或在“资质与培训”中临时授权。急救来电仍会振铃。',
  },
  'alarm.emergencyUnstaffed': {
    en: 'No agents logged in to {department}, which takes emergency calls',
    zh: '{department}负责接听急救来电，但当前无坐席签入',
  },
  'alarm.emergencyUnstaffed.next': {
    en: 'Have an agent log in to this department now. Until then, its emergency calls ring elsewhere.',
    zh: '请立即安排该科室的坐席签入。在此之前，急救来电将转至别处振铃。',
  },
  'alarm.phonesUnreachable': {
    en: '{phones} of {all} logged-in agents’ phones are unregistered and cannot ring',
    zh: '已签入的 {all} 部话机中有 {phones} 部未注册，无法接听来电',
  },
  'alarm.phonesUnreachable.next': {
    en: 'Check power and the network switch for these phones; they are marked under Settings → Phones. The agents can log in at other phones in the meantime.',
    zh: '请检查话机的供电和交换机，具体话机见“设置 → 话机”页。恢复前，坐席可在其他话机签入。',
  },
  'alarm.addressUnassigned': {
    en: 'The service address of node {homeNodeId} is not active on any node',
    zh: '节点 {homeNodeId} 的虚拟IP未在任何节点上生效',
  },
  'alarm.addressUnassigned.next': {
    en: 'Calls to this address fail. Check power and network cabling on node {homeNodeId}.',
    zh: '该地址无法呼入，请检查节点 {homeNodeId} 的电源和网线。',
  },
  'alarm.panelUnreachable': {
    en: 'The admin service on node {node} is not responding; calls are not affected',
    zh: '节点 {node} 的管理服务无响应，通话不受影响',
  },
  'alarm.panelUnreachable.next': {
    en: 'If it is restarting, no action is needed. Otherwise read Maintenance → Logs at the node’s console, and check its clock.',
    zh: '如正在重启，稍后会自动恢复。否则请在该节点的控制台查看“Maintenance → Logs”，并检查系统时间。',
  },
  'alarm.primarySiteDown': {
    en: 'All on-premises nodes are unreachable: power failure or WAN outage',
    zh: '院内节点全部离线：机房断电或广域网中断',
  },
  'alarm.primarySiteDown.next': {
    en: 'Telephone the hospital first, because a WAN outage looks the same. If its phones work, repair only the WAN. If they do not, promote the DR site now: until then it answers emergency calls only.',
    zh: '请先致电医院核实，广域网中断时的现象与此相同。如院内电话可用，只需修复广域网；如不可用，请立即切换到灾备站点，切换之前灾备站点仅受理急救来电。',
  },
  'alarm.drServingAlone': {
    en: 'The DR site is serving the hospital; all on-premises nodes are unreachable',
    zh: '灾备站点已接管业务，院内节点全部离线',
  },
  'alarm.drServingAlone.next': {
    en: 'If Recovery shows a trunk as Manual, have its carrier reroute it now. Agents use the DR line on their phones. Restore the on-premises nodes, then fail back.',
    zh: '“容灾”页如有标为“人工”的中继，请立即联系运营商更改路由。请坐席使用话机上的灾备线路。恢复院内节点后执行回切。',
  },
  'alarm.drServing': { en: 'The DR site is serving the hospital', zh: '灾备站点已接管业务' },
  'alarm.drServing.next': {
    en: 'The on-premises nodes are returning, and catch up by themselves. Request the failback when Recovery shows them as ready. A trunk shown there as Manual must be routed to the DR site until then, and back afterwards.',
    zh: '院内节点正在恢复并自动同步。“容灾”页显示可以回切后，请申请回切。该页标为“人工”的中继，回切前须由运营商转至灾备站点，回切后再转回。',
  },
  'alarm.nodeOffline': { en: 'Node {node} is offline', zh: '节点 {node} 离线' },
  'alarm.nodeOffline.next': {
    en: 'Check its power and network cabling. Its service address fails over to the partner.',
    zh: '请检查该节点的电源和网线。其虚拟IP由对端节点接管。',
  },
  'alarm.callsDown': {
    en: 'Call control on node {node} is not responding',
    zh: '节点 {node} 的呼叫控制服务无响应',
  },
  'alarm.callsDown.next': {
    en: 'It restarts automatically; emergency calls go to the partner or the external number in the meantime. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
    zh: '服务将自动重启，期间急救来电转至对端节点或外线。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“站点 → 状态与节点”页。',
  },
  'alarm.engineDown': {
    en: 'The SIP engine on node {node} is down: phones cannot reach this node',
    zh: '节点 {node} 的 SIP 引擎已停止，话机无法连接该节点',
  },
  'alarm.engineDown.next': {
    en: 'It restarts automatically. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
    zh: '服务将自动重启。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“站点 → 状态与节点”页。',
  },
  'alarm.mediaDown': {
    en: 'The media relay on node {node} is not responding',
    zh: '节点 {node} 的媒体转发服务无响应',
  },
  'alarm.mediaDown.next': {
    en: 'It restarts automatically. If it stays down for 8 s, the service address fails over. If that does not happen, see Nodes.',
    zh: '服务将自动重启。8 秒内未恢复则自动切换虚拟IP；如未切换，请查看“站点 → 状态与节点”页。',
  },
  'alarm.drOffline': { en: 'The DR site (node {node}) is offline', zh: '灾备站点（节点 {node}）离线' },
  'alarm.drOffline.next': {
    en: 'Calls are not affected, but a server room outage would not be covered. Check the DR site’s power and WAN link.',
    zh: '院内通话不受影响，但机房故障时将无法切换到灾备。请检查灾备站点的供电和线路。',
  },
  'alarm.noRedundancy': {
    en: 'Node {node} has no redundancy: its calls would drop if it failed',
    zh: '节点 {node} 单机运行，故障时通话将中断',
  },
  'alarm.noRedundancy.next': {
    en: 'Restore the partner node or the network between the nodes. See Nodes.',
    zh: '请恢复对端节点或节点间网络，详见“站点 → 状态与节点”页。',
  },
  'alarm.fenced': {
    en: 'Node {node} is fenced: the DR site is active',
    zh: '节点 {node} 已隔离：灾备站点已接管',
  },
  'alarm.fenced.next': {
    en: 'It is read-only and rejects external calls except emergency calls. Use the panel at the DR site.',
    zh: '该节点为只读，外线仅受理急救来电。请改用灾备站点的管理面板。',
  },
  'alarm.isolated': { en: 'Node {node} is isolated: no quorum', zh: '节点 {node} 孤岛运行：未获得仲裁确认' },
  'alarm.isolated.next': {
    en: 'It handles calls but is read-only. Restore the DR site or its WAN link, or request two-person approval under Nodes.',
    zh: '通话正常，但无法保存数据。请恢复灾备站点或其线路，或在“站点 → 状态与节点”页发起双人审批。',
  },
  'alarm.noQuorum': {
    en: 'No quorum: most nodes are offline and changes cannot be saved',
    zh: '多数节点离线，无法保存更改',
  },
  'alarm.storeUnavailable': {
    en: 'The database is down on most nodes: changes cannot be saved',
    zh: '多数节点的数据库无响应，无法保存更改',
  },
  'alarm.storeUnavailable.next': {
    en: 'Ask operations or a system administrator to restart rqlited under Nodes, and check its log if that fails. No call records, logins or approvals are lost.',
    zh: '请运维或系统管理员在“站点 → 状态与节点”页重启 rqlited，如仍未恢复请查看其日志。期间的通话、登录和审批记录不会丢失。',
  },
  'alarm.noQuorum.next': {
    en: 'Bring any offline node back to restore quorum. No call records, logins or approvals are lost.',
    zh: '恢复任一离线节点后即可保存。期间的通话、登录和审批记录不会丢失。',
  },
  'alarm.notReplicated': {
    en: 'Node {node} has no replica of its partner’s call state',
    zh: '节点 {node} 尚未同步对端节点的通话状态',
  },
  'alarm.notReplicated.next': {
    en: 'It resynchronises automatically. If this lasts over a minute, check the network between the nodes.',
    zh: '系统将自动同步。如持续超过 1 分钟，请检查节点间网络。',
  },
  'alarm.notHeld': {
    en: 'Replication from node {node} is unconfirmed: calls could drop if {node} failed',
    zh: '节点 {node} 的通话状态同步未获对端确认，故障时通话可能中断',
  },
  'alarm.notHeld.next': {
    en: 'Replication is retried automatically. If this lasts over a minute, check the network between the nodes.',
    zh: '系统将自动重试。如持续超过 1 分钟，请检查节点间网络。',
  },
  'alarm.heartbeatLost': {
    en: 'Node {node} receives no heartbeat, although its partner is online',
    zh: '节点 {node} 收不到心跳，但对端节点在线',
  },
  'alarm.heartbeatLost.next': {
    en: 'Calls are not affected. Allow VRRP (IP protocol 112) on the network between the nodes.',
    zh: '通话不受影响。请在节点间网络上放行 VRRP（IP 协议号 112）。',
  },
  'alarm.nodeStalling': {
    en: 'Node {node} stalls because {stallCause} (stalls in five minutes: {count}, the longest {longest} s)',
    zh: '节点 {node} 出现停顿：{stallCause}（5 分钟内停顿 {count} 次，最长 {longest} 秒）',
  },
  'alarm.nodeStalling.next': {
    en: '{stallRemedy} Once a stall has moved an address, a failed node is taken over only after 3 to 8 s, so that calls do not move back and forth. The alarm clears within five minutes of the last stall.',
    zh: '{stallRemedy}停顿导致切换后，为避免通话来回切换，节点故障需 3 至 8 秒才会被接管。告警在最后一次停顿后 5 分钟内自动消除。',
  },
  'stallCause.stolenCpu': { en: 'other virtual machines steal its CPU time', zh: 'CPU 时间被其他虚拟机抢占' },
  'stallCause.memory': { en: 'it is short of memory', zh: '内存不足' },
  'stallCause.busyCpu': { en: 'its own CPUs are overloaded', zh: '本机 CPU 过载' },
  'stallCause.paused': { en: 'the whole machine is being paused', zh: '整机被暂停' },
  'stallCause.unknown': { en: 'it is short of CPU or is being paused', zh: 'CPU 不足或整机被暂停' },
  'stallRemedy.stolenCpu': {
    en: 'Reserve CPU for this machine, or move other machines off its host.',
    zh: '请为该虚拟机预留 CPU，或迁走宿主机上的其他虚拟机。',
  },
  'stallRemedy.memory': {
    en: 'Give this machine more memory, and turn off memory ballooning.',
    zh: '请为该主机增加内存，并关闭内存气球回收。',
  },
  'stallRemedy.busyCpu': {
    en: 'Give this machine more CPUs, or stop other work on it.',
    zh: '请为该主机增加 CPU，或停止其上的其他任务。',
  },
  'stallRemedy.paused': {
    en: 'Stop snapshots and live migrations of this machine, and reserve CPU for it.',
    zh: '请停止对该虚拟机的快照和在线迁移，并为其预留 CPU。',
  },
  'alarm.clockSkew': {
    en: 'The clocks on nodes {node} and {from} differ by {seconds} s',
    zh: '节点 {node} 与节点 {from} 的时钟相差 {seconds} 秒',
  },
  'alarm.clockSkew.next': {
    en: 'Calls are not affected, but manual switchover is blocked and further drift will break logins. Check the time servers of both nodes under Settings → Network.',
    zh: '通话不受影响，但无法手动切换虚拟IP，偏差继续增大将导致无法登录。请在“设置 → 网络”中检查两个节点的时间服务器。',
  },
  'alarm.routingRefused': {
    en: 'Node {node} rejected routing version {version} and is using older rules',
    zh: '节点 {node} 无法加载路由版本 {version}，仍在使用旧规则',
  },
  'alarm.routingRefused.next': {
    en: 'Roll back under Routing, or give all nodes the same site and telephony config files.',
    zh: '请在“设置 → 路由”页回滚，或确保各节点的站点和话务配置文件一致。',
  },
  'alarm.addressFailedOver': {
    en: 'The service address of node {homeNodeId} is running on node {holder}',
    zh: '节点 {homeNodeId} 的虚拟IP当前在节点 {holder}，尚未回切',
  },
  'alarm.addressFailedOver.next': {
    en: 'After a failure, it returns by itself once both nodes have been healthy for some minutes, unless automatic failback is off. Operations or a system administrator can also fail it back under Nodes.',
    zh: '故障切换后，两个节点持续正常数分钟即自动回切（关闭自动回切时除外）。运维或系统管理员也可在“站点 → 状态与节点”页手动回切。',
  },
  'alarm.takenOver': {
    en: 'Service failed over from node {from} to {to} in {seconds} s. Calls preserved: {kept}, dropped: {lost}',
    zh: '业务已从节点 {from} 切换到节点 {to}，耗时 {seconds} 秒：{kept} 路通话未中断，{lost} 路中断',
  },
  'alarm.takenOver.next': {
    en: 'Check under Nodes that node {from} has recovered. If calls were dropped, check that their callers have been called back. This alarm lasts at most 15 minutes.',
    zh: '请在“站点 → 状态与节点”页确认节点 {from} 是否已恢复。如有通话中断，请确认已回拨来电者。此告警最多保留 15 分钟。',
  },
  'alarm.witnessOffline': { en: 'Witness {node} is offline', zh: '仲裁节点 {node} 离线' },
  'alarm.witnessOffline.next': {
    en: 'Calls are not affected. Restore the witness or its link soon: if another node fails, changes cannot be saved.',
    zh: '通话不受影响。请尽快恢复该节点或其线路，否则再有节点故障时将无法保存更改。',
  },
  'alarm.calls.recorderUnreachable': {
    en: 'Call control on node {node} cannot reach its recorder; calls are not being recorded',
    zh: '节点 {node} 的呼叫控制无法连接录音服务，通话未被录音',
  },
  'alarm.calls.recorderUnreachable.next': {
    en: 'Calls continue. Check the wardline-recorder service on that node, or drain the node.',
    zh: '通话不受影响。请检查该节点的 wardline-recorder 服务，或对该节点暂停接入。',
  },
  'alarm.calls.callbacksFull': {
    en: '{detail} or more callbacks are waiting, so node {node} offers callers no more',
    zh: '待回拨来电已达 {detail} 个，节点 {node} 暂停向来电者提供回拨',
  },
  'alarm.calls.callbacksFull.next': {
    en: 'Callers can still wait or leave a message, and emergencies are not affected. Staff more seats, and check Tasks.',
    zh: '来电者仍可排队或留言，急救来电不受影响。请增加坐席，并查看“任务”页。',
  },
  'alarm.calls.emergencyUnanswered': {
    en: 'Nobody answered an emergency call on node {node}',
    zh: '节点 {node} 上有急救来电无人接听',
  },
  'alarm.calls.emergencyUnanswered.next': {
    en: 'Get someone to an emergency phone now.',
    zh: '请立即安排人员到急救话机接听。',
  },
  'alarm.calls.emergencyHeld': {
    en: 'An emergency caller on node {node} has been on hold for over a minute',
    zh: '节点 {node} 上有急救来电被保持超过一分钟',
  },
  'alarm.calls.emergencyHeld.next': {
    en: 'Find the call in the console, and ask its agent to return to the caller.',
    zh: '请在监控台找到该通话，并提醒坐席恢复通话。',
  },
  'alarm.calls.externalLoops': {
    en: 'The external emergency number ({detail}) is forwarded back to the hospital, so emergencies do not reach it',
    zh: '外部急救号码（{detail}）被呼叫转移回本院，急救来电无法接通该号码',
  },
  'alarm.calls.externalLoops.next': {
    en: 'Have its call forwarding switched off, also for busy and unanswered calls, or enter another number on the Phones page. Then select Test the duty mobile on the Trunks page.',
    zh: '请关闭该号码的呼叫转移（包括遇忙和无应答转移），或在“话机”页改填其他号码，然后在“中继”页点击“测试值班手机”。',
  },
  'alarm.calls.externalMayLoop': {
    en: 'The external emergency number ({detail}) may be forwarded back to the hospital: an incoming call began and ended with a call to it',
    zh: '外部急救号码（{detail}）可能被呼叫转移回本院：有一通来电与呼往该号码的电话同时开始、同时结束',
  },
  'alarm.calls.externalMayLoop.next': {
    en: 'Select Test the duty mobile on the Trunks page. The alarm ends when a person accepts a call there.',
    zh: '请在“中继”页点击“测试值班手机”。值班人员接听并确认后，告警解除。',
  },
  'alarm.calls.forwardLoops': {
    en: 'A call that Wardline made or passed on was forwarded back to the hospital by the number {detail}',
    zh: '系统呼出或转接的电话被号码 {detail} 呼叫转移回本院',
  },
  'alarm.calls.forwardLoops.next': {
    en: 'If it is an after-hours or ward number, have its call forwarding switched off. If it is a patient’s, reach the patient in another way. The alarm ends after a day.',
    zh: '若是非工作时间号码或病区号码，请关闭其呼叫转移；若是患者号码，请通过其他方式联系患者。告警一天后自动解除。',
  },
  'alarm.calls.notRecorded': {
    en: 'Calls on node {node} should be recorded, but no audio is being stored',
    zh: '节点 {node} 上有通话应当录音，但未保存任何音频',
  },
  'alarm.calls.notRecorded.next': {
    en: 'Calls continue. Check the other recorder alarms, the free disk space and the rtpengine log on that node.',
    zh: '通话不受影响。请检查该节点的其他录音告警、磁盘剩余空间和 rtpengine 日志。',
  },
  'alarm.calls.ivrFlowBroken': {
    en: 'An IVR flow on node {node} is missing, or lacks a prompt or department',
    zh: '节点 {node} 上的 IVR 流程不存在，或缺少提示音或科室',
  },
  'alarm.calls.ivrFlowBroken.next': {
    en: 'The affected callers are queued for an agent. Correct and activate the flow, or remove it from the number.',
    zh: '相关来电将转人工排队。请修正并启用该流程，或在号码规则中取消该流程。',
  },
  'alarm.calls.recordingMissing': {
    en: 'Recordings of calls on node {node} in the last 24 hours are missing or incomplete',
    zh: '节点 {node} 在过去 24 小时内有通话的录音缺失或不完整',
  },
  'alarm.calls.recordingMissing.next': {
    en: 'Check the other recording alarms and the load of the node, and tell the compliance officer. The log of call control lists every affected call.',
    zh: '请检查该节点的其他录音告警和负载，并通知合规专员。呼叫控制日志列出了所有受影响的通话。',
  },
  'alarm.calls.noticeFailed': {
    en: 'The recording notice cannot be played on node {node}; the affected calls are not recorded',
    zh: '节点 {node} 无法播放录音提示，相关通话未被录音',
  },
  'alarm.calls.noticeFailed.next': {
    en: 'Calls continue. Check the recording notice under Settings → Prompts and the call control log.',
    zh: '通话不受影响。请在提示音页面检查录音提示，并查看呼叫控制日志。',
  },
  'alarm.recorder.unreachable': {
    en: 'The recorder on node {node} is not responding: its calls may not be recorded',
    zh: '节点 {node} 的录音服务无响应，该节点的通话可能未被录音',
  },
  'alarm.recorder.unreachable.next': {
    en: 'Calls continue. Check the wardline-recorder service on that node, its log and its cluster certificate.',
    zh: '通话不受影响。请检查该节点的 wardline-recorder 服务、日志和集群证书。',
  },
  'alarm.vault.unreachable': {
    en: 'Key vault {node} is not responding: it cannot serve playback',
    zh: '密钥库 {node} 无响应，无法通过它回放录音',
  },
  'alarm.vault.unreachable.next': {
    en: 'Recording continues. Check the vault host, its wardline-vault service and its cluster certificate.',
    zh: '录音不受影响。请检查密钥库主机、wardline-vault 服务和集群证书。',
  },
  'alarm.clusterCertificateMissing': {
    en: 'The panel on node {node} has no cluster certificate: it cannot reach the store, the recorders and the key vaults',
    zh: '节点 {node} 的管理面板缺少集群证书，无法连接数据库、录音服务和密钥库',
  },
  'alarm.clusterCertificateMissing.next': {
    en: 'Choose Maintenance → Apply the configuration again at the machine’s console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '请在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.clusterCertificateExpiring': {
    en: 'The cluster certificate of the panel on node {node} expires in {days} days',
    zh: '节点 {node} 管理面板的集群证书将在 {days} 天后过期',
  },
  'alarm.clusterCertificateExpiring.next': {
    en: 'Automatic renewal has not happened. Check the machine’s clock and its link to the nodes, then choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '证书未能自动续期，请检查该主机的时钟及其与各节点的连接。然后在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.dataKeyMissing': {
    en: 'Node {node} has no site data key: it cannot show callers’ numbers',
    zh: '节点 {node} 缺少站点数据密钥，无法显示来电号码',
  },
  'alarm.dataKeyMissing.next': {
    en: 'Calls are not affected. Choose Maintenance → Apply the configuration again at the machine’s console. If the site was installed by hand, use “wardline ca issue”.',
    zh: '通话不受影响。请在该主机的控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请使用“wardline ca issue”。',
  },
  'alarm.dataKeyWrong': {
    en: 'The store has data encrypted with key {keys}, which node {node} does not have',
    zh: '数据库中有用密钥 {keys} 加密的数据，但节点 {node} 没有该密钥',
  },
  'alarm.dataKeyWrong.next': {
    en: 'Calls are not affected. Do not delete any key: put all of them into the data-key files of every node, one per line, and restart the services.',
    zh: '通话不受影响。请勿删除任何密钥：将所有密钥逐行写入各节点的 data-key 文件后重启服务。',
  },
  'alarm.daemonDown': { en: '{daemon} on node {node} is down', zh: '节点 {node} 的 {daemon} 服务已停止' },
  'alarm.daemonDown.next': {
    en: 'It restarts automatically, unless the disk is full. See Nodes for details.',
    zh: '除非磁盘已满，服务将自动重启。详见“站点 → 状态与节点”页。',
  },
  'alarm.trunkDown': {
    en: 'Trunk {trunk} is unreachable (nodes: {nodes})',
    zh: '中继 {trunk} 不可达（节点 {nodes}）',
  },
  'alarm.trunkDown.next': {
    en: 'Calls use the remaining trunks. If another node reaches this trunk, check the network of the affected node. Otherwise contact the carrier.',
    zh: '通话将改走其他中继。如其他节点可以连通该中继，请检查受影响节点的网络；否则请联系运营商。',
  },
  'alarm.phoneMediaBlocked': {
    en: 'Seat {party} cannot be heard: the firewall of node {node} drops audio from {address}',
    zh: '坐席 {party} 单通：节点 {node} 的防火墙丢弃了来自 {address} 的语音',
  },
  'alarm.phoneMediaBlocked.next': {
    en: 'If {address} is this phone or its NAT router, add its network under Phones > Networks and policy. Otherwise report the address to the security administrator.',
    zh: '如 {address} 是该话机或其 NAT 路由器，请在“话机 > 网络与策略”中添加其网段；否则请将该地址报告安全管理员。',
  },
  'alarm.trunkMediaBlocked': {
    en: 'Calls on trunk {party} cannot be heard: the firewall of node {node} drops audio from {address}',
    zh: '中继 {party} 单通：节点 {node} 的防火墙丢弃了来自 {address} 的语音',
  },
  'alarm.trunkMediaBlocked.next': {
    en: "If the carrier confirms that {address} is its media gateway, add it to the trunk's media addresses under Settings → Trunks.",
    zh: '如运营商确认 {address} 是其媒体网关，请在“设置 → 中继”页将其加入该中继的媒体地址。',
  },
  'alarm.mediaSourceMismatch': {
    en: '{party} cannot be heard on node {node}: audio comes from {source}, but its SDP gives {expected}',
    zh: '{party} 在节点 {node} 上单通：语音来自 {source}，与 SDP 中的 {expected} 不符',
  },
  'alarm.mediaSourceMismatch.next': {
    en: 'If {address} belongs to this phone or carrier, enable symmetric RTP there, or add {expectedAddress} to the unpinned networks under Phones > Networks and policy. Otherwise report the address to the security administrator.',
    zh: '如 {address} 属于该话机或运营商，请在对端启用对称 RTP，或在“话机 > 网络与策略”中将 {expectedAddress} 加入不校验源地址的网段；否则请将该地址报告安全管理员。',
  },
  'alarm.mediaSourceChanged': {
    en: '{party} cannot be heard on node {node}: audio comes from {source}, but the call is locked to {expected}',
    zh: '{party} 在节点 {node} 上单通：语音来自 {source}，但通话已锁定到 {expected}',
  },
  'alarm.mediaSourceChanged.next': {
    en: "Hold and resume the call. If both addresses are the same NAT router, enable RTP keep-alives on the phone or raise the router's UDP timeout. If {expectedAddress} is unknown, it may be listening to the call: tell the security administrator.",
    zh: '请保持通话后再恢复。如两个地址是同一台 NAT 路由器，请在话机上启用 RTP 保活或延长路由器的 UDP 超时；如 {expectedAddress} 来源不明，通话可能正被窃听，请通知安全管理员。',
  },
  'alarm.trunkFull': {
    en: 'Trunk {trunk} has no free channels for non-emergency calls',
    zh: '中继 {trunk} 并发已满，普通来电无法呼入',
  },
  'alarm.trunkFull.next': {
    en: 'Non-emergency callers hear a busy tone. Emergency calls are accepted while the carrier has capacity. Check the console for the source of the traffic, and ask the carrier for more channels.',
    zh: '普通来电将听到忙音；只要运营商仍有空闲线路，急救来电即可呼入。请在监控台查看线路占用情况，并联系运营商扩容。',
  },
  'alarm.calls.tieUnencrypted': {
    en: 'Node {node} has passed an emergency to another node without encryption',
    zh: '节点 {node} 向其他节点转送急救来电时未能加密',
  },
  'alarm.calls.tieUnencrypted.next': {
    en: 'Allow SIP over TLS (TCP 5061 by default) between the VIPs of both sites, and upgrade all nodes. The alarm clears after a day.',
    zh: '请在两个站点的虚拟IP之间放通 SIP over TLS（默认 TCP 5061），并升级所有节点。告警在一天后消除。',
  },
  'alarm.linePortUnusable': {
    en: 'Node {node} cannot use port {port} for the dedicated line {address}',
    zh: '节点 {node} 无法将网口 {port} 用于专线 {address}',
  },
  'alarm.linePortUnusable.next': {
    en: 'The port does not exist, belongs to a bond or has another address, or the VLAN or the address is already in use. Look up a free port under Settings → Network and enter it in the trunk, or disconnect the device that has the address.',
    zh: '该网口不存在、属于聚合口或已有其他地址，或者 VLAN、专线地址已被占用。请在“设置 → 网络”中查找空闲网口并填入中继设置，或断开占用该地址的设备。',
  },
  'alarm.lineCableDown': {
    en: 'Node {node} does not reach the carrier on port {port} (dedicated line {address})',
    zh: '节点 {node} 的网口 {port} 与运营商不通（专线 {address}）',
  },
  'alarm.lineCableDown.next': {
    en: "Check the cable, and the port and VLAN at the switch. Until then, calls on this line depend on the partner's cable, so do not restart the partner.",
    zh: '请检查网线以及交换机的端口和 VLAN。修复前该专线的通话依赖另一节点的网线，请勿重启另一节点。',
  },
  'alarm.trunkUntrusted': {
    en: 'Trunk {trunk} has an untrusted certificate: outbound calls fail (nodes: {nodes})',
    zh: '中继 {trunk} 的证书不受信任，无法呼出（节点 {nodes}）',
  },
  'alarm.trunkUntrusted.next': {
    en: 'The certificate may have expired; contact the carrier. If the carrier uses a private CA, upload its certificate under Settings → Host name and certificates.',
    zh: '证书可能已过期，请联系运营商。如运营商使用私有 CA，请在“设置 → 主机名和证书”页上传其证书。',
  },
  'alarm.allTrunksDown': {
    en: 'All trunks are down ({trunks}): no external calls in or out',
    zh: '所有中继均不可达（{trunks}），外线无法呼入呼出',
  },
  'alarm.allTrunksDown.next': {
    en: 'Contact the carrier now and check the network uplink. Internal calls still work.',
    zh: '请立即联系运营商并检查出口网络。院内通话不受影响。',
  },
  'alarm.trunkUnregistered': {
    en: 'Trunk {trunk} failed to register the service address of node {homeNodeId} ({status})',
    zh: '节点 {homeNodeId} 的虚拟IP在中继 {trunk} 上注册失败（{status}）',
  },
  'alarm.trunkUnregistered.next': {
    en: 'This address receives no calls from the trunk. For 401 or 403, check the trunk’s username and password file, then restart the calls service under Nodes. For 408, check the network. Otherwise contact the carrier.',
    zh: '该中继无法呼入此地址。401 或 403：请检查中继的用户名和密码文件，然后在“站点 → 状态与节点”页重启 calls；408：请检查网络；其他错误请联系运营商。',
  },
  'alarm.testCallFails': {
    en: 'Test calls to {number} on trunk {trunk} are failing',
    zh: '经中继 {trunk} 拨测 {number} 失败',
  },
  'alarm.testCallFails.next': {
    en: 'Emergency calls may not get through on this trunk. See the result under Trunks. If it is “Not sent”, check the media relay and the partner node. Otherwise contact the carrier.',
    zh: '急救来电可能无法经此中继呼入。请在“设置 → 中继”页查看拨测结果。若为“未发出”，请检查媒体转发服务和对端节点；否则请联系运营商。',
  },
  'alarm.testsOverdue': {
    en: 'Scheduled test calls to the emergency numbers have stopped',
    zh: '急救号码定时拨测已停止',
  },
  'alarm.testsOverdue.next': {
    en: 'The admin service on the node holding the first service address places these calls. Ask operations or a system administrator to restart it under Nodes, then run a test under Trunks.',
    zh: '拨测由第一个虚拟IP所在节点的管理服务发起。请运维或系统管理员在“站点 → 状态与节点”页重启该节点的 admin，并在“设置 → 中继”页手动拨测。',
  },
  'alarm.overloaded': {
    en: 'Node {node} is overloaded: some calls go to the other node; emergency calls are accepted',
    zh: '节点 {node} 过载：部分普通来电转至另一节点，急救来电照常接入',
  },
  'alarm.overloaded.next': {
    en: 'If this lasts several minutes, check the console for the source of the traffic and make sure the other node is healthy.',
    zh: '如持续数分钟，请在监控台查看话务来源，并确认另一节点运行正常。',
  },
  'alarm.draining': {
    en: 'Node {node} is draining',
    zh: '节点 {node} 已暂停接入',
  },
  'alarm.draining.next': {
    en: 'It takes only emergency calls, unless its partner is draining too. After maintenance, operations or a system administrator can resume calls under Nodes.',
    zh: '该节点仅受理急救来电；若对端也已暂停，则两者都照常接入。维护完成后，请运维或系统管理员在“站点 → 状态与节点”页恢复接入。',
  },
  'alarm.storeBehind': {
    en: 'Records from node {node} have not reached the database for over a minute',
    zh: '节点 {node} 的记录超过 1 分钟未入库',
  },
  'alarm.storeBehind.next': {
    en: 'They are buffered safely on the node’s disk. Check that a majority of nodes is online.',
    zh: '记录已暂存在该节点的磁盘上，不会丢失。请确认多数节点在线。',
  },
  'alarm.diskFull': {
    en: 'The disk on node {node} is {percent}% full',
    zh: '节点 {node} 的磁盘使用率达 {percent}%',
  },
  'alarm.diskFull.next': {
    en: 'Calls are not affected, but recordings need space, and the node’s database stops when the disk is almost full. Free up space or install a larger disk.',
    zh: '通话不受影响，但录音需要空间，且磁盘将满时该节点的数据库会停止。请清理磁盘或扩容。',
  },
  'alarm.panelOverloaded': {
    en: 'The panel on node {node} is overloaded and is postponing requests',
    zh: '节点 {node} 的管理面板过载，部分请求被推迟',
  },
  'alarm.panelOverloaded.next': {
    en: 'Calls and emergencies are not affected by this. Check the CPU load on the Nodes page, put off exports and broadcasts, and compare the node with the sizing guide.',
    zh: '通话和急救不会被推迟。请在“节点”页面检查 CPU 负载，暂缓导出和群发，并对照容量规划指南检查节点配置。',
  },
  'alarm.certificateExpiring': {
    en: 'The {of} certificate on node {node} expires in {days} days',
    zh: '节点 {node} 的证书（{of}）将在 {days} 天后到期',
  },
  'alarm.certificateExpiring.next': {
    en: 'Upload a new certificate under Settings → Host name and certificates. After expiry, browsers show warnings, or TLS phones and trunks cannot connect.',
    zh: '请在“设置 → 主机名和证书”页上传新证书。到期后浏览器将提示不安全，或加密话机和中继无法连接。',
  },
  'alarm.unknown': {
    en: 'Unknown alarm from a newer version: {code}',
    zh: '来自新版本节点的未知告警：{code}',
  },
  'alarm.unknown.next': { en: 'Reload the page to see the details.', zh: '请刷新页面查看详情。' },

  'certificateOf.panel': { en: 'panel', zh: '管理面板' },
  'certificateOf.phones': { en: 'SIP TLS', zh: 'SIP TLS' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
