/** Texts for the page of one node. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'machine.back': { en: 'All nodes', zh: '全部节点' },
  'machine.facts': { en: 'System', zh: '系统信息' },
  'machine.version': { en: 'Version', zh: '版本' },
  'machine.system': { en: 'Platform', zh: '运行环境' },
  'machine.hardware': { en: 'Hardware', zh: '硬件' },
  'machine.hardware.text': { en: '{cores} cores, {gib} GiB of memory', zh: '{cores} 核，{gib} GiB 内存' },
  'machine.booted': { en: 'Last boot', zh: '开机时间' },
  'machine.clock': { en: 'Clock', zh: '时钟' },
  'machine.clock.synchronised': { en: 'synchronised with a time server', zh: '已与时间服务器同步' },
  'machine.clock.adrift': { en: 'not synchronised: check the time server', zh: '未同步，请检查时间服务器' },
  'machine.clock.unknown': { en: 'synchronisation unknown', zh: '同步状态未知' },
  'machine.firewall': { en: 'Firewall', zh: '防火墙' },
  'machine.firewall.loaded': { en: 'Loaded', zh: '已加载' },
  'machine.firewall.unused': { en: 'Not used: loopback only', zh: '未启用（仅监听回环地址）' },
  'machine.firewall.failed': { en: 'Cannot be loaded; see the alarm', zh: '无法加载，请查看告警' },
  'machine.certificate.panel': { en: 'Panel certificate', zh: '管理面板证书' },
  'machine.certificate.phones': { en: 'SIP certificate', zh: 'SIP 证书' },
  'machine.certificate.cluster': { en: 'Cluster certificate', zh: '集群证书' },
  'machine.expires': { en: 'Expires on {date}', zh: '{date} 到期' },
  'machine.neverExpires': { en: 'Does not expire', zh: '长期有效' },
  'machine.capacity': { en: 'Call capacity', zh: '通话容量' },
  'machine.capacity.none': {
    en: 'Not measured yet. Drain the node first.',
    zh: '尚未测量，测量前请先对节点暂停接入。',
  },
  'machine.capacity.cpu': {
    en: 'About {count} calls, limited by CPU (estimated on {date})',
    zh: '约 {count} 路，受 CPU 限制（{date} 估算）',
  },
  'machine.capacity.memory': {
    en: 'About {count} calls, limited by memory (estimated on {date})',
    zh: '约 {count} 路，受内存限制（{date} 估算）',
  },
  'machine.measure': { en: 'Measure', zh: '测量' },
  'machine.logs': { en: 'Logs', zh: '日志' },
  'machine.logs.choose': { en: 'Choose a service', zh: '选择服务' },
  'machine.logs.help': {
    en: 'The last 500 lines, newest first. Telephone numbers, names and secrets are removed.',
    zh: '最近 500 行，最新的在最前。电话号码、姓名和密钥已脱敏。',
  },
  'machine.bundle': { en: 'Support bundle', zh: '下载诊断包' },
  'machine.restart.services': { en: 'Restart all services', zh: '重启全部服务' },
  'machine.restart.reboot': { en: 'Reboot', zh: '重启主机' },
  'machine.vaultLocked': {
    en: 'This node runs a key vault. Unless its PIN is stored, unlock it after the reboot. Recording continues meanwhile.',
    zh: '本节点运行密钥库。若未保存其 PIN，重启后须手动解锁；在此期间录音不受影响。',
  },
  'restartRisk.noPartner': {
    en: 'This node has no partner. It stops taking ordinary calls, waits for its calls to end, and answers no call at all, not even an emergency, while it restarts.',
    zh: '本节点没有对端。它将停止受理普通来电并等待现有通话结束；重启期间无法接听任何来电，包括急救电话。',
  },
  'restartRisk.partnerUnhealthy': {
    en: 'The partner is drained or not healthy, so the calls cannot be moved. The node waits for them to end. Calls may go unanswered while it restarts.',
    zh: '对端节点已暂停接入或状态异常，无法迁移通话。本节点将等待现有通话结束；重启期间来电可能无人接听。',
  },
  'restartRisk.quorumLost': {
    en: 'The store loses its quorum while this node restarts, so changes cannot be saved.',
    zh: '本节点重启期间数据库将失去多数派，无法保存更改。',
  },
  'restartRisk.accept': { en: 'I accept this and want to restart anyway', zh: '我已了解上述影响，仍要重启' },
  'usage.title': { en: 'Usage', zh: '资源使用' },
  'usage.none': {
    en: 'The first sample is taken ten seconds after the node starts.',
    zh: '节点启动 10 秒后开始采样。',
  },
  'usage.range.hour': { en: 'Hour', zh: '1 小时' },
  'usage.range.day': { en: 'Day', zh: '1 天' },
  'usage.range.month': { en: '30 days', zh: '30 天' },
  'usage.chart.load': { en: 'CPU and memory (%)', zh: 'CPU 与内存（%）' },
  'usage.chart.disks': { en: 'Disks (%)', zh: '磁盘（%）' },
  'usage.chart.network': { en: 'Network (kbit/s)', zh: '网络（kbit/s）' },
  'usage.chart.calls': { en: 'Concurrent calls', zh: '并发通话' },
  'usage.cpuPercent': { en: 'CPU', zh: 'CPU' },
  'usage.memoryPercent': { en: 'Memory', zh: '内存' },
  'usage.dataDiskPercent': { en: 'Data disk', zh: '数据盘' },
  'usage.systemDiskPercent': { en: 'System disk', zh: '系统盘' },
  'usage.liveStatePercent': { en: 'Live state', zh: '实时状态' },
  'usage.receivedKbps': { en: 'Received', zh: '接收' },
  'usage.sentKbps': { en: 'Sent', zh: '发送' },
  'usage.calls': { en: 'Peak', zh: '峰值' },
  'forecast.title': { en: 'Forecast', zh: '容量预测' },
  'forecast.resource': { en: 'Resource', zh: '资源' },
  'forecast.peak': { en: 'Peak of the last day', zh: '最近一天峰值' },
  'forecast.outlook': { en: 'Outlook', zh: '趋势' },
  'forecast.dataDisk': { en: 'Data disk', zh: '数据盘' },
  'forecast.systemDisk': { en: 'System disk', zh: '系统盘' },
  'forecast.memory': { en: 'Memory', zh: '内存' },
  'forecast.liveState': { en: 'Live state (/run)', zh: '实时状态（/run）' },
  'forecast.cpu': { en: 'CPU', zh: 'CPU' },
  'forecast.calls': { en: 'Call capacity', zh: '通话容量' },
  'forecast.unknown': { en: 'Needs seven days of history', zh: '需要 7 天的历史数据' },
  'forecast.steady': { en: 'No steady growth', zh: '无持续增长' },
  'forecast.rising': { en: 'Runs out in about {count} days', zh: '预计约 {count} 天后耗尽' },
  'autoFailback.off': { en: 'Automatic failback is off.', zh: '自动回切已关闭。' },
  'autoFailback.on': {
    en: 'A node takes its address back after it has been healthy for {count} min.',
    zh: '节点持续正常 {count} 分钟后自动回切虚拟IP。',
  },
  'autoFailback.edit': { en: 'Set automatic failback', zh: '设置自动回切' },
  'autoFailback.minutes': { en: 'Minutes for which the node must be healthy', zh: '节点须持续正常的分钟数' },
  'autoFailback.help': {
    en: '0 turns it off. Calls continue during a failback. The wait doubles each time the address is lost again within an hour. A drained node never fails back, so drain a node that you work on.',
    zh: '0 表示关闭。回切不中断通话。虚拟IP在一小时内再次被接管时，等待时间逐次加倍。已暂停接入的节点不会自动回切，维护节点前请先暂停接入。',
  },
  'operationKind.nodeRestart': {
    en: 'Restart of the services of node {node}',
    zh: '重启节点 {node} 的全部服务',
  },
  'operationKind.nodeReboot': { en: 'Reboot of node {node}', zh: '重启节点 {node} 的主机' },
  'operationStep.checkRestart': {
    en: 'Check that the other nodes can take over',
    zh: '检查其他节点能否接管',
  },
  'operationStep.drainNode': {
    en: 'Move the calls to the partner, or wait until they end',
    zh: '将通话迁移到对端，或等待通话结束',
  },
  'operationStep.restartNode': { en: 'Restart the services', zh: '重启服务' },
  'operationStep.rebootNode': { en: 'Reboot the machine', zh: '重启主机' },
  'operationStep.resumeNode': { en: 'Return the node to service', zh: '恢复节点服务' },
  'finding.wasDraining': { en: 'Already drained: {value}', zh: '此前已暂停接入：{value}' },
  'finding.capacityCalls': { en: 'Estimated capacity: {value} calls', zh: '估算通话容量：{value} 路' },
  'finding.startId': { en: 'Start ID: {value}', zh: '启动标识：{value}' },
  'finding.areCallsMoved': { en: 'Calls moved to the partner: {value}', zh: '通话已迁移到对端：{value}' },
  'audit.logRead': { en: 'Read a service log', zh: '查看服务日志' },
  'audit.supportBundleDownloaded': { en: 'Downloaded a support bundle', zh: '下载诊断包' },
  'audit.capacityMeasured': { en: 'Measured the call capacity', zh: '测量通话容量' },
  'audit.failbackChanged': { en: 'Changed automatic failback', zh: '修改自动回切设置' },
  'audit.addressFailedBack': { en: 'Automatic failback', zh: '自动回切' },
  'auditDetail.afterMinutes': { en: 'After minutes: {value}', zh: '等待分钟数：{value}' },
  'auditDetail.measuredCalls': { en: 'Calls: {value}', zh: '通话路数：{value}' },
  'auditDetail.acceptsRisks': { en: 'Risks accepted: {value}', zh: '已接受风险：{value}' },
  'alarm.firewallFailed': {
    en: 'The firewall of node {node} cannot be loaded',
    zh: '节点 {node} 的防火墙无法加载',
  },
  'alarm.firewallFailed.next': {
    en: 'The node keeps its last working rules if it has any, and is unprotected otherwise. Under Maintenance at its console, apply the configuration again and read the log of "host".',
    zh: '节点沿用最近一次可用的规则；若没有，则处于无防护状态。请在该节点控制台的“Maintenance”菜单中重新应用配置，并查看 host 的日志。',
  },
  'alarm.firewallReloaded': {
    en: 'The firewall of node {node} was missing or changed, and has been loaded again',
    zh: '节点 {node} 的防火墙规则曾丢失或被修改，已重新加载',
  },
  'alarm.firewallReloaded.next': {
    en: 'Find out who or what changed the rules, such as another firewall tool. This alarm clears after an hour.',
    zh: '请查明修改规则的人员或程序（例如其他防火墙工具）。本告警一小时后自动清除。',
  },
  'alarm.restartDue': {
    en: 'Node {node} must be restarted to finish the removal of a machine',
    zh: '节点 {node} 需要重启，以完成主机的移除',
  },
  'alarm.restartDue.next': {
    en: 'The removed machine is shut out, and calls continue. Once the removal has ended, choose Restart all services on the node’s page. A node without a partner takes no calls during the restart, so choose a quiet time, and have the carrier forward the emergency number.',
    zh: '被移除的主机已无法接入，通话不受影响。移除操作结束后，请在该节点的页面选择“重启全部服务”。没有对端的节点在重启期间无法接听来电，请选择话务空闲时段，并请运营商转接急救号码。',
  },
  'alarm.serviceFrozen': {
    en: '{service} on node {node} was frozen and has been restarted',
    zh: '节点 {node} 的 {service} 曾卡死，已自动重启',
  },
  'alarm.serviceFrozen.next': {
    en: 'Download the node’s support bundle and report the fault. This alarm clears after an hour.',
    zh: '请下载该节点的诊断包并报告故障。本告警一小时后自动清除。',
  },
  'alarm.hostServiceDown': {
    en: 'The host service of node {node} is not responding',
    zh: '节点 {node} 的主机服务无响应',
  },
  'alarm.hostServiceDown.next': {
    en: 'Calls are not affected, but nothing watches the firewall. Restart the service "host" under Maintenance at the node’s console.',
    zh: '通话不受影响，但防火墙无人监控。请在该节点控制台的“Maintenance”菜单中重启 host 服务。',
  },
  'alarm.runningOut.systemDisk': {
    en: 'The system disk of node {node} will be full within 30 days',
    zh: '节点 {node} 的系统盘将在 30 天内写满',
  },
  'alarm.runningOut.systemDisk.next': {
    en: 'Find what is growing, such as the logs, or enlarge the disk.',
    zh: '请查明持续增长的文件（例如日志），或扩容磁盘。',
  },
  'alarm.runningOut.memory': {
    en: 'Node {node} will run out of memory within 30 days',
    zh: '节点 {node} 的内存将在 30 天内耗尽',
  },
  'alarm.runningOut.memory.next': {
    en: 'Download its support bundle, then restart its services or add memory.',
    zh: '请先下载该节点的诊断包，再重启其服务或增加内存。',
  },
  'alarm.runningOut.liveState': {
    en: 'The live state of node {node} will fill /run within 30 days',
    zh: '节点 {node} 的实时状态将在 30 天内占满 /run',
  },
  'alarm.runningOut.liveState.next': {
    en: 'Download its support bundle, then reboot it.',
    zh: '请先下载该节点的诊断包，再重启主机。',
  },
  'alarm.runningOut.cpu': {
    en: 'The CPU of node {node} will be fully loaded within 30 days',
    zh: '节点 {node} 的 CPU 将在 30 天内满载',
  },
  'alarm.runningOut.cpu.next': {
    en: 'Compare its CPU usage with its calls on the node’s page, and add cores if they grow together.',
    zh: '请在节点详情页对比 CPU 使用率与通话量；若两者同步增长，请增加 CPU 核数。',
  },
  'alarm.runningOut.calls': {
    en: 'The calls on node {node} will reach the capacity within 30 days',
    zh: '节点 {node} 的通话量将在 30 天内达到容量上限',
  },
  'alarm.runningOut.calls.next': {
    en: 'The status page names the limit: hardware, media ports or trunk channels. Raise it.',
    zh: '状态页显示了瓶颈所在（硬件、媒体端口或中继通道），请相应扩容。',
  },
  'fault.services': { en: 'its services have not restarted', zh: '服务未重启' },
  'fault.reboot': { en: 'it has not rebooted', zh: '主机未重启' },
} satisfies TextTable;

export const hints = defineHints('machinesApi', {
  failbackMinutes: {
    en: 'Enter a number of minutes from 1 to 1440, or 0 to fail back only by hand.',
    zh: '请输入 1 至 1440 的分钟数；0 表示仅手动回切。',
  },
  interval: { en: 'Use hour, day or month.', zh: '请填写 hour、day 或 month。' },
  serviceName: { en: 'Enter the name of a service.', zh: '请输入服务名称。' },
  restartScope: { en: 'Use services or reboot.', zh: '请填写 services 或 reboot。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
