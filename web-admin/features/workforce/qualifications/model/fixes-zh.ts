/** The validation hints of licences and training, with their Chinese translations (http/model/fixes-zh.ts). */
import { DATE_FIX, FILE_FIX } from '#appliance/business/workforce/qualifications/model/hints.js';

export const QUALIFICATION_FIXES: Readonly<Record<string, string>> = {
  [DATE_FIX]: '请填写有效日期，例如 2030-06-30。',
  [FILE_FIX]: '请选择完整的 PDF、JPEG 或 PNG 文件，不超过 5 MB，且不含脚本。',
  'Use an ID from the qualifications overview.': '请从列表中选择。',
  'Choose a scope of practice.': '请选择执业类别。',
  'Send the revision of the course that you have read.': '请提供所读取课程的版本号。',
  'List the accepted scopes, or none to accept any.': '请选择接受的执业类别；不选表示不限。',
  'List at most 20 courses.': '最多 20 门课程。',
  'Choose a course that is not archived.': '请选择未归档的课程。',
  'Remove the course from every queue that requires it first.': '请先从要求该课程的队列中移除它。',
  'Enter course material of at most 20,000 characters.': '课程内容最多 20,000 个字符。',
  'Enter 1 to 3650 days, or leave it empty.': '请填写 1 至 3650 天，或留空。',
  'Enter a question of at most 500 characters.': '请填写题目，最多 500 个字符。',
  'Enter 2 to 6 options of at most 200 characters.': '请填写 2 至 6 个选项，每个最多 200 个字符。',
  'Choose one of the options.': '请选择一个选项。',
  'List at most 50 questions.': '最多 50 道题。',
  'Answer every question.': '请回答全部题目。',
  'Enter 30 to 1825 days.': '请填写 30 至 1825 天。',
  'Enter 1 to 72 hours.': '请填写 1 至 72 小时。',
  'Enter an http or https address without a password, or leave it empty.':
    '请填写不含密码的 http 或 https 地址，或留空。',
  'Enter the Authorization header, such as "Bearer abc123", or leave it empty.':
    '请填写 Authorization 头，例如“Bearer abc123”，或留空。',
  'Enter the licence number as 4 to 40 letters and digits.': '请填写证书编号，由 4 至 40 位字母和数字组成。',
  'Upload a licence that is still valid, and enter its last day.':
    '请上传仍在有效期内的证书，并填写其截止日期。',
  'Enter today or an earlier date.': '请填写今天或更早的日期。',
  'Choose verify, reject or revoke.': '请选择核验通过、驳回或撤销。',
  'Send the state of the licence that you have reviewed.': '请提供所核验证书的当前状态。',
  'Agents who would stop getting calls of a queue: *. Confirm to save anyway.':
    '保存后将有 $1 名坐席不再接到某些队列的来电。如仍要保存，请勾选确认。',
};
