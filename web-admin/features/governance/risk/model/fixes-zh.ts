/** The validation hints of the fraud and risk rules, in Chinese. Pure. */
import { EXPIRY_FIX, NUMBER_FIX, URL_FIX } from '#appliance/business/governance/risk/model/limits.js';

export const RISK_FIXES: Readonly<Record<string, string>> = {
  [NUMBER_FIX]: '请填写完整的电话号码；号段须带国家代码、至少 7 位并以星号结尾，例如 +861351234*。',
  [EXPIRY_FIX]: '请填写今天或以后的日期，例如 2030-06-30，或留空。',
  [URL_FIX]: '请填写不含密码的 http 或 https 地址，或留空。',
  'Use block, watch or allow.': '请选择 block（黑名单）、watch（关注名单）或 allow（白名单）。',
  'Use block, watch or allow, or none to remove the number.':
    '请填写 block（黑名单）、watch（关注名单）、allow（白名单），或填写 none 以移除该号码。',
  'Enter a note of at most 200 characters.': '备注不能超过 200 个字符。',
  'List each number once.': '每个号码只能出现一次。',
  'Choose a CSV file of at most 8 MB.': '请选择不超过 8 MB 的 CSV 文件。',
  'Choose a pack file of at most 1 MB.': '请选择不超过 1 MB 的规则包文件。',
  'Use an ID from the list.': '请使用列表中的 ID。',
  'Send the time of the last event that you have.': '请发送已取得的最后一个事件的时间。',
  'Use trial, shadow, approve, reject or rollback.': '请使用 trial、shadow、approve、reject 或 rollback。',
  'Paste the 43 characters that "wardline risk new-key" prints.':
    '请粘贴“wardline risk new-key”输出的 43 个字符。',
  'List at most 20 publishers.': '最多填写 20 个发布方。',
  'Enter "international", or a prefix such as +86168*.': '请填写“international”，或号码前缀，例如 +86168*。',
  'Give each rule its own ID.': '每条规则须使用不同的 ID。',
  'Give destinations for tollFraud, and for no other detector.': '只有 tollFraud 规则须填写 destinations。',
};
