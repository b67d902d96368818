/** Texts for patient access and the mapping of clinics. */
import type { TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'nav.clinics': { en: 'Clinics', zh: '门诊科室归属' },
  'clinicMap.help': {
    en: "Give each clinic and ward of the HIS to the departments that look after its patients. A department's reminders, call lists, clinic cancellations and follow-up plans reach only those patients. A change applies at once, also to what is running.",
    zh: '请把 HIS 的每个门诊科室和病区分配给负责其患者的科室。科室的提醒、外呼任务、停诊通知和随访计划只能触达这些患者。修改立即生效，对进行中的任务同样适用。',
  },
  'clinicMap.notMapped': {
    en: 'No clinic is mapped yet. Running campaigns and plans continue, but only a duty manager can start a campaign, and no plan can be approved.',
    zh: '尚未设置门诊科室归属。进行中的任务和随访计划照常运行，但只有值班主任能发起新任务，随访计划暂时无法审核通过。',
  },
  'clinicMap.allClinics': { en: 'Departments that work for every clinic', zh: '负责全部门诊科室的科室' },
  'clinicMap.allClinicsHelp': {
    en: 'For example a central appointment desk. They also reach clinics that are added later, and records that name no clinic.',
    zh: '例如全院预约中心。以后新增的门诊科室，以及未注明科室的记录，也在其范围内。',
  },
  'clinicMap.clinic': { en: 'Clinic or ward', zh: '门诊科室或病区' },
  'clinicMap.code': { en: 'Code in the HIS', zh: 'HIS 代码' },
  'clinicMap.departments': { en: 'Departments', zh: '归属科室' },
  'clinicMap.departmentsHelp': {
    en: 'Without a department, only duty managers and the departments that work for every clinic reach its patients.',
    zh: '不选科室时，只有值班主任和负责全部门诊科室的科室能触达其患者。',
  },
  'clinicMap.unmapped': { en: 'Not mapped', zh: '未设置' },
  'clinicMap.hospitalOnly': { en: 'Hospital-wide staff only', zh: '仅限全院范围人员' },
  'clinicMap.saved': { en: 'Saved. It applies at once.', zh: '已保存，立即生效。' },
  'clinicMap.add': { en: 'Add a clinic', zh: '添加门诊科室' },
  'clinicMap.none': {
    en: 'Clinics appear here once the HIS has sent appointments or stays. You can also add one by its code.',
    zh: 'HIS 发送预约或住院记录后，门诊科室会显示在这里。也可以按代码手动添加。',
  },
  'clinicMap.todo': { en: 'Clinics to map to departments', zh: '待设置归属的门诊科室' },
  'clinicMap.todoFirst': {
    en: 'Clinics to map; until then, only duty managers start campaigns',
    zh: '待设置归属的门诊科室（设置前只有值班主任能发起任务）',
  },
  'audit.clinicMapped': { en: 'Mapped a clinic to departments', zh: '设置门诊科室归属' },
  'audit.patientDetailsChanged': {
    en: "The HIS changed a patient's details",
    zh: 'HIS 修改了患者的身份信息',
  },
  'audit.patientDetailsLoaded': {
    en: "Changed a patient's record with a file",
    zh: '通过导入文件修改了患者档案',
  },
  'audit.patientNumberConfirmed': { en: "Confirmed a patient's number", zh: '确认患者的电话号码' },
  'audit.selfServiceUsed': { en: 'The patient used self-service', zh: '患者使用自助服务' },
  'audit.patientAnswerWritten': {
    en: "A patient's answer was passed to the HIS",
    zh: '患者的答复已提交 HIS',
  },
  'auditDetail.clinicDepartments': { en: 'Departments: {value}', zh: '归属科室：{value}' },
  'auditDetail.changedDetail': { en: 'Changed: {value}', zh: '修改内容：{value}' },
  'auditDetail.accessProof': { en: 'Proof: {value}', zh: '依据：{value}' },
  'auditDetail.patientRequest': { en: 'Request: {value}', zh: '事项：{value}' },
  'changedDetail.phone': { en: 'Phone number', zh: '电话号码' },
  'changedDetail.birthDate': { en: 'Date of birth', zh: '出生日期' },
  'changedDetail.idNumber': { en: 'ID number', zh: '身份证号' },
  'changedDetail.merge': { en: 'Merged with another record', zh: '与另一份档案合并' },
  'changedDetail.newPatient': { en: 'New patient', zh: '新患者' },
  'changedDetail.details': { en: 'Other details', zh: '其他基本信息' },
  'changedDetail.appointment': { en: 'Appointment', zh: '预约' },
  'changedDetail.report': { en: 'Report', zh: '报告' },
  'changedDetail.medication': { en: 'Medication', zh: '用药' },
  'changedDetail.encounter': { en: 'Stay or visit', zh: '住院或就诊记录' },
  'auditDetail.fileApprover': { en: 'Approved by {value}', zh: '审批人：{value}' },
  'accessProof.agentsWord': {
    en: "Only the agent's word, without an answered call",
    zh: '仅有坐席记录，电话未接通',
  },
  'accessProof.answeredCall': { en: "An answered call to the patient's number", zh: '已接通患者登记的号码' },
  'accessProof.reply': { en: "A reply from the patient's number", zh: '患者登记号码的短信回复' },
  'accessProof.matched': { en: 'Caller ID and personal details', zh: '来电号码与身份信息相符' },
  'accessProof.verified': { en: 'Personal details and an SMS code', zh: '身份信息与短信验证码' },
  'accessProof.checkedIdentity': { en: 'Identity check', zh: '已核验身份' },
  'patientRequest.appointments': { en: 'Look up appointments', zh: '查询预约' },
  'patientRequest.reports': { en: 'Look up reports', zh: '查询报告状态' },
  'patientRequest.reportLink': { en: 'Send a report link', zh: '发送报告链接' },
  'patientRequest.confirm': { en: 'Confirm an appointment', zh: '确认预约' },
  'patientRequest.cancel': { en: 'Cancel an appointment', zh: '取消预约' },
  'patientRequest.book': { en: 'Book an appointment', zh: '预约挂号' },
  'patientRequest.http': { en: 'Request to a hospital system', zh: '调用医院系统接口' },
  'patientRequest.consent': { en: 'Consent form', zh: '知情同意书' },
  'patientRequest.questionnaire': { en: 'Questionnaire', zh: '随访问卷' },
  'refusal.onlySearched': {
    en: 'Break-glass for a patient whom staff have chosen',
    zh: '对自行查找或呼出的患者使用紧急调阅',
  },
  'refusal.anonymousChat': { en: 'The visitor has not entered an SMS code', zh: '访客未通过短信验证' },
  'refusal.otherTranscript': {
    en: 'The conversation belongs to another department',
    zh: '该会话属于其他科室',
  },
  'refusal.clinicsNotMapped': {
    en: 'The clinics are not mapped to departments yet',
    zh: '尚未设置门诊科室归属',
  },
  'refusal.otherClinic': {
    en: "The patients are not those of the user's department",
    zh: '不是本科室的患者',
  },
  'accessProof.form': { en: 'A signed or withdrawn form', zh: '已签署或已撤回的同意书' },
  'changedDetail.name': { en: 'Name', zh: '姓名' },
  'changedDetail.isDeceased': { en: 'Whether the patient has died', zh: '是否死亡' },
  'nav.reportRelease': { en: 'Patient reports', zh: '报告查看' },
  'reportRelease.help': {
    en: 'A verified patient can read final reports of the kinds that you release. Sensitive, critical and withdrawn results are never shown, nor is a report for which any of that is unknown. The page needs SMS codes, and an interface that receives reports or queries them by patient; a poll is not enough.',
    zh: '通过身份核验的患者可在线查看已开放类别的正式报告。敏感结果、危急值和已撤回的报告一律不显示，无法判断的也不显示。此功能需要短信验证码，以及接收报告或按患者查询报告的接口；仅轮询不够。',
  },
  'reportRelease.publicUrl': { en: 'Public address', zh: '公网地址' },
  'reportRelease.publicUrlHelp': {
    en: 'Usually that of the web chat. The proxy must also forward /r/.',
    zh: '通常与在线咨询的地址相同。反向代理还须转发 /r/。',
  },
  'reportRelease.isReleased': { en: 'Patients may read these', zh: '允许患者查看' },
  'reportRelease.flagsAllCritical': { en: 'An empty flag means not critical', zh: '标志为空即非危急值' },
  'reportRelease.examinations': { en: 'Examinations that are not sensitive', zh: '非敏感项目' },
  'reportRelease.statementsHelp': {
    en: 'Accept an empty flag only if the department confirms that its system flags every critical result on this interface. List examinations by their exact names if the HIS does not send their kind or confidentiality. Neither overrides a flag.',
    zh: '只有相关科室确认其系统会在接口中标记全部危急值时，才可勾选“标志为空即非危急值”。HIS 不发送类别或保密级别时，请按完整名称列出非敏感项目。两者都不会覆盖 HIS 的标志。',
  },
  'reportRelease.sensitiveWords': { en: 'Further sensitive words', zh: '补充敏感词' },
  'reportRelease.sensitiveWordsHelp': {
    en: 'A report is withheld if its name or text has one. These always apply: {words}',
    zh: '名称或内容含敏感词的报告不予显示。以下词语始终有效：{words}',
  },
  'reportRelease.preview': {
    en: 'The latest reports under the saved rules',
    zh: '已保存的规则对近期报告的效果',
  },
  'reportRelease.none': {
    en: 'The HIS has sent no finished report recently.',
    zh: 'HIS 近期未发送已完成的报告。',
  },
  'reportRelease.examination': { en: 'Examination', zh: '项目名称' },
  'reportRelease.verdict': { en: 'For the patient', zh: '患者能否查看' },
  'reportRelease.count': { en: 'Reports', zh: '报告数' },
  'releasedKind.laboratory': { en: 'Laboratory', zh: '检验' },
  'releasedKind.imaging': { en: 'Imaging', zh: '影像' },
  'releasedKind.functional': { en: 'Functional tests', zh: '功能检查' },
  'releasedKind.pathology': { en: 'Pathology', zh: '病理' },
  'releaseVerdict.released': { en: 'Can be read', zh: '可查看' },
  'releaseVerdict.notFinal': { en: 'Withheld: not final', zh: '不显示：非正式报告' },
  'releaseVerdict.sensitive': { en: 'Withheld: sensitive', zh: '不显示：敏感结果' },
  'releaseVerdict.critical': { en: 'Withheld: critical result', zh: '不显示：危急值' },
  'releaseVerdict.kindUnknown': {
    en: 'Withheld: kind unknown. List the examination under its kind.',
    zh: '不显示：类别不明。请将该项目列入所属类别。',
  },
  'approvalAction.weakerCheck': {
    en: "Change what patients' identity checks rely on or open: {subject}",
    zh: '更改患者身份核验的依据或核验后可见的内容：{subject}',
  },
  'releaseVerdict.kindWithheld': { en: 'Withheld: its kind is not released', zh: '不显示：该类别未开放' },
  'releaseVerdict.sensitivityUnknown': {
    en: 'Withheld: may be sensitive. List the examination, or check the marks that the interface sends.',
    zh: '不显示：无法判断是否敏感。请列为非敏感项目，或检查接口发送的标志。',
  },
  'releaseVerdict.resultsUnread': {
    en: 'Depends on its results, which are read when the patient asks',
    zh: '取决于各项结果，患者查询时才读取',
  },
  'releaseVerdict.criticalUnknown': {
    en: 'Withheld: the critical flag is empty, unreadable or not mapped',
    zh: '不显示：危急值标志为空、无法识别或未映射',
  },
  'releaseVerdict.incomplete': {
    en: 'Withheld: a result is missing, not final or in an attachment',
    zh: '不显示：部分结果缺失、未审核或在附件中',
  },
  'audit.reportReleaseChanged': {
    en: 'Changed which reports patients may read',
    zh: '修改患者查看报告的规则',
  },
  'audit.reportKindReleased': { en: 'Released a kind of report to patients', zh: '向患者开放报告类别' },
  'auditDetail.releasedKind': { en: 'Kind: {value}', zh: '类别：{value}' },
  'patientRequest.reportOpened': { en: 'Read a report online', zh: '在线查看报告' },
} satisfies TextTable;

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
