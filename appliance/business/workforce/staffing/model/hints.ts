/** The validation hints of the staffing service. */
import { defineHints } from '#cluster/base/text-table.js';

export const staffingHints = defineHints('staffing', {
  monday: {
    en: 'Enter the date of a Monday, such as 2026-12-28.',
    zh: '请填写星期一的日期，如 2026-12-28。',
  },
  halfHour: {
    en: 'Enter a time on the hour or half hour, such as 08:30.',
    zh: '请填写整点或半点，如 08:30。',
  },
  patterns: { en: 'List 1 to 20 shift patterns.', zh: '请填写 1 至 20 种班次。' },
  periods: { en: 'List at most 50 periods.', zh: '最多填写 50 个时段。' },
  weekdays: { en: 'Choose at least one day of the week.', zh: '请至少选择一天。' },
  dateInWeek: { en: 'Choose a date in this week.', zh: '请选择该周内的日期。' },
  weekOver: { en: 'Choose a week that has days left to plan.', zh: '请选择还有未来日期可排班的一周。' },
  overlap: {
    en: "Choose times that do not overlap the agent's other shifts.",
    zh: '请选择与该坐席其他班次不重叠的时间。',
  },
  emptyShift: { en: 'Choose an end that differs from the start.', zh: '结束时间不能与开始时间相同。' },
  dayOrder: { en: 'Enter a last day that is not before the first day.', zh: '结束日期不能早于开始日期。' },
  patternTooLong: {
    en: 'Shorten the pattern, or raise the longest shift.',
    zh: '请缩短该班次，或提高单班时长上限。',
  },
});
