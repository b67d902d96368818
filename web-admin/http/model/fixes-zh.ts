/**
 * Chinese translations of the English validation hints, which are a field's `description` or a problem's `fix`. A `*`
 * matches any text, which is inserted as $1, $2 and so on. Pure.
 */

const FIXES: Readonly<Record<string, string>> = {
  // General.
  'Remove it.': '请删除该项。',
  'Write true or false.': '请填写 true 或 false。',
  'Use true or false.': '请填写 true 或 false。',
  'Use "zh" or "en".': '请选择中文（zh）或英文（en）。',
  'Use "rtp" or "srtp".': '请选择 rtp 或 srtp。',
  'Give a name of at most 64 characters.': '请填写名称，最多 64 个字符。',
  'Correct it as the description of the interface says.': '请按接口说明更正。',
  'Correct it as docs/administrator/installation.md says.': '请按 docs/administrator/installation.md 的说明更正。',
  'Give the revision that you have seen.': '请填写您看到的修订号。',
  'Give the revision that you have seen, or leave it out.': '请填写您看到的修订号，或留空。',
  'Give the number of a version.': '请填写版本号。',
  'Give 1 to 500.': '请填写 1 至 500。',
  'Give ms of the wall clock.': '请填写时间（毫秒）。',
  'Use *.': '请从以下选项中选择：$1。',
  'Give one of *.': '请从以下选项中选择：$1。',
  'Give one of the two.': '请二选一。',
  'Give each its own.': '请为每一项使用不同的值。',
  'Give each a name of its own.': '请为每一项使用不同的名称。',
  'Remove one of the two.': '两项重复，请删除其中一项。',
  'Remove one of the two: the second would never be asked.': '两项重复，请删除其中一项：后一项永远不会生效。',
  'Did you mean "*"? Otherwise remove it.': '是否应为“$1”？否则请删除。',
  'Remove it; known keys are *.': '请删除该项；可用的键有 $1。',
  // Accounts and login.
  'Give 2 to 32 letters, digits, ".", "_" or "-", beginning with a letter or digit.':
    '请填写 2 至 32 个字母、数字、“.”“_”或“-”，以字母或数字开头。',
  'Give a password of 12 to 128 characters.': '密码须为 12 至 128 个字符。',
  'Give the name that others see, at most 64 characters.': '请填写显示给他人的姓名，最多 64 个字符。',
  'List at least one role.': '请至少选择一个角色。',
  'Give the id of an account.': '请填写账号。',
  'Say what shall be done, at most 200 characters.': '请说明要做什么，最多 200 个字符。',
  'Say why, at most 500 characters.': '请说明原因，最多 500 个字符。',
  'Give whole hours from 1 to 168.': '请填写 1 至 168 之间的整数小时。',
  'Give the id of an approval.': '请填写审批编号。',
  'Use "approve", "refuse" or "withdraw".': '请选择同意、拒绝或撤回。',
  'Give a note of at most 500 characters.': '备注最多 500 个字符。',
  'Give your name.': '请填写用户名。',
  'Give your password.': '请填写密码。',
  'Give the code that the node has printed at its first start.': '请填写节点首次启动时打印的一次性代码。',
  'Send the query of the address that the browser came back to, beginning with "?".':
    '请发送浏览器返回地址中以“?”开头的部分。',
  'Give the six digits that the authenticator shows now.': '请填写验证器当前显示的六位数字。',
  'Send what the browser has made.': '请发送浏览器生成的内容。',
  'Give the password that you have now.': '请填写当前密码。',
  'Give the passkey a name.': '请为通行密钥命名。',
  'Give the id of a passkey of the account.': '请填写该账号的通行密钥编号。',
  // Calls, nodes, trunks, prompts.
  'Give digits that the number contains.': '请填写号码中包含的数字。',
  'Give the id of a call.': '请填写通话编号。',
  'Give the id of the last entry that you have, or leave it out.':
    '请填写您已有的最后一条记录的编号，或留空。',
  'Type what the caller says, at most 500 characters.': '请输入来电者所说的内容，最多 500 个字符。',
  'Give how certain a recogniser is, from 0 to 1, or leave it out.': '请填写识别可信度（0 至 1），或留空。',
  'Give the node whose address it is.': '请填写该地址所属的节点。',
  'Give the id of a node.': '请填写节点编号。',
  'Give a number of the list of test calls.': '请填写测试呼叫列表中的号码。',
  'Give the id of a trunk.': '请填写中继编号。',
  'Give the method.': '请填写方式。',
  'Give a language or "music".': '请填写语言或“music”。',
  'Give the name of a prompt.': '请填写语音提示的名称。',
  'Send the file as audio/wav.': '请以 audio/wav 格式发送文件。',
  'Give the SHA-256 in hexadecimal.': '请填写十六进制的 SHA-256。',
  // Seats and agents.
  'List the seats, at least one.': '请至少列出一个坐席。',
  'Name the seat with a-z, 0-9 and "-", beginning with a letter.':
    '坐席编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Give the number of the phone inside the house as 1 to 7 digits such as 8001.':
    '请填写话机的院内分机号，1 至 7 位数字，如 8001。',
  'Give a user name of letters, digits, ".", "_" and "-".': '用户名只能用字母、数字、“.”“_”和“-”。',
  'Give {"sha256": ..., "md5": ...}.': '请填写 {"sha256": ..., "md5": ...}。',
  'Give the SHA-256 of user:realm:password as 64 digits 0-9 and a-f.':
    '请填写 user:realm:password 的 SHA-256，64 位 0-9 和 a-f。',
  'Give the MD5 of user:realm:password as 32 digits 0-9 and a-f.':
    '请填写 user:realm:password 的 MD5，32 位 0-9 和 a-f。',
  'List ids of departments, at most 200.': '请选择科室，最多 200 个。',
  'List ids of departments.': '请选择科室。',
  'Give the id of a department.': '请选择科室。',
  'List ids of skills, at most 200.': '请选择技能，最多 200 个。',
  'List ids of skills.': '请选择技能。',
  'Give the id of a skill.': '请选择技能。',
  'Give the id of a full node of the site.': '请填写本院的完整节点。',
  'Give the id of a seat.': '请填写坐席编号。',
  'List at most 5000 call-takers.': '最多 5000 名坐席人员。',
  'Give what the call-taker dials to log in as 1 to 16 digits such as 1001.':
    '请填写坐席人员签入时拨的工号，1 至 16 位数字，如 1001。',
  'Give 1 to 16 digits, such as 1001.': '请填写 1 至 16 位数字，如 1001。',
  'Give scrypt$N$r$p$salt$hash, salt and 32 bytes of hash in base64; never the PIN itself.':
    '请填写 scrypt$N$r$p$salt$hash（盐和 32 字节哈希用 base64），切勿填写 PIN 本身。',
  'Make it again with N 16384, r 8, p 1.': '请用 N 16384、r 8、p 1 重新生成。',
  'Give the name of an account of the panel, or leave it out.': '请填写管理页面的账号名，或留空。',
  'Give a PIN of 4 to 16 digits.': '密码须为 4 至 16 位数字。',
  'Give a command such as {"kind": "ready"}.': '请填写命令，如 {"kind": "ready"}。',
  'Give a number of the list, or nothing.': '请填写列表中的编号，或留空。',
  'Give each phone a user of its own: the user says which seat it is.':
    '每部话机须有自己的用户名：系统靠它识别坐席。',
  'Give another number.': '请换一个号码。',
  'Give at most * digits, or raise numberPlan.shortDigitsMax.':
    '最多 $1 位；需要更长时请先调大 numberPlan.shortDigitsMax。',
  'Name one of *, or leave it out.': '请从 $1 中选择，或留空。',
  // Call-handling settings.
  'Use "longestIdle", "fewestCalls" or "ringAll".': '请选择分配方式：空闲最久、接听最少或同时振铃。',
  'List queues that differ from the defaults, one for a department.': '每个科室最多一条排队设置。',
  'Give whole milliseconds from * to *.': '请填写 $1 至 $2 之间的整数（毫秒）。',
  'Give a whole number from * to *.': '请填写 $1 至 $2 之间的整数。',
  'Give * or more.': '请填写 $1 或更大的值。',
  'List at most 100, each with its code and its names.': '最多 100 条，每条都要有代码和名称。',
  'Give what is dialled for the reason as 1 to 16 digits such as 1.': '请填写 1 至 16 位数字，如 1。',
  'Give what is dialled for the disposition as 1 to 16 digits such as 1.': '请填写 1 至 16 位数字，如 1。',
  'List "zh" and "en" in the order of the announcements, or one of them.':
    '请按播报顺序选择中文和英文，或只选其一。',
  // Routing.
  'This release reads version 1.': '本版本只读取版本 1。',
  'Give a routing document.': '请填写路由文档。',
  'Give a settings document.': '请填写设置文档。',
  'Give the number of the version that you have seen, or leave it out.': '请填写您看到的版本号，或留空。',
  'Give the number of the version that is active, 0 for none, or leave it out.':
    '请填写当前生效的版本号，没有则填 0，或留空。',
  'Give the code that every node prints at its start.': '请填写各节点启动时显示的一次性代码。',
  'Give the country code as digits such as 86.': '请填写国家代码，如 86。',
  'Give the area code without its prefix as digits such as 10.': '请填写不带前缀的区号，如 10。',
  'Give the prefix of national numbers as digits such as 0.': '请填写国内长途前缀，如 0。',
  'Give the prefix of international numbers as digits such as 00.': '请填写国际长途前缀，如 00。',
  'Say how many digits a number of the house has at most, from 2 to 7.': '请填写院内号码最多几位，2 至 7。',
  'List the departments, at least one.': '请至少列出一个科室。',
  'Name the department with a-z, 0-9 and "-", beginning with a letter.':
    '科室编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 50 times of a week.': '每周最多 50 个时段。',
  'List the days, 1 is Monday.': '请选择星期，1 为星期一。',
  'Give days as 1 (Monday) to 7.': '星期用 1（星期一）至 7 表示。',
  'Give a time such as 08:30, or 24:00 for the end of the day.': '请填写时间，如 08:30；一天结束写 24:00。',
  'List at most 400 days.': '最多 400 天。',
  'Give a date such as 2026-10-01.': '请填写日期，如 2026-10-01。',
  'List the hours of that day, none when it is closed.': '请列出当天的时段；全天关闭则留空。',
  'List the numbers that are dialled, at least one.': '请至少列出一个被叫号码。',
  'Name the rule with a-z, 0-9 and "-", beginning with a letter.':
    '规则编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Give a number such as +861065123456 or 120, or its beginning with "*" behind it.':
    '请填写号码，如 +861065123456 或 120；或填写号码开头并在末尾加“*”。',
  'Give a priority from 0 to 9.': '请填写优先级，0 至 9。',
  'List at most 10 skills.': '最多 10 项技能。',
  'Name the skill with a-z, 0-9 and "-", beginning with a letter.':
    '技能编号只能用 a-z、0-9 和“-”，以字母开头。',
  'List at most 5000 callers.': '最多 5000 个主叫号码。',
  'List at most 200 keys.': '最多 200 个按键。',
  'Give one key of a telephone.': '请填写电话上的一个按键。',
  'Use {"kind": "emergency"}, {"kind": "callback"} or {"kind": "department", "departmentId": ...}.':
    '请选择动作：急救、回拨，或转到某个科室。',
  'List at most 200 rules.': '最多 200 条规则。',
  'List 1 to 200 words.': '请填写 1 至 200 个词。',
  'Give a word.': '请填写一个词。',
  'Give how certain a recogniser has to be, from 0 to 1.': '请填写识别可信度下限，0 至 1。',
  'List the trunks in the order in which they are tried.': '请按尝试顺序列出中继。',
  'Name the trunk with a-z, 0-9 and "-", beginning with a letter.':
    '中继编号只能用 a-z、0-9 和“-”，以字母开头。',
  'Add it to "departments" or name another.': '请先新增该科室，或改选其他科室。',
  'Add it to the routing document or name another.': '请先在路由中新增该科室，或改选其他科室。',
  'Add it to "trunks" or name another.': '请先新增该中继，或改选其他中继。',
  'Mark at least one with "isEmergency": true.': '请至少把一个号码标记为急救。',
  'Over midnight write two: one until 24:00, one from 00:00.':
    '跨午夜请写成两段：一段到 24:00，一段从 00:00 开始。',
  'Let one department on the way be open day and night, or leave out its "closedTo".':
    '科室之间形成了循环：请让其中一个全天开放，或清除其“下班后转到”。',
  'Give a seat "takesEmergencies": true and "*" among its departments.':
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
