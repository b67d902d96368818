/** The validation hints of the ticket service. */
import { defineHints } from '#cluster/base/text-table.js';

export const ticketHints = defineHints('ticket', {
  changedFields: { en: 'Send the fields that you want to change.', zh: '请发送要修改的字段。' },
  requestKey: {
    en: 'Send a random key, and the same key when you repeat the request.',
    zh: '请发送一个随机键；重试时使用同一个键。',
  },
  text: { en: 'Enter a text of at most 4000 characters.', zh: '请填写不超过 4000 个字符的内容。' },
  subject: { en: 'Enter a subject of at most 200 characters.', zh: '标题不能超过 200 个字符。' },
  phoneNumber: {
    en: 'Enter a whole phone number, such as 010-65123456-801.',
    zh: '请填写完整的电话号码，如 010-65123456-801。',
  },
  takenReference: {
    en: 'A ticket that is closed, or that you may not edit, has this reference and another text. Give a new case a new reference, or remove the row.',
    zh: '该编号已属于一条内容不同的工单，且该工单已关闭或您无权修改。新事项请使用新编号，否则请删除此行。',
  },
  rating: { en: 'Enter a rating from 1 to 5.', zh: '请填写 1 至 5 分。' },
  ratingOnClose: { en: 'Enter the rating when you close the ticket.', zh: '请在关闭工单时填写满意度。' },
  reopen: { en: 'Reopen the ticket as in progress.', zh: '请将工单重新打开为“处理中”。' },
  assignee: { en: "Choose a member of the ticket's department.", zh: '请选择该工单所属科室的成员。' },
  search: {
    en: 'Enter words, a ticket number, a whole phone number or a patient ID, in at most 40 characters.',
    zh: '请填写关键词、工单号、完整的电话号码或患者编号，最多 40 个字符。',
  },
  slaMinutes: { en: 'Enter 1 to 43200 minutes.', zh: '请填写 1 至 43200 分钟。' },
  slaOrder: {
    en: 'Allow at least as much time for the resolution as for the response.',
    zh: '办结时限不能短于受理时限。',
  },
  attachmentSize: { en: 'Attach a file of at most 5 MB.', zh: '请添加不超过 5 MB 的非空文件。' },
  attachmentType: {
    en: 'Attach a PDF, JPEG, PNG, DOCX, XLSX, TXT, MP3 or WAV file without macros.',
    zh: '请添加不含宏的 PDF、JPEG、PNG、DOCX、XLSX、TXT、MP3 或 WAV 文件。',
  },
  attachmentCount: {
    en: 'Remove an attachment; a ticket can have 20.',
    zh: '每张工单最多 20 个附件，请先删除一个。',
  },
  entryName: { en: 'Enter a name of at most 40 characters.', zh: '请填写不超过 40 个字符的名称。' },
  entryId: { en: 'Use 1 to 40 letters, digits and hyphens.', zh: '请使用 1 至 40 个字母、数字或连字符。' },
  entries: { en: 'Keep at most 50 entries in a list.', zh: '每个列表最多 50 项。' },
  repeatedName: { en: 'Use a name that the list does not have yet.', zh: '名称重复，请换一个名称。' },
  requiredField: { en: 'Fill in this field, which the type requires.', zh: '该类型的工单必须填写此项。' },
  foreignField: {
    en: 'Leave this field empty: it belongs to another type.',
    zh: '该类型的工单没有此字段，请留空。',
  },
  otherDepartment: {
    en: 'Choose a department other than the one that calls the patient back.',
    zh: '请选择回访科室以外的科室。',
  },
  reason: {
    en: 'The department has not replied yet. Open the ticket, and say why it is closed without a reply.',
    zh: '科室尚未答复。请打开该工单，并填写未答复即关闭的原因。',
  },
  reopenToMove: {
    en: 'Reopen the ticket before you give it to another department.',
    zh: '请先重新打开工单，再转给其他科室。',
  },
  hiddenType: {
    en: 'Change the type first: handlers do not see voicemail or risk cases.',
    zh: '科室经办人看不到语音留言和风险核查工单，请先修改工单类型。',
  },
  ratedDepartment: {
    en: 'A rated department must not learn who has answered. Open a new ticket for it, without the patient and the answers.',
    zh: '被评价的科室不得知晓答复人。如需该科室处理，请另建一张不含患者信息和答复的工单。',
  },
  systemType: {
    en: 'Choose another type: only Wardline opens tickets of this one.',
    zh: '该类型的工单只能由系统创建，请选择其他类型。',
  },
  pastDay: {
    en: 'Enter a date or time that is not in the future, such as 2027-01-08 09:30.',
    zh: '请填写不晚于现在的日期或时间，如 2027-01-08 09:30。',
  },
  ticketNumber: { en: 'Enter a ticket number.', zh: '请输入工单编号。' },
});
