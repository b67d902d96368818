/** The validation hints of the risk service. */
import { defineHints } from '#cluster/base/text-table.js';

export const riskHints = defineHints('risk', {
  number: {
    en: 'Enter a full phone number, or a prefix of 7 or more digits with its country code and an asterisk.',
    zh: '请填写完整的电话号码；号段须带国家代码、至少 7 位并以星号结尾，例如 +861351234*。',
  },
  expiry: {
    en: 'Enter a date that has not passed, such as 2030-06-30, or leave it empty.',
    zh: '请填写今天或以后的日期，例如 2030-06-30，或留空。',
  },
  list: {
    en: 'Use block, watch or allow.',
    zh: '请选择 block（黑名单）、watch（关注名单）或 allow（白名单）。',
  },
  listOrNone: {
    en: 'Use block, watch or allow, or none to remove the number.',
    zh: '请填写 block（黑名单）、watch（关注名单）、allow（白名单），或填写 none 以移除该号码。',
  },
  note: { en: 'Enter a note of at most 200 characters.', zh: '备注不能超过 200 个字符。' },
  eventCursor: {
    en: 'Send the time of the last event that you have.',
    zh: '请发送已取得的最后一个事件的时间。',
  },
  publisherKey: {
    en: 'Paste the 43 characters that "wardline risk new-key" prints.',
    zh: '请粘贴“wardline risk new-key”输出的 43 个字符。',
  },
  publishers: { en: 'List at most 20 publishers.', zh: '最多填写 20 个发布方。' },
});
