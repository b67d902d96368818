/** The voicemail service, as the panel uses it. */
export { dismissMissedCall, dismissMissedCalls, getMissedCall, listMissedCalls } from './missed-calls.js';
export {
  getVoicemail,
  listVoicemails,
  listWaiting,
  markHandled,
  resolveVoicemailTicket,
} from './voicemails.js';
