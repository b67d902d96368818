/** Texts for the agent's appointment desk. */
import { defineHints, type TextTable } from '#cluster/base/text-table.js';

export const messages = {
  'desk.title': { en: 'Appointments', zh: '预约台' },
  'desk.opening': { en: 'Loading; you can start typing', zh: '正在加载，可先输入' },
  'desk.open': { en: 'Book', zh: '预约' },
  'desk.unsupported': {
    en: 'The HIS interface does not support appointments. Use the HIS itself.',
    zh: 'HIS 接口不支持预约，请在 HIS 中办理。',
  },
  'desk.ask': {
    en: "Ask the caller for the patient's name and date of birth.",
    zh: '请来电人说出患者的姓名和出生日期。',
  },
  'desk.candidates': { en: 'Patients of this contact: {names}', zh: '本次联络的患者：{names}' },
  'desk.answer': {
    en: 'Date of birth (19800517) or last 6 of the ID',
    zh: '出生日期（如 19800517）或身份证后六位',
  },
  'desk.check': { en: 'Check', zh: '核对' },
  'desk.isRelative': { en: 'The caller is acting for a family member', zh: '来电人是家属，代患者办理' },
  'desk.otherNumber': { en: 'Patient has another number', zh: '患者登记了其他号码' },
  'desk.firstTime': { en: 'First-time patient', zh: '初诊建档' },
  'desk.back': { en: 'Back', zh: '返回' },
  'desk.register': { en: 'Register', zh: '建档' },
  'desk.idNumber': { en: 'ID card number', zh: '身份证号' },
  'desk.ownNumber': { en: "Empty: the caller's number", zh: '留空则使用来电号码' },
  'desk.otherPatient': { en: 'Other patient', zh: '换患者' },
  'desk.confirmedBy': { en: 'Confirmed by {method}', zh: '身份核对：{method}' },
  'desk.byRelative': { en: 'Family member calling', zh: '家属代办' },
  'desk.withheld': {
    en: 'The caller may not be the patient, so appointments show only their time. Do not name departments, doctors or reports.',
    zh: '来电人可能不是患者本人，已有预约只显示时间。请勿透露科室、医生或报告。',
  },
  'desk.noAppointments': { en: 'No upcoming appointments.', zh: '暂无预约。' },
  'desk.move': { en: 'Move', zh: '改约' },
  'desk.cancel': { en: 'Cancel', zh: '取消' },
  'desk.moving': { en: 'Choose a new time for {time}', zh: '正在为 {time} 的预约选择新时间' },
  'desk.search': {
    en: 'Department, doctor, complaint, day (0312)',
    zh: '科室、医生、症状、日期，如 xnk 0312',
  },
  'desk.searchMove': { en: 'Doctor or day: 0312', zh: '医生或日期，如 0312' },
  'desk.searchDay': { en: 'Day: 0312', zh: '日期，如 0312' },
  'desk.slots': { en: 'Free slots', zh: '可预约号源' },
  'desk.keys': {
    en: '↑↓ choose · Enter take · PgUp/PgDn day',
    zh: '↑↓ 选择 · Enter 确定 · PgUp/PgDn 换日期',
  },
  'desk.noClinic': { en: 'No department or doctor matches.', zh: '没有匹配的科室或医生。' },
  'desk.asCode': { en: 'Use "{code}" as the department code', zh: '按科室代码“{code}”查询' },
  'desk.noSlots': {
    en: 'No free slots in these seven days. Try the next week, or another doctor or department.',
    zh: '这 7 天内没有号源，请查看下周，或换医生、科室。',
  },
  'desk.later': {
    en: 'Slots after {time} are not loaded. Choose a department, or continue from there',
    zh: '{time} 之后的号源尚未加载。请选择科室，或点此继续',
  },
  'desk.doctor': { en: 'Doctor', zh: '医生' },
  'desk.sameDoctor': { en: 'Not shown', zh: '不显示' },
  'desk.allTimes': { en: 'Show all times', zh: '查看全部时段' },
  'desk.allDoctors': { en: 'All doctors', zh: '全部医生' },
  'desk.earlierWeek': { en: 'Earlier', zh: '上周' },
  'desk.laterWeek': { en: 'Next week', zh: '下周' },
  'desk.identify': { en: 'Move or cancel', zh: '改约或取消' },
  'desk.identifyLater': {
    en: "Choose a time, or a doctor for all times. You check the caller's identity when you book.",
    zh: '点击时间即可预约，点击医生查看全部时段。预约时再核对身份。',
  },
  'desk.confirm.book': { en: 'Book for {name}', zh: '为 {name} 预约' },
  'desk.confirm.move': { en: 'Move for {name}', zh: '为 {name} 改约' },
  'desk.confirm.cancel': { en: 'Cancel for {name}', zh: '为 {name} 取消预约' },
  'desk.readBack': { en: 'Read the name and the time back to the caller.', zh: '请向来电人复述姓名和时间。' },
  'desk.readBackCampus': {
    en: 'Read the name, the time and the campus back to the caller.',
    zh: '请向来电人复述姓名、时间和院区。',
  },
  'desk.otherCampus': {
    en: 'The old appointment is at {campus}, and this one is not. Tell the caller.',
    zh: '原预约在{campus}，改约后院区有变，请告知来电人。',
  },
  'desk.campusChecked': {
    en: 'The HIS does not state the campus. I have checked it and told the caller.',
    zh: 'HIS 未注明院区。我已核实院区并告知来电人。',
  },
  'desk.full': { en: 'Full', zh: '约满' },
  'desk.stopped': { en: 'Stopped', zh: '停诊' },
  'desk.morning': { en: 'AM', zh: '上午' },
  'desk.afternoon': { en: 'PM', zh: '下午' },
  'desk.doctorCount': { en: '{count} doctors', zh: '共 {count} 位医生' },
  'desk.partial': {
    en: 'The HIS has cut its answer short, so doctors may be missing. Search for a department.',
    zh: 'HIS 只返回了部分号源，可能缺少医生。请按科室查询。',
  },
  'desk.placesLeft': { en: '{count} left', zh: '余 {count} 号' },
  'desk.clinicCancelled': { en: 'Clinic cancelled', zh: '停诊' },
  'desk.clash': { en: 'Clash', zh: '时间冲突' },
  'desk.clashesWith': {
    en: 'The patient has another appointment at this time. Point it out before confirming.',
    zh: '患者在该时间另有预约，确认前请先告知。',
  },
  'desk.assigned': {
    en: 'Tell the caller what the HIS has assigned: {details}',
    zh: '请告知来电人 HIS 的安排：{details}',
  },
  'desk.done.book': { en: 'Booked: {time}', zh: '预约成功：{time}' },
  'desk.done.move': { en: 'Moved to {time}', zh: '改约成功：{time}' },
  'desk.done.cancel': { en: 'Cancelled: {time}', zh: '已取消：{time}' },
  'desk.filledIn': { en: 'Filled in: {name}', zh: '小结：{name}' },
  'desk.preselected': { en: 'Filled in by the desk', zh: '预约台已选' },
  'desk.dismiss': { en: 'Not in the HIS: give up', zh: 'HIS 中没有，放弃' },
  'deskState.sending': {
    en: '{change} {time}: waiting for the HIS.',
    zh: '{change} {time}：正在等待 HIS 确认。',
  },
  'deskState.unknown': {
    en: '{change} {time}: outcome unknown, checking with the HIS. Do not repeat it.',
    zh: '{change} {time}：结果未知，正在与 HIS 核对。请勿重复办理。',
  },
  'deskState.refused': {
    en: '{change} {time}: the HIS has not done it, and the appointment stands. Cancel it again.',
    zh: '{change} {time}：HIS 未执行，该预约仍然有效。请再次取消。',
  },
  'deskOutcome.refused': {
    en: 'The HIS refused this slot; it may just have been taken. These are the alternatives.',
    zh: 'HIS 拒绝了该号源，可能刚被约走。以下是其他号源。',
  },
  'deskOutcome.cancelRefused': {
    en: 'The HIS refused the cancellation. The appointment stands.',
    zh: 'HIS 拒绝取消，预约仍然有效。',
  },
  'deskOutcome.unknown': {
    en: 'No answer, so the outcome is unknown. The list below shows what the HIS has.',
    zh: '未收到答复，结果未知。请以下方的预约列表为准。',
  },
  'deskOutcome.unavailable': {
    en: 'The HIS cannot be reached. Nothing was changed; try again shortly.',
    zh: '无法连接 HIS，未做任何更改。请稍后重试。',
  },
  'deskOutcome.blocked': {
    en: 'An earlier change for this patient is still open. Nothing was changed.',
    zh: '该患者的上一项更改尚无结果，未做任何更改。',
  },
  'deskOutcome.outdated': {
    en: 'That slot or appointment is no longer valid. Choose again.',
    zh: '该号源或预约已失效，请重新选择。',
  },
  'deskOutcome.duplicate': { en: 'The patient already has this appointment.', zh: '患者在该时间已有预约。' },
  'deskOutcome.deceased': {
    en: 'The HIS has recorded the death of this patient, so nothing can be booked.',
    zh: 'HIS 记录该患者已故，不能预约。',
  },
  'deskProblem.mismatch': {
    en: 'That fits no patient of this contact. Ask again.',
    zh: '与本次联络的患者不符，请再问一次。',
  },
  'deskProblem.ambiguous': {
    en: 'Several patients fit. Ask for the last six characters of the ID number.',
    zh: '有多位患者符合，请改问身份证号后六位。',
  },
  'deskProblem.exists': {
    en: 'A patient already has this ID number. Go back and search for it.',
    zh: '该身份证号已建档，请返回并按身份证号查找。',
  },
  'deskProblem.refused': {
    en: 'The HIS refused. Ask the patient to register at the counter.',
    zh: 'HIS 拒绝建档，请患者到挂号窗口办理。',
  },
  'deskProblem.unknown': {
    en: 'The HIS does not list the patient yet. Submit again shortly; no second record is made.',
    zh: 'HIS 尚未列出该患者。请稍候再次提交，不会重复建档。',
  },
  'deskProblem.unavailable': {
    en: 'The HIS cannot be reached, so nothing was registered. Try again shortly.',
    zh: '无法连接 HIS，未建档。请稍后重试。',
  },
  'identityMethod.birthDate': { en: 'date of birth', zh: '出生日期' },
  'identityMethod.idNumber': { en: 'ID number', zh: '身份证号' },
  'identityMethod.patientId': { en: 'patient ID', zh: '患者编号' },
  'identityMethod.registration': { en: 'registration details', zh: '建档信息' },
  'identityMethod.signIn': { en: 'sign-in to the hospital’s app', zh: '医院应用登录' },
  'identityMethod.smsCode': { en: 'SMS code', zh: '短信验证码' },
  'appointmentChange.book': { en: 'Booking', zh: '预约' },
  'appointmentChange.move': { en: 'Move', zh: '改约' },
  'appointmentChange.cancel': { en: 'Cancellation', zh: '取消预约' },
  'deskCaller.patient': { en: 'the patient', zh: '患者本人' },
  'deskCaller.relative': { en: 'a family member', zh: '家属' },
  'hisOutcome.done': { en: 'confirmed', zh: '已确认' },
  'hisOutcome.refused': { en: 'refused', zh: '被拒绝' },
  'hisOutcome.unknown': { en: 'unknown', zh: '未知' },
  'hisOutcome.unavailable': { en: 'unreachable', zh: '无法连接' },
  'hisOutcome.blocked': { en: 'an earlier change is open', zh: '上一项更改尚无结果' },
  'hisOutcome.outdated': { en: 'no longer valid', zh: '已失效' },
  'hisOutcome.duplicate': { en: 'already booked', zh: '已有该预约' },
  'hisOutcome.deceased': { en: 'patient deceased', zh: '患者已故' },
  'hisOutcome.exists': { en: 'already registered', zh: '已建档' },
  'bookings.title': { en: 'Bookings by channel', zh: '各渠道预约量' },
  'bookings.moved': { en: 'Moves, in addition', zh: '另有改约' },
  'bookings.none': {
    en: 'Neither agents nor the IVR have booked in this period.',
    zh: '这段时间没有通过坐席或自助语音完成的预约。',
  },
  'bookingChannel.call': { en: 'Agent, call', zh: '人工电话' },
  'bookingChannel.chat': { en: 'Agent, chat', zh: '人工在线咨询' },
  'bookingChannel.sms': { en: 'Agent, SMS', zh: '人工短信' },
  'bookingChannel.ivr': { en: 'Self-service', zh: '自助服务' },
  'audit.callerIdentityChecked': { en: "Checked a caller's identity", zh: '核对来电人身份' },
  'audit.appointmentsViewed': { en: "Viewed a patient's appointments", zh: '查看患者预约' },
  'audit.appointmentChangeRequested': { en: 'Requested a change of appointments', zh: '请求更改预约' },
  'audit.appointmentChanged': { en: 'Changed an appointment', zh: '更改预约' },
  'audit.appointmentChangeDismissed': {
    en: 'Gave up a change with an unknown outcome',
    zh: '放弃结果未知的预约更改',
  },
  'audit.patientRegistered': { en: 'Registered a first-time patient', zh: '初诊建档' },
  'auditDetail.identityMethod': { en: 'Confirmed by {value}', zh: '核对方式：{value}' },
  'auditDetail.deskCaller': { en: 'Caller: {value}', zh: '来电人：{value}' },
  'auditDetail.appointmentChange': { en: 'Change: {value}', zh: '更改：{value}' },
  'auditDetail.hisOutcome': { en: 'Outcome: {value}', zh: '结果：{value}' },
  'desk.unconfirmedNumber': {
    en: 'This number came from an imported file, a merged record or another record such as a booking. Until it is confirmed, it gets no self-service and no messages about new records.',
    zh: '该号码来自导入的文件、已合并的档案或预约等其他记录。确认之前，它不能使用自助服务，也收不到新记录的消息。',
  },
  'desk.confirmNumber': { en: 'Confirm the number', zh: '确认号码' },
  'desk.confirmNumberSure': {
    en: "Has the caller confirmed that this is the patient's own number?",
    zh: '来电人是否已确认这是患者本人使用的号码？',
  },
} satisfies TextTable;

export const hints = defineHints('deskApi', {
  departmentOrDoctor: {
    en: 'Choose a department or a doctor from the list.',
    zh: '请从列表中选择科室或医生。',
  },
  slotOrAppointment: { en: 'Choose a slot or an appointment.', zh: '请选择号源或预约。' },
  epochTime: { en: 'Enter a time in milliseconds since 1970.', zh: '请填写自 1970 年起的毫秒数。' },
  identityAnswer: {
    en: 'Enter the date of birth, or the last six characters of the ID number.',
    zh: '请填写出生日期或身份证号后六位。',
  },
  requestKey: {
    en: 'Use a new UUID for each request, and the same one to repeat it.',
    zh: '每个请求请使用新的 UUID，重发时保持不变。',
  },
});

declare module '#web-admin/ui/messages.js' {
  interface Messages extends Readonly<typeof messages> {}
}
