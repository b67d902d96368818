/** Chinese UI text for the supervisor console and requests for help. */
export const zh = {
  'nav.supervisor': '主管工作台',
  'console.title': '主管工作台',
  'console.oldest': '当前最长等待',
  'console.duties': '科室与技能',
  'console.call': '当前通话',
  'console.force': '强制状态',
  'console.forced': '已将 {name} 设为“{state}”',
  'console.forcedAfterCall': '{name} 将在本次通话结束后设为“{state}”',
  'console.missedCalls': '多次未接',
  'console.noAgents': '您的科室还没有坐席。请点击“新增坐席”。',
  'console.noDepartments': '您的账号尚未分配科室。请联系安全管理员在“系统 → 账号管理”页面分配。',

  'help.ask': '求助主管',
  'help.cancel': '取消求助',
  'help.waiting': '等待主管响应',
  'help.asks': '坐席求助：{name}',
  'help.open': '打开主管工作台',
  'help.acknowledge': '响应',
  'help.acknowledgedBy': '{name} 已响应',

  'error.PANEL_OTHER_DEPARTMENT': '该坐席不完全属于您的科室。请联系值班主任修改。',
  'audit.agentStateForced': '强制坐席状态',
  'audit.helpRequested': '坐席求助',
  'audit.helpCancelled': '取消求助',
  'audit.helpAcknowledged': '响应求助',
  'auditDetail.forcedState': '状态：{value}',
};
