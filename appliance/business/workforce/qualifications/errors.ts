/** Error catalogue of licences and training. */
import { defineErrors } from '#cluster/base/errors.js';

export const qualificationErrors = defineErrors({
  QUALIFICATION_SECOND_PERSON: {
    message: 'a user cannot approve their own qualification, or a licence that they have uploaded',
    action: 'Ask another supervisor, the duty manager or a compliance officer.',
    retryable: false,
  },
  LICENCE_EXPIRED: {
    message: 'the licence has expired',
    action: 'Upload the renewed certificate.',
    retryable: false,
  },
  LICENCE_NO_REGISTRY: {
    message: 'no licence registry is configured',
    action: 'Verify the licence by hand, or enter a registry under Qualifications.',
    retryable: false,
  },
  QUIZ_ATTEMPTS_USED: {
    message: 'the quiz has been failed three times within 24 hours',
    action: 'Study the course material and try again tomorrow.',
    retryable: false,
  },
});
