/** Error catalogue of patient access. */
import { defineErrors } from '#cluster/base/errors.js';

export const accessErrors = defineErrors({
  PATIENT_NOT_SERVED: {
    message: 'you are not serving this call or patient',
    action: 'Patient data is shown only while the call rings at your seat, is connected, or is in wrap-up.',
    retryable: false,
  },
  PATIENT_ANONYMOUS_CHAT: {
    message: 'patients cannot be looked up in a chat whose visitor has not entered an SMS code',
    action:
      'Ask the visitor to look up an appointment in the chat, which sends a code, or to call the hospital.',
    retryable: false,
  },
  PATIENT_NO_GRANT: {
    message: "you have no valid grant for this patient's reports and medical record",
    action: 'Request access on the patient card, or break glass in an emergency.',
    retryable: false,
  },
  PATIENT_SEARCH_LIMIT: {
    message: 'the limit of {perCall} patient searches per call or {perHour} per hour has been reached',
    action: 'Continue the call without the patient card, or look the patient up in the HIS.',
    retryable: false,
  },
  PATIENT_OTHER_TRANSCRIPT: {
    message: 'a conversation can be read only in the department that has handled it',
    action: "Transfer the contact to that department, or ask that department's supervisor.",
    retryable: false,
  },
  PATIENT_CLINICS_NOT_MAPPED: {
    message:
      "a department cannot contact patients until the hospital's clinics have been mapped to departments",
    action: 'Ask a duty manager to map them under Outreach > Clinics, or to start this for you.',
    retryable: false,
  },
  PATIENT_OTHER_DEPARTMENT: {
    message: 'these patients are not those of your department',
    action:
      'Choose one of your own clinics. A duty manager can act for the whole hospital, and can give a clinic to your department under Outreach > Clinics.',
    retryable: false,
  },
  DESK_NOT_CONFIRMED: {
    message: 'this is not the patient whose identity you have confirmed in this contact',
    action: 'Ask for the date of birth again.',
    retryable: false,
  },
  DESK_ATTEMPTS_USED: {
    message: 'the identity check has failed {count} times in this contact',
    action: 'Ask the patient to come to the registration counter with an ID card.',
    retryable: false,
  },
});
