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
  phoneNumber: { en: 'Enter a phone number without spaces.', zh: '请填写电话号码，不含空格。' },
  rating: { en: 'Enter a rating from 1 to 5.', zh: '请填写 1 至 5 分。' },
  ratingOnClose: { en: 'Enter the rating when you close the ticket.', zh: '请在关闭工单时填写满意度。' },
  reopen: { en: 'Reopen the ticket as in progress.', zh: '请将工单重新打开为“处理中”。' },
  assignee: { en: "Choose a member of the ticket's department.", zh: '请选择该工单所属科室的成员。' },
  search: {
    en: 'Enter a ticket number, a whole phone number or a patient ID.',
    zh: '请填写工单号、完整的电话号码或患者编号。',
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
  ticketNumber: { en: 'Enter a ticket number.', zh: '请输入工单编号。' },
});
