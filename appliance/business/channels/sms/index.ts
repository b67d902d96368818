/** SMS, as the panel uses it. Sending and receiving run only in the business process, which has the gateway. */
export { sendArticleSms, viewArticleSms } from './article-sms.js';
export { listOptOuts, setOptOut } from './opt-outs.js';
export { readRefusedTemplates } from './read-refusals.js';
export { assertAccepted, decideCallback } from './sms-callbacks.js';
export { cancelMessages, countMessages, getMessageText, listMessages, readTest } from './sms-history.js';
export {
  addCallbackToken,
  describeCallbackGateway,
  findNewSmsDestination,
  readSmsSettings,
  retireCallbackTokens,
  saveSmsSettings,
  smsSettings,
  takeSecondHalf,
} from './sms-settings.js';
export { describeCatalogue } from './template-catalogue.js';
