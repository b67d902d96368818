/** Texts for the task list. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.tasks': { en: 'Tasks', zh: '任务' },
  'tasks.next': { en: 'Next', zh: '下一个' },
  'tasks.take': { en: 'Take', zh: '领取' },
  'tasks.call': { en: 'Call', zh: '呼叫' },
  'tasks.all': { en: 'All', zh: '全部' },
  'tasks.allDepartments': { en: 'All departments', zh: '全部科室' },
  'tasks.count': { en: '{count} to call', zh: '{count} 位待呼叫' },
  'tasks.todo': { en: 'Patients waiting for a call', zh: '等待去电的患者' },
  'tasks.none': { en: 'No patient is waiting for a call.', zh: '目前没有待呼叫的患者。' },
  'tasks.noneDue': { en: 'No patient can be called now.', zh: '目前没有可以联系的患者。' },
  'tasks.finishFirst': { en: 'Finish your task first, or give it back.', zh: '请先完成或退回已领取的任务。' },
  'tasks.who': { en: 'Patient', zh: '患者' },
  'tasks.what': { en: 'Task', zh: '任务' },
  'tasks.since': { en: 'Since', zh: '时间' },
  'tasks.search': { en: 'Whole phone number', zh: '完整电话号码' },
  'tasks.named': { en: '{name}', zh: '{name}' },
  'tasks.noNumber': { en: 'No phone number', zh: '无电话号码' },
  'tasks.attempt': { en: 'Attempt {count}', zh: '第 {count} 次呼叫' },
  'tasks.barred': { en: 'Do not call. {reason}.', zh: '请勿呼叫：{reason}。' },
  'tasks.failed': {
    en: 'Cannot be read now, and missing here: {kinds}',
    zh: '暂时无法读取，未列出：{kinds}',
  },
  'tasks.dismiss': { en: 'Dismiss', zh: '无需回拨' },
  'tasks.dismissNote': {
    en: 'These callers leave the list without a call back. Messages and emergency callers are finished one at a time.',
    zh: '这些来电者将从列表中移除，不再回拨。留言和急救来电只能逐个处理。',
  },
  'tasks.handledSure': { en: 'Finish this task without calling?', zh: '不呼叫，直接完成该任务？' },
  'tasks.unproven': {
    en: 'No call to this patient was answered. Your result has gone to a supervisor in a ticket, and nothing else has changed.',
    zh: '未接通该患者的电话。您记录的结果已生成工单交坐席主管核实，其他内容均未更改。',
  },
  'tasks.unreserved': { en: 'Call {number} without a reservation?', zh: '未能领取，仍要呼叫 {number} 吗？' },
  'tasks.unreservedHelp': {
    en: 'The database cannot save now, so a colleague may call this patient too. Agree on who calls whom, and use Take in the rows. The task stays listed: record its result when the database is back.',
    zh: '数据库暂时无法保存，同事可能也会呼叫该患者。请先与同事分工，再点击各行的“领取”。任务会留在列表中，请在数据库恢复后补记结果。',
  },
  'taskState.unreserved': { en: 'Not reserved', zh: '未领取' },
  'taskState.mine': { en: 'Yours', zh: '我已领取' },
  'taskState.later': { en: 'Try again later', zh: '稍后再试' },
  'taskState.quiet': { en: 'Outside the contact hours', zh: '不在联系时段' },
  'taskState.busy': { en: 'On the line', zh: '通话或回拨中' },
  'taskState.taken': { en: 'Taken by {name}', zh: '{name} 已领取' },
  'taskState.assigned': { en: 'Assigned to {name}', zh: '已指派给 {name}' },
  'taskState.done': { en: 'Handled by {name}', zh: '{name} 已处理' },
  'taskResult.handled': { en: 'Handled', zh: '已处理' },
  'taskResult.noAnswer': { en: 'No answer', zh: '无人接听' },
  'taskResult.wrongNumber': { en: 'Wrong number', zh: '号码错误' },
  'taskResult.release': { en: 'Give back', zh: '退回' },
  'taskResult.dialled': { en: 'Dialled', zh: '已拨打' },
  'taskResult.callAnswered': { en: 'Call answered', zh: '已接通' },
  'taskResult.callUnanswered': { en: 'Call not answered', zh: '未接通' },
  'audit.taskTaken': { en: 'Took a task', zh: '领取任务' },
  'audit.taskReturned': { en: 'Gave a task back', zh: '退回任务' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
