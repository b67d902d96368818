/** Tickets: Chinese translations of the validation hints. */
export const TICKETS_FIXES: Readonly<Record<string, string>> = {
  'Send the fields that you want to change.': '请发送要修改的字段。',
  'Choose one of the listed values.': '请从列出的选项中选择。',
  'Send a random key, and the same key when you repeat the request.':
    '请发送一个随机键；重试时使用同一个键。',
  'Send the revision of the ticket that you have read.': '请发送您读取的工单版本号。',
  'Enter a text of at most 4000 characters.': '请填写不超过 4000 个字符的内容。',
  'Enter a subject of at most 200 characters.': '标题不能超过 200 个字符。',
  'Enter a phone number without spaces.': '请填写电话号码，不含空格。',
  'Enter a rating from 1 to 5.': '请填写 1 至 5 分。',
  'Enter the rating when you close the ticket.': '请在关闭工单时填写满意度。',
  'Reopen the ticket as in progress.': '请将工单重新打开为“处理中”。',
  "Choose a member of the ticket's department.": '请选择该工单所属科室的成员。',
  'Enter a ticket number, a whole phone number or a patient ID.': '请填写工单号、完整的电话号码或患者编号。',
  'Enter 1 to 43200 minutes.': '请填写 1 至 43200 分钟。',
  'Allow at least as much time for the resolution as for the response.': '办结时限不能短于受理时限。',
  'Attach a file of at most 5 MB.': '请添加不超过 5 MB 的非空文件。',
  'Attach a PDF, JPEG, PNG, DOCX, XLSX, TXT, MP3 or WAV file without macros.':
    '请添加不含宏的 PDF、JPEG、PNG、DOCX、XLSX、TXT、MP3 或 WAV 文件。',
  'Remove an attachment; a ticket can have 20.': '每张工单最多 20 个附件，请先删除一个。',
  'Enter a ticket number.': '请输入工单编号。',
};
