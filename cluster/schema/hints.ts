/** The validation hints of the configuration schemas and their checks. */
import { defineHints } from '../base/text-table.js';

export const configHints = defineHints('config', {
  chatEnabled: { en: 'Choose whether web chat is enabled.', zh: '请选择是否启用在线咨询。' },
  chatOrigin: {
    en: 'Enter an address without a path, such as https://www.hospital.example.',
    zh: '请填写不含路径的地址，例如 https://www.hospital.example。',
  },
  chatWebsites: { en: 'Enter up to 20 websites.', zh: '最多填写 20 个网站。' },
  chatProxies: {
    en: 'Enter up to 20 IPv4 addresses of reverse proxies.',
    zh: '请填写反向代理的 IPv4 地址，最多 20 个。',
  },
  chatTitle: { en: 'Enter a title of at most 40 characters.', zh: '请填写标题，最多 40 个字符。' },
  chatGreeting: { en: 'Enter a greeting of at most 300 characters.', zh: '请填写欢迎语，最多 300 个字符。' },
  chatColour: { en: 'Enter a colour such as #0b6b74.', zh: '请填写颜色，例如 #0b6b74。' },
  chatChanges: {
    en: 'Choose whether the bot books, moves and cancels appointments.',
    zh: '请选择机器人是否办理预约、改约和取消。',
  },
  chatLookups: {
    en: 'Choose whether the bot offers personal lookups.',
    zh: '请选择机器人是否提供个人信息查询。',
  },
  upTo2000: { en: 'Enter a number from 1 to 2000.', zh: '请填写 1 至 2000 之间的数。' },

  smsCallbackSources: {
    en: 'Enter up to 32 IPv4 addresses, or networks no larger than 10.20.0.0/24.',
    zh: '请填写最多 32 个 IPv4 地址，或不大于 10.20.0.0/24 的网段。',
  },
  smsFetched: {
    en: 'Choose whether replies and receipts are fetched.',
    zh: '请选择是否主动拉取回复和回执。',
  },
  smsQueue: {
    en: 'Enter the name of the queue as the console shows it, such as Alicom-Queue-1234-SmsUp.',
    zh: '请填写控制台显示的队列名称，如 Alicom-Queue-1234-SmsUp。',
  },
  smsCountryCodes: {
    en: 'Enter up to 50 country codes or longer prefixes, such as +852.',
    zh: '请填写最多 50 个国家或地区代码（或更长的号码前缀），例如 +852。',
  },
  upTo100000: { en: 'Enter a number from 1 to 100000.', zh: '请填写 1 到 100000 之间的数字。' },
  smsGatewayType: { en: 'Choose a gateway type.', zh: '请选择网关类型。' },
  smppHost: {
    en: "Enter the SMS centre's host name or IP address, without a port.",
    zh: '请填写短信中心的主机名或 IP 地址，不含端口。',
  },
  smppPort: { en: "Enter the SMS centre's port, such as 2775.", zh: '请填写短信中心的端口，例如 2775。' },
  smppTls: { en: 'Choose whether the connection uses TLS.', zh: '请选择连接是否使用 TLS。' },
  smppSystemType: {
    en: 'Enter the system type from the provider, or leave it empty.',
    zh: '请填写服务商提供的系统类型，或留空。',
  },
  smsAccount: {
    en: 'Enter the account name or key ID from the provider.',
    zh: '请填写服务商提供的账号或密钥 ID。',
  },
  smsSecret: {
    en: 'Enter the password or secret key. It must be entered again when the address changes.',
    zh: '请填写密码或密钥。地址变更后须重新填写。',
  },
  smsSender: {
    en: 'Enter the sending number from the provider, or leave it empty.',
    zh: '请填写服务商提供的发送号码，或留空。',
  },
  smsNumberFormat: { en: 'Choose the number format.', zh: '请选择号码格式。' },
  smsRequestBody: {
    en: 'Enter the request body, or leave it empty for a GET request.',
    zh: '请填写请求体；使用 GET 请求时留空。',
  },
  smsAuthorization: {
    en: 'Enter the Authorization header, such as "Bearer {secret}", or leave it empty.',
    zh: '请填写 Authorization 头，例如“Bearer {secret}”，或留空。',
  },
  smsParameterName: {
    en: 'Enter the name from the provider’s documentation, such as mobile: letters, digits, _ and -.',
    zh: '请填写服务商文档中的参数名，例如 mobile；可使用字母、数字、_ 和 -。',
  },
  smsStatusValues: {
    en: 'Enter the values from the provider’s documentation, separated by commas.',
    zh: '请填写服务商文档中的状态值，多个值用逗号分隔。',
  },
  smsSuccessText: {
    en: 'Enter the text that a successful response contains, or leave it empty.',
    zh: '请填写成功应答包含的文字，或留空。',
  },
  smsEnterpriseName: {
    en: 'Enter the customer name exactly as the provider has it.',
    zh: '请填写集团客户名称，须与服务商登记的完全一致。',
  },
  smsSignCode: {
    en: 'Enter the code of the sender name, not the name itself.',
    zh: '请填写签名编码，而不是签名文字。',
  },
  smsExtension: {
    en: 'Enter an extension of up to 12 digits, or leave it empty.',
    zh: '请填写最多 12 位数字的扩展码，或留空。',
  },
  smsServiceId: {
    en: 'Enter the service code of up to 10 characters, or leave it empty.',
    zh: '请填写业务代码（最多 10 个字符），或留空。',
  },
  smsEnterpriseCode: {
    en: 'Enter the enterprise code of 6 characters, or leave it empty to use the account.',
    zh: '请填写 6 位企业代码；留空则使用账号。',
  },
  smsOneWay: { en: 'Choose whether the account receives replies.', zh: '请选择该账号能否接收回复。' },
  smsAppId: { en: 'Enter the SDKAppID of the SMS application.', zh: '请填写短信应用的 SDKAppID。' },
  smsRegion: { en: 'Enter the region, such as ap-guangzhou.', zh: '请填写地域，例如 ap-guangzhou。' },
  smsTemplateId: {
    en: 'Enter a unique ID of letters, digits and hyphens that starts with a lower-case letter.',
    zh: '请填写不重复的编号，由字母、数字和连字符组成，以小写字母开头。',
  },
  smsTemplateName: { en: 'Enter a name for the template.', zh: '请填写模板名称。' },
  smsTemplateText: { en: 'Enter a text of at most 500 characters.', zh: '请填写内容，最多 500 个字符。' },
  smsProviderTemplate: {
    en: "Enter the provider's template code, or leave it empty.",
    zh: '请填写服务商的模板代码，或留空。',
  },
  smsEnabled: { en: 'Choose whether SMS is enabled.', zh: '请选择是否启用短信。' },
  smsSignature: {
    en: 'Enter the registered sender name, without brackets.',
    zh: '请填写已报备的短信签名，不含括号。',
  },
  upTo100: { en: 'Enter a number from 1 to 100.', zh: '请填写 1 至 100 之间的数。' },
  smsTemplates: { en: 'Keep at most 100 templates.', zh: '最多保留 100 个模板。' },
  portalUrl: {
    en: 'Enter a URL that starts with https:// and contains {token}.',
    zh: '请填写以 https:// 开头且包含 {token} 的地址。',
  },
  portalKey: {
    en: "Enter the portal's key of 64 hex digits. It must be entered again when the URL changes.",
    zh: '请填写门户的 64 位十六进制密钥。地址变更后须重新填写。',
  },
  portalMinutes: { en: 'Enter a number from 5 to 1440.', zh: '请填写 5 至 1440 之间的数。' },
  portalTemplate: {
    en: 'Choose a template that uses {link}, and no other variable than {minutes}.',
    zh: '请选择包含 {link} 的模板，其他变量只能使用 {minutes}。',
  },

  wholeNumber: {
    en: 'Enter a whole telephone number, without spaces.',
    zh: '请填写完整的国内电话号码，不含空格。',
  },
  surgeChannels: { en: 'Choose SMS, a call or both.', zh: '请选择短信、电话或两者。' },
  surgeReserves: { en: 'List at most 100 reserve agents.', zh: '最多可列出 100 名后备坐席。' },
  surgeMessage: { en: 'Enter a message of at most 200 characters.', zh: '请填写通知内容，最多 200 个字符。' },
  backupTrunks: { en: 'Choose among the backup trunks.', zh: '请从备用中继中选择。' },
  optionalPrompt: { en: 'Choose a prompt, or leave it empty.', zh: '请选择提示音，或留空。' },

  surveyHosting: { en: 'Choose where the survey form runs.', zh: '请选择问卷页面的部署位置。' },
  surveyUrl: {
    en: 'Enter the address that patients open, such as https://survey.example.org/hospital.',
    zh: '请填写患者访问的地址，例如 https://survey.example.org/hospital。',
  },
  surveyAccessKey: {
    en: 'Enter the access key of the survey service. Enter it again when the address changes.',
    zh: '请填写问卷服务的访问密钥。地址变更后须重新填写。',
  },
  surveyLinks: { en: 'Give the settings of the SMS links.', zh: '请提供短信链接的设置。' },

  queueStrategy: {
    en: 'Use "longestIdle", "fewestCalls" or "ringAll".',
    zh: '请选择振铃策略：最长空闲、最少接听或同时振铃。',
  },
  queueOverrides: {
    en: 'List the queues that override the defaults, at most one per department.',
    zh: '每个科室最多一条排队设置。',
  },
  millisecondRange: {
    en: 'Enter a whole number of milliseconds from {min} to {max}.',
    zh: '请填写 {min} 至 {max} 之间的整数（毫秒）。',
  },
  atLeast: { en: 'Enter {min} or more.', zh: '请填写 {min} 或更大的值。' },
  codeList: {
    en: 'List at most 100 entries, each with a code and names.',
    zh: '最多 100 条，每条都要有代码和名称。',
  },
  reasonCode: {
    en: 'Enter the code for the reason as 1 to 16 digits, such as 1.',
    zh: '请填写 1 至 16 位数字，如 1。',
  },
  dispositionCode: {
    en: 'Enter the code for the disposition as 1 to 16 digits, such as 1.',
    zh: '请填写 1 至 16 位数字，如 1。',
  },
  announcementLanguages: {
    en: 'List "zh", "en" or both, in announcement order.',
    zh: '请按播报顺序选择中文和英文，或只选其一。',
  },

  riskDestination: {
    en: 'Enter "international", or a prefix such as +86168*.',
    zh: '请填写“international”，或号码前缀，例如 +86168*。',
  },
  riskDestinationCount: { en: 'List 1 to 500 destinations.', zh: '请填写 1 至 500 个被叫范围。' },
  riskRuleCount: { en: 'List at most 50 rules.', zh: '最多 50 条规则。' },
  riskRuleId: { en: 'Give each rule its own ID.', zh: '每条规则须使用不同的 ID。' },
  riskDestinations: {
    en: 'Give destinations for tollFraud, and for no other detector.',
    zh: '只有 tollFraud 规则须填写 destinations。',
  },

  text4096: { en: 'Enter at most 4,096 characters.', zh: '最多 4096 个字符。' },
  certificates: {
    en: 'Paste one or more certificates in PEM format.',
    zh: '请粘贴一份或多份 PEM 格式的证书。',
  },
  consentTitle: { en: 'Enter a title of at most 100 characters.', zh: '请填写标题，最多 100 个字符。' },
  consentText: { en: 'Enter a text of at most 8,000 characters.', zh: '请填写正文，最多 8000 个字符。' },
  consentType: { en: 'Choose the type of the form.', zh: '请选择文书类型。' },
  consentTitles: { en: 'Enter the title in both languages.', zh: '请填写中英文标题。' },
  consentTexts: { en: 'Enter the text in both languages.', zh: '请填写中英文正文。' },
  hospitalNames: { en: "Enter the hospital's name in both languages.", zh: '请填写医院的中英文名称。' },
  consentUrl: {
    en: 'Enter the address of the public listener, such as https://chat.example.org.',
    zh: '请填写患者访问的地址，例如 https://chat.example.org。',
  },
  signingProvider: { en: 'Choose a signing provider.', zh: '请选择签章方式。' },
  pkcs11Module: {
    en: 'Enter the path of a PKCS#11 module below /usr or /opt.',
    zh: '请填写位于 /usr 或 /opt 下的 PKCS#11 模块路径。',
  },
  cscUrl: {
    en: 'Enter the https address of the CSC API, such as https://ca.example/csc/v1.',
    zh: '请填写 CSC 接口的 https 地址，例如 https://ca.example/csc/v1。',
  },
  timeStampUrl: {
    en: 'Enter the address of an RFC 3161 time-stamp service.',
    zh: '请填写 RFC 3161 时间戳服务的地址。',
  },

  deskAction: { en: 'Use "book", "move" or "cancel".', zh: '请使用 "book"、"move" 或 "cancel"。' },

  interfaceKind: {
    en: 'Set "kind" to "hl7", "fhir", "soap", "http", "sql" or "push".',
    zh: '类型须为 hl7、fhir、soap、http、sql 或 push。',
  },
  useOnce: { en: 'List each use at most once.', zh: '每种用途只能选择一次。' },
  text16384: { en: 'Enter at most 16,384 characters.', zh: '最多 16384 个字符。' },

  certificate: { en: 'Paste a certificate in PEM format.', zh: '请粘贴 PEM 格式的证书。' },

  interfaceUrl: {
    en: 'Enter a URL that starts with https:// or http://, without a user name.',
    zh: '请填写以 https:// 或 http:// 开头的地址，不含用户名。',
  },
  charset: { en: 'Use "utf-8" or "gb18030".', zh: '请选择 UTF-8 或 GB18030。' },
  identifierType: {
    en: 'Enter the identifier type as it appears in PID-3.5, such as MR.',
    zh: '请按 PID-3.5 中的写法填写标识类型，例如 MR。',
  },
  assigningAuthority: {
    en: 'Enter the assigning authority as it appears in PID-3.4.',
    zh: '请按 PID-3.4 中的写法填写分配机构。',
  },
  hl7Port: { en: 'Enter a port from {min} to {max}.', zh: '请填写 {min} 至 {max} 之间的端口。' },
  senderAddress: {
    en: 'Enter an IPv4 address or a network such as 10.20.0.0/24.',
    zh: '请填写 IPv4 地址或网段，例如 10.20.0.0/24。',
  },
  senderAddresses: { en: 'List the addresses that may send messages.', zh: '请填写允许发送消息的地址。' },
  hisHost: { en: 'Enter the host name or address of the HIS.', zh: '请填写 HIS 的主机名或地址。' },
  hl7Name: {
    en: 'Enter a name of at most 180 characters, without |, ~, \\ and &.',
    zh: '最多 180 个字符，不能含 |、~、\\ 和 &。',
  },
  identifierSystem: {
    en: 'Enter an identifier system such as urn:oid:2.16.156.10011.1.3.',
    zh: '请填写标识体系，例如 urn:oid:2.16.156.10011.1.3。',
  },
  clientId: { en: 'Enter the client ID.', zh: '请填写客户端 ID。' },
  scopes: { en: 'Enter the scopes, separated by spaces.', zh: '请填写授权范围，以空格分隔。' },
  soapEnvelope: { en: 'Use "soap11", "soap12" or "xml".', zh: '请选择 SOAP 1.1、SOAP 1.2 或 XML。' },
  printableAscii: {
    en: 'Enter printable ASCII characters without quotes.',
    zh: '只能使用可打印的 ASCII 字符，不能含引号。',
  },
  optionalUserName: { en: 'Enter the user name, or leave it empty.', zh: '请填写用户名，或留空。' },
  template: {
    en: 'Enter a template or query of at most 16,384 characters.',
    zh: '请填写模板或查询语句，最多 16384 个字符。',
  },
  mappedPath: { en: 'Enter the column or the path of this value.', zh: '请填写该值对应的列名或路径。' },
  translation: {
    en: 'Enter each code once with its meaning, as in 1=男, 2=女.',
    zh: '请逐个填写代码及其含义，代码不能重复，例如 1=男, 2=女。',
  },
  operationPath: {
    en: 'Enter a path that starts with "/", or a query that starts with "?".',
    zh: '请填写以“/”开头的路径，或以“?”开头的查询参数。',
  },
  databaseName: {
    en: "Enter the name of the database, or Oracle's service name.",
    zh: '请填写数据库名；Oracle 请填写服务名。',
  },
  databaseZone: {
    en: 'Choose a time zone, such as Asia/Shanghai or UTC.',
    zh: '请选择时区，例如 Asia/Shanghai 或 UTC。',
  },
  databaseUser: { en: 'Enter the name of the read-only account.', zh: '请填写只读账号的用户名。' },
  codes: { en: 'Enter codes, separated by commas.', zh: '请填写代码，多个代码以逗号分隔。' },
  operation: { en: 'Choose an operation.', zh: '请选择服务。' },
  operations: { en: 'Add from 1 to 32 operations.', zh: '请添加 1 至 32 个服务。' },
  httpMethod: { en: 'Use "GET" or "POST".', zh: '请选择 GET 或 POST。' },
  requestPath: {
    en: 'Enter a path that starts with "/", without a query.',
    zh: '请填写以“/”开头的路径，不含查询参数。',
  },
  fieldName: {
    en: 'Enter a name of letters and digits, starting with a letter.',
    zh: '名称须以字母开头，只能含字母和数字。',
  },
  senderNames: { en: 'List up to 16 names.', zh: '最多 16 个名称。' },
  requests: { en: 'List at most 32 requests.', zh: '最多 32 个请求。' },

  voicemailMode: { en: 'Use "afterHours", "overflow" or "both".', zh: '请选择下班后、排队超时，或两者。' },
  voicemailNeedsRecording: {
    en: 'Allow recording in this department, or turn its voicemail off.',
    zh: '留言也是录音：请允许该科室录音，或关闭其语音留言。',
  },

  accountName: {
    en: 'Enter 2 to 32 letters, digits, ".", "_" or "-", starting with a letter or digit.',
    zh: '请填写 2 至 32 个字母、数字、“.”“_”或“-”，以字母或数字开头。',
  },
  newPassword: { en: 'Enter a password of 12 to 128 characters.', zh: '密码须为 12 至 128 个字符。' },
  roles: { en: 'List at least one role.', zh: '请至少选择一个角色。' },

  tieringDays: { en: 'Enter a number of days from 1 to 36500.', zh: '请填写 1 至 36500 之间的天数。' },

  nodeName: {
    en: 'Use 1 to 8 characters from a-z and 0-9, starting with a letter.',
    zh: '名称为 1 至 8 位，只能用 a-z 和 0-9，以字母开头。',
  },
  subnet: {
    en: "Enter the location's subnet in CIDR notation, such as 10.77.0.0/24.",
    zh: '请以 CIDR 格式填写子网，如 10.77.0.0/24。',
  },
  unusedAddress: { en: 'Enter an unused address.', zh: '请填写未被占用的地址。' },
  uniqueNodeName: { en: 'Use a unique name for each node.', zh: '每台主机的名称不能重复。' },
  addressInSubnetOf: {
    en: 'Enter an address within {subnet}, other than its first (network) and last (broadcast) address.',
    zh: '请填写 {subnet} 内的地址，但不能是首个（网络地址）或末个（广播地址）。',
  },
  addressInSubnet: { en: 'Enter an address within the subnet.', zh: '请填写子网内的地址。' },
  separateSubnet: { en: 'Use a separate subnet for each location.', zh: '每个站点须使用独立的子网。' },
  nodeOrder: {
    en: 'Add nodes in this order: the partner, a DR node, a second DR node, the witness.',
    zh: '请按此顺序添加节点：对端节点、灾备节点、第二个灾备节点、仲裁节点。',
  },
  addressInUse: {
    en: 'Another machine has this address. Remove it there, or choose another address on every node.',
    zh: '该地址已被其他主机占用，请释放或改用其他地址。',
  },
  swap: {
    en: 'Run "swapoff -a" and remove swap from /etc/fstab.',
    zh: '请运行“swapoff -a”，并从 /etc/fstab 中删除交换分区。',
  },
  nodeAddress: {
    en: "Enter the node's fixed address as an IPv4 address such as 10.77.0.1.",
    zh: '请填写 IPv4 地址，如 10.77.0.1。',
  },
  serviceAddress: {
    en: "Enter the node's home service address as an IPv4 address such as 10.77.0.1.",
    zh: '请填写 IPv4 地址，如 10.77.0.1。',
  },
  gatewayAddress: {
    en: "Enter the location's gateway as an IPv4 address such as 10.77.0.1.",
    zh: '请填写 IPv4 地址，如 10.77.0.1。',
  },
  publicAddress: {
    en: "Enter the node's public address as an IPv4 address such as 10.77.0.1.",
    zh: '请填写 IPv4 地址，如 10.77.0.1。',
  },

  seatId: {
    en: 'Enter an ID for the seat using a-z, 0-9 and "-", starting with a letter.',
    zh: '坐席编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  extension: {
    en: 'Enter the extension as 1 to 7 digits, such as 8001.',
    zh: '请填写分机号，1 至 7 位数字，如 8001。',
  },
  sipUser: {
    en: 'Enter a user name using letters, digits, ".", "_" and "-".',
    zh: '用户名只能用字母、数字、“.”“_”和“-”。',
  },
  passwordHashes: { en: 'Enter {"sha256": ..., "md5": ...}.', zh: '请填写 {"sha256": ..., "md5": ...}。' },
  sha256Hash: {
    en: 'Enter the SHA-256 hash of user:realm:password as 64 lower-case hex digits.',
    zh: '请填写 user:realm:password 的 SHA-256 哈希值（64 位小写十六进制）。',
  },
  md5Hash: {
    en: 'Enter the MD5 hash of user:realm:password as 32 lower-case hex digits.',
    zh: '请填写 user:realm:password 的 MD5 哈希值（32 位小写十六进制）。',
  },
  departmentIds: { en: 'List at most 200 department IDs.', zh: '请选择科室，最多 200 个。' },
  departmentIdList: { en: 'List department IDs.', zh: '请选择科室。' },
  skillIds: { en: 'List at most 200 skill IDs.', zh: '请选择技能，最多 200 个。' },
  dispatchNode: { en: 'Enter the ID of a full node at this site.', zh: '请填写本站点中全功能节点的编号。' },
  agents: { en: 'List at most 5000 agents.', zh: '最多 5000 名坐席人员。' },
  agentLogin: {
    en: "Enter the agent's login number as 1 to 16 digits, such as 1001.",
    zh: '请填写坐席工号，1 至 16 位数字，如 1001。',
  },
  pinHash: {
    en: 'Enter scrypt$N$r$p$salt$hash with the salt and the 32-byte hash in base64, never the PIN itself.',
    zh: '请填写 scrypt$N$r$p$salt$hash（盐和 32 字节哈希用 base64），切勿填写 PIN 本身。',
  },
  pinHashCost: {
    en: 'Regenerate the hash with N=16384, r=8, p=1.',
    zh: '请使用参数 N=16384、r=8、p=1 重新生成哈希值。',
  },
  agentAccount: {
    en: 'Enter the username of a panel account, or leave it empty.',
    zh: '请填写管理面板的用户名，或留空。',
  },
  uniqueSipUser: {
    en: 'Assign a unique user name to each phone; it identifies the seat.',
    zh: '每部话机的用户名必须唯一，系统据此识别坐席。',
  },
  differentNumber: { en: 'Enter a different number.', zh: '请使用其他号码。' },
  cutShort: {
    en: 'Choose another number. To keep it, first turn on "Phones wait for more digits" under Networks and policy, and resync the phones.',
    zh: '请改用其他号码。如需保留，请先在“网络与策略”中开启“话机等待后续号码”，并为话机同步配置。',
  },
  unlistedExtensions: {
    en: 'List the extensions of the PBX as its short numbers, such as 6XXX.',
    zh: '请把交换机的分机号段填为该中继的短号，例如 6XXX。',
  },
  internalNumberLength: {
    en: 'Enter at most {max} digits, or raise numberPlan.shortDigitsMax.',
    zh: '最多 {max} 位；需要更长时请先调大 numberPlan.shortDigitsMax。',
  },
  optionalChoice: {
    en: 'Choose one of {choices}, or leave it empty.',
    zh: '请从 {choices} 中选择，或留空。',
  },

  doctorNumber: {
    en: "Enter the on-call doctor's extension or phone number, such as 8012 or 13800138000.",
    zh: '请填写值班医生的分机号或电话号码，例如 8012 或 13800138000。',
  },
  mobileLength: { en: 'Enter all 11 digits of the mobile number.', zh: '手机号码应为 11 位，请核对。' },
  onCallNumber: {
    en: "Enter a phone's extension or an allowed external number, or leave it empty.",
    zh: '请填写话机的分机号或呼出路由允许的号码，或留空。',
  },

  flowInUse: {
    en: 'This version lacks the flow that answers {number}. Give that number another flow or none first.',
    zh: '该版本缺少号码 {number} 正在使用的流程。请先为该号码改选其他流程或取消流程。',
  },
  flowId: {
    en: 'Enter an ID for the flow using a-z, 0-9 and "-", starting with a letter.',
    zh: '流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  ivrFlowId: {
    en: 'Enter an ID for the IVR flow using a-z, 0-9 and "-", starting with a letter.',
    zh: 'IVR 流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  flowInterfaceId: {
    en: 'Enter an ID for the interface using a-z, 0-9 and "-", starting with a letter.',
    zh: '接口编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  flowRequestId: {
    en: 'Enter an ID for the request using a-z, 0-9 and "-", starting with a letter.',
    zh: '请求编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  stepId: {
    en: 'Enter a step ID using letters, digits and "-", starting with a letter.',
    zh: '步骤编号只能用字母、数字和“-”，以字母开头。',
  },
  stepExits: { en: 'Give the ID of the next step for each exit.', zh: '请为每个出口指定下一步骤的编号。' },
  stepPrompt: { en: 'Choose a prompt.', zh: '请选择提示音。' },
  variableReference: {
    en: 'Enter a variable name such as caller or appointment.date.',
    zh: '请填写变量名，如 caller 或 appointment.date。',
  },
  speechParts: { en: 'List at most 20 parts.', zh: '播报内容最多 20 段。' },
  keyOnce: { en: 'List each key once.', zh: '按键不能重复。' },
  variableName: {
    en: 'Enter a variable name using letters, digits and "_", other than "caller" and "dialled".',
    zh: '变量名只能用字母、数字和“_”，且不能是 caller 或 dialled。',
  },
  stepValue: { en: 'Enter a value of at most 64 characters.', zh: '请填写不超过 64 个字符的值。' },
  hisOperation: {
    en: 'Choose a HIS operation such as "firstAppointment".',
    zh: '请选择 HIS 操作，如 firstAppointment。',
  },
  stepVariables: { en: 'List at most 20 variables.', zh: '最多 20 个变量。' },
  stepFields: { en: 'List at most 20 fields.', zh: '最多 20 个字段。' },
  transferNumber: {
    en: 'Enter an extension or a number such as +861065123456.',
    zh: '请填写分机号或电话号码，如 +861065123456。',
  },
  flows: { en: 'List at most 50 flows.', zh: '最多 50 个流程。' },
  flowSteps: { en: 'Use at most 200 steps in a flow.', zh: '每个流程最多 200 个步骤。' },
  stepKind: {
    en: 'Use a step kind such as "menu", "play" or "queue".',
    zh: '请填写步骤类型，如 menu、play 或 queue。',
  },
  uniqueFlowId: { en: 'Use a unique ID for each flow.', zh: '流程编号不能重复。' },
  existingPrompt: { en: 'Choose an existing prompt for this step.', zh: '请为该步骤选择已有的提示音。' },
  existingDepartment: { en: 'Choose an existing department.', zh: '请选择已有的科室。' },
  anotherKey: { en: 'Choose another key.', zh: '请改用其他按键。' },
  removeFlow: { en: 'Remove the flow from this number.', zh: '急救号码不经过 IVR，请清除该号码的流程。' },
  emergencyKey: {
    en: 'Add key 1 with the emergency action for all departments.',
    zh: '请新增适用于所有科室的按键 1，动作为急救。',
  },

  phonePassword: {
    en: 'Enter 8 to 64 letters, digits, ".", "_" and "-", or leave it empty to generate one.',
    zh: '密码须为 8 至 64 个字母、数字、“.”“_”或“-”；留空则自动生成。',
  },
  macAddress: {
    en: 'Enter the 12 hex digits of the MAC address, such as 805ec0123456.',
    zh: '请填写 MAC 地址的 12 位十六进制数字，如 805ec0123456。',
  },
  hex32: { en: 'Enter 32 lower-case hex digits.', zh: '请填写 32 位小写十六进制数字。' },
  caUrl: {
    en: 'Enter the http:// or https:// address of the CA certificate, or leave it empty.',
    zh: '请填写 CA 证书的 http:// 或 https:// 地址，或留空。',
  },
  network: {
    en: 'Enter an address, or a network of at most 2^24 addresses such as 203.0.113.0/28.',
    zh: '请填写 IP 地址，或不大于 /8 的网段，如 203.0.113.0/28。',
  },
  phoneMediaNetworks: {
    en: 'List 1 to 256 networks from which phones send RTP, or omit the field.',
    zh: '请填写 1 至 256 个话机网段，或留空。',
  },
  trunkMediaNetworks: {
    en: 'List 1 to 256 networks from which the carrier sends RTP, or omit the field.',
    zh: '请填写 1 至 256 个运营商媒体网段，或留空。',
  },
  natNetworks: {
    en: 'List 1 to 256 networks whose devices send RTP from another address or port than their SDP gives, or omit the field.',
    zh: '请填写 1 至 256 个网段，或留空。',
  },
  carrierAddresses: {
    en: 'List at least one source address of the carrier.',
    zh: '请至少填写一个运营商的源地址。',
  },
  seats: { en: 'List at most 2000 seats.', zh: '最多 2000 部话机。' },
  trunks: { en: 'List at most 64 trunks.', zh: '最多 64 条中继。' },
  carrierHost: { en: "Enter the carrier's IP address or host name.", zh: '请填写运营商的 IP 地址或域名。' },
  port: { en: 'Enter a port from 1 to 65535.', zh: '请填写 1 至 65535 之间的端口。' },
  carrierUser: {
    en: 'Enter the user name assigned by the carrier, using letters, digits, ".", "_" and "-"; it may start with "+". What follows "@" is the SIP domain.',
    zh: '请填写运营商分配的用户名，可用字母、数字、“.”“_”和“-”，可以“+”开头。“@”之后的部分请填入 SIP 域。',
  },
  carrierDomain: {
    en: 'Enter the SIP domain assigned by the carrier, such as ims.carrier.example, without "sip:" or a port.',
    zh: '请填写运营商分配的 SIP 域，如 ims.carrier.example，不含“sip:”和端口。',
  },
  carrierLogin: {
    en: 'Enter the login name assigned by the carrier, using letters, digits, ".", "_", "+", "-" and "@".',
    zh: '请填写运营商分配的鉴权用户名，可用字母、数字、“.”“_”“+”“-”和“@”。',
  },
  srvNeedsName: {
    en: 'Enter the name that has the SRV records, or switch DNS SRV off.',
    zh: '请填写带有 SRV 记录的域名，或关闭 DNS SRV。',
  },
  identityHeaderNeeded: {
    en: 'Choose an identity header, or a caller-ID policy that does not need one.',
    zh: '请选择一种身份头域，或改用不依赖它的主叫号码策略。',
  },
  departmentCallerIds: {
    en: 'List at most 200 departments, each once and with one number.',
    zh: '最多 200 个科室，每个科室只能填写一个号码。',
  },
  carrierPassword: {
    en: 'Enter the password assigned by the carrier, of at most 1024 characters.',
    zh: '请填写运营商分配的密码，最多 1024 个字符。',
  },
  normalisedNumber: {
    en: 'Enter a normalised number such as {example}.',
    zh: '请填写规范格式的号码，如 {example}。',
  },
  numberFormat: {
    en: 'Use "e164" for numbers such as +861088880000, "national" for 01088880000.',
    zh: '+861088880000 格式请选 e164，01088880000 格式请选 national。',
  },
  digitPattern: {
    en: 'Enter the number with X for any digit and a final * for any further digits, such as 010* or 9XXX.',
    zh: '请填写要匹配的号码，X 代表一位数字，末尾的 * 代表其后任意位，如 010* 或 9XXX。',
  },
  digitPrefix: {
    en: 'Enter up to 15 digits, which may follow a plus sign.',
    zh: '请填写最多 15 位数字，可以 + 开头。',
  },
  removedDigits: {
    en: 'Enter the digits to remove, not their count. The pattern must begin with them.',
    zh: '请填写要删除的数字本身，而不是位数；匹配号码须以这些数字开头。',
  },
  shortPatterns: {
    en: 'List up to 100 numbers of 2 to 6 digits. Begin each with 1 to 9, and write X for any digit, as in 66XXXX.',
    zh: '请填写最多 100 个 2 至 6 位的号码，首位为 1 至 9，X 代表任意一位数字，如 66XXXX。',
  },
  shortWithPrefix: {
    en: 'Remove the short numbers that begin with the outside-line prefix.',
    zh: '请删除以出局字冠开头的短号。',
  },
  mobilePrefixes: {
    en: 'List up to 20,000 beginnings of mobile numbers, such as 1390100, without a 0 or a heading.',
    zh: '请填写最多 20000 个手机号段，如 1390100，不要带 0 或表头。',
  },
  outsideLinePrefix: {
    en: 'Enter one digit such as 9 or 0, or two digits from 20 to 99. Use a rule for any other prefix.',
    zh: '请填写一位数字（如 9 或 0），或 20 至 99 的两位数字。其他前缀请使用变换规则。',
  },
  needsNationalFormat: {
    en: 'Choose the national number format, or clear this setting.',
    zh: '请将号码格式改为国内格式，或取消此设置。',
  },
  rewrittenEmergency: {
    en: 'A rule changes or bars the external emergency number. Put a rule above it that matches that number and changes nothing.',
    zh: '有规则会改变或禁止外部急救号码。请在其上方添加一条只匹配该号码、不删不加的规则。',
  },
  prefixedEmergency: {
    en: 'Enter the external emergency number without the outside-line prefix, which is added automatically.',
    zh: '外部急救号码请不要带出局字冠，系统会自动添加。',
  },
  gatewayOnLine: {
    en: 'Choose a trunk on the hospital’s network. A phone cannot be on a carrier’s own line.',
    zh: '请选择位于院内网络的中继。话机不能位于运营商专线一侧。',
  },
  triedNumber: {
    en: 'Enter the number to try, such as 013700000043.',
    zh: '请填写要试算的号码，如 013700000043。',
  },
  externalFallback: {
    en: 'Specify the external fallback for unanswered emergency calls: {"trunkIds", "number"}.',
    zh: '请指定急救来电无人接听时转接的外部号码和中继。',
  },
  duplicateTrunk: {
    en: 'Enter another host, port, transport or user name.',
    zh: '已有相同的中继，请更改地址、端口、传输协议或用户名。',
  },
  registrationOrStatic: {
    en: 'Add it, or set "kind": "static".',
    zh: '注册型中继必须填写此项；否则请改为 IP 对接。',
  },
  loop: { en: 'Remove "{field}" from one entry in the loop.', zh: '形成了循环，请清除其中一项的“{field}”。' },
  writeAs: { en: 'Write {value}.', zh: '请写作 {value}。' },
  encryptionPolicy: {
    en: 'Use TLS and SRTP, or turn off the encryption policy.',
    zh: '请改用 TLS 和 SRTP，或关闭强制加密。',
  },
  trunkInOutboundRule: {
    en: 'Remove the trunk from the outbound rules on the Routing page first.',
    zh: '请先在“路由”页的呼出路由中移除该中继。',
  },
  trunkInEmergencyRoute: {
    en: 'Remove the trunk from the external emergency route first.',
    zh: '请先在“网络与策略”的外部急救号码所用中继中移除该中继。',
  },
  declinedWithTrunks: {
    en: 'Remove the trunks, or do not decline the number.',
    zh: '请清空所用中继，或取消“不使用外部号码”。',
  },
  backupTrunkFirst: { en: 'Edit or delete its backup trunk first.', zh: '请先修改或删除它的备用中继。' },
  firewallSwitches: {
    en: 'Enter {"phones": true or false, "trunks": true or false}.',
    zh: '请分别指定话机（phones）和中继（trunks）是否必须加密。',
  },

  fileVersion: { en: 'This release supports only version 1.', zh: '当前软件仅支持配置格式版本 1。' },
  countryCode: { en: 'Enter the country code as digits, such as 86.', zh: '请填写国家代码，如 86。' },
  areaCode: {
    en: 'Enter the area code without its prefix as digits, such as 10.',
    zh: '请填写不带前缀的区号，如 10。',
  },
  nationalPrefix: { en: 'Enter the national prefix as digits, such as 0.', zh: '请填写国内长途前缀，如 0。' },
  internationalPrefix: {
    en: 'Enter the international prefix as digits, such as 00.',
    zh: '请填写国际长途前缀，如 00。',
  },
  shortDigitsMax: {
    en: 'Enter the maximum length of an internal number, from 2 to 7 digits.',
    zh: '请填写内线号码的最大位数（2 至 7）。',
  },
  departments: { en: 'List at least one department.', zh: '请至少列出一个科室。' },
  departmentId: {
    en: 'Enter an ID for the department using a-z, 0-9 and "-", starting with a letter.',
    zh: '科室编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  weeklyPeriods: { en: 'List at most 50 weekly periods.', zh: '每周最多 50 个时段。' },
  weekdays: { en: 'List the days of the week; 1 is Monday.', zh: '请选择星期，1 为星期一。' },
  weekday: { en: 'Enter days as 1 (Monday) to 7 (Sunday).', zh: '星期用 1（星期一）至 7 表示。' },
  timeOfDay: {
    en: 'Enter a time such as 08:30, or 24:00 for the end of the day.',
    zh: '请填写时间，如 08:30；当天结束请填 24:00。',
  },
  calendarEntries: {
    en: 'Keep at most 2000 entries: delete those of past years.',
    zh: '最多保留 2000 条，请删除往年的安排。',
  },
  calendarRange: {
    en: 'Enter a last day within 400 days from the first day.',
    zh: '结束日期不能早于开始日期，且须在 400 天以内。',
  },
  exceptionDates: { en: 'List at most 400 dates.', zh: '最多 400 个日期。' },
  date: { en: 'Enter a date such as 2026-10-01.', zh: '请填写日期，如 2026-10-01。' },
  exceptionHours: {
    en: 'List the business hours for that date, or none if closed all day.',
    zh: '请填写当天的工作时段；全天休息则留空。',
  },
  dialledNumbers: { en: 'List at least one dialled number.', zh: '请至少列出一个被叫号码。' },
  ruleId: {
    en: 'Enter an ID for the rule using a-z, 0-9 and "-", starting with a letter.',
    zh: '规则编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  numberPattern: {
    en: 'Enter a number such as +861065123456 or 120, or a prefix followed by "*".',
    zh: '请填写号码，如 +861065123456 或 120；或填写号码前缀并在末尾加“*”。',
  },
  priority: { en: 'Enter a priority from 0 to 9.', zh: '请填写优先级，0 至 9。' },
  requiredSkills: { en: 'List at most 10 skills.', zh: '最多 10 项技能。' },
  skillId: {
    en: 'Enter an ID for the skill using a-z, 0-9 and "-", starting with a letter.',
    zh: '技能编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  callers: { en: 'List at most 5000 callers.', zh: '最多 5000 个主叫号码。' },
  dtmfOptions: { en: 'List at most 200 DTMF options.', zh: '最多 200 个按键。' },
  dtmfDigit: { en: 'Enter a single DTMF digit.', zh: '请填写一个 DTMF 按键。' },
  dtmfAction: {
    en: 'Use {"kind": "emergency"}, {"kind": "callback"} or {"kind": "department", "departmentId": ...}.',
    zh: '请选择动作：急救、回拨，或转到某个科室。',
  },
  rules: { en: 'List at most 200 rules.', zh: '最多 200 条规则。' },
  keywords: { en: 'List 1 to 500 keywords.', zh: '请填写 1 至 500 个关键词。' },
  keywordExceptions: { en: 'List at most 200 exceptions.', zh: '最多填写 200 个排除词。' },
  intents: { en: 'List at most 19 intents, each once.', zh: '最多填写 19 个意图，且不能重复。' },
  intentExamples: { en: 'List at most 50 examples.', zh: '最多填写 50 个例句。' },
  intentExample: { en: 'Enter a sentence of at most 100 characters.', zh: '请填写不超过 100 个字符的句子。' },
  dispositionDigits: { en: 'Enter a disposition code as digits.', zh: '请用数字填写小结代码。' },
  keyword: { en: 'Enter a keyword.', zh: '请填写关键词。' },
  minimumConfidence: {
    en: 'Enter the minimum recognition confidence, from 0 to 1.',
    zh: '请填写识别置信度下限，0 至 1。',
  },
  trunkOrder: { en: 'List the trunks in the order in which they are tried.', zh: '请按优先顺序列出中继。' },
  trunkId: {
    en: 'Enter an ID for the trunk using a-z, 0-9 and "-", starting with a letter.',
    zh: '中继编号只能用 a-z、0-9 和“-”，以字母开头。',
  },
  unknownDepartment: {
    en: 'Add it to "departments" or choose another.',
    zh: '请先新增该科室，或改选其他科室。',
  },
  unknownInRouting: {
    en: 'Add it to the routing config or choose another.',
    zh: '请先在“科室”页新增该科室，或改选其他科室。',
  },
  unknownTrunk: { en: 'Add it to "trunks" or choose another.', zh: '请先新增该中继，或改选其他中继。' },
  noEmergencyNumber: {
    en: 'Mark at least one with "isEmergency": true.',
    zh: '请至少把一个号码标记为急救。',
  },
  periodOverMidnight: {
    en: 'Split a period that crosses midnight in two: one until 24:00 and one from 00:00.',
    zh: '跨天时段请拆分为两段：前一段到 24:00 结束，后一段从 00:00 开始。',
  },
  recordingMode: { en: 'Use "always", "onDemand" or "never".', zh: '请选择始终录音、按需录音或从不录音。' },
  optOutKey: {
    en: 'Choose another key, or limit the option to a department that is not always recorded.',
    zh: '该按键用于拒绝录音。请改用其他按键，或将此选项限定于非始终录音的科室。',
  },
  careSetting: { en: 'Use "outpatient", "inpatient" or "emergency".', zh: '请选择门诊、住院或急救。' },
  closedLoop: {
    en: 'Keep one department in the loop open 24 hours, or remove its "closedTo".',
    zh: '科室之间形成了循环：请让其中一个全天开放，或清除其“下班后转到”。',
  },
  noEmergencySeat: {
    en: 'Set "takesEmergencies": true on a seat and add "{department}" to its departments.',
    zh: '请让至少一个坐席接听急救，并把它加入科室“{department}”。',
  },

  validDate: { en: 'Enter a valid date, such as 2030-06-30.', zh: '请填写有效日期，例如 2030-06-30。' },

  mediaEncryption: { en: 'Use "rtp" or "srtp".', zh: '请选择 rtp 或 srtp。' },
  seeInstallationGuide: {
    en: 'Correct it as described in docs/administrator/installation.md.',
    zh: '请按 docs/administrator/installation.md 的说明更正。',
  },
  useOneOf: { en: 'Use one of {choices}.', zh: '请从以下选项中选择：{choices}。' },
  uniqueValue: { en: 'Use a unique value for each entry.', zh: '该值已被占用，请改用其他值。' },
  uniqueName: { en: 'Use a unique name for each entry.', zh: '请为每一项使用不同的名称。' },
  shadowedDuplicate: {
    en: 'Remove one of the duplicates; the second would never match.',
    zh: '两项重复，请删除其中一项：后一项永远不会生效。',
  },
  misspeltKey: { en: 'Did you mean "{key}"? Otherwise remove it.', zh: '是否应为“{key}”？否则请删除。' },

  uniqueStepId: { en: 'Use a unique ID for each step.', zh: '每个步骤的编号不能重复。' },
  separateVaultHost: { en: 'Use a separate host for each vault.', zh: '每个密钥库须使用单独的主机。' },
  separatePort: { en: 'Use a different port for each service.', zh: '每个服务须使用不同的端口。' },
  shortName: { en: 'Use a short name of a-z, 0-9 and "-".', zh: '请填写由 a-z、0-9 和“-”组成的简短名称。' },
  nodeKind: {
    en: 'Use "full", or "witness" for a node that only votes.',
    zh: '请选择 full；只参与投票的节点请选择 witness。',
  },
  trunkFailover: {
    en: 'Use "registers", "overflow" (the carrier reroutes calls) or "manual".',
    zh: '请选择 registers、overflow（由运营商改送来电）或 manual。',
  },
  speechPartKind: {
    en: 'Use the kind "prompt", "date", "time", "number", "digits", "name" or "text".',
    zh: '请选择类型：prompt、date、time、number、digits、name 或 text。',
  },
  groupRole: {
    en: 'Use {roles}; a duty manager must have a local account.',
    zh: '请从以下角色中选择：{roles}；值班主任必须使用本地账号。',
  },
});
