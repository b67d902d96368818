import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'knownFacts.title': { en: 'From the assistant', zh: '智能助手已了解' },
  'knownFacts.request': { en: 'Request', zh: '诉求' },
  'knownFacts.forOther': { en: 'For a family member', zh: '为家人办理' },
  'knownFacts.askPatient': {
    en: 'Ask who the patient is. This request may not be for the verified patient.',
    zh: '请先确认就诊人：本次请求可能不是为已核验的患者办理。',
  },
  'knownFacts.department': { en: 'Department', zh: '科室' },
  'knownFacts.doctor': { en: 'Doctor', zh: '医生' },
  'knownFacts.when': { en: 'Wanted time', zh: '期望时间' },
  'knownFacts.earliest': { en: 'The earliest', zh: '越早越好' },
  'knownFacts.appointment': { en: 'Existing appointment', zh: '原预约' },
  'knownFacts.slot': { en: 'Chosen slot', zh: '已选号源' },
  'knownFacts.booked': { en: 'Booked', zh: '已预约' },
  'knownFacts.moved': { en: 'Moved to', zh: '已改约至' },
  'knownFacts.cancelled': { en: 'Cancelled', zh: '已取消' },
  'knownFacts.unconfirmed': { en: 'Not confirmed by the HIS', zh: 'HIS 未确认' },
  'knownFacts.checkDesk': {
    en: 'It may have taken effect. Check under Appointments before you repeat it.',
    zh: '可能已生效，重新办理前请先在预约台核对。',
  },
  'knownFacts.period.morning': { en: 'morning', zh: '上午' },
  'knownFacts.period.afternoon': { en: 'afternoon', zh: '下午' },
  'knownFacts.period.evening': { en: 'evening', zh: '晚上' },
  'knownFacts.intent.book': { en: 'Book an appointment', zh: '预约挂号' },
  'knownFacts.intent.move': { en: 'Move an appointment', zh: '改约' },
  'knownFacts.intent.cancel': { en: 'Cancel an appointment', zh: '取消预约' },
  'knownFacts.intent.appointments': { en: 'Look up appointments', zh: '查询预约' },
  'knownFacts.intent.report': { en: 'Report status', zh: '查询报告进度' },
  'knownFacts.intent.guide': { en: 'Which department?', zh: '导诊' },
  'knownFacts.intent.transfer': { en: 'Contact a department', zh: '联系科室' },
  'knownFacts.intent.question': { en: 'A question', zh: '咨询' },
  'knownFacts.intent.medication': { en: 'A question about a medicine', zh: '用药咨询' },
  'knownFacts.intent.complaint': { en: 'A complaint', zh: '投诉建议' },
  'knownFacts.intent.agent': { en: 'An agent', zh: '人工服务' },
  'audit.assistantFactsViewed': {
    en: 'Viewed what the assistant had established',
    zh: '查看智能助手已了解的信息',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
