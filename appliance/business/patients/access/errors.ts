/** Error catalogue of patient access. */
import { defineErrors } from '#cluster/base/errors.js';

export const accessErrors = defineErrors({
  PATIENT_NOT_SERVED: {
    message: 'you are not serving this call or patient',
    action: 'Patient data is shown only while the call rings at your seat, is connected, or is in wrap-up.',
    retryable: false,
    status: 404,
    page: {
      en: 'You are not serving this call or patient. Patient data is shown only while the call rings, is connected or is in wrap-up.',
      zh: '您当前未在处理该通话或该患者。患者信息仅在振铃、通话和话后处理期间可见。',
    },
  },
  PATIENT_ANONYMOUS_CHAT: {
    message: 'patients cannot be looked up in a chat whose visitor has not entered an SMS code',
    action:
      'Ask the visitor to look up an appointment in the chat, which sends a code, or to call the hospital.',
    retryable: false,
    status: 403,
    page: {
      en: 'Patients cannot be looked up in an anonymous chat. Ask the visitor to look up an appointment in the chat, which sends an SMS code, or to call the hospital.',
      zh: '匿名会话中不能查找患者。请访客在会话中查询预约以完成短信验证，或致电医院。',
    },
  },
  PATIENT_NO_GRANT: {
    message: "you have no valid grant for this patient's reports and medical record",
    action: 'Request access on the patient card, or break glass in an emergency.',
    retryable: false,
    status: 403,
    page: {
      en: 'You have no valid grant for this patient. Request access, or break glass in an emergency.',
      zh: '您没有该患者的有效授权。请提交申请；情况紧急时可紧急调阅。',
    },
  },
  PATIENT_ONLY_SEARCHED: {
    message:
      'break-glass opens the record of a patient whom staff have searched for or dialled only in a call that arrived as an emergency',
    action: 'Go on helping the patient. Send an ordinary request, which a duty manager can approve at once.',
    retryable: false,
    status: 403,
    page: {
      en: 'Nothing confirms that this contact is about this patient, so a second person must approve. Go on helping the patient, untick “Break glass”, and send the request to the duty manager.',
      zh: '无法确认本次联络与该患者有关，须由他人审批。请继续处置，取消勾选“紧急调阅”后提交申请，由值班主任审批。',
    },
  },
  PATIENT_SEARCH_LIMIT: {
    message: 'the limit of {perCall} patient searches per call or {perHour} per hour has been reached',
    action: 'Continue the call without the patient card, or look the patient up in the HIS.',
    retryable: false,
    status: 429,
    page: {
      en: 'You have reached the search limit. Continue without the patient card, or look the patient up in the HIS.',
      zh: '查找次数已达上限。请继续通话，或到 HIS 中查找该患者。',
    },
  },
  PATIENT_OTHER_TRANSCRIPT: {
    message: 'a conversation can be read only in the department that has handled it',
    action: "Transfer the contact to that department, or ask that department's supervisor.",
    retryable: false,
    status: 403,
    page: {
      en: "Only the department that handled a conversation can read it. Transfer the contact there, or ask that department's supervisor.",
      zh: '会话记录只有接待科室可以查看。请转接到该科室，或联系该科室的坐席主管。',
    },
  },
  PATIENT_CLINICS_NOT_MAPPED: {
    message:
      "a department cannot contact patients until the hospital's clinics have been mapped to departments",
    action:
      'Ask a duty manager to map them under Settings → Departments > Clinics, or to start this for you.',
    retryable: false,
    status: 403,
    page: {
      en: 'A department cannot contact patients until the clinics are mapped to departments. Ask a duty manager to map them under Settings → Departments > Clinics, or to start this for you.',
      zh: '设置门诊科室归属之前，科室不能自行联系患者。请值班主任在“设置 → 科室”的“门诊科室归属”中完成设置，或由其代为发起。',
    },
    note: 'A duty manager [maps the clinics](agent/clinics.md), or starts the campaign.',
  },
  PATIENT_OTHER_DEPARTMENT: {
    message: 'these patients are not those of your department',
    action:
      'Choose one of your own clinics. A duty manager can act for the whole hospital, and can give a clinic to your department under Settings → Departments > Clinics.',
    retryable: false,
    status: 403,
    page: {
      en: 'These patients are not those of your department. Choose one of your own clinics. A duty manager can act for the whole hospital, or give a clinic to your department under Settings → Departments > Clinics.',
      zh: '这些患者不属于您所在的科室。请选择本科室负责的门诊科室。值班主任可以代表全院操作，也可以在“设置 → 科室”的“门诊科室归属”中为您的科室分配门诊科室。',
    },
  },
  DESK_NOT_CONFIRMED: {
    message: 'this is not the patient whose identity you have confirmed in this contact',
    action: 'Ask for the date of birth again.',
    retryable: false,
    status: 403,
    page: {
      en: "You have not confirmed this patient's identity. Open the appointment desk, and ask for the date of birth.",
      zh: '您尚未核验该患者的身份。请打开预约台，询问出生日期。',
    },
  },
  DESK_ATTEMPTS_USED: {
    message: 'the identity check has failed {count} times in this contact',
    action: 'Ask the patient to come to the registration counter with an ID card.',
    retryable: false,
    status: 429,
    page: {
      en: 'The check has failed too often in this contact. Ask the patient to bring an ID card to the counter.',
      zh: '本次联络核对失败次数过多，请患者持身份证到挂号窗口办理。',
    },
  },
});
