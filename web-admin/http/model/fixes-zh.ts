/**
 * Chinese translations of the English validation hints, which are a field's `description` or a problem's `fix`. A `*`
 * matches any text, which is inserted as $1, $2 and so on. Pure.
 */
import { CHAT_FIXES } from '#web-admin/features/channels/chat/model/fixes-zh.js';
import { INBOX_FIXES } from '#web-admin/features/channels/inbox/model/fixes-zh.js';
import { REPORT_FIXES } from '#web-admin/features/workforce/reports/model/fixes-zh.js';
import { CAMPAIGN_FIXES } from '#web-admin/features/channels/campaigns/model/fixes-zh.js';
import { QUALIFICATION_FIXES } from '#web-admin/features/workforce/qualifications/model/fixes.js';
import { SHARING_FIXES } from '#web-admin/features/governance/sharing/model/fixes-zh.js';
import { RISK_FIXES } from '#web-admin/features/governance/risk/model/fixes-zh.js';
import { SMS_FIXES } from '#web-admin/features/channels/sms/model/fixes-zh.js';
import { SURGE_FIXES } from '#web-admin/features/channels/surge/model/fixes-zh.js';
import { SURVEY_FIXES } from '#web-admin/features/channels/surveys/model/fixes-zh.js';
import { CONSENT_FIXES } from '#web-admin/features/patients/consents/model/fixes-zh.js';
import { STAFFING_FIXES } from '#web-admin/features/workforce/staffing/model/fixes-zh.js';

const FIXES: Readonly<Record<string, string>> = {
  ...CAMPAIGN_FIXES,
  ...CHAT_FIXES,
  ...INBOX_FIXES,
  ...REPORT_FIXES,
  ...QUALIFICATION_FIXES,
  ...SHARING_FIXES,
  ...RISK_FIXES,
  ...SMS_FIXES,
  ...SURGE_FIXES,
  ...SURVEY_FIXES,
  ...CONSENT_FIXES,
  ...STAFFING_FIXES,
  'Enter the address of another machine: Wardline does not connect to its own hosts. The administrator with root access can allow a local service with "outboundExceptions" in site.json.':
    '请填写其他主机的地址：出站地址规则禁止连接 Wardline 自身的主机。如需使用本机服务，请联系有 root 权限的管理员在 site.json 的 outboundExceptions 中添加例外。',
  // Recording storage.
  'Enter an address without a path, such as https://s3.example.org:9000.':
    '请填写不含路径的地址，例如 https://s3.example.org:9000。',
  'Enter a region, such as us-east-1.': '请填写区域，例如 us-east-1。',
  'Enter a bucket name of 3 to 63 lower-case letters, digits, dots or hyphens.':
    '请填写存储桶名称，由 3 至 63 个小写字母、数字、点或连字符组成。',
  'Enter the access key ID, without spaces.': '请填写访问密钥 ID，不含空格。',
  'Enter the secret access key, or leave it empty to keep it.':
    '请填写私有访问密钥；留空则沿用已保存的密钥。',
  'Paste a certificate in PEM format, or leave it empty.': '请粘贴 PEM 格式的证书，或留空。',
  'Enter a number of days from 1 to 36500.': '请填写 1 至 36500 之间的天数。',

  // Voicemail.
  'Use "afterHours", "overflow" or "both".': '请选择下班后、排队超时，或两者。',
  'Allow recording in this department, or turn its voicemail off.':
    '留言也是录音：请允许该科室录音，或关闭其语音留言。',
  'Choose 1 to 300 members of the department.': '请选择 1 至 300 名本科室成员。',

  // Tickets.
  'Send the fields that you want to change.': '请发送要修改的字段。',
  'Choose one of the listed values.': '请从列出的选项中选择。',
  'Send a random key, and the same key when you repeat the request.':
    '请发送一个随机键；重试时使用同一个键。',
  'Send the revision of the ticket that you have read.': '请发送您读取的工单版本号。',
  'Enter a text of at most 4000 characters.': '请填写不超过 4000 个字符的内容。',
  'Enter a subject of at most 200 characters.': '标题不能超过 200 个字符。',
  'Enter a phone number without spaces.': '请填写电话号码，不含空格。',
  'Enter a rating from 1 to 5.': '请填写 1 至 5 分。',
  'Enter the rating when you close the ticket.': '请在关闭工单时填写满意度。',
  'Reopen the ticket as in progress.': '请将工单重新打开为“处理中”。',
  "Choose a member of the ticket's department.": '请选择该工单所属科室的成员。',
  'Enter a ticket number, a whole phone number or a patient ID.': '请填写工单号、完整的电话号码或患者编号。',
  'Enter 1 to 43200 minutes.': '请填写 1 至 43200 分钟。',
  'Allow at least as much time for the resolution as for the response.': '办结时限不能短于受理时限。',
  'Attach a file of at most 5 MB.': '请添加不超过 5 MB 的非空文件。',
  'Attach a PDF, JPEG, PNG, DOCX, XLSX, TXT, MP3 or WAV file without macros.':
    '请添加不含宏的 PDF、JPEG、PNG、DOCX、XLSX、TXT、MP3 或 WAV 文件。',
  'Remove an attachment; a ticket can have 20.': '每张工单最多 20 个附件，请先删除一个。',
  // Conferences.
  'Enter an extension or a phone number, such as 8012 or 13800138000.':
    '请填写分机号或电话号码，例如 8012 或 13800138000。',
  "Enter the on-call doctor's extension or phone number, such as 8012 or 13800138000.":
    '请填写值班医生的分机号或电话号码，例如 8012 或 13800138000。',
  "Enter a phone's extension or an allowed external number, or leave it empty.":
    '请填写话机的分机号或外呼规则允许的号码，或留空。',
  'Enter a guest ID.': '请填写受邀方编号。',
  'Enter the ID of the seat whose agent is monitored.': '请填写被监听坐席的编号。',
  'Enter the ID of the seat that should ring, or omit it for your own.':
    '请填写应振铃的坐席编号；省略则使用您签入的坐席。',
  // Knowledge base and call notes.
  'Enter a category of at most 40 characters.': '请填写分类，不超过 40 个字。',
  "Use the ID of one of the article's versions.": '请使用该文章某个版本的编号。',
  'Use an article ID of at most 40 characters from a-z, 0-9 and "-".':
    '文章编号不超过 40 位，只能用 a-z、0-9 和“-”。',
  'Enter a title of at most 120 characters.': '请填写标题，不超过 120 个字。',
  'Enter keywords of at most 200 characters in total.': '关键词总共不超过 200 个字。',
  'Enter the text of the article, and split it if it is very long.': '请填写正文；内容过长时请拆分为多篇。',
  'Enter a date from today onwards, or leave it empty.': '请填写今天或以后的日期（如 2030-12-31），或留空。',
  'Enter at most 100 characters to search for.': '搜索内容不超过 100 个字。',
  'Choose one of the article lists.': '请选择文章列表。',
  'Enter a page number.': '请填写页码。',
  'Enter at most 500 characters of the conversation.': '通话内容不超过 500 个字。',
  'Choose a .md, .html, .docx or .csv file of at most 5 MB.':
    '请选择不超过 5 MB 且未损坏的 .md、.html、.docx 或 .csv 文件。',
  'Choose submit, approve, reject, discard or withdraw.': '请选择提交、通过、退回、作废或下架。',
  'Give a reason of at most 500 characters.': '请填写原因，不超过 500 个字。',
  'Import at most 200 articles per file.': '每个文件最多导入 200 篇文章。',
  'Use a new UUID for each note.': '每条小结请使用新的 UUID。',

  // IVR flows.
  'Provide a flows config.': '请提供 IVR 流程配置。',
  'Enter an ID for the flow using a-z, 0-9 and "-", starting with a letter.':
    '流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the IVR flow using a-z, 0-9 and "-", starting with a letter.':
    'IVR 流程编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the interface using a-z, 0-9 and "-", starting with a letter.':
    '接口编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter an ID for the request using a-z, 0-9 and "-", starting with a letter.':
    '请求编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter a step ID using letters, digits and "-", starting with a letter.':
    '步骤编号只能用字母、数字和“-”，以字母开头。',
  'Give the ID of the next step for each exit.': '请为每个出口指定下一步骤的编号。',
  'Choose a prompt.': '请选择提示音。',
  'Enter a variable name such as caller or appointment.date.':
    '请填写变量名，如 caller 或 appointment.date。',
  'List at most 20 parts.': '播报内容最多 20 段。',
  'List each key once.': '按键不能重复。',
  'Enter a variable name using letters, digits and "_", other than "caller" and "dialled".':
    '变量名只能用字母、数字和“_”，且不能是 caller 或 dialled。',
  'Enter a value of at most 64 characters.': '请填写不超过 64 个字符的值。',
  'Choose a HIS operation such as "firstAppointment".': '请选择 HIS 操作，如 firstAppointment。',
  'List at most 20 variables.': '最多 20 个变量。',
  'List at most 20 fields.': '最多 20 个字段。',
  'Enter an extension or a number such as +861065123456.': '请填写分机号或电话号码，如 +861065123456。',
  'List at most 50 flows.': '最多 50 个流程。',
  'Use at most 200 steps in a flow.': '每个流程最多 200 个步骤。',
  'Use a step kind such as "menu", "play" or "queue".': '请填写步骤类型，如 menu、play 或 queue。',
  'Use a unique ID for each flow.': '流程编号不能重复。',
  'Choose an existing prompt for this step.': '请为该步骤选择已有的提示音。',
  'Choose an existing department.': '请选择已有的科室。',
  'Choose another key.': '请改用其他按键。',
  'Remove the flow from this number.': '急救号码不经过 IVR，请清除该号码的流程。',
  'Add key 1 with the emergency action for all departments.': '请新增适用于所有科室的按键 1，动作为急救。',

  // HIS interfaces.
  'Give the interface as an object, as GET /api/his/interfaces returns it.':
    '请以对象形式给出接口配置，格式同 GET /api/his/interfaces。',
  'Give the version of the list that you have edited.': '请给出所编辑列表的版本号。',
  'Use the ID of an interface.': '请使用已有接口的 ID。',
  'Enter the reason, without patient data.': '请填写理由，不要包含患者信息。',
  'Set "kind" to "hl7", "fhir", "soap" or "http".': '类型须为 hl7、fhir、soap 或 http。',
  'Use patients, appointments, slots, booking, reports, medication, callNotes.': '请从列表中选择用途。',
  'List each use at most once.': '每种用途只能选择一次。',
  'Enter at most 16,384 characters.': '最多 16384 个字符。',
  'Paste a certificate in PEM format.': '请粘贴 PEM 格式的证书。',
  'Enter a URL that starts with https:// or http://, without a user name.':
    '请填写以 https:// 或 http:// 开头的地址，不含用户名。',
  'Use "utf-8" or "gb18030".': '请选择 UTF-8 或 GB18030。',
  'Enter the identifier type as it appears in PID-3.5, such as MR.':
    '请按 PID-3.5 中的写法填写标识类型，例如 MR。',
  "Enter the hospital's ID of the right patient.": '请填写正确患者的院内患者 ID。',
  'Discard the message, and have it sent again.': '请丢弃此消息，并让对方系统重新发送。',
  'Correct the cause that the list shows, or open the message again to resolve it.':
    '请排除列表中显示的原因，或重新打开消息进行核对。',
  'A message with several patients can only be replayed.': '涉及多位患者的消息只能重新处理。',
  'Choose one of sms, calls, recipients, surveys, hisWrites.': '请选择暂缓任务的类型。',
  'Choose release or dismiss.': '请选择放行或不再发送。',
  'Choose a decision.': '请选择处理方式。',
  'Enter the assigning authority as it appears in PID-3.4.': '请按 PID-3.4 中的写法填写分配机构。',
  'Give offset 0 and line 1 at first, and then "next" of the previous response.':
    '首次请填写 offset 0 和 line 1，之后填写上一个响应中的 next。',
  'Give the time at which the export began.': '请填写导出开始时间。',
  'Give 1 MiB of the file from the offset, or all the rest, in base64.':
    '请以 base64 提供从 offset 起的 1 MiB 内容，或剩余的全部内容。',
  'Say whether the slice reaches the end of the file.': '请说明该分段是否到达文件末尾。',
  'Enter a port from 2575 to 2584.': '请填写 2575 至 2584 之间的端口。',
  'Enter an IPv4 address or a network such as 10.20.0.0/24.': '请填写 IPv4 地址或网段，例如 10.20.0.0/24。',
  'List the addresses that may send messages.': '请填写允许发送消息的地址。',
  'Enter the host name or address of the HIS.': '请填写 HIS 的主机名或地址。',
  'Enter a name of at most 180 characters, without |, ~, \\ and &.':
    '最多 180 个字符，不能含 |、~、\\ 和 &。',
  'Enter an identifier system such as urn:oid:2.16.156.10011.1.3.':
    '请填写标识体系，例如 urn:oid:2.16.156.10011.1.3。',
  'Enter the client ID.': '请填写客户端 ID。',
  'Enter the scopes, separated by spaces.': '请填写授权范围，以空格分隔。',
  'Use "soap11", "soap12" or "xml".': '请选择 SOAP 1.1、SOAP 1.2 或 XML。',
  'Enter printable ASCII characters without quotes.': '只能使用可打印的 ASCII 字符，不能含引号。',
  'Enter the user name, or leave it empty.': '请填写用户名，或留空。',
  'Enter an XML template of at most 16,384 characters.': '请填写 XML 模板，最多 16384 个字符。',
  'Enter an XPath 1.0 expression.': '请填写 XPath 1.0 表达式。',
  'Enter an XPath 1.0 expression without namespace prefixes.':
    '请填写有效的 XPath 1.0 表达式，不要带命名空间前缀。',
  'Enter codes, separated by commas.': '请填写代码，多个代码以逗号分隔。',
  'Enter well-formed XML without a DOCTYPE.': '请填写格式正确的 XML，不能含 DOCTYPE。',
  'Use only these placeholders: *.': '只能使用以下占位符：$1。',
  'Insert {{message}} or {{messageXml}}.': '请插入 {{message}} 或 {{messageXml}}。',
  'Choose an operation.': '请选择服务。',
  'Add at least one operation.': '请至少添加一个服务。',
  'List each operation at most once.': '每个服务只能添加一次。',
  'Add the connection test, with a query that changes nothing.':
    '请添加“连接测试”服务，并使用不会修改数据的查询。',
  'Use "GET" or "POST".': '请选择 GET 或 POST。',
  'Enter a path without "..".': '请填写不含“..”的路径。',
  'Enter it again, because the CA certificate has changed.': 'CA 证书已更改，请重新填写。',
  'Enter a path that starts with "/", without a query.': '请填写以“/”开头的路径，不含查询参数。',
  'Enter a name of letters and digits, starting with a letter.': '名称须以字母开头，只能含字母和数字。',
  'Add an operation for each use, or remove the use.': '请为每种用途添加对应的服务，或去掉该用途。',
  'Paste it in PEM format, without a passphrase.': '请粘贴 PEM 格式的内容，且不能带口令。',
  'Paste the private key of the certificate.': '请粘贴与该证书配对的私钥。',
  'Remove the use from one of the two interfaces.': '该用途已由另一个接口承担，请从其中一个接口去掉。',
  'Choose another port.': '该端口已被其他接口使用，请换一个。',
  'Check the host name and the port.': '请检查主机名和端口。',
  'Configure inbound or outbound messages, or both.': '请至少开启“接收消息”或“发送消息”之一。',
  'A TLS listener needs a certificate and its key.': '以 TLS 接收消息需要填写本系统的证书和私钥。',
  'List up to 16 names.': '最多 16 个名称。',
  'List 1 to 32 requests.': '请添加 1 至 32 个请求。',

  // Supervision and quality reviews.
  'Enter a whole number from 1 to 100.': '请填写 1 至 100 之间的整数。',
  'Enter 1 to 600 seconds.': '请填写 1 至 600 秒。',
  'Use ready, notReady or loggedOut.': '请选择示闲、示忙或签出。',
  'Choose one or more of your own departments.': '请选择至少一个您管理的科室，且不能包含其他科室。',
  'Enter the username of an agent account in your own departments.': '请填写您所管科室的坐席账号的用户名。',
  'List 1 to 30 criteria.': '请填写 1 至 30 个评分项。',
  'Use met, partly, missed or notApplicable.': '请选择达标、部分达标、未达标或不适用。',
  'Rate every criterion; at least one must apply.': '请评定每个评分项，且至少一项适用。',
  'Enter 1 to 50 calls.': '请填写 1 至 50 通。',
  'Enter a comment of at most 2000 characters.': '评语最多 2000 个字符。',
  'Choose a period of at most three months.': '时间范围最长三个月。',
  'Score or skip some calls first; at most 100 can be pending.':
    '待质检的通话最多 100 通，请先评分或跳过一部分。',
  'List 1 to 100 call IDs.': '请列出 1 至 100 个通话编号。',

  // Operations.
  'Use an ID from the list of operations.': '请使用操作列表中的 ID。',
  'Use the kind of an operation, such as healthCheck.': '请填写操作类型，例如 healthCheck。',
  'Give the parameters as an object of texts.': '请以对象形式给出参数，各值均为文本。',
  'Use never, day, week or month.': '请选择不定时、每天、每周或每月。',
  'Enter a day of the week from 1 (Monday) to 7, or a day of the month from 1 to 28.':
    '每周演练请填写 1（周一）至 7，每月演练请填写 1 至 28。',
  'Enter a time such as 03:00.': '请填写时间，例如 03:00。',
  'Use a short text.': '请填写简短的文本。',

  // Backups.
  'Use never or day.': '请选择不定时或每天。',
  'Enter a number of days from 1 to 90.': '请填写 1 至 90 之间的天数。',
  'Enter a number of months from 0 to 36.': '请填写 0 至 36 之间的月数。',
  'Use an ID from the list of backups.': '请使用备份列表中的 ID。',
  'Use a random UUID in lower case.': '请使用小写的随机 UUID。',
  'Give the position of the chunk in the file.': '请给出该分块在文件中的位置。',
  'Enter the version of the uploaded package.': '请填写已上传升级包的版本。',
  'Give the chunk in base64.': '请以 base64 编码给出该分块。',
  'Enter the passphrase.': '请输入口令。',
  'Choose the file of the recovery kit.': '请选择恢复包文件。',
  'Use at least 16 characters, of which 8 are different, such as five random words.':
    '请使用至少 16 个字符，其中至少 8 个各不相同，例如五个随机单词。',
  'Enter the passphrase that was chosen when this kit was saved. Nothing was changed.':
    '请输入保存该恢复包时设置的口令。',
  'Use another copy of the kit. Nothing was changed.': '请改用恢复包的其他副本。',

  // Alerts.
  'Choose critical or warning.': '请选择严重或一般。',
  'Enter a name for the channel.': '请填写渠道名称。',
  'Choose a channel type.': '请选择渠道类型。',
  'Choose the language of the messages.': '请选择通知语言。',
  'Choose whether the channel is enabled.': '请选择是否启用该渠道。',
  "Enter the mail server's host name or IP address, without a port.":
    '请填写邮件服务器的主机名或 IP 地址，不含端口。',
  "Enter the mail server's port, such as 587.": '请填写邮件服务器端口，例如 587。',
  'Choose STARTTLS, TLS or no encryption.': '请选择 STARTTLS、TLS 或不加密。',
  'Enter the user name for the mail server, or leave it empty.': '请填写邮件服务器的用户名，或留空。',
  "Enter the sender's e-mail address.": '请填写发件人邮箱地址。',
  'Enter 1 to 20 e-mail addresses.': '请填写 1 至 20 个邮箱地址。',
  'Enter the password for this mail server and user name.': '请填写该邮件服务器和用户名对应的密码。',
  'Enter an address that starts with https:// or http://, without a user name.':
    '请填写以 https:// 或 http:// 开头的地址，不含用户名。',
  'Enter a signing secret of at least 16 characters, the same as at the receiver.':
    '请填写至少 16 个字符的签名密钥，须与接收方一致。',
  'Choose STARTTLS or TLS to log in, or remove the user name.':
    '登录须使用 STARTTLS 或 TLS；如无需登录，请清除用户名。',
  'Enter up to 100 characters to search for.': '搜索内容最多 100 个字符。',
  'Enter a note of up to 200 characters.': '备注最多 200 个字符。',

  // General.
  'Remove it.': '请删除该项。',
  'Use true or false.': '请填写 true 或 false。',
  'Use "zh" or "en".': '请选择中文（zh）或英文（en）。',
  'Use "rtp" or "srtp".': '请选择 rtp 或 srtp。',
  'Enter a name of at most 64 characters.': '请填写名称，最多 64 个字符。',
  'Correct it as described in the API reference.': '请参照 API 文档更正。',
  'Correct it as described in docs/administrator/installation.md.':
    '请按 docs/administrator/installation.md 的说明更正。',
  'Enter the revision that you last read.': '请填写最近一次读取到的修订号。',
  'Enter the revision that you last read, or leave it empty.': '请填写最近一次读取到的修订号，或留空。',
  'Sign with an approval key.': '请使用审批密钥签署。',
  'Enter the ID of an approval key.': '请填写审批密钥的编号。',
  'Enter the ID of a key vault.': '请填写密钥库的编号。',
  'Enter a P-256 public key (SPKI, base64url), or the ID of one of your passkeys.':
    '请填写 P-256 公钥（SPKI，base64url），或本人通行密钥的编号。',
  'Enter a number of years from 2 to 100.': '请填写 2 至 100 之间的年数。',
  'Enter the fingerprint of a destroyed key.': '请填写已销毁密钥的指纹。',
  'Enter a version number.': '请填写版本号。',
  'Enter a number from 1 to 500.': '请填写 1 至 500 之间的整数。',
  'Enter a Unix time in milliseconds.': '请填写 Unix 时间戳（毫秒）。',
  'Use *.': '请从以下选项中选择：$1。',
  'Use one of *.': '请从以下选项中选择：$1。',
  'Provide either "key", or both "text" and "source".': '请填写 key，或同时填写 text 和 source。',
  'Use a unique value for each entry.': '该值已被占用，请改用其他值。',
  'Use a unique name for each entry.': '请为每一项使用不同的名称。',
  'Remove one of the duplicates.': '两项重复，请删除其中一项。',
  'Remove one of the duplicates; the second would never match.':
    '两项重复，请删除其中一项：后一项永远不会生效。',
  'Did you mean "*"? Otherwise remove it.': '是否应为“$1”？否则请删除。',
  'Remove it; known keys are *.': '请删除该项；支持的配置项有 $1。',
  // Accounts and login.
  'Enter 2 to 32 letters, digits, ".", "_" or "-", starting with a letter or digit.':
    '请填写 2 至 32 个字母、数字、“.”“_”或“-”，以字母或数字开头。',
  'Enter a password of 12 to 128 characters.': '密码须为 12 至 128 个字符。',
  'Enter a display name of at most 64 characters.': '请填写显示名称，最多 64 个字符。',
  'List at least one role.': '请至少选择一个角色。',
  'Enter an account ID.': '请填写账号 ID。',
  'Describe the requested action in at most 200 characters.': '请填写申请事项，最多 200 个字符。',
  'Enter a reason of at most 500 characters.': '请填写申请原因，最多 500 个字符。',
  'Enter a whole number of hours from 1 to 168.': '请填写小时数（1 至 168 的整数）。',
  'Enter an approval ID.': '请填写审批编号。',
  'Use "approve", "refuse" or "withdraw".': '请选择同意、拒绝或撤回。',
  'Enter a note of at most 500 characters.': '备注最多 500 个字符。',
  'Choose one of the demo accounts.': '请选择一个演示账号。',
  'Enter your username.': '请填写用户名。',
  'Enter your password.': '请填写密码。',
  'Send the query string of the redirect URL, starting with "?".': '请提交回调地址中以“?”开头的查询字符串。',
  'Enter the six-digit code from your authenticator app.': '请输入身份验证器中的 6 位动态验证码。',
  'Send the WebAuthn response from the browser.': '请提交浏览器返回的 WebAuthn 响应。',
  'Enter your current password.': '请填写当前密码。',
  'Enter a name for the passkey.': '请为通行密钥命名。',
  "Enter the ID of one of the account's passkeys.": '请填写该账号的通行密钥编号。',
  // Audit log.
  'Enter the ID of an audit log.': '请填写审计日志的编号。',
  'Enter an action, such as login.': '请填写操作，如 login。',
  'Enter the target exactly as it is listed.': '请填写与列表中完全一致的操作对象。',
  'Enter wallMs:index:logId of the last entry received.': '请填写已获取的最后一条记录的 wallMs:index:logId。',
  // Calls, nodes, trunks, prompts.
  'Enter the phone number, or at least its last four digits.': '请输入完整号码，或至少末四位。',
  'Enter a call ID.': '请填写通话编号。',
  'Enter the ID of the last entry received, or leave it empty.': '请填写已获取的最后一条记录的编号，或留空。',
  'Enter the whole phone number, or only its last four digits.': '请填写完整号码，或只填后四位。',
  'Enter a reference from the patient card.': '请填写患者卡片中的引用编号。',
  'Enter the complete patient ID or ID card number.': '请填写完整的患者编号或身份证号。',
  'Enter a note of at most 4000 characters.': '请填写通话小结，最多 4000 个字符。',
  'Choose a purpose.': '请选择用途。',
  'Enter what the caller says, in at most 500 characters.': '请输入来电人的描述，最多 500 个字符。',
  'Enter the recognition confidence from 0 to 1, or leave it empty.': '请填写识别置信度（0 至 1），或留空。',
  'Enter the home node of the address.': '请填写该虚拟IP的归属节点。',
  'Enter a number of minutes from 1 to 1440, or 0 to fail back only by hand.':
    '请输入 1 至 1440 的分钟数；0 表示仅手动回切。',
  'Use hour, day or month.': '请填写 hour、day 或 month。',
  'Enter the name of a service.': '请输入服务名称。',
  'Use services or reboot.': '请填写 services 或 reboot。',
  'Enter a node ID.': '请填写节点编号。',
  'Enter one of the configured test call numbers.': '请填写测试呼叫列表中的号码。',
  'Enter a trunk ID.': '请填写中继编号。',
  'Enter the method name.': '请填写方法名。',
  'Enter a language or "music".': '请填写语言或“music”。',
  'Enter a text of at most 300 characters.': '请输入不超过 300 个字符的文字。',
  'Use zh-CN or en.': '请使用 zh-CN 或 en。',
  'Enter words in the language of the prompt.': '请输入与提示音语言一致的文字。',
  'Replace these characters: *': '以下字符无法朗读，请替换：$1',
  'Enter a prompt name.': '请填写提示音名称。',
  'Send the file as audio/wav.': '请以 audio/wav 格式发送文件。',
  'Enter the SHA-256 hash in hexadecimal.': '请填写十六进制的 SHA-256 哈希值。',
  // Call recordings.
  'Enter an agent number.': '请填写坐席工号。',
  'Enter a playback ID.': '请填写回放编号。',
  'Enter a case number of at most 100 characters.': '请填写案件编号，最多 100 个字符。',
  'Enter an end that is after the start.': '结束时间须晚于开始时间。',
  'Choose a range within the recording.': '请选择录音范围内的时间段。',
  'Choose a range that contains recordings.': '该时间段内没有录音，请重新选择。',
  'Choose a range with at most 500 recordings.': '该时间段内的录音超过 500 条，请缩小范围。',
  'Send the signature over the grant.': '请提交对授权内容的签名。',
  'Enter the number of peaks received.': '请填写已获取的波形峰值数量。',
  "Paste the recipient's armoured OpenPGP public key.": '请粘贴接收方的 OpenPGP 公钥（ASCII 格式）。',
  // Phones and trunks.
  'Enter 8 to 64 letters, digits, ".", "_" and "-", or leave it empty to generate one.':
    '密码须为 8 至 64 个字母、数字、“.”“_”或“-”；留空则自动生成。',
  'Enter the 12 hex digits of the MAC address, such as 805ec0123456.':
    '请填写 MAC 地址的 12 位十六进制数字，如 805ec0123456。',
  'Enter 32 lower-case hex digits.': '请填写 32 位小写十六进制数字。',
  'Enter the http:// or https:// address of the CA certificate, or leave it empty.':
    '请填写 CA 证书的 http:// 或 https:// 地址，或留空。',
  "Enter the phone's address as an IPv4 address such as 10.77.0.1.": '请填写话机的 IPv4 地址，如 10.77.0.1。',
  'Enter an address, or a network of at most 2^24 addresses such as 203.0.113.0/28.':
    '请填写 IP 地址，或不大于 /8 的网段，如 203.0.113.0/28。',
  'List 1 to 256 networks from which phones send RTP, or omit the field.':
    '请填写 1 至 256 个话机网段，或留空。',
  'List 1 to 256 networks from which the carrier sends RTP, or omit the field.':
    '请填写 1 至 256 个运营商媒体网段，或留空。',
  'List 1 to 256 networks whose devices send RTP from another address or port than their SDP gives, or omit the field.':
    '请填写 1 至 256 个网段，或留空。',
  'List at least one source address of the carrier.': '请至少填写一个运营商的源地址。',
  'List at most 2000 seats.': '最多 2000 部话机。',
  'List at most 64 trunks.': '最多 64 条中继。',
  "Enter the carrier's IP address or host name.": '请填写运营商的 IP 地址或域名。',
  'Enter a port from 1 to 65535.': '请填写 1 至 65535 之间的端口。',
  'Enter the user name assigned by the carrier, using letters, digits, ".", "_" and "-"; it may start with "+".':
    '请填写运营商分配的用户名，可用字母、数字、“.”“_”和“-”，可以“+”开头。',
  'Enter the password assigned by the carrier, of at most 1024 characters.':
    '请填写运营商分配的密码，最多 1024 个字符。',
  'Enter a normalised number such as *.': '请填写规范格式的号码，如 $1。',
  'Use "e164" for numbers such as +861088880000, "national" for 01088880000.':
    '+861088880000 格式请选 e164，01088880000 格式请选 national。',
  'Specify the external fallback for unanswered emergency calls: {"trunkIds", "number"}.':
    '请指定急救来电无人接听时转接的外部号码和中继。',
  'Enter another host, port, transport or user name.': '已有相同的中继，请更改地址、端口、传输协议或用户名。',
  'Add it, or set "kind": "static".': '注册型中继必须填写此项；否则请改为 IP 对接。',
  'Remove "*" from one entry in the loop.': '形成了循环，请清除其中一项的“$1”。',
  'Write *.': '请写作 $1。',
  'Use TLS and SRTP, or turn off the encryption policy.': '请改用 TLS 和 SRTP，或关闭强制加密。',
  'Remove the trunk from the outbound rules on the Routing page first.':
    '请先在“路由”页的外呼规则中移除该中继。',
  'Remove the trunk from the external emergency route first.':
    '请先在“网络与策略”的外部急救号码所用中继中移除该中继。',
  'Edit or delete its backup trunk first.': '请先修改或删除它的备用中继。',
  'Provide the text of a CSV file.': '请提供 CSV 文件的内容。',
  'Save the file as CSV, with a header line and 1 to * further lines.':
    '请将文件保存为 CSV：首行为列名，其后 1 至 $1 行，每行的列数不多于首行。',
  'Enter {"phones": true or false, "trunks": true or false}.':
    '请分别指定话机（phones）和中继（trunks）是否必须加密。',
  'Enter a file name.': '请填写文件名。',
  'Choose a file that was exported from the Settings page.': '请选择从“设置”页导出的文件。',
  // Seats and agents.
  'Enter an ID for the seat using a-z, 0-9 and "-", starting with a letter.':
    '坐席编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter the extension as 1 to 7 digits, such as 8001.': '请填写分机号，1 至 7 位数字，如 8001。',
  'Enter a user name using letters, digits, ".", "_" and "-".': '用户名只能用字母、数字、“.”“_”和“-”。',
  'Enter {"sha256": ..., "md5": ...}.': '请填写 {"sha256": ..., "md5": ...}。',
  'Enter the SHA-256 hash of user:realm:password as 64 lower-case hex digits.':
    '请填写 user:realm:password 的 SHA-256 哈希值（64 位小写十六进制）。',
  'Enter the MD5 hash of user:realm:password as 32 lower-case hex digits.':
    '请填写 user:realm:password 的 MD5 哈希值（32 位小写十六进制）。',
  'List at most 200 department IDs.': '请选择科室，最多 200 个。',
  'List department IDs.': '请选择科室。',
  'Enter a department ID.': '请选择科室。',
  'List at most 200 skill IDs.': '请选择技能，最多 200 个。',
  'List skill IDs.': '请选择技能。',
  'Enter a skill ID.': '请选择技能。',
  'Enter the ID of a full node at this site.': '请填写本站点中全功能节点的编号。',
  'Use the ID of a configured seat.': '请填写已配置的坐席编号。',
  'Enter a seat ID.': '请填写坐席编号。',
  'List at most 5000 agents.': '最多 5000 名坐席人员。',
  "Enter the agent's login number as 1 to 16 digits, such as 1001.":
    '请填写坐席工号，1 至 16 位数字，如 1001。',
  'Enter 1 to 16 digits, such as 1001.': '请填写 1 至 16 位数字，如 1001。',
  'Enter scrypt$N$r$p$salt$hash with the salt and the 32-byte hash in base64, never the PIN itself.':
    '请填写 scrypt$N$r$p$salt$hash（盐和 32 字节哈希用 base64），切勿填写 PIN 本身。',
  'Regenerate the hash with N=16384, r=8, p=1.': '请使用参数 N=16384、r=8、p=1 重新生成哈希值。',
  'Enter the username of a panel account, or leave it empty.': '请填写管理面板的用户名，或留空。',
  'Enter a PIN of 4 to 16 digits.': 'PIN 码须为 4 至 16 位数字。',
  'Enter a command such as {"kind": "ready"}.': '请填写命令，如 {"kind": "ready"}。',
  'Enter a command such as {"action": "dial", "to": {"number": "8002"}}.':
    '请填写命令，如 {"action": "dial", "to": {"number": "8002"}}。',
  'Enter a destination such as {"number": "8002"} or {"departmentId": "pharmacy"}.':
    '请填写呼叫目标，如 {"number": "8002"} 或 {"departmentId": "pharmacy"}。',
  'Enter the ID of a call at your seat.': '请填写本坐席通话的编号。',
  'Enter a code from the list, or leave it empty.': '请填写列表中的代码，或留空。',
  'Assign a unique user name to each phone; it identifies the seat.':
    '每部话机的用户名必须唯一，系统据此识别坐席。',
  'Enter a different number.': '请使用其他号码。',
  'Enter at most * digits, or raise numberPlan.shortDigitsMax.':
    '最多 $1 位；需要更长时请先调大 numberPlan.shortDigitsMax。',
  'Choose one of *, or leave it empty.': '请从 $1 中选择，或留空。',
  // Call-handling settings.
  'Use "longestIdle", "fewestCalls" or "ringAll".': '请选择振铃策略：最长空闲、最少接听或同时振铃。',
  'List the queues that override the defaults, at most one per department.': '每个科室最多一条排队设置。',
  'Enter a whole number of milliseconds from * to *.': '请填写 $1 至 $2 之间的整数（毫秒）。',
  'Enter a whole number from * to *.': '请填写 $1 至 $2 之间的整数。',
  'Enter * or more.': '请填写 $1 或更大的值。',
  'List at most 100 entries, each with a code and names.': '最多 100 条，每条都要有代码和名称。',
  'Enter the code for the reason as 1 to 16 digits, such as 1.': '请填写 1 至 16 位数字，如 1。',
  'Enter the code for the disposition as 1 to 16 digits, such as 1.': '请填写 1 至 16 位数字，如 1。',
  'List "zh", "en" or both, in announcement order.': '请按播报顺序选择中文和英文，或只选其一。',
  // Routing.
  'This release supports only version 1.': '当前软件仅支持配置格式版本 1。',
  'Provide a routing config.': '请提供路由配置。',
  'Provide a settings config.': '请提供话务设置。',
  'Enter the active version number (0 if there is none), or leave it empty.':
    '请填写当前生效的版本号，没有则填 0，或留空。',
  'Enter the one-time code that the console has shown.': '请填写控制台显示的一次性代码。',
  'Enter the enrolment code that the security administrator gave you.': '请填写安全管理员提供的激活码。',
  'Enter the check code that the owner sees after logging in.': '请填写账号本人登录后看到的核对码。',
  'Enter the country code as digits, such as 86.': '请填写国家代码，如 86。',
  'Enter the area code without its prefix as digits, such as 10.': '请填写不带前缀的区号，如 10。',
  'Enter the national prefix as digits, such as 0.': '请填写国内长途前缀，如 0。',
  'Enter the international prefix as digits, such as 00.': '请填写国际长途前缀，如 00。',
  'Enter the maximum length of an internal number, from 2 to 7 digits.':
    '请填写内线号码的最大位数（2 至 7）。',
  'List at least one department.': '请至少列出一个科室。',
  'Enter an ID for the department using a-z, 0-9 and "-", starting with a letter.':
    '科室编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 50 weekly periods.': '每周最多 50 个时段。',
  'List the days of the week; 1 is Monday.': '请选择星期，1 为星期一。',
  'Enter days as 1 (Monday) to 7 (Sunday).': '星期用 1（星期一）至 7 表示。',
  'Enter a time such as 08:30, or 24:00 for the end of the day.':
    '请填写时间，如 08:30；当天结束请填 24:00。',
  'List at most 400 dates.': '最多 400 个日期。',
  'Enter a date such as 2026-10-01.': '请填写日期，如 2026-10-01。',
  'List the business hours for that date, or none if closed all day.':
    '请填写当天的工作时段；全天休息则留空。',
  'List at least one dialled number.': '请至少列出一个被叫号码。',
  'Enter an ID for the rule using a-z, 0-9 and "-", starting with a letter.':
    '规则编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Enter a number such as +861065123456 or 120, or a prefix followed by "*".':
    '请填写号码，如 +861065123456 或 120；或填写号码前缀并在末尾加“*”。',
  'Enter a priority from 0 to 9.': '请填写优先级，0 至 9。',
  'List at most 10 skills.': '最多 10 项技能。',
  'Enter an ID for the skill using a-z, 0-9 and "-", starting with a letter.':
    '技能编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 5000 callers.': '最多 5000 个主叫号码。',
  'List at most 200 DTMF options.': '最多 200 个按键。',
  'Enter a single DTMF digit.': '请填写一个 DTMF 按键。',
  'Use {"kind": "emergency"}, {"kind": "callback"} or {"kind": "department", "departmentId": ...}.':
    '请选择动作：急救、回拨，或转到某个科室。',
  'List at most 200 rules.': '最多 200 条规则。',
  'List 1 to 500 keywords.': '请填写 1 至 500 个关键词。',
  'List at most 200 exceptions.': '最多填写 200 个排除词。',
  'List at most 19 intents, each once.': '最多填写 19 个意图，且不能重复。',
  'List at most 50 examples.': '最多填写 50 个例句。',
  'Enter a sentence of at most 100 characters.': '请填写不超过 100 个字符的句子。',
  'Enter a disposition code as digits.': '请用数字填写小结代码。',
  'Enter a keyword.': '请填写关键词。',
  'Enter the minimum recognition confidence, from 0 to 1.': '请填写识别置信度下限，0 至 1。',
  'List the trunks in the order in which they are tried.': '请按优先顺序列出中继。',
  'Enter an ID for the trunk using a-z, 0-9 and "-", starting with a letter.':
    '中继编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Add it to "departments" or choose another.': '请先新增该科室，或改选其他科室。',
  'Add it to the routing config or choose another.': '请先在路由中新增该科室，或改选其他科室。',
  'Add it to "trunks" or choose another.': '请先新增该中继，或改选其他中继。',
  'Choose the purpose of the machine.': '请选择主机用途。',
  'Use 1 to 8 characters from a-z and 0-9, starting with a letter.':
    '名称为 1 至 8 位，只能用 a-z 和 0-9，以字母开头。',
  "Enter the location's subnet in CIDR notation, such as 10.77.0.0/24.":
    '请以 CIDR 格式填写子网，如 10.77.0.0/24。',
  'Use the ID of a join token.': '请使用加入令牌的编号。',
  'Enter the verification words.': '请填写校验词。',
  'Enter an unused address.': '请填写未被占用的地址。',
  'Use a unique name for each node.': '每台主机的名称不能重复。',
  'Enter an address within the subnet of "*".': '请填写站点“$1”子网内的地址。',
  'Enter an address within the subnet.': '请填写子网内的地址。',
  'Use a separate subnet for each location.': '每个站点须使用独立的子网。',
  'Add nodes in this order: the partner, a DR node, a second DR node, the witness.':
    '请按此顺序添加节点：对端节点、灾备节点、第二个灾备节点、仲裁节点。',
  "Enter the time server's IP address or host name.": '请填写时间服务器的 IP 地址或域名。',
  'Enter the names of two different key custodians.': '请填写两名不同的密钥保管人。',
  'Enter a PIN of 8 to 128 characters.': 'PIN 须为 8 至 128 位。',
  'Remove the address from that machine, or choose another address on every node.':
    '该地址已被其他主机占用，请释放或改用其他地址。',
  'Run "swapoff -a" and remove swap from /etc/fstab.': '请运行“swapoff -a”，并从 /etc/fstab 中删除交换分区。',
  "Enter the node's fixed address as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the node's home service address as an IPv4 address such as 10.77.0.1.":
    '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the location's gateway as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
  "Enter the node's public address as an IPv4 address such as 10.77.0.1.": '请填写 IPv4 地址，如 10.77.0.1。',
  'Mark at least one with "isEmergency": true.': '请至少把一个号码标记为急救。',
  'Split a period that crosses midnight in two: one until 24:00 and one from 00:00.':
    '跨天时段请拆分为两段：前一段到 24:00 结束，后一段从 00:00 开始。',
  'Use "always", "onDemand" or "never".': '请选择始终录音、按需录音或从不录音。',
  'Choose another key, or limit the option to a department that is not always recorded.':
    '该按键用于拒绝录音。请改用其他按键，或将此选项限定于非始终录音的科室。',
  'Use "outpatient", "inpatient" or "emergency".': '请选择门诊、住院或急救。',
  'Keep one department in the loop open 24 hours, or remove its "closedTo".':
    '科室之间形成了循环：请让其中一个全天开放，或清除其“下班后转到”。',
  'Set "takesEmergencies": true on a seat and add "*" to its departments.':
    '请让至少一个坐席接听急救，并把它加入科室“$1”。',
};

interface Pattern {
  readonly matches: RegExp;
  readonly chinese: string;
}

const PATTERNS: readonly Pattern[] = Object.entries(FIXES)
  .filter(([, chinese]) => chinese.includes('$1'))
  .map(([english, chinese]) => ({
    matches: new RegExp(`^${english.replaceAll(/[.?+^$[\]\\(){}|]/g, '\\$&').replaceAll('*', '(.+)')}$`),
    chinese,
  }));

/**
 * Translates a validation hint.
 * @returns Undefined if there is no translation.
 */
export function fixInChinese(fix: string): string | undefined {
  if (Object.hasOwn(FIXES, fix)) return FIXES[fix];
  const pattern = PATTERNS.find(({ matches }) => matches.test(fix));
  return pattern === undefined ? undefined : fix.replace(pattern.matches, pattern.chinese);
}
