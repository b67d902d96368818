/** Error catalogue of licences and training. */
import { defineErrors } from '#cluster/base/errors.js';

export const qualificationErrors = defineErrors({
  QUALIFICATION_SECOND_PERSON: {
    message: 'a user cannot approve their own qualification, or a licence that they have uploaded',
    action: 'Ask another supervisor, the duty manager or a compliance officer.',
    retryable: false,
    status: 403,
    page: {
      en: 'Another person must do this: you cannot approve your own qualifications or a licence that you uploaded.',
      zh: '须由他人操作：不能批准本人的资质，也不能核验本人上传的证书。',
    },
  },
  LICENCE_EXPIRED: {
    message: 'the licence has expired',
    action: 'Upload the renewed certificate.',
    retryable: false,
    page: {
      en: 'The licence has expired. Upload the renewed certificate.',
      zh: '该证书已过期，请上传新证书。',
    },
  },
  LICENCE_NO_REGISTRY: {
    message: 'no licence registry is configured',
    action: 'Verify the licence by hand, or enter a registry under Qualifications.',
    retryable: false,
    page: {
      en: 'No licence registry is configured. Verify the licence by hand.',
      zh: '尚未配置执业注册查询接口，请人工核验。',
    },
  },
  QUIZ_ATTEMPTS_USED: {
    message: 'the quiz has been failed three times within 24 hours',
    action: 'Study the course material and try again tomorrow.',
    retryable: false,
    status: 429,
    page: {
      en: 'You have used three attempts in 24 hours. Study the material and try again tomorrow.',
      zh: '24 小时内已作答三次，请复习后明天再试。',
    },
  },
});
