/** Seats and agents: Chinese translations of the validation hints. */
export const AGENTS_FIXES: Readonly<Record<string, string>> = {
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
};
