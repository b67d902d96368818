/** Supervision and quality reviews: Chinese translations of the validation hints. */
export const SUPERVISION_FIXES: Readonly<Record<string, string>> = {
  'Enter a whole number from 1 to 100.': '请填写 1 至 100 之间的整数。',
  'Enter 1 to 600 seconds.': '请填写 1 至 600 秒。',
  'Use ready, notReady or loggedOut.': '请选择示闲、示忙或签出。',
  'Choose one or more of your own departments.': '请选择至少一个您管理的科室，且不能包含其他科室。',
  'Enter the username of an agent account in your own departments.': '请填写您所管科室的坐席账号的用户名。',
  'List 1 to 30 criteria.': '请填写 1 至 30 个评分项。',
  'Use met, partly, missed or notApplicable.': '请选择达标、部分达标、未达标或不适用。',
  'Rate every criterion; at least one must apply.': '请评定每个评分项，且至少一项适用。',
  'Enter 1 to 50 calls.': '请填写 1 至 50 通。',
  'Enter a comment of at most 2000 characters.': '评语最多 2000 个字符。',
  'Choose a period of at most three months.': '时间范围最长三个月。',
  'Score or skip some calls first; at most 100 can be pending.':
    '待质检的通话最多 100 通，请先评分或跳过一部分。',
  'List 1 to 100 call IDs.': '请列出 1 至 100 个通话编号。',
};
