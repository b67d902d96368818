/** Chinese UI text for the go-live check. */
export const zh = {
  'nav.goLive': '上线检查',
  'operationKind.goLive': '上线检查',
  'goLive.intro':
    '逐项实测第一通真实来电所依赖的一切。不会使话机振铃，也不影响通话，但会通过每个通知渠道发送测试消息。',
  'goLive.run': '开始检查',
  'goLive.neverRun': '尚未执行过上线检查。请先接好话机，并让一名坐席在急救话机上签入。',
  'goLive.ready': '可以上线：所有检查项均已通过。',
  'goLive.outdated': '本次检查已通过，但当前存在严重告警。请处理后重新检查。',
  'goLive.notReady': '尚不能上线：{failed} 项未通过，{untested} 项未能检查，{passed} 项通过。',
  'goLive.line': '检查项',
  'goLive.details': '结果与处理方法',
  'goLive.open': '前往“{page}”',
  'goLive.port.panel': '管理面板端口',
  'goLive.port.phones': '话机 TLS 端口',
  'goLiveState.pending': '未执行',
  'goLiveState.running': '检查中',
  'goLiveState.passed': '通过',
  'goLiveState.failed': '未通过',
  'goLiveState.untested': '未能检查',
  'operationStep.goLive.nodes': '节点',
  'operationStep.goLive.trunks': '中继',
  'operationStep.goLive.phones': '话机',
  'operationStep.goLive.emergency': '急救通路',
  'operationStep.goLive.clock': '时钟',
  'operationStep.goLive.certificates': '证书',
  'operationStep.goLive.firewall': '防火墙',
  'operationStep.goLive.store': '数据库',
  'operationStep.goLive.recordings': '录音',
  'operationStep.goLive.backup': '备份',
  'operationStep.goLive.custodians': '密钥保管',
  'operationStep.goLive.alerts': '告警送达',
  'operationStep.goLive.drill': '最近演练',
  'operationStep.goLive.alarms': '当前告警',
  'goLive.help.nodes': '所有服务均在运行，虚拟IP均在其归属节点上。',
  'goLive.help.trunks': '每条中继都响应每个节点，并已接受注册。',
  'goLive.help.phones': '每部话机均已注册并有响应（不振铃），且其语音已被放行。',
  'goLive.help.emergency':
    '每个急救号码都有坐席，拨测能够回到本系统且语音正常，外部急救号码已填写或已确认不使用。',
  'goLive.help.clock': '每台机器均已同步，与本机相差不超过半秒。',
  'goLive.help.certificates': '没有证书在 30 天内到期。',
  'goLive.help.firewall': '每台机器的内核都已加载防火墙规则。',
  'goLive.help.store': '每台机器运行的版本均无已知缺陷，测试写入能到达每个节点。',
  'goLive.help.recordings': '每个录音服务均有响应，并将录音复制到其他节点。',
  'goLive.help.backup': '最新备份可以恢复，备份目标上的数据是最新的，恢复包已保存。',
  'goLive.help.custodians': '每个密钥库都能解密测试密钥，且有两人可以审批回放。',
  'goLive.help.alerts': '每个渠道都能接收每个节点发出的测试告警。',
  'goLive.help.drill': '30 天内通过了节点切换演练；有灾备站点时还须通过灾备演练。',
  'goLive.help.alarms': '没有未恢复的严重告警。',
  'finding.openWarnings': '无严重告警；警告 {value} 条',
  'finding.trunksCalledOnly': '不响应 OPTIONS，仅由主站点的拨测验证：{value}',
  'finding.externalNumber': '外部急救号码（本检查不拨打）：{value}',
  'finding.isExternalNumberDeclined': '已确认不使用外部急救号码',
  'finding.trunksAnswering': '已响应：{value}',
  'finding.phonesAnswering': '已响应的话机：{value} 部',
  'finding.emergencySeats': '已签入的急救坐席：{value} 个',
  'finding.emergencyTestCalls': '中继与节点之间双向语音正常的拨测：{value} 次',
  'finding.machinesTested': '已检查机器：{value} 台',
  'finding.clockOffsetMs': '偏差不超过 {value}',
  'finding.storeVersion': 'rqlited {value}',
  'finding.slowestReplicaMs': '写入在 {value} 内到达所有节点',
  'finding.restoredBackupWallMs': '{value} 的备份已通过试恢复',
  'finding.vaultsDecrypting': '成功解密测试密钥的密钥库：{value} 个',
  'finding.keyHolders': '持有审批密钥的人员：{value} 名',
  'finding.channelsDelivering': '已接收测试告警：{value}',
  'finding.lastDrillWallMs': '{value} 通过',
  'finding.lastDrDrillWallMs': '灾备演练于 {value} 通过',
  'error.GO_LIVE_NOT_TESTED':
    '无法在机器 {host} 上完成检查（{problem}）。请确认该机器及其服务正在运行，然后重新检查。',
  'error.GO_LIVE_NODE_SILENT':
    '节点 {node} 无响应，未能检查。请检查其电源和网络（灾备节点还需检查广域网链路），然后重新检查。',
  'error.GO_LIVE_ALARM': '{reason}。请按“总览”页中该告警的提示处理。',
  'error.GO_LIVE_HOST_UNMANAGED':
    '无法检查机器 {host}：它没有管理面板，且本站点不是用“wardline init”安装的。请按指南手工检查。',
  'error.GO_LIVE_NO_ADDRESS': '节点 {node} 未持有虚拟IP，无法发起测试。请回切其虚拟IP。',
  'error.GO_LIVE_NODE_DRAINING': '节点 {node} 正在排空，只接受急救来电。请结束排空。',
  'error.GO_LIVE_NO_TRUNK': '尚未配置中继，外线来电无法接入。请添加运营商或程控交换机的中继。',
  'error.GO_LIVE_TRUNK_SILENT':
    '中继 {trunk} 对节点 {node} 无响应。请检查其地址、端口和网络路由，并确认运营商已放行该节点的虚拟IP。',
  'error.GO_LIVE_TRUNK_UNTRUSTED':
    '节点 {node} 不信任中继 {trunk} 的证书。请运营商更新证书；若使用私有 CA，请在节点配置中设置 sipTls.caFile。',
  'error.GO_LIVE_TRUNK_UNREGISTERED':
    '中继 {trunk} 未接受节点 {node} 的注册（状态 {status}）。若为 401 或 403，请更正中继的用户名和密码；否则请联系运营商。',
  'error.GO_LIVE_TRUNK_NOT_PROBED':
    '中继 {trunk} 不响应 OPTIONS，且最近 15 分钟内没有成功的拨测。请经该中继发起一次拨测。',
  'error.GO_LIVE_TRUNK_BUSY': '中继 {trunk} 的空闲线路不足，未发起拨测。请在话务较少时重新检查。',
  'error.GO_LIVE_NO_PHONE': '尚未配置话机。请添加试运行所用的话机。',
  'error.GO_LIVE_PHONES_UNREGISTERED':
    '以下话机未注册：{extensions}。请检查其电源、网络和密码，或删除不使用的话机。',
  'error.GO_LIVE_PHONES_SILENT':
    '以下话机已注册但无响应：{extensions}。请检查其电源，以及话机与节点之间的防火墙或 NAT。',
  'error.GO_LIVE_PHONES_GUESSABLE': '以下话机的密码容易被猜中：{extensions}。请逐一更换密码。',
  'error.GO_LIVE_AUDIO_BLOCKED':
    '以下话机或中继的语音未被放行，对方听不到声音：{parties}。请核对地址后在“话机”页放行。',
  'error.GO_LIVE_EXTERNAL_UNDECIDED':
    '尚未决定急救来电无人接听时是否呼叫外部号码。请在“网络与策略”中填写该号码及所用中继，或确认不使用。',
  'error.GO_LIVE_EXTERNAL_LOOPS': '外部急救号码 {number} 会转回本系统。请改填由别处接听的号码，如值班手机。',
  'error.GO_LIVE_NO_EMERGENCY_NUMBER':
    '没有可从外线拨打的急救号码。请为每个对外急救号码单独建立规则，使用 +861065129120 这样的完整格式，并标记为急救号码。',
  'error.GO_LIVE_UNDIALABLE': '内部话机无法拨打 {numbers}。请为 11* 和 12* 添加外呼规则并指定中继。',
  'error.GO_LIVE_EMERGENCY_UNSTAFFED':
    '拨打 {numbers} 时没有急救坐席会振铃。请该科室具备资质的坐席在可接急救来电且工作正常的话机上签入。',
  'error.GO_LIVE_EMERGENCY_ONE_SIDED':
    '{numbers} 的急救坐席全部归属节点 {node}，两节点之间的链路中断时，另一节点上的来电将无人接听。请把其中部分话机分配给另一节点。',
  'error.GO_LIVE_TEST_CALL_UNPROVEN':
    '未经中继 {trunk} 拨打 {number}：最近一天内没有拨测记录能证明该呼叫不会使坐席振铃。请先告知急救坐席，在“中继”页发起一次拨测，然后重新检查。',
  'error.GO_LIVE_LAST_TEST_CALL_FAILED':
    '最近一次经中继 {trunk} 对 {number} 的拨测失败：{reason}。请运营商将该号码连同中继的主叫号码送达 Wardline，然后在“中继”页重新拨测。',
  'error.GO_LIVE_TEST_CALL_FAILED':
    '节点 {node} 经中继 {trunk} 对 {number} 的拨测失败：{reason}。请运营商将该号码送达 Wardline；若没有语音，请检查中继的媒体网段和沿途的防火墙。',
  'error.GO_LIVE_CLOCK_ADRIFT':
    '机器 {host} 的时钟未与时间服务器同步。请在该机器上启用 chrony 或 systemd-timesyncd，并确认能连通时间服务器。',
  'error.GO_LIVE_CLOCK_UNKNOWN':
    '机器 {host} 无法判断其时钟是否已同步。请确认该机器上的“timedatectl”可以正常运行。',
  'error.GO_LIVE_CLOCK_OFFSET':
    '机器 {host} 与 {node} 的时钟相差 {seconds} 秒。请让所有机器使用相同的时间服务器。',
  'error.GO_LIVE_CLOCK_NOT_COMPARED': '机器 {host} 响应过慢，无法比对时钟。请检查其负载和网络链路。',
  'error.GO_LIVE_CLUSTER_CERTIFICATE':
    '机器 {host} 的以下证书无法读取或将在 30 天内到期：{files}。请在该机器上删除这些文件并运行“wardline apply”；手工安装的站点请用“wardline ca issue”重新签发。',
  'error.GO_LIVE_SERVED_CERTIFICATE':
    '节点 {node} 的{reason}所用证书将在 {days} 天后到期。请安装新证书，并重启 admin（管理面板）或 sip-engine（话机）。',
  'error.GO_LIVE_NO_HANDSHAKE':
    '节点 {node} 的{reason}无法完成 TLS 握手。请检查证书文件，以及 admin（管理面板）或 sip-engine（话机）的日志。重启后请等待一分钟。',
  'error.GO_LIVE_FIREWALL_UNUSED': '机器 {host} 未启用防火墙，这仅适用于演示。请用“wardline init”安装。',
  'error.GO_LIVE_FIREWALL_FAILED':
    '机器 {host} 的防火墙规则无法加载（{problem}）。请在该机器上运行“wardline apply”；手工安装的站点请重新生成其配置。',
  'error.GO_LIVE_FIREWALL_CHANGED':
    '机器 {host} 的防火墙规则在最近一小时内被清除或修改，现已重新加载。请停用造成此问题的工具（如 ufw 或 firewalld），然后重启 wardline-host 或等待一小时。',
  'error.GO_LIVE_STORE_FAULTY':
    '机器 {host} 运行的是 rqlited {version}，8.30.5 之前的版本可能丢失已保存的数据。请升级到包含官方 rqlited 8.30.5 或更高版本的安装包。',
  'error.GO_LIVE_NO_BACKUP': '最近两天内没有备份。请立即备份。',
  'error.GO_LIVE_BACKUP_UNUSABLE': '备份 {backupId} 无法恢复（{problem}）。请检查各节点的磁盘，并重新备份。',
  'error.GO_LIVE_NO_BACKUP_TARGET':
    '尚未向备份目标复制任何数据，所有备份都只在节点上。请设置备份目标，并等待首次复制完成。',
  'error.GO_LIVE_BACKUP_TARGET_FAILED': '备份目标无法使用（{problem}）。请检查其地址、凭据和可用空间。',
  'error.GO_LIVE_BACKUP_TARGET_IDLE': '最近两小时内没有节点访问过备份目标。请查看各节点的告警。',
  'error.GO_LIVE_BACKUP_TARGET_BEHIND':
    '备份目标上的数据不是最新的：{reason}。请在“备份与恢复”页查看复制等待的原因。',
  'error.GO_LIVE_BACKUP_UNSCHEDULED': '每日备份已关闭。请将其开启。',
  'error.GO_LIVE_NO_RECOVERY_KIT':
    '尚未保存包含当前密钥的恢复包，备份将无法恢复到新机器上。请安全管理员保存恢复包。',
  'error.GO_LIVE_NO_VAULT': '本站点没有密钥库，通话不会被录音。请添加密钥库主机。',
  'error.GO_LIVE_NO_CEREMONY':
    '密钥保管人尚未为密钥库 {vault} 生成密钥。请两名保管人在其主机上运行“wardline vault init”。',
  'error.GO_LIVE_VAULT_SEALED':
    '密钥库 {vault} 已封存，无法回放录音。请保管人在其主机上运行“wardline vault unseal”。',
  'error.GO_LIVE_TOO_FEW_KEY_HOLDERS':
    '回放录音需要两名持有审批密钥的人员，而密钥库 {vault} 只认可 {count} 名。请两人在各自账号中登记审批密钥，再由保管人分别运行“wardline vault approvers pin”。',
  'error.GO_LIVE_KEY_HOLDER_ROLES':
    '在密钥库 {vault} 持有审批密钥的人员中，缺少能申请或能批准回放的角色。请合规专员或值班主任登记审批密钥，并由密钥保管人确认。',
  'error.GO_LIVE_NO_ALERT_CHANNEL':
    '没有启用任何通知渠道，夜间的告警将无人知晓。请添加邮件、短信或企业微信等渠道。',
  'error.GO_LIVE_ALERT_UNDELIVERED': '节点 {node} 无法向“{channel}”发送测试告警。{reason}',
  'error.GO_LIVE_NO_DRILL': '最近 30 天内没有执行过“{reason}”。请执行一次该演练。',
  'error.GO_LIVE_DRILL_FAILED':
    '最近一次“{reason}”未通过。请查看其报告，修复发现的问题后对同一节点重新演练。',
};
