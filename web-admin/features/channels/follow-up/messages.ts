/** Texts for follow-up plans. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'about.followUp': {
    en: 'Ask patients how they are after a discharge or visit.',
    zh: '在出院或就诊后按计划随访患者。',
  },
  'nav.followUp': { en: 'Follow-up', zh: '随访' },
  'nav.followUpCalls': { en: 'Follow-up call', zh: '随访电话' },

  'followUp.plans': { en: 'Plans', zh: '随访方案' },
  'followUp.patients': { en: 'Patients', zh: '随访患者' },
  'followUp.settings': { en: 'Settings', zh: '设置' },
  'followUp.plan': { en: 'Plan', zh: '方案' },
  'followUp.newPlan': { en: 'New follow-up plan', zh: '新建随访方案' },
  'followUp.editPlan': { en: 'Edit the follow-up plan', zh: '编辑随访方案' },
  'followUp.help': {
    en: 'A discharge or a visit enrols the patient by department or diagnosis. A plan reaches patients only after a clinician has approved it.',
    zh: '患者出院或就诊后，按科室或诊断自动入组。方案经医师审核后才会联系患者。',
  },
  'followUp.enrols': { en: 'Enrols', zh: '入组条件' },
  'followUp.days': { en: 'Contact days', zh: '随访时间（第几天）' },
  'followUp.daysHelp': { en: 'The day of the discharge or visit is day 0.', zh: '出院或就诊当天为第 0 天。' },
  'followUp.day': { en: 'Day {day}', zh: '第 {day} 天' },
  'followUp.validDays': { en: 'Days to answer', zh: '每次问卷有效天数' },
  'followUp.channels': { en: 'Channels, tried in this order', zh: '随访方式（依次尝试）' },
  'followUp.department': { en: 'Responsible department', zh: '负责科室' },
  'followUp.departmentHelp': {
    en: 'Its nurses get the tickets and the calls.',
    zh: '异常答复的工单和人工随访电话由该科室处理。',
  },
  'followUp.trigger': { en: 'Starts with', zh: '入组时机' },
  'followUp.hisDepartments': { en: 'HIS departments (codes or names)', zh: 'HIS 科室（代码或名称）' },
  'followUp.diagnoses': { en: 'Diagnosis codes (or their beginning)', zh: '诊断编码（前缀）' },
  'followUp.criteriaHelp': { en: 'If both are given, both must match.', zh: '两项都填写时，须同时满足。' },
  'followUp.worryingScore': { en: 'Worrying from a total of', zh: '总分达到此值视为异常' },
  'followUp.question': { en: 'Question {number}', zh: '第 {number} 题' },
  'followUp.inChinese': { en: 'Chinese', zh: '中文' },
  'followUp.inEnglish': { en: 'English (optional)', zh: '英文（可不填）' },
  'followUp.addQuestion': { en: 'Add a question', zh: '添加题目' },
  'followUp.addOption': { en: 'Add an option', zh: '添加选项' },
  'followUp.moveUp': { en: 'Move up', zh: '上移' },
  'followUp.option': { en: 'Option', zh: '选项' },
  'followUp.score': { en: 'Score', zh: '分值' },
  'followUp.level': { en: 'Level', zh: '级别' },
  'followUp.then': { en: 'Then', zh: '跳转' },
  'followUp.nextQuestion': { en: 'Next', zh: '下一题' },
  'followUp.end': { en: 'End', zh: '结束问卷' },
  'followUp.freeText': {
    en: 'Free text: a complaint opens a ticket. The keypad skips it.',
    zh: '填空题：写明不适即生成工单，按键随访时跳过。',
  },
  'followUp.review': { en: 'Review', zh: '查看' },
  'followUp.approve': { en: 'Approve', zh: '审核通过' },
  'followUp.approveHelp': {
    en: 'Patients who are enrolled from now on get this version. The others keep theirs.',
    zh: '审核后，新入组的患者使用此版本；已入组的患者仍使用原版本。',
  },
  'followUp.example': { en: 'Example', zh: '示例' },
  'followUp.exampleHelp': {
    en: 'This is an example, not medical advice. Edit it to choose a department, and have a clinician of that department approve it.',
    zh: '这是示例，不构成医疗建议。请先编辑并指定负责科室，再由该科室的医师审核。',
  },
  'followUp.needsApproval': { en: "Needs a clinician's approval", zh: '须经医师审核' },
  'followUp.approved': {
    en: 'Version {version}, approved by {name} on {date}',
    zh: '第 {version} 版，{name} 于 {date} 审核',
  },
  'followUp.enrolling': { en: 'Enrolling', zh: '自动入组' },
  'followUp.following': { en: 'Patients', zh: '随访中人数' },
  'followUp.allPlans': { en: 'All plans', zh: '全部方案' },
  'followUp.patientId': { en: 'Patient ID', zh: '患者编号' },
  'followUp.noPatients': {
    en: 'No patients. Once a plan is approved, discharges and visits from the HIS enrol them.',
    zh: '暂无随访患者。方案审核通过后，HIS 发来的出院或就诊消息会使患者自动入组。',
  },
  'followUp.latest': {
    en: 'The latest 200 are shown. Find an earlier one by patient ID.',
    zh: '最多显示最近 200 人；更早的请按患者编号查找。',
  },
  'followUp.anchorDay': { en: 'Discharge or visit', zh: '出院或就诊日期' },
  'followUp.questionnaires': { en: 'Questionnaires', zh: '问卷' },
  'followUp.noQuestionnaires': {
    en: 'The plan ended before any questionnaire.',
    zh: '随访结束前未安排问卷。',
  },
  'followUp.total': { en: 'Score {score}', zh: '总分 {score}' },
  'followUp.ticket': { en: 'Open the ticket', zh: '查看工单' },
  'followUp.written': { en: 'Written to the HIS', zh: '已回写 HIS' },
  'followUp.writing': { en: 'Being written to the HIS', zh: '正在回写 HIS' },
  'followUp.unwritten': {
    en: "Not in the HIS: ask an operator to check the interface's outbox",
    zh: '未回写 HIS：请运维人员查看接口的回写队列',
  },
  'followUp.stop': { en: 'End the follow-up', zh: '终止随访' },
  'followUp.stopSure': {
    en: "End this patient's follow-up? This cannot be undone.",
    zh: '终止该患者的本次随访？终止后无法恢复。',
  },
  'followUp.template': { en: 'SMS template', zh: '短信模板' },
  'followUp.builtInText': { en: 'Built-in text', zh: '内置文本' },
  'followUp.fromHour': { en: 'Contact from (hour)', zh: '联系开始时间（时）' },
  'followUp.toHour': { en: 'Contact until (hour)', zh: '联系结束时间（时）' },
  'followUp.saved': { en: 'The follow-up settings are saved', zh: '随访设置已保存' },
  'followUp.proof': {
    en: 'Date of birth (8 digits), or the last 6 characters of the ID number',
    zh: '出生日期（8 位）或身份证号后 6 位',
  },
  'followUp.proofHelp': {
    en: 'A family may share this number. Mention no stay, department or illness before this check.',
    zh: '家人可能共用此号码。核实之前，请勿提及住院、科室或病情。',
  },
  'followUp.twin': {
    en: 'Another patient with this number has the same date of birth. Ask for the full name too.',
    zh: '此号码下另有一位出生日期相同的患者，请同时核对全名。',
  },
  'followUp.verify': { en: 'Verify', zh: '核实' },
  'followUp.mismatch': { en: 'This does not match the patient.', zh: '与患者信息不符。' },
  'followUp.submit': { en: 'Save the answer', zh: '提交答复' },
  'followUp.declineSure': {
    en: 'End this plan for the patient, and never enrol the patient in it again?',
    zh: '结束该患者的此项随访，且今后不再入组？',
  },
  'followUp.escalate': { en: 'Escalate the current call', zh: '将当前通话转为急救' },
  'followUp.toApprove': { en: 'Follow-up plans to approve', zh: '待审核的随访方案' },
  'followUp.noOutcomes': {
    en: 'No follow-up in this period. Plans are approved on the Follow-up page.',
    zh: '此期间没有随访。请在“随访”页审核并启用方案。',
  },
  'followUp.coverage': { en: 'Coverage', zh: '覆盖率' },
  'followUp.completion': { en: 'Completion', zh: '完成率' },
  'followUp.ratesTitle': { en: 'Coverage and completion, by week', zh: '覆盖率与完成率（按周）' },
  'followUp.ratesHelp': {
    en: 'Coverage: patients who answered, of those due. Completion: questionnaires finished, of those that are over.',
    zh: '覆盖率：应随访的患者中有答复者的比例。完成率：已到期的问卷中答完的比例。',
  },
  'followUp.duePatients': { en: 'Patients due', zh: '应随访患者' },
  'followUp.worrying': { en: 'Worrying answers', zh: '异常答复' },
  'followUp.late': { en: 'Not acted on in time', zh: '超时未响应' },
  'followUp.timeToAct': {
    en: 'Time to act on a worrying answer (median, minutes)',
    zh: '异常答复的处理用时（中位数，分钟）',
  },

  'followUpTrigger.discharge': { en: 'Discharge', zh: '出院' },
  'followUpTrigger.visit': { en: 'Visit', zh: '门诊就诊' },

  'followUpChannel.link': { en: 'SMS link', zh: '短信链接' },
  'followUpChannel.call': { en: 'Automated call', zh: '自动外呼按键' },
  'followUpChannel.agent': { en: 'Agent call', zh: '人工电话' },

  'followUpLevel.normal': { en: 'Normal', zh: '正常' },
  'followUpLevel.worrying': { en: 'Worrying', zh: '异常' },
  'followUpLevel.emergency': { en: 'Emergency', zh: '紧急' },

  'followUpState.scheduled': { en: 'Scheduled', zh: '未开始' },
  'followUpState.open': { en: 'Open', zh: '进行中' },
  'followUpState.answered': { en: 'Answered', zh: '已完成' },
  'followUpState.partial': { en: 'Partly answered', zh: '部分完成' },
  'followUpState.missed': { en: 'Missed', zh: '失访' },
  'followUpState.cancelled': { en: 'Cancelled', zh: '已取消' },

  'followUpStatus.active': { en: 'Active', zh: '随访中' },
  'followUpStatus.finished': { en: 'Finished', zh: '已结束' },
  'followUpStatus.deceased': { en: 'Patient deceased', zh: '患者已故' },
  'followUpStatus.readmitted': { en: 'Readmitted', zh: '再次入院' },
  'followUpStatus.withdrawn': { en: 'Cancelled by the HIS', zh: 'HIS 已撤销' },
  'followUpStatus.superseded': { en: 'Enrolled again', zh: '已重新入组' },
  'followUpStatus.optedOut': { en: 'Opted out', zh: '号码已退订' },
  'followUpStatus.declined': { en: 'Declined', zh: '患者拒访' },
  'followUpStatus.stopped': { en: 'Ended by staff', zh: '人工终止' },

  'followUpProblem.noNumber': { en: 'The HIS has no phone number', zh: 'HIS 中没有电话号码' },
  'followUpProblem.notMobile': { en: 'Not a mobile number', zh: '不是手机号码' },
  'followUpProblem.noSms': { en: 'SMS or the address of links is not set up', zh: '未配置短信或链接地址' },
  'followUpProblem.restored': {
    en: 'Restored from a backup: the patient may have been invited already, so an agent must call',
    zh: '从备份恢复：患者可能已收到过邀请，需人工随访',
  },
  'followUpProblem.cannotVerify': {
    en: 'The date of birth cannot identify the patient; an agent must call',
    zh: '仅凭出生日期无法确认身份，需人工随访',
  },
  'followUpProblem.contactLimit': { en: 'Held by the contact limit', zh: '已达联系频次上限' },
  'followUpProblem.noAnswer': { en: 'No answer', zh: '无人接听' },
  'followUpProblem.wrongNumber': { en: 'Wrong number', zh: '号码有误' },
  'followUpProblem.noInterface': {
    en: 'No interface is used for follow-up answers',
    zh: '没有用于随访问卷回写的接口',
  },
  'followUpProblem.otherPerson': {
    en: 'Not written: the patient ID now belongs to another person',
    zh: '该患者编号已属于他人，未回写',
  },

  'followUpStep.locked': {
    en: 'Too many checks have failed. Close this task.',
    zh: '核实失败次数过多，请关闭此任务。',
  },
  'followUpStep.done': { en: 'The questionnaire is complete.', zh: '问卷已完成。' },
  'followUpStep.worrying': {
    en: "An answer is worrying, and a nurse's ticket is open. Tell the patient that a nurse will call.",
    zh: '答复异常，已生成护士工单。请告知患者护士会与其联系。',
  },
  'followUpStep.emergency': {
    en: 'Emergency. Stay on the line and escalate the call. An urgent ticket is open, and the emergency queue has the report.',
    zh: '紧急情况！请勿挂机，立即将通话转为急救。已生成紧急工单并通知急救坐席。',
  },
  'followUpStep.closed': { en: 'This follow-up is over. Do not call.', zh: '该随访已结束，请勿再呼叫。' },

  'followUpResult.declined': { en: 'Patient declines', zh: '患者拒访' },

  'audit.followUpPlanSaved': { en: 'Saved the draft of a follow-up plan', zh: '保存随访方案草稿' },
  'audit.followUpPlanApproved': { en: 'Approved a follow-up plan', zh: '审核随访方案' },
  'audit.followUpPlanPaused': { en: 'Paused a follow-up plan', zh: '暂停随访入组' },
  'audit.followUpPlanResumed': { en: 'Resumed a follow-up plan', zh: '恢复随访入组' },
  'audit.followUpSettingsChanged': { en: 'Changed the follow-up settings', zh: '修改随访设置' },
  'audit.followUpPatientsListed': { en: 'Listed the patients in follow-up', zh: '查看随访患者列表' },
  'audit.followUpAnswersRead': { en: 'Read follow-up answers', zh: '查看随访答复' },
  'audit.followUpStopped': { en: "Ended a patient's follow-up", zh: '终止患者的随访' },
  'audit.followUpCallTaken': { en: 'Took a follow-up call', zh: '领取随访电话' },
  'audit.followUpCallVerified': { en: 'Checked the identity in a follow-up call', zh: '随访电话中核实身份' },
  'audit.followUpCallFinished': { en: 'Finished a follow-up call', zh: '结束随访电话' },
  'audit.followUpDeclined': { en: 'Recorded that a patient declines follow-up', zh: '登记患者拒访' },

  'auditDetail.planVersion': { en: 'Version {value}', zh: '第 {value} 版' },
  'auditDetail.followUpUrl': { en: 'Address of the links: {value}', zh: '链接地址：{value}' },
  'followUp.ownDraft': {
    en: 'You have edited this draft, so another clinician of the department must approve it.',
    zh: '您编辑过该草稿，须由本科室另一位医师审核。',
  },
  'followUp.lacksClinics': { en: 'Its department lacks these clinics', zh: '负责科室名下没有这些门诊科室' },
  'followUp.blocked': { en: 'Blocked', zh: '无法执行' },
  'followUp.blockedTodo': {
    en: 'Follow-up plans that the HIS or SMS connection cannot serve',
    zh: '因 HIS 或短信连接能力不足而无法执行的随访方案',
  },
  'followUp.toMap': {
    en: 'Follow-up plans whose department lacks their clinics',
    zh: '负责科室名下缺少门诊科室的随访方案',
  },
} satisfies TextTable;

export const hints = defineHints('followUpApi', {
  longId: {
    en: 'Use up to 40 lower-case letters, digits and hyphens.',
    zh: '请使用小写字母、数字和连字符，最多 40 个字符。',
  },
  identityProof: {
    en: 'Enter the date of birth as 8 digits, or the last 6 characters of the ID number.',
    zh: '请输入 8 位出生日期，或身份证号后 6 位。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
