/** Error catalogue of the business process. */
import { defineErrors } from '#cluster/base/errors.js';

export const businessErrors = defineErrors({
  BUSINESS_BAD_PARAM: {
    message: 'the parameter "{field}" is invalid: expected {expected}',
    action: 'Correct the parameter and send the request again.',
    retryable: false,
  },
  CHAT_SETTINGS_CHANGED: {
    message: 'the web chat settings were changed by another user',
    action: 'Reload them and make your change again.',
    retryable: false,
  },
  CHAT_BUSY: {
    message: 'the business process is overloaded, and has not stored the chat message',
    action: 'None: the widget repeats the request.',
    retryable: true,
  },
  CHAT_UNAVAILABLE: {
    message: 'the chat request cannot be handled now: {reason}',
    action: 'None: the widget repeats the request.',
    retryable: true,
  },
  BUSINESS_NO_ROUTING: {
    message: 'the store has no routing config yet',
    action: 'Wait until call control has started, and try again.',
    retryable: true,
  },
  CAMPAIGN_BAD_CSV: {
    message: 'the list has {count} problems, so no campaign was created',
    action: 'Correct the listed lines and upload the file again.',
    retryable: false,
  },
  CAMPAIGN_INVALID: {
    message: 'the field "{field}" of the campaign is invalid',
    action: '{fix}',
    retryable: false,
  },
  CAMPAIGN_NOT_APPROVED: {
    message: 'a broadcast starts only when a second person approves it',
    action: 'Request approval on the page of the broadcast.',
    retryable: false,
  },
  CAMPAIGN_NOT_FOUND: {
    message: 'the campaign does not exist, or is not one of your running call lists',
    action: 'Reload the page.',
    retryable: false,
  },
  CAMPAIGN_TASK_WITHDRAWN: {
    message: 'the patient must not be called now, or is no longer reserved for you',
    action: 'Take the next patient from the list.',
    retryable: false,
  },
  CAMPAIGN_WRONG_STATE: {
    message: 'the campaign is in the state "{state}", which does not allow this',
    action: 'Reload the page; another user may have changed it.',
    retryable: false,
  },
  HIS_BAD_FILE: {
    message: 'the file cannot be loaded: {problem}',
    action: 'Correct this and load the file again.',
    retryable: false,
  },
  HIS_CONFIG_CHANGED: {
    message: 'the interfaces were changed by another user',
    action: 'Reload them and make your change again.',
    retryable: false,
  },
  HIS_NO_SUCH_INTERFACE: {
    message: 'the interface "{id}" does not exist',
    action: 'Choose one from the list; another user may have removed it.',
    retryable: false,
  },
  HIS_NO_INTERFACE: {
    message: 'no enabled interface is used for {use}',
    action: 'Add an interface with that use in the panel.',
    retryable: false,
  },
  HIS_UNAVAILABLE: {
    message: 'the HIS did not answer the query: {problem}',
    action: 'Try again. If it keeps failing, check the interface on the HIS page.',
    retryable: true,
  },
  HIS_STILL_REFUSED: {
    message: 'the message is still refused: {problem}',
    action: 'Correct the cause and try again, or discard the message and have it sent again.',
    retryable: false,
  },
  HIS_NOT_FOUND: {
    message: 'the {what} was not found',
    action: 'Reload the page; it may have changed or expired.',
    retryable: false,
  },
  SMS_CALLBACK_SOURCE: {
    message: 'callbacks are accepted only from the addresses of the gateway, and {source} is not one',
    action:
      'If the gateway has moved, an operator adds its address under SMS → Settings, and a second person approves.',
    retryable: false,
  },
  SMS_FOREIGN_NUMBER: {
    message: 'SMS go only to domestic numbers, and to the countries that two people have allowed',
    action: 'Call the patient, or ask an operator to add the country code under SMS → Settings.',
    retryable: false,
  },
  SMS_NO_CALLBACK_SOURCES: {
    message: 'a callback token needs an HTTP gateway whose addresses have been saved',
    action: 'Enter the addresses of the gateway, and save them once a second person has approved.',
    retryable: false,
  },
  SMS_RECIPIENT_LIMIT: {
    message: 'one user or API key may send its own text to only a limited number of recipients in 24 hours',
    action:
      'Use a broadcast or, from an API client, an approved template. An operator and a second person can raise the limit under SMS → Settings.',
    retryable: false,
  },
  SMS_DISABLED: {
    message: 'SMS is not enabled',
    action: 'Enter a gateway on the SMS page, and enable it.',
    retryable: false,
  },
  SMS_INVALID: {
    message: 'the field "{field}" of the message is invalid',
    action: '{fix}',
    retryable: false,
  },
  SMS_NOT_FOUND: {
    message: 'the message does not exist, or the callback token is wrong',
    action: 'Reload the page, or copy the callback URL from the SMS settings again.',
    retryable: false,
  },
  SMS_SETTINGS_CHANGED: {
    message: 'the SMS settings were changed by another user',
    action: 'Reload them and make your change again.',
    retryable: false,
  },
  SURGE_PLAN_CHANGED: {
    message: 'the surge plan was changed by another user',
    action: 'Reload it and make your change again.',
    retryable: false,
  },
  SURGE_NOT_SERVING: {
    message: 'this node is on standby or isolated, so it cannot start or end the surge plan',
    action: 'Open the panel of the site that serves the hospital.',
    retryable: false,
  },
  SURVEY_SETTINGS_CHANGED: {
    message: 'the survey settings were changed by another user',
    action: 'Reload them and make your change again.',
    retryable: false,
  },
  SURVEY_SERVICE_FAILED: {
    message: 'the request to the outside survey service failed: {problem}',
    action: 'Check the address and the access key on the Surveys page.',
    retryable: true,
  },
  HIS_INDEX_BEHIND: {
    message: 'messages from the HIS are still waiting to be indexed',
    action: 'Try again in a moment. If it lasts, check the store and the load on the Nodes page.',
    retryable: true,
  },
  HIS_OVERLOADED: {
    message: '{count} messages are already waiting for the store',
    action: 'Check the store on the Nodes page. The sender repeats the message.',
    retryable: true,
  },
});
