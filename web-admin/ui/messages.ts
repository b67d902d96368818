/**
 * Texts for the application shell and the shared components, and the types of all texts. Keys have the form `family.word`,
 * so that a value from the server, such as an alarm code, can be looked up directly.
 *
 * Only the server and the build load this table. A browser fetches its own language (page-texts.ts).
 */
import type { TextTable } from '#cluster/base/text-table.js';

export const shellMessages = {
  'builtInAuthor.setup': { en: 'Initial setup', zh: '初始配置' },
  'common.action': { en: 'Action', zh: '操作' },
  'common.actions': { en: 'Actions', zh: '操作' },
  'common.slow': { en: 'This is taking longer than usual. Still loading…', zh: '响应比平时慢，仍在加载…' },
  'common.again': { en: 'Retry', zh: '重试' },
  'common.agent': { en: 'Agent', zh: '坐席' },
  'common.callId': { en: 'Call ID', zh: '通话编号' },
  'common.chooseFile': { en: 'Choose file', zh: '选择文件' },
  'common.close': { en: 'Close', zh: '关闭' },
  'common.delete': { en: 'Delete', zh: '删除' },
  'common.details': { en: 'Details', zh: '详情' },
  'common.discard': { en: 'Discard', zh: '作废' },
  'common.discardDraft': { en: 'Discard draft', zh: '放弃草稿' },
  'common.dismiss': { en: 'Dismiss', zh: '知道了' },
  'common.download': { en: 'Download', zh: '下载' },
  'common.duration': { en: 'Duration', zh: '耗时' },
  'common.edit': { en: 'Edit', zh: '编辑' },
  'common.demoData': { en: 'Demo data', zh: '演示数据' },
  'common.emergency': { en: 'Emergency', zh: '急救' },
  'common.export': { en: 'Export', zh: '导出' },
  'common.import': { en: 'Import', zh: '导入' },
  'common.discardSure': {
    en: 'Close this form, and discard what you have entered?',
    zh: '确定关闭并放弃已填写的内容吗？',
  },
  'common.merged': {
    en: 'Another user has changed these settings. Your input is kept, and the other fields show their changes. Check the form, and save.',
    zh: '其他用户已修改了这些设置。您填写的内容已保留，其余各项已更新为对方的修改。请核对后保存。',
  },
  'common.leaveSure': {
    en: 'Your changes on this page are not live yet. Leave anyway?',
    zh: '本页的修改尚未生效，仍要离开吗？',
  },
  'common.line': { en: 'Line', zh: '行号' },
  'common.loadMore': { en: 'Load more', zh: '加载更多' },
  'common.seconds': { en: '{count} s', zh: '{count} 秒' },
  'common.minutes': { en: '{count} min', zh: '{count} 分钟' },
  'common.hours': { en: '{count} h', zh: '{count} 小时' },
  'common.days': { en: '{count} days', zh: '{count} 天' },
  'common.name': { en: 'Name', zh: '姓名' },
  'common.node': { en: 'Node', zh: '节点' },
  'common.nodeTitle': { en: 'Node {node}', zh: '节点 {node}' },
  'common.none': { en: 'None', zh: '无' },
  'common.notResponding': { en: 'Not responding', zh: '无响应' },
  'common.nothing': { en: 'No data', zh: '暂无数据' },
  'common.number': { en: 'Number', zh: '号码' },
  'common.open': { en: 'Open', zh: '查看' },
  'common.outcome': { en: 'Outcome', zh: '结果' },
  'common.patient': { en: 'Patient', zh: '患者' },
  'common.pause': { en: 'Pause', zh: '暂停' },
  'common.phone': { en: 'Phone', zh: '电话' },
  'common.phoneNumber': { en: 'Phone number', zh: '电话号码' },
  'common.problem': { en: 'Problem', zh: '问题' },
  'common.queue': { en: 'Queue', zh: '队列' },
  'common.queues': { en: 'Queues', zh: '队列' },
  'common.reason': { en: 'Reason', zh: '原因' },
  'common.refresh': { en: 'Refresh', zh: '刷新' },
  'common.remove': { en: 'Remove', zh: '移除' },
  'common.restore': { en: 'Restore', zh: '恢复' },
  'common.result': { en: 'Result', zh: '结果' },
  'common.save': { en: 'Save', zh: '保存' },
  'common.search': { en: 'Search', zh: '查询' },
  'common.send': { en: 'Send', zh: '发送' },
  'common.start': { en: 'Start', zh: '开始' },
  'common.state': { en: 'State', zh: '状态' },
  'common.text': { en: 'Text', zh: '内容' },
  'common.time': { en: 'Time', zh: '时间' },
  'common.title': { en: 'Title', zh: '标题' },
  'common.today': { en: 'Today', zh: '今天' },
  'common.type': { en: 'Type', zh: '类型' },
  'common.validUntil': { en: 'Valid until {date}', zh: '有效期至 {date}' },
  'common.withdraw': { en: 'Withdraw', zh: '撤回' },

  'menu.workspace': { en: 'Workspace', zh: '工作台' },
  'menu.live': { en: 'Live', zh: '实时监控' },
  'menu.contacts': { en: 'Contacts', zh: '联络记录' },
  'menu.outreach': { en: 'Outreach', zh: '患者联络' },
  'menu.reports': { en: 'Reports', zh: '报表' },
  'menu.site': { en: 'Site', zh: '站点' },
  'menu.compliance': { en: 'Compliance', zh: '合规' },
  'menu.settings': { en: 'Settings', zh: '设置' },
  'settingsGroup.calls': { en: 'Calls', zh: '呼叫处理' },
  'settingsGroup.connections': { en: 'Connections', zh: '接入' },
  'settingsGroup.assistant': { en: 'Assistant', zh: '智能助手' },
  'settingsGroup.people': { en: 'People', zh: '人员' },
  'settingsGroup.site': { en: 'Site', zh: '站点' },
  'settingsGroup.compliance': { en: 'Compliance', zh: '合规' },
  'settingsGroup.outreach': { en: 'Outreach', zh: '患者联络' },
  'settingsGroup.more': { en: 'More features', zh: '更多功能' },
  'settingsGroup.own': { en: 'Personal', zh: '个人' },

  'nav.label': { en: 'Main navigation', zh: '主导航' },
  'nav.open': { en: 'Open the menu', zh: '打开菜单' },
  'nav.tabs': { en: 'Pages of this section', zh: '本栏目的页面' },
  'nav.seat': { en: 'My seat', zh: '我的坐席' },
  'nav.nodes': { en: 'Status and nodes', zh: '状态与节点' },
  'nav.routing': { en: 'Routing', zh: '路由' },
  'nav.trunks': { en: 'Trunks', zh: '中继' },
  'nav.prompts': { en: 'Prompts', zh: '提示音' },
  'nav.approvals': { en: 'Approvals', zh: '审批' },

  'head.servedBy': { en: 'Connected to node {node}', zh: '已连接节点 {node}' },
  'head.light': { en: 'Light theme', zh: '浅色主题' },
  'head.dark': { en: 'Dark theme', zh: '深色主题' },
  'head.notLoggedOut': {
    en: 'Logout failed: no node is reachable. Try again or close the browser.',
    zh: '退出失败：无法连接任何节点。请重试或关闭浏览器。',
  },
  'head.logout': { en: 'Log out', zh: '退出登录' },

  'link.lost': {
    en: 'Connection lost at {time}. The data shown is out of date. Reconnecting; calls do not depend on this page.',
    zh: '连接已于 {time} 中断，当前显示的不是实时数据。正在自动重连，通话不依赖本页面。',
  },
  'link.busy': {
    en: 'The system is busy. Retrying automatically; calls and emergencies come first.',
    zh: '系统繁忙，正在自动重试。通话和急救优先处理。',
  },
  'link.nothing': {
    en: 'No node has been reachable since {time}. Reconnecting automatically.',
    zh: '自 {time} 起无法连接任何节点，正在自动重连。',
  },
  'link.moved': {
    en: 'This page switched from node {before} to node {now}. The data shown is live.',
    zh: '页面已从节点 {before} 切换到节点 {now}，数据为实时数据。',
  },
  'link.drServing': {
    en: 'The DR site is serving the hospital. Agents use the DR line on their phones.',
    zh: '灾备站点已接管业务，请坐席使用话机上的灾备线路。',
  },
  'link.movedToDr': {
    en: 'All on-premises nodes are unreachable. This page now shows data from the DR site (node {now}).',
    zh: '院内节点均无法连接，当前数据由灾备站点（节点 {now}）提供。',
  },

  'unsaved.nodes': {
    en: 'Changes cannot be saved: nodes {nodes} are offline. Calls, logins, approvals and node operations still work.',
    zh: '暂时无法保存更改：节点 {nodes} 离线。通话、登录、审批和节点操作不受影响。',
  },
  'unsaved.primarySite': {
    en: 'Changes cannot be saved: nodes {nodes} are offline. Logins and approvals still work.',
    zh: '暂时无法保存更改：节点 {nodes} 离线。登录和审批不受影响。',
  },
  'unsaved.store': {
    en: 'Changes cannot be saved: the database is down on most nodes. Calls, logins, approvals and node operations still work.',
    zh: '暂时无法保存更改：多数节点的数据库无响应。通话、登录、审批和节点操作不受影响。',
  },
  'unsaved.isolated': {
    en: 'Changes cannot be saved: node {nodes} is isolated, or the DR site has taken over. See Nodes.',
    zh: '暂时无法保存更改：节点 {nodes} 处于孤岛运行状态，或灾备站点已接管。详见“站点 → 状态与节点”页。',
  },

  'light.unknown': { en: 'Status unknown', zh: '状态未知' },
  'light.title': { en: 'Alarms and to-dos', zh: '告警与待办' },
  'light.others': { en: 'No alarms for you', zh: '暂无需您处理的告警' },
  'light.good': { en: 'Healthy', zh: '运行正常' },
  'light.emergency': {
    en: 'Emergency waiting: {count}, longest {time}',
    zh: '急救来电排队 {count} 个，最长 {time}',
  },
  'light.warn': { en: 'Warnings: {count}', zh: '{count} 条一般告警' },
  'light.bad': { en: 'Critical alarms: {count}', zh: '{count} 条严重告警' },

  'page.notFetched': {
    en: 'This page could not be loaded. It will open automatically when a node is reachable.',
    zh: '页面加载失败，连接恢复后将自动打开。',
  },
  'page.notFetchedBegun': {
    en: 'This page could not be loaded. Save your changes on other pages first: reloading would discard them.',
    zh: '页面加载失败。刷新会丢失其他页面中未保存的内容，请先保存。',
  },
  'page.failed': {
    en: 'This page could not be displayed. Calls are not affected.',
    zh: '页面显示异常，通话不受影响。',
  },

  'common.awaitsApproval': {
    en: 'Two-person rule: your request has been submitted, and takes effect as soon as another person approves it. Approvals shows who can. You may leave this page.',
    zh: '双人规则：申请已提交，经另一人批准后立即生效。“审批”页列有可批准的角色。现在可以离开此页面。',
  },
  'error.NO_ANSWER': {
    en: 'No node is reachable. Retrying automatically.',
    zh: '无法连接任何节点，正在自动重试。',
  },
  'error.TOO_SLOW': {
    en: 'The request took too long. If it was a change, check whether it was saved before you try again.',
    zh: '请求超时。如果是修改操作，请先确认是否已保存，再重试。',
  },
  'error.INTERRUPTED': { en: 'The transfer was interrupted. Try again.', zh: '传输中断，请重试。' },
  'error.PASSKEY_NOT_GIVEN': {
    en: 'Passkey verification was cancelled or timed out, or this device has no passkey for the account. Try again or use your authenticator app.',
    zh: '通行密钥验证失败：操作已取消、已超时，或本设备没有此账号的通行密钥。请重试或改用动态验证码。',
  },
  'error.PASSKEY_KNOWN': {
    en: 'This device already has a passkey for this account.',
    zh: '本设备已添加过此账号的通行密钥。',
  },
  'error.PASSKEY_NO_NAME': {
    en: 'Passkeys require a host name. Open the panel by its host name instead of its IP address.',
    zh: '通行密钥不支持 IP 地址访问，请通过域名打开本页面。',
  },
  'error.PASSKEY_NO_TRUST': {
    en: 'Passkeys are unavailable because the browser does not trust this site’s certificate. Ask hospital IT to install it on this computer.',
    zh: '浏览器不信任本站点的证书，无法使用通行密钥。请联系信息科在本机安装该证书。',
  },
  'error.PASSKEY_FAILED': {
    en: 'This browser or device does not support passkeys. Use your authenticator app.',
    zh: '当前浏览器或设备不支持通行密钥，请改用动态验证码。',
  },
  'error.INTERNAL': {
    en: '{message}. {action}',
    zh: '节点服务内部错误，通话不受影响。请重试，如仍失败请查看该服务的日志。',
  },

  'import.help': {
    en: 'Choose an Excel, WPS or CSV file with one entry in each row. Nothing changes until you confirm the preview.',
    zh: '请选择 Excel、WPS 或 CSV 表格，每行一条记录。预览并确认后才会导入。',
  },
  'import.required': { en: 'Required columns: {names}', zh: '必填列：{names}' },
  'import.optional': { en: 'Optional columns: {names}', zh: '选填列：{names}' },
  'import.template': { en: 'Download template', zh: '下载模板' },
  'import.tooLarge': {
    en: 'This file is larger than 8 MB. Split it, or remove its pictures.',
    zh: '文件超过 8 MB，请拆分文件或删除其中的图片。',
  },
  'import.sheet': { en: 'Sheet', zh: '工作表' },
  'import.headings': { en: 'Headings', zh: '表头' },
  'import.headingLine': { en: 'Headings in row {line}', zh: '表头在第 {line} 行' },
  'import.noHeadings': { en: 'No headings', zh: '没有表头' },
  'import.column': { en: 'Column', zh: '列' },
  'import.columnNumber': { en: 'Column {number}', zh: '第 {number} 列' },
  'import.importAs': { en: 'Import {name} as', zh: '“{name}”导入为' },
  'import.question': { en: 'What does the column “{name}” hold?', zh: '“{name}”列是哪一项？' },
  'import.leaveOut': { en: 'Leave out', zh: '不导入' },
  'import.leftOut': {
    en: 'Columns left out: {names}. To import one, choose its field below.',
    zh: '以下列不会导入：{names}。如需导入，请在下方选择对应项。',
  },
  'import.hiddenRows': {
    en: 'Hidden or filtered rows left out: {count}.',
    zh: '有 {count} 行已隐藏或被筛选掉，不会导入。',
  },
  'import.totalLines': {
    en: 'Left out as a total or a signature: row {lines}.',
    zh: '第 {lines} 行是合计或落款，不会导入。',
  },
  'import.problems': {
    en: 'Problems: {count}. Nothing was imported. Correct the file and choose it again, or change the columns below.',
    zh: '发现 {count} 个问题，尚未导入任何内容。请修改文件后重新选择，或在下方调整列的对应关系。',
  },
  'import.firstShown': { en: 'The first {count} are shown.', zh: '仅显示前 {count} 条。' },
  'import.plan': {
    en: 'Not imported yet: {add} to add, {change} to change, {unchanged} unchanged.',
    zh: '待确认：将新增 {add} 条，更新 {change} 条，{unchanged} 条不变。',
  },
  'import.nothingNew': {
    en: 'Nothing to import: every row exists already ({unchanged}).',
    zh: '这 {unchanged} 条记录均已存在，无需导入。',
  },
  'import.outdated': {
    en: 'The data has changed since the preview. Check the new preview.',
    zh: '预览之后数据已有变化，请核对新的预览。',
  },
  'import.accept': { en: 'Confirm import', zh: '确认导入' },
  'import.complete': { en: 'Import complete', zh: '导入完成' },
  'import.outcome': {
    en: '{add} added, {change} changed, {unchanged} unchanged.',
    zh: '已新增 {add} 条，更新 {change} 条，{unchanged} 条不变。',
  },
  'import.finish': { en: 'Done', zh: '完成' },
  'importAction.add': { en: 'Add', zh: '新增' },
  'importAction.change': { en: 'Change', zh: '更新' },
  'importAction.unchanged': { en: 'Unchanged', zh: '不变' },
  'importAction.invalid': { en: 'Invalid', zh: '有误' },
  'selection.title': { en: 'Bulk actions', zh: '批量操作' },
  'selection.select': { en: 'Select {name}', zh: '选择 {name}' },
  'selection.selectPage': { en: 'Select this page', zh: '全选本页' },
  'selection.selectAll': { en: 'Select all {count}', zh: '选择全部 {count} 项' },
  'selection.selected': { en: '{count} selected', zh: '已选 {count} 项' },
  'selection.skipped': {
    en: 'Left out, because this does not apply to them: {count}',
    zh: '另有 {count} 项不适用此操作，将跳过',
  },
  'selection.confirm': { en: 'Confirm ({count})', zh: '确认（{count} 项）' },
  'selection.done': { en: 'Done: {count}', zh: '已处理 {count} 项' },
  'selection.failed': { en: 'Not done: {count}', zh: '{count} 项未能处理' },
  'selection.stopped': { en: 'Stopped, because the dialog was closed.', zh: '对话框已关闭，未继续处理。' },
  'selection.noMatch': { en: 'Nothing matches the search', zh: '没有符合条件的记录' },

  'common.mobileLength': { en: 'A mobile number has 11 digits', zh: '手机号码应为 11 位' },
  'login.needed': { en: 'This field is required', zh: '此项为必填项' },

  'records.all': { en: 'No more records', zh: '没有更多记录' },

  'todo.title': { en: 'To do', zh: '我的待办' },
  'todo.none': { en: 'Nothing is waiting for you', zh: '暂无待办事项' },
  'todo.unknown': { en: '{text}: could not be checked', zh: '{text}：暂时无法查询' },
  'manual.title': { en: 'Manual', zh: '手册' },
  'manual.help': { en: 'Help', zh: '帮助' },
  'manual.index': { en: 'User guides and documentation', zh: '使用手册、操作指南和说明文档' },
  'manual.firstDay': { en: 'Your first day', zh: '第一天入门' },
  'manual.read': { en: 'Read the guide', zh: '查看手册' },
  'finder.title': { en: 'Go to', zh: '快速查找' },
  'finder.help': {
    en: 'A page, setting, agent, phone, ticket or help topic',
    zh: '页面、设置、坐席、话机、工单或帮助，支持拼音首字母',
  },
  'finder.page': { en: 'Page', zh: '页面' },
  'finder.setting': { en: 'Setting', zh: '设置项' },
  'finder.action': { en: 'Action', zh: '操作' },
  'finder.pinyin': { en: 'Pinyin', zh: '拼音' },
  'finder.count': { en: 'Results: {count}', zh: '{count} 条结果' },
  'finder.tooMany': { en: 'Showing the first {count}; keep typing', zh: '仅显示前 {count} 条，请继续输入' },
  'finder.loading': { en: 'Searching…', zh: '正在查找…' },
  'finder.failed': { en: 'Could not search: {sources}', zh: '暂时无法查找：{sources}' },
  'finder.keys': { en: '↑↓ choose · Enter open · Esc close', zh: '↑↓ 选择 · Enter 打开 · Esc 关闭' },
} satisfies TextTable;

/** Each feature's messages.ts adds its keys by declaration merging. */
export interface Messages extends Readonly<typeof shellMessages> {}

export type TextKey = keyof Messages;
/** The `page` text of an error (cluster/base/errors.ts). The test of the texts checks the codes that pages name. */
export type ErrorKey = `error.${Uppercase<string>}`;
export type Translations = Readonly<Record<'zh' | 'en', Readonly<Record<TextKey, string>>>>;

/** Translation functions for one language, with the display names of one site. */
export interface Translator {
  readonly t: (key: TextKey | ErrorKey, params?: Readonly<Record<string, string | number>>) => string;
  /** Translates a machine-readable code of the given family, or returns it unchanged if there is no text. */
  readonly word: (family: string, word: string) => string;
  readonly department: (id: string) => string;
  /** Returns the seat's extension. */
  readonly seat: (id: string) => string;
  readonly agent: (id: string) => string;
  readonly trunk: (id: string) => string;
  /** Formats a phone number. The caller of a CDR may be a seat ID, which becomes its extension. */
  readonly phone: (number: string) => string;
}
