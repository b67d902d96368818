/** Texts for the machines' hardware. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.hardware': { en: 'Hardware', zh: '硬件' },
  'hardware.silent': {
    en: 'The machine does not respond, or runs an older release. Check it under System → Nodes.',
    zh: '该主机无响应，或运行的是旧版本。请在“系统 → 节点”中检查。',
  },
  'hardware.machine': { en: 'Machine {node}', zh: '主机 {node}' },
  'hardware.ups': { en: 'UPS', zh: 'UPS' },
  'hardware.setUps': { en: 'Set up the UPS', zh: '设置 UPS' },
  'hardware.upsOf': { en: 'UPS of machine {node}', zh: '主机 {node} 的 UPS' },
  'hardware.noUps': {
    en: 'No UPS is set up, so the machine cannot warn of a power failure.',
    zh: '未设置 UPS，市电中断时该主机无法告警。',
  },
  'hardware.connecting': { en: 'Connecting', zh: '正在连接' },
  'hardware.unreadable': { en: 'Cannot be read', zh: '无法读取' },
  'hardware.supply.mains': { en: 'On mains', zh: '市电供电' },
  'hardware.supply.battery': { en: 'On battery', zh: '电池供电' },
  'hardware.supply.critical': { en: 'Battery critical', zh: '电池即将耗尽' },
  'hardware.leaving': { en: 'Handing over its calls and shutting down', zh: '正在切换通话并关机' },
  'hardware.connection': { en: 'Connection', zh: '连接方式' },
  'hardware.charge': { en: 'Battery charge', zh: '电池电量' },
  'hardware.runtime': { en: 'Time left on battery', zh: '电池续航时间' },
  'hardware.load': { en: 'Load', zh: '负载' },
  'hardware.lastShutdown': { en: 'Last shutdown on battery', zh: '上次因电池供电关机' },
  'hardware.unauthenticated': {
    en: 'Readings over this connection can be forged, so they never shut down the last node. It runs until the power fails.',
    zh: '此连接方式的读数可被伪造，因此不会据此关闭最后一个节点；该节点将一直运行到断电。',
  },
  'hardware.kind.none': { en: 'No UPS', zh: '无 UPS' },
  'hardware.kind.usb': {
    en: 'USB cable (APC, Eaton, CyberPower and other HID units)',
    zh: 'USB 线（APC、伊顿、硕天等 HID 设备）',
  },
  'hardware.kind.usbMegatec': {
    en: 'USB cable (Santak and other Megatec units)',
    zh: 'USB 线（山特等 Megatec 协议设备）',
  },
  'hardware.kind.snmp3': {
    en: 'Network card, SNMPv3 with SHA and AES',
    zh: '网络管理卡，SNMPv3（SHA 和 AES）',
  },
  'hardware.kind.snmp1': { en: 'Network card, SNMPv1', zh: '网络管理卡，SNMPv1' },
  'hardware.kind.nut': { en: 'NUT server', zh: 'NUT 服务器' },
  'hardware.kind.partner': {
    en: 'The same UPS as the partner, which reads it',
    zh: '与对端节点共用，由对端读取',
  },
  'hardware.field.host': { en: 'IP address', zh: 'IP 地址' },
  'hardware.field.name': { en: 'Name of the UPS on the server', zh: '服务器上的 UPS 名称' },
  'hardware.field.user': { en: 'User name', zh: '用户名' },
  'hardware.field.community': { en: 'Community', zh: '团体名' },
  'hardware.field.authPassword': { en: 'Authentication password', zh: '认证密码' },
  'hardware.field.privacyPassword': { en: 'Privacy password', zh: '加密密码' },
  'hardware.port': { en: 'Port', zh: '端口' },
  'hardware.delay': { en: 'Minutes on battery before the node shuts down', zh: '电池供电多少分钟后关机' },
  'hardware.delayHelp': {
    en: 'Only one node of a pair does so, after it has moved its calls to the other. The other runs until the battery is critical.',
    zh: '双机中只有一个节点会在把通话切换到对端后提前关机，另一个节点运行到电池即将耗尽。',
  },
  'hardware.watchdog': { en: 'Watchdog', zh: '看门狗' },
  'hardware.armed': { en: 'Armed ({name})', zh: '已启用（{name}）' },
  'hardware.unarmed': {
    en: 'Not armed ({name}). Set RuntimeWatchdogSec in systemd.',
    zh: '未启用（{name}）。请在 systemd 中设置 RuntimeWatchdogSec。',
  },
  'hardware.noWatchdog': {
    en: 'None found. Enable it in the firmware, or add one to the virtual machine.',
    zh: '未发现看门狗。请在固件中启用，或为虚拟机添加。',
  },
  'hardware.disk': { en: 'Disk', zh: '磁盘' },
  'hardware.model': { en: 'Model', zh: '型号' },
  'hardware.serial': { en: 'Serial number', zh: '序列号' },
  'hardware.size': { en: 'Size', zh: '容量' },
  'hardware.temperature': { en: 'Temperature (°C)', zh: '温度（°C）' },
  'hardware.wear': { en: 'Endurance used', zh: '已用寿命' },
  'hardware.noDisks': {
    en: 'No disk reports its health. That is normal in a virtual machine; on your own Debian, install smartmontools.',
    zh: '没有磁盘报告健康状态。虚拟机上属于正常情况；在自备的 Debian 上请安装 smartmontools。',
  },
  'hardware.health.good': { en: 'Good', zh: '正常' },
  'hardware.health.worn': { en: 'Worn out', zh: '寿命将尽' },
  'hardware.health.damaged': { en: 'Bad sectors', zh: '有坏扇区' },
  'hardware.health.failing': { en: 'Failing', zh: '即将损坏' },
  'hardware.array': { en: 'RAID array', zh: 'RAID 阵列' },
  'hardware.members': { en: 'Members', zh: '成员' },
  'hardware.failedMembers': { en: 'Failed members', zh: '故障成员' },
  'hardware.array.good': { en: 'Good', zh: '正常' },
  'hardware.array.rebuilding': { en: 'Rebuilding', zh: '正在重建' },
  'hardware.array.degraded': { en: 'Degraded', zh: '已降级' },
  'hardware.array.inactive': { en: 'Inactive', zh: '未激活' },
  'approvalAction.changeUps': {
    en: 'Change the UPS settings of machine {subject}',
    zh: '修改主机的 UPS 设置（{subject}）',
  },
  'audit.upsChanged': { en: 'Changed the UPS settings', zh: '修改 UPS 设置' },
  'alarm.upsOnBattery': { en: 'Machine {node} is running on battery', zh: '主机 {node} 正在由电池供电' },
  'alarm.upsOnBattery.next': {
    en: 'Have the power restored. System → Hardware shows the time left. One node of a pair will move its calls to the other and shut down.',
    zh: '请尽快恢复供电。剩余时间见“系统 → 硬件”。双机中的一个节点将把通话切换到对端后关机。',
  },
  'alarm.upsBatteryCritical': {
    en: 'The UPS battery of machine {node} is almost empty',
    zh: '主机 {node} 的 UPS 电池即将耗尽',
  },
  'alarm.upsBatteryCritical.next': {
    en: 'The machine will stop within minutes. If no other node has power, start the emergency plan, and prepare to promote the DR site.',
    zh: '该主机将在几分钟内停止运行。如果其他节点也无法供电，请启动应急预案，并准备启用灾备站点。',
  },
  'alarm.upsBatteryWorn': {
    en: 'The UPS of machine {node} needs a new battery',
    zh: '主机 {node} 的 UPS 需要更换电池',
  },
  'alarm.upsBatteryWorn.next': {
    en: 'Replace the battery. It may not bridge a power failure.',
    zh: '请更换电池，否则市电中断时可能无法供电。',
  },
  'alarm.upsUnprotected': {
    en: 'The UPS of machine {node} is overloaded, bypassed or switched off',
    zh: '主机 {node} 的 UPS 过载、处于旁路或已关闭',
  },
  'alarm.upsUnprotected.next': {
    en: 'Check the display of the UPS. It would not bridge a power failure now.',
    zh: '请查看 UPS 面板。此时若市电中断，UPS 无法供电。',
  },
  'alarm.upsUnreadable': { en: 'Machine {node} cannot read its UPS', zh: '主机 {node} 无法读取 UPS' },
  'alarm.upsUnreadable.next': {
    en: 'The machine keeps running, but would not notice a power failure. Check the cable or network card, and the settings under System → Hardware.',
    zh: '主机继续运行，但无法发现市电中断。请检查连接线或网络管理卡，以及“系统 → 硬件”中的设置。',
  },
  'alarm.diskFailing': {
    en: 'Disk {serial} of machine {node} is failing',
    zh: '主机 {node} 的磁盘 {serial} 即将损坏',
  },
  'alarm.diskFailing.next': {
    en: 'Replace the disk with this serial number today, and add the new one under Disks at the console. If the machine has no second disk, check the backups first.',
    zh: '请当天更换该序列号的磁盘，并在控制台的 Disks 菜单中加入新磁盘。如果主机没有第二块磁盘，请先检查备份。',
  },
  'alarm.diskDeteriorating': {
    en: 'Disk {serial} of machine {node} is worn out or has bad sectors',
    zh: '主机 {node} 的磁盘 {serial} 寿命将尽或有坏扇区',
  },
  'alarm.diskDeteriorating.next': {
    en: 'Order a disk, and replace the one with this serial number soon.',
    zh: '请备好新磁盘，尽快更换该序列号的磁盘。',
  },
  'alarm.disksUnreadable': {
    en: 'Machine {node} cannot read the health of its disks',
    zh: '主机 {node} 无法读取磁盘健康状态',
  },
  'alarm.disksUnreadable.next': {
    en: "A disk or its controller may be hanging. Check the server's management console.",
    zh: '磁盘或其控制器可能无响应，请查看服务器的管理控制台。',
  },
  'alarm.raidDegraded': {
    en: 'A RAID array of machine {node} has lost a disk',
    zh: '主机 {node} 的 RAID 阵列缺少磁盘',
  },
  'alarm.raidDegraded.next': {
    en: 'Another failure would stop the machine. Replace the disk, and add the new one under Disks at the console. System → Hardware shows the disks that still work.',
    zh: '再有磁盘损坏，主机将停止运行。请更换磁盘，并在控制台的 Disks 菜单中加入新磁盘。仍正常的磁盘见“系统 → 硬件”。',
  },
  'alarm.raidRebuilding': {
    en: 'A RAID array of machine {node} is being rebuilt',
    zh: '主机 {node} 的 RAID 阵列正在重建',
  },
  'alarm.raidRebuilding.next': {
    en: 'Do not remove a disk until it has finished. System → Hardware shows the progress.',
    zh: '重建完成前请勿拔出磁盘。进度见“系统 → 硬件”。',
  },
  'alarm.rebootRequired': {
    en: 'Machine {node} must be rebooted to complete its Debian updates',
    zh: '主机 {node} 须重启才能完成 Debian 更新',
  },
  'alarm.rebootRequired.next': {
    en: 'After the upgrade has ended, reboot one node at a time under System → Nodes. Reboot a witness or vault host at its console.',
    zh: '升级结束后，请在“系统 → 节点”中逐个重启节点；仲裁节点和密钥库主机请在其控制台重启。',
  },
} satisfies TextTable;

export const hints = defineHints('hardwareApi', {
  kind: { en: 'Choose how the machine reads its UPS.', zh: '请选择主机读取 UPS 的方式。' },
  noPartner: { en: 'Choose a connection to the UPS itself.', zh: '请选择直接连接 UPS 的方式。' },
  delayMinutes: { en: 'Enter 1 to 120 minutes.', zh: '请填写 1 至 120 分钟。' },
  host: {
    en: 'Enter the IPv4 address of the UPS or NUT server, such as 10.0.0.5.',
    zh: '请填写 UPS 或 NUT 服务器的 IPv4 地址，如 10.0.0.5。',
  },
  port: {
    en: 'Enter the port of the NUT server, usually 3493.',
    zh: '请填写 NUT 服务器的端口，通常为 3493。',
  },
  name: {
    en: 'Enter the name that the UPS has in ups.conf on the NUT server.',
    zh: '请填写该 UPS 在 NUT 服务器的 ups.conf 中的名称。',
  },
  user: {
    en: 'Enter the SNMP user, without spaces, quotation marks, number signs or backslashes.',
    zh: '请填写 SNMP 用户名，不能含空格、双引号、井号或反斜杠。',
  },
  community: {
    en: 'Enter the read-only community, without spaces, quotation marks, number signs or backslashes.',
    zh: '请填写只读团体名，不能含空格、双引号、井号或反斜杠。',
  },
  authPassword: {
    en: 'Enter the authentication password: 8 to 64 characters, without spaces, quotation marks, number signs or backslashes.',
    zh: '请填写认证密码：8 至 64 个字符，不能含空格、双引号、井号或反斜杠。',
  },
  privacyPassword: {
    en: 'Enter the privacy password: 8 to 64 characters, without spaces, quotation marks, number signs or backslashes.',
    zh: '请填写加密密码：8 至 64 个字符，不能含空格、双引号、井号或反斜杠。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
