/** Texts for nodes, their services and service addresses. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'node.calls': { en: 'Calls: {count}', zh: '{count} 路通话' },
  'node.opened': { en: '{count} opened here since startup', zh: '启动以来本节点新建 {count} 路' },
  'node.daemons': { en: 'Services: {up}/{all} up', zh: '服务 {up}/{all} 正常' },
  'node.holds': { en: 'Service addresses', zh: '虚拟IP' },
  'node.holdsNone': { en: 'no address', zh: '无虚拟IP' },
  'node.seen': { en: 'last seen {time}', zh: '最后在线时间 {time}' },
  'node.reconnecting': {
    en: 'The connection was interrupted. This page will reconnect and show the result.',
    zh: '连接已中断，本页面将自动重连并显示结果。',
  },
  'node.noBacklog': { en: 'all records saved', zh: '记录已全部入库' },
  'node.backlog': {
    en: 'unsaved records: {count} (oldest {age})',
    zh: '{count} 条记录待入库（最长积压 {age}）',
  },
  'node.disk': { en: 'disk {percent}% used, {free} GB free', zh: '磁盘已用 {percent}%，剩余 {free} GB' },
  'node.certificate.panel': { en: 'panel certificate expires {date}', zh: '管理面板证书有效期至 {date}' },
  'node.certificate.phones': { en: 'SIP TLS certificate expires {date}', zh: 'SIP TLS 证书有效期至 {date}' },

  'nodeState.fresh': { en: 'Online', zh: '在线' },
  'nodeState.stale': { en: 'Node service not reporting', zh: '节点服务停止上报' },
  'nodeState.absent': { en: 'No status yet', zh: '尚未上报状态' },
  'nodeState.noPanel': { en: 'Running; admin service not responding', zh: '运行中，管理服务无响应' },
  'nodeState.silent': { en: 'Offline', zh: '离线' },
  'nodeState.voter': { en: 'Quorum vote only', zh: '仅参与仲裁' },

  'reconciled.title': { en: 'Consistency check', zh: '一致性检查' },
  'reconciled.relay': { en: 'media sessions', zh: '媒体会话' },
  'reconciled.replicas': { en: 'partner replicas', zh: '对端副本' },
  'reconciled.dialogs': { en: 'SIP dialogs', zh: 'SIP 会话' },
  'reconciled.seats': { en: 'agent phones', zh: '坐席话机' },
  'reconciled.notYet': { en: 'pending', zh: '未检查' },
  'reconciled.fine': { en: 'OK', zh: '正常' },
  'reconciled.wrong': { en: '{count} inconsistent', zh: '{count} 项不一致' },
  'reconciled.repaired': { en: '{count} repaired', zh: '已自动修复 {count} 项' },

  'daemon.name': { en: 'Service', zh: '服务' },
  'daemon.state': { en: 'Status', zh: '状态' },

  'daemonState.up': { en: 'Running', zh: '运行中' },
  'daemonState.starting': { en: 'Starting', zh: '启动中' },
  'daemonState.down': { en: 'Down', zh: '已停止' },

  'daemonRole.redis-own': { en: 'Live call state', zh: '本节点通话状态' },
  'daemonRole.redis-partner': { en: 'Partner state replica', zh: '对端通话状态副本' },
  'daemonRole.rqlited': { en: 'Database', zh: '数据库' },
  'daemonRole.rtpengine': { en: 'Media relay', zh: '媒体转发' },
  'daemonRole.calls': { en: 'Call control', zh: '呼叫控制' },
  'daemonRole.sip-engine': { en: 'SIP signalling', zh: 'SIP 信令' },
  'daemonRole.public': { en: 'Public listener for web chat and surveys', zh: '在线咨询与问卷的公网服务' },
  'daemonRole.business': { en: 'HIS interfaces and self-service', zh: 'HIS 接口与自助服务' },
  'daemonRole.recorder': { en: 'Call recorder', zh: '通话录音' },
  'daemonRole.vault': { en: 'Key vault', zh: '密钥库' },
  'daemonRole.admin': { en: 'Admin panel', zh: '管理面板' },
  'daemonRole.node': { en: 'Node monitor', zh: '节点监控' },
  'daemonRole.keepalived': { en: 'VIP failover', zh: '虚拟IP切换' },

  'daemonDetail.partnerFollows': { en: 'Replicating to partner', zh: '正在向对端节点同步' },
  'daemonDetail.noReplica': { en: 'No replica connected', zh: '无副本连接' },
  'daemonDetail.inSync': { en: 'In sync with {of}', zh: '已与 {of} 同步' },
  'daemonDetail.cannotReach': {
    en: 'Cannot reach {of}; keeping last data',
    zh: '无法连接 {of}，保留现有数据',
  },
  'daemonDetail.answers': { en: 'Responding', zh: '响应正常' },
  'daemonDetail.runs': { en: 'Process running', zh: '进程运行中' },
  'daemonDetail.gone': { en: 'Process exited', zh: '进程已退出' },
  'daemonDetail.leader': { en: 'Leader', zh: '主节点' },
  'daemonDetail.follows': { en: 'Follower (leader: {of})', zh: '从节点（主节点为 {of}）' },
  'daemonDetail.noLeader': { en: 'Electing a leader', zh: '正在选举主节点' },
  'daemonDetail.behind': { en: 'Catching up', zh: '正在追赶同步' },

  'loss.title': { en: 'If this node fails now', zh: '若此节点现在故障' },
  'loss.already': {
    en: 'This node is already offline.',
    zh: '此节点已离线。',
  },
  'loss.addresses': {
    en: '{addresses} would fail over to node {node} immediately.',
    zh: '{addresses} 将立即切换到节点 {node}。',
  },
  'loss.noAddress': {
    en: 'It holds no service address, so no failover is needed.',
    zh: '此节点未持有虚拟IP，无需切换。',
  },
  'loss.callsMove': {
    en: 'Active calls ({count}) would continue on node {node}.',
    zh: '{count} 路通话将由节点 {node} 接管，不会中断。',
  },
  'loss.callsLost': {
    en: 'Active calls ({count}) would drop: the partner’s replica is out of sync.',
    zh: '{count} 路通话将中断：对端节点的副本未同步。',
  },
  'loss.callsSilent': {
    en: 'Active calls ({count}) would move to node {node} without audio: its media relay is down.',
    zh: '{count} 路通话将切换到节点 {node}，但没有声音：该节点的媒体转发服务异常。',
  },
  'loss.callsUnanswered': {
    en: 'Active calls ({count}) would be stuck on node {node}: its SIP engine is down, so phones could not dial or hang up.',
    zh: '{count} 路通话将滞留在节点 {node}：该节点的 SIP 引擎已停止，无法拨号或挂机。',
  },
  'loss.noPartner': {
    en: 'Active calls ({count}) would drop: no partner is available to take over.',
    zh: '没有可接管的对端节点，{count} 路通话将中断。',
  },
  'loss.partnerBusy': {
    en: 'Node {node} is already overloaded and would reject many new calls.',
    zh: '节点 {node} 已过载，大量普通来电将被拒绝。',
  },
  'loss.partnerDraining': {
    en: 'Node {node} is draining and accepts emergency calls only.',
    zh: '节点 {node} 已暂停接入，仅受理急救来电。',
  },
  'loss.partnerIsolated': {
    en: 'Node {node} is isolated or fenced: it could not save changes or register with carriers.',
    zh: '节点 {node} 处于孤岛运行或隔离状态，无法保存更改，也不会向运营商注册。',
  },
  'loss.quorumKept': {
    en: 'Quorum would hold ({left} of {all} votes): changes could still be saved.',
    zh: '剩余 {left}/{all} 个投票节点，满足多数派，仍可保存更改。',
  },
  'loss.quorumLost': {
    en: 'Quorum would be lost ({left} of {all} votes): changes could not be saved.',
    zh: '仅剩 {left}/{all} 个投票节点，不足多数派，将无法保存更改。',
  },

  'drain.start': { en: 'Drain', zh: '暂停接入' },
  'drain.stop': { en: 'Resume calls', zh: '恢复接入' },
  'drain.sure': { en: 'Drain node {node}?', zh: '确定暂停节点 {node} 接入新来电？' },
  'drain.effect.diverted': {
    en: 'New calls go to node {node}. Active calls continue, and emergency calls are still accepted.',
    zh: '新来电将转到节点 {node}；现有通话和急救来电不受影响。',
  },
  'drain.effect.alone': {
    en: 'This is the only node: the hospital would reject all new calls except emergency calls.',
    zh: '这是唯一的节点：除急救来电外，全院的新来电都将被拒绝。',
  },
  'drain.effect.partnerOffline': {
    en: 'Node {node} is offline, so this node would continue to accept calls until it is back. Do not start maintenance.',
    zh: '节点 {node} 已离线，在其恢复之前本节点仍会接入新来电。请勿开始维护。',
  },
  'drain.effect.partnerDraining': {
    en: 'Node {node} is already drained. With both drained, both would accept calls again. Resume calls on node {node} first.',
    zh: '节点 {node} 已暂停接入。两个节点都暂停时，两者都会重新接入来电。请先对节点 {node} 恢复接入。',
  },
  'drain.effect.partnerFaulty': {
    en: 'Node {node} is not known to be working: new calls may fail, except emergency calls. Repair it first.',
    zh: '无法确认节点 {node} 工作正常：除急救来电外，新来电可能无法接通。请先修复该节点。',
  },
  'drain.effect.partnerNoAddress': {
    en: 'Node {node} holds no service address: the hospital would reject all new calls except emergency calls. Move an address to it first.',
    zh: '节点 {node} 未持有虚拟IP：除急救来电外，全院的新来电都将被拒绝。请先将虚拟IP切换到该节点。',
  },
  'drain.done': { en: 'Node updated', zh: '操作成功' },

  'restart.choose': { en: 'Restart service', zh: '重启服务' },
  'restart.start': { en: 'Restart', zh: '重启' },
  'restart.sure': { en: 'Restart {service} on node {node}?', zh: '确定重启节点 {node} 的 {service}？' },
  'restart.effect.calls': {
    en: 'Active calls continue and queued callers keep their position. This node connects no new calls for about 2 seconds; emergency calls go through the partner.',
    zh: '现有通话不受影响，排队位置保留。约 2 秒内本节点不接通新来电，急救来电由对端节点接入。',
  },
  'restart.effect.callsAlone': {
    en: 'Active calls continue and queued callers keep their position. No partner is available: for about 2 seconds no new call is connected, and emergency calls go to the external number.',
    zh: '现有通话不受影响，排队位置保留。当前没有可用的对端节点：约 2 秒内无法接通新来电，急救来电将转至外部号码。',
  },
  'restart.effect.sip-engine': {
    en: 'Active calls continue. Phones on this node cannot dial or hang up for about 2 seconds.',
    zh: '现有通话不受影响。约 2 秒内本节点的话机无法拨号或挂机。',
  },
  'restart.effect.public': {
    en: 'Calls continue. Web chats reconnect within seconds, and no message is lost.',
    zh: '通话不受影响。在线咨询将在数秒内重新连接，消息不会丢失。',
  },
  'restart.effect.business': {
    en: 'Calls continue. For a few seconds the IVR offers an agent instead of self-service.',
    zh: '通话不受影响。数秒内 IVR 自助服务不可用，来电将转人工。',
  },
  'restart.effect.recorder': {
    en: 'Active calls continue. Their recordings get a gap of a few seconds.',
    zh: '现有通话不受影响，其录音将出现数秒的缺口。',
  },
  'restart.effect.rtpengine': {
    en: 'Calls on this node lose audio for about 1 second, then continue.',
    zh: '本节点的通话将静音约 1 秒，随后自动恢复。',
  },
  'restart.effect.redis-own': {
    en: 'Active calls continue. For a few seconds, until replication resumes, the partner cannot take over this node’s calls.',
    zh: '现有通话不受影响。同步恢复前（数秒），对端节点无法接管本节点的通话。',
  },
  'restart.effect.redis-partner': {
    en: 'Active calls continue. For a few seconds, until the replica is in sync, this node cannot take over the partner’s calls.',
    zh: '现有通话不受影响。副本同步完成前（数秒），本节点无法接管对端节点的通话。',
  },
  'restart.effect.rqlited': {
    en: 'Active calls continue. Settings cannot be saved for a few seconds. No call records are lost.',
    zh: '现有通话不受影响。数秒内无法修改配置；记录暂存本地，不会丢失。',
  },
  'restart.effect.admin': {
    en: 'Active calls continue. The panel on this node is unavailable for a few seconds; open pages reconnect automatically.',
    zh: '现有通话不受影响。本节点的管理面板将中断数秒，页面会自动重连。',
  },
  'restart.done': { en: 'Restarting {service}', zh: '{service} 正在重启' },

  'isolated.title': { en: 'Isolated: no quorum', zh: '孤岛运行' },
  'isolated.text': {
    en: 'This node has no confirmation that the DR site is on standby. It still handles calls, including emergency calls. Call records are buffered on disk, settings are read-only, and trunks that require registration receive no calls.',
    zh: '本节点无法确认灾备站点处于待命状态。急救和普通来电照常接听；通话记录暂存本地磁盘，配置无法保存，注册型中继无法呼入。',
  },
  'isolated.ask': { en: 'Confirm DR site is inactive', zh: '确认灾备站点未接管' },
  'isolated.why': { en: 'How did you verify this?', zh: '确认依据' },
  'isolated.requested': {
    en: 'Request submitted. A second user must approve it under Approvals.',
    zh: '申请已提交，需由另一名用户在“审批”页批准。',
  },

  'fenced.title': { en: 'Fenced: the DR site is active', zh: '已隔离：灾备站点已接管' },
  'fenced.text': {
    en: 'Active calls continue, and emergency and internal calls are accepted. Other calls are rejected so that the carrier sends them to the DR site. This node is read-only. Fencing can be lifted by two-person approval, but only while the DR site is unreachable.',
    zh: '现有通话、急救来电和分机呼叫不受影响；其他来电将被拒绝，由运营商转送灾备站点。本节点为只读。仅当灾备站点无法连接时，才可经双人审批解除隔离。',
  },

  'move.switchOver': { en: 'Switch over', zh: '切换' },
  'move.failBack': { en: 'Fail back', zh: '回切' },
  'move.sure': { en: 'Move this service address to node {node}?', zh: '确定将此虚拟IP切换到节点 {node}？' },
  'move.effect.seamless': {
    en: 'Active calls continue without packet loss.',
    zh: '计划内切换不丢包，通话不中断。',
  },
  'move.effect.partnerDraining': {
    en: 'Active calls continue, but node {node} is drained: it would reject new calls to this address, except emergency calls.',
    zh: '通话不中断，但节点 {node} 已暂停接入：除急救来电外，呼叫此地址的新来电将被拒绝。',
  },
  'move.effect.notReady': { en: 'Node {node} cannot take calls now.', zh: '节点 {node} 目前无法接管通话。' },
  'move.done': { en: 'The service address is on node {node}', zh: '虚拟IP已切换到节点 {node}' },

  'address.title': { en: 'Service addresses (VIPs)', zh: '虚拟IP' },
  'address.address': { en: 'Address', zh: '地址' },
  'address.homeNodeId': { en: 'Home node', zh: '归属节点' },
  'address.holder': { en: 'Active node', zh: '当前节点' },
  'address.generation': { en: 'Generation', zh: '切换序号' },

  'takeover.title': { en: 'Recent takeovers', zh: '最近切换记录' },
  'takeover.none': { en: 'No takeovers yet', zh: '暂无切换记录' },
  'takeover.way': { en: 'From → to', zh: '切换方向' },
  'takeover.planned': { en: 'Planned switchover', zh: '计划内切换' },
  'takeover.unplanned': { en: 'Node failure', zh: '故障切换' },
  'takeover.kept': { en: 'Calls preserved', zh: '未中断通话数' },
  'takeover.lost': { en: 'Calls dropped', zh: '中断通话数' },

  'location.site': { en: 'On-premises', zh: '院内' },
  'location.dr': { en: 'DR site', zh: '灾备站点' },
  'location.witness': { en: 'Witness', zh: '仲裁节点' },
} satisfies TextTable;

export const hints = defineHints('nodesApi', {
  homeNode: { en: 'Enter the home node of the address.', zh: '请填写该虚拟IP的归属节点。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
