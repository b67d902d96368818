/** Texts for forecasts, rosters and routing suggestions. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.forecast': {
    en: 'Forecast calls and agents, once there are two weeks of calls.',
    zh: '积累两周话务后，预测来电量和所需坐席。',
  },
  'about.roster': { en: 'Plan and publish the agents’ shifts.', zh: '编排并发布坐席班表。' },
  'nav.forecast': { en: 'Forecast', zh: '话务预测' },
  'nav.roster': { en: 'Roster', zh: '排班' },
  'nav.ownShifts': { en: 'My shifts', zh: '我的班表' },
  'suggestions.title': { en: 'Routing suggestions', zh: '路由建议' },
  'staffing.department': { en: 'Department', zh: '科室' },
  'staffing.weekCalls': { en: 'Calls expected this week', zh: '该周预测话务量' },
  'staffing.peakAgents': { en: 'Agents at the peak', zh: '高峰所需坐席' },
  'staffing.agentHours': { en: 'Agent hours', zh: '所需工时' },
  'staffing.error': { en: 'Back-tested error per half hour', zh: '回测误差（每半小时）' },
  'staffing.period': { en: 'Period', zh: '时段' },
  'staffing.wholeWeek': { en: 'Week', zh: '全周' },
  'staffing.calls': { en: 'Expected calls', zh: '预测话务量' },
  'staffing.callsChart': { en: 'Expected calls per half hour', zh: '每半小时预测话务量' },
  'staffing.actual': { en: 'Actual calls', zh: '实际话务量' },
  'staffing.agents': { en: 'Agents required', zh: '所需坐席' },
  'staffing.scenarioAgents': { en: 'Required in the scenario', zh: '假设情景所需坐席' },
  'staffing.backtest': {
    en: 'In the last {weeks} weeks the forecast was off by {error}% per half hour and {daily}% per day (WAPE). "Same time last week" was off by {naive}% per half hour.',
    zh: '最近 {weeks} 周回测的加权绝对百分比误差（WAPE）：每半小时 {error}%，每日 {daily}%。直接沿用上周同期的每半小时误差为 {naive}%。',
  },
  'staffing.noBacktest': {
    en: 'The error can be measured once this department has three weeks of calls.',
    zh: '该科室积累三周话务数据后即可回测误差。',
  },
  'staffing.inputs': {
    en: 'For {percent}% answered within {seconds} s, a handle time of {handle} and {shrinkage}% shrinkage, if the agents serve only this department.',
    zh: '按 {seconds} 秒内接通 {percent}%、平均处理时长 {handle}、工时损耗率 {shrinkage}% 计算，假定坐席只服务本科室。',
  },
  'staffing.tooLittle': {
    en: 'A forecast needs {min} days of call history. So far there are {days}.',
    zh: '预测至少需要 {min} 天的话务数据，目前只有 {days} 天。',
  },
  'staffing.noCalls': {
    en: 'Too few calls are expected to calculate the staffing.',
    zh: '预测话务量过少，无法测算人力。',
  },
  'staffing.whatIf': { en: 'What if', zh: '情景模拟' },
  'staffing.fluPeak': { en: 'Flu peak', zh: '流感高峰' },
  'staffing.reset': { en: 'Reset', zh: '重置' },
  'staffing.model': { en: 'Queueing model', zh: '排队模型' },
  'staffing.erlangCHelp': { en: 'Assumes that every caller waits.', zh: '假定所有来电者都会一直等待。' },
  'staffing.erlangAHelp': {
    en: 'Callers hang up after {seconds} s on average, as measured here.',
    zh: '按实测数据，来电者平均等待 {seconds} 秒后放弃。',
  },
  'staffing.noPatience': {
    en: 'Too few callers have hung up to measure their patience, so Erlang C is used.',
    zh: '放弃的来电过少，无法估计耐心时长，仍按 Erlang C 计算。',
  },
  'staffing.volumePercent': { en: 'Call volume', zh: '话务量' },
  'staffing.handlePercent': { en: 'Handle time', zh: '处理时长' },
  'staffing.lostNode': { en: 'Lost node', zh: '故障节点' },
  'staffing.noLostNode': { en: 'None', zh: '无' },
  'staffing.lostNodeHelp': {
    en: 'Worst case: its seats are lost too, instead of failing over.',
    zh: '按最坏情况计算：该节点的话机未能切换，全部不可用。',
  },
  'staffing.serviceLevel': {
    en: 'Service level {percent}% with the normal staffing',
    zh: '按常规人力，服务水平为 {percent}%',
  },
  'staffing.abandonment': { en: '{percent}% of the callers hang up.', zh: '放弃率为 {percent}%。' },
  'staffing.extraHours': {
    en: 'Meeting the target takes {hours} more agent hours.',
    zh: '达到目标需增加 {hours} 个工时。',
  },
  'staffing.lostSeats': {
    en: "The node has {percent}% of the department's seats.",
    zh: '该节点承载本科室 {percent}% 的话机。',
  },
  'staffing.nodeLoad': {
    en: 'The site peaks at about {calls} conversations; one node can carry an estimated {max}.',
    zh: '全院高峰约 {calls} 路通话，单节点估计可承载 {max} 路。',
  },
  'roster.previousWeek': { en: 'Previous week', zh: '上一周' },
  'roster.nextWeek': { en: 'Next week', zh: '下一周' },
  'roster.shifts': { en: 'Shifts', zh: '班表' },
  'roster.agent': { en: 'Agent', zh: '坐席' },
  'roster.hours': { en: 'Hours', zh: '工时' },
  'roster.draft': { en: 'Draft', zh: '草稿' },
  'roster.dayOff': { en: 'Off', zh: '休息' },
  'roster.leave': { en: 'Leave', zh: '休假' },
  'roster.noAgents': {
    en: 'Your departments have no agents. Add them under Settings → People.',
    zh: '您的科室还没有坐席，请先在坐席页面添加。',
  },
  'roster.gridHelp': {
    en: "Select a day to change its shifts, or a name to set the agent's availability and leave.",
    zh: '点击某一天可修改班次；点击姓名可设置可排班时间和休假。',
  },
  'roster.empty': {
    en: 'This week has no roster yet. Propose one, copy the previous week, or enter the shifts.',
    zh: '该周尚未排班。可以自动排班、复制上周，或手动填写班次。',
  },
  'roster.unpublished': {
    en: 'Agents with unpublished changes: {count}.',
    zh: '{count} 名坐席的班次有未发布的修改。',
  },
  'roster.publishedAt': { en: 'Published {time}.', zh: '发布于 {time}。' },
  'roster.coverageIs': { en: 'Coverage is {share}.', zh: '人力覆盖率 {share}。' },
  'roster.violations': { en: 'Shifts that break a rule: {count}.', zh: '{count} 个班次违反排班规则。' },
  'roster.emergencyGap': {
    en: '{name} has no agent for {hours} hours.',
    zh: '{name}有 {hours} 小时无人值守。',
  },
  'roster.filled': { en: 'Draft updated', zh: '草稿已更新' },
  'roster.replaceSure': { en: 'Replace the unpublished changes?', zh: '要覆盖未发布的修改吗？' },
  'roster.publish': { en: 'Publish', zh: '发布' },
  'roster.publishSure': { en: 'Publish this week to the agents?', zh: '要向坐席发布该周班表吗？' },
  'roster.acceptViolations': {
    en: 'Shifts that break a rule: {count}. Publishing them is recorded in the audit log.',
    zh: '{count} 个班次违反排班规则，发布后将记入审计日志。',
  },
  'roster.published': { en: 'Roster published', zh: '班表已发布' },
  'roster.from': { en: 'Start', zh: '开始时间' },
  'roster.to': { en: 'End', zh: '结束时间' },
  'roster.first': { en: 'First day', zh: '开始日期' },
  'roster.last': { en: 'Last day', zh: '结束日期' },
  'roster.weekdays': { en: 'Days of the week', zh: '星期' },
  'roster.addShift': { en: 'Add shift', zh: '添加班次' },
  'roster.addPeriod': { en: 'Add period', zh: '添加时段' },
  'roster.addLeave': { en: 'Add leave', zh: '添加休假' },
  'roster.overnightHelp': {
    en: 'A shift whose end is earlier than its start ends on the next day.',
    zh: '结束时间早于开始时间的班次在次日结束。',
  },
  'roster.availabilityOf': { en: 'Availability of {name}', zh: '{name}的可排班时间' },
  'roster.unavailable': { en: 'Unavailable every week', zh: '每周固定不可排班时段' },
  'roster.ownHoursHelp': { en: "Leave it empty to use the site's limit.", zh: '留空则使用全院统一上限。' },
  'roster.rules': { en: 'Roster rules', zh: '排班规则' },
  'roster.patterns': { en: 'Shift patterns for proposals', zh: '自动排班可用的班次' },
  'roster.weeklyHoursMax': { en: 'Maximum hours per week', zh: '每周工时上限（小时）' },
  'roster.shiftHoursMax': { en: 'Longest shift (hours)', zh: '单班时长上限（小时）' },
  'roster.restHoursMin': { en: 'Rest between shifts (hours)', zh: '班次间最短休息（小时）' },
  'roster.consecutiveDaysMax': { en: 'Maximum consecutive days', zh: '最多连续工作天数' },
  'roster.shrinkagePercent': { en: 'Shrinkage: breaks, training (%)', zh: '工时损耗率：小休、培训（%）' },
  'roster.coverage': { en: 'Coverage', zh: '人力覆盖' },
  'roster.scheduledAgents': { en: 'Agents scheduled', zh: '已排坐席' },
  'roster.unstaffed': { en: 'Hours with no agent', zh: '无人值守（小时）' },
  'roster.skillGaps': { en: 'Hours without a skill', zh: '缺少技能（小时）' },
  'roster.shortHours': { en: 'Agent hours short', zh: '工时缺口' },
  'roster.noCoverage': {
    en: 'Coverage needs a forecast, which needs 14 days of call history.',
    zh: '计算人力覆盖需要话务预测，而预测至少需要 14 天的话务数据。',
  },
  'roster.coverageHelp': {
    en: "Coverage is the share of the required agent hours that are scheduled. The requirement includes the calls that a department's agents take for their other departments. An agent does not count where a licence or course is missing on that day.",
    zh: '人力覆盖率是所需工时中已排班的比例。所需坐席已计入这些坐席同时为其他科室接听的话务；当天缺少有效执业证书或培训的坐席不计入相应科室。',
  },
  'rosterSource.proposal': { en: 'Propose', zh: '自动排班' },
  'rosterSource.previousWeek': { en: 'Copy previous week', zh: '复制上周' },
  'rosterSource.published': { en: 'Discard changes', zh: '放弃修改' },
  'violation.unavailable': {
    en: 'The agent is unavailable or on leave.',
    zh: '坐席此时不可排班或正在休假。',
  },
  'violation.licence': {
    en: "The agent's licence has expired or was revoked.",
    zh: '坐席的执业证书已过期或被吊销。',
  },
  'violation.shiftHours': { en: 'The shift is too long.', zh: '班次时长超过上限。' },
  'violation.rest': {
    en: 'The rest before or after this shift is too short.',
    zh: '与前后班次之间的休息时间不足。',
  },
  'violation.consecutiveDays': {
    en: 'The agent works too many consecutive days.',
    zh: '连续工作天数超过上限。',
  },
  'violation.weeklyHours': {
    en: "The shift exceeds the agent's weekly hours.",
    zh: '超过该坐席的每周工时上限。',
  },
  'adherence.title': { en: 'Adherence', zh: '遵时率' },
  'adherence.scheduled': { en: 'Scheduled (h)', zh: '排班（小时）' },
  'adherence.adherent': { en: 'Working (h)', zh: '在岗（小时）' },
  'adherence.notReady': { en: 'Not ready (h)', zh: '示忙（小时）' },
  'adherence.absent': { en: 'Logged out (h)', zh: '未签入（小时）' },
  'adherence.unscheduled': { en: 'Outside shifts (h)', zh: '班外工作（小时）' },
  'adherence.none': {
    en: 'No published shift of this week has begun yet.',
    zh: '该周已发布的班次都还没有开始。',
  },
  'adherence.help': {
    en: 'Adherence is the share of the published shift time so far in which the agent was ready, in a call or in wrap-up. Breaks count as not ready.',
    zh: '遵时率是截至目前已发布班次中，坐席处于就绪、通话或话后处理状态的时间比例。小休计为示忙。',
  },
  'ownShifts.noAgent': {
    en: 'Your account is not linked to an agent. Ask your supervisor to link it.',
    zh: '您的账号未关联坐席，请联系主管关联。',
  },
  'ownShifts.unpublished': {
    en: 'The roster for this week has not been published yet.',
    zh: '该周班表尚未发布。',
  },
  'ownShifts.hours': { en: '{hours} hours scheduled.', zh: '共排班 {hours} 小时。' },
  'ownShifts.adherence': { en: 'Adherence so far: {share}.', zh: '目前遵时率 {share}。' },
  'suggestions.basis': {
    en: 'Based on {calls} calls in the last {days} days. Nothing changes until a person applies a suggestion.',
    zh: '基于最近 {days} 天的 {calls} 通来电。建议须经人工应用才会生效。',
  },
  'suggestions.askOperator': {
    en: 'A duty manager or an operator can apply them.',
    zh: '值班主任或运维人员可以应用建议。',
  },
  'suggestions.none': {
    en: 'No suggestions. One appears when at least {min} similar calls are transferred to the same department or find a department closed.',
    zh: '暂无建议。当至少 {min} 通同类来电被转接到同一科室，或在科室下班时打入，才会生成建议。',
  },
  'suggestions.evidence': { en: 'Evidence', zh: '数据依据' },
  'suggestions.change': { en: 'Suggested change', zh: '建议修改' },
  'suggestions.effect': { en: 'Effect on the same calls', zh: '对这些来电的影响' },
  'suggestions.try': { en: 'Dry run and apply…', zh: '试运行并应用…' },
  'suggestions.trial': { en: 'Dry run of routing version {version}', zh: '试运行路由版本 {version}' },
  'suggestions.apply': { en: 'Activate version {version}', zh: '启用版本 {version}' },
  'suggestions.applied': {
    en: 'Routing version {version} is active. You can roll it back under Settings → Routing.',
    zh: '路由版本 {version} 已启用，可在路由页面回滚。',
  },
  'suggestionTitle.keyword': {
    en: '{share} of {from} calls about "{subject}" are transferred to {to}',
    zh: '{from}的“{subject}”来电有 {share} 被转接到{to}',
  },
  'suggestionTitle.number': {
    en: '{share} of {from} calls are transferred to {to}',
    zh: '{from}的来电有 {share} 被转接到{to}',
  },
  'suggestionTitle.closed': {
    en: '{share} of the callers of {from} find it closed',
    zh: '{from}的来电有 {share} 在下班时间打入',
  },
  'suggestionEvidence.keyword': {
    en: '{from} answered {calls} such calls in {days} days and transferred {helped} to {to}.',
    zh: '{from}在 {days} 天内接听 {calls} 通此类来电，其中 {helped} 通转接到{to}。',
  },
  'suggestionEvidence.number': {
    en: '{from} answered {calls} calls in {days} days and transferred {helped} to {to}.',
    zh: '{from}在 {days} 天内接听 {calls} 通来电，其中 {helped} 通转接到{to}。',
  },
  'suggestionEvidence.closed': {
    en: '{helped} of {calls} calls in {days} days ended with the closing announcement.',
    zh: '{days} 天内的 {calls} 通来电中，有 {helped} 通听到下班提示后结束。',
  },
  'suggestionChange.keyword': {
    en: 'Send callers who say a phrase of "{subject}" in the IVR or in a queue to {to}.',
    zh: '来电者在 IVR 或排队时说出“{subject}”的关键词，即转入{to}队列。',
  },
  'suggestionChange.number': {
    en: 'Route the number {subject} to {to} instead of {from}.',
    zh: '将号码 {subject} 由{from}改为接入{to}。',
  },
  'suggestionChange.closed': {
    en: 'Let {to} answer for {from} outside its business hours.',
    zh: '{from}下班期间由{to}代接。',
  },
  'suggestionEffect.keyword': {
    en: 'Up to {helped} transfers would have been avoided. {to} would also have received up to {others} calls that were not transferred to it. Only callers who speak before an agent answers are moved.',
    zh: '最多可减少 {helped} 次转接；{to}最多会多接 {others} 通原本未转给它的来电。只有在坐席接听前说出关键词的来电才会改变队列。',
  },
  'suggestionEffect.number': {
    en: '{helped} transfers would have been avoided. {to} would also have received {others} calls that were not transferred to it.',
    zh: '可减少 {helped} 次转接；{to}会多接 {others} 通原本未转给它的来电。',
  },
  'suggestionEffect.closed': {
    en: '{helped} more callers would have reached the queue of {to}.',
    zh: '这 {helped} 通来电将进入{to}队列。',
  },
  'audit.rosterFilled': { en: 'Replaced a draft roster', zh: '覆盖班表草稿' },
  'audit.shiftsChanged': { en: "Changed an agent's shifts", zh: '修改坐席班次' },
  'audit.rosterPublished': { en: 'Published a roster', zh: '发布班表' },
  'audit.rosterRulesChanged': { en: 'Changed the roster rules', zh: '修改排班规则' },
  'audit.availabilityChanged': { en: "Changed an agent's availability", zh: '修改坐席可排班时间' },
  'auditDetail.rosterSource': { en: 'Source: {value}', zh: '来源：{value}' },
  'auditDetail.rosterWeek': { en: 'Week of {value}', zh: '所在周：{value}' },
  'auditDetail.rosterViolations': { en: 'Shifts that break a rule: {value}', zh: '违规班次数：{value}' },
} satisfies TextTable;

export const hints = defineHints('staffingApi', {
  shifts: { en: 'List at most 21 shifts.', zh: '最多填写 21 个班次。' },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
