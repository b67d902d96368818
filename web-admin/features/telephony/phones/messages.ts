/** Texts for phones, provisioning, and what they share with trunks. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.phones': {
    en: 'Add desk phones, and set the departments and skills of each extension.',
    zh: '添加话机，设置各分机的科室和技能。',
  },
  'nav.phones': { en: 'Phones', zh: '话机' },
  'devices.saved': { en: 'Saved and applied on every node.', zh: '已保存，并已在所有节点生效。' },
  'devices.pending': {
    en: 'Saved. Not confirmed yet by node {nodes}, which applies it as soon as it can.',
    zh: '已保存。节点 {nodes} 尚未确认，恢复后会自动生效。',
  },
  'devices.kept': { en: 'Leave blank to keep', zh: '留空则不修改' },
  'devices.test': { en: 'Test', zh: '测试' },
  'devices.answered': {
    en: 'Node {node}: SIP {status} after {ms} ms',
    zh: '节点 {node}：{ms} 毫秒后收到 SIP {status}',
  },
  'devices.noAnswer': {
    en: 'Node {node}: unreachable (SIP {status}). Check the address, transport, certificate and firewall.',
    zh: '节点 {node}：不可达（SIP {status}）。请检查地址、传输协议、证书和防火墙。',
  },
  'devices.notRegistered': {
    en: 'The phone is not registered with any node. Check its power, network and password.',
    zh: '话机未在任何节点注册。请检查电源、网络和密码。',
  },

  'phone.add': { en: 'Add phone', zh: '新增话机' },
  'phone.none': {
    en: 'No phones yet. Add one, or import a spreadsheet.',
    zh: '暂无话机。请新增话机或导入表格。',
  },
  'phone.search': { en: 'Extension, location, department or MAC', zh: '分机号、位置、科室或 MAC' },
  'phone.label': { en: 'Location', zh: '位置' },
  'phone.mac': { en: 'MAC address', zh: 'MAC 地址' },
  'phone.macHelp': { en: 'Only for automatic provisioning', zh: '仅用于自动配置' },
  'phone.macChangeHelp': {
    en: 'Changing or removing it generates a new password',
    zh: '更换或清空后会生成新密码',
  },
  'phone.vendor': { en: 'Vendor', zh: '厂商' },
  'phone.vendorHelp': {
    en: 'Older Fanvil models, such as X3S and X4G, read another format. Set them up by hand.',
    zh: '方位 X3S、X4G 等旧型号使用另一种配置格式，请手动配置。',
  },
  'phone.needsRestart': {
    en: 'The phone has not accepted the resync and still has its old password. Restart it now.',
    zh: '话机未接受同步请求，仍在使用旧密码，请立即重启话机。',
  },
  'phone.user': { en: 'SIP user', zh: 'SIP 用户名' },
  'phone.userHelp': { en: 'Same as the extension', zh: '与分机号相同' },
  'phone.password': { en: 'SIP password', zh: 'SIP 密码' },
  'phone.generated': { en: 'Generated if blank', zh: '留空则自动生成' },
  'phone.encryption': { en: 'Encryption', zh: '加密' },
  'phone.dispatchNode': { en: 'Preferred node', zh: '首选节点' },
  'phone.automatic': { en: 'Automatic', zh: '自动' },
  'phone.directNumber': { en: 'Direct number', zh: '直线号码' },
  'phone.directNumberHelp': {
    en: 'Rings this phone. Unanswered calls go to its department.',
    zh: '来电直接振铃本话机，未接听时转入所属科室队列。',
  },
  'phone.gateway': { en: 'On the gateway of trunk', zh: '所在中继网关' },
  'phone.gatewayHelp': {
    en: 'Only for a port that has the same IP address as a trunk.',
    zh: '仅当话机端口与某条中继共用 IP 地址时选择。',
  },
  'phone.allowExternalCalls': { en: 'May call external numbers', zh: '允许拨打外线' },
  'phone.registeredAt': { en: 'Registered at', zh: '注册节点' },
  'phone.notRegistered': { en: 'Not registered', zh: '未注册' },
  'phone.lastRegistered': { en: 'last registered {time}', zh: '最近注册于 {time}' },
  'phone.lastHeard': { en: 'last heard {time}', zh: '最近响应于 {time}' },
  'phone.seenAt': { en: 'Node {nodes}', zh: '节点 {nodes}' },
  'phone.seenFrom': { en: 'from {address}', zh: '来自 {address}' },
  'phone.strangers': {
    en: 'Unidentified devices that cannot register: {count}',
    zh: '{count} 台未识别的设备无法注册',
  },
  'phoneSource.certificateUntrusted': {
    en: 'The phone does not trust the SIP certificate: install its CA certificate on the phone',
    zh: '话机不信任 SIP 证书：请在话机上安装其 CA 证书',
  },
  'phoneSource.certificateExpired': {
    en: 'The phone says that the SIP certificate has expired: check the phone’s clock and the certificate’s dates',
    zh: '话机认为 SIP 证书已过期：请检查话机时钟和证书有效期',
  },
  'phoneSource.certificateRejected': {
    en: 'The phone rejects the SIP certificate: check its trusted CAs, its clock and the server name in the certificate',
    zh: '话机拒绝 SIP 证书：请检查话机信任的 CA、话机时钟和证书中的服务器名称',
  },
  'phoneSource.tlsVersion': {
    en: 'The phone’s TLS is too old: enable TLS 1.2, or update the firmware',
    zh: '话机的 TLS 版本过低：请启用 TLS 1.2 或升级固件',
  },
  'phoneSource.tlsCipher': {
    en: 'No common TLS cipher: restore the phone’s default ciphers, or update the firmware',
    zh: '没有共同的 TLS 加密套件：请恢复话机的默认套件或升级固件',
  },
  'phoneSource.notTls': {
    en: 'Unencrypted SIP on the TLS port: set the phone’s transport to TLS',
    zh: '向 TLS 端口发送了未加密的 SIP：请将话机的传输协议设为 TLS',
  },
  'phoneSource.tlsOnPlainPort': {
    en: 'TLS on the unencrypted port: enter the TLS port, by default 5061, on the phone',
    zh: '向未加密端口发起了 TLS：请在话机上填写 TLS 端口（默认 5061）',
  },
  'phoneSource.handshakeAborted': {
    en: 'The TLS handshake broke off: check the phone’s trusted CAs, and any firewall in between',
    zh: 'TLS 握手中断：请检查话机信任的 CA 和中间的防火墙',
  },
  'phoneSource.closedAfterHandshake': {
    en: 'The phone sent nothing after the TLS handshake: check its trusted CAs and the server name in the certificate',
    zh: 'TLS 握手后话机未发送任何消息：请检查话机信任的 CA 和证书中的服务器名称',
  },
  'phoneSource.unknownUser': {
    en: 'Unknown user name: enter a phone’s SIP user and password',
    zh: '用户名不存在：请填写某部话机的 SIP 用户名和密码',
  },
  'phoneSource.blocked': {
    en: 'Blocked for a minute after many failed logins: correct the user name and password',
    zh: '多次认证失败，已封禁一分钟：请更正用户名和密码',
  },
  'phoneSource.tooManyConnections': {
    en: 'Too many open connections: restart the device, or the router that it shares with others',
    zh: '打开的连接过多：请重启该设备或其共用的路由器',
  },
  'phoneState.neverSeen': {
    en: 'No request of this phone has arrived: check its power, network, server address and port',
    zh: '未收到该话机的任何请求：请检查电源、网络、服务器地址和端口',
  },
  'phoneState.unencrypted': {
    en: 'Registered without TLS, so it probably refuses this seat’s encrypted calls: set the phone to TLS and SRTP',
    zh: '未通过 TLS 注册，很可能拒接该分机的加密来电：请将话机设为 TLS 和 SRTP',
  },
  'phoneState.ended': {
    en: 'The phone has stopped registering: check its power and network',
    zh: '话机已停止注册：请检查电源和网络',
  },
  'phoneState.disconnected': {
    en: 'The phone’s connection is gone: check its power and network',
    zh: '话机的连接已断开：请检查电源和网络',
  },
  'phoneState.silent': {
    en: 'The phone has stopped responding: check its power and network',
    zh: '话机已无响应：请检查电源和网络',
  },
  'phoneState.unconfirmed': {
    en: 'The phone does not respond to OPTIONS and may not ring: check firewalls and its SIP source filter',
    zh: '话机不响应 OPTIONS，可能无法振铃：请检查防火墙和话机的 SIP 来源过滤',
  },
  'phoneState.cutOff': {
    en: 'Does not ring for calls at this node, which has no link to its partner’s SIP engine',
    zh: '该节点与对端的 SIP 引擎之间没有链路，其来电无法使此话机振铃',
  },
  'phoneState.notInService': {
    en: 'Not registered at a node that is taking calls: check the phone’s servers',
    zh: '未在正在接听来电的节点注册：请检查话机的服务器设置',
  },
  'phoneCall.forwarded': {
    en: 'Its last call was forwarded: switch off call forwarding on the phone',
    zh: '最近一次来电被前转：请关闭话机的呼叫前转',
  },
  'phoneCall.encryption': {
    en: 'Its last call had no common codec or encryption: enable PCMA, and SRTP as shown in this list',
    zh: '最近一次来电的编解码或加密方式不兼容：请启用 PCMA，并按本列表设置 SRTP',
  },
  'phoneCall.unreached': {
    en: 'Its last call did not reach it: check its network and any firewall in between',
    zh: '最近一次来电未到达话机：请检查网络和中间的防火墙',
  },
  'phoneCall.wrongUser': {
    en: 'It rejected its last call as not meant for it: check its user name, and switch off the authentication of incoming calls',
    zh: '话机以账号不符拒绝了最近一次来电：请检查用户名，并关闭来电认证',
  },
  'phoneCall.declined': {
    en: 'It refused its last call without ringing: switch off Do Not Disturb, and put the handset down',
    zh: '话机未振铃即拒绝了最近一次来电：请关闭免打扰并挂好听筒',
  },
  'phoneRefusal.noCredentials': {
    en: 'No response to the password challenge: enter the password on the phone',
    zh: '未响应密码认证：请在话机上填写密码',
  },
  'phoneRefusal.foreignContact': {
    en: 'Its contact address belongs to another phone or a trunk: check the phone’s IP address and NAT settings',
    zh: '其联系地址属于其他话机或中继：请检查话机的 IP 地址和 NAT 设置',
  },
  'phoneRefusal.password': {
    en: 'Wrong password: enter it on the phone again',
    zh: '密码错误：请在话机上重新输入',
  },
  'phoneRefusal.loginName': {
    en: 'Unknown authentication name: use the SIP user',
    zh: '认证名不存在：请填写 SIP 用户名',
  },
  'phoneRefusal.digest': {
    en: 'Unsupported authentication: update the firmware',
    zh: '认证方式不受支持：请升级话机固件',
  },
  'phoneRefusal.tlsRequired': {
    en: 'Not encrypted: set the phone’s transport to TLS',
    zh: '未加密：请将话机的传输协议设为 TLS',
  },
  'phoneRefusal.otherSeat': {
    en: 'Another seat’s user name: use this seat’s SIP user',
    zh: '用户名属于其他坐席：请填写本坐席的 SIP 用户名',
  },
  'phoneRefusal.expiry': {
    en: 'Expiry too short: set at least 60 s',
    zh: '注册有效期过短：请设为 60 秒以上',
  },
  'phone.device': { en: 'Device', zh: '设备' },
  'phone.manual': { en: 'Configured by hand', zh: '手动配置' },
  'phone.resync': { en: 'Resync', zh: '同步配置' },
  'phone.credentials': { en: 'Credentials', zh: '注册信息' },
  'phone.credentialsOf': { en: 'Credentials of {extension}', zh: '分机 {extension} 的注册信息' },
  'phone.hashOnly': { en: 'Unknown: only its hash is stored', zh: '未知：系统只保存了哈希值' },
  'phone.servers': { en: 'SIP servers', zh: 'SIP 服务器' },
  'phone.drServers': { en: 'DR site (second line)', zh: '灾备站点（第二线路）' },
  'phone.ownUrl': { en: 'This device’s provisioning URL (secret)', zh: '本设备专用配置地址（保密）' },
  'phone.byHand': {
    en: 'Enter these settings in the phone. Register with all servers at the same time.',
    zh: '请在话机上填写以上信息，并同时向所有服务器注册。',
  },
  'phone.nextStep': {
    en: 'Plug in the phone and approve it under Provisioning, or enter its URL in the phone.',
    zh: '请接通话机并在“自动配置”中批准，或在话机上填写其专用配置地址。',
  },
  'phone.reset': { en: 'New password', zh: '重置密码' },
  'phone.resetSure': {
    en: 'Generate a new password? A provisioned phone fetches it; any other must be updated by hand.',
    zh: '确定生成新密码？自动配置的话机会自行获取，其他话机须手动修改。',
  },
  'phone.revoke': { en: 'Revoke device', zh: '吊销设备' },
  'phone.revokeSure': {
    en: 'Revoke this device, for example because it is lost? It cannot register or call until it is approved again.',
    zh: '确定吊销该设备（例如已丢失）？再次批准前，它无法注册或拨打电话。',
  },
  'phoneMedia.srtp': { en: 'TLS and SRTP', zh: 'TLS 和 SRTP' },
  'phoneMedia.rtp': { en: 'None', zh: '不加密' },

  'provisioning.title': { en: 'Provisioning', zh: '自动配置' },
  'provisioning.waiting': { en: 'Devices waiting for approval', zh: '待批准的设备' },
  'provisioning.none': {
    en: 'No device is waiting. A phone appears here when it asks for its configuration.',
    zh: '暂无待批准的设备。话机请求配置后会显示在这里。',
  },
  'provisioning.address': { en: 'IP address', zh: 'IP 地址' },
  'provisioning.userAgent': { en: 'Reported model', zh: '上报的型号' },
  'provisioning.seen': { en: 'Last request', zh: '最近请求' },
  'provisioning.approve': { en: 'Approve', zh: '批准' },
  'provisioning.approveSure': {
    en: 'Does the phone’s own status screen show {address}? That address will receive the password of {extension}.',
    zh: '话机状态页显示的地址是否为 {address}？该地址将获得分机 {extension} 的密码。',
  },
  'provisioning.approved': {
    en: 'Approved. Restart the phone within 30 minutes.',
    zh: '已批准。请在 30 分钟内重启话机。',
  },
  'provisioning.howTo': {
    en: 'Setting up Yealink, Fanvil, Grandstream and Poly phones',
    zh: '配置亿联、方位、潮流和 Poly 话机',
  },
  'provisioning.step1': {
    en: 'On the DHCP server of the voice VLAN, set option 42 to a time server, and option 66 to this URL with the panel’s host name or a VIP:',
    zh: '在语音 VLAN 的 DHCP 服务器上，将选项 42 设为时间服务器，将选项 66 设为以下地址（主机须为管理面板的域名或虚拟IP）：',
  },
  'provisioning.step2': {
    en: 'Make sure that the phones trust the panel’s certificate. Most reject a self-signed one.',
    zh: '确认话机信任管理面板的证书。多数话机不接受自签名证书。',
  },
  'provisioning.step3': {
    en: 'Plug in the phone. When it appears above, compare the IP address with its status screen and approve it.',
    zh: '接通话机。它出现在上表后，请与话机状态页核对 IP 地址，然后批准。',
  },
  'provisioning.step4': {
    en: 'Restart the phone. It fetches its settings, and from then on uses its own secret URL.',
    zh: '重启话机。话机获取配置后，将改用其专用的保密地址。',
  },
  'provisioning.untested': {
    en: 'These configurations have not been tested on physical phones. Try one phone of each model first.',
    zh: '这些配置尚未在实体话机上测试。请先对每种型号试用一部。',
  },
  'provisioningState.provisioned': { en: 'Provisioned', zh: '已配置' },
  'provisioningState.approved': { en: 'Approved: restart the phone', zh: '已批准，请重启话机' },
  'provisioningState.waiting': { en: 'Waiting for approval', zh: '待批准' },
  'provisioningState.notSeen': { en: 'Not seen yet', zh: '尚未请求' },

  'phone.import': { en: 'Import phones', zh: '导入话机' },
  'devices.importTrunks': { en: 'Import trunks', zh: '导入中继' },
  'devices.importHelp': {
    en: 'Existing entries and their passwords stay as they are.',
    zh: '已有的记录及其密码不会被修改。',
  },
  'phone.savePasswords': { en: 'Download passwords', zh: '下载密码清单' },
  'phone.setDepartments': { en: 'Set departments', zh: '设置科室' },
  'phone.setDepartmentsNote': {
    en: 'These replace the present departments of each phone.',
    zh: '所选科室将替换这些话机现有的科室。',
  },
  'phone.resyncNote': {
    en: 'A phone may restart. Emergency phones and those without a MAC address are left out.',
    zh: '话机可能会重启。急救话机和没有 MAC 地址的话机不参与批量同步。',
  },
  'phone.resyncRefused': {
    en: 'The phone did not accept the request. Restart it.',
    zh: '话机未接受同步请求，请重启话机。',
  },
  'phone.deleteNote': {
    en: 'These phones will get no more calls. Emergency phones can only be deleted one at a time.',
    zh: '删除后这些话机将无法接打电话。急救话机只能逐部删除。',
  },

  'deviceOptions.title': { en: 'Networks and policy', zh: '网络与策略' },
  'deviceOptions.phoneNetworks': { en: 'Phone networks', zh: '话机网段' },
  'deviceOptions.phoneNetworksHelp': {
    en: 'The firewall admits audio only from these, such as 10.20.0.0/22. If empty: the subnets of the nodes.',
    zh: '防火墙只接收来自这些网段的语音，如 10.20.0.0/22。留空则为节点所在的子网。',
  },
  'deviceOptions.unpinned': { en: 'Unpinned networks', zh: '不校验源地址的网段' },
  'deviceOptions.unpinnedHelp': {
    en: 'For devices that send audio from another address or port than their SDP gives.',
    zh: '适用于语音的源地址或端口与 SDP 不一致的设备。',
  },
  'deviceOptions.emergencyNumber': { en: 'External emergency number', zh: '外部急救号码' },
  'deviceOptions.emergencyHelp': {
    en: 'Rings when no agent answers an emergency',
    zh: '急救来电无人接听时转接',
  },
  'deviceOptions.emergencyTrunks': { en: 'Its trunks, in order', zh: '所用中继（按顺序）' },
  'deviceOptions.emergencyLines': { en: 'Calls at one time', zh: '同时呼叫数' },
  'deviceOptions.emergencyLinesHelp': {
    en: 'Enter the lines that the number has. If empty: 1, or 10 for a dispatch centre. Further emergencies wait for a line while the seats ring.',
    zh: '请填写该号码的线路数。留空时为 1，急救调度中心为 10。其余急救来电等待空闲线路，坐席继续振铃。',
  },
  'deviceOptions.emergencyPublic': {
    en: 'This is a dispatch centre: connect it without asking it to press 1 (120 is never asked)',
    zh: '该号码是急救调度中心：直接接通，不要求按 1 确认（120 始终无需按键）',
  },
  'deviceOptions.emergencyDeclined': {
    en: 'Use no external number: unanswered emergency callers keep waiting for an agent',
    zh: '不使用外部号码：无人接听的急救来电继续排队等待坐席',
  },
  'deviceOptions.askNetworks': {
    en: 'Which networks are the phones in? Until you enter them, only phones in the subnets of the nodes can be heard.',
    zh: '话机位于哪些网段？填写之前，只有节点所在子网内的话机能正常通话。',
  },
  'deviceOptions.askExternal': {
    en: 'No external number rings when no agent answers an emergency call. Enter one, or decline it, before going live.',
    zh: '急救来电无人接听时，目前不会呼叫任何外部号码。上线前请填写该号码，或确认不使用。',
  },
  'deviceOptions.policyHelp': {
    en: 'Unencrypted registrations and calls are then rejected. Emergency calls are always accepted.',
    zh: '启用后将拒绝未加密的注册和呼叫。急救呼叫始终放行。',
  },
  'deviceOptions.wait': { en: 'Phones wait for more digits', zh: '话机等待后续号码' },
  'deviceOptions.waitHelp': {
    en: 'If off, provisioned phones send 120 or a mobile number at once. Turn it on and resync the phones before you add a number such as 1201.',
    zh: '关闭时，自动配置的话机拨完 120 或手机号即发出。添加 1201 这类号码前，请先开启并为话机同步配置。',
  },
  'deviceOptions.caUrl': { en: 'CA certificate URL for Yealink phones', zh: '亿联话机的 CA 证书地址' },
  'deviceOptions.caUrlHelp': {
    en: 'If empty, provisioned Yealink phones accept any certificate.',
    zh: '留空时，自动配置的亿联话机会接受任何证书。',
  },
  'requireEncryption.phones': { en: 'Require TLS and SRTP for phones', zh: '话机必须使用 TLS 和 SRTP' },
  'requireEncryption.trunks': { en: 'Require TLS and SRTP for trunks', zh: '中继必须使用 TLS 和 SRTP' },

  'deviceHistory.compare': { en: 'Compare', zh: '对比' },
  'deviceHistory.changes': {
    en: 'What restoring version {version} would change',
    zh: '恢复到版本 {version} 的变化',
  },
  'deviceHistory.same': { en: 'No differences, apart from any passwords', zh: '除密码外没有差异' },
  'deviceHistory.secrets': {
    en: 'Passwords are not shown. Existing phones keep theirs; trunks and deleted phones get those of that version.',
    zh: '密码不予显示。现有话机保留当前密码；中继和已删除的话机恢复为该版本的密码。',
  },
  'deviceDifference.added': { en: 'Added', zh: '新增' },
  'deviceDifference.removed': { en: 'Deleted', zh: '删除' },
  'deviceDifference.changed': { en: 'Changed', zh: '修改' },

  'admission.phoneNetworks': {
    en: 'Add {network} to the phone networks, for {parties}',
    zh: '将 {network} 加入话机网段（话机 {parties}）',
  },
  'admission.unpinnedNetworks': {
    en: 'Add {network} to the unpinned networks, for {parties} behind NAT',
    zh: '将 {network} 加入不校验源地址的网段（NAT 之后的话机 {parties}）',
  },
  'admission.mediaNetworks': {
    en: 'Add {network} to the media addresses of trunk {parties}',
    zh: '将 {network} 加入中继 {parties} 的媒体地址',
  },
  'admission.admit': { en: 'Admit this audio', zh: '放行以上语音' },

  'alarm.audioBlocked': {
    en: 'Some phones or trunks cannot be heard: their audio is not admitted',
    zh: '部分话机或中继单通：其语音未被放行',
  },
  'alarm.audioBlocked.next': {
    en: 'If the addresses are the hospital’s or its carrier’s, admit them under Phones. If a phone’s address is unknown, give that phone a new password and tell the security administrator.',
    zh: '如地址属于本院或运营商，请在“话机”页放行。如话机的地址来源不明，请更换该话机的密码并通知安全管理员。',
  },
  'alarm.calls.phonesCutOff': {
    en: 'Some phones do not ring for calls at node {node}',
    zh: '部分话机不会为节点 {node} 的来电振铃',
  },
  'alarm.calls.phonesCutOff.next': {
    en: 'They are registered only at its partner. Finish the upgrade, or allow the port of the SIP engine link (7448) between the nodes.',
    zh: '这些话机只在对端注册。请完成升级，或在两个节点之间放行 SIP 引擎链路的端口（7448）。',
  },
  'alarm.calls.devicesNotApplied': {
    en: 'Node {node} does not use the latest phones and trunks',
    zh: '节点 {node} 未应用最新的话机和中继配置',
  },
  'alarm.calls.devicesNotApplied.next': {
    en: 'Correct the cause shown below, or restore an earlier version under Settings → Phones.',
    zh: '请排除下方所示的原因，或在“设置 → 话机”页恢复较早的版本。',
  },
  'alarm.trunkChangeUndone': {
    en: 'A change cut off the last emergency trunk ({trunks}), and was undone',
    zh: '一项修改使最后一条急救中继（{trunks}）中断，已自动撤销',
  },
  'alarm.trunkChangeUndone.next': {
    en: 'The earlier settings are in use again. Check the new ones with the carrier before you save them again. The versions under Settings → Phones show what was changed.',
    zh: '已恢复修改前的设置。请与运营商核对新设置后再保存。修改内容见“设置 → 话机”页的版本记录。',
  },
  'alarm.mediaNetworksNotApplied': {
    en: 'The firewall of node {node} cannot be updated, so new trunks and phone networks may have no audio',
    zh: '节点 {node} 的防火墙无法更新，新增的中继和话机网段可能没有声音',
  },
  'alarm.mediaNetworksNotApplied.next': {
    en: 'Check the services wardline-host and wardline-packet-filter on that node.',
    zh: '请检查该节点的 wardline-host 和 wardline-packet-filter 服务。',
  },

  'audit.phoneAdded': { en: 'Phone added', zh: '新增话机' },
  'audit.phoneChanged': { en: 'Phone edited', zh: '修改话机' },
  'audit.phoneRemoved': { en: 'Phone deleted', zh: '删除话机' },
  'audit.phonesRemoved': { en: 'Phones deleted', zh: '批量删除话机' },
  'audit.phonesImported': { en: 'Phones imported', zh: '导入话机' },
  'audit.phonePasswordShown': { en: 'Phone password viewed', zh: '查看话机密码' },
  'audit.phonePasswordReset': { en: 'Phone password reset', zh: '重置话机密码' },
  'audit.phoneRevoked': { en: 'Device revoked', zh: '吊销设备' },
  'audit.phoneApproved': { en: 'Device approved', zh: '批准设备' },
  'audit.phoneProvisioned': { en: 'Configuration sent to a device', zh: '向设备下发配置' },
  'audit.phoneResynced': { en: 'Phone resynchronised', zh: '同步话机配置' },
  'audit.trunkAdded': { en: 'Trunk added', zh: '新增中继' },
  'audit.trunkChanged': { en: 'Trunk edited', zh: '修改中继' },
  'audit.trunkChangeUndone': { en: 'Trunk change undone automatically', zh: '中继修改已自动撤销' },
  'builtInAuthor.trunkGuard': { en: 'Automatic undo', zh: '自动撤销' },
  'audit.trunkRemoved': { en: 'Trunk deleted', zh: '删除中继' },
  'audit.trunksImported': { en: 'Trunks imported', zh: '导入中继' },
  'audit.deviceOptionsChanged': { en: 'Networks and policy changed', zh: '修改网络与策略' },
  'audit.externalNumberSet': {
    en: 'Networks and policy changed: external emergency number set',
    zh: '修改网络与策略：设置外部急救号码',
  },
  'audit.externalNumberDeclined': {
    en: 'Networks and policy changed: external emergency number declined',
    zh: '修改网络与策略：确认不使用外部急救号码',
  },
  'audit.externalNumberRemoved': {
    en: 'Networks and policy changed: external emergency number removed',
    zh: '修改网络与策略：清除外部急救号码',
  },
  'audit.audioAdmitted': { en: 'Blocked audio admitted', zh: '放行被拦截的语音' },
  'audit.devicesRestored': { en: 'Phones and trunks restored', zh: '恢复话机和中继配置' },
  'auditDetail.deviceVersion': { en: 'Version {value}', zh: '版本 {value}' },
  'auditDetail.mac': { en: 'MAC {value}', zh: 'MAC {value}' },
  'auditDetail.deviceAddress': { en: 'Device address {value}', zh: '设备地址 {value}' },
} satisfies TextTable;

export const hints = defineHints('phonesApi', {
  phoneAddress: {
    en: "Enter the phone's address as an IPv4 address such as 10.77.0.1.",
    zh: '请填写话机的 IPv4 地址，如 10.77.0.1。',
  },
  admittedNetworks: { en: 'List the networks to admit.', zh: '请列出要放行的地址或网段。' },
  existsAlready: {
    en: 'This entry exists with another value. Edit it in the list, or remove this row.',
    zh: '该记录已存在，且此项与现有设置不同。请在列表中编辑，或从文件中删除此行。',
  },
  fileName: { en: 'Enter a file name.', zh: '请填写文件名。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
