/** The validation hints of programmes. */
import { defineHints } from '#cluster/base/text-table.js';

export const programmeHints = defineHints('followUp', {
  linkTemplate: {
    en: 'Choose a template that contains the link, and no other variable than {name}.',
    zh: '请选择含随访链接的模板，其他变量只能使用 {name}。',
  },
  approvedLink: {
    en: 'The SMS provider accepts no link in a variable. Choose an approved template that has the address followed by /f/{code}, or leave the address empty and follow up by phone.',
    zh: '短信服务商不接受变量中的链接。请选择写明地址并以 /f/{code} 结束链接的已审核模板；或将地址留空，改用电话随访。',
  },
  name60: { en: 'Enter a name of at most 60 characters.', zh: '请填写不超过 60 个字符的名称。' },
  days: { en: 'List 1 to 12 different days.', zh: '请填写 1 至 12 个不同的天数。' },
  atLeastOneChannel: { en: 'Choose at least one channel.', zh: '请至少选择一种随访方式。' },
  hisCodeOrName: {
    en: 'Enter the code or the name that the HIS sends.',
    zh: '请填写 HIS 发送的科室代码或名称。',
  },
  diagnosisCode: {
    en: 'Enter a diagnosis code or its beginning, such as I50.',
    zh: '请填写诊断编码或其前缀，如 I50。',
  },
  planRevision: {
    en: 'Give the revision of the plan that you have seen, or 0 for a new plan.',
    zh: '请提供所查看方案的修订号；新方案填 0。',
  },
  staleTranslation: {
    en: 'The Chinese question has changed. Reword the English one too, clear it, or mark the change as a spelling correction.',
    zh: '中文题目已修改。请同时修改或清空英文题目；如只是更正错别字，请在“仅更正错别字的题目”中选择该题。',
  },
  publicUrl: {
    en: 'Enter the address that patients open, such as https://chat.hospital.example.',
    zh: '请填写患者访问的地址，如 https://chat.hospital.example。',
  },
  patientId: { en: "Enter the hospital's ID of the patient.", zh: '请填写患者的院内编号。' },
  criteria: {
    en: 'Enter at least one HIS department or diagnosis code.',
    zh: '请至少填写一个 HIS 科室或诊断编码。',
  },
  noCriteria: {
    en: 'A list names its patients. Remove the HIS departments and the diagnosis codes.',
    zh: '名单已指定患者，请清空 HIS 科室和诊断编码。',
  },
  oneDay: { en: 'Give a recurring programme only its first day.', zh: '周期性计划只需填写首次联系的天数。' },
  onlyClinical: {
    en: 'Diagnoses, numbers and emergency answers are clinical. Remove this, or use a clinical programme.',
    zh: '诊断、数值题和紧急级别属于临床内容。请删除此项，或改用临床随访。',
  },
  onlyRemarks: {
    en: 'An automatic call needs a question that keys can answer. Add one, or remove this channel.',
    zh: '自动外呼至少需要一道可按键作答的题目。请添加题目，或取消自动外呼。',
  },
  lowScores: {
    en: 'Choose the department that handles low scores.',
    zh: '请选择受理低分的科室。',
  },
  unratedDepartment: {
    en: "Choose a department without clinics or wards of its own, such as the complaints office. It sees the patient's name.",
    zh: '请选择名下没有门诊科室或病区的科室，如投诉办。该科室会看到患者姓名。',
  },
  unratedCallers: {
    en: 'The department is rated, so its staff cannot ask the questions. Remove the agent call, or let the service centre run the programme.',
    zh: '该科室是被评价方，不能由其人员询问。请取消人工电话，或改由客服中心负责此计划。',
  },
  onlyLowScores: {
    en: "A flag shows the patient's name. Flag only ratings up to 3, and leave one option without a flag or a score.",
    zh: '被标记的答复会显示患者姓名。只能标记 3 分及以下的评分，且至少保留一个不标记、不计分的选项。',
  },
  needsCall: {
    en: 'Call the patient from this task first. Answers are saved only after an answered call.',
    zh: '请先从此任务呼叫患者。电话接通后才能保存答复。',
  },
  enrolled: { en: 'Already enrolled', zh: '已在计划中' },
  notSampled: { en: 'Not in the sample', zh: '未被抽中' },
  optedOut: { en: 'Has opted out', zh: '已退订' },
  inHospital: { en: 'Is in hospital. Enrol after the discharge.', zh: '正在住院，请在出院后加入。' },
  reportedDead: { en: 'Is reported to have died', zh: '据称已故' },
  wrongNumber: { en: 'The number is reported to be wrong', zh: '号码据称有误' },
  superseded: { en: 'Was asked by another satisfaction programme', zh: '其他满意度调查已联系过' },
  notRestartable: {
    en: 'Only an enrolment that staff have ended can be started again, while its programme enrols and has questionnaires left.',
    zh: '只有被工作人员终止的随访才能重新加入，且计划须正在接收患者并仍有未到期的问卷。',
  },
  lacksClinics: {
    en: 'Choose a department that has been given these clinics, or ask a duty manager to assign them.',
    zh: '请选择名下有这些门诊科室或病区的科室，或请值班主任分配。',
  },
  samePurpose: {
    en: 'The purpose of a programme that has started cannot change. Create another programme.',
    zh: '已启动的计划不能更改用途，请另建计划。',
  },
  possibleAnswer: {
    en: 'Choose an option, or enter a number within the limits.',
    zh: '请选择一个选项，或填写范围内的数字。',
  },
  noLink: { en: 'Remove the link from this question.', zh: '请删除此题中的网址。' },
  startFirst: { en: 'Start the programme first.', zh: '请先启动该计划。' },
  afterUpgrade: { en: 'Try again when the upgrade has finished.', zh: '请在升级完成后再试。' },
  listProgramme: {
    en: 'Choose a running programme whose patients come from a list.',
    zh: '请选择按名单添加患者且正在运行的计划。',
  },
  patientName: { en: "Enter the patient's full name.", zh: '请填写患者的全名。' },
  unknown: {
    en: "No patient of the department's clinics has this ID and name. Check both in the HIS.",
    zh: '本科室名下没有编号和姓名都相符的患者，请在 HIS 中核对。',
  },
  deceased: { en: 'This patient has died, and cannot be enrolled.', zh: '该患者已故，不能加入计划。' },
  declined: {
    en: 'This patient has declined the programme, and cannot be enrolled.',
    zh: '该患者已拒绝此计划，不能再次加入。',
  },
  noNumber: {
    en: "Enter this patient's phone number in the HIS first.",
    zh: '请先在 HIS 中登记该患者的电话号码。',
  },
  hisSilent: {
    en: 'The HIS has not answered for this patient. Try again; those already found are not asked for again. If it lasts, have an operator check the interface and its review list.',
    zh: 'HIS 未返回该患者的信息。请重试，已查到的患者不会重复查询；如仍不行，请运维人员检查 HIS 接口及其待核对列表。',
  },
  repeatedPatient: {
    en: 'An earlier row has this patient. Remove one.',
    zh: '前面已有该患者，请删除重复的行。',
  },
  approveFirst: { en: 'Have a clinician approve the plan first.', zh: '请先由医师审核该方案。' },
  twoYears: { en: 'Choose a period of at most two years.', zh: '请选择不超过两年的时间范围。' },
  verifyAgain: {
    en: 'Verify the patient again, or close this task.',
    zh: '请重新核实患者身份，或关闭此任务。',
  },
  firstIsRating: {
    en: 'Make the first question a rating. Its answer is the score.',
    zh: '第一题须为评分题，其答案即满意度得分。',
  },
  formKinds: {
    en: 'After a call or chat, ask up to ten ratings, yes-or-no questions and remarks, without branches or a total score.',
    zh: '通话或咨询后的问卷最多 10 题，只能使用评分题、是/否题和留言，且不能跳转或计总分。',
  },
  keypadPrompt: {
    en: 'A keypad survey uses this questionnaire. Choose a prompt for its first question.',
    zh: '此问卷用于按键评价，请为第一题选择提示音。',
  },
  oneRule: {
    en: 'Keep one rule for each channel and department, among all running surveys.',
    zh: '所有运行中的评价问卷里，同一调查方式和科室只能有一条规则。',
  },
  wholeHospital: {
    en: 'Only a survey after a call or chat has rules. Give it the purpose "satisfaction", an empty department, and an ID that starts with "survey.".',
    zh: '只有通话与咨询评价可以设置规则。其用途须为 satisfaction，负责科室留空，编号以 survey. 开头。',
  },
  surveyRest: { en: 'Enter at most 180 days.', zh: '请填写不超过 180 的天数。' },
  ratedByRule: {
    en: "Choose a department that no rule names, such as the complaints office. It sees the caller's number.",
    zh: '请选择未在规则中列出的科室，如投诉办。该科室会看到来电号码。',
  },
  httpsOutside: { en: 'Use an https address for an outside service.', zh: '院外服务须使用 https 地址。' },
  secondEditor: {
    en: 'Have someone else save the plan again, and then approve it.',
    zh: '请由他人重新保存该方案后再审核。',
  },
});
