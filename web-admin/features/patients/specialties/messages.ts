/** Texts for specialty guidance. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.specialties': {
    en: 'Which clinic the assistant suggests for a complaint.',
    zh: '智能助手按症状推荐的就诊科室。',
  },
  'nav.specialties': { en: 'Specialties', zh: '导诊科室' },
  'specialties.help': {
    en: 'The assistant knows the everyday complaints of each specialty. Say where your hospital sees them: the clinics in which patients book, and the queue that takes their calls and chats.',
    zh: '智能助手已内置各专科的常见症状。请为专科指定本院的门诊（用于预约挂号）和队列（用于转接来电和在线咨询）。',
  },
  'specialties.unapproved': {
    en: 'No clinician has approved this table. Until then the assistant recommends no department: patients can book one that they name, and otherwise reach an agent.',
    zh: '导诊表尚未经医师审定。审定前，智能助手不推荐科室：患者可预约自己指定的科室，其余情况转人工。',
  },
  'specialties.approved': {
    en: 'Version {version} is in force. {by} approved it on {time}.',
    zh: '第 {version} 版已生效，由 {by} 于 {time} 审定。',
  },
  'specialties.pending': {
    en: 'Specialties whose changes await a clinician: {count}.',
    zh: '有 {count} 个专科的修改待医师审定。',
  },
  'specialties.approve': { en: 'Approve this version', zh: '审定此版本' },
  'specialties.approveSure': {
    en: 'Guide patients on all channels by this table?',
    zh: '确定按此导诊表在所有渠道为患者导诊吗？',
  },
  'specialties.discard': { en: 'Discard changes', zh: '放弃修改' },
  'specialties.discardSure': {
    en: 'Return the draft to the approved version?',
    zh: '确定将草稿恢复为已审定的版本吗？',
  },
  'specialties.proposal': {
    en: 'The names of your clinics and queues fit these specialties: {names}.',
    zh: '根据门诊和队列的名称，可自动匹配以下专科：{names}。',
  },
  'specialties.propose': { en: 'Add to the draft', zh: '加入草稿' },
  'specialties.unmatched': {
    en: 'Clinics without a specialty, which the assistant cannot book: {names}.',
    zh: '以下门诊未对应专科，智能助手无法预约：{names}。',
  },
  'specialties.noClinics': {
    en: 'The HIS has named no clinic yet. Connect it under Settings → HIS interfaces, or add clinics under Settings → Departments → Clinics. Queues can be mapped without it.',
    zh: 'HIS 尚未提供门诊。请先对接 HIS，或在“设置 → 科室 → 门诊科室归属”中添加门诊。未对接时也可以指定队列。',
  },
  'specialties.specialty': { en: 'Specialty', zh: '专科' },
  'specialties.clinics': { en: 'Clinics', zh: '门诊' },
  'specialties.clinicsHelp': {
    en: 'Without a clinic, a patient who wants to book is put through to the queue.',
    zh: '未指定门诊时，要预约的患者将转入队列。',
  },
  'specialties.queue': { en: 'Queue', zh: '队列' },
  'specialties.queueHelp': {
    en: 'Without a queue, the general agents answer and see the suggested specialty.',
    zh: '未指定队列时，由综合坐席接听，并显示建议科室。',
  },
  'specialties.generalQueue': { en: 'General agents', zh: '综合坐席' },
  'specialties.notOffered': { en: 'Not offered', zh: '未开设' },
  'specialties.substitute': { en: 'Seen in {name}', zh: '由{name}接诊' },
  'specialties.words': { en: 'Our phrases and examples', zh: '本院词语和例句' },
  'specialties.phrases': { en: 'Our phrases', zh: '本院词语' },
  'specialties.phrasesHelp': {
    en: 'Local words, or complaints that your hospital sees in this specialty. Press Enter after each.',
    zh: '方言说法，或本院由该专科接诊的症状。每输入一个按回车。',
  },
  'specialties.examples': { en: 'Examples', zh: '例句' },
  'specialties.examplesHelp': {
    en: 'Whole sentences, without names or other patient details. Press Enter after each.',
    zh: '完整的句子，请勿包含姓名等患者信息。每输入一句按回车。',
  },
  'specialties.changed': { en: 'Not approved', zh: '待审定' },
  'specialties.samples': {
    en: 'stomach ache\nmy child has a cough\nitchy rash\nknee pain\ntoothache',
    zh: '腹痛\n孩子咳嗽三天了\n身上起红疹，很痒\n膝盖疼\n怀孕五个月想做检查',
  },
  'specialties.toAgent': { en: 'To an agent', zh: '转人工' },
  'specialties.choice': { en: 'The patient chooses', zh: '由患者选择' },
  'specialties.before': { en: 'In force:', zh: '当前生效：' },
  'specialties.todoFirst': { en: 'Set up specialty guidance', zh: '设置导诊科室' },
  'specialties.todo': { en: 'Specialties to approve', zh: '待审定的导诊科室' },
  'specialties.suggested': { en: 'Suggested department', zh: '建议科室' },
  'specialties.suggestedQueue': { en: 'Queue: {name}', zh: '队列：{name}' },
  'specialties.notReviewed': { en: 'Not approved by a clinician', zh: '未经医师审定' },
  'audit.specialtiesEdited': { en: 'Specialty table edited', zh: '修改导诊表' },
  'audit.specialtiesApproved': { en: 'Specialty table approved', zh: '审定导诊表' },
  'auditDetail.specialties': { en: 'Specialties: {value}', zh: '专科：{value}' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
