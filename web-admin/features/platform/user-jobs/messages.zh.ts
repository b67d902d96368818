export const zh = {
  'userJobs.title': '进行中的任务',
  'userJobs.preparing': '正在处理…',
  'userJobs.count': '已处理 {done}',
  'userJobs.countOf': '已处理 {done} / {total}',
  'userJobs.cancel': '取消任务',
  'userJobs.help': '可以继续使用其他页面，请勿关闭或刷新此标签页。',
  'audit.jobCancelled': '导出等任务被取消或中断',
  'error.PANEL_JOB_CANCELLED': '任务已取消。',
  'error.PANEL_TOO_MANY_JOBS': '进行中的导出等任务过多。请等待其中一个完成，或取消一个。',
};
