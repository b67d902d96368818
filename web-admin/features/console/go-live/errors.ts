/** Error catalogue of the go-live check. Each is one problem of a line. */
import { defineErrors } from '#cluster/base/errors.js';

export const goLiveErrors = defineErrors({
  GO_LIVE_NOT_TESTED: {
    message: 'this could not be tested on machine {host}: {problem}',
    action: 'Check that the machine and its services are running, then run the check again.',
    retryable: false,
    page: { zh: '无法在机器 {host} 上完成检查（{problem}）。请确认该机器及其服务正在运行，然后重新检查。' },
  },
  GO_LIVE_NODE_SILENT: {
    message: 'node {node} does not respond, so it was not tested',
    action: 'Check its power and its network, and for a DR node the WAN. Then run the check again.',
    retryable: false,
    page: {
      zh: '节点 {node} 无响应，未能检查。请检查其电源和网络（灾备节点还需检查广域网链路），然后重新检查。',
    },
  },
  GO_LIVE_ALARM: {
    message: 'the alarm {alarm} is open',
    action: 'Do what the alarm says.',
    retryable: false,
    page: {
      en: '{reason}. Do what the alarm says.',
      zh: '{reason}。请按该告警的提示处理。',
    },
  },
  GO_LIVE_HOST_UNMANAGED: {
    message:
      'machine {host} could not be tested: it has no panel, and this site was not installed with "wardline init"',
    action: 'Check it by hand, as the guide describes.',
    retryable: false,
    page: {
      zh: '无法检查机器 {host}：它没有管理面板，且本站点不是用“wardline init”安装的。请按指南手工检查。',
    },
  },
  GO_LIVE_NO_ADDRESS: {
    message: 'node {node} holds no service address, so it cannot send the test',
    action: 'Fail its address back.',
    retryable: false,
    page: { zh: '节点 {node} 未持有虚拟IP，无法发起测试。请回切其虚拟IP。' },
  },
  GO_LIVE_NODE_DRAINING: {
    message: 'node {node} is draining, and accepts only emergency calls',
    action: 'End the drain.',
    retryable: false,
    page: { zh: '节点 {node} 已暂停接入，只接受急救来电。请恢复接入。' },
  },
  GO_LIVE_NO_SPEECH: {
    message: 'speech recognition is not running on node {node}',
    action: 'Install a speech pack on the Speech page, or decline speech there.',
    retryable: false,
    page: {
      en: 'Speech recognition is not running on node {node}. Install a speech pack, or decline speech.',
      zh: '节点 {node} 的语音识别未运行。请安装语音包，或确认不使用语音识别。',
    },
  },
  GO_LIVE_SPEECH_IGNORED: {
    message: 'node {node} did not escalate a spoken chest pain; it heard "{heard}"',
    action:
      'If it heard correctly, apply the starting configuration on the Routing page. Otherwise install another speech pack.',
    retryable: false,
    page: {
      en: 'Node {node} did not escalate a spoken chest pain; it heard "{heard}". If that is correct, apply the starting configuration. Otherwise install another speech pack.',
      zh: '测试呼叫说出“胸痛”后，节点 {node} 未转急救，识别结果为“{heard}”。如识别无误，请应用“基础配置”；否则请更换语音包。',
    },
  },
  GO_LIVE_KEY_IGNORED: {
    message: 'the emergency key does nothing on {numbers} ({place})',
    action: 'Apply the starting configuration on the Routing page.',
    retryable: false,
    page: {
      en: 'The emergency key does nothing {reason} on {numbers}. Apply the starting configuration.',
      zh: '拨打 {numbers}，{reason}按急症键无效。请应用“基础配置”。',
    },
  },
  GO_LIVE_KEY_UNANNOUNCED: {
    message: 'callers of {numbers} are not told the emergency key ({place})',
    action: 'Add the prompt emergencyKey to the first step of the flow.',
    retryable: false,
    page: {
      en: 'Callers of {numbers} are not told the emergency key {reason}. Add the prompt emergencyKey to the first step of the flow.',
      zh: '拨打 {numbers}，{reason}听不到急症键提示。请在流程的第一步加入提示音 emergencyKey。',
    },
  },
  GO_LIVE_KEY_PROMPT: {
    message: 'these replaced prompts may not name the emergency key: {prompts}',
    action: 'Type or upload them again, or restore the built-in prompts.',
    retryable: false,
    page: { zh: '以下已替换的提示音可能未播报急症键：{prompts}。请重新输入或上传，或恢复默认提示音。' },
  },
  GO_LIVE_NO_TRUNK: {
    message: 'no trunk is configured, so no outside call can arrive',
    action: 'Add the trunk of your carrier or PBX.',
    retryable: false,
    page: { zh: '尚未配置中继，外线来电无法接入。请添加运营商或程控交换机的中继。' },
  },
  GO_LIVE_TRUNK_SILENT: {
    message: 'trunk {trunk} does not answer node {node}',
    action:
      "Check its host and port, the network route, and that the carrier admits this node's service address.",
    retryable: false,
    page: {
      zh: '中继 {trunk} 对节点 {node} 无响应。请检查其地址、端口和网络路由，并确认运营商已放行该节点的虚拟IP。',
    },
    note: 'A trunk did not answer OPTIONS, or answered 503.',
  },
  GO_LIVE_TRUNK_UNTRUSTED: {
    message: 'node {node} does not trust the certificate of trunk {trunk}',
    action:
      'Ask the carrier to renew it. For a private CA, upload its certificate under Settings → Host name and certificates.',
    retryable: false,
    page: {
      zh: '节点 {node} 不信任中继 {trunk} 的证书。请运营商更新证书；若使用私有 CA，请在“设置 → 主机名和证书”页上传其证书。',
    },
  },
  GO_LIVE_TRUNK_UNREGISTERED: {
    message: 'trunk {trunk} has not accepted the registration of node {node} (status {status})',
    action: "For 401 or 403, correct the trunk's user name and password. Otherwise contact the carrier.",
    retryable: false,
    page: {
      zh: '中继 {trunk} 未接受节点 {node} 的注册（状态 {status}）。若为 401 或 403，请更正中继的用户名和密码；否则请联系运营商。',
    },
  },
  GO_LIVE_TRUNK_ONE_REGISTRATION: {
    message: 'the carrier of trunk {trunk} takes calls only from the node that registered last',
    action: 'Edit the trunk and switch on "Dedicated line", so that both nodes use one address.',
    retryable: false,
    page: {
      zh: '中继 {trunk} 的运营商只接受最后注册的节点发起的呼叫。请编辑中继并开启“运营商专线”，使两个节点共用一个地址。',
    },
  },
  GO_LIVE_TRUNK_ONE_LISTED: {
    message:
      'the carrier of trunk {trunk} lists only one of the two registrations, and no call has shown that it accepts both nodes',
    action:
      'Switch on "Dedicated line" in the trunk. Or pass "Test this line" and a test call over it, and run the check again.',
    retryable: false,
    page: {
      zh: '中继 {trunk} 的运营商只列出两条注册中的一条，且尚无呼叫证明它接受两个节点。请在中继中开启“运营商专线”；或者在“测试线路”和经该中继的拨测都通过后重新检查。',
    },
  },
  GO_LIVE_TRUNK_NOT_PROBED: {
    message: 'trunk {trunk} ignores OPTIONS, and has carried no test call in the last 15 minutes',
    action: 'Place a test call over it.',
    retryable: false,
    page: { zh: '中继 {trunk} 不响应 OPTIONS，且最近 15 分钟内没有成功的拨测。请经该中继发起一次拨测。' },
  },
  GO_LIVE_TRUNK_BUSY: {
    message: 'trunk {trunk} has too few free channels for a test call',
    action: 'Run the check again at a quieter time.',
    retryable: false,
    page: { zh: '中继 {trunk} 的空闲线路不足，未发起拨测。请在话务较少时重新检查。' },
  },
  GO_LIVE_NO_PHONE: {
    message: 'no phone is configured',
    action: 'Add the phones of the pilot.',
    retryable: false,
    page: { zh: '尚未配置话机。请添加试运行所用的话机。' },
  },
  GO_LIVE_PHONES_UNREGISTERED: {
    message: 'these phones are not registered: {extensions}',
    action: 'Check their power, network and password, or delete those that are not in use.',
    retryable: false,
    page: { zh: '以下话机未注册：{extensions}。请检查其电源、网络和密码，或删除不使用的话机。' },
  },
  GO_LIVE_PHONES_SILENT: {
    message: 'these phones are registered but do not answer: {extensions}',
    action: 'Check their power, and any firewall or NAT between them and the nodes.',
    retryable: false,
    page: { zh: '以下话机已注册但无响应：{extensions}。请检查其电源，以及话机与节点之间的防火墙或 NAT。' },
  },
  GO_LIVE_PHONE_UNCHECKED: {
    message: 'no phone of the same model as {extension} ({model}) has passed its check',
    action: 'Select “Check this phone” for one of them on the Phones page.',
    retryable: false,
    page: {
      zh: '与 {extension} 同型号（{model}）的话机尚未通过检测。请在“话机”页对其中一部点击“检测话机”。',
    },
  },
  GO_LIVE_PHONES_GUESSABLE: {
    message: 'these phones have a password that is easy to guess: {extensions}',
    action: 'Give each a new password.',
    retryable: false,
    page: { zh: '以下话机的密码容易被猜中：{extensions}。请逐一更换密码。' },
    note: "A phone's password is its extension, its user name, 1234 or 123456.",
  },
  GO_LIVE_AUDIO_BLOCKED: {
    message: 'these phones or trunks cannot be heard, because their audio is not admitted: {parties}',
    action: 'Check the addresses, and admit them on the Phones page.',
    retryable: false,
    page: { zh: '以下话机或中继的语音未被放行，对方听不到声音：{parties}。请核对地址后在“话机”页放行。' },
  },
  GO_LIVE_EXTERNAL_UNDECIDED: {
    message: 'the external number for unanswered emergency calls has been neither entered nor declined',
    action: 'Enter it with its trunks, or decline it, under Networks and policy.',
    retryable: false,
    page: {
      zh: '尚未决定急救来电无人接听时是否呼叫外部号码。请在“网络与策略”中填写该号码及所用中继，或确认不使用。',
    },
  },
  GO_LIVE_EXTERNAL_LOOPS: {
    message: 'the external emergency number {number} leads back to this site',
    action: 'Enter a number that is answered elsewhere, such as a duty phone.',
    retryable: false,
    page: { zh: '外部急救号码 {number} 会转回本系统。请改填由别处接听的号码，如值班手机。' },
  },
  GO_LIVE_NO_EMERGENCY_NUMBER: {
    message: 'no emergency number can be dialled from outside',
    action:
      'Give each public emergency number a rule of its own, in full form such as +861065129120, and mark it as an emergency number.',
    retryable: false,
    page: {
      zh: '没有可从外线拨打的急救号码。请为每个对外急救号码单独建立规则，使用 +861065129120 这样的完整格式，并标记为急救号码。',
    },
  },
  GO_LIVE_UNDIALABLE: {
    message: '{numbers} cannot be dialled from an internal phone',
    action: 'Add outbound rules for 11* and 12* with their trunks.',
    retryable: false,
    page: { zh: '内部话机无法拨打 {numbers}。请为 11* 和 12* 添加呼出路由并指定中继。' },
  },
  GO_LIVE_EMERGENCY_UNSTAFFED: {
    message: 'no emergency seat would ring for {numbers}',
    action: 'Have a qualified agent of that department log in at a working phone that takes emergency calls.',
    retryable: false,
    page: {
      zh: '拨打 {numbers} 时没有急救坐席会振铃。请该科室具备资质的坐席在可接急救来电且工作正常的话机上签入。',
    },
  },
  GO_LIVE_EMERGENCY_ONE_SIDED: {
    message:
      'all emergency seats for {numbers} belong to node {node}, so callers on its partner get no agent if the link between the two fails',
    action: 'Assign some of these phones to the other node.',
    retryable: false,
    page: {
      zh: '{numbers} 的急救坐席全部归属节点 {node}，两节点之间的链路中断时，另一节点上的来电将无人接听。请把其中部分话机分配给另一节点。',
    },
  },
  GO_LIVE_TEST_CALL_UNPROVEN: {
    message:
      '{number} was not called over trunk {trunk}: no test call of the last day shows that it would not ring a seat',
    action: 'Warn the emergency seats, place one test call on the Trunks page, and run the check again.',
    retryable: false,
    page: {
      zh: '未经中继 {trunk} 拨打 {number}：最近一天内没有拨测记录能证明该呼叫不会使坐席振铃。请先告知急救坐席，在“中继”页发起一次拨测，然后重新检查。',
    },
  },
  GO_LIVE_LAST_TEST_CALL_FAILED: {
    message: 'the latest test call to {number} over trunk {trunk} failed: {outcome}',
    action:
      "Ask the carrier to deliver this number to Wardline with the trunk's caller ID, then repeat the test call on the Trunks page.",
    retryable: false,
    page: {
      en: "The latest test call to {number} over trunk {trunk} failed: {reason}. Ask the carrier to deliver this number to Wardline with the trunk's caller ID, then repeat the test call on the Trunks page.",
      zh: '最近一次经中继 {trunk} 对 {number} 的拨测失败：{reason}。请运营商将该号码连同中继的主叫号码送达 Wardline，然后在“中继”页重新拨测。',
    },
  },
  GO_LIVE_TEST_CALL_FAILED: {
    message: 'the test call from node {node} to {number} over trunk {trunk} failed: {outcome}',
    action:
      "Ask the carrier to deliver this number to Wardline. If audio is missing, check the trunk's media networks and any firewall on the way.",
    retryable: false,
    page: {
      en: "The test call from node {node} to {number} over trunk {trunk} failed: {reason}. Ask the carrier to deliver this number to Wardline. If audio is missing, check the trunk's media networks and any firewall on the way.",
      zh: '节点 {node} 经中继 {trunk} 对 {number} 的拨测失败：{reason}。请运营商将该号码送达 Wardline；若没有语音，请检查中继的媒体网段和沿途的防火墙。',
    },
  },
  GO_LIVE_CLOCK_ADRIFT: {
    message: 'the clock of machine {host} is not synchronised with a time server',
    action:
      'Under Settings → Network, give the machine a time server that answers. Do not install another time service.',
    retryable: false,
    page: {
      zh: '机器 {host} 的时钟未与时间服务器同步。请在“设置 → 网络”中为该机器设置可连通的时间服务器；不要安装其他时间服务。',
    },
  },
  GO_LIVE_CLOCK_UNKNOWN: {
    message: 'machine {host} cannot tell whether its clock is synchronised',
    action:
      'Run the check again, and reboot the machine if this remains. On your own Debian, "timedatectl" must work.',
    retryable: false,
    page: {
      zh: '机器 {host} 无法判断其时钟是否已同步。请重新检查，仍未解决时重启该机器；自备的 Debian 上“timedatectl”须能正常运行。',
    },
  },
  GO_LIVE_CLOCK_OFFSET: {
    message: 'the clocks of machines {host} and {node} differ by {seconds} s',
    action: 'Use the same time servers on all machines.',
    retryable: false,
    page: { zh: '机器 {host} 与 {node} 的时钟相差 {seconds} 秒。请让所有机器使用相同的时间服务器。' },
    note: 'Two clocks differ by more than 0.5 s.',
  },
  GO_LIVE_CLOCK_NOT_COMPARED: {
    message: 'machine {host} answers too slowly for its clock to be compared',
    action: 'Check its load and its network link.',
    retryable: false,
    page: { zh: '机器 {host} 响应过慢，无法比对时钟。请检查其负载和网络链路。' },
  },
  GO_LIVE_CLUSTER_CERTIFICATE: {
    message: 'these certificates of machine {host} are unreadable or expire within 30 days: {files}',
    action:
      'Choose Maintenance → Apply the configuration again at its console. If the site was installed by hand, issue new ones with "wardline ca issue".',
    retryable: false,
    page: {
      zh: '机器 {host} 的以下证书无法读取或将在 30 天内到期：{files}。请在其控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请用“wardline ca issue”重新签发。',
    },
  },
  GO_LIVE_SERVED_CERTIFICATE: {
    message: 'the certificate that node {node} serves on its {port} port expires in {days} days',
    action: 'Install a new one, and restart admin (panel) or sip-engine (phones).',
    retryable: false,
    page: {
      en: 'The certificate of the {reason} on node {node} expires in {days} days. Install a new one, and restart admin (panel) or sip-engine (phones).',
      zh: '节点 {node} 的{reason}所用证书将在 {days} 天后到期。请安装新证书，并重启 admin（管理面板）或 sip-engine（话机）。',
    },
    note: 'The certificate for browsers or phones expires within 30 days.',
  },
  GO_LIVE_NO_HANDSHAKE: {
    message: 'node {node} makes no TLS handshake on its {port} port',
    action:
      'Check the certificate files and the log of admin (panel) or sip-engine (phones). After a restart, wait a minute.',
    retryable: false,
    page: {
      en: 'The {reason} on node {node} makes no TLS handshake. Check the certificate files and the log of admin (panel) or sip-engine (phones). After a restart, wait a minute.',
      zh: '节点 {node} 的{reason}无法完成 TLS 握手。请检查证书文件，以及 admin（管理面板）或 sip-engine（话机）的日志。重启后请等待一分钟。',
    },
  },
  GO_LIVE_THEFT_UNDECIDED: {
    message: 'a thief could read the disks of these machines: {hosts}',
    action:
      'Set up Tang at their consoles, or accept the risk under Stolen server on the Go-live check page.',
    retryable: false,
    page: {
      zh: '以下机器整机失窃时，磁盘可被读取：{hosts}。请在其控制台启用 Tang，或在上线检查页的“整机失窃”中接受该风险。',
    },
  },
  GO_LIVE_UNLOCKING_FAILS: {
    message: 'machine {host} may not unlock its disks at the next start',
    action: 'Follow the advice of the start check, on the Hardware page or at its console.',
    retryable: false,
    page: { zh: '机器 {host} 下次启动时可能无法解锁磁盘。请按硬件页或其控制台上的提示处理。' },
  },
  GO_LIVE_UNLOCKING_UNKNOWN: {
    message: 'machine {host} has not reported what unlocks its disks',
    action: 'Run the check again in five minutes. If the machine runs an older release, upgrade it.',
    retryable: false,
    page: { zh: '机器 {host} 尚未报告磁盘的解锁方式。请五分钟后重新检查；若其版本较旧，请先升级。' },
  },
  GO_LIVE_FIREWALL_UNUSED: {
    message: 'machine {host} runs without a firewall, as only a demo does',
    action: 'Install it with "wardline init".',
    retryable: false,
    page: { zh: '机器 {host} 未启用防火墙，这仅适用于演示。请用“wardline init”安装。' },
  },
  GO_LIVE_FIREWALL_FAILED: {
    message: 'the firewall rules of machine {host} cannot be loaded: {problem}',
    action:
      'Choose Maintenance → Apply the configuration again at its console, or render its configuration again if it was installed by hand.',
    retryable: false,
    page: {
      zh: '机器 {host} 的防火墙规则无法加载（{problem}）。请在其控制台选择“Maintenance → Apply the configuration again”；手工安装的站点请重新生成其配置。',
    },
  },
  GO_LIVE_FIREWALL_CHANGED: {
    message:
      'the firewall rules of machine {host} were removed or changed within the last hour, and had to be loaded again',
    action:
      'Turn off the tool that does this, such as ufw or firewalld. Then restart wardline-host, or wait an hour.',
    retryable: false,
    page: {
      zh: '机器 {host} 的防火墙规则在最近一小时内被清除或修改，现已重新加载。请停用造成此问题的工具（如 ufw 或 firewalld），然后重启 wardline-host 或等待一小时。',
    },
  },
  GO_LIVE_STORE_FAULTY: {
    message: 'machine {host} runs rqlited {version}, and versions before 8.30.5 can lose saved data',
    action: 'Upgrade to a package that contains an official rqlited 8.30.5 or later.',
    retryable: false,
    page: {
      zh: '机器 {host} 运行的是 rqlited {version}，8.30.5 之前的版本可能丢失已保存的数据。请升级到包含官方 rqlited 8.30.5 或更高版本的安装包。',
    },
  },
  GO_LIVE_STORE_UNSUPPORTED: {
    message: 'machine {host} runs rqlited {version}, and Wardline supports only version 8',
    action: 'Ask your supplier for a production package, which contains rqlited 8.',
    retryable: false,
    page: {
      zh: '机器 {host} 运行的是 rqlited {version}，而 Wardline 只支持版本 8。请向供应商索取包含 rqlited 8 的生产安装包。',
    },
  },
  GO_LIVE_STORE_UNQUALIFIED: {
    message: 'machine {host} runs rqlited {version}, and this binary has not passed the store qualification',
    action:
      'Upgrade to a production package. On a manual installation, run "wardline store qualify --save" with the binary.',
    retryable: false,
    page: {
      zh: '机器 {host} 运行的 rqlited {version} 程序文件未通过数据库合格性测试。请升级到生产安装包；如为手动安装，请对该程序文件运行“wardline store qualify --save”。',
    },
  },
  GO_LIVE_NO_BACKUP: {
    message: 'there is no backup of the last two days',
    action: 'Make one now.',
    retryable: false,
    page: { zh: '最近两天内没有备份。请立即备份。' },
  },
  GO_LIVE_BACKUP_UNUSABLE: {
    message: 'the backup {backupId} cannot be restored: {problem}',
    action: 'Check the disks of the nodes, and make a new backup.',
    retryable: false,
    page: { zh: '备份 {backupId} 无法恢复（{problem}）。请检查各节点的磁盘，并重新备份。' },
  },
  GO_LIVE_NO_BACKUP_TARGET: {
    message: 'nothing has been copied to a backup target, so every backup is on the nodes themselves',
    action: 'Set up a backup target, and wait for its first copy.',
    retryable: false,
    page: { zh: '尚未向备份目标复制任何数据，所有备份都只在节点上。请设置备份目标，并等待首次复制完成。' },
  },
  GO_LIVE_BACKUP_TARGET_FAILED: {
    message: 'the backup target does not work: {problem}',
    action: 'Check its address, its credentials and its free space.',
    retryable: false,
    page: { zh: '备份目标无法使用（{problem}）。请检查其地址、凭据和可用空间。' },
  },
  GO_LIVE_BACKUP_TARGET_IDLE: {
    message: 'no node has tried the backup target in the last two hours',
    action: 'Check the alarms of the nodes.',
    retryable: false,
    page: { zh: '最近两小时内没有节点访问过备份目标。请查看各节点的告警。' },
  },
  GO_LIVE_BACKUP_TARGET_BEHIND: {
    message: 'the backup target is out of date: {kind}',
    action: 'See on the Backups page why the copy is waiting.',
    retryable: false,
    page: {
      en: 'The backup target is out of date: {reason}. See on the Backups page why the copy is waiting.',
      zh: '备份目标上的数据不是最新的：{reason}。请在“备份与恢复”页查看复制等待的原因。',
    },
  },
  GO_LIVE_BACKUP_UNSCHEDULED: {
    message: 'the daily backup is turned off',
    action: 'Turn it on.',
    retryable: false,
    page: { zh: '每日备份已关闭。请将其开启。' },
  },
  GO_LIVE_NO_RECOVERY_KIT: {
    message:
      'no recovery kit with the current keys has been saved, so a backup could not be restored onto new machines',
    action: "At a node's console, choose Key vault > Save the recovery kit.",
    retryable: false,
    page: {
      zh: '尚未保存包含当前密钥的恢复包，备份将无法恢复到新机器上。请在节点控制台选择“Key vault → Save the recovery kit”。',
    },
  },
  GO_LIVE_NO_VAULT: {
    message: 'the site has no key vault, so calls are not recorded',
    action: 'Add a vault host.',
    retryable: false,
    page: { zh: '本站点没有密钥库，通话不会被录音。请添加密钥库主机。' },
  },
  GO_LIVE_NO_CEREMONY: {
    message: 'the custodians have not created the keys of vault {vault}',
    action:
      'Have two custodians choose Key vault → Key ceremony at the console of its host, or run "wardline vault init".',
    retryable: false,
    page: {
      zh: '密钥保管人尚未为密钥库 {vault} 生成密钥。请两名保管人在其主机的控制台选择“Key vault → Key ceremony”，或运行“wardline vault init”。',
    },
  },
  GO_LIVE_VAULT_SEALED: {
    message: 'key vault {vault} is locked, so it cannot play a recording',
    action:
      'Have the custodians choose Key vault → Unlock at the console of its host, or run "wardline vault unlock".',
    retryable: false,
    page: {
      zh: '密钥库 {vault} 已锁定，无法回放录音。请保管人在其主机的控制台选择“Key vault → Unlock”，或运行“wardline vault unlock”。',
    },
  },
  GO_LIVE_TOO_FEW_KEY_HOLDERS: {
    message: 'playback needs two people with an approval key, and key vault {vault} knows {count}',
    action:
      'Have two people enrol a key in their account, and the custodians pin each under Key vault at the console, or with "wardline vault approvers pin".',
    retryable: false,
    page: {
      zh: '回放录音需要两名持有审批密钥的人员，而密钥库 {vault} 只认可 {count} 名。请两人在各自账号中登记审批密钥，再由保管人在控制台的“Key vault”菜单中逐一确认，或运行“wardline vault approvers pin”。',
    },
  },
  GO_LIVE_KEY_HOLDER_ROLES: {
    message: 'the people with an approval key in vault {vault} cannot both request and approve a playback',
    action: 'Have a compliance officer or a duty manager enrol a key, and the custodians pin it.',
    retryable: false,
    page: {
      zh: '在密钥库 {vault} 持有审批密钥的人员中，缺少能申请或能批准回放的角色。请合规专员或值班主任登记审批密钥，并由密钥保管人确认。',
    },
  },
  GO_LIVE_NO_ALERT_CHANNEL: {
    message: 'no alert channel is enabled, so an alarm at night would reach no one',
    action: 'Add a channel, such as e-mail, SMS or WeCom.',
    retryable: false,
    page: { zh: '没有启用任何通知渠道，夜间的告警将无人知晓。请添加邮件、短信或企业微信等渠道。' },
  },
  GO_LIVE_ALERT_UNDELIVERED: {
    message: 'node {node} could not deliver a test alert to "{channel}": {kind}',
    action: 'Correct the channel, and test it on the Alerts page.',
    retryable: false,
    page: {
      en: 'Node {node} could not deliver a test alert to “{channel}”. {reason}',
      zh: '节点 {node} 无法向“{channel}”发送测试告警。{reason}',
    },
  },
  GO_LIVE_NO_DRILL: {
    message: 'the drill {drill} has not been run in the last 30 days',
    action: 'Run it.',
    retryable: false,
    page: {
      en: 'The drill “{reason}” has not been run in the last 30 days. Run it.',
      zh: '最近 30 天内没有执行过“{reason}”。请执行一次该演练。',
    },
  },
  GO_LIVE_DRILL_FAILED: {
    message: 'the last drill {drill} failed',
    action: 'Open its report, repair what it found, and repeat it for the same node.',
    retryable: false,
    page: {
      en: 'The last drill “{reason}” failed. Open its report, repair what it found, and repeat it for the same node.',
      zh: '最近一次“{reason}”未通过。请查看其报告，修复发现的问题后对同一节点重新演练。',
    },
  },
});
