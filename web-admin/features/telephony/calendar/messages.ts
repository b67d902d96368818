import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.calendar': { en: 'Holidays and make-up working days.', zh: '节假日和调休工作日。' },
  'nav.calendar': { en: 'Holiday calendar', zh: '节假日日历' },
  'calendar.help': {
    en: 'One calendar for calls, chats, callbacks, forecasts, rosters, ticket deadlines and outreach.',
    zh: '全院共用一份日历，适用于来电、在线咨询、回拨、话务预测、排班、工单时限和外呼。',
  },
  'calendar.emergencies': {
    en: 'Emergency numbers and the emergency key work on every day, so keep them staffed.',
    zh: '急救号码和急症键每天照常接通，请照常安排值班。',
  },
  'calendar.add': { en: 'Add a holiday or working day', zh: '新增放假或调休' },
  'calendar.national': { en: 'Add the national holidays of {year}', zh: '添加 {year} 年法定节假日' },
  'calendar.source': {
    en: 'From the State Council’s notice {source}. Compare it with your hospital’s own notice; you can edit each entry afterwards.',
    zh: '依据{source}。请与本院的放假通知核对，添加后可逐条修改。',
  },
  'calendar.missing': { en: 'The calendar lacks holidays of {year}', zh: '{year} 年的节假日尚未录全' },
  'calendar.notIncluded': {
    en: 'This release does not include that year. Enter the dates from the State Council’s notice.',
    zh: '本版本未收录该年的安排，请按国务院办公厅的通知录入。',
  },
  'calendar.none': {
    en: 'No holidays ahead. Departments keep their weekly hours.',
    zh: '暂无节假日安排，各科室按每周工作时间接听。',
  },
  'calendar.past': { en: 'Show past dates', zh: '显示已过去的日期' },
  'calendar.days': { en: 'Dates', zh: '日期' },
  'calendar.length': { en: 'Days', zh: '天数' },
  'calendar.first': { en: 'First day', zh: '开始日期' },
  'calendar.last': { en: 'Last day', zh: '结束日期（含）' },
  'calendar.badRange': {
    en: 'Choose a day within a year from the first day.',
    zh: '不能早于开始日期，且须在一年以内。',
  },
  'calendar.weekday': { en: 'With the hours of', zh: '按周几上班' },
  'calendar.hours': { en: 'Open only at (optional)', zh: '仅在此时段接听（可选）' },
  'calendar.closed': { en: 'Closed', zh: '全天休息' },
  'calendar.like': { en: 'As on {day}', zh: '按{day}上班' },
  'calendar.scope': { en: 'Departments', zh: '适用科室' },
  'calendar.someDepartments': { en: ' (some departments)', zh: '（部分科室）' },
  'calendar.closes': { en: 'Departments that close ({count}): {names}', zh: '{count} 个科室休息：{names}' },
  'calendar.changes': {
    en: 'Departments with these hours ({count}): {names}',
    zh: '{count} 个科室按此安排上班：{names}',
  },
  'calendar.unchanged': { en: 'Not affected: {names}', zh: '不受影响：{names}' },
  'calendar.today': {
    en: 'This includes today, and applies to the next call.',
    zh: '包含今天，保存后立即影响来电。',
  },
  'calendar.noEffect': {
    en: 'No department’s hours change. To close one that is open 24/7, select it under Chosen departments.',
    zh: '没有科室的工作时间会改变。如需让 7×24 小时的科室休息，请在“指定科室”中勾选。',
  },
  'calendar.deleteSure': {
    en: 'Delete the entry for {days}? This applies at once.',
    zh: '确定删除 {days} 的安排？删除后立即生效。',
  },
  'calendarKind.holiday': { en: 'Holiday', zh: '放假' },
  'calendarKind.workday': { en: 'Working day', zh: '调休上班' },
  'calendarScope.hospital': {
    en: 'Whole hospital, except emergency and 24/7 departments',
    zh: '全院（急救和 7×24 小时科室除外）',
  },
  'calendarScope.chosen': { en: 'Chosen departments', zh: '指定科室' },
  'calendar.name': { en: 'Name', zh: '名称' },
  'calendar.noEmergencyKey': {
    en: 'Emergency numbers keep working, but not every department has an emergency key. Apply the starting configuration under Routing first.',
    zh: '急救号码照常接通，但并非所有科室都有急症键。请先在“路由”页应用基础配置。',
  },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
