/** Texts for the job tray. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'userJobs.title': { en: 'Running jobs', zh: '进行中的任务' },
  'userJobs.preparing': { en: 'Working…', zh: '正在处理…' },
  'userJobs.count': { en: '{done} done', zh: '已处理 {done}' },
  'userJobs.countOf': { en: '{done} of {total}', zh: '已处理 {done} / {total}' },
  'userJobs.cancel': { en: 'Cancel job', zh: '取消任务' },
  'userJobs.help': {
    en: 'You can use other pages meanwhile. Do not close or reload this tab.',
    zh: '可以继续使用其他页面，请勿关闭或刷新此标签页。',
  },
  'audit.jobCancelled': {
    en: 'An export or other job was cancelled or interrupted',
    zh: '导出等任务被取消或中断',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
