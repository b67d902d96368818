/** Error catalogue of consent forms. */
import { defineErrors } from '#cluster/base/errors.js';

export const consentErrors = defineErrors({
  CONSENT_BUSY: {
    message: 'this node is already checking two files',
    action: 'Try again in a few seconds.',
    retryable: true,
    page: {
      en: 'This node is checking other files. Try again in a few seconds.',
      zh: '本节点正在检查其他文件，请几秒后重试。',
    },
  },
  CONSENT_CHECK_FAILED: {
    message: 'the file could not be checked: {problem}',
    action: 'Try again. If that fails too, check the file with a PDF reader.',
    retryable: true,
    page: {
      en: 'The file could not be checked. Try again, or check it with a PDF reader.',
      zh: '未能完成检查。请重试，或使用 PDF 阅读器验证。',
    },
  },
  CONSENT_DECEASED: {
    message: 'the HIS has recorded the death of this patient',
    action: 'If a relative must sign, use a paper form. If the record is wrong, correct the HIS.',
    retryable: false,
    page: {
      en: 'The HIS has recorded the death of this patient. If a relative must sign, use a paper form. If the record is wrong, correct the HIS.',
      zh: 'HIS 记录该患者已去世。如需家属签署，请改用纸质文书；如记录有误，请在 HIS 中更正。',
    },
  },
  CONSENT_NOT_FOUND: {
    message: 'the consent form or its signed PDF does not exist',
    action: 'Reload the page. A PDF exists only once it has been time-stamped.',
    retryable: false,
    status: 404,
    page: {
      en: 'The form or its PDF does not exist. A PDF exists only once it has been time-stamped.',
      zh: '文书或其 PDF 不存在。加盖时间戳后才有 PDF。',
    },
  },
  CONSENT_NOT_SERVING: {
    message: 'this node is on standby or isolated, so it cannot change consent forms',
    action: 'Open the panel of the site that serves the hospital.',
    retryable: false,
    status: 409,
    page: {
      en: 'This node is on standby or isolated. Open the panel of the site that serves the hospital.',
      zh: '本节点处于备用或隔离状态，不能修改文书。请使用在用站点的管理面板。',
    },
  },
  CONSENT_NOT_SET_UP: {
    message: 'electronic signatures have not been set up',
    action: 'Have an operator save the settings on the Consent forms page.',
    retryable: false,
    page: {
      en: 'Electronic signatures have not been set up. Have an operator save the signing settings under Outreach → Consent forms.',
      zh: '尚未设置电子签署。请运维人员在“患者联络 → 电子签署”页面保存签章设置。',
    },
  },
  CONSENT_NOT_YOURS: {
    message: 'this consent form is the responsibility of another user',
    action: 'Ask its clinician or a compliance officer. Only the named clinician can countersign.',
    retryable: false,
    status: 403,
    page: {
      en: 'Another user is responsible for this form. Ask its clinician or a compliance officer.',
      zh: '此文书由其他用户负责。请联系其医师或合规专员。',
    },
  },
  CONSENT_NO_CLINICIAN: {
    message: 'the account is not an enabled clinician',
    action: 'Choose another clinician.',
    retryable: false,
    field: 'clinicianId',
    page: {
      en: 'This account is not an enabled clinician. Choose another.',
      zh: '该账号不是已启用的医师，请另选。',
    },
  },
  CONSENT_NO_MOBILE: {
    message: 'the HIS has no mobile number for this patient',
    action: 'Register a mobile number in the HIS, or have the form signed on paper.',
    retryable: false,
    page: {
      en: 'The HIS has no mobile number for this patient. Register one, or have the form signed on paper.',
      zh: 'HIS 中没有该患者的手机号。请先登记，或改用纸质签署。',
    },
  },
  CONSENT_NO_PATIENT: {
    message: 'the patient index has no patient with this ID and name',
    action: 'Check both in the HIS.',
    retryable: false,
    field: 'patientId',
    page: {
      en: 'No patient has both this ID and this name. Check them in the HIS.',
      zh: '没有编号和姓名均相符的患者，请在 HIS 中核对。',
    },
  },
  CONSENT_NO_TEMPLATE: {
    message: 'the template does not exist or is disabled',
    action: 'Choose another template.',
    retryable: false,
    field: 'templateId',
    page: {
      en: 'The template does not exist or is disabled. Choose another.',
      zh: '模板不存在或已停用，请另选。',
    },
  },
  CONSENT_TEMPLATE_CHANGED: {
    message: 'a later version of a template with this ID exists',
    action: 'Reload the page and make your change again, or choose another ID.',
    retryable: false,
    status: 409,
    page: {
      en: 'A later version of a template with this ID exists. Reload the page and make your change again, or choose another ID.',
      zh: '此编号的模板已有更新的版本。请刷新页面后重新修改，或换用其他编号。',
    },
  },
  CONSENT_WRONG_FACTOR: {
    message: 'the second factor is missing, wrong or already used',
    action: 'Enter the next code from your authenticator, or use a passkey.',
    retryable: false,
    status: 403,
    page: {
      en: 'The second factor is missing, wrong or already used. Enter the next code, or use a passkey.',
      zh: '第二因素缺失、错误或已使用。请输入下一个验证码，或使用通行密钥。',
    },
  },
  CONSENT_WRONG_STATE: {
    message: 'the consent form is in the state "{state}", which does not allow this',
    action: 'Reload the page; the patient or another user may have changed it.',
    retryable: false,
    status: 409,
    page: {
      en: 'The state of the form has changed and does not allow this. Reload the page.',
      zh: '文书状态已改变，不能执行此操作。请刷新页面。',
    },
  },
});
