/** The validation hints of the qualification service. */
import { defineHints } from '#cluster/base/text-table.js';

export const qualificationHints = defineHints('qualification', {
  licenceFile: {
    en: 'Choose a complete PDF, JPEG or PNG file of at most 5 MB, without scripts.',
    zh: '请选择完整的 PDF、JPEG 或 PNG 文件，不超过 5 MB，且不含脚本。',
  },
  overviewId: { en: 'Use an ID from the qualifications overview.', zh: '请从列表中选择。' },
  scope: { en: 'Choose a scope of practice.', zh: '请选择执业类别。' },
  courseRevision: {
    en: 'Send the revision of the course that you have read.',
    zh: '请提供所读取课程的版本号。',
  },
  acceptedScopes: {
    en: 'List the accepted scopes, or none to accept any.',
    zh: '请选择接受的执业类别；不选表示不限。',
  },
  courses: { en: 'List at most 20 courses.', zh: '最多 20 门课程。' },
  activeCourse: { en: 'Choose a course that is not archived.', zh: '请选择未归档的课程。' },
  courseInUse: {
    en: 'Remove the course from every queue that requires it first.',
    zh: '请先从要求该课程的队列中移除它。',
  },
  material: { en: 'Enter course material of at most 20,000 characters.', zh: '课程内容最多 20,000 个字符。' },
  validDays: { en: 'Enter 1 to 3650 days, or leave it empty.', zh: '请填写 1 至 3650 天，或留空。' },
  question: { en: 'Enter a question of at most 500 characters.', zh: '请填写题目，最多 500 个字符。' },
  options: {
    en: 'Enter 2 to 6 options of at most 200 characters.',
    zh: '请填写 2 至 6 个选项，每个最多 200 个字符。',
  },
  answer: { en: 'Choose one of the options.', zh: '请选择一个选项。' },
  questions: { en: 'List at most 50 questions.', zh: '最多 50 道题。' },
  allAnswers: { en: 'Answer every question.', zh: '请回答全部题目。' },
  retentionDays: { en: 'Enter 30 to 1825 days.', zh: '请填写 30 至 1825 天。' },
  authorization: {
    en: 'Enter the Authorization header, such as "Bearer abc123", or leave it empty.',
    zh: '请填写 Authorization 头，例如“Bearer abc123”，或留空。',
  },
  licenceNumber: {
    en: 'Enter the licence number as 4 to 40 letters and digits.',
    zh: '请填写证书编号，由 4 至 40 位字母和数字组成。',
  },
  validLicence: {
    en: 'Upload a licence that is still valid, and enter its last day.',
    zh: '请上传仍在有效期内的证书，并填写其截止日期。',
  },
  notInFuture: { en: 'Enter today or an earlier date.', zh: '请填写今天或更早的日期。' },
  licenceDecision: { en: 'Choose verify, reject or revoke.', zh: '请选择核验通过、驳回或撤销。' },
  reviewedState: {
    en: 'Send the state of the licence that you have reviewed.',
    zh: '请提供所核验证书的当前状态。',
  },
  stopsCalls: {
    en: 'Agents who would stop getting calls of a queue: {count}. Confirm to save anyway.',
    zh: '保存后将有 {count} 名坐席不再接到某些队列的来电。如仍要保存，请勾选确认。',
  },
});
