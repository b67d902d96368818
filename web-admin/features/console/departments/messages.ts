import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.departments': {
    en: 'Each department’s numbers, hours, queue, people and clinics.',
    zh: '各科室的号码、服务时间、队列、人员和门诊科室。',
  },
  'nav.departments': { en: 'Departments', zh: '科室' },
  'departmentPage.add': { en: 'Add a department', zh: '新增科室' },
  'departmentPage.all': { en: 'All departments', zh: '全部科室' },
  'departmentPage.delete': { en: 'Delete department', zh: '删除科室' },
  'departmentPage.deleteHelp': {
    en: 'Possible once it has no people and no calls are routed to it',
    zh: '移走全部人员，且没有来电转入后，方可删除',
  },
  'departmentPage.deleteSure': {
    en: 'Delete this department? Its call history is kept.',
    zh: '确定删除该科室？其通话记录会保留。',
  },
  'departmentPage.nameEn': { en: 'Name (English, optional)', zh: '英文名称（可选）' },
  'departmentPage.nameTaken': { en: 'Another department has this name.', zh: '已有同名科室。' },
  'departmentPage.open': { en: 'Open', zh: '工作时间内' },
  'departmentPage.closed': { en: 'Closed', zh: '休息中' },
  'departmentPage.emergenciesOnly': { en: 'Emergencies only', zh: '仅接听急救' },
  'departmentPage.missing': { en: 'Missing', zh: '尚缺' },
  'departmentPage.numbers': { en: 'Numbers', zh: '号码' },
  'departmentPage.direct': { en: 'Straight to the queue', zh: '直接排队' },
  'departmentPage.ways': { en: 'Calls come from', zh: '来电途径' },
  'departmentPage.basics': { en: 'Hours and details', zh: '工作时间与基本信息' },
  'departmentPage.nextHoliday': { en: 'Next holiday', zh: '下次放假' },
  'departmentPage.followsCalendar': { en: 'None in the calendar', zh: '日历中暂无安排' },
  'departmentPage.staysOpen': { en: 'Open as usual on holidays', zh: '节假日照常接听' },
  'departmentPage.ignoresCalendar': {
    en: 'Keep these hours on the hospital’s holidays and make-up days',
    zh: '全院放假和调休时仍按以上时间接听',
  },
  'departmentPage.people': { en: 'People', zh: '人员' },
  'departmentPage.agents': { en: 'Agents', zh: '坐席' },
  'departmentPage.seats': { en: 'Extensions', zh: '分机' },
  'departmentPage.clinics': { en: 'Clinics and wards', zh: '门诊与病区' },
  'departmentPage.reaches': { en: 'May reach the patients of', zh: '可联系的患者范围' },
  'departmentPage.allClinics': { en: 'All clinics and wards', zh: '全部门诊和病区' },
  'departmentPage.noClinics': {
    en: 'None yet, so its supervisors cannot start reminders or follow-up',
    zh: '尚未分配，本科室无法自行发起提醒和随访',
  },
  'departmentWay.number': { en: 'its numbers', zh: '本科室号码' },
  'departmentWay.flow': { en: 'an IVR flow', zh: 'IVR 流程' },
  'departmentWay.rule': { en: 'keys, phrases or other routing rules', zh: '按键、关键词等路由规则' },
  'departmentWay.cover': { en: 'closed or busy departments', zh: '其他科室下班或溢出' },
  'departmentGap.noWay': { en: 'number', zh: '号码' },
  'departmentGap.noPeople': { en: 'people', zh: '人员' },
  'departmentGap.noSkill': { en: 'skills', zh: '技能' },
  'departmentGap.neverOpen': { en: 'hours', zh: '工作时间' },
  'departmentGap.noAfterHours': { en: 'after-hours cover', zh: '下班后的去向' },
  'departmentFix.noWay': {
    en: 'Callers reach this department only by a transfer. Add a number, or an option in the IVR.',
    zh: '患者只能经转接到达本科室。请新增号码，或在 IVR 中加入选项。',
  },
  'departmentFix.noPeople': {
    en: 'No agent or extension belongs to this department. Add them under People.',
    zh: '本科室还没有坐席或分机。请在“人员”中添加。',
  },
  'departmentFix.noSkill': {
    en: 'Some calls require a skill that none of its people has. Give it to an agent, or remove it from the rule.',
    zh: '部分来电要求的技能本科室无人具备。请为坐席添加该技能，或从规则中去掉。',
  },
  'departmentFix.neverOpen': {
    en: 'This department is never open. Add its weekly hours.',
    zh: '本科室没有任何工作时段。请添加每周时段。',
  },
  'departmentFix.noAfterHours': {
    en: 'After hours, callers only hear an announcement. Choose another department or voicemail under Hours and details.',
    zh: '下班后来电只能听到提示音。可在“工作时间与基本信息”中选择转至其他科室或语音留言。',
  },
  'departmentPage.id': { en: 'ID (optional)', zh: '标识（可选）' },
  'departmentPage.idHelp': {
    en: 'Only if an IVR flow or another system expects a certain ID, such as fever-clinic.',
    zh: '仅当 IVR 流程或其他系统要求特定标识时填写，如 fever-clinic。',
  },
  'departmentPage.inRouting': { en: 'Change it under Routing', zh: '到“路由”页修改' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
