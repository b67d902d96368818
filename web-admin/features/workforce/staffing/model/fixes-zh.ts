/** Chinese translations of the validation hints of forecasts and rosters (http/model/fixes-zh.ts). */
export const STAFFING_FIXES: Readonly<Record<string, string>> = {
  'Enter the date of a Monday, such as 2026-12-28.': '请填写星期一的日期，如 2026-12-28。',
  'Enter a time on the hour or half hour, such as 08:30.': '请填写整点或半点，如 08:30。',
  'List at most 21 shifts.': '最多填写 21 个班次。',
  'List 1 to 20 shift patterns.': '请填写 1 至 20 种班次。',
  'List at most 50 periods.': '最多填写 50 个时段。',
  'Choose at least one day of the week.': '请至少选择一天。',
  'Choose a date in this week.': '请选择该周内的日期。',
  'Choose a week that has days left to plan.': '请选择还有未来日期可排班的一周。',
  "Choose times that do not overlap the agent's other shifts.": '请选择与该坐席其他班次不重叠的时间。',
  'Choose an end that differs from the start.': '结束时间不能与开始时间相同。',
  'Enter a last day that is not before the first day.': '结束日期不能早于开始日期。',
  'Shorten the pattern, or raise the longest shift.': '请缩短该班次，或提高单班时长上限。',
};
