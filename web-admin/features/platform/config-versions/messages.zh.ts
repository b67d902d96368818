/** Chinese UI text for the version history of routing and settings. */
export const zh = {
  'routing.version': '版本',
  'routing.active': '生效中',
  'routing.createdBy': '创建记录',
  'routing.activatedBy': '启用记录',
  'routing.activate': '启用',
  'routing.activateSure': '确定启用版本 {version}？',
  'routing.activated': '已启用',
  'routing.rollBack': '回滚到上一版本',
  'routing.rollBackSure': '确定回滚到上次启用的版本 {version}？',
  'routing.rolledBack': '已回滚',
  'routing.versions': '版本历史',
};
