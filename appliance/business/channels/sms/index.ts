/** SMS, as the panel uses it. Sending and receiving run only in the business process, which has the gateway. */
export { listOptOuts, setOptOut } from './opt-outs.js';
export { cancelMessages, countMessages, getMessageText, listMessages, readTest } from './sms-history.js';
export {
  addCallbackToken,
  findNewSmsDestination,
  readSmsSettings,
  retireCallbackTokens,
  saveSmsSettings,
} from './sms-settings.js';
