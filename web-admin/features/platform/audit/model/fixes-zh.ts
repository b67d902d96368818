/** Audit log: Chinese translations of the validation hints. */
export const AUDIT_FIXES: Readonly<Record<string, string>> = {
  'Enter the ID of an audit log.': '请填写审计日志的编号。',
  'Enter an action, such as login.': '请填写操作，如 login。',
  'Enter the target exactly as it is listed.': '请填写与列表中完全一致的操作对象。',
  'Enter wallMs:index:logId of the last entry received.': '请填写已获取的最后一条记录的 wallMs:index:logId。',
};
